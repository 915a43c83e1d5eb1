// What consensus promises here, and what only commit does.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/group_transfer/client.h"
#include "core/protocols/group_transfer/replica.h"
#include "core/sim/oracles.h"
#include "core/sim/view.h"

namespace netsplit::group_transfer {

// The replicas in order; the first half are the first group.
template <class P>
std::vector<std::pair<NodeId, const Replica*>> replicas(const View<P>& view) {
  std::vector<std::pair<NodeId, const Replica*>> all;
  view.template for_each<Replica>(
      [&](NodeId id, const Replica& one) { all.emplace_back(id, &one); });
  return all;
}

// Whether a replica may have committed another entry than one of its group. Logs only grow.
template <class P>
bool commits_differ(const View<P>& view) {
  struct Known {
    NodeId second = nobody;  // where the second group begins
    std::map<NodeId, LogIndex> read;
    std::map<std::pair<bool, LogIndex>, Entry> committed;  // by group and index
    bool differ = false;
  };
  return view.template suspects<Known>([&](Known& known) {
    view.template for_each_changed<Replica>([&](NodeId id, const Replica& one) {
      if (known.second == nobody) {
        const auto all = replicas(view);
        known.second = all[all.size() / 2].first;
      }
      for (LogIndex& at = known.read[id]; at < std::min(one.commit, one.disk.log.last());) {
        at = at.next();
        const Entry& entry = one.disk.log[at];
        known.differ |=
            !(known.committed.try_emplace({id < known.second, at}, entry).first->second == entry);
      }
    });
    return known.differ;
  });
}

// Always: the replicas of a group agree on what is committed: consensus.
template <class P>
Verdict agreement(const View<P>& view) {
  if (!commits_differ(view)) return holds();
  const auto all = replicas(view);
  const std::size_t half = all.size() / 2;
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (std::size_t j = i + 1; j < (i < half ? half : all.size()); ++j) {
      const Replica& one = *all[i].second;
      const Replica& other = *all[j].second;
      const LogIndex at =
          first_difference(one.disk.log, other.disk.log, std::min(one.commit, other.commit));
      if (at != LogIndex{})
        return violated(phrase("{} and {} have committed different entries at index {}.",
                               {view.name(all[i].first), view.name(all[j].first), at.value}),
                        {all[i].first, all[j].first});
    }
  }
  return holds();
}

// What the groups have agreed on of a transfer, for good: `node` leads the group. Null when nothing
// is known of the kind.
inline const EstablishedFact* agreed(const Facts& facts, std::string_view name, Transfer transfer) {
  const Facts::List& list = facts.of(name);
  const std::int64_t at = facts.before(name, transfer);
  return at < list.size() && list[at].key == transfer ? &list[at] : nullptr;
}

// Whether a group or an answer may tell another outcome of a transfer than was known.
template <class P>
bool outcomes_differ(const View<P>& view) {
  struct Known {
    std::map<NodeId, Transfer> before_first;
    std::map<Transfer, bool> done;
    bool differ = false;
  };
  return view.template suspects<Known>([&](Known& known) {
    if (known.before_first.empty()) known.before_first = numbers_of_clients<Client>(view);
    const auto add = [&](Transfer transfer, bool done) {
      known.differ |= known.done.try_emplace(transfer, done).first->second != done;
    };
    view.for_each_new_fact("done", [&](const Fact& fact) { add(fact.key, true); });
    view.for_each_new_fact("refused", [&](const Fact& fact) { add(fact.key, false); });
    view.for_each_changed_operation([&](const OperationRecord& told) {
      if (told.outcome == Outcome::ok || told.outcome == Outcome::failed)
        add(known.before_first[told.client] + told.number, told.outcome == Outcome::ok);
    });
    return known.differ;
  });
}

// Always: no transfer is done in one group and refused in the other, or otherwise than its client
// was told.
template <class P>
Verdict atomicity(const View<P>& view) {
  if (!outcomes_differ(view)) return holds();
  const Facts::List& refused = view.facts().of("refused");
  for (std::int64_t i = 0; i < refused.size(); ++i) {
    const EstablishedFact* one = agreed(view.facts(), "done", refused[i].key);
    if (one == nullptr) continue;
    return violated(
        phrase("The group of {} applied {}'s transfer {}, but the group of {} rejected it.",
               {view.name(one->node), client_name_of<Client>(view, one->key),
                operation_of(one->key), view.name(refused[i].node)}),
        {one->node, refused[i].node});
  }
  std::map<NodeId, Transfer> before_first = numbers_of_clients<Client>(view);
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& told = view.history()[i];
    if (told.outcome != Outcome::ok && told.outcome != Outcome::failed) continue;
    const bool ok = told.outcome == Outcome::ok;
    const EstablishedFact* against =
        agreed(view.facts(), ok ? "refused" : "done", before_first[told.client] + told.number);
    if (against == nullptr) continue;
    return violated(
        ok ? phrase("{}'s transfer was acknowledged, but the group of {} rejected it.",
                    {view.name(told.client), view.name(against->node)})
           : phrase("{}'s transfer was reported as rejected, but the group of {} applied it.",
                    {view.name(told.client), view.name(against->node)}),
        {told.client, against->node}, {told.completed_event});
  }
  return holds();
}

// Finally: what is in both accounts is what was in them at first.
template <class P>
Verdict conserved(const View<P>& view) {
  const auto all = replicas(view);
  if (all.size() < 2) return holds();
  const Facts::List& done = view.facts().of("done");
  const NodeId first = all.front().first;
  const NodeId second = all[all.size() / 2].first;
  std::int64_t one = opening_balance, other = opening_balance;
  for (std::int64_t i = 0; i < done.size(); ++i)
    (done[i].node == first ? one : other) += done[i].value;
  if (one + other == 2 * opening_balance) return holds();
  return violated(
      phrase("The balances are {} at {} and {} at {}, which add up to {} instead of {}.",
             {one, view.name(first), other, view.name(second), one + other, 2 * opening_balance}),
      {first, second});
}

// The replicas in order, which no step changes.
struct Members {
  std::vector<NodeId> all;

  template <class P>
  bool count(const View<P>&, NodeId id, const Replica&) {
    if (all.empty() || all.back() < id) all.push_back(id);
    return false;
  }
};

template <class P>
bool locked(const View<P>& view, NodeId node) {
  const Replica* own = view.template as<Replica>(node);
  if (own == nullptr || !own->is_locked()) return false;
  const std::vector<NodeId>& all = view.template tally<Replica, Members>().all;
  return node == all.front() || node == all[all.size() / 2];
}

// Finally: no account is locked.
template <class P>
Verdict locks_released(const View<P>& view) {
  for (const auto& [id, one] : replicas(view)) {
    if (!locked(view, id)) continue;
    const Transfer transfer = one->disk.log[one->disk.log.last()].transfer;
    return violated(
        phrase("{} still holds its account's lock for {}'s transfer {}.",
               {view.name(id), client_name_of<Client>(view, transfer), operation_of(transfer)}),
        {id});
  }
  return holds();
}

}  // namespace netsplit::group_transfer
