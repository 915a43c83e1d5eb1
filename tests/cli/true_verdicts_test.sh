# verify gives the verdict of the code as it is written, or none, and only "Done" passes.   true_verdicts_test.sh PROGRAM
netsplit=$(readlink -f "$1")
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/prelude.sh"
cp "$(dirname "$0")"/../designs/{claims,idioms}/*.js scenarios/11-designs/checkout.js "$work"
cd "$work" || exit 1

omits() { ! grep -qF -e "$1" out || fail "expected not to print: $1"; }
# answers STATUS FIRST_WORDS FILE [OPTION…]
answers() {
  expect "$1" verify --runs "${runs:-200}" "${@:3}"
  [[ $(head -1 out) == "$2"* ]] || fail "the report on $3 begins with: $2"
}
# edit FILE SED_SCRIPT: writes edited.js.
edit() {
  sed "$2" "$1" >edited.js
  ! cmp -s "$1" edited.js || fail "the edit $2 changes $1"
}

# Only "Done" exits with 0.
for row in 'seat-hold.js 200 Not done' 'one-pause-missed.js 60 Not finished' 'no-offset.js 50 Not tested'; do
  read -r file count headline <<<"$row"
  expect 3 verify "$file" --runs "$count" --junit report.xml --json
  prints "\"headline\": \"$headline"
  prints '"verdict": "undecided"'
  grep -q "<error message=\".*$headline" report.xml || fail "the JUnit report on $file has an error"
  expect 0 verify "$file" --runs "$count" --junit report.xml --allow-undecided
  ! grep -q '<error' report.xml || fail "--allow-undecided accepts $file in the JUnit report"
done
expect 3 verify map-order.js seat-hold.js --runs 200
prints "! seat-hold.js"
prints "1 of 2 scenarios ended undecided"
expect 0 verify map-order.js seat-hold.js --runs 200 --allow-undecided
expect 1 verify seat-hold.js --runs 200 --allow-undecided --robust
expect 1 verify checkout.js --runs 200 --allow-undecided

# Keys keep their order of insertion, and the finding replays with that order.
answers 0 "Done: proved" map-order.js --strict
expect 1 run map-order.js
notes "line 7, column 91: this depends on the order"
edit map-order.js 's/ledger: Ledger }/&, { defaults: { semantics: "node" } }/'
expect 0 run edited.js --strict
answers 1 "Broken: authorized_first is violated" map-in-property.js --out order.json --regression
prints "entries.authorize: none → yes"
expect 0 run "$(sed -n 's/^ *Link: //p' out)"
prints "violation reproduced"
expect 1 run order.json
for collection in 's/new Map/new Set/; s/set(step, true)/add(step)/' \
  's/new Map()/{}/; s/\.set(step, true)/[step] = true/; s/this.entries.has("reserve")/this.entries.reserve/; s/ledger.entries.size === 2 && //; s/\[...ledger.entries.keys()\]/Object.keys(ledger.entries)/'; do
  edit map-order.js "1s|^|// \"charge\" is mentioned first.\nconst first = { charge: 1 };|; $collection"
  answers 0 "Done: proved" edited.js
done
# A timer keeps the order inside its fields, and is cancelled whatever the order of those fields.
edit map-order.js 's/^  Post.*/Post(ctx) { ctx.after("1s", "fill", { steps: new Map([["reserve", 1], ["charge", 1]]) }); ctx.after("2s", "spoil", { a: 1, b: 2 }); ctx.cancel("spoil", { b: 2, a: 1 }); } fill(ctx, { steps }) { this.entries = steps; } spoil() { this.entries.delete("reserve"); }/'
answers 0 "Done" edited.js
# The names of a timer's own fields keep their order too, also among many timers.
for others in 0 40; do
  edit map-order.js '1s|^|const first = { charge: 1 };|; s/^  Post.*/Post(ctx) { for (let i = 0; i < '$others'; ++i) ctx.after("3s", "idle", { i }); ctx.after("1s", "fill", { reserve: 1, charge: 1 }); ctx.after("2s", "spoil", { a: 1, b: { c: 2, d: 3 } }); ctx.cancel("spoil", { b: { d: 3, c: 2 }, a: 1 }); } idle() {} fill(ctx, steps) { this.entries = new Map(Object.entries(steps)); } spoil() { this.entries = new Map([["charge", 1], ["reserve", 1]]); }/'
  expect 0 verify edited.js --runs 50 --allow-undecided
  omits "Not tested"
done
sed -i 's/ctx.cancel("spoil"[^;]*;//; s/ctx.after("2s"[^;]*;//; s/{ reserve: 1, charge: 1 }/{ charge: 1, reserve: 1 }/; s/first = { charge/first = { reserve/' edited.js
answers 1 "Broken" edited.js
# Only a second call makes the order visible.
edit map-order.js 's/calls: 1, //; s/call: async .*}), ledger/call: ({ ledger }, n) => ledger.Post({ step: -n }) }), ledger/; s/=== "charge") return/=== -2) return/; s/attempts: 1,/& every: "1h",/; s/ledger: Ledger }/&, { faultModel: { pause: true } }/'
answers 0 "Done" edited.js
sed -i 's/\[0\] === -2/[1] === -2/' edited.js
answers 3 "Not done: correct only as written, because reserved_first fails with a second call" edited.js
# A bug that needs no order is saved as an ordinary run.
edit map-order.js 's/\[0\] === "charge"/.length === 2/'
answers 1 "Broken" edited.js --out plain.json
! grep -q semantics plain.json || fail "a finding that needs no order has no setting"

# Code that Netsplit cannot run as Node.js would gets neither a pass nor a counterexample.
while IFS='|' read -r fields body; do
  for condition in false true; do
    cat >differs.js <<END
import { Client, design } from "netsplit/parts";
const empty = { items: [] }, list = []; class Stack extends Array {}
export class Shop { ${fields}; done = false;
  Order() { ${body}; this.done = true; } }
export const scenario = design({ user: Client.with({ call: ({ shop }) => shop.Order() }), shop: Shop });
export const always = { fine: ({ parts: { shop } }) => $condition && shop.done ? "It is done." : undefined };
END
    answers 3 "Not tested: fine, because Node.js would run line" differs.js
  done
done <<'END'
a = 1|delete this.a
cart = empty|this.cart.items = [1]
cart = list|this.cart.push(1)
a = Object.freeze({ n: 1 })|this.a = { n: 2 }
a = null|this.a = Object.assign([], { extra: 1 })
a = 0|this.a = "a".localeCompare("B")
a = ""|this.a = (1000).toLocaleString()
a = false|this.a = 2 ** 1.5 > 1
END

# A task that waits for a time of day is not stuck, however it reads the time.
answers 3 "Not tested: sent" evening-job.js
prints "may be waiting for a time of day"
for condition in 'Math.floor(Date.now() \/ 60000) % 1440 !== 1351' 'Math.floor(Date.now() \/ 3600000) % 168 !== 100' \
  'Date.now() - Math.floor(Date.now() \/ 864e5) * 864e5 < 22 * 36e5'; do
  edit evening-job.js "s/Math.floor.* !== 22/$condition/"
  answers 3 "Not tested: sent" edited.js
done
edit evening-job.js 's/Math.floor.* !== 22/Date.now() > 0/'
answers 1 "Broken: sent is violated" edited.js


# A violation that only a forecast reaches is no pass.
runs=40 answers 3 "Not tested: paid_is_kept, because after a fault, it is violated within 96h" late-cancellation.js

# An endless loop is blamed on its own line, and the reason for a missing verdict is given once.
for loop in 'while (tries >= 0) { tries++; }' 'while (true) {}' 'for (;;) {}' 'do {} while (tries === 0);'; do
  edit checkout.js "s|^ *// Then try.*|let tries = 0;\n\n$loop|"
  expect 1 run edited.js
  grep -q "line 17, .*infinite loop" out || fail "$loop is blamed on line 17"
done
edit checkout.js 's|^ *// Then try.*|while (true) await cache.get(order);|'
expect 3 verify edited.js --runs 3
[ "$(grep -c "look for a loop or a wait that never ends" out)" = 1 ] || fail "the advice about the loop appears once"
omits mayAlwaysFail
edit checkout.js 's|^ *// Then try.*|throw new Failure("server error", { unknown: true });|'
expect 3 verify edited.js --runs 3
prints "no call of a client succeeded"
omits "look for a loop"

# A constant idempotency key makes the provider refuse every other order.
edit checkout.js 's/charge(order, 50);/charge(order, 50, { idempotencyKey: "k" });/'
expect 0 verify edited.js --runs 1000
prints "but read the gaps below"
prints "no property requires that request to succeed"
edit checkout.js 's/charge(order, 50);/charge(order, 50, { idempotencyKey: order });/'
expect 0 verify edited.js --runs 1000
omits "Key reused"

for clients in 's/Client.with({/& calls: 100001,/' 's/Client.with({/[& calls: 20000,/; s/^  }),/  }), 2],/'; do
  edit checkout.js "$clients"
  expect 2 verify edited.js
  notes "calls, but the limit is 30,000"
done

exit "$((failures > 0))"
