name: Set up Netsplit
description: Downloads the Netsplit command line from a release, verifies its checksum and adds it to PATH.
inputs:
  version:
    description: The tag of the release, such as v0.2.0. Defaults to the ref that this action is used at.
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
        NETSPLIT_TAG: ${{ inputs.version || github.action_ref }}
      run: bash "$GITHUB_ACTION_PATH/install.sh"
