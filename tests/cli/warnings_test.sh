# Warnings, predicates, console.log and regression files.   warnings_test.sh PROGRAM
# shellcheck shell=bash disable=SC2154  # prelude.sh sets $work and $failures
netsplit=$1
scripts=$(dirname "$0")/verdicts
# shellcheck source=/dev/null
. "$(dirname "$0")/prelude.sh"

for command in run check "sweep --count 10"; do
  # shellcheck disable=SC2086  # a command with its options
  expect 0 $command "$scripts/silent-typos.js"
  notes "line 2, column 14: Client has no method for the message Lost"
  notes "line 12, column 21: this reads the field trem, which was not sent and is undefined: did you mean term?"
  notes "line 13, column 17: a node has only a name and an id"
  notes "line 14, column 3: Generator is a generator"
  notes "line 19, column 49: this compares a field with a node's whole state"
  # shellcheck disable=SC2086
  expect 1 $command "$scripts/silent-typos.js" --strict
done
expect 0 run "$scripts/silent-alias.js"
notes "line 7, column 30: Leader.rounds[…] and Leader.current are one object"
expect 0 run "$scripts/eventually-false.js"
notes "line 3, column 39: the property finished returns false"
expect 0 run "$scripts/message-field-hidden.js"
notes 'hides the field "from" of Transfer'
expect 1 run "$scripts/silent-alias.js" "$scripts/chatty.js" --strict --junit "$work/v.xml"
prints "Result: 1 of 2 scenarios did not run as expected"
grep -qF 'failures="1"' "$work/v.xml" || fail "--strict fails in JUnit too"

expect 1 run "$scripts/silent-alias.js" --strict --json
prints '"verdict": "not_as_expected"'
prints '"warnings": ['
expect 1 check "$scripts/silent-typos.js" --strict
prints "Result: failed because of warnings"

# STATUS HANDLER PROPERTIES: the status of a strict run with this body of Put.
strictly() {
  cat >"$work/small.js" <<END
export class Server {
  log = []; last = null; done = false;
  start(ctx) { this.last = { n: 1 }; this.log.push(this.last); ctx.send(ctx.self, "Put"); }
  Put(ctx, from, message) { $2 }
}
${3-}
export const scenario = { nodes: { s: Server } };
END
  expect "$1" run "$work/small.js" --strict
}
strictly 0 'this.done = message.hint ?? false;'
strictly 0 'this.done = message.hint !== undefined;'
strictly 1 'this.done = message.hint > 0;'
strictly 1 'Object.assign(this.last, { n: 2 });'
strictly 1 'this.last["n"] += 2;'
strictly 1 '' 'export const eventually = { done: (w) => w.all(Server).find((s) => s.done) };'
strictly 0 '' 'const why = (s) => s.done && "Done."; export const eventually = { calm: (w) => w.all(Server).map(why).find(Boolean) };'
strictly 1 '' 'export const always = { all(w) { for (const s of w.all(Server)) if (!s.done) return false; } };'
strictly 0 '' 'export const always = { none(w) { for (const s of w.all(Server)) if (s.done) return s.name; return false; } };'
strictly 1 '' 'export const always = { some: (w) => w.all(Server).filter((s) => s.done).length };'
strictly 1 '' 'export const always = { some: { holds: (w) => w.all(Server).filter((s) => s.done) } };'
strictly 1 '' 'export const always = { some: { *holds() { return false; } } };'
strictly 0 '' 'export const eventually = { calm(w) { if (w.first(Server).done) throw new Error("no"); } };'

# Correct scripts get none.
expect 0 run --all --strict
expect 0 check "$scripts/chatty.js" --strict
lists_under served "✓ Properties that hold"
for twin in lease_lock two_phase_commit raft gossip; do
  expect 0 new "$work/$twin.js" --from "$twin"
  "$netsplit" sweep "$work/$twin.js" --count 10 >"$work/out" 2>"$work/err"
  [ ! -s "$work/err" ] || fail "the twin of $twin gets no warning"
done

# A predicate that stays false is a violation.
sed 's/finished: \(.*\) };/finished: { holds: \1 } };/' "$scripts/eventually-false.js" >"$work/predicate.js"
for command in run check sweep; do
  expect 1 "$command" "$work/predicate.js"
  prints "The predicate finished is false."
done

# Output appears at its event, and changes nothing in the run.
expect 0 run "$scripts/chatty.js" --strict
grep -A1 'gets the request "go"' "$work/out" | grep -qF '> asking server {ids: Set {1}, byNode: Map {client => 3}}' ||
  fail "console.log prints below its event"
hash=$(grep '^Trace' "$work/out")
grep -v console.log "$scripts/chatty.js" >"$work/quiet.js"
expect 0 run "$work/quiet.js"
prints "$hash"
expect 0 run "$scripts/chatty.js" --trace -
prints '"output":"asking server'

# A regression file fails until the protocol's file is fixed.
mkdir "$work/regressions"
sed '/expect:/d' "$scripts/holds-in-time.js" >"$work/mine.js"
expect 1 check "$work/mine.js" --out "$work/regressions/checked.json" --regression
expect 0 shrink "$work/mine.js" --out "$work/regressions/shrunk.json" --regression
grep -qF '"file": "../mine.js"' "$work/regressions/checked.json" || fail "the file names the protocol"
expect 1 run "$work/regressions"
prints "Result: 2 of 2 scenarios did not run as expected"
expect 0 link "$work/mine.js"
expect 0 shrink "$(head -n 1 "$work/out")" --out "$work/regressions/linked.json" --regression --code "$work/mine.js"
expect 1 run "$work/regressions/linked.json"
sed -i.before 's/this.taken++/this.taken = 1/' "$work/mine.js"
expect 0 run "$work/regressions"
expect 2 check lock-gc-pause --out "$work/x.json" --regression
notes "expected a scenario whose protocol is a JavaScript file"

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
