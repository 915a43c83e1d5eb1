#!/usr/bin/env bash
# netsplit fuzz: exit statuses, reproducibility, shards and bad input.   fuzz_test.sh PROGRAM
# shellcheck disable=SC2034  # the prelude uses it
netsplit=$(cd "$(dirname "$1")" && pwd)/$(basename "$1")
root=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/prelude.sh
. "$root/tests/cli/prelude.sh"
cd "$work" || exit 1

expect 0 fuzz lock-fenced --runs 300
prints "Result: no unexpected violation in 300 runs; liveness was checked in "
prints "one_believer (already violated without added faults, as expected)"
prints "Liveness"

expect 0 fuzz --property no_stale_write lock-fenced --runs 50
! grep -q Liveness out || fail "a search for a safety violation says that it checked liveness"

expect 1 fuzz lock-fenced --set fencing=off --runs 100000 --out bug.json
prints "no_stale_write (safety): violated"
expect 0 run bug.json
prints "violation reproduced: no_stale_write"

expect 0 fuzz raft-election --runs 60 --threads 1 --json
cp out one_thread
expect 0 fuzz raft-election --runs 60 --threads 3 --json
cmp -s out one_thread || fail "the number of threads changed the result"
expect 0 fuzz raft-election --runs 60 --seed 2 --json
cp out second_seed
! cmp -s <(grep -v seed one_thread) <(grep -v seed second_seed) || fail "the seed changed nothing"
JOB_COMPLETION_INDEX=1 JOB_COMPLETIONS=4 expect 0 fuzz raft-election --runs 60 --json
cmp -s out second_seed || fail "the second task of a job did not use the second seed"

expect 0 fuzz lock-fenced --runs 5 --out nothing.json
[ -z "$(compgen -G 'nothing.json*')" ] || fail "a search without a finding left a file behind"

# The scenario's own run passes, so the shrunk run must keep the request and a fault.
cat >no_retry.js <<'END'
export class C { static requests={go:{}}; go(ctx){ctx.send(ctx.first(S),"Do");} }
export class S { disk={done:false}; Do(ctx){this.disk.done=true;} }
export const eventually={done(w){ if(!w.first(S).disk.done) return "not done"; }};
export const scenario={nodes:{c:C,s:S},script:[{at:"1s",request:"go",node:"c"}]};
END
expect 1 fuzz no_retry.js --runs 500
prints "(liveness): violated"
prints '"request"'

cat >livelock.js <<'END'
export class A { start(ctx){} restart(ctx){ctx.send(ctx.self,"Spin")} Spin(ctx){ctx.send(ctx.self,"Spin")} }
export const always={ok(w){}};
export const scenario={nodes:{a:A,b:A},until:"3s"};
END
expect 3 fuzz livelock.js --runs 20
prints "suggests a livelock"

expect 2 fuzz lock-fenced --runs 0
notes "--runs"
expect 2 fuzz lock-fenced --time soon
notes "--time"
expect 2 fuzz lock-fenced --property no_stale_writ
notes 'did you mean "no_stale_write"'

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
