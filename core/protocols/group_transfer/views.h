// What the window shows: each group's half of the latest transfers, and the two accounts.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "core/protocols/group_transfer/properties.h"
#include "core/sim/data_views.h"

namespace netsplit::group_transfer {

inline constexpr std::int64_t listed_transfers_max = 4;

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

inline viz::Cell half_cell(Record record, const std::string& change, const Params& params) {
  if (record == Record::committed) return change;
  if (record == Record::aborted) return viz::warning("aborted");
  if (record == Record::none) return viz::muted("–");
  return viz::muted(params.commit ? "prepared" : "replicating");
}

// Returns whether one of the transfers will stay half done.
template <class P>
bool add_transfers(const View<P>& world, const Group& from, const Group& to, viz::Views& views) {
  viz::DataView& table = views.table(world.params().commit ? "Transfers (two-phase commit)"
                                                           : "Transfers (no atomic commit)");
  table.columns = {"", "group of " + world.name(from.id), "group of " + world.name(to.id)};
  std::map<NodeId, Transfer> base = numbers_of_clients(world);
  const auto& history = world.history();
  bool broken = false;
  for (auto i = std::max(history.first(), history.size() - listed_transfers_max);
       i < history.size(); ++i) {
    const OperationRecord& request = history[i];
    const Transfer transfer = base[request.client] + request.number;
    const Record debit = agreed_record(world.facts(), from, transfer);
    const Record credit = agreed_record(world.facts(), to, transfer);
    const std::int64_t amount = request.operation.argument;
    const std::string size = std::to_string(amount < 0 ? -amount : amount);
    viz::Row& row = table.row(world.name(request.client) + " #" + std::to_string(request.number),
                              {half_cell(debit, (amount < 0 ? "+" : "−") + size, world.params()),
                               half_cell(credit, (amount < 0 ? "−" : "+") + size, world.params())});
    const Client* client = world.template as<Client>(request.client);
    const bool abandoned =
        credit == Record::none && (client == nullptr || !client->waiting.contains(transfer));
    if (debit != Record::committed || (credit != Record::aborted && !abandoned)) continue;
    if (abandoned) row.cells.back() = "missing";
    row.status = viz::Status::bad;
    broken = true;
  }
  return broken;
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  const auto all = replicas(world);
  if (all.size() < 2) return;
  const std::size_t half = all.size() / 2;
  const Group from{all.front().first, all.front().second};
  const Group to{all[half].first, all[half].second};
  views.leaders = {from.id, to.id};
  const bool broken = add_transfers(world, from, to, views);
  viz::DataView& table = views.table("Accounts", {"", "balance", "replicas in sync"});
  const Facts::List& done = world.facts().of("done");
  std::int64_t total = 0;
  for (const Group& group : {from, to}) {
    std::int64_t balance = opening_balance;
    for (std::int64_t i = 0; i < done.size(); ++i)
      if (done[i].node == group.id) balance += done[i].value;
    total += balance;
    const std::size_t begin = group.id == from.id ? 0 : half;
    const std::size_t end = group.id == from.id ? half : all.size();
    std::int64_t in_sync = 0;
    for (std::size_t i = begin; i < end; ++i)
      in_sync += all[i].second->disk.log.last() == group.leader->disk.log.last() ? 1 : 0;
    table.row("group of " + world.name(group.id),
              {viz::number(balance), std::to_string(in_sync) + "/" + std::to_string(end - begin)});
  }
  viz::Row& sum = table.row("total", {viz::number(total)});
  sum.total = true;
  if (total == 2 * opening_balance) return;
  sum.add("should be " + std::to_string(2 * opening_balance));
  sum.status = broken ? viz::Status::bad : viz::Status::warning;
}

}  // namespace netsplit::group_transfer
