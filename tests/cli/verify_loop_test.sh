# Several scenarios, --watch, --open and share links in `verify`.   verify_loop_test.sh PROGRAM
# shellcheck shell=bash disable=SC2034,SC2154  # prelude.sh reads $netsplit, and sets $work and $failures
netsplit=$1
# shellcheck source=/dev/null
. "$(dirname "$0")/prelude.sh"
unset NETSPLIT_PAGE DISPLAY WAYLAND_DISPLAY
cd "$work" && mkdir designs found bin || exit 1
count() { [ "$(grep -cF -e "$2" "${3-$work/out}")" = "$1" ] || fail "expected $1 times: $2"; }
# awaits COUNT TEXT FILE
awaits() {
  for _ in $(seq 1200); do
    [ "$(grep -csF -e "$2" "$3")" -ge "$1" ] 2>/dev/null && return
    sleep 0.1
  done
  fail "waited in vain for: $2"
}

# pay OPTIONS: saves by renaming, as many editors do.
pay() {
  echo "export const pay = (ctx) => ctx.retry(() => ctx.parts.payments.charge(1, 50, { $1 }));" >pay.tmp
  mv pay.tmp designs/pay.js
}
pay ""
cat >designs/shop.js <<'END'
import { Client, Payments, atMostOnce, design } from "netsplit/parts";
import { pay } from "./pay.js";
export class Shop { async Order(ctx) { await pay(ctx); } }
export const scenario = design({ shop: Shop, payments: Payments,
  customer: Client.with({ attempts: 1, calls: 1, call: ({ shop }) => shop.Order({}) }),
}, { faultModel: { loss: true } });
export const always = {
  chargedOnce: atMostOnce(({ payments }) => payments.charged),
  cheap({ parts: { payments } }) { if (payments.net(1) > 50) return "It costs too much."; },
};
END
sed 's/await pay(ctx)/await ctx.parts.payments.charge(1, 50)/' designs/shop.js >designs/safe.js

# Two properties that fail in one run share its steps.
expect 1 verify designs/shop.js --runs 60
count 2 "(safety): violated"
count 1 "    Link: #v1."
prints "The same run violates charged_once, where its steps are listed."

expect 1 verify designs --runs 60 --junit all.xml --markdown all.md --out found --regression
notes "pay.js: skipped"
prints "? designs/safe.js  Not finished"
prints "✗ designs/shop.js"
prints "Result: 1 of 2 scenarios failed"
count 2 "<testsuite " all.xml
count 2 "<failure " all.xml
count 1 "| designs/shop.js | Broken: 2 properties are violated |" all.md
[ "$(ls found)" = shop.counterexample.json ] || fail "expected one counterexample"
expect 1 run found
expect 0 verify designs/safe.js found ./designs/safe.js --runs 60 --allow-undecided
notes "skipped, because it is a saved counterexample"
prints "Result: no unexpected violation found in 1 scenario"
expect 0 verify designs/safe.js lock-fenced --runs 2000
prints "✓ designs/safe.js"
prints "~ lock-fenced"
echo "export const scenario = {" >broken.js
expect 2 verify broken.js designs/shop.js --runs 60 --json
count 1 '"error": "broken.js'
count 1 '"name": "designs/shop.js"'
mkdir lost
echo 'export { Cache } from "netsplit/parts";' >lost/helper.js
echo 'import { design } from "netsplit/parts"; import { Cache } from "./helper.js";
export default design({ cache: Cache });' >lost/default.js
expect 2 verify lost --junit lost.xml
notes "helper.js: skipped"
prints "? lost/default.js"
count 0 "not verified: lost/default.js"
count 1 "<error " lost.xml
cat >live.js <<'END'
import { design } from "netsplit/parts";
export class Poller { n = 0; start(ctx) { ctx.every("1s", () => { this.n += 1; }); } }
export const scenario = design({ poller: Poller });
export const eventually = { polls: { holds: ({ parts }) => parts.poller.n > 0 } };
END
expect unfinished verify live.js --runs 20 --verbose
prints "random runs decided it"
expect 2 verify designs --out bug.json
notes "expected an existing folder"
expect 2 verify --junit designs/safe.js designs/shop.js broken.js
count 1 "export class Shop" designs/safe.js

page=https://example.org/lab/
NETSPLIT_PAGE=$page expect 1 verify designs/shop.js --runs 60
prints "Link: $page#v1."
expect 1 verify designs/shop.js --runs 60 --page "$page" --json
prints '"link": "#v1.'
expect 2 verify designs/shop.js --page lab
if script -qec true /dev/null >/dev/null 2>&1 </dev/null; then # util-linux's syntax
  on_terminal() { script -qec "'$netsplit' verify designs/shop.js --runs 60 $1" /dev/null </dev/null >out; }
  on_terminal ""
  count 0 "#v1."
  prints "characters; --link prints it"
  TERM=xterm NO_COLOR='' on_terminal "--page $page"
  prints "Link: $(printf '\033')]8;;$page#v1."
  on_terminal --link
  prints "Link: #v1."
else
  skip "links on a terminal, which needs the script command of util-linux"
fi

# The copy finds only mock programs, beside itself and on its PATH.
cp "$netsplit" bin/netsplit
for mock in netsplit-desktop xdg-open open; do
  printf '#!/bin/sh\necho "%s $*" >>"%s/opened"\n' "${mock#xdg-}" "$work" >"bin/$mock"
  chmod +x "bin/$mock"
done
opens() { PATH=$work/bin DISPLAY=mock bin/netsplit verify --open --runs 60 "$@" >out 2>err; }
opens designs/safe.js --allow-undecided || fail "--open changed the exit status"
opens designs/shop.js
awaits 1 "/designs/shop.js --finding #v1." opened
opens designs/shop.js --page "$page"
awaits 1 "open $page#v1." opened
rm bin/netsplit-desktop
opens designs/shop.js
notes "--open: there is no netsplit-desktop"
count 2 "#v1." opened

expect 2 verify designs --watch
expect 2 verify designs/shop.js --watch --json
"$netsplit" verify designs/shop.js --watch --runs 60 --junit watch.xml --markdown watch.md >out 2>err &
watcher=$!
awaits 1 "Waiting for the next save" out
pay "/* a comment */"
awaits 2 "Waiting for the next save" out
prints "The last counterexample to charged_once still fails."
pay "{ {"
awaits 3 "Waiting for the next save" out
notes "pay.js"
count 1 "<error " watch.xml
count 1 "not verified" watch.md
pay "idempotencyKey: 1"
awaits 4 "Waiting for the next save" out
prints "now passes. That is only one run"
count 1 "✓ charged_once"
count 0 "<failure " watch.xml
kill "$watcher"
wait "$watcher"
[ $? = 143 ] || fail "--watch did not end with the signal"

# A save ends a search that would take an hour.
sed -i.old 's/loss: true/others: true/' designs/shop.js
: >out  # otherwise `awaits` may read the previous output before the background job has replaced it
"$netsplit" verify designs/shop.js --watch --time 1h --threads 1 --junit watch.xml >out 2>err &
watcher=$!
awaits 1 "== designs/shop.js" out
pay "idempotencyKey: 22"
awaits 1 "after save 1" out
prints "The search was stopped, because a file was saved again."
kill "$watcher"
wait "$watcher"
count 0 "Details  "
[ ! -e watch.xml.part ] || fail "a temporary file was left behind"

exit "$((failures > 0))"
