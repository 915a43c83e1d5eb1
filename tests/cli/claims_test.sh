# A verdict claims only what was tested, and its first line says whether you are done.   claims_test.sh PROGRAM
netsplit=$1
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/prelude.sh"
cp "$(dirname "$0")"/../designs/{claims,idioms}/*.js "$work"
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
answers 0 "Not done: correct only as written" seat-hold.js --runs 200
[ "$(grep -c '^[!✓~·] sold' out)" = 1 ] || fail "the property has one mark"
grep -q 'in one atomic step.*state that' out || fail "the fix comes before the narrower workload"
edit seat-hold.js 's/db.update("seats", 1, /db.update("seats", { id: 1, state: "held" }, /'
answers 0 "Done: proved" edited.js --runs 1000 --verbose
omits "every start time"
answers 0 "Not done: correct only as written, because resets fails with a call that races with the 1h expiry" call-at-expiry.js --runs 200
prints 'cache.increment("hits", 1) → 1'
answers 1 "Broken: kept is violated" during-migration.js --runs 200
answers 1 "Broken: the code throws an error" throws-later.js --runs 200
prints "line 3"

# A lease expires only under a fault, and a renewal moves that deadline.
answers 0 "Not done: correct only as written" renewed-lease.js --runs 3000
edit renewed-lease.js 's/n\])/n], { ifMatch: old.etag })/'
answers 0 "Done: proved" edited.js --runs 3000
prints "other workloads were only sampled"

# A forecast decides nothing.
answers 3 "Not tested: sent" daily-job.js --runs 20
answers 3 "Not tested: released" slow-reaper.js --runs 20
expect 0 verify nightly-twice.js --runs 20 --verbose
omits "Also passed    a wait"

# A pass names the deadline that it relies on.
answers 0 "Done: proved" two-expiries.js --runs 1000
prints "no fault outlasts the 5min expiry in cache"
omits "24h"
answers 0 "Done: proved" ttl-heals-silently.js --runs 1000
prints "fresh can stay false until the 24h expiry in cache"

# The command that an unfinished search names does finish it, and it finds what one pause can do.
answers 0 "Not finished: at least" one-pause-missed.js --runs 60
prints "to finish, run netsplit verify one-pause-missed.js --finish"
answers 3 "Not finished" one-pause-missed.js --runs 60 --finish
answers 1 "Broken: summary_sent is violated" one-pause-missed.js --finish
prints "It takes one fault"

# Idioms of JavaScript and SQL.
answers 1 "Broken: once is violated" setinterval-advice.js --runs 200
edit setinterval-advice.js 's/MODE = 0/MODE = 1/'
expect 0 verify edited.js --runs 50
answers 0 "Done: proved" promise-any.js --runs 1000
answers 0 "Done: proved" uuid-order.js --runs 1000
prints "but read the gaps below"
prints "random UUIDs"
for design in one-instance no-offset; do
  answers 0 "Not tested: the code threw no error" "$design.js" --runs 50
done
edit one-instance.js 's/"pod1"/"pod3"/'
answers 1 "Broken: the code throws an error" edited.js --runs 50
prints "there is no node pod3: expected deploy, pod1, pod2"

# A finding shows what matters.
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
