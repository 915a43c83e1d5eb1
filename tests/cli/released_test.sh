# What the first release kept is gone on with: half of a sweep, and a check that today's program
# cannot read.   released_test.sh PROGRAM
netsplit=$(readlink -f "$1")
files=tests/released
. "$(dirname "$0")/prelude.sh"
same() { cmp -s "$1" "$2" || fail "$3"; }

# Wherever it was killed, it becomes the file that the release would have written.
sweep=(sweep lock-fenced --set fencing=off --seeds 1..300)
for bytes in 600 3000 6000; do
  head -c "$bytes" "$files/sweep.jsonl" >"$work/half"
  expect 1 "${sweep[@]}" --out "$work/half" --resume
  same "$files/sweep.jsonl" "$work/half" "half of a sweep, $bytes bytes, is gone on with"
  [ -z "$(sweep_notes)" ] || fail "there is nothing to say of it"
done
head -c 3000 "$files/sweep.jsonl" >"$work/half"
expect 2 "${sweep[@]}" --property all_answered --out "$work/half" --resume
expect 2 sweep lock-fenced --seeds 1..300 --out "$work/half" --resume

cp "$files/check.kept" "$work/kept"
expect 3 check lock-gc-pause --repeats 1 --states 50 --save "$work/kept" --resume
[ "$(cat "$work/err")" = "netsplit: --save $work/kept: the checkpoint was written by another version of Netsplit and cannot be resumed; the file was renamed to $work/kept.old, and the check starts again" ] ||
  fail "the check begins anew, and says so"
same "$files/check.kept" "$work/kept.old" "what the release has kept is still there"

# The suspended handlers in a checkpoint belong to the runtime and the parts that wrote it.
design=(check "$files/async_design.js" --repeats 1 --json)
cp "$files/async_design.checkpoint" "$work/async"
expect 0 "${design[@]}" --save "$work/async" --resume
notes "the file was renamed to $work/async.old, and the check starts again"
same "$files/async_design.checkpoint" "$work/async.old" "the design's checkpoint is kept"

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
