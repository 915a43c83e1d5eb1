# The GitHub Action installs the static binary, and refuses a damaged one.   action_test.sh PROGRAM
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"
# shellcheck source=tests/packaging/release.sh
. "$(dirname "$0")/release.sh"
publish "$1" netsplit-linux-x86_64

run_action Linux X64 "$release_tag" || fail "the action installs the binary"
netsplit=$(cat "$work/path")/netsplit
expect 0 run lock-gc-pause

! run_action Linux X64 main || fail "a branch is not a release"
prints 'expected a tag such as'
! run_action Linux X64 v9.9.9 || fail "a release that does not exist is an error"
prints 'could not be downloaded'
echo >>"$release/netsplit-linux-x86_64"
! run_action Linux X64 "$release_tag" || fail "a damaged binary is an error"
prints 'does not match the checksum'
[ ! -s "$work/path" ] || fail "a damaged binary is not added to PATH"

exit "$((failures > 0))"
