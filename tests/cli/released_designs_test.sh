# Protocols and designs that were written for each release still have the outcomes that they had then.
# tests/released/README.md says where they come from.   released_designs_test.sh PROGRAM
netsplit=$(readlink -f "$1")
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/prelude.sh"
designs=tests/released/designs

# Status 0 means that the verdicts are those under the file's "expect". The trace hashes are from the
# release's tests/golden. The webhooks have none, because the ids of their events were corrected.
expect 0 run "$designs"/*/*.json --json
awk -F '"' '/^  "id"/ { id = $4 } /^  "trace_hash"/ { print id, $4 }' "$work/out" >"$work/hashes"
while read -r name hash; do
  grep -q "^$name $hash" "$work/hashes" || fail "expected a run of $name, with the trace hash $hash"
done <<'END'
causal-order 7d640ff844009e1b
causal-order-kept fbe43606ae66d010
dual-write 2a5d2284cdd825f7
dual-write-outbox 3460f3e33fa36752
early-job 5c39ab79ea404117
early-job-fixed 16b408904082a044
mailing 3871b8cab39af204
mailing-fixed bdb230cf9cb6f27d
offsets 7689f9e071b8d4c0
offsets-fixed dd9aa1db9ae3691d
recharge eb52e2d58c0407e6
recharge-fixed 733ea8cccd02b362
stock 777944a16c271a04
stock-fixed 2482e77ed0badb97
webhooks
webhooks-fixed
END

expect 1 run "$designs/acec769/lock.js"
prints "alice and bob both think that they hold the lock."
expect 0 run "$designs/cc55f1f/bank.js"
expect 1 check "$designs/cc55f1f/bank.js"
prints "alice deposited 10, but the balance is 20."
expect 0 run "$designs/5b1e813/checkout.js"
expect 1 verify "$designs/5b1e813/checkout.js" --runs 200
prints "✗ charged_once"
expect 0 run "$designs/56b2184/upload.js"
expect 1 verify "$designs/56b2184/upload.js" --runs 200
prints "The row of photo 1 names a missing file."

# A call that the real system rejects takes effect, and every command warns of it.
# tests/parts/released_calls_test.mjs has the other calls of this kind.
sed 's/charge(order, 50);/charge(order, 0);/' "$designs/5b1e813/checkout.js" >"$work/free.js"
warning='line 16, column 33: the amount in payments.charge is 0'
expect 0 run "$work/free.js"
notes "$warning"
expect 1 run "$work/free.js" --strict
notes "--strict: the script has warnings"
expect 1 verify "$work/free.js" --runs 200
prints "✗ charged_once"
notes "$warning"

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
