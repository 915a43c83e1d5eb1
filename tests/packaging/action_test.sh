# The GitHub Action installs the static binary, refuses a damaged one, and verifies.   action_test.sh PROGRAM
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"
# shellcheck source=tests/packaging/release.sh
. "$(dirname "$0")/release.sh"
publish "$1" netsplit-linux-x86_64

run_action Linux X64 "$release_tag" || fail "the action installs the binary"
netsplit=$(cat "$work/path")/netsplit
expect 0 run lock-gc-pause

# verify_step STATUS SCENARIO...
verify_step() {
  local wanted=$1
  shift
  : >"$work/summary"
  PATH=$(cat "$work/path"):$PATH NETSPLIT_SCENARIOS=$(printf '%s\n' "$@") NETSPLIT_OPTIONS="--runs 2000 ${more_options-}" RUNNER_TEMP=$work \
    GITHUB_STEP_SUMMARY=$work/summary bash packaging/action/verify.sh >"$work/out" 2>"$work/err"
  [ $? = "$wanted" ] || fail "verifying $* ends with status $wanted"
}
cp tests/cli/searches/retry-never-faulted.js "$work/a broken client.js"
verify_step 0 lock-fenced
verify_step 1 "$work/*client.js" '' lock-fenced
[ "$(grep -c '^## ' "$work/summary")" = 2 ] || fail "the summary has both reports"
grep -q '^sequenceDiagram' "$work/summary" || fail "the summary has a diagram"
verify_step 3 tests/designs/claims/seat-hold.js lock-fenced
more_options=--allow-undecided verify_step 0 tests/designs/claims/seat-hold.js
mkdir -p "$work/designs/a/b"
cp "$work/a broken client.js" "$work/designs/top.js"
cp "$work/a broken client.js" "$work/designs/a/b/deep.js"
verify_step 1 "$work/designs/**/*.js"
[ "$(grep -c '^## ' "$work/summary")" = 2 ] || fail "** matches any number of folders, including none"
verify_step 2 "$work/none-*.js" "$work/*client.js"

! run_action Linux X64 main || fail "a branch is not a release"
prints 'expected a tag such as'
! run_action Linux X64 v9.9.9 || fail "a release that does not exist is an error"
prints 'could not be downloaded'
echo >>"$release/netsplit-linux-x86_64"
! run_action Linux X64 "$release_tag" || fail "a damaged binary is an error"
prints 'does not match the checksum'
[ ! -s "$work/path" ] || fail "a damaged binary is not added to PATH"

exit "$((failures > 0))"
