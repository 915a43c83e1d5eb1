// What the window shows: the processes' logical clocks, in a table and at their events. A scenario
// chooses among "vector", "lamport", "hybrid" and "wall_stamps"; the diagram shows the first of
// these.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "core/protocols/clocks/pairs.h"
#include "core/protocols/parts/notable_cases.h"
#include "core/sim/data_views.h"

namespace netsplit::clocks {

enum class StampKind : std::uint8_t { vector, lamport, hybrid, wall };

// Seconds and milliseconds: "7.398".
inline std::string short_time(Time wall_us) {
  const std::string time = format_wall_clock(wall_us);
  const std::size_t seconds_at = time.rfind(':') + 1;
  return time.substr(seconds_at + (time[seconds_at] == '0' ? 1 : 0));
}

inline std::string hybrid_text(const Hybrid& time) {
  return short_time(time.wall_us) + "+" + std::to_string(time.count);
}

inline viz::Cell cell_of(const Stamp& stamp, StampKind kind) {
  if (kind == StampKind::vector) return viz::vector(stamp.vector);
  if (kind == StampKind::lamport) return viz::number(stamp.lamport);
  if (kind == StampKind::hybrid) return hybrid_text(stamp.hybrid);
  viz::Cell cell = short_time(stamp.wall_us);
  cell.value = stamp.wall_us;  // by which the window compares two events
  return cell;
}

// Whether the stamp of a receive fails to come after the stamp of its send.
inline bool is_out_of_order(const Stamp& sent, const Stamp& received, StampKind kind) {
  if (kind == StampKind::lamport) return received.lamport <= sent.lamport;
  if (kind == StampKind::hybrid) return !earlier(sent.hybrid, received.hybrid);
  if (kind == StampKind::wall) return received.wall_us < sent.wall_us;
  return !at_most(sent.vector, received.vector);
}

// "10:00:22.8"
inline std::string time_in_tenths(Time wall_us) {
  const std::string time = format_wall_clock(wall_us);
  return time.substr(0, time.size() - 2);
}

inline Phrase rough_duration(Time duration_us) {
  if (duration_us < seconds(1)) return phrase("{} ms", {(duration_us + 999) / 1'000});
  const Time tenths = (duration_us + 50'000) / 100'000;
  return phrase("{}.{} s", {tenths / 10, tenths % 10});
}

// Marks a receive that is not stamped after its send, and a Lamport clock that orders a message
// which the wall clocks get wrong.
template <class P>
void mark_receive(const View<P>& world, const Event& event, const Stamp& sent,
                  const Stamp& received, StampKind kind, viz::Views& views) {
  const std::string from = world.name(event.peer);
  const std::string to = world.name(event.node);
  const bool is_wrong = is_out_of_order(sent, received, kind);
  if (is_wrong && kind == StampKind::wall) {
    const Phrase early = rough_duration(sent.wall_us - received.wall_us);
    const bool is_close = sent.wall_us - received.wall_us < milliseconds(100);
    const std::string time =
        is_close ? format_wall_clock(sent.wall_us) : time_in_tenths(sent.wall_us);
    views.marks.push_back(
        {event.cause, viz::Status::plain, views.text(phrase("sent at {}", {time})), {}});
    views.marks.push_back(
        {event.index, viz::Status::bad, views.text(phrase("received before it was sent")),
         views.text(phrase("By the wall clocks, {} received a message {} before {} sent it.",
                           {to, early, from}))});
  } else if (is_wrong) {
    views.marks.push_back(
        {event.index, viz::Status::bad, views.text(phrase("not after its send")),
         views.text(phrase(
             "{} received a message from {}, but its timestamp is not later than that of the send.",
             {to, from}))});
  } else if (kind == StampKind::lamport && received.wall_us < sent.wall_us) {
    views.marks.push_back(
        {event.index, viz::Status::good,
         views.text(phrase("in order: {} < {}", {sent.lamport, received.lamport})),
         views.text(phrase(
             "{} advanced its counter past the message's {}, so the receive comes after the send.",
             {to, sent.lamport}))});
  }
}

// Marks an event that is not stamped after the previous event of its process, and a logical clock
// that has survived a restart.
template <class P>
void mark_succession(const View<P>& world, const Event& event, const Stamp& before,
                     const Stamp& stamp, StampKind kind, viz::Views& views) {
  const std::string name = world.name(event.node);
  const Trace& trace = world.trace();
  if (is_out_of_order(before, stamp, kind)) {
    const Phrase sentence =
        kind == StampKind::wall
            ? phrase("By its wall clock, an event of {} comes before the event that it follows.",
                     {name})
            : phrase("{} lost its clock in the crash, so a new event seems older than its past.",
                     {name});
    views.marks.push_back({event.index, viz::Status::bad, views.text(phrase("the clock went back")),
                           views.text(sentence)});
  } else if (kind != StampKind::wall && event.previous >= trace.first() &&
             trace[event.previous].kind == EventKind::restart) {
    views.marks.push_back(
        {event.index, viz::Status::good, views.text(phrase("the clock continues")),
         views.text(
             phrase("{} read its clock from disk after the crash, and kept counting.", {name}))});
  }
}

// Stamps the recent events.
template <class P>
void add_stamps(const View<P>& world, StampKind kind, viz::Views& views) {
  constexpr std::size_t stamps_max = 200;
  const Trace& trace = world.trace();
  std::vector<std::size_t> later(static_cast<std::size_t>(world.node_count()));
  std::vector<Stamped> events;  // the latest first; see stamped_events for the pairing
  for (EventIndex at = trace.size() - 1; at >= trace.first() && events.size() < stamps_max; --at) {
    if (!is_stamped(trace[at])) continue;
    const auto& given = world.template as<Process>(trace[at].node)->disk.given.value;
    const std::size_t place = ++later[static_cast<std::size_t>(trace[at].node.value)];
    if (place <= given.size()) events.push_back({at, trace[at].node, &given[given.size() - place]});
  }
  const auto stamp_before = [&](EventIndex at) -> const Stamp* {
    const EventIndex stamped = stamped_at(trace, at);
    const auto found = std::partition_point(
        events.begin(), events.end(), [&](const Stamped& one) { return one.event > stamped; });
    return found == events.end() || found->event != stamped ? nullptr : found->stamp;
  };
  for (auto one = events.rbegin(); one != events.rend(); ++one) {
    const Event& event = trace[one->event];
    const Stamp* sent = event.kind == EventKind::deliver ? stamp_before(event.cause) : nullptr;
    const bool wrong = sent != nullptr && is_out_of_order(*sent, *one->stamp, kind);
    const viz::Cell cell = cell_of(*one->stamp, kind);
    views.stamps.push_back({one->event, wrong ? viz::bad(cell) : cell});
    if (sent != nullptr) mark_receive(world, event, *sent, *one->stamp, kind, views);
    if (const Stamp* before = stamp_before(event.previous); before != nullptr && !wrong)
      mark_succession(world, event, *before, *one->stamp, kind, views);
  }
}

inline constexpr std::array stamp_view_names{"vector", "lamport", "hybrid", "wall_stamps"};

// The kinds of clock that the scenario has chosen, or else vector clocks. The cards and the stamps
// of the events show the first kind.
inline std::vector<StampKind> chosen_kinds(viz::Views& views) {
  std::vector<StampKind> kinds;
  for (std::size_t i = 0; i < stamp_view_names.size(); ++i) {
    if (views.wants(stamp_view_names[i]) && (kinds.empty() || !views.chosen.empty()))
      kinds.push_back(static_cast<StampKind>(i));
  }
  return kinds;
}

template <class P>
void add_clock_table(const View<P>& world, StampKind kind, viz::Views& views) {
  constexpr std::array titles{"Vector clocks", "Lamport clocks", "Hybrid logical clocks",
                              "Wall-clock timestamps"};
  viz::DataView& table = views.table(titles[static_cast<std::size_t>(kind)]);
  world.template for_each<Process>([&](NodeId id, const Process& process) {
    const auto& given = process.disk.given.value;
    if (!given.empty()) table.row(id, {cell_of(given.back(), kind)});
  });
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  for (const char* clock : {"disk.lamport", "disk.vector", "disk.hybrid"})
    views.saved_only_if(world.params().durable, "process", clock);
  views.own_logical_clocks = true;
  const std::vector<StampKind> kinds = chosen_kinds(views);
  if (!kinds.empty() && views.trace != nullptr) add_stamps(world, kinds.front(), views);
  for (const StampKind kind : kinds) {
    // A playground about wall clocks has clock faces in place of the cards.
    const bool may_have_faces = kind == StampKind::wall && !wants_picture(views, "cards");
    if (kind != kinds.front() || may_have_faces) add_clock_table(world, kind, views);
  }
}

}  // namespace netsplit::clocks
