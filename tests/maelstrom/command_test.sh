#!/usr/bin/env bash
# What works without virtual time: options, real time, and the end of child processes.   command_test.sh PROGRAM
# shellcheck source=tests/maelstrom/prelude.sh
. "$(dirname "$0")/prelude.sh"

# rejects MESSAGE OPTION…
rejects() {
  expect 254 test "${@:2}"
  notes "$1"
}
touch plain
rejects "needs --bin FILE"
rejects "there is no such file" --bin missing
rejects "not executable" --bin plain
rejects "found a folder" --bin .
rejects 'has no option "--node-cuont"' "${cpp[@]}" --node-cuont 3
rejects 'did you mean "broadcast"' "${cpp[@]}" -w brodcast
rejects "--nemesis flood: expected one of" "${cpp[@]}" --nemesis partition,flood
rejects "--rate 1e9: expected a number" "${cpp[@]}" --rate 1e9
rejects "more than 500,000 operations" "${cpp[@]}" --rate 100000
rejects "--availability 2: expected a number from 0 to 1" "${cpp[@]}" --availability 2
rejects "--concurrency" "${cpp[@]}" --concurrency 0n
rejects "--rate 1/0: expected a number" "${cpp[@]}" --rate 1/0
rejects "--nodes a: two nodes have this name" "${cpp[@]}" --nodes a,b --node a
for name in ../a c1 lin-kv; do rejects "--nodes $name: expected a letter" "${cpp[@]}" --nodes $name; done
rejects "only in virtual time" "${cpp[@]}" --real-time --nemesis clock
[ ! -e store ] || fail "a rejected command writes nothing"
expect 255 test "${cpp[@]}" --store plain
notes "--store plain: cannot create a folder"

expect 0 test --real-time -w unique-ids --node-count 2 --time-limit 2 --rate 50 --log-stderr "${cpp[@]}"
prints "recorded, but it is not repeatable"
prints "n1: n1 is ready"
expect 0 run store/latest/run.json --quiet
expect 255 test --real-time -w echo --node-count 1 --time-limit 30 "${python[@]}" exit
prints "RuntimeError: the disk is full"

# Maelstrom's spellings of options, and a script that is started through a link.
mkdir elsewhere
ln -s "${cpp[1]}" elsewhere/node
# shellcheck disable=SC2016  # the script expands it
printf '%s\n' '#!/bin/sh' 'exec "$(dirname "$0")/node"' >elsewhere/wrapper
chmod +x elsewhere/wrapper
ln -s elsewhere/wrapper linked
echo gamma-1 >names
expect 0 test -w echo --bin linked --nodes 'alpha, beta' --node n1 --nodes-file names --time-limit 1/2 --rate 1e2 \
  --nemesis-interval 1/2 --max-writes-per-key 10000000 --consistency-models strong-serializable --no-ssh \
  --username root –-nemesis partition
prints "on 4 nodes for 0.5 s"
prints "Faults: none"
prints "because it starts with an en dash. Did you mean --nemesis?"
prints "Result: valid, with 1 warning"
stored node-logs/gamma-1.log "gamma-1 is ready"
expect 0 run store/latest/run.json --quiet

# Waits up to two minutes for a condition.
eventually() {
  for _ in {1..1200}; do
    if "$@"; then return 0; fi
    sleep 0.1
  done
  return 1
}
# shellcheck disable=SC2317  # eventually calls it
group_is_gone() {
  cat /proc/[0-9]*/stat 2>/dev/null | sed 's/.*) //' | awk -v group="$1" '$3 == group && $1 != "Z" { exit 1 }'
}
# The node starts a child, writes down its process group and spins. Then the command is killed.
leaves_no_process() {
  local latest
  latest=$(readlink store/latest)
  rm -f group
  "$netsplit" test -w echo --node-count 1 "$@" "${python[@]}" children "$work/group" >out 2>err &
  eventually test -s group || fail "the node did not start: $*"
  kill -KILL $!
  wait $! 2>/dev/null
  [ "$(readlink store/latest)" = "$latest" ] || fail "store/latest points to a folder without results: $*"
  eventually group_is_gone "$(head -1 group)" || fail "a process outlived the command: $*"
}
if [ -d /proc/self ]; then
  leaves_no_process
  leaves_no_process --real-time
else
  skip "the check that no process outlives the command, which needs /proc"
fi
finish
