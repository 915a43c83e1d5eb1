# Verdicts and warnings follow from what a design does, and not from how it is spelt.   observed_test.sh PROGRAM
netsplit=$1
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/prelude.sh"
cp "$(dirname "$0")"/../designs/verdicts/*.js "$work"
cd "$work" || exit 1

has_no_warning() { ! grep -q warning err || fail "$1 draws no warning"; }
# edited STATUS FILE SED_SCRIPT [RUNS]
edited() {
  sed "$3" "$2" >edited.js
  ! cmp -s "$2" edited.js || fail "the edit $3 changes $2"
  expect "$1" verify edited.js --runs "${4:-100}" --verbose
}

# Each of these fails in Node.js. A run with sorted keys passes, and its warning names the line.
for row in 'key-order 5: this depends on the order' 'set-order 4: this depends on the order of Shop.disk.seen' \
  'shared-object 12: Shop.byId[…] and Shop.waiting[…] are one object'; do
  expect 1 verify "${row%% *}.js" --runs 100
  has_no_warning "the order of Node.js"
  expect 0 run "${row%% *}.js" --quiet
  notes "warning: line $(echo "$row" | grep -oE '[0-9]+' | head -1),"
  notes "${row#*: }"
done
edited unfinished key-order.js 's/Object.entries(cart)/&.sort()/'
prints "✓ no_deadlock"
has_no_warning "a sorted loop"
edited unfinished shared-object.js 's/waiting.push(entry)/waiting.push({ ...entry })/'
prints "✓ not_waiting"
has_no_warning "a copy"
# The emails leave in another order, which harms nobody.
edited unfinished set-order.js 's/const ids = .*send(id);/if (seen.size === 3) for (const to of seen) await ctx.parts.email.send(to);/'
prints "✓ once"
has_no_warning "a loop that sends to each key"
# Only a run with a fault uses the order.
edited 1 set-order.js 's/const ids = .*send(id);/await ctx.parts.email.send(id).catch(() => id === "b" \&\& seen.delete([...seen][0]));/'
prints "✗ once"

# Two fields that began as one constant.
edited 3 shared-object.js 's/const entry = { id: order }/const entry = fresh/; s/^export class/const fresh = { id: 0 }; &/'
prints "Node.js would run line 3 differently: Shop.byId.value holds a top-level constant"
# Only the sorted order fails.
edited unfinished set-order.js 's/"z", "a", "b", "z"/"z", "a", "b", "a"/'
prints "✓ once"

# A predicate in the place of a property, however it is written.
expect unfinished verify false-predicate.js --runs 10
notes "the property renamed returns false or nothing"
edited unfinished false-predicate.js 's/^export const eventually.*/const has = (db) => db.rows("users").length > 5;\nexport const eventually = { renamed: (w) => has(w.parts.db) };/' 10
notes "the property renamed returns false or nothing"
edited unfinished false-predicate.js 's/^export const eventually.*/const why = (db) => db.rows("users").length > 5 \&\& db.row("users", 1).name;\nexport const eventually = { renamed: (w) => why(w.parts.db) };/' 10
has_no_warning "a helper that can describe a violation"

# The calls that never ran, through any variable.
expect unfinished verify returned-call.js --runs 100
! grep -q "Not exercised" out || fail "a returned call has run"
expect unfinished verify renamed-handle.js --runs 100
prints "Not exercised  stripe.refund (line 6)"
edited unfinished renamed-handle.js 's/if (order > 99).*/const payments = { refund: async () => {} }; await payments.refund();/'
! grep -q "Not exercised" out || fail "a method of another object has run"
edited unfinished renamed-handle.js 's/await stripe.refund(order, 50)/new Refunds(stripe).make(order)/; s/^export class Shop/class Refunds { constructor(api) { this.api = api; } make(order) { this.api.refund(order, 50); } } &/'
prints "Not exercised  api.refund (line 2)"

expect unfinished verify timer-named-timeout.js --runs 100
prints "no fault outlasts the 10min timer in shop"
expect 0 verify milliseconds.js --runs 100
prints "✓ once"
edited 1 milliseconds.js 's/60_000/500/'
prints "✗ once"
# Timers with one delay fire in the order of their creation, whatever the checker does with ties.
edited 0 milliseconds.js 's/^    if (await db.update.*/let isFirst = false; setTimeout(() => isFirst = true, 5); await new Promise((resolve) => setTimeout(resolve, 5)); if (!isFirst) await email.send(1); &/'
prints "✓ once"
edited 0 milliseconds.js 's/email.send(1)/email.send(crypto.randomUUID())/'
prints "other values of the UUIDs from app"

# A word costs no proof. What does cost one is named with its line.
expect 0 verify column-named-until.js --runs 600
prints "✓ stock"
edited unfinished column-named-until.js 's/^    const { db } = ctx.parts;/& await ctx.until(() => true);/' 200
prints "because line 4 waits for a condition"
edited unfinished column-named-until.js 's/^    const { db } = ctx.parts;/& n += ctx.self["na" + "me"].length;/' 100
prints "because line 4 tells the instances of a service apart"

exit "$((failures > 0))"
