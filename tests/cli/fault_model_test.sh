# Claims and fault models in checks and sweeps.   fault_model_test.sh PROGRAM
# shellcheck shell=bash disable=SC2154,SC2034  # prelude.sh sets $work and $failures, and reads $netsplit
netsplit=$1
scripts=$(dirname "$0")/verdicts
# shellcheck source=/dev/null
. "$(dirname "$0")/prelude.sh"

expect 0 check "$scripts/crash-any-node.js" --crashes 2
lists_under intact "✓ Properties that hold"
prints "Fault model  crash (only worker)"
expect 1 check "$scripts/crash-any-node.js" --ignore-model
expect 0 sweep "$scripts/crash-any-node.js" --count 1000
grep -qE 'intact \(safety\): violated in 0 of [0-9]+ seeds inside the fault model, and in [1-9]' "$work/out" ||
  fail "intact is violated only outside the fault model"
expect 1 sweep "$scripts/crash-any-node.js" --count 1000 --ignore-model
prints " --ignore-model --seeds "
expect 3 sweep "$scripts/crash-any-node.js" --count 100 --faults clock_step
prints "every seed exceeds the fault model"

# A check explores the faults that the model names, within its bounds.
two_down() {
  cat >"$work/two.js" <<END
export class Peer {}
export const always = { quorum: (world) => world.all(Peer).filter((peer) => peer.condition === "down").length > 1 && "Two are down." };
export const scenario = { nodes: { p: [Peer, 3] }, faultModel: { crash: $1 } };
END
}
two_down '{ maxCount: 2 }'
expect 1 check "$work/two.js"
expect 0 check "$work/two.js" --crashes 1
two_down '{ maxCount: 3, maxAtOnce: 1 }'
expect 0 check "$work/two.js"
prints "3 crashes"
two_down '{ maxCount: 2, nodes: ["p1", "p3"] }'
expect 1 check "$work/two.js" --symmetry
prints "interchangeable nodes: {p1, p3};"
two_down '{ nodes: ["p4"] }'
expect 2 check "$work/two.js"
notes 'fault_model.crash.nodes[0]: there is no node "p4"'

# An unclaimed property is reported, and fails nothing.
expect 0 sweep anti-entropy --count 200
prints "(not claimed)"
expect 1 sweep anti-entropy --count 200 --property fresh_reads
sed 's/expect: .*/claims: ["noFault"],/' "$scripts/holds-in-time.js" >"$work/unclaimed.js"
expect 0 check "$work/unclaimed.js"
prints "violated, but the scenario does not claim it"
sed 's/expect: .*/claims: ["onse"],/' "$scripts/holds-in-time.js" >"$work/unclaimed.js"
expect 2 run "$work/unclaimed.js"
notes 'claims: there is no property "onse"; did you mean "once"?'

# Shards merge to the same counts, and a file from before the model continues without it.
for shard in 1 2; do
  expect 0 sweep fallacy-latency-batched --count 400 --shard "$shard/2" --out "$work/$shard.jsonl"
done
expect 0 sweep fallacy-latency-batched --count 400 --out "$work/whole.jsonl"
inside=$(grep " outside (" "$work/out")
expect 0 merge "$work/1.jsonl" "$work/2.jsonl" --out "$work/merged.jsonl"
prints "$inside"
cmp -s "$work/whole.jsonl" "$work/merged.jsonl" || fail "shards merge into the whole sweep's file"
expect 1 sweep fallacy-latency-batched --count 400 --ignore-model --out "$work/old.jsonl"
head -n 90 "$work/old.jsonl" >"$work/resumed.jsonl"
expect 1 sweep fallacy-latency-batched --count 400 --out "$work/resumed.jsonl" --resume
notes "continues without them"
cmp -s "$work/old.jsonl" "$work/resumed.jsonl" || fail "an earlier sweep file resumes as it began"

# One request, whose answer needs both messages to arrive.
one_call() {
  cat >"$work/call.js" <<END
export class Server { up = true; Call(ctx, from) { ctx.send(from, "Answer"); } restart() { this.up = false; } }
export class Client {
  static requests = { call: {} };
  waits = false;
  call(ctx) { this.waits = true; ctx.send(ctx.first(Server), "Call"); }
  Answer() { this.waits = false; }
}
export const eventually = { answered: { holds: (world) => !world.first(Client).waits } };
export const sometimes = { never: { holds: () => false } };
export const budget = { cheap: { limit: 0, measure: () => 1 } };
export const scenario = { nodes: { a: Client, s: Server }, $1,
  script: [${2-} { at: "1s", request: "call", node: "a" }] };
END
}
one_call 'claims: ["answered"], faultModel: { others: true }'
expect 1 check "$work/call.js"
one_call 'claims: ["answered"], faultModel: { cut: true }'
expect 0 check "$work/call.js"
prints "faults not injected: cut"
expect 3 check redlock --states 200000 --threads 1
prints "Found by simulation" # the shorter counterexample needs clocks that stand still
one_call 'claims: ["no_fault"], faultModel: { crash: true, lostDisk: true }'
expect 0 fuzz "$work/call.js" --runs 20
prints "A disk fault can hide a violation"
expect 3 sweep "$work/call.js" --count 20 --faults lost_disk
prints "A disk fault can hide a violation"
expect 0 run raft-wiped-disk
prints "A disk fault can hide a violation"
one_call 'claims: ["answered"], faultModel: { loss: { maxCount: 1 } }'
expect 1 sweep "$work/call.js" --count 300 --faults loss
one_call 'claims: ["answered"], faultModel: {}' '{ at: "200ms", crash: "s" }, { at: "900ms", restart: "s" },'
expect 1 sweep "$work/call.js" --count 300 --faults none --vary-script
one_call 'claims: ["never"]'
expect 3 sweep "$work/call.js" --count 20
prints "no seed reached never"
one_call 'claims: ["cheap"]'
expect 1 run "$work/call.js"
expect 1 check "$work/call.js"

# An earlier file that cannot be continued is set aside, and the new sweep has the model.
sed '1s/"behaviour":"[0-9a-f]*"/"behaviour":"0000000000000000"/' "$work/old.jsonl" >"$work/stale.jsonl"
expect 0 sweep fallacy-latency-batched --count 400 --out "$work/stale.jsonl" --resume
cmp -s "$work/whole.jsonl" "$work/stale.jsonl" || fail "a sweep that starts over uses the model"

expect 0 show fallacy-latency-batched
prints "An outage or a delay makes a response late"

# A checkpoint from before the model is kept, and the check restarts.
sed 's/"down"/"absent"/' "$scripts/crash-any-node.js" >"$work/unbroken.js"
expect 3 check "$work/unbroken.js" --ignore-model --states 1 --save "$work/kept"
expect 0 check "$work/unbroken.js" --save "$work/kept" --resume
notes "the file was renamed to $work/kept.old"

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
