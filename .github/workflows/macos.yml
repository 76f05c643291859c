# Runs the README's commands, all tests, and the Go and Rust examples on macOS, which has no tracing.
name: macOS

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  tests:
    name: the README's commands, and the integration tests
    runs-on: macos-15
    timeout-minutes: 90
    env:
      MAVEN_ARGS: --batch-mode --no-transfer-progress
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/tools
      - run: make mnb
      - run: make e-kafka
      - run: mvn test
      - run: mvn verify -DskipUnitTests

  examples:
    name: Go ${{ matrix.go }} in lockstep, Rust as processes
    strategy:
      fail-fast: false
      matrix:
        go: [1.22.12, 1.27.3] # the oldest and the newest release that GoOverlay supports
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/tools
      - name: Install Go
        env:
          RELEASE: go${{ matrix.go }}
        run: |
          brew install go
          cp -R "$(GOTOOLCHAIN=$RELEASE go env GOROOT)" "$RUNNER_TEMP/go"
          chmod -R u+w "$RUNNER_TEMP/go"
          echo "$RUNNER_TEMP/go/bin" >> "$GITHUB_PATH"
      - run: make build
      - run: .ci/without-tracing
      - name: Run the tests of Go in lockstep
        run: >-
          mvn --batch-mode --no-transfer-progress test --projects maelstrom-bench/cli --also-make
          -Dtest=GoLockstepTest,GoOverlayTest,GoCommandsTest,GoRacesTest,OriginsTest -Dsurefire.failIfNoSpecifiedTests=false
