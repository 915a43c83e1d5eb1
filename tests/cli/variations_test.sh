# `verify` varies what a design leaves to a default, and nothing that it states.   variations_test.sh PROGRAM
netsplit=$1
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/prelude.sh"
cp "$(dirname "$0")"/../designs/{workloads,corpus,verdicts}/*.js "$work"
cd "$work" || exit 1

omits() { ! grep -qF -e "$1" out || fail "expected not to print: $1"; }
# edited STATUS FILE SED_SCRIPT [OPTION…]
edited() {
  sed "$3" "$2" >edited.js
  ! cmp -s "$2" edited.js || fail "the edit $3 changes $2"
  expect "$1" verify edited.js --runs "${runs:-200}" --verbose "${@:4}"
}
# The link in the report opens a run that violates the property, as that run expects.
replays() {
  expect 0 run "$(grep -o '#v1[^ ]*' out | head -1)"
  prints "✗ $1"
}

# Another start time is a run of the design as written.
expect 1 verify collector.js --runs 200
prints "collector.js"
prints "The call of user begins at 300.001 s instead of 0.100 s."
prints "No fault is needed."
replays complete
edited unfinished collector.js 's/call: async/at: "100ms", &/'
prints "only the start times that the design states"
edited unfinished collector.js 's/call: async/at: ["1s", "2min"], &/'
edited 1 collector.js 's/call: async/at: ["4min", "6min"], &/'
edited 2 collector.js 's/call: async/at: ["6min", "4min"], &/'
notes "the option at of user needs a time, or a range"
# Beside a stated time, it is another workload.
edited 3 collector.js 's/gc: Gc,/viewer: Client.with({ at: "1s", call: ({ s3 }) => s3.get("blob") }), &/'
prints "holds as written, but fails with another start time"
# A fast loop beside the collector does not hide it, and a collector that deletes nothing passes.
edited 1 collector.js 's/start(ctx) { /&ctx.every("1s", () => ctx.parts.s3.get("status")); /'
edited unfinished collector.js 's/delete("blob")/delete("other")/'
prints "others were only sampled"
# A task may work only in some of its rounds.
edited 1 collector.js 's/ctx.every("5min", async () => {/ctx.every("1min", async () => { if (++this.round % 7 > 0) return;/; s/class Gc {/& round = 0;/'
edited 1 collector.js 's/ctx.every("5min", async () => {/ctx.every("1h", async () => { if (Math.floor(Date.now() \/ 3600000) % 24 !== 5) return;/'
# A late start leaves no room to continue the run as long again.
runs=50 edited 1 one-buyer.js 's/attempts: 1,/at: "200h", &/; s/left < 1/false/; s/add: -1/add: -2/'
expect 1 verify blocked-job.js --runs 200 --markdown report.md
prints "No fault is needed."
expect 1 verify day-old-orders.js --runs 200
prints "It takes one fault"
edited unfinished day-old-orders.js 's/charge(n, 5)/charge(n, 5, { idempotencyKey: n })/; s/charge(id, 5)/charge(id, 5, { idempotencyKey: id })/'

# Code behind a deadline of days gets faults too, and a deadline of weeks is no liveness violation.
expect 1 verify trial-end.js --runs 300
prints "It takes one fault"
replays charged_once
edited unfinished trial-end.js 's/idempotencyKey: .* }/idempotencyKey: id }/'
runs=30 edited unfinished trial-end.js 's/3 \* DAY/30 * DAY/; s/chargedOnce: .*/paid({ parts: { db } }) { if (db.rows("trials").some((row) => !row.paid)) return "Unpaid."; } };/; s/const always/const eventually/'

# Another workload is amber, unless the user asks for a robust design.
for design in one-buyer buyer-and-viewer; do
  expect 3 verify $design.js --runs 200 --out unwanted.json
  prints "Not done: correct only as written, because stock fails with a second call"
  [ ! -s unwanted.json ] || fail "--out writes only what makes the command fail"
  replays stock
done
expect 1 verify one-buyer.js --runs 200 --robust --out bug.json --junit junit.xml
grep -q "<failure" junit.xml || fail "--robust fails the JUnit report"
expect 0 run bug.json
expect 1 verify one-buyer.js --runs 200 --robust --json
prints '"verdict": "not_as_expected"'
edited 0 one-buyer.js 's/attempts: 1,/& calls: 1,/' --robust
omits "a second call"
edited 0 one-buyer.js 's/tx.get("stock", 1)/tx.get("stock", 1, { forUpdate: true })/' --robust
prints "Also passed    a second call"
edited 0 one-buyer.js 's/Buy(ctx)/Buy(ctx, from, { n })/; s/tx.get("stock", 1)/tx.get("stock", n)/' --robust
prints "the script throws with a second call"
expect 3 verify patient-caller.js --runs 600
prints "because no_lost_like fails with a caller that waits longer"
replays no_lost_like
runs=600 edited 0 patient-caller.js 's/Like({ user: n })/Like({ user: n }, { timeout: "3s" })/' --robust
omits "a caller that waits longer"

# An assumption gets one line, and its run on request.
expect 0 verify login-limit-fixed.js --runs 400 --robust --verbose
prints "Relies on      no fault outlasts the 5min expiry in redis; otherwise limited is violated"
prints "no call comes after the 5min expiry in redis; otherwise limited is violated"
omits "Why:"
expect 0 verify login-limit-fixed.js --runs 400 --assumptions
prints "· limited (safety): holds only if no fault outlasts"
replays limited
edited unfinished login-limit-fixed.js 's/^});/}, { longestFault: "1min" });/'
omits "outlasts"
expect 0 verify server-error.js --runs 600 --assumptions
prints "never returns a server error"
prints "The option pay.errors is true."
expect 3 verify clock-skew.js --runs 600 --verbose
prints "Relies on      the clocks agree"

# A scenario file can change a default, but only one that exists.
for defaults in '{"db.rowOrdr": "any"}' '{"db.rowOrder": "none"}' '{"timeout": "soon"}' '[1]'; do
  echo '{"netsplit": 2, "code": {"file": "one-buyer.js"}, "nodes": [{"name": "shop", "role": "shop"}], "defaults": '"$defaults}" >bad.json
  expect 2 run bad.json
done

# A finding says which calls it leaves out, and names a delayed message as such.
expect 1 verify commit-unknown-wrong.js --runs 5000
prints "The run leaves out the call of job"
expect 1 verify search-zombie.js --runs 200
prints "queue: a delayed message becomes available"

# The grader moves its requests. With the five seconds between them, the lazy write always arrives.
cat >counter.js <<'END'
import { Cache, Client, design } from "netsplit/parts";
export class App {
  busy = false;
  async Add(ctx) {
    const { cache } = ctx.parts;
    await ctx.until(() => !this.busy);
    this.busy = true;
    await this.store(cache, (await cache.get("n") ?? 0) + 1);
    this.busy = false;
  }
  // BEGIN your code
  store(cache, n) {}
  // END your code
}
export const scenario = design({ user: Client.with({ call: ({ app }) => app.Add({}) }), app: App, cache: Cache });
export const eventually = { counted: ({ parts }) => parts.cache.value("n") === 2 ? undefined : "A call is lost." };
export const meters = { count: ({ parts }) => parts.cache.value("n") ?? 0 };
END
cat >counter.json <<'END'
{"netsplit": 2, "title": "Count", "code": {"file": "counter.js"}, "network": {"latency": "50ms"},
 "nodes": [{"name": "user", "role": "client"}, {"name": "app", "role": "app"}, {"name": "cache", "role": "cache"}],
 "script": [{"at": "100ms", "request": "submit", "node": "user", "arguments": {"value": 1}},
            {"at": "5s", "request": "submit", "node": "user", "arguments": {"value": 2}}],
 "fault_model": {"reorder": {"max_duration": "300ms"}},
 "challenge": {"kind": "fix_it", "goal": "Count both calls.", "properties": ["counted"], "timed": true, "runs": 100,
               "cost": {"measure": "count", "max": 2}}}
END
mkdir attempts
sed 's|n) {}|n) { return cache.set("n", n); }|' counter.js >attempts/awaited.js
sed 's|n) {}|n) { cache.set("n", n).catch(() => {}); }|' counter.js >attempts/lazy.js
"$netsplit" grade counter.json attempts --csv - >out 2>err
grep -q '^awaited[^,]*,yes,' out || fail "the awaited write solves the challenge"
grep -q '^lazy[^,]*,no,.*requests come at other times' out || fail "the lazy write fails at another distance"

# No template passes by doing nothing.
while read -r template property edit; do
  expect 0 new "$template-template.js" --from "$template"
  edited 1 "$template-template.js" "$edit" --property "$property"
done <<'EDITS'
checkout confirmed_orders_are_charged s/const saved = await cache.get(order);/const saved = !await cache.set(order, 1, { ifAbsent: true });/
stock sold_items_leave_stock s/if (left < 1) throw new Failure("sold out");/return;/
recharge low_balance_is_recharged s/await payments.charge(account, 20);//
EDITS

[ "$failures" = 0 ]
