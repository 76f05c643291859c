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
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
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
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - run: docker build --tag gossip-glomers --file .devcontainer/Dockerfile .
      - name: Build and simulate a Go node
        run: >-
          docker run --rm --volume "$PWD/maelstrom-bench/examples/go:/nodes:ro" gossip-glomers sh -c
          'go build -o /tmp/node node.go && maelstrom-bench test -w unique-ids --bin /tmp/node --simulate --runs 5 --no-store'
