# Searches every night for failures in configurations that nobody thought of: the swarm of each program, in twenty
# parts on as many machines. What fails leaves its plan, which repeats it anywhere.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      runs:
        description: How many configurations of each program
        default: "20000"
        type: string

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: false

env:
  SHARDS: 20
  RUNS: ${{ inputs.runs || '20000' }}

jobs:
  tests:
    name: tests, with many more seeds and histories
    runs-on: ubuntu-24.04
    timeout-minutes: 120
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
      - name: Fetch the etcd histories that Porcupine is tested with
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          repository: anishathalye/porcupine
          ref: 55508eb201b314c218d7e8412c3ea4b9499a5f53
          sparse-checkout: /test_data/jepsen
          sparse-checkout-cone-mode: false
          path: target/porcupine
          persist-credentials: false
      - name: Add WASI to the runner's Rust
        run: rustup target add wasm32-wasip1
      - run: |
          . .ci/install
          mvn --batch-mode --no-transfer-progress test -Pthorough -Dsimulated.times=20 -Dglomers.histories=100000 \
            -Dglomers.transactions=200000 -Detcd.histories="$PWD/target/porcupine/test_data/jepsen" -Dfilm="$PWD/target/play.gif"
          .ci/forbid-skips /dev/null

  commands:
    name: documented commands, ${{ matrix.mode }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        mode: [all, exercises]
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
      - run: |
          . .ci/install
          .ci/readme-commands "--$MODE"
        env:
          MODE: ${{ matrix.mode }}

  swarm:
    name: swarm, shard ${{ matrix.shard }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20]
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
      - run: make build
      # All shards have the seed of their run, and each night another one.
      - name: Simulate this shard's configurations
        # Nondeterminism is only a warning, but our own solutions must not have any.
        run: make swarm SWARM_SEED="$SEED" RUNS="$RUNS" SHARD="$SHARD/$SHARDS" && ! grep -rl not-repeatable target/swarm
        env:
          SEED: ${{ github.run_number }}000000
          SHARD: ${{ matrix.shard }}
      - name: Keep the lines of all seeds
        if: always()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: results-${{ matrix.shard }}
          path: target/swarm
          if-no-files-found: ignore
          retention-days: 7
      - name: Keep the plans of failures
        if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: failures-${{ matrix.shard }}
          # Without the links to the newest run, which would be uploaded as copies.
          path: |
            store
            !store/**/latest
            !store/current
          if-no-files-found: ignore
          retention-days: 30

  merge:
    name: all shards together
    needs: swarm
    if: always()
    runs-on: ubuntu-24.04
    timeout-minutes: 20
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
      - run: make build
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          pattern: results-*
          path: results
      - name: Put the shards of each program together
        run: |
          programs=$(find results -name '*.jsonl' -printf '%f\n' | sort --unique)
          [ -n "$programs" ] || { echo "No shard has left any results." >&2; exit 1; }
          status=0
          for program in $programs; do
            echo "== ${program%.jsonl}"
            maelstrom-bench/target/maelstrom-bench.jar merge results/*/"$program" || status=1
          done
          exit "$status"
