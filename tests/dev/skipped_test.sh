# The list at the end of ./dev test names the skipped tests of a real ctest run, and only those.
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"
# shellcheck source=tests/skipped.sh
. tests/skipped.sh
NETSPLIT_SKIPPED=$work/list

cat >"$work/CTestTestfile.cmake" <<'END'
add_test(cli/complete echo "all as expected")
add_test(cli/partial echo "SKIPPED: one part")
add_test(web/once echo "MATRIX: other screens")
add_test(desktop/all sh -c "echo 'SKIPPED: no display'; exit 77")
set_tests_properties(desktop/all PROPERTIES SKIP_RETURN_CODE 77)
END
ctest --test-dir "$work" -j 2 >"$work/err"
note_skipped dev "$work/Testing/Temporary/LastTest.log"
list_skipped >"$work/out"
[ "$(<"$work/out")" = "Left to ./dev test --matrix, on every machine:
  web/once (dev): other screens
Skipped:
  cli/partial (dev): one part
  desktop/all (dev): no display" ] || fail "expected exactly the two skipped tests, apart from the repetition"

exit "$((failures > 0))"
