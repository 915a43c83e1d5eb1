# Pushing a tag such as v0.7.0 builds the packages and attaches them to a release of that name.
name: release
on:
  push: { tags: ["v[0-9]+.[0-9]+.[0-9]+"] }
permissions: { contents: read }

jobs:
  test:
    uses: ./.github/workflows/tests.yml

  package:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 120
    env:
      DEBEMAIL: ${{ vars.DEBEMAIL }}  # "Name <address>"; without it the Debian packages are left out
    steps:
      - run: apt-get -qq update && apt-get -qq -y install --no-install-recommends git ca-certificates curl bzip2 libc6-dev binutils
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - name: Check that the tag is the version in CMakeLists.txt
        run: grep -F "project(netsplit VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - name: Build the packages, and test the files that will be released
        run: |
          ./dev test --matrix packages
          bash tests/packaging/static_test.sh build/release/packages/netsplit-linux-x86_64
          bash tests/npm/package_test.sh build/release/packages/netsplit-*.tgz
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: build/release/packages

  macos:
    runs-on: macos-latest
    continue-on-error: true
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: ./dev package
      - name: Open a share link with the bundle's command line
        run: |
          ditto -x -k build/release/packages/netsplit-macos-*.zip "$RUNNER_TEMP"
          cd "$RUNNER_TEMP"/netsplit-macos-*/Netsplit.app/Contents/MacOS
          ./netsplit run "$(./netsplit link lock-gc-pause)" | grep Reproduced
      - uses: actions/upload-artifact@v7
        with:
          name: macos
          path: build/release/packages/netsplit-macos-*.zip

  # The macOS bundle is attached if it was built, but the release does not depend on it.
  release:
    needs: [test, package, macos]
    if: ${{ !cancelled() && needs.test.result == 'success' && needs.package.result == 'success' }}
    runs-on: ubuntu-latest
    permissions: { contents: write }
    steps:
      - uses: actions/download-artifact@v8
        with: { merge-multiple: true }
      - run: sha256sum netsplit* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" ./* --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
