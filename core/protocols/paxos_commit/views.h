// What the window shows: the votes, logs and locks of a transaction, and the acceptors' copies of
// the votes.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/parts/commit_views.h"
#include "core/protocols/paxos_commit/acceptor.h"
#include "core/protocols/paxos_commit/shard.h"

namespace netsplit::paxos_commit {

inline void add_acceptor(NodeId id, const Acceptor& acceptor, Transaction transaction,
                         viz::DataView& table) {
  const auto found = acceptor.disk.instances.find(transaction);
  if (found == acceptor.disk.instances.end()) {
    table.row(id, {viz::muted("–")});
    return;
  }
  const Acceptor::Instance& instance = found->second;
  std::int64_t yes = 0;
  for (const auto& [shard, vote] : instance.votes) yes += vote.yes ? 1 : 0;
  table.row(id, {viz::entry(instance.ballot.value, std::to_string(instance.ballot.value)),
                 viz::number(yes), viz::number(std::ssize(instance.votes) - yes)});
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  const atomic_commit::Progress shown =
      atomic_commit::most_notable(atomic_commit::progress_of_all<Client, Shard>(world));
  viz::DataView& shards = atomic_commit::add_transaction_table("Paxos Commit", shown, views);
  atomic_commit::add_shards<Shard, Vote>(world, shown, views, shards);
  viz::DataView& table = views.table("Accepted votes", {"", "ballot", "yes", "no"});
  world.template for_each<Acceptor>([&](NodeId id, const Acceptor& acceptor) {
    if (!acceptor.leading.empty()) views.leaders.push_back(id);
    add_acceptor(id, acceptor, shown.transaction, table);
  });
  viz::for_each_event<Propose>(
      world, views, EventKind::send, [&](const Event& event, const Propose& m) {
        if (m.transaction != shown.transaction) return;
        table.say(world.name(event.node) + " took over from the coordinator with ballot " +
                      std::to_string(m.ballot.value) + ".",
                  world.params().learn_first ? viz::Status::good : viz::Status::warning);
      });
}

}  // namespace netsplit::paxos_commit
