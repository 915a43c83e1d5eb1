# `netsplit verify`, and protocols on which the single searches once disagreed.   verify_test.sh PROGRAM
netsplit=$1
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/prelude.sh"
cp "$(dirname "$0")"/searches/* "$work"
cd "$work" || exit 1

# violates FILE PROPERTY: verify finds the violation, and its counterexample replays.
violates() {
  expect 1 verify "$1" --runs 3000 --out found.json
  prints "✗ $2 ("
  expect 0 run found.json --quiet
  prints "violation reproduced"
}
passes() { expect 0 verify "$1" --runs 500 --verbose; }

violates retry-never-faulted.js never_gives_up
violates call-hides-livelock.js answered
violates others.js kept
violates timed-injects-nothing.js ok
violates unsynced-holds.js ok
violates paused.js awake
violates timed-field-deadline.js ok
violates timed-horizon.js ok
violates timed-clock-step.js ok
violates deadline-idle.js sla
violates sweep-outside-model.js ok
violates dns-enactor.js resolves
violates two-orders.js once
for name in retry-false-liveness fifo-delay frozen-clock-safety heartbeat-lasso no-failover; do
  passes "$name.js"
done
prints "a crashed node restarts"
passes fifo-duplicate.js
prints "holds in every run with up to 1 fault"
prints "the verdicts are known"

# Retries, and runs that are only slow.
expect 1 fuzz retry-never-faulted.js --runs 3000
expect 0 fuzz retry-false-liveness.js --runs 1000
expect 0 sweep retry-false-liveness.js --faults loss --count 300
expect 1 check call-hides-livelock.js
prints "Loop:"
expect 0 check heartbeat-lasso.js
prints "partial synchrony"

# A FIFO link keeps its order under every fault.
expect 0 check fifo-duplicate.js
expect 0 fuzz fifo-duplicate.js --runs 500
expect 0 check fifo-delay.js --timed --delays 1
sed 's/faultModel: {}/faultModel: { reorder: true, duplicate: true }/' fifo-delay.js >fifo-both.js
passes fifo-both.js
sed 's/fifo: true/fifo: false/' fifo-both.js >unordered.js
violates unordered.js ordered

# Every key of a fault model means the same to every search.
expect 1 check others.js --timed
expect 1 check timed-injects-nothing.js --timed
expect 0 check unsynced-holds.js
prints "faults not injected: unsynced_writes"
sed 's/maxCount: 1/maxCount: 1, permanent: true/' no-failover.js >permanent.js
violates permanent.js answered
expect 1 check permanent.js
expect 1 fuzz permanent.js --runs 3000
expect 1 sweep permanent.js --faults crash --count 3000
sed 's/ctx.first(Server)/ctx.all(Server)/' permanent.js >failover.js
passes failover.js
sed 's/permanent: true/&, maxDuration: "1s"/' permanent.js >contradiction.js
expect 2 verify contradiction.js
notes 'a permanent crash has no end'

# No search passes what it has not tested.
expect 3 check paused.js
expect 3 check lamport --states 2000
expect 3 check frozen-clock-safety.js
prints "clocks that stand still"
expect 1 check timed-field-deadline.js --timed
expect 1 check timed-horizon.js --timed
expect 0 check timed-clock-step.js --timed
prints "only clock steps of exactly ±5s"
expect 1 fuzz deadline-idle.js --runs 500
expect 3 fuzz fuzz-unreached-claim.js --runs 200
expect 3 verify fuzz-unreached-claim.js --runs 200
prints "not reached in 200 random runs"
expect 0 sweep sweep-outside-model.js --count 2000
prints "weak evidence"
expect 1 check dns-enactor.js
prints "delay, such as a pause or a slow network: Apply(n=1"
sed "s/at:'100ms'/at:'25s'/" others.js >late.js
expect 1 verify late.js --runs 100
sed "s/script:/until:'20s',script:/" late.js >cut-off.js
expect 3 verify cut-off.js --runs 100
prints 'entries after "until" (20s) were ignored'
sed 's/ t(){}/ t(){ for(;;); }/; $a export const eventually={done:(w)=>"never"};' others.js >spins.js
expect 1 verify spins.js --runs 100
prints "done: not tested: a handler fails"
sed '/script:/d' dns-enactor.js >idle.js
expect 3 verify idle.js --runs 100
prints "because no request was made"
expect 3 check idle.js
sed 's/d\.plans\.has/d.plan.has/' dns-enactor.js >throws.js
expect 3 verify throws.js --runs 100
prints "because the property cannot be evaluated"
expect 3 verify lock-fenced --runs 1 --property all_answered

{
  echo 'export class Node { start() {} }'
  echo 'export const always = {'
  for i in $(seq 70); do echo "p$i() {},"; done
  echo '}; export const scenario = { nodes: { n: Node } };'
} >seventy.js
expect 2 check seventy.js
notes "the model checker supports at most 64"
expect 2 check seventy.js --timed
passes seventy.js

# A fixed amount of work gives the same report on any number of threads, and a shard has its own seed.
expect 1 verify dns-enactor.js --runs 1500 --json --threads 1
cp out one.json
expect 1 verify dns-enactor.js --runs 1500 --json --threads 3
cmp -s out one.json || fail "the report does not depend on the threads"
expect 0 verify fifo-delay.js --runs 50 --json --shard 3/4
prints '"seed": 3'

expect 1 verify others.js --runs 100 --junit report.xml --out test.json --regression
grep -q '<failure message="violated: lost"' report.xml || fail "JUnit names the violation"
expect 1 run test.json --quiet
expect unfinished verify lock-gc-pause --runs 100
prints "violated, as expected"
expect 2 verify others.js --property kep
notes 'did you mean "kept"'
expect 2 verify others.js --json --out -

# Shrinking is bounded, a small stack is enough, and a signal leaves no temporary file.
expect 1 fuzz fuzz-workload.json --runs 50
(ulimit -s 512 && "$netsplit" sweep small-stack.js --count 3 >out 2>err) || fail "a script runs on a small stack"
for command in "check raft-election" "verify raft-election --time 60s"; do
  # shellcheck disable=SC2086  # one word for each argument
  "$netsplit" $command --out kept.json >out 2>err &
  while [ ! -e kept.json.part ] && kill -0 $! 2>/dev/null; do sleep 0.05; done
  kill -TERM $!
  wait $!
  [ ! -e kept.json.part ] || fail "$command leaves no temporary file"
done

exit "$((failures > 0))"
