# A static member of a service has its effect, or gets a warning.   static_members_test.sh PROGRAM
# shellcheck shell=bash disable=SC2154,SC2034  # prelude.sh sets $work and $failures, and reads $netsplit
netsplit=$(readlink -f "$1")
# shellcheck source=/dev/null
. "$(dirname "$0")/prelude.sh"
cd "$work" || exit 1

# shop MEMBERS [OPTIONS]: only a crash of the shop violates the property.
shop() {
  cat >shop.js <<END
import { Client, design } from "netsplit/parts";
export class Shop {
  $1
  done = false;
  Order() { this.done = true; }
}
export const scenario = design({
  user: Client.with({ at: "100ms", calls: 1, call: ({ shop }) => shop.Order() }), shop: Shop }, { ${2-} });
export const always = { kept: ({ parts: { user, shop } }) => user.confirmed.length > 0 && !shop.done && "Lost." };
END
}

shop ''
expect 1 verify shop.js --runs 60
shop 'static crashes = false;'
expect 0 verify shop.js --runs 60 --strict --verbose
prints "pause (only shop"

# A fault model that the design states takes precedence, and the script still runs.
for model in '{ crash: true }' '{ others: true }' '{ crash: { nodes: [Shop] } }' '{ crash: { nodes: "shop" } }'; do
  shop 'static crashes = false;' "faultModel: $model"
  expect 0 run shop.js
  notes "line 3, column 10: static crashes = false has no effect on shop"
done
shop 'static crashes = false;' 'faultModel: { crash: { nodes: ["user"] } }'
expect 0 run shop.js --strict

for member in 'timeouts = ["ttl"];' 'options = { ttl: "1s" };' 'views() { return []; }' 'card() { return []; }' \
  'receive() { return false; }' 'publicState() { return {}; }' 'companions() { return {}; }' 'signatures = {};'; do
  shop "static $member"
  expect 0 run shop.js
  notes "line 3, column 10: static ${member%%[ (]*} has no effect, because Shop is no part"
done
shop 'static options = { limit: 1 }; limit = Shop.options.limit;'
expect 0 run shop.js --strict

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
