#!/usr/bin/env bash
# Each Linux package opens a share link outside the checkout.   packages_test.sh PACKAGES NATIVE_PROGRAM
# tests/matrix/windows_test.sh tests the package for Windows.
packages=$(realpath "$1")
native=$(realpath "$2")
root=$(realpath "$(dirname "$0")/../..")
# shellcheck source=tests/cli/prelude.sh
. "$root/tests/cli/prelude.sh"
cd "$work" || exit 1
export XDG_CONFIG_HOME=$work/settings

(cd "$packages" && sha256sum --check --quiet SHA256SUMS) >out 2>err || fail "the checksums match"
link=$("$native" link lock-gc-pause)
link_with_code=$("$native" link "$root/core/protocols/raft.js")

# use COMMAND…: makes `expect` run this command.
use() {
  printf '#!/usr/bin/env bash\nexec %s "$@"\n' "$(printf '%q ' "$@")" >program
  chmod +x program
  netsplit=$work/program
}
command_line_opens_links() {
  echo "$1"
  use "${@:2}"
  for one in "$link" "$link_with_code"; do
    expect 0 run "$one"
    prints "Reproduced: all"
  done
}
desktop_opens_links() {
  echo "$1"
  use xvfb-run -a "$2"
  for one in "$link" "$link_with_code"; do
    expect 0 "$one" --language en --mirror
    prints '"toast":"Reproduced: all'
  done
}
# unpack FOLDER ARCHIVE
unpack() { mkdir "$1" && tar -xf "$2" -C "$1" "${@:3}"; }
has_the_native_hashes() {
  "$native" run --all --json >expected
  expect 0 run --all --json
  [ "$(grep -c '"trace_hash"' out)" -ge 200 ] || fail "the report has a trace hash for each scenario"
  cmp -s expected out || fail "every run is the same as in the native program"
}

install -m 755 "$packages/netsplit-linux-x86_64" static
command_line_opens_links "The static binary" "$work/static"

# QEMU does not pass a seccomp filter to the kernel, so the sandbox cannot start there.
install -m 755 "$packages/netsplit-linux-aarch64" arm64
use qemu-aarch64 "$work/arm64"
expect 2 run "$link_with_code"
notes NETSPLIT_TRUST_LINKS
command_line_opens_links "The arm64 binary, under QEMU" env NETSPLIT_TRUST_LINKS=1 qemu-aarch64 "$work/arm64"
has_the_native_hashes

unpack portable "$packages/netsplit-desktop-linux-x86_64.tar.gz" --strip-components=1
command_line_opens_links "The portable archive: command line" "$work/portable/netsplit"
has_the_native_hashes
desktop_opens_links "The portable archive: desktop app" "$work/portable/netsplit-desktop"
readelf --wide --dynamic --version-info portable/netsplit portable/netsplit-desktop >out
[ "$(grep -oE 'GLIBC_[0-9.]+' out | sort -V | cat - <(echo GLIBC_2.28) | sort -V | tail -1)" = GLIBC_2.28 ] ||
  fail "the portable programs need no glibc newer than 2.28"
! grep -E 'NEEDED|R(UN)?PATH' out | grep -vE '\[(lib(c|m|dl|rt|pthread|GL)|ld-linux-x86-64)\.so' ||
  fail "the portable programs need only the C library and OpenGL"

unpack archive "$packages"/netsplit-*-Linux.tar.gz --strip-components=1
command_line_opens_links "The Debian archive: command line" "$work/archive/bin/netsplit"
desktop_opens_links "The Debian archive: desktop app" "$work/archive/bin/netsplit-desktop"

if compgen -G "$packages/*.deb" >/dev/null; then
  for package in "$packages"/*.deb; do dpkg-deb --extract "$package" debian; done
  command_line_opens_links "The Debian package: command line" "$work/debian/usr/bin/netsplit"
  desktop_opens_links "The Debian package: desktop app" "$work/debian/usr/bin/netsplit-desktop"
else
  skip "the Debian packages, which are not built without DEBEMAIL"
fi

npm install --silent --no-audit --prefer-offline --prefix npm "$packages"/netsplit-*.tgz >out 2>err || fail "npm installs the package"
command_line_opens_links "The npm package" "$work/npm/node_modules/.bin/netsplit"

echo "The page"
unpack page "$packages"/netsplit-page-*.tar.gz
NETSPLIT_SITE=$work/page NETSPLIT_LINKS="$link $link_with_code" node "$root/tests/matrix/packaged_page_test.mjs" >out 2>err ||
  fail "the page opens the links"

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
