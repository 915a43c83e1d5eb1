name: Verify with Netsplit
description: Installs the Netsplit command line from a release, adds it to PATH, and verifies your protocols.
inputs:
  verify:
    description: The scenarios to verify, one file, pattern or experiment on each line. If empty, the action only installs Netsplit.
    default: ""
  options:
    description: Options for `netsplit verify`, separated by spaces. The default gives the same verdicts on every runner.
    default: --runs 20000
  version:
    description: The tag of the release, such as v0.7.0. Defaults to the ref that this action is used at.
    default: ""
  repository:
    description: The repository that has the release, as OWNER/NAME. Defaults to this action's repository.
    default: ""
runs:
  using: composite
  steps:
    - shell: bash
      env:
        NETSPLIT_REPOSITORY: ${{ inputs.repository || github.action_repository || github.repository }}
        NETSPLIT_SCENARIOS: ${{ inputs.verify }}
        NETSPLIT_TAG: ${{ inputs.version || github.action_ref }}
      run: bash "$GITHUB_ACTION_PATH/install.sh"
    - if: inputs.verify != ''
      shell: bash
      env:
        NETSPLIT_SCENARIOS: ${{ inputs.verify }}
        NETSPLIT_OPTIONS: ${{ inputs.options }}
      run: bash "$GITHUB_ACTION_PATH/verify.sh"
