# Runs the tests of native simulation on an arm64 processor, and tries the dev container without extra privileges.
name: arm64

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
    name: native simulation
    runs-on: ubuntu-24.04-arm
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
      - name: Install the compilers of the test programs
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends g++ golang-go
      - run: >-
          mvn --batch-mode --no-transfer-progress test --projects maelstrom-bench/cli --also-make
          -Dtest='glomers/bench/linux/*Test,ScriptSimulationTest,TracingCommandsTest'

  container:
    name: dev container
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: docker build --tag gossip-glomers --file .devcontainer/Dockerfile .
      - name: Build and simulate a Go node
        run: >-
          docker run --rm --volume "$PWD/maelstrom-bench/examples/go:/nodes:ro" gossip-glomers sh -c
          'go build -o /tmp/node node.go && maelstrom-bench test -w unique-ids --bin /tmp/node --simulate --runs 5 --no-store'
