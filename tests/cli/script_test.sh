# A protocol in JavaScript is taken by every command, from its file, a scenario's, and a link.
#   script_test.sh PROGRAM
netsplit=$(readlink -f "$1")
. "$(dirname "$0")/prelude.sh"
manual=$PWD/docs/protocols.md
cd "$work" || exit 1

expect 0 new mine.js
expect 1 run mine.js
prints "Why: server has served one call twice."
expect 2 new mine.js
grep -q "already exists and was not changed" err || fail "a file that is there is not replaced"
[ -s netsplit.d.ts ] || fail "editors find the types beside it"
expect 0 new raft.js --from raft
expect 0 run raft.js
expect 2 new other.js --from rafft
grep -q 'did you mean "raft"' err || fail "a twin that is misspelt is named"

# A property that takes a check's order for time is not judged there.
cat >timed.js <<'END'
export class Client {
  static requests = { go: {} };
  go(ctx) { ctx.complete(ctx.invoke("go"), "ok"); }
}
export const always = {
  atOnce: (world) => world.history.some(({ begun, ended }) => ended !== begun) && "It took time.",
};
export const scenario = { nodes: { a: Client }, script: [{ at: "1s", request: "go", node: "a" }] };
END
expect 0 run timed.js
expect 3 check timed.js
lists_under at_once "? Not checked" "The property reads the time"

# The manual's own.
awk '/^```/ { if (inside) exit; inside = $0 == "```js"; next } inside' "$manual" >lock.js
expect 1 run lock.js
prints "Why: alice and bob both think that they hold the lock."
expect 0 run lock.js --set lease=1h
prints "✓ Properties that hold (safety): one_holder"
expect 1 check lock.js
expect 0 draw lock.js --at 600ms -o lock.svg
grep -q "Granted\|Acquire" lock.svg || fail "the picture shows no message"
expect 0 link lock.js
link=$(tail -n 1 out)
expect 1 run "$link"
prints "Why: alice and bob both think that they hold the lock."

echo '{"code": {"file": "lock.js"}, "nodes": [{"name": "l", "role": "lock"}, {"name": "c", "role": "client"}]}' >one.json
expect 0 run one.json

# What is wrong is said where it stands.
echo 'export class A { start(ctx) { ctx.sned(); } }' >wrong.js
expect 1 run wrong.js
prints "line 1, column 35"
echo 'let count = 0; export class A {}' >state.js
expect 2 run state.js
grep -q "state.js: code: line 1, column 1" err || fail "the line of what is refused"

# A property that throws passes nothing, though the run leaves that state again.
mkdir own
cat >own/typo.js <<'END'
export const parameters = { firstWait: "1s" };
export class A {
  n = 0;
  start(ctx) { ctx.after(ctx.parameters.firstWait, "tick"); }
  tick(ctx) { if (++this.n < 2) ctx.after("1s", "tick"); }
}
export const always = { neverOne(world) { if (world.first(A).n === 1) return world.first(A).nmae; } };
export const scenario = { nodes: { a: A } };
END
for command in run check "sweep --property neverOne --count 5 --faults none"; do
  expect 1 $command own/typo.js --set firstWait=2s
  prints "The property itself fails: A has no nmae: did you mean name? (line 7, column 93)"
done

# A folder's scripts are run where they have a scenario; no report takes a script's place.
cp wrong.js own
expect 1 run own
prints "Result: 1 of 1 scenario did not run as expected"
! grep -q "all hold" out || fail "a violated run is said to hold"
expect 3 run own --steps 1
prints "never_one, no_fault: undecided"
expect 2 run --junit own/wrong.js own/typo.js
cmp -s wrong.js own/wrong.js || fail "a script was overwritten"

for name in lookup write; do
  echo "export const history = 'queue'; export class A { start(ctx) { ctx.invoke('$name'); } }" >foreign.js
  expect 1 run foreign.js
  grep -q "line 1, column .*$name" out || fail "an operation that a queue does not have"
done

cat >meters.js <<'END'
export class A { n = 7; start(ctx) { ctx.after("1s", "tick"); } tick() {} }
export const meters = { good: (world) => world.first(A).n, bad: (world) => world.first(A).nmae };
export const stopwatches = { waits: (world, node) => node.nmae };
END
expect 0 run meters.js
prints "good: 7"
prints "bad: error: A has no nmae: did you mean name? (line 2, column 91)"
prints "waits: error: A has no nmae: did you mean name? (line 3, column 59)"
expect 0 run meters.js --json
prints '"fault": "A has no nmae'

echo 'export class A {} export const sometimes = { it: (world) => world.first(A).nmae };' >never.js
expect 1 run never.js
prints "The property itself fails: A has no nmae"
expect 1 check never.js

# Escrow asks for what all payments that wait lack.
cat >payments.json <<'END'
[{"at": "1s", "request": "pay", "node": "west", "arguments": {"amount": 50}},
 {"at": "2s", "request": "pay", "node": "west", "arguments": {"amount": 10}},
 {"at": "2.1s", "request": "pay", "node": "west", "arguments": {"amount": 10}}]
END
expect 0 run payment-escrow-shares --script payments.json
[ "$(grep -c 'paying [0-9]* succeeds' out)" = 3 ] || fail "a covered payment is refused"

# A scenario may follow the parameters.
expect 1 run --set fencing=token lease=4s lock-gc-pause --quiet
prints "no_stale_write (safety): holds"
expect 1 sweep --set=firstWait=2s own/typo.js --count 5 --faults none
expect 1 sweep --property neverOne own/typo.js --count 5 --faults none

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
