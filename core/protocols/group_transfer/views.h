// The cards: the balance at each replica, and at each leader its group's half of the latest
// transfers.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "core/protocols/group_transfer/properties.h"
#include "core/protocols/parts/cards.h"
#include "core/sim/data_views.h"

namespace netsplit::group_transfer {

inline constexpr std::int64_t listed_transfers_max = 3;

struct Group {
  NodeId id;  // of its leader
  const Replica* leader = nullptr;
};

// What a group has agreed on. The facts outlast a crash of its leader, unlike the commit index.
inline Record agreed_record(const Facts& facts, const Group& group, Transfer transfer) {
  const auto has = [&](const char* name) {
    const Facts::List& all = facts.of(name);
    for (auto i = facts.before(name, transfer); i < all.size() && all[i].key == transfer; ++i)
      if (all[i].node == group.id) return true;
    return false;
  };
  if (has("done")) return Record::committed;
  if (has("refused")) return Record::aborted;
  return group.leader->disk.of(transfer) == Record::none ? Record::none : Record::prepared;
}

// `is_missing`: the other group has committed its half, and this group never will.
inline void add_half(Record record, std::int64_t change, bool is_missing, const Params& params,
                     viz::CardWriter& card) {
  const std::vector<Phrase> amount{(change < 0 ? "−" : "+") + std::to_string(std::abs(change))};
  if (is_missing) return card.item(phrase("{} missing", amount), viz::Status::bad);
  if (record == Record::committed) return card.item(phrase("{} committed", amount));
  if (record == Record::aborted) return card.item(phrase("{} aborted", amount), viz::removed());
  if (record == Record::none) return;
  card.note(params.commit ? phrase("{} prepared", amount) : phrase("{} replicating", amount));
}

// The facts outlast a crash of the leader, unlike its balance.
inline std::int64_t agreed_balance(const Facts& facts, const Group& group) {
  const Facts::List& done = facts.of("done");
  std::int64_t balance = opening_balance;
  for (std::int64_t i = 0; i < done.size(); ++i)
    balance += done[i].node == group.id ? done[i].value : 0;
  return balance;
}

template <class P>
void add_leader_cards(const View<P>& world, const Group& from, const Group& to, viz::Views& views) {
  viz::CardWriter debits(views, from.id, listed_transfers_max);
  viz::CardWriter credits(views, to.id, listed_transfers_max);
  debits.value(viz::number(agreed_balance(world.facts(), from)));
  credits.value(viz::number(agreed_balance(world.facts(), to)));
  std::map<NodeId, Transfer> base = numbers_of_clients<Client>(world);
  const auto& history = world.history();
  for (auto i = std::max(history.first(), history.size() - listed_transfers_max);
       i < history.size(); ++i) {
    const OperationRecord& request = history[i];
    const Transfer transfer = base[request.client] + request.number;
    const Record debit = agreed_record(world.facts(), from, transfer);
    const Record credit = agreed_record(world.facts(), to, transfer);
    const Client* client = world.template as<Client>(request.client);
    const bool is_abandoned =
        credit == Record::none && (client == nullptr || !client->waiting.contains(transfer));
    const bool is_missing =
        debit == Record::committed && (credit == Record::aborted || is_abandoned);
    add_half(debit, -request.operation.argument, false, world.params(), debits);
    add_half(credit, request.operation.argument, is_missing, world.params(), credits);
  }
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  const auto all = replicas(world);
  if (all.size() < 2) return;
  const Group from{all.front().first, all.front().second};
  const Group to{all[all.size() / 2].first, all[all.size() / 2].second};
  views.leaders = {from.id, to.id};
  if (!wants_cards(world, views)) return;
  add_leader_cards(world, from, to, views);
  for (const auto& [id, replica] : all) {
    if (id == from.id || id == to.id) continue;
    const bool is_down = world.condition(id) == Condition::down;
    viz::CardWriter(views, id, 0).value(is_down ? viz::muted("–") : viz::number(replica->balance));
  }
}

}  // namespace netsplit::group_transfer
