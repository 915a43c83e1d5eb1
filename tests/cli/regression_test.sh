# A regression test fails until its bug is fixed.   regression_test.sh PROGRAM
# shellcheck shell=bash disable=SC2034,SC2154  # prelude.sh reads $netsplit, and sets $work and $failures
netsplit=$1
corpus=$(cd "$(dirname "$0")/../designs/corpus" && pwd)
# shellcheck source=/dev/null
. "$(dirname "$0")/prelude.sh"
cd "$work" && mkdir tests || exit 1

# shop BODY [NODES [FAULT_MODEL]]
shop() {
  cat >shop.js <<END
import { Cache, Client, Payments, atMostOnce, design } from "netsplit/parts";
export class Shop { async Order(ctx) { const { payments } = ctx.parts; $1 } }
export const scenario = design({ ${2-} shop: Shop, payments: Payments,
  customer: Client.with({ attempts: 1, call: ({ shop }) => shop.Order({}) }),
}, { faultModel: { ${3-loss: true} } });
export const always = { chargedOnce: atMostOnce(({ payments }) => payments.charged) };
END
}
bug='await ctx.retry(() => payments.charge(1, 50));'
shop "$bug"
expect 1 verify shop.js --runs 100 --out tests/verify.json --regression
expect 1 check shop.js --timed --drops 1 --out tests/timed.json --regression
expect 1 check shop.js --drops 1 --out tests/untimed.json --regression
expect 1 verify shop.js --runs 100 --out found.json
expect 0 shrink found.json --out tests/shrunk.json --regression --code shop.js
expect 1 run tests
prints "4 of 4 scenarios did not run as expected"

# Only an ordinary counterexample records its trace hash, and a mismatch is only a notice.
if grep -q trace_hash tests/*.json; then fail "a regression test records a trace hash"; fi
expect 0 run found.json --quiet
if grep -q differs "$work/err"; then fail "an unchanged counterexample gets a notice"; fi
sed 's/"trace_hash": "[0-9a-f]*"/"trace_hash": "0000000000000000"/' found.json >changed.json
expect 0 run changed.json --quiet
notes "this run differs from the counterexample that was saved"

# The edit adds a node, renumbers the messages and shifts the times.
shop "await ctx.parts.cache.get(1); await ctx.sleep('2s'); $bug" "cache: Cache,"
expect 1 run tests
prints "4 of 4 scenarios did not run as expected"
notes "timed.json: the run has changed, but the saved faults still cause the violation"

# A loss rate hits other messages after an edit. The fault model keeps the searches from helping.
shop "$bug" "" ""
cat >lossy.json <<'END'
{"netsplit": 2, "code": {"file": "shop.js"}, "network": {"loss_ppm": 300000},
 "script": [{"at": "1s", "request": "submit", "node": "customer", "arguments": {"value": 1}}],
 "regression": {"property": "charged_once", "outside_model": true}}
END
expect 1 run lossy.json

# This wrong fix survives one lost response, but not two.
shop 'let n = 0; await ctx.retry(() => payments.charge(1, 50, { idempotencyKey: ++n < 3 ? 1 : 2 }));'
expect 1 run tests/timed.json
notes "but other faults do"

shop 'await ctx.retry(() => payments.charge(1, 50, { idempotencyKey: 1 }));'
expect 0 run tests
shop "$bug" "" "pause: { maxDuration: '1ms' }"
expect 0 run tests/timed.json
notes "the fault model no longer allows the saved faults"
shop 'throw new Error("broken");'
expect 1 run tests/timed.json
notes "a saved fault no longer strikes"

sed 's/"entry": [0-9]*/"entry": 99/' tests/timed.json >tests/damaged.json
expect 2 run tests/damaged.json
notes "regression.faults[0].entry"

# A released file has no addresses.
shop "$bug"
cat >released.json <<'END'
{"netsplit": 2, "title": "Shrunk run of Shop that violates charged_once", "code": {"file": "shop.js"},
 "nodes": [{"name": "payments", "role": "payments"}], "script": [{"at": "1s", "drop": 3}],
 "expect": {"charged_once": "holds"}}
END
expect 0 run released.json
notes "1 schedule entry strikes nothing"
notes "replays one fixed schedule"

# Liveness beside a polling loop.
cp "$corpus/outbox.js" outbox.js
expect 1 verify outbox.js --property allCharged --runs 300 --out outbox.json --regression
sed 's/await ctx.sleep("1s");/await ctx.sleep("1300ms"); await db.get("orders", 9).catch(() => {});/' "$corpus/outbox.js" >outbox.js
expect 1 run outbox.json
cp "$corpus/outbox-fixed.js" outbox.js
expect 0 run outbox.json

exit "$((failures > 0))"
