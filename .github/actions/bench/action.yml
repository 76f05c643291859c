# For repositories of other nodes, in any language: a step that tests them.
#
#   - uses: <owner>/<this repository>/.github/actions/bench@<tag>
#
# runs `maelstrom-bench all`, which finds, builds and checks every challenge that the repository has solved. To check one:
#
#     with:
#       arguments: 3c
name: maelstrom-bench
description: Tests Maelstrom nodes with faults, and keeps the pages if one failed.

inputs:
  arguments:
    description: >-
      The arguments of maelstrom-bench, for example "3c". The default is "all". If the repository has a ./run.sh, the default is
      the course's fifteen scenarios instead, with each node started as ./run.sh and the challenge, such as 3a.
    default: ""
  version:
    description: Which release of the bench to take, by its tag, or latest; the action's own if empty.
    default: ""
  repository:
    description: Where the releases are; the repository of this action if empty.
    default: ""

runs:
  using: composite
  steps:
    - name: Download the bench
      shell: bash
      run: '"$GITHUB_ACTION_PATH/download"'
      env:
        VERSION: ${{ inputs.version }}
        REPOSITORY: ${{ inputs.repository }}
        ACTION_REPOSITORY: ${{ github.action_repository }}
        GH_TOKEN: ${{ github.token }}
    - name: Test the nodes
      id: test
      shell: bash
      run: |
        echo "id=$RANDOM" >>"$GITHUB_OUTPUT"
        default=all
        if [[ -x run.sh ]]; then default="suite $RUNNER_TEMP/maelstrom-bench/course.txt"; fi
        xargs "$RUNNER_TEMP/maelstrom-bench/bin/maelstrom-bench" <<<"${ARGUMENTS:-$default}"
      env:
        ARGUMENTS: ${{ inputs.arguments }}
    - name: Keep the runs of a failure
      if: failure()
      uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
      with:
        # One name for each job of a matrix, and for each such step of a job.
        name: maelstrom-bench-store-${{ github.job }}-${{ strategy.job-index }}-${{ steps.test.outputs.id }}
        # Without the links to the newest run, which would be uploaded as copies.
        path: |
          store
          !store/**/latest
          !store/current
        if-no-files-found: ignore
        retention-days: 7
