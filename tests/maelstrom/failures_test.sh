#!/usr/bin/env bash
# Broken programs fail, and the failure is confirmed, shrunk, explained and recorded.   failures_test.sh PROGRAM
# shellcheck source=tests/maelstrom/prelude.sh
. "$(dirname "$0")/prelude.sh"
require_virtual_time

# fails ANOMALY WORKLOAD OPTION…
fails() {
  expect 1 test --seed 1 --test-count 20 --shrink-time 600 -w "$2" "${cpp[@]}" "${@:2}"
  prints "✗ $1"
  prints "The failure is reproducible"
  stored results.edn ":valid? false}"
}

fails "lost: The value" broadcast no-retry "${partitioned_broadcast[@]}"
prints "to 1 operation and 1 fault (not counting the final reads):"
grep -qE '^    [0-9.]+ m?s to [0-9.]+ s: partition between ' out || fail "the report lists the faults"
prints "would have carried"
prints "The shrunk run has the same anomaly."
prints "was lost: the link was cut"
cp store/latest/history.edn many-threads.edn
shrunk=$(readlink -f store/latest)/shrunk/run.json
expect 1 run "$shrunk"
prints "valid (safety): violated"
prints "is lost: the link is cut"
prints "adding "
expect 0 draw "$shrunk" -o shrunk.svg
expect 0 link "$shrunk"
expect 1 run "$(cat out)" --quiet
for command in sweep fuzz check shrink; do
  expect 2 $command "$shrunk"
  notes "a recording contains no program"
done
fails lost broadcast no-retry "${partitioned_broadcast[@]}" --threads 1 --shrink-time 0
cmp -s many-threads.edn store/latest/history.edn || fail "the number of threads changed the failing run"
[ ! -e store/latest/shrunk ] || fail "--shrink-time 0 must not shrink"

fails lost broadcast no-retry --time-limit 10 --nemesis loss
prints "the network dropped it"
fails lost broadcast no-retry --time-limit 10 --nemesis one-way
prints "one-way cut from"
fails lost broadcast --time-limit 10 --nemesis kill
prints "crashed at"
fails duplicated unique-ids counter --time-limit 5
prints "to 2 operations and 0 faults:"
fails wrong-sum g-counter stale --node-count 3 --time-limit 2 --rate 20
grep -qE '^    c[0-9] → n[0-9] at [0-9.]+ s: read ' out || fail "the report names the client and the node"
grep -qE 'n[0-9] received a stale response at .*: seq-kv → ' out || fail "the report shows the stale response"
for service in seq-kv lww-kv; do fails not-linearizable lin-kv $service --node-count 2 --time-limit 2 --rate 20; done
fails "" txn-rw-register --node-count 2 --time-limit 1 --rate 50 --latency 100 --consistency-models serializable
fails unavailable unique-ids --time-limit 10 --node-count 1 --nemesis kill --availability total
expect 2 test -w broadcast "${cpp[@]}" broadcast --rate 0 --time-limit 1
prints "Result: unknown"
expect 2 test --seed 1 -w broadcast --node-count 3 --rate 10 --time-limit 2 "${python[@]}" tired
prints "n2 did not respond to the final read"
expect 1 test --seed 1 -w broadcast --shrink-time 0 "${python[@]}" storm
prints "✗ message-storm"

# Errors 20 and 22 describe the register, and the other errors count against a request that never succeeds.
refusing=(test --seed 1 -w lin-kv --node-count 1 --rate 20 --time-limit 2 --shrink-time 0 "${python[@]}" refuse)
for code in 20 22; do
  expect 1 "${refusing[@]}" $code
  prints "✗ not-linearizable"
  prints "Maelstrom ignores these errors"
  expect 1 judge store/latest
done
expect 1 "${refusing[@]}" 11
prints "failed (temporarily-unavailable)"

expect 1 test -w echo --node-count 1 --time-limit 1 "${python[@]}" outside "$work/counter"
prints "The run did not repeat"

# What a program writes stays text in every file.
expect 1 test -w echo --node-count 1 --time-limit 1 --shrink-time 0 "${python[@]}" markup
prints "wrong-echo"
for file in store/latest/*.svg; do
  python3 -c 'import sys, xml.dom.minidom as dom; sys.exit(len(dom.parse(sys.argv[1]).getElementsByTagName("script")))' \
    "$file" || fail "$file is malformed or has a script"
done
expect 1 judge store/latest
prints "wrong-echo"
finish
