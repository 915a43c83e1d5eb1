# The designs that `netsplit new` offers, and a design in several files.   designs_test.sh PROGRAM
netsplit=$1
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/prelude.sh"
cd "$work" || exit 1

# incident NAME PROPERTY TEMPTING_FIX REAL_FIX VERDICT [RUNS]
incident() {
  expect 0 new "$1.js" --from "$1"
  for fix in none "$3"; do
    expect 1 verify "$1.js" --set "fix=$fix" --property "$2" --runs 1500
    prints "✗ $2 ("
  done
  expect "${status:-0}" verify "$1.js" --set "fix=$4" --property "$2" --runs "${6:-1500}" --strict --verbose
  prints ": $5"
}
covered='holds in every run with up to'
proved='holds in every run with any number of faults'
incident recharge charged_at_most_once flag key "$proved"
incident stock never_oversold transaction condition "$proved"
status=3 incident mailing mailed_at_most_once extend key "$covered"
incident offsets every_image_is_resized retry batch "$covered"
incident early_job every_collection_has_its_item after upsert "$covered" 4000
incident webhooks same_status check fetch "$covered" 300

expect 0 new checkout.js --from checkout
expect 1 verify checkout.js --runs 500
prints 'The payment for 1 was charged twice.'
prints "checkout.js:$(grep -n 'await payments.charge' checkout.js | cut -d: -f1): payments.charge(1, 50)"
expect 1 verify checkout.js --runs 500 --every-message
prints 'payments receives Charge(id=1, amount=50) from shop'
sed 's/charge(order, 50);/charge(order, 50, { idempotencyKey: order });/' checkout.js >fixed.js
expect 0 verify fixed.js --runs 1500
prints "$proved"

# The timers behind await must not hide that the script was never asked to do anything.
cat >idle.js <<'END'
export class A { static requests = { go: {} }; n = 0; async go(ctx) { await ctx.sleep("1s"); this.n = -1; } }
export const always = { positive: { holds: (world) => world.first(A).n >= 0 } };
END
expect 3 verify idle.js --runs 100
prints 'because no request was made'

# A link contains the imported files, and a script that lacks one says where it is imported.
mkdir split
cp checkout.js split/shop.js
echo 'export { Shop, always, scenario } from "./shop.js";' >split/main.js
expect 0 link split/main.js
link=$(grep -o '#v1\.[A-Za-z0-9_-]*' "$work/out")
rm split/shop.js
expect 1 verify "$link" --runs 500
prints 'The payment for 1 was charged twice.'
expect 2 run split/main.js
notes 'split/main.js: line 1: '

exit "$((failures > 0))"
