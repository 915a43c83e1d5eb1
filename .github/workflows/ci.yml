# Runs the same script as everybody else, on a bare Debian; on main, publishes the page that was tested.
name: ci
on:
  push: { branches: [main] }
  pull_request:
permissions: { contents: read }
concurrency: { group: "ci-${{ github.ref }}", cancel-in-progress: true }

jobs:
  test:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 90
    steps:
      - run: apt-get -qq update && apt-get -qq -y install --no-install-recommends git ca-certificates
      - uses: actions/checkout@v4
        with: { fetch-depth: 0 }  # the tests compile the changed files by themselves
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/caches
      - run: .ci/run
        env:
          NETSPLIT_SINCE: ${{ github.event.pull_request.base.sha || github.event.before }}
      - uses: actions/upload-pages-artifact@v3
        if: github.event_name == 'push'
        with: { path: build/web/site }

  # GCC 13, and a user who is not root.
  ubuntu:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/caches
      - run: ./dev test

  # Homebrew has the newest Emscripten, so publishing does not wait for this job.
  macos:
    runs-on: macos-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/caches
      - run: ./dev test

  # The page by emsdk's newest Emscripten. What breaks shows here; publishing does not wait for it.
  newest-emscripten:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - run: >-
          sudo apt-get -qq update && sudo apt-get -qq -y install --no-install-recommends
          ninja-build nlohmann-json3-dev doctest-dev libcli11-dev fonts-inter fonts-jetbrains-mono fonttools
      - run: |
          git clone --depth 1 https://github.com/emscripten-core/emsdk.git "$RUNNER_TEMP/emsdk"
          "$RUNNER_TEMP/emsdk/emsdk" install latest
          "$RUNNER_TEMP/emsdk/emsdk" activate latest
      - run: |
          source "$RUNNER_TEMP/emsdk/emsdk_env.sh"
          cmake --workflow --preset web

  publish:
    needs: test
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    permissions: { pages: write, id-token: write }
    environment: { name: github-pages, url: "${{ steps.pages.outputs.page_url }}" }
    steps:
      - id: pages
        uses: actions/deploy-pages@v4
