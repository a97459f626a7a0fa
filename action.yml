name: Evenkeel
description: Start an in-memory, DynamoDB-compatible server for the rest of the job

inputs:
  init:
    description: Paths of the initial tables and items, separated by commas
    default: ""
  args:
    description: More arguments for `evenkeel start`, separated by spaces
    default: ""

outputs:
  endpoint:
    description: The server's URL
    value: ${{ steps.start.outputs.endpoint }}

runs:
  using: composite
  steps:
    # The ref may be a branch. `local-bundle` then uses the restored build only if its sources are the same.
    - uses: actions/cache@v6
      with:
        path: ~/.cache/evenkeel/builds
        key: evenkeel-${{ runner.os }}-${{ runner.arch }}-${{ github.action_path }}
    - id: start
      shell: bash
      run: '"$GITHUB_ACTION_PATH/packaging/start-for-job"'
      env:
        INPUT_INIT: ${{ inputs.init }}
        INPUT_ARGS: ${{ inputs.args }}
