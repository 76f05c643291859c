# A tag makes a release: the bench as an archive for each system, which needs no Java, and as one jar, which needs a JDK 25;
# its bill of materials, the libraries as a Maven repository, checksums, and container images. The tag has to fit the POMs'
# version, and all that CI runs has to be well.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  # With the archive of its own system, Linux on x86-64.
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 105
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: "25"
      - uses: ./.github/actions/tools
      - name: Add WASI to the runner's Rust
        run: rustup target add wasm32-wasip1
      - run: .ci/release "$GITHUB_REF_NAME" "$GITHUB_REPOSITORY"
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: release
          path: target/release

  archive:
    name: archive of ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    strategy:
      matrix:
        system: [ubuntu-24.04-arm, macos-15, macos-15-intel]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: "25"
      - uses: ./.github/actions/tools
      - run: make bundle
      - run: .ci/jar-alone
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: release-${{ matrix.system }}
          path: target/bundle/*.tar.gz

  publish:
    needs: [release, archive]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          pattern: release*
          path: release
          merge-multiple: true
      - name: Build the container image for both processors
        run: |
          mkdir image
          ln release/maelstrom-bench-Linux-x86_64.tar.gz image/amd64.tar.gz
          ln release/maelstrom-bench-Linux-aarch64.tar.gz image/arm64.tar.gz
          docker buildx create --use
          for processor in amd64 arm64; do
            docker buildx build --platform "linux/$processor" --tag maelstrom-bench --file .github/Containerfile \
              --output "type=docker,dest=image.tar" image
            gzip <image.tar >"release/maelstrom-bench-image-$processor.tar.gz"
          done
      - name: Test a Python node in the image, as the manual does
        run: |
          mkdir -m 777 runs
          install -m 755 maelstrom-bench/examples/python/retry.py runs/node.py
          docker load --input release/maelstrom-bench-image-amd64.tar.gz
          docker run --rm -v "$PWD/runs:/runs" maelstrom-bench test -w broadcast --bin ./node.py
      - name: Publish the files
        run: |
          (cd release && rm SHA256SUMS && sha256sum -- * >../SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes release/* SHA256SUMS
