# What every test of the program's use begins with: a folder of its own, and what it may expect.
# Requires: $netsplit. What the program printed last stands in $work/out and $work/err.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# A test is nobody's shard, wherever it runs.
unset JOB_COMPLETION_INDEX JOB_COMPLETIONS SLURM_ARRAY_TASK_ID SLURM_ARRAY_TASK_COUNT \
  SLURM_ARRAY_TASK_MIN SLURM_ARRAY_TASK_STEP
failures=0

fail() {
  echo "FAILED: $1"
  sed 's/^/    out: /' "$work/out" | head -15
  sed 's/^/    err: /' "$work/err" | head -15
  failures=$((failures + 1))
}
# skip WHAT: ./dev test lists these lines at its end.
skip() { echo "SKIPPED: $1"; }
# expect STATUS arguments…: runs the program and keeps what it printed. The status "unfinished" is a 3 with
# which verify says "Not finished", as a small --runs often does, and so differs from "Not tested".
expect() {
  local wanted=$1 status
  shift
  "$netsplit" "$@" >"$work/out" 2>"$work/err" </dev/null
  status=$?
  if [ "$wanted $status" = "unfinished 3" ] && grep -q 'Not finished: ' "$work/out"; then return; fi
  [ "$status" = "$wanted" ] || fail "netsplit $* ended with $status, expected $wanted"
}
prints() { grep -qF -e "$1" "$work/out" || fail "expected to print: $1"; }
notes() { grep -qF -e "$1" "$work/err" || fail "expected on standard error: $1"; }
# lists_under PROPERTY VERDICT [REASON]: `check` lists the property on a line that begins with the
# verdict, and the next indented line begins with the reason.
lists_under() {
  awk -v name="$1" -v verdict="$2" -v reason="${3-}" '
    listed && /^    / { explained = index($0, "    " reason) == 1; exit }
    listed && index($0, verdict) != 1 { exit }
    index($0, verdict) == 1 { gsub(/,/, " "); for (i = 1; i <= NF; i++) if ($i == name) listed = 1 }
    END { exit !(listed && (reason == "" || explained)) }' "$work/out" ||
    fail "expected $1 to be listed under: $2 ${3-}"
}
# Prints standard error without the failing seeds, which a sweep announces only if it runs for long enough.
sweep_notes() { grep -v '^netsplit: seed [0-9]* fails; to reproduce: ' "$work/err"; }
# random_text COUNT PIECE…: sets $text to COUNT of the pieces, and advances $seed. The sequence of
# $RANDOM would depend on the version of bash.
random_text() {
  local count=$1 pieces=("${@:2}")
  text=
  for (( ; count > 0; count--)); do
    seed=$(((seed * 1103515245 + 12345) % 2147483648))
    text+=${pieces[(seed >> 16) % ${#pieces[@]}]}
  done
}
