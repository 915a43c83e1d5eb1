#!/usr/bin/env bash
# The first step of action.yml. It installs the static binary on x86-64 Linux, and the npm package on other runners.
set -euo pipefail

fail() {
  echo "::error::$1"
  exit 1
}

[[ $NETSPLIT_TAG =~ ^v[0-9]+\.[0-9]+\.[0-9]+$ ]] ||
  fail "\"$NETSPLIT_TAG\" is not a release of Netsplit; expected a tag such as v0.7.0, after the @ or in the input \"version\""
release=$GITHUB_SERVER_URL/$NETSPLIT_REPOSITORY/releases/download/$NETSPLIT_TAG
package=netsplit-${NETSPLIT_TAG#v}.tgz
binary=netsplit-linux-x86_64
# TypeScript and real code need the tools that the npm package depends on.
typescript=$(find . -name node_modules -prune -o -name '*.netsplit.ts' -print 2>/dev/null || true)
if [[ ${NETSPLIT_SCENARIOS-} == *.ts* ]]; then typescript=yes; fi

cd "$(mktemp -d "$RUNNER_TEMP/netsplit.XXXXXX")"
download() {
  curl --fail --silent --show-error --location --retry 3 --output "$1" "$release/$1" || fail "$release/$1 could not be downloaded"
}
download_checked() {
  local sum
  download "$1"
  if command -v sha256sum >/dev/null; then sum=$(sha256sum "$1"); else sum=$(shasum -a 256 "$1"); fi
  grep -q "^${sum%% *} .$1\$" SHA256SUMS || fail "$1 does not match the checksum of the release"
}
download SHA256SUMS

if [[ $RUNNER_OS/$RUNNER_ARCH != Linux/X64 || -n $typescript ]]; then
  download_checked "$package"
  npm install --silent --ignore-scripts --no-audit --prefix . "./$package"
  bin=$PWD/node_modules/.bin
fi
if [[ $RUNNER_OS/$RUNNER_ARCH == Linux/X64 ]]; then
  download_checked "$binary"
  bin=$PWD/bin
  mkdir "$bin"
  install -m 755 "$binary" "$bin/netsplit"
  if [[ -n $typescript ]]; then echo "NETSPLIT_TOOLS=$PWD/node_modules/netsplit" >>"$GITHUB_ENV"; fi
fi
echo "$bin" >>"$GITHUB_PATH"
"$bin/netsplit" --version
