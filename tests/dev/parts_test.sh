# GitHub runs every part of ./dev test --all, and every entry of the matrix.   parts_test.sh DEV
netsplit=$1
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"

expect 2 test --part unknown
parts=$(sed -n 's/.*--part takes one of: \(.*\) (see .*/\1/p' "$work/err")
grep -qF "part: [${parts// /, }]" .github/workflows/tests.yml || fail "the workflow's matrix lists the parts: $parts"

expect 2 test --matrix unknown
entries=$(sed -n 's/.*expected one of: \(.*\) (see .*/\1/p' "$work/err")
grep -qF "entry: [${entries// /, }]" .github/workflows/matrix.yml || fail "the weekly workflow lists the entries: $entries"

exit "$((failures > 0))"
