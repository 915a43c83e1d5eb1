name: caches
description: Keeps the fetched sources and each job's ccache between runs.
inputs:
  name:
    description: Tells apart the jobs of one matrix.
    default: all
runs:
  using: composite
  steps:
    # Each job installs its compilers again, so ccache must recognise them by their version and not by their files' times.
    - shell: bash
      run: |
        echo "CCACHE_DIR=$GITHUB_WORKSPACE/.cache/ccache" >>"$GITHUB_ENV"
        echo "CCACHE_MAXSIZE=1G" >>"$GITHUB_ENV"
        echo "CCACHE_COMPILERCHECK=%compiler% --version" >>"$GITHUB_ENV"
    - uses: actions/cache@v6
      with:
        path: .cache/deps
        key: sources-${{ hashFiles('cmake/fetch.cmake') }}
    # A saved cache cannot be updated, so each commit saves a new one and restores the latest.
    - uses: actions/cache@v6
      with:
        path: .cache/ccache
        key: ccache-${{ github.job }}-${{ inputs.name }}-${{ github.sha }}
        restore-keys: ccache-${{ github.job }}-${{ inputs.name }}-
