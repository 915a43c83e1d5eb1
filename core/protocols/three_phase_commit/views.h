// What the window shows: the votes, write-ahead logs and locks of a transaction, and who ended it.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/parts/commit_views.h"
#include "core/protocols/three_phase_commit/coordinator.h"
#include "core/protocols/three_phase_commit/shard.h"

namespace netsplit::three_phase_commit {

// Says which shard decided without the coordinator, and whether the coordinator had crashed.
inline void explain_termination(const RunView& world, NodeId coordinator, Transaction transaction,
                                viz::DataView& table) {
  const auto find = [&](const char* name) -> const EstablishedFact* {
    const Facts::List& all = world.facts().of(name);
    for (auto i = world.facts().before(name, transaction); i < all.size(); ++i)
      if (all[i].key == transaction && all[i].node == coordinator) return &all[i];
    return nullptr;
  };
  const EstablishedFact* suspected = find("taken for crashed");
  if (suspected == nullptr) return;
  const Condition now = world.condition(coordinator);
  const std::string shard = world.name(suspected->by);
  if (now == Condition::down || now == Condition::absent || find("crashed") != nullptr) {
    table.say("Termination protocol: " + shard + " decided without the coordinator.",
              viz::Status::good);
  } else {
    table.say(shard + " decided without the coordinator, which had not crashed.", viz::Status::bad);
  }
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  const auto all = atomic_commit::progress_of_all<Client, Shard>(world);
  const atomic_commit::Progress shown = atomic_commit::most_notable(all);
  viz::DataView& table = atomic_commit::add_transaction_table("Three-phase commit", shown, views);
  world.template for_each<Coordinator>([&](NodeId id, const Coordinator& coordinator) {
    table.row(id, {"", atomic_commit::record_cell(coordinator.disk, shown.transaction)});
    explain_termination(world, id, shown.transaction, table);
  });
  world.template for_each<Shard>([&](NodeId id, const Shard& shard) {
    if (shard.leads) views.leaders.push_back(id);
  });
  atomic_commit::add_shards<Shard, No>(world, shown, views, table);
  atomic_commit::add_outcomes(all, 4, views);
}

}  // namespace netsplit::three_phase_commit
