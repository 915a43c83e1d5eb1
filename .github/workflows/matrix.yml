# Runs every entry of ./dev test --matrix on a bare Debian, once a week and on request.
name: matrix
on:
  schedule: [{ cron: "17 2 * * 0" }]
  workflow_dispatch:
permissions: { contents: read }

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        entry: [run, clang, macos, fetch, sources, wasm, sweeps, fixes, proofs, servers, new_servers, browsers, screens, sanitizers, packages]
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 240
    steps:
      - run: apt-get -qq update && apt-get -qq -y install --no-install-recommends git ca-certificates curl bzip2 libc6-dev binutils
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 }  # some entries clone this repository
      - run: git config --global --add safe.directory '*'
      - uses: ./.github/actions/toolchain
      - run: ./dev test --matrix '^${{ matrix.entry }}$'
