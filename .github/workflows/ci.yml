# Builds and tests as .ci/run does on any machine, and runs every scenario on the released Maelstrom.
name: CI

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
  checks:
    name: tests, format, Javadoc, READMEs
    runs-on: ubuntu-24.04
    timeout-minutes: 90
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
      - name: Add WASI to the runner's Rust
        run: rustup target add wasm32-wasip1
      - run: .ci/run
      - name: Keep the runs of a failure
        if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: store
          # Without the links to the newest run, which would be uploaded as copies.
          path: |
            store
            !store/**/latest
            !store/current
          if-no-files-found: ignore
          retention-days: 7

  # The Makefile says which scenarios there are.
  scenarios:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(make --silent scenarios | jq --raw-input --compact-output 'split(" ")')" >>"$GITHUB_OUTPUT"

  maelstrom:
    name: ${{ matrix.scenario }} on Maelstrom
    needs: scenarios
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        scenario: ${{ fromJSON(needs.scenarios.outputs.names) }}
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
      - name: Install what Maelstrom draws its plots with
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends graphviz gnuplot-nox
      - name: Download the released Maelstrom
        run: make maelstrom
      - name: Run the scenario, and hold it against its limits
        run: make "$SCENARIO"
        env:
          SCENARIO: ${{ matrix.scenario }}
      - name: Keep the run of a failure
        if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: store-${{ matrix.scenario }}
          path: |
            store
            !store/**/latest
            !store/current
          if-no-files-found: ignore
          retention-days: 7

  verdicts:
    name: same verdicts as Maelstrom ${{ matrix.release }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        release: [v0.2.3, v0.2.4]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
      - uses: ./.github/actions/tools
      - name: Install what Maelstrom draws its plots with
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends graphviz gnuplot-nox
      - name: Download the release that the Makefile names
        if: matrix.release == 'v0.2.4'
        run: make maelstrom
      # No checksum of this release is pinned, so the job saves no Maven cache.
      - name: Download the release that the course names
        if: matrix.release == 'v0.2.3'
        run: |
          curl --fail --location --remote-name https://github.com/jepsen-io/maelstrom/releases/download/v0.2.3/maelstrom.tar.bz2
          tar --extract --bzip2 --file maelstrom.tar.bz2
      - run: make build
      - run: .ci/compare-with-maelstrom maelstrom/maelstrom target/verdicts
      - name: Keep the runs of a failure
        if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: verdicts-${{ matrix.release }}
          path: |
            target/verdicts
            !target/verdicts/**/latest
            !target/verdicts/**/current
          if-no-files-found: ignore
          retention-days: 7
