# Tests every change. On main, it also publishes the web app that was tested.
name: ci
on:
  push: { branches: [main] }
  pull_request:
permissions: { contents: read }
concurrency: { group: "ci-${{ github.ref }}", cancel-in-progress: true }

jobs:
  test:
    uses: ./.github/workflows/tests.yml

  # Another distribution, and a user who is not root.
  ubuntu:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - uses: ./.github/actions/caches
      - run: ./dev test

  # Nothing has run on a Mac yet, so this job may fail without blocking.
  macos:
    runs-on: macos-latest
    continue-on-error: true
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/caches
      - run: ./dev test

  # Without micromamba, ./dev installs Emscripten with emsdk. Publishing does not wait for this job.
  emsdk:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - uses: ./.github/actions/caches
      - run: rm "$(command -v micromamba)"
      - run: ./dev test 'web/(starts|works)_test'
      - run: test -d .cache/toolchains/emsdk

  publish:
    needs: test
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    permissions: { pages: write, id-token: write }
    environment: { name: github-pages, url: "${{ steps.pages.outputs.page_url }}" }
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
