// What it costs, and whether all have the same.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "core/protocols/replica_fanout/origin.h"
#include "core/protocols/replica_fanout/outbox.h"
#include "core/protocols/replica_fanout/replica.h"
#include "core/sim/view.h"

namespace netsplit::replica_fanout {

// For ten updates a second: two and a half dollars an hour for a hundred thousand.
inline constexpr std::int64_t cost_limit_nanocents = 25'000'000;

template <class P>
Time cpu_time(const View<P>& view) {
  const auto cpu_us = [](const auto& node) { return node.disk.cpu_us; };
  return view.template sum<Origin>(cpu_us) + view.template sum<Replica>(cpu_us);
}

template <class P>
std::int64_t cost_per_hour(const View<P>& view) {
  const Time now_us = view.now_us();
  if (now_us == 0) return 0;
  const auto transport = static_cast<std::int64_t>(view.counters().nanocents);
  // Milliseconds: a product of nanocents and microseconds would not fit.
  return (transport + cpu_time(view) * nanocents_per_cpu_us) / 1'000 * (hours(1) / 1'000) /
         std::max<Time>(1, now_us / 1'000) * 1'000;
}

template <class P>
Verdict cheap(const View<P>& view) {
  const std::int64_t cost = cost_per_hour(view);
  return measured(
      cost, cost_limit_nanocents,
      phrase("At this rate, an hour costs {} thousandths of a cent.", {cost / 1'000'000}));
}

// fault(replica, its log, the origin's) is the end of a sentence, or "".
template <class P, class Fault>
Verdict every_replica(const View<P>& view, Fault fault) {
  Verdict verdict = holds();
  view.template for_each<Origin>([&](NodeId, const Origin& origin) {
    view.template for_each<Replica>([&](NodeId id, const Replica& replica) {
      const Phrase why = fault(id, replica.disk.log, origin.disk.log);
      if (!why.empty() && verdict.holds) verdict = violated(why, {id});
    });
  });
  return verdict;
}

using Texts = std::vector<std::string>;

// Whether a replica has taken in anything since it was asked last that is not so at some origin.
// Logs only grow.
template <class P>
bool has_strayed(const View<P>& view) {
  auto& checked = view.template notes<std::map<NodeId, std::size_t>>();  // updates of each replica
  bool found = false;
  view.template for_each_changed<Replica>([&](NodeId id, const Replica& replica) {
    const Texts& log = replica.disk.log;
    std::size_t& from = checked[id];
    if (from == log.size()) return;
    view.template for_each<Origin>([&](NodeId, const Origin& origin) {
      const Texts& all = origin.disk.log;
      found |= log.size() > all.size() ||
               !std::equal(log.begin() + static_cast<std::ptrdiff_t>(from), log.end(),
                           all.begin() + static_cast<std::ptrdiff_t>(from));
    });
    from = log.size();
  });
  return found;
}

template <class P>
Verdict same_stream(const View<P>& view) {
  if (!has_strayed(view)) return holds();
  return every_replica(view, [&](NodeId id, const Texts& log, const Texts& all) -> Phrase {
    for (std::size_t i = 0; i < log.size(); ++i) {
      if (i < all.size() && log[i] == all[i]) continue;
      return phrase("Update {} in the log of {} does not match the origin's log: {}.",
                    {i + 1, view.name(id), log[i]});
    }
    return {};
  });
}

template <class P>
Verdict converged(const View<P>& view) {
  return every_replica(view, [&](NodeId id, const Texts& log, const Texts& all) -> Phrase {
    const Condition condition = view.condition(id);
    const bool gone = condition == Condition::down || condition == Condition::absent;
    if (gone || log.size() == all.size()) return {};
    return phrase("{} has {} of {} updates.", {view.name(id), log.size(), all.size()});
  });
}

}  // namespace netsplit::replica_fanout
