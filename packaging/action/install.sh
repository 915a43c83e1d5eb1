#!/usr/bin/env bash
# The first step of action.yml. It installs the static binary on x86-64 Linux, and the npm package on other runners.
set -euo pipefail

fail() {
  echo "::error::$1"
  exit 1
}

[[ $NETSPLIT_TAG =~ ^v[0-9]+\.[0-9]+\.[0-9]+$ ]] ||
  fail "\"$NETSPLIT_TAG\" is not a release of Netsplit; expected a tag such as v0.5.0, after the @ or in the input \"version\""
release=$GITHUB_SERVER_URL/$NETSPLIT_REPOSITORY/releases/download/$NETSPLIT_TAG
file=netsplit-${NETSPLIT_TAG#v}.tgz
if [[ $RUNNER_OS/$RUNNER_ARCH == Linux/X64 ]]; then file=netsplit-linux-x86_64; fi

folder=$(mktemp -d "$RUNNER_TEMP/netsplit.XXXXXX")
cd "$folder"
for name in SHA256SUMS "$file"; do
  curl --fail --silent --show-error --location --retry 3 --output "$name" "$release/$name" ||
    fail "$release/$name could not be downloaded"
done
if command -v sha256sum >/dev/null; then sum=$(sha256sum "$file"); else sum=$(shasum -a 256 "$file"); fi
grep -q "^${sum%% *} .$file\$" SHA256SUMS || fail "$file does not match the checksum of the release"

if [[ $file == *.tgz ]]; then
  npm install --silent --ignore-scripts --no-audit --prefix . "./$file"
  bin=$folder/node_modules/.bin
else
  bin=$folder/bin
  mkdir "$bin"
  install -m 755 "$file" "$bin/netsplit"
fi
echo "$bin" >>"$GITHUB_PATH"
"$bin/netsplit" --version
