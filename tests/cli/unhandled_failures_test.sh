# A Failure that nothing handles crashes its node, as in Node.js.   unhandled_failures_test.sh PROGRAM
# shellcheck shell=bash disable=SC2154,SC2034  # prelude.sh sets $work and $failures, and reads $netsplit
netsplit=$(readlink -f "$1")
released=$(readlink -f "$(dirname "$0")/../released")
# shellcheck source=/dev/null
. "$(dirname "$0")/prelude.sh"
cd "$work" || exit 1

omits() { ! grep -qF -e "$1" out || fail "expected not to print: $1"; }
# shop MEMBERS [STORE [OPTIONS]]: the members are line 6. The shop keeps its orders in memory, unless
# STORE is .disk. By default no crash is injected, so only a failure can lose an order.
shop() {
  local store=${2-}
  cat >shop.js <<END
import { Client, design } from "netsplit/parts";
export class Config { Get() { return 1; } Refuse() { throw new Failure("no"); } }
export class Shop {
  orders = []; disk = { orders: [] };
  Order(ctx, from, { n }) { this$store.orders.push(n); if ("ordered" in this) this.ordered(ctx); }
  $1
}
export const scenario = design({
  user: Client.with({ at: "100ms", calls: 1, attempts: 1, call: ({ shop }, n) => shop.Order({ n }) }),
  shop: Shop, config: Config,
}, { faultModel: { loss: { maxCount: 1 } }, ${3-} });
const lacks = ({ parts: { user, shop } }) => user.confirmed.some((n) => !shop$store.orders.includes(n));
export const always = { kept: (world) => lacks(world) && "A confirmed order is gone." };
export const eventually = { runs: ({ parts: { shop } }) => shop.condition !== "up" && "The shop is down." };
END
}
get='ctx.parts.config.Get()'
by_call='shop crashes, because the call in line 6 fails and nothing handles the failure'

while IFS='|' read -r members sentence; do
  shop "$members"
  expect 1 verify shop.js --runs 60 --property kept
  tr -s ' \n' ' ' <out | grep -qF -e "$sentence" || fail "the report on $members says: $sentence"
  expect 1 check shop.js --timed
  expect 1 check shop.js
  shop "$members" .disk
  expect 0 verify shop.js --runs 60 --property kept
  expect 0 check shop.js --timed
done <<END
async start(ctx) { await $get; }|$by_call
start(ctx) { ctx.after("1s", "refresh"); } async refresh(ctx) { await $get; }|$by_call
start(ctx) { setTimeout(async () => { await $get; }, 1000); }|$by_call
ordered(ctx) { $get; }|$by_call
ordered(ctx) { $get.catch(() => { throw new Failure("mine"); }); }|nothing handles the failure that line 6 throws
async start(ctx) { try { await $get; } catch (error) { await $get; throw error; } }|a failure that is thrown after line 6
END

# The crash is no injected fault, and its finding replays.
shop "async start(ctx) { await $get; }"
expect 1 verify shop.js --runs 60 --out found.json
prints "It takes one fault"
expect 0 run found.json
prints "crashes because of an unhandled failure"
expect 1 fuzz shop.js --runs 100
expect 1 sweep shop.js --faults loss --count 200

# A failure in `restart` crashes the node again and again.
shop 'starting = false; async restart(ctx) { this.starting = true; await ctx.parts.config.Refuse(); }' .disk \
  'faultModel: { crash: { nodes: ["shop"], maxCount: 1 } }'
sed -i 's/shop.condition !== "up"/(& || shop.starting)/' shop.js
expect 1 verify shop.js --runs 60
prints "Broken: runs is violated"
shop 'start() { throw new Failure("no"); }'
expect 1 verify shop.js --runs 60
prints "No fault is needed"

# The node restarts after 1 s, within the model's longest downtime, and never if crashes are permanent.
while IFS='|' read -r options status restart; do
  shop 'ordered(ctx) { ctx.parts.config.Refuse(); }' .disk "$options"
  expect "$status" run shop.js
  if [ "$restart" = never ]; then omits "restarts"; else
    grep -q "$restart.*shop *restarts" out || fail "with $options, the shop restarts at $restart"
  fi
  expect "$status" check shop.js --timed
  expect "$status" verify shop.js --runs 60 --allow-undecided
done <<'END'
|0|1.250
restartAfter: "5s"|0|5.250
faultModel: { crash: { nodes: ["config"], maxDuration: "200ms", maxCount: 1 } }|0|0.450
faultModel: { crash: { nodes: ["config"], permanent: true } }|1|never
END

# A failure that a library would catch, or that the code handles, crashes nothing.
for members in "async start(ctx) { try { await $get; } catch {} }" "ordered(ctx) { $get.catch(() => {}); }" \
  'ordered(ctx) { ctx.send(ctx.self, "Note"); } async Note(ctx) { await ctx.parts.config.Refuse(); }'; do
  shop "$members"
  expect 0 verify shop.js --runs 60 --strict
done

# A file of 0.7.0 keeps its trace, but a search of that file crashes the node.
expect 0 run "$released/unhandled_failure.json"
prints "Trace  a0f47b8a77a9cc00"
omits "crashes because"
expect 1 verify "$released/unhandled_failure.json" --runs 60

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
