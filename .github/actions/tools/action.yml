name: Build tools
description: Installs Maven 3.10 and Node.js 26, because the runners come with older releases.
runs:
  using: composite
  steps:
    - name: Install Maven
      shell: bash
      run: |
        .ci/install-maven "$RUNNER_TEMP/maven"
        echo "$RUNNER_TEMP/maven/bin" >>"$GITHUB_PATH"
    - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
      with:
        node-version: 26
