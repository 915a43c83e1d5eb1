# Runs that a limit stops: what is not known is said to be undecided, with the limit and how to raise
# it, and never passes for a result.   limits_test.sh PROGRAM
netsplit=$1
limits=$(dirname "$0")/limits
. "$(dirname "$0")/prelude.sh"
says() { [ "$(cat "$work/err")" = "netsplit: $1" ] || fail "expected to say: $1"; }

# No verdict on half a run.
early=$limits/finally-judged-too-early.json
expect 3 run "$early" --steps 1050000 --quiet
prints "Result: undecided: the step limit stopped this run before 3 properties could be decided"
prints "? Undecided (liveness): converged"
prints "Limit  1,050,000 steps; use --steps 2100000 to double it"
sed 's/1000000/1000/' "$early" >"$work/early.json"
expect 3 run "$work/early.json" --steps 5000 --json
prints '"as_expected": false'
prints '"verdict": "undecided"'
prints '"standing": "open"'
prints '"expected": "holds"'
prints "The run reached its limit of 5000 steps before this was decided."
prints '"option": "--steps"'
expect 0 run "$work/early.json" --json
prints '"verdict": "as_expected"'
link=$("$netsplit" link "$work/early.json")
expect 3 run "$link" --steps 5000 --quiet
# What was violated before the limit is violated.
expect 1 run lock-gc-pause --set fencing=token --steps 1000000 --quiet
expect 2 run "$early" --steps 0
says "--steps 0: expected a whole number from 1 to 1000000000000"

# The moment asked for is drawn, however many steps away, or it is said why not.
crowd=$work/crowd.json
sed 's/20000/9000/g' "$limits/gossip-20000.json" >"$crowd"
expect 0 run "$crowd" --json
steps=$(sed -n 's/^  "steps": \([0-9]*\),*/\1/p' "$work/out")
[ "$steps" -gt 200000 ] || fail "the crowd's run is a long one: $steps steps"
expect 0 draw "$crowd" --at 14s --what network -o "$work/end.svg"
grep -q 't = 14.000 s' "$work/end.svg" || fail "the moment asked for is drawn"
expect 2 draw "$crowd" --at 14s --steps 100000 -o "$work/none.svg"
grep -q '^netsplit: the run was stopped at .*s, before the requested time: .*use --steps 200000 to double it' "$work/err" ||
  fail "draw says why it does not draw"
[ ! -e "$work/none.svg" ] || fail "another moment than the one asked for is drawn"
expect 0 draw "$crowd" --at 1s --steps 100000 --what network -o "$work/early.svg"

# Who judges a run's history keeps to --memory in the run too.
expect 2 judge "$early" --memory 20MiB
says "--memory 20MiB: memory limit exceeded; raise the limit or try a smaller run"

# The model checkers stop at their share of the memory, and the random runs continue.
expect unfinished verify raft-election --memory 32MiB --runs 1000 --threads 1

# Many clients are judged to the end; tests/scenarios/looks_test.cpp counts what that costs.
expect 0 run "$limits/remote-call-400-clients.json" --quiet
prints "✓ Properties that hold (safety): at_most_once"

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
