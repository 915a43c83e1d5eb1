# No command reports a pass that it has not earned.   verdicts_test.sh PROGRAM
# shellcheck shell=bash disable=SC2154  # prelude.sh sets $work and $failures
netsplit=$1
scripts=$(dirname "$0")/verdicts
# shellcheck source=/dev/null
. "$(dirname "$0")/prelude.sh"
export netsplit

# A check that a limit stops is undecided.
for limit in --states=1 --depth=1; do
  expect 3 check "$scripts/race.js" "$limit"
  prints "Result: undecided: no violation in "
  expect 0 check "$scripts/race.js" "$limit" --allow-undecided --json
  prints '"verdict": "undecided"'
done
expect 3 check raft-election --time 100ms
prints "(time limit reached)"
expect 1 check "$scripts/race.js" --allow-undecided
"$netsplit" check raft-election --save "$work/saved" --save-every 10ms --time 10min >"$work/out" 2>"$work/err" &
until [ -s "$work/saved" ] || ! kill -0 $! 2>/dev/null; do sleep 0.05; done
kill -TERM $!
wait $!
[ $? = 143 ] || fail "SIGTERM ends a check by that signal"
prints "(interrupted)"

# Liveness is violated by a fair loop, and holds only if the search for such loops finishes.
expect 0 check "$scripts/call.js"
lists_under answered "✓ Properties that hold"
for script in deadlock-heartbeat flicker; do
  expect 1 check "$scripts/$script.js" --out "$work/lasso.json"
  prints "Loop:"
  expect 0 run "$work/lasso.json" --quiet
  prints "(liveness): violated (reproduced)"
done
expect 1 check "$scripts/flicker.js" --json
prints '"loop_start": 1'
expect 0 check "$scripts/retry-forever.js"
lists_under answered "✓ Properties that hold"
expect 1 check "$scripts/retry-forever.js" --drops 1
prints "Loop:"
expect 0 check "$scripts/retry-forever.js" --drops 1 --set repeats_reply=true
lists_under answered "✓ Properties that hold"
expect 3 check "$scripts/starved-timer.js"
lists_under healthy "? Not checked"
expect 1 check "$scripts/starved-timer.js" --repeats 3
expect 0 check "$scripts/gossip.js"
lists_under informed "✓ Properties that hold"
expect 1 check "$scripts/gossip.js" --set candidates=1
expect 3 check "$scripts/counts-forever.js"
lists_under started "? Not checked" "The search for infinite loops gave up"
expect 3 check "$scripts/counts-forever.js" --json
prints '"standing": "open"'

expect 1 check "$scripts/holds-in-time.js"
prints "once (safety): violated unexpectedly, even with the scenario's own timing"
expect 0 run "$scripts/holds-in-this-seed.js"
expect 1 check "$scripts/holds-in-this-seed.js"
expect 3 check "$scripts/fact-by.js"
lists_under never_b "? Not checked" "The property reads the time, a counter, the origin of a fact"
expect 1 sweep "$scripts/fact-by.js" --count 100
expect 3 check "$scripts/crash-while-busy.js" --crashes 1
lists_under published "? Not checked" "A node could crash while it is busy and has unsent messages"
expect 3 check "$scripts/many-choices.js"
expect 1 check "$scripts/abort-at-start.js"
prints "Why: Not exactly one token."
expect 0 shrink "$scripts/shrink-changes-fault.js"
prints "Why: They differ."
expect 0 shrink "$scripts/handler-throws.js"
prints "the real bug"
expect 1 run "$scripts/never-finishes.js" --junit "$work/v.xml"
grep -qF 'failures="1"' "$work/v.xml" || fail "a violated eventually is a failure in JUnit"

# A sweep of no seeds is undecided, and the command that replays a seed is not sharded.
expect 3 sweep lock-fenced --count 100 --shard 2/2
prints "Result: undecided: no seeds were run"
prints "seeds are assigned to shards in blocks of 100, and this sweep has only 1 block."
SLURM_ARRAY_TASK_ID=1 SLURM_ARRAY_TASK_COUNT=4 SLURM_ARRAY_TASK_MIN=0 \
  expect 1 sweep lock-fenced --set fencing=off --seeds 4..4
prints "Total     1 seed, "

# The replay of a counterexample explains its times and its early end.
expect 0 check lock-gc-pause --repeats 1 --out "$work/replayed.json"
expect 0 run "$work/replayed.json" --quiet
prints "; 1 liveness property not yet satisfied when the schedule ends"
prints "This run replays a fixed order of events (manual mode)."
prints "    The schedule ends before this property is satisfied."
prints "; the schedule ends here"

# A stopwatch can exceed the length of the run.
expect 0 run 2pc-blocking --quiet
prints "lock_held: 8.379 s (summed over nodes, up to the scenario's end time of 3.000 s)"

# The command in a JUnit report repeats the failure.
expect 0 show lock-fenced --json
cp "$work/out" "$work/my lock #1.json"
expect 1 run "$work/my lock #1.json" --set fencing=off --seed 3 --junit "$work/v.xml"
command=$(sed -n 's/.*&#10;netsplit \(run [^&]*\)&#10;.*/\1/p' "$work/v.xml")
eval "expect 1 $command"
prints "seed 3"

# A script saved on Windows, and indented with tabs, runs.
sed 's/$/\r/' "$scripts/call.js" >"$work/crlf.js"
expect 0 run "$work/crlf.js"
# So does a script whose lines end in a carriage return alone, and a file that it imports.
printf '%s\r' '// A service.' 'import { Part } from "netsplit/parts";' 'export class Shop {}' >"$work/shop.js"
printf '%s\r' '// A design.' 'import { design } from "netsplit/parts";' 'import { Shop } from "./shop.js";' \
  'export const scenario = design({ shop: Shop });' >"$work/cr.js"
expect 0 run "$work/cr.js"

# A list option leaves the scenario alone.
echo '[]' >"$work/empty.json"
expect 0 run --script "$work/empty.json" raft-election
expect 0 sweep --property converged gossip --count 1

# Every command reports a link whose run has changed.
stale='#v1.76LZ28NhHlSRARoAN3LA-oBJEVhmgfO6IahRWARKqEqOjkq1AA'
expect 1 run "$stale" --junit "$work/v.xml"
prints "the share link no longer reproduces its run"
for command in show link unlink shrink "draw -o $work/a.svg" "compare --set fencing=on" "sweep --count 1" \
  "check --states 1 --allow-undecided" "run --seed 2" judge; do
  # shellcheck disable=SC2086  # a command with its options
  "$netsplit" ${command%% *} "$stale" ${command#"${command%% *}"} >"$work/out" 2>"$work/err"
  notes "the share link no longer reproduces"
done
expect 0 link lock-gc-pause
expect 0 show "$(cat "$work/out")"
[ ! -s "$work/err" ] || fail "a link that reproduces is not reported"

# A folder's files are run or named as skipped.
mkdir -p "$work/suite" "$work/elsewhere"
ln -s "$work/elsewhere" "$work/suite/linked"
ln -s "$work/suite" "$work/elsewhere/loop"
cp "$scripts/never-finishes.js" "$work/suite/a.mjs"
cp "$scripts/never-finishes.js" "$work/elsewhere/b.js"
cp "$work/my lock #1.json" "$work/suite/C.JSON"
cp "$work/empty.json" "$work/suite/schedule.json"
echo '{"compilerOptions": {}}' >"$work/suite/jsconfig.json"
expect 1 run "$work/suite"
prints "Result: 2 of 3 scenarios did not run as expected"
notes "jsconfig.json: skipped"
notes "schedule.json: skipped"
ln -s "$work/gone.json" "$work/suite/dangling.json"
expect 2 run "$work/suite"
prints "Result: 1 of 4 scenarios could not be run"

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
