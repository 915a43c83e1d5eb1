# What the tests of `netsplit test` begin with. Requires: $1 is the program.
netsplit=$(cd "$(dirname "$1")" && pwd)/$(basename "$1")
root=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/prelude.sh
. "$root/tests/cli/prelude.sh"
cd "$work" || exit 1

# Each of these is the options that start a node; the node's own arguments may follow.
cpp=(--bin "$(dirname "$netsplit")/maelstrom-node")
# shellcheck disable=SC2034  # the tests use them
{
  python=(--bin "$(python3 -c 'import sys; print(sys.executable)')" "$root/tests/maelstrom/node.py")
  javascript=(--bin "$root/tests/maelstrom/node.mjs")
  partitioned_broadcast=(-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition)
}

# Ends the test as skipped where programs cannot run in virtual time, and as failed if the tracer is broken.
require_virtual_time() {
  "$netsplit" test -w echo --node-count 1 --time-limit 0.1 "${cpp[@]}" >out 2>err
  grep -qF 'runs in real time' err || return 0
  if ! grep -E 'ptrace is not permitted|restricts ptrace|needs Linux' err; then
    fail "virtual time does not work, although the system permits it"
    finish
  fi
  skip "virtual time, which this machine does not support"
  exit 77
}

stored() { grep -qF -e "$2" "store/latest/$1" || fail "expected $1 to contain: $2"; }

finish() {
  [ "$failures" = 0 ] && echo "all as expected"
  exit "$((failures > 0))"
}
