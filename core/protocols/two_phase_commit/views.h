// What the window shows: the votes, write-ahead logs and locks of a transaction.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/parts/commit_views.h"
#include "core/protocols/two_phase_commit/coordinator.h"
#include "core/protocols/two_phase_commit/shard.h"

namespace netsplit::two_phase_commit {

inline void add_coordinator(NodeId id, const Coordinator& coordinator,
                            const atomic_commit::Progress& shown, viz::DataView& table) {
  viz::Row& row =
      table.row(id, {"", atomic_commit::record_cell(coordinator.disk, shown.transaction)});
  const auto round = coordinator.open.find(shown.transaction);
  const bool open = round != coordinator.open.end();
  if (open && round->second.client == nobody)  // only a restart opens a round without a client
    table.say("Recovery: the coordinator found the commit record in its log.", viz::Status::good);
  if (coordinator.disk.of(shown.transaction) != Record::begun) return;
  if (shown.committed > 0 || (open && round->second.committed)) {
    row.status = open ? viz::Status::warning : viz::Status::bad;
    table.say("The coordinator sent Commit, but its log has no commit record.", row.status);
  } else if (!open && shown.aborted > 0) {
    table.say("Presumed abort: without a commit record, the transaction is aborted.");
  }
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  const auto all = atomic_commit::progress_of_all<Client, Shard>(world);
  const atomic_commit::Progress shown = atomic_commit::most_notable(all);
  viz::DataView& table = atomic_commit::add_transaction_table("Two-phase commit", shown, views);
  const auto from_peer = [&](const Event& event, auto m) {
    if (m.transaction != shown.transaction || world.template as<Shard>(event.peer) == nullptr)
      return;
    table.say("Cooperative termination: " + world.name(event.peer) + " passed on the outcome.",
              viz::Status::good);
  };
  viz::for_each_event<Commit>(world, views, EventKind::deliver, from_peer);
  viz::for_each_event<Abort>(world, views, EventKind::deliver, from_peer);
  world.template for_each<Shard>([&](NodeId, const Shard& shard) {
    if (shard.blocked() && shard.lock.held_by(shown.transaction) && table.note.empty())
      table.say("In doubt: a shard that voted yes cannot decide alone.", viz::Status::warning);
  });
  world.template for_each<Coordinator>(
      [&](NodeId id, const Coordinator& one) { add_coordinator(id, one, shown, table); });
  viz::for_each_event<No>(world, views, EventKind::deliver, [&](const Event& event, No m) {
    // A no vote that arrived explains the abort better than presumed abort does.
    if (m.transaction != shown.transaction || shown.committed > 0 ||
        table.note_status != viz::Status::plain)
      return;
    table.say(world.name(event.peer) + " voted no, so the transaction aborts.");
  });
  atomic_commit::add_shards<Shard, No>(world, shown, views, table);
  atomic_commit::add_outcomes(all, 4, views);
}

}  // namespace netsplit::two_phase_commit
