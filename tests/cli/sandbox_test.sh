# Code from a link runs in a child process without rights.   sandbox_test.sh PROGRAM
# shellcheck shell=bash disable=SC2154  # prelude.sh sets $work and $failures
netsplit=$1
scripts=$(dirname "$0")/verdicts
# shellcheck source=/dev/null
. "$(dirname "$0")/prelude.sh"

expect 0 run "$scripts/chatty.js"
cp "$work/out" "$work/from_file"
link=$(sed -n 's/^Link  *//p' "$work/out")
expect 0 run "$link"
diff <(grep -v '^Link' "$work/from_file") <(grep -vE '^(Link|Replay)' "$work/out") || fail "a link's run is its file's"
expect 0 check "$link" --threads 2
lists_under served "✓ Properties that hold"
expect 0 link "$scripts/silent-typos.js"
expect 1 run "$(cat "$work/out")" --strict
notes "did you mean term?"

# With only one free file descriptor, the program cannot connect to a sandbox.
program=$netsplit
# shellcheck disable=SC2317  # `expect` calls it
without_sandbox() { (exec 3>&- && ulimit -n 4 && exec "$program" "$@"); }
netsplit=without_sandbox expect 2 run "$link"
notes "if you trust the link, set NETSPLIT_TRUST_LINKS=1"
NETSPLIT_TRUST_LINKS=1 netsplit=without_sandbox expect 0 run "$link"

# A search repeats most calls from the parent's cache, which must not change its report.
for file in core/protocols/{lease_lock,two_phase_commit}.js tests/designs/corpus/lease-rmw-fixed.js; do
  file=$(dirname "$0")/../../$file
  "$netsplit" verify "$file" --runs 30 --threads 1 --json >"$work/from_file"
  status=$?
  expect "$status" verify "$("$netsplit" link "$file")" --runs 30 --threads 1 --json
  prints '"properties"'
  diff "$work/from_file" "$work/out" || fail "verify reports the same for $file and for its link"
done

# children WHAT: the children of a long sweep of WHAT, once it is under way.
children() {
  rm -f "$work/sweep.jsonl"
  "$netsplit" sweep "$1" --count 100000000 --out "$work/sweep.jsonl" >"$work/out" 2>"$work/err" &
  local parent=$!
  until grep -qs '"block"' "$work/sweep.jsonl" || ! kill -0 "$parent" 2>/dev/null; do sleep 0.02; done
  grep -ls "^PPid:[[:space:]]*$parent\$" /proc/[0-9]*/status | xargs -r grep -hs '^Seccomp:'
  kill "$parent"
  wait "$parent"
}
if [ -r /proc/self/status ]; then
  children "$link" | grep -q '^Seccomp:[[:space:]]*2' || fail "a link's code runs under a seccomp filter"
  [ -z "$(children "$scripts/chatty.js")" ] || fail "a file's code runs in the program itself"
else
  skip "the check of the seccomp filter, which needs /proc"
fi

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
