// What each kind of clock promises, judged against the recorded happens-before.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "core/protocols/clocks/pairs.h"

namespace netsplit::clocks {

// Each compares the newest event with those before it, so that over a run every pair is compared.
template <class P>
Verdict lamport_condition(const View<P>& view) {
  return causes_first(
      view, [](const Stamp& a, const Stamp& b) { return a.lamport >= b.lamport; },
      [](const Stamp& a, const Stamp& b) {
        return phrase("Lamport timestamps are {} and {}", {a.lamport, b.lamport});
      });
}

template <class P>
Verdict wall_order(const View<P>& view) {
  return causes_first(
      view, [](const Stamp& a, const Stamp& b) { return a.wall_us > b.wall_us; },
      [](const Stamp& a, const Stamp& b) {
        return phrase("wall-clock timestamps are {} and {}",
                      {format_wall_clock(a.wall_us), format_wall_clock(b.wall_us)});
      });
}

template <class P>
Verdict hybrid_order(const View<P>& view) {
  return causes_first(
      view, [](const Stamp& a, const Stamp& b) { return !earlier(a.hybrid, b.hybrid); },
      [](const Stamp& a, const Stamp& b) {
        return phrase("hybrid timestamps are {} and {}", {text_of(a.hybrid), text_of(b.hybrid)});
      });
}

template <class P>
Verdict lamport_converse_fails(const View<P>& view) {
  return with_newest(
      view, not_seen(), [&](const Stamped& a, const Stamped& b) -> std::optional<Verdict> {
        if (a.cause || a.stamp->lamport >= b.stamp->lamport) return std::nullopt;
        return seen(
            phrase("{} and {} are concurrent, although their Lamport timestamps {} "
                   "and {} suggest an order.",
                   {event_of(view, a), event_of(view, b), a.stamp->lamport, b.stamp->lamport}));
      });
}

// Whether the vector counts the event itself and what its links have counted, and nothing else.
inline bool counts_its_past(NodeId node, std::int64_t number, const Stamp& stamp,
                            const Chains::Links& links) {
  for (std::size_t i = 0; i < stamp.vector.size(); ++i) {
    std::int64_t count = 0;
    for (const Stamp* link : links) count = std::max(count, link->vector[i]);
    if (i == static_cast<std::size_t>(node.value) && ++count != number) return false;
    if (stamp.vector[i] != count) return false;
  }
  return true;
}

template <class P>
Verdict vector_exact(const View<P>& view) {
  if (all_links_fit(view, counts_its_past)) return holds();
  return with_newest(
      view, holds(), [&](const Stamped& a, const Stamped& b) -> std::optional<Verdict> {
        if (at_most(a.stamp->vector, b.stamp->vector) == a.cause &&
            !at_most(b.stamp->vector, a.stamp->vector)) {
          return std::nullopt;
        }
        return violated(a.cause ? phrase("{} happens before {}, but their vector timestamps are "
                                         "{} and {}.",
                                         {event_of(view, a), event_of(view, b),
                                          text_of(a.stamp->vector), text_of(b.stamp->vector)})
                                : phrase("{} and {} are concurrent, but their vector timestamps "
                                         "{} and {} are ordered.",
                                         {event_of(view, a), event_of(view, b),
                                          text_of(a.stamp->vector), text_of(b.stamp->vector)}));
      });
}

template <class P>
Verdict concurrent_seen(const View<P>& view) {
  return with_newest(
      view, not_seen(), [&](const Stamped& a, const Stamped& b) -> std::optional<Verdict> {
        if (a.cause || at_most(a.stamp->vector, b.stamp->vector) ||
            at_most(b.stamp->vector, a.stamp->vector)) {
          return std::nullopt;
        }
        return seen(
            phrase("{} and {} are concurrent: their vector timestamps {} and {} are incomparable.",
                   {event_of(view, a), event_of(view, b), text_of(a.stamp->vector),
                    text_of(b.stamp->vector)}));
      });
}

// The furthest that the latest hybrid time of a process was ahead of its wall clock.
template <class P>
std::int64_t hybrid_ahead_us(const View<P>& view) {
  Time most_us = 0;
  view.template for_each<Process>([&](NodeId, const Process& process) {
    if (process.disk.given.value.empty()) return;
    const Stamp& stamp = process.disk.given.value.back();
    most_us = std::max(most_us, stamp.hybrid.wall_us - stamp.wall_us);
  });
  return most_us;
}

template <class P>
Verdict hybrid_distance(const View<P>& view) {
  Verdict verdict = holds();
  view.template for_each_changed<Process>([&](NodeId id, const Process& process) {
    if (process.disk.given.value.empty()) return;
    const Stamp& stamp = process.disk.given.value.back();
    const Time ahead_us = stamp.hybrid.wall_us - stamp.wall_us;
    if (ahead_us <= view.params().skew_limit_us) return;
    verdict = violated(phrase("A hybrid timestamp of {} is {} ahead of its wall clock.",
                              {view.name(id), format_time_for_people(ahead_us)}),
                       {id});
  });
  return verdict;
}

// Of every two events of which the later one shows an earlier wall-clock time, those that are
// wrong(earlier, later).
template <class P, class Wrong>
Verdict count_pairs(const View<P>& view, Phrase (*describe)(std::uint64_t count), Wrong wrong) {
  const Trace& trace = view.trace();
  std::vector<EventIndex> events;
  std::vector<Time> latest_us;  // that any wall clock had shown by then
  for (EventIndex at = trace.first(); at < trace.size(); ++at) {
    if (!is_stamped(trace[at])) continue;
    const Time wall_us = trace[at].wall_us;
    latest_us.push_back(events.empty() ? wall_us : std::max(latest_us.back(), wall_us));
    events.push_back(at);
  }
  std::int64_t count = 0;
  Verdict first;
  for (std::size_t later = events.size(); later-- > 0;) {
    const Event& b = trace[events[later]];
    for (std::size_t i = later; i-- > 0 && latest_us[i] > b.wall_us;) {
      const Event& a = trace[events[i]];
      if (a.wall_us <= b.wall_us || !wrong(a, b)) continue;
      ++count;
      first.events = {a.index, b.index};
      first.nodes = {a.node, b.node};
    }
  }
  Verdict counted = measured(count, 0, describe(static_cast<std::uint64_t>(count)));
  counted.events = first.events;
  counted.nodes = first.nodes;
  return counted;
}

// How many pairs the wall clocks put in the wrong order, counted at the end.
template <class P>
Verdict wrong_causes(const View<P>& view) {
  const auto describe = [](std::uint64_t count) {
    return plural(count, "Wall-clock timestamps put {} cause-and-effect pair in the wrong order.",
                  "Wall-clock timestamps put {} cause-and-effect pairs in the wrong order.");
  };
  return count_pairs(view, describe, [&](const Event& a, const Event& b) {
    return view.trace().happened_before(a.index, b.index);
  });
}

template <class P>
Verdict wrong_pairs(const View<P>& view) {
  const auto describe = [](std::uint64_t count) {
    return plural(count, "Wall-clock timestamps put {} pair of events in the wrong order.",
                  "Wall-clock timestamps put {} pairs of events in the wrong order.");
  };
  return count_pairs(view, describe,
                     [](const Event& a, const Event& b) { return a.at_us < b.at_us; });
}

template <class P>
Verdict clock_error(const View<P>& view) {
  NodeId worst{0};
  const auto error_of = [&](NodeId id) {
    const Time error_us = view.wall(id) - view.now_us();
    return error_us < 0 ? -error_us : error_us;
  };
  for (std::int32_t i = 1; i < view.node_count(); ++i) {
    if (error_of(NodeId{i}) > error_of(worst)) worst = NodeId{i};
  }
  const Time error_us = error_of(worst);
  const bool ahead = view.wall(worst) > view.now_us();
  const Time limit_us = view.params().skew_limit_us;
  if (error_us == 0) return measured(0, limit_us, phrase("All wall clocks show true time."));
  return measured(error_us, limit_us,
                  ahead ? phrase("The wall clock of {} is {} ahead of true time.",
                                 {view.name(worst), format_time_for_people(error_us)})
                        : phrase("The wall clock of {} is {} behind true time.",
                                 {view.name(worst), format_time_for_people(error_us)}));
}

template <class P>
Verdict skew(const View<P>& view) {
  NodeId low{0};
  NodeId high{0};
  for (std::int32_t i = 1; i < view.node_count(); ++i) {
    if (view.wall(NodeId{i}) < view.wall(low)) low = NodeId{i};
    if (view.wall(NodeId{i}) > view.wall(high)) high = NodeId{i};
  }
  const Time apart_us = view.wall(high) - view.wall(low);
  if (apart_us == 0)
    return measured(0, view.params().skew_limit_us, phrase("All wall clocks agree."));
  return measured(apart_us, view.params().skew_limit_us,
                  phrase("The wall clocks of {} and {} are {} apart; the limit is {}.",
                         {view.name(low), view.name(high), format_time_for_people(apart_us),
                          format_time_for_people(view.params().skew_limit_us)}));
}

}  // namespace netsplit::clocks
