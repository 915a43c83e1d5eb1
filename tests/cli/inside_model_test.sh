# No search and no shrinker reports a run outside the fault model.   inside_model_test.sh PROGRAM
# shellcheck shell=bash disable=SC2154,SC2034  # prelude.sh sets $work and $failures, and reads $netsplit
netsplit=$(readlink -f "$1")
scripts=$(readlink -f "$(dirname "$0")/verdicts")
# shellcheck source=/dev/null
. "$(dirname "$0")/prelude.sh"
cd "$work" || exit 1

# The schedule crashes p5 for good, and only its restart would give a second leader.
expect 0 verify "$scripts/bully-permanent-crash.js" --property one_leader --runs 200 --allow-undecided
expect 0 fuzz "$scripts/bully-permanent-crash.js" --property one_leader --runs 200
expect 0 sweep "$scripts/bully-permanent-crash.js" --property one_leader --faults crash --count 100

# watcher SCHEDULE MODEL CONDITION: the only property says that the condition never holds. Each
# condition describes a run that the model forbids, so it is an oracle that knows no search.
watcher() {
  cat >watcher.js <<END
export class Peer {
  disk = { restarts: 0 }; ticks = 0;
  start(ctx) { ctx.after("1s", "tick"); }
  restart() { this.disk.restarts++; }
  tick(ctx) { if (++this.ticks < 3) ctx.after("1s", "tick"); }
}
export const always = { inside(world) {
  const [p1, p2, p3] = world.all(Peer);
  const count = (condition) => [p1, p2, p3].filter((one) => one.condition === condition).length;
  return ($3) && "The run is outside.";
} };
export const scenario = { nodes: { p: [Peer, 3] }, until: "4s", script: [$1], faultModel: $2 };
END
}
crash='{ at: "1500ms", crash: "p1" }'
restart='{ at: "2500ms", restart: "p1" }'
while IFS='|' read -r schedule model condition; do
  watcher "$schedule" "$model" "$condition"
  for seed in 1 2; do
    expect 0 verify watcher.js --runs 100 --seed "$seed"
    expect 0 fuzz watcher.js --runs 100 --seed "$seed"
  done
  expect 0 sweep watcher.js --faults crash,pause --count 200
  # The model checker cannot evaluate a property that reads whether a node is paused.
  [[ $model == *pause* ]] || expect 0 check watcher.js --timed
done <<END
$crash|{ crash: { maxCount: 2, permanent: true } }|p1.disk.restarts + p2.disk.restarts > 0
$crash, $restart|{ crash: { permanent: true } }|p1.disk.restarts > 1 || p2.disk.restarts > 0
$crash, $restart|{ crash: { maxCount: 2, maxAtOnce: 1 } }|count("down") > 1
$crash, $restart|{ crash: { maxCount: 2, nodes: ["p2"] } }|p3.condition === "down" || p2.disk.restarts > 1
{ at: "1500ms", pause: "p1" }, { at: "2500ms", resume: "p1" }|{ pause: { maxCount: 2, maxAtOnce: 1 } }|count("paused") > 1
END

# The searches still find what the model does allow.
watcher "$crash" '{ crash: { maxCount: 2, permanent: true } }' 'count("down") > 1'
for search in "verify --runs 100" "fuzz --runs 100" "sweep --faults crash --count 200" "check --timed"; do
  # shellcheck disable=SC2086  # a command with its options
  expect 1 $search watcher.js
done

# Without its restart, p1 would be down together with p2, and for longer than the model allows.
for bound in 'maxAtOnce: 1' 'maxDuration: "1s"'; do
  watcher "$crash, $restart, { at: '3s', crash: 'p2' }" "{ crash: { $bound } }" \
    'p2?.condition === "down" && p1.ticks < 2 && world.now >= 3_000_000'
  expect 0 shrink watcher.js --out small.json
  grep -q '"restart"' small.json || fail "shrinking keeps the restart under $bound"
done

# Scheduled faults that the model would not let a search inject do not keep the run from shrinking.
watcher "{ at: '100ms', cut: ['p1', ['p2', 'p3']] }, { at: '200ms', delay: { from: 'p1' }, by: '1s' }, $crash" \
  '{ crash: true }, network: { fifo: true }' 'p1.condition === "down"'
expect 0 shrink watcher.js
prints "still violated with 1 schedule entry"

# The untimed check lets the lock expire at any step, but the model's pauses decide whether it can.
lock_with_pause() {
  cat >lock.js <<END
import { Client, Cache, design } from "netsplit/parts";
export class Worker {
  inside = false;
  async Enter(ctx) {
    while (!await ctx.parts.redis.set("lock", ctx.uniqueId(), { ifAbsent: true, ttl: "2s" })) await ctx.sleep("500ms");
    this.inside = true;
    await ctx.sleep("200ms");
    this.inside = false;
  }
}
const call = (parts, n, ctx) => ctx.call("worker" + n, "Enter", {}, { timeout: "20s" });
export const scenario = design({ user: [Client.with({ calls: 1, attempts: 1, call }), 2], worker: [Worker, 2], redis: Cache },
  { faultModel: { pause: { nodes: [Worker], maxDuration: "$1", maxCount: 1 } } });
export const always = { mutex: ({ parts }) => parts.worker.every((one) => one.inside) && "Both are inside." };
END
}
lock_with_pause 700ms
expect 3 check lock.js
prints "mutex is undecided, because the search stopped at a violation that needs an unusual delay"
expect 1 check lock.js --ignore-model
lock_with_pause 5s
expect 1 check lock.js --out paused.json
grep -q '"pause"' paused.json || fail "the counterexample pauses a worker"

# The model lets no messenger be late, also in a counterexample that the scenario expects.
expect 0 check two-generals
prints "violated, as expected"
! grep -q "unusual delay" out || fail "the counterexample of two-generals needs no delay"

# A timeout is outside this model, and must not hide the race that is inside it.
cat >counter.js <<END
import { Client, Database, design } from "netsplit/parts";
export class Api {
  added = 0;
  gaveUp = false;
  async Add({ parts: { db } }) {
    try {
      const [row] = await db.select("counters", { id: 1 });
      await db.update("counters", 1, { value: row.value + 1 });
      this.added++;
    } catch {
      this.gaveUp = true;
    }
  }
}
export const scenario = design({
  user: Client.with({ calls: 2, every: "300ms", call: ({ api }) => api.Add({}) }),
  api: Api,
  db: Database.with({ tables: { counters: [{ id: 1, value: 0 }] } }),
}, { faultModel: { reorder: { maxDuration: "300ms" } } });
export const always = {
  noLostUpdate: ({ parts: { db, api } }) => api.added > db.rows("counters")[0].value && "An increment was lost.",
  neverGivesUp: ({ parts: { api } }) => api.gaveUp && "The service gave up.",
};
END
expect 1 check counter.js
prints "Result: no_lost_update is violated"

# The relay crashes because the response is late, so that crash is not the first cause of the loss.
cat >relay.js <<END
import { Database, design } from "netsplit/parts";
export class Relay {
  done = false;
  async start(ctx) {
    await ctx.parts.db.select("jobs", {});
    this.done = true;
  }
}
export const scenario = design({ relay: Relay, db: Database.with({ tables: { jobs: [] } }) },
  { restartAfter: "never", faultModel: { reorder: { maxDuration: "550ms" } } });
export const eventually = { done: ({ parts }) => !parts.relay.done && "The relay has not finished." };
END
expect 1 verify relay.js
prints "the response is delayed, and later lost, because relay is down"

[ "$failures" = 0 ] && echo "all as expected"
exit "$((failures > 0))"
