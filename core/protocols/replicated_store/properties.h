// What becomes of posts and likes, and how old answers are.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "core/protocols/replicated_store/client.h"
#include "core/protocols/replicated_store/replica.h"
#include "core/sim/oracles.h"
#include "core/sim/stale_reads.h"
#include "core/sim/view.h"

namespace netsplit::replicated_store {

// Posts that were stored for certain, and that nobody can have deleted since, with their writers.
template <class P>
std::map<std::int64_t, NodeId> stored_posts(const View<P>& view) {
  std::map<std::int64_t, Time> deleted_until;  // for ever where nobody knows
  each_operation(view, "remove", [&](const OperationRecord& one) {
    if (one.outcome == Outcome::failed) return;
    Time& until_us = deleted_until.try_emplace(one.operation.argument, -1).first->second;
    until_us = std::max(until_us, one.outcome == Outcome::ok ? one.completed_us : never_us);
  });
  std::map<std::int64_t, NodeId> posts;
  each_operation(view, "add", [&](const OperationRecord& one) {
    const auto deleted = deleted_until.find(one.operation.argument);
    const bool stays = deleted == deleted_until.end() || deleted->second < one.invoked_us;
    if (stays && one.outcome == Outcome::ok) posts.emplace(one.operation.argument, one.client);
  });
  return posts;
}

// Always: a post whose writer was told that it is stored is on some replica until it is deleted.
template <class P>
Verdict no_lost_write(const View<P>& view) {
  // A replica that has the post, of each that is stored: the rest need not be looked at.
  auto& holders = view.template notes<std::map<std::int64_t, NodeId>>();
  if (!view.operations_changed()) {
    bool lost = false;
    view.template for_each_changed<Replica>([&](NodeId id, const Replica& one) {
      const std::set<std::int64_t> shown = one.disk.state.shown();
      for (const auto& [post, holder] : holders) lost |= holder == id && !shown.contains(post);
    });
    if (!lost) return holds();
  }
  const std::map<std::int64_t, NodeId> stored = stored_posts(view);
  std::set<std::int64_t> shown;
  holders.clear();
  if (!stored.empty())
    view.template for_each<Replica>([&](NodeId id, const Replica& one) {
      for (const std::int64_t post : one.disk.state.shown())
        if (shown.insert(post).second && stored.contains(post)) holders[post] = id;
    });
  for (const auto& [post, writer] : stored)
    if (!shown.contains(post))
      return violated(phrase("{}'s {} was acknowledged, but no replica has it.",
                             {view.name(writer), phrase("post {}", {post})}),
                      {writer});
  return holds();
}

// Finally: what was seen and deleted is nowhere.
template <class P>
Verdict deleted_stays(const View<P>& view) {
  Verdict verdict = holds();
  each_operation(view, "remove", [&](const OperationRecord& removal) {
    const std::int64_t post = removal.operation.argument;
    std::int64_t added = 0;
    each_operation(view, "add",
                   [&](const OperationRecord& one) { added += one.operation.argument == post; });
    if (removal.outcome != Outcome::ok || removal.result == 0 || added != 1) return;
    view.template for_each<Replica>([&](NodeId id, const Replica& one) {
      if (!verdict.holds || !one.disk.state.shown().contains(post)) return;
      verdict = violated(phrase("{} still has post {}, which {} saw and deleted.",
                                {view.name(id), post, view.name(removal.client)}),
                         {id, removal.client}, {removal.invoked_event, removal.completed_event});
    });
  });
  return verdict;
}

// Finally: each replica counts the likes that were given.
template <class P>
Verdict likes_counted(const View<P>& view) {
  std::int64_t low = 0, high = 0;  // what is unknown may count or not
  each_operation(view, "like", [&](const OperationRecord& one) {
    const std::int64_t change = one.outcome == Outcome::failed ? 0 : one.operation.argument;
    if (one.outcome == Outcome::ok || change < 0) low += change;
    if (one.outcome == Outcome::ok || change > 0) high += change;
  });
  Verdict verdict = holds();
  view.template for_each<Replica>([&](NodeId id, const Replica& one) {
    std::int64_t likes = one.disk.state.likes.value();
    for (const Version<Feed>& version : one.disk.state.versions)
      likes = std::max(likes, version.value.likes);
    if (!verdict.holds || (likes >= low && likes <= high)) return;
    verdict = violated(
        low == high
            ? phrase("The like count at {} is {} instead of {}.", {view.name(id), likes, low})
            : phrase("The like count at {} is {}, but it should be between {} and {}.",
                     {view.name(id), likes, low, high}),
        {id});
  });
  return verdict;
}

// Finally: all replicas have the same.
template <class P>
Verdict converged(const View<P>& view) {
  if (all_alike<Replica>(
          view, [](const Replica& one) -> auto& { return one.disk.state; }))
    return holds();
  return of_every_two<Replica>(
      view, [&](NodeId a, NodeId b, const Replica& one, const Replica& other) -> Phrase {
        if (one.disk.state == other.disk.state) return {};
        return phrase("{} and {} hold different data.", {view.name(a), view.name(b)});
      });
}

template <class P>
std::int64_t stale_looks(const View<P>& view) {
  std::int64_t count = 0;
  each_operation(view, "contains", [&](const OperationRecord& look) {
    bool stored = false, deleted = false;
    const std::int64_t post = look.operation.argument;
    each_operation(view, "add", [&](const OperationRecord& one) {
      stored |= one.operation.argument == post && one.outcome == Outcome::ok &&
                one.completed_us < look.invoked_us;
    });
    each_operation(view, "remove", [&](const OperationRecord& one) {
      deleted |= one.operation.argument == post && one.invoked_us < look.completed_us;
    });
    count += look.outcome == Outcome::ok && look.result == 0 && stored && !deleted;
  });
  return count;
}

template <class P>
std::int64_t siblings(const View<P>& view) {
  std::size_t most = 0;
  view.template for_each<Replica>(
      [&](NodeId, const Replica& one) { most = std::max(most, one.disk.state.versions.size()); });
  return static_cast<std::int64_t>(most);
}

template <class P>
bool behind(const View<P>& view, NodeId node) {
  const Replica* one = view.template as<Replica>(node);
  if (one == nullptr) return false;
  const std::set<std::int64_t> shown = one->disk.state.shown();
  for (const auto& [post, writer] : view.once(stored_posts<P>))
    if (!shown.contains(post)) return true;
  return false;
}

}  // namespace netsplit::replicated_store
