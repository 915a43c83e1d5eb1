// The cards that the atomic commit protocols share: each shard's lock and outcome, and the client's
// orders.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "core/protocols/parts/atomic_commit.h"
#include "core/protocols/parts/cards.h"
#include "core/sim/data_views.h"

namespace netsplit::atomic_commit {

// At how many shards a transaction has got how far.
struct Progress {
  Transaction transaction = 0;
  Outcome told = Outcome::pending;
  std::int64_t committed = 0;
  std::int64_t aborted = 0;
  std::int64_t locked = 0;  // prepared, without an outcome

  bool is_split() const { return committed > 0 && aborted > 0; }
};

// The recent transactions, and older ones that still hold a lock, in the order in which clients
// began them.
template <class Client, class Shard, class P>
std::vector<Progress> progress_of_all(const View<P>& world) {
  constexpr std::int64_t recent_transactions_max = 32;
  std::vector<const Shard*> shards;
  world.template for_each<Shard>([&](NodeId, const Shard& shard) { shards.push_back(&shard); });
  std::map<NodeId, Transaction> base = numbers_of_clients<Client>(world);
  std::vector<Progress> all;
  const auto& history = world.history();
  for (std::int64_t i = history.first(); i < history.size(); ++i) {
    const Transaction transaction = base[history[i].client] + history[i].number;
    const auto locks = [&](const Shard* shard) { return shard->lock.held_by(transaction); };
    const bool is_recent = i >= history.size() - recent_transactions_max;
    if (!is_recent && std::none_of(shards.begin(), shards.end(), locks)) continue;
    Progress& progress = all.emplace_back(Progress{transaction, history[i].outcome});
    for (const Shard* shard : shards) {
      using Record = decltype(shard->disk.of(transaction));
      const bool committed = shard->disk.has(Record::committed, transaction);
      const bool aborted = shard->disk.has(Record::aborted, transaction);
      progress.committed += committed ? 1 : 0;
      progress.aborted += aborted ? 1 : 0;
      if (!committed && !aborted && shard->disk.has(Record::prepared, transaction))
        ++progress.locked;
    }
  }
  return all;
}

// The transaction to show in detail: one with two outcomes, one that holds locks, or the latest
// that has reached a shard.
inline Progress most_notable(const std::vector<Progress>& all) {
  for (const Progress& one : all)
    if (one.is_split()) return one;
  for (const Progress& one : all)
    if (one.locked > 0) return one;
  for (auto one = all.rbegin(); one != all.rend(); ++one)
    if (one->committed + one->aborted > 0) return *one;
  return all.empty() ? Progress{} : all.back();
}

// A shard that leads the termination protocol of three-phase commit waits for nobody's decision.
template <class Shard>
bool awaits_decision(const Shard& shard) {
  if constexpr (requires { shard.leads; }) return shard.blocked() && !shard.leads;
  return shard.blocked();
}

// A shard that holds its lock. A bar of its doubt, if the views have one, says for how long.
template <class Shard>
void add_lock(const RunView& world, NodeId id, const Shard& shard, const viz::Views& views,
              viz::CardWriter& card) {
  using Record = decltype(shard.disk.of(0));
  const Phrase locked = phrase("Locked by #{}", {*shard.lock.owner});
  if (!awaits_decision(shard)) {
    card.item(locked);
    const bool has_only_voted = shard.disk.of(*shard.lock.owner) == Record::prepared;
    return card.note(has_only_voted ? phrase("Voted yes") : phrase("Pre-committed"));
  }
  card.item(locked, viz::Status::warning);
  const auto doubt = std::find_if(views.bars.begin(), views.bars.end(), [&](const viz::Bar& bar) {
    return bar.node == id && bar.to_us == never_us;
  });
  if (doubt == views.bars.end()) return card.item(phrase("In doubt"), viz::Status::warning);
  card.item(phrase("In doubt"),
            viz::with_status(doubt->status, viz::stopwatch(world.now_us() - doubt->from_us)));
}

// The orders that have just timed out, the latest result, and the orders that wait.
template <class Client>
void add_client_card(const RunView& world, NodeId id, const Client& client, viz::Views& views) {
  constexpr std::int32_t orders_shown = 3;
  viz::CardWriter card(views, id, orders_shown);
  std::vector<const OperationRecord*> finished;
  for (std::int64_t i = viz::first_recent_operation(world); i < world.history().size(); ++i) {
    const OperationRecord& order = world.history()[i];
    if (order.client == id && order.outcome != Outcome::pending) finished.push_back(&order);
  }
  const std::ptrdiff_t count = std::clamp<std::ptrdiff_t>(orders_shown - std::ssize(client.waiting),
                                                          0, std::ssize(finished));
  for (const OperationRecord* order : std::span(finished).last(static_cast<std::size_t>(count))) {
    if (order->completed_us == never_us)  // the client crashed while it waited
      card.item(phrase("Outcome unknown"), viz::Status::warning);
    else if (order->outcome == Outcome::unknown)
      card.item(phrase("#{} timed out", {order->result}), viz::Status::warning);
    else if (order != finished.back())
      continue;
    else if (order->outcome == Outcome::failed)
      card.item(phrase("Order {} aborted", {order->result}));
    else
      card.item(phrase("Order {} committed", {order->result}), viz::Status::good);
  }
  for (const Transaction order : client.waiting) {
    card.item(phrase("Order {} waits", {order}),
              client.waiting.size() > 1 ? viz::Status::warning : viz::Status::plain);
  }
}

// A log does not tell a no vote from an abort that came before the request, so no votes are taken
// from the messages of type `Refusal`.
template <class Client, class Shard, class Refusal, class P>
void add_shard_and_client_cards(const View<P>& world, viz::Views& views) {
  const Progress shown = most_notable(progress_of_all<Client, Shard>(world));
  std::map<NodeId, Transaction> refused;
  viz::for_each_event<Refusal>(world, views, EventKind::send, [&](const Event& event, Refusal m) {
    refused[event.node] = m.transaction;
  });
  world.template for_each<Shard>([&](NodeId id, const Shard& shard) {
    using Record = decltype(shard.disk.of(0));
    viz::CardWriter card(views, id, 2);
    if (shard.lock.held()) return add_lock(world, id, shard, views, card);
    if (shard.disk.log.entries.empty()) return card.note(phrase("Unlocked"));
    const bool is_split = shown.is_split() && shard.disk.of(shown.transaction) != Record::none;
    const Transaction order =
        is_split ? shown.transaction : shard.disk.log.entries.back().transaction;
    const viz::Status status = is_split ? viz::Status::bad : viz::Status::plain;
    if (shard.disk.has(Record::committed, order))
      card.item(phrase("Order {} committed", {order}), status);
    else if (shard.disk.of(order) == Record::aborted)
      card.item(phrase("Order {} aborted", {order}), status);
    else  // a crash has taken the lock, which the restart takes again
      return card.item(phrase("Order {} voted yes", {order}));
    if (refused[id] == order && !shard.disk.has(Record::prepared, order))
      return card.item(phrase("Voted no"), viz::Status::warning);
    card.note(phrase("Unlocked"));
  });
  world.template for_each<Client>(
      [&](NodeId id, const Client& client) { add_client_card(world, id, client, views); });
}

// What a coordinator without an open transaction has logged about its latest one.
template <class Record>
void add_logged_outcome(const WriteAheadLog<Record>& log, viz::CardWriter& card) {
  if (log.log.entries.empty()) return;
  const Transaction order = log.log.entries.back().transaction;
  if (log.has(Record::committed, order)) return card.item(phrase("Commit order {}", {order}));
  if (log.has(Record::aborted, order)) return card.item(phrase("Abort order {}", {order}));
  card.note(phrase("No commit record"));
}

}  // namespace netsplit::atomic_commit
