# GitHub runs every part of ./dev test --all.   parts_test.sh DEV
netsplit=$1
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"

expect 2 test --part unknown
parts=$(sed -n 's/.*--part takes one of: \(.*\) (see .*/\1/p' "$work/err")
grep -qF "part: [${parts// /, }]" .github/workflows/tests.yml || fail "the workflow's matrix lists the parts: $parts"

exit "$((failures > 0))"
