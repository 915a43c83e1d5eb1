// What protocols have in common that commit a transaction at several shards: a client that begins
// one, a write-ahead log, what a shard writes to it, what is asked of shards, what locks cost.
// Each shard is one row with one lock, `lock`, and keeps its log as `disk`.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <vector>

#include "core/protocols/parts/holders.h"
#include "core/protocols/parts/key_index.h"
#include "core/protocols/parts/own_numbers.h"
#include "core/sim/oracles.h"
#include "core/sim/protocol.h"
#include "core/sim/view.h"

namespace netsplit::atomic_commit {

using Transaction = std::int64_t;  // numbered by its client, and no number is used twice

// clang-format off
// A client's messages and timer.
struct Begin { Transaction transaction = 0; FIELDS(transaction) };
struct Answer { Transaction transaction = 0; bool committed = false;
                FIELDS(transaction, committed) };
struct GiveUp { Transaction transaction = 0; FIELDS(transaction) };

// A person's requests: to a client, and to a shard, which cannot do its part the next time.
struct Transact { FIELDS_NONE };
struct RefuseNext { FIELDS_NONE };
// clang-format on

// `Own` is the protocol's client, with the field `waiting`.
template <class Own, class Ctx, class Coordinator>
struct CommitClient {
  static constexpr Shape shape = Shape::client;

  std::set<Transaction> waiting;  // for an answer

  void on(Ctx& ctx, const Transact&) {
    const Transaction transaction = own_number<Own>(ctx, ctx.invoke({"transact"}));
    waiting.insert(transaction);
    ctx.send(ctx.template first<Coordinator>(), Begin{transaction});
    ctx.set_timer(GiveUp{transaction}, ctx.params().give_up_us);
  }
  void on(Ctx& ctx, NodeId, const Answer& m) {
    finish(ctx, m.transaction, m.committed ? Outcome::ok : Outcome::failed);
  }
  void on(Ctx& ctx, GiveUp t) { finish(ctx, t.transaction, Outcome::unknown); }

  void finish(Ctx& ctx, Transaction transaction, Outcome outcome) {
    if (waiting.erase(transaction) == 0) return;  // a second answer
    ctx.cancel_timer(GiveUp{transaction});
    ctx.complete(operation_of(transaction), outcome, transaction);
  }
  std::string caption(NodeNames) const { return waiting.empty() ? "" : "waiting for a response"; }
};

// Sends the message to one node after the other. A crash between two sends loses the rest.
template <class Ctx, class Nodes, class M>
void tell(Ctx& ctx, const Nodes& whom, const M& message) {
  for (const NodeId node : whom) {
    ctx.work(ctx.params().send_us);
    ctx.send(node, message);
  }
}

// The write-ahead log: what stands in it survives a crash, and nothing else does. `Record` is the
// protocol's enumeration, with `none`, `committed` and `aborted` among others.
template <class Record>
struct WriteAheadLog {
  struct Entry {
    Record record{};
    Transaction transaction = 0;
    FIELDS(record, transaction)
  };
  Log<Entry> log;
  KeyIndex<Entry, &Entry::transaction> index;
  static constexpr std::size_t caches = 1;
  FIELDS(log)

  void write(Record record, Transaction transaction) {
    log.append({record, transaction});
    index.extend(log.entries);
  }
  // The last that was written about the transaction.
  Record of(Transaction transaction) const {
    Record last = Record::none;
    index.for_each(log.entries, transaction, [&](const Entry& entry) { last = entry.record; });
    return last;
  }
  // The transaction for which a shard has voted yes and does not know the outcome: as long as there
  // is one its row is locked.
  std::optional<Transaction> undecided() const {
    for (const Entry& entry : log.entries) {
      const Record last = of(entry.transaction);
      if (entry.record == Record::prepared && last != Record::committed && last != Record::aborted)
        return entry.transaction;
    }
    return {};
  }
  bool has(Record record, Transaction transaction) const {
    bool found = false;
    index.for_each(log.entries, transaction,
                   [&](const Entry& entry) { found = found || entry.record == record; });
    return found;
  }
  // visit(record, transaction) for each entry, in order.
  template <class Visit>
  void for_each(Visit visit) const {
    for (const Entry& entry : log.entries) visit(entry.record, entry.transaction);
  }
};

// A shard's vote, written to its log: whether it is able to do its part. `Shard` has `lock`,
// `refuses_next` and `disk`.
template <class Shard>
bool write_vote(Shard& shard, Transaction transaction) {
  using Record = decltype(shard.disk.of(transaction));
  const bool able = !shard.refuses_next && !shard.lock.held();
  shard.refuses_next = false;
  shard.disk.write(able ? Record::prepared : Record::aborted, transaction);
  return able;
}
// The outcome, written when it is first told: whether that has released the shard's lock. A shard
// can be told to abort before it is asked.
template <class Shard, class Record>
bool write_outcome(Shard& shard, Transaction transaction, Record outcome) {
  const Record last = shard.disk.of(transaction);
  if (last == Record::committed || last == Record::aborted) return false;
  shard.disk.write(outcome, transaction);
  if (!shard.lock.held_by(transaction)) return false;
  shard.lock.release(transaction);
  return true;
}

// Whether a log or an answer has come to tell another outcome of a transaction than was known. Both
// only grow.
template <class Shard, class P>
bool is_contradicted(const View<P>& view) {
  struct Told {
    std::map<NodeId, std::size_t> read;  // of each log
    std::set<Transaction> committed, aborted;
  };
  Told& told = view.template notes<Told>();
  bool found = false;
  const auto add = [&](Transaction transaction, std::set<Transaction>& one,
                       const std::set<Transaction>& other) {
    one.insert(transaction);
    found |= other.contains(transaction);
  };
  view.template for_each_changed<Shard>([&](NodeId id, const Shard& shard) {
    const auto& entries = shard.disk.log.entries;
    for (std::size_t& at = told.read[id]; at < entries.size(); ++at) {
      using Record = std::remove_cvref_t<decltype(entries[at].record)>;
      if (entries[at].record == Record::committed)
        add(entries[at].transaction, told.committed, told.aborted);
      if (entries[at].record == Record::aborted)
        add(entries[at].transaction, told.aborted, told.committed);
    }
  });
  view.for_each_changed_operation([&](const OperationRecord& one) {
    if (one.outcome == Outcome::ok) add(one.result, told.committed, told.aborted);
    if (one.outcome == Outcome::failed) add(one.result, told.aborted, told.committed);
  });
  return found;
}

// Always: a transaction has one outcome, at every shard and in what its client was told. Logs and
// answers only grow, so that no crash hides a difference.
template <class Shard, class P>
Verdict atomicity(const View<P>& view) {
  if (!is_contradicted<Shard>(view)) return holds();
  std::map<Transaction, NodeId> committed, aborted;
  view.template for_each<Shard>([&](NodeId id, const Shard& shard) {
    shard.disk.for_each([&](auto record, Transaction transaction) {
      if (record == decltype(record)::committed) committed.emplace(transaction, id);
      if (record == decltype(record)::aborted) aborted.emplace(transaction, id);
    });
  });
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& told = view.history()[i];
    if (told.outcome == Outcome::ok) committed.emplace(told.result, told.client);
    if (told.outcome == Outcome::failed) aborted.emplace(told.result, told.client);
  }
  const auto describe = [&](Transaction transaction, NodeId one, NodeId other) {
    const std::vector<Phrase> values{transaction, view.name(one), view.name(other)};
    const bool has_aborted = view.template as<Shard>(other) != nullptr;
    if (view.template as<Shard>(one) != nullptr)
      return has_aborted
                 ? phrase("Transaction {} was committed by {} but aborted by {}.", values)
                 : phrase("Transaction {} was committed by {} but reported as failed to {}.",
                          values);
    return has_aborted
               ? phrase("Transaction {} was acknowledged to {} but aborted by {}.", values)
               : phrase("Transaction {} was acknowledged to {} but reported as failed to {}.",
                        values);
  };
  for (const auto& [transaction, one] : committed) {
    const auto other = aborted.find(transaction);
    if (other == aborted.end()) continue;
    return violated(describe(transaction, one, other->second), {one, other->second});
  }
  return holds();
}

// Finally: no shard holds its lock. One that is down has none in memory, and takes it again from
// its log.
template <class Shard, class P>
Verdict locks_released(const View<P>& view) {
  Verdict verdict = holds();
  view.template for_each<Shard>([&](NodeId id, const Shard& shard) {
    const std::optional<Transaction> bound = shard.disk.undecided();
    if (!bound || !verdict.holds) return;
    verdict =
        violated(shard.lock.held()
                     ? phrase("The shard \"{}\" still holds its lock for transaction {}.",
                              {view.name(id), *bound})
                     : phrase("{} is down, and its log has transaction {} prepared but undecided.",
                              {view.name(id), *bound}),
                 {id});
  });
  return verdict;
}

template <class Shard, class P>
bool lock_held(const View<P>& view, NodeId node) {
  const Shard* shard = view.template as<Shard>(node);
  return shard != nullptr && shard->lock.held();
}

template <class Shard, class P>
bool blocked(const View<P>& view, NodeId node) {
  const Shard* shard = view.template as<Shard>(node);
  return shard != nullptr && shard->blocked();
}

// The transactions of which no shard that is up shows its row as if they had never been. A row that
// is locked shows nothing.
struct KeptTransactions : Holders {
  std::map<NodeId, std::optional<Transaction>> lock_owners;  // as they were counted

  template <class P, class Shard>
  bool count(const View<P>& view, NodeId id, const Shard& shard) {
    if (view.condition(id) != Condition::up) return false;
    using Record = decltype(shard.disk.of(0));
    bool differs = false;
    const auto recount = [&](Transaction transaction) {
      differs |=
          set(id, transaction,
              shard.lock.held_by(transaction) || shard.disk.of(transaction) == Record::committed);
    };
    const auto& entries = shard.disk.log.entries;
    for (std::size_t& at = counted(id); at < entries.size(); ++at) recount(entries[at].transaction);
    for (const std::optional<Transaction>& owner : {lock_owners[id], shard.lock.owner}) {
      if (owner) recount(*owner);
    }
    lock_owners[id] = shard.lock.owner;
    return differs;
  }
};
template <class Shard, class P>
bool half_done(const View<P>& view, NodeId node) {
  const Shard* shard = view.template as<Shard>(node);
  if (shard == nullptr || shard->disk.log.empty()) return false;
  using Record = decltype(shard->disk.of(0));
  const KeptTransactions& kept = view.template tally<Shard, KeptTransactions>();
  if (view.condition(node) == Condition::up) {
    return std::any_of(kept.disputed().begin(), kept.disputed().end(),
                       [&](Transaction one) { return shard->disk.has(Record::committed, one); });
  }
  const auto& entries = shard->disk.log.entries;
  return std::any_of(entries.begin(), entries.end(), [&](const auto& entry) {
    return entry.record == Record::committed && !kept.all_hold(entry.transaction);
  });
}

template <class P, class Shard>
std::vector<Property<P>> commit_properties() {
  return {
      {"atomicity",
       "Atomicity: no shard commits a transaction that another shard aborts, and every outcome "
       "reported to a client is correct.",
       PropertyKind::always, atomicity<Shard, P>},
      {"locks_released",
       "Termination: every prepared shard eventually commits or aborts, which releases its lock.",
       PropertyKind::finally, locks_released<Shard, P>},
      {"all_answered", "Every client eventually receives a response or times out.",
       PropertyKind::finally, all_answered<P>},
  };
}
// `blocked_sentence` says since when a shard's own `blocked()` holds.
template <class P, class Shard>
std::vector<Stopwatch<P>> commit_stopwatches(std::string_view blocked_sentence) {
  return {
      {"lock_held", "Time spent holding a row lock, summed over shards.", lock_held<Shard, P>},
      {"blocked", blocked_sentence, blocked<Shard, P>},
      {"half_done",
       "Time during which a shard had committed a transaction while another shard still exposed "
       "its old value, summed over shards.",
       half_done<Shard, P>},
  };
}

}  // namespace netsplit::atomic_commit
