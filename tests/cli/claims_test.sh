# A verdict claims only what was tested, and its first line says whether you are done.   claims_test.sh PROGRAM
netsplit=$1
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/prelude.sh"
cp "$(dirname "$0")"/../designs/{claims,idioms}/*.js "$(dirname "$0")"/../designs/idioms/*.link "$work"
cd "$work" || exit 1

omits() { ! grep -qF -e "$1" out || fail "expected not to print: $1"; }
# answers STATUS FIRST_WORDS FILE [OPTION…]
answers() {
  expect "$1" verify "${@:3}"
  [[ $(head -1 out) == "$2"* ]] || fail "the report on $3 begins with: $2"
  omits no_fault
  if [[ $2 == Done* && $* != *--verbose* ]]; then
    [ "$(wc -l <out)" -le 5 ] || fail "the pass of $3 has at most five lines"
  fi
}
# edit FILE SED_SCRIPT: writes edited.js.
edit() {
  sed "$2" "$1" >edited.js
  ! cmp -s "$1" edited.js || fail "the edit $2 changes $1"
}

# A call races with each deadline, and the right fix passes.
answers 3 "Not done: correct only as written" seat-hold.js --runs 200
[ "$(grep -c '^[!✓~·] sold' out)" = 1 ] || fail "the property has one mark"
grep -q 'in one atomic step.*state that' out || fail "the fix comes before the narrower workload"
edit seat-hold.js 's/db.update("seats", 1, /db.update("seats", { id: 1, state: "held" }, /'
answers 0 "Done: proved" edited.js --runs 1000 --verbose
omits "every start time"
answers 3 "Not done: correct only as written, because resets fails with a call that races with the 1h expiry" call-at-expiry.js --runs 200
prints 'cache.increment("hits", 1) → 1'
answers 1 "Broken: kept is violated" during-migration.js --runs 200
answers 1 "Broken: the code throws an error" throws-later.js --runs 200
prints "line 3"

# A lease expires only under a fault, and a renewal moves that deadline.
answers 3 "Not done: correct only as written" renewed-lease.js --runs 3000
edit renewed-lease.js 's/n\])/n], { ifMatch: old.etag })/'
answers 0 "Done: proved" edited.js --runs 3000
prints "other workloads were only sampled"

# A deadline that the code only compares with its clock sets no timer.
answers 1 "Broken: one_answer is violated" stored-deadline.js --runs 200
prints "It takes one fault"
edit stored-deadline.js 's/const isLate = .*/const isLate = this.disk.decided[n] ??= Date.now() - this.disk.openedAt > OFFER_MS;/'
expect unfinished verify edited.js --runs 200 --verbose
prints "a call that races with the 30min deadline in line"
edit stored-deadline.js 's/30 \* 60_000/72 * 3600e3/'
answers 1 "Broken" edited.js --runs 200
edit stored-deadline.js 's/30 \* 60_000/1800/; s/Date.now()/Math.floor(Date.now() \/ 1000)/'
answers 1 "Broken" edited.js --runs 200
edit stored-deadline.js 's/30 \* 60_000/30 * 86400e3/'
answers 3 "Not finished: no run has tried a call near the 720h deadline in line 10" edited.js --runs 200
omits "--finish"

# A node that empties its inbox after a pause is not in a loop.
answers 0 "Done: proved" phantom-violation.js --runs 3000
edit phantom-violation.js 's/!\["voting", outcome\].includes(this.disk.phase)/this.disk.phase !== "voting"/'
answers 1 "Broken" edited.js --runs 200 --property nobody_waits

# A forecast decides nothing.
answers 3 "Not tested: sent" daily-job.js --runs 20
answers 3 "Not tested: released" slow-reaper.js --runs 20
edit slow-reaper.js 's/^ *ctx.every("4s".*//; s/"12h"/"1s"/; s/300_000/36e6/'
answers 3 "Not tested: released" edited.js --runs 20
prints "shorten the 10h deadline in line 5"
edit slow-reaper.js 's/^ *ctx.every("4s".*//; s/"12h"/"1s"/'
expect 0 verify edited.js --runs 20
expect unfinished verify nightly-twice.js --runs 20 --verbose
omits "Also passed    a wait"

# A pass names the deadline that it relies on.
answers 0 "Done: proved" two-expiries.js --runs 1000
prints "no fault outlasts the 5min expiry in cache"
omits "24h"
answers 0 "Done: proved" ttl-heals-silently.js --runs 1000
prints "fresh can stay false until the 24h expiry in cache"

# The command that an unfinished search names does finish it, and it finds what one pause can do.
answers 3 "Not finished: at least" one-pause-missed.js --runs 60
prints "to finish, run netsplit verify one-pause-missed.js --finish"
answers 1 "Broken: summary_sent is violated" one-pause-missed.js --finish
prints "It takes one fault"

# Idioms of JavaScript and SQL.
answers 1 "Broken: once is violated" setinterval-advice.js --runs 200
edit setinterval-advice.js 's/MODE = 0/MODE = 1/'
expect unfinished verify edited.js --runs 50
answers 0 "Done: proved" promise-any.js --runs 1000
answers 0 "Done: proved" uuid-order.js --runs 1000
prints "but read the gaps below"
prints "random UUIDs"
for design in one-instance no-offset; do
  answers 3 "Not tested: the code threw no error" "$design.js" --runs 50
done
edit one-instance.js 's/"pod1"/"pod3"/'
answers 1 "Broken: the code throws an error" edited.js --runs 50
prints "there is no node pod3: expected deploy, pod1, pod2"

# Date.now() starts at a realistic date, except in a file or link from before the key start_date.
expect unfinished verify date-zero.js --runs 200
[ ! -s err ] || fail "a difference of two readings gets no warning"
edit date-zero.js 's/email: Email }/&, { startDate: 0 }/'
expect 1 verify edited.js --runs 200 --out zero.json
! grep -q start_date zero.json || fail "a saved run with the old clock needs no new key"
expect 0 run zero.json
prints "violation reproduced"
expect 1 run "$(cat date-zero.link)"
expect 0 run "$("$netsplit" link date-zero.js)"
for comparison in 'Math.floor(Date.now() \/ 1000) === (60)' '6e4 * 2 >= Date.now()' 'Date.now() <= this.limit' \
  'Date.now() < 60_000'; do
  edit date-zero.js "s/Date.now() - this.lastPage < 60_000/$comparison/; s/lastPage = 0/limit = 500; &/"
  expect 0 run edited.js
  grep -q "line 5.*small constant.*startDate: 0" err || fail "$comparison gets a warning"
done
sed -i 's/email: Email }/&, { startDate: 0 }/' edited.js
expect 1 run edited.js
[ ! -s err ] || fail "the old clock gets no warning"
edit date-zero.js 's/^ *if (Date.now.*/const ttl = { expiry: 500 }, row = { expiry: Date.now() + ttl.expiry }; if (Date.now() > row.expiry) return;/'
expect 0 run edited.js
[ ! -s err ] || fail "a name that is also given a date gets no warning"
# A regression test follows the design's date, unless it was saved before there was one.
edit date-zero.js 's/email: Email }/&, { startDate: 0 }/'
expect 1 verify edited.js --runs 50 --out date.test.json --regression
sed 's/uses_own_date": true/outside_model": false/' date.test.json >old.test.json
cp date-zero.js edited.js
expect 0 run date.test.json
expect 1 run old.test.json

# A finding shows what matters.
edit finding-not-shrunk.js 's/^});/}, { startDate: 0 });/'
expect 1 verify edited.js --runs 50
[ "$(grep -cE '^ +[0-9]+  [0-9.]+ s:' out)" -le 12 ] || fail "the finding has no healthy rounds"
expect 1 verify replica-hidden.js --runs 50
prints 'db.get("t", 1, { replica: true })'
expect 1 verify why-garbled.js --runs 50
prints 'is in user.confirmed.length ? db.rows("a").map((r) => r.id) : [], but never appears in db.rows("b").'
expect 1 verify whose-field.js --runs 200
prints "east: disk.phase: new → ready"
prints "manager: disk.phase: new → voting"
expect 1 verify rebalance-unnamed.js --runs 600
prints "topic: rebalances of group 0, partition 0"

exit "$((failures > 0))"
