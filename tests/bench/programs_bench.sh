#!/usr/bin/env bash
# The CPU time of `netsplit test` with its nodes, against its goals.   programs_bench.sh PROGRAM
# shellcheck source=tests/maelstrom/prelude.sh
. "$(dirname "$0")/../maelstrom/prelude.sh"

# measure NAME GOAL OPTION…
measure() {
  local TIMEFORMAT='%U %S'
  { time expect 0 test --seed 1 "${@:3}"; } 2>cpu-time
  awk -v name="$1" -v goal="$2" '{
    printf "%-24s %6.2f s of CPU time, goal %2d s: %s\n", name, $1 + $2, goal, $1 + $2 <= goal ? "met" : "MISSED"
  }' cpu-time
}

(require_virtual_time) || exit 0
measure "challenge 3c, C++" 1 "${partitioned_broadcast[@]}" "${cpp[@]}" broadcast
measure "challenge 3c, Python" 4 "${partitioned_broadcast[@]}" "${python[@]}"
measure "challenge 3c, Node" 4 "${partitioned_broadcast[@]}" "${javascript[@]}"
measure "challenge 3d, C++" 10 -w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 "${cpp[@]}" broadcast
if command -v go >/dev/null; then
  go build -o go-node "$root/tests/maelstrom/node.go" || exit 1
  measure "challenge 3d, Go" 27 -w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 --bin go-node
  measure "challenge 5b, Go" 16 -w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 --bin go-node
else
  skip "the Go node, because go is not installed"
fi
exit "$((failures > 0))"
