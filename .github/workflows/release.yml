# Pushing a tag such as v0.2.0 builds the packages and attaches them to a release of that name.
name: release
on:
  push: { tags: ["v[0-9]+.[0-9]+.[0-9]+"] }
permissions: { contents: read }

jobs:
  package:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    env:
      DEBEMAIL: ${{ vars.DEBEMAIL }}  # "Name <address>"; without it the Debian packages are left out
    steps:
      - run: apt-get -qq update && apt-get -qq -y install --no-install-recommends git ca-certificates curl
      - uses: actions/checkout@v4
      - name: Check that the tag is the version in CMakeLists.txt
        run: grep -F "project(netsplit VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - run: ./dev package
      - name: Test the files that will be released
        run: |
          bash tests/packaging/static_test.sh build/release/packages/netsplit-linux-x86_64
          bash tests/npm/package_test.sh build/release/packages/netsplit-*.tgz
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: build/release/packages

  release:
    needs: package
    runs-on: ubuntu-latest
    permissions: { contents: write }
    steps:
      - uses: actions/download-artifact@v4
        with: { name: packages }
      - run: gh release create "$GITHUB_REF_NAME" ./* --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
