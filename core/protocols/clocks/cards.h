// The cards: each process's clock, and its latest event. With the optional view "neighbours", a
// card instead relates that event to the latest event of the process before it.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "core/protocols/clocks/views.h"
#include "core/protocols/parts/cards.h"

namespace netsplit::clocks {

// Vector clocks are exact, so they tell the true order whichever kind of clock is shown.
inline void add_order(const std::string& other_name, const Stamp& other, const Stamp& own,
                      StampKind kind, viz::CardWriter& card) {
  if (!is_out_of_order(other, own, StampKind::vector))
    return card.item(phrase("After {}", {other_name}));
  if (!is_out_of_order(own, other, StampKind::vector))
    return card.item(phrase("Before {}", {other_name}));
  if (kind == StampKind::vector || own.lamport == other.lamport)
    return card.item(phrase("Concurrent with {}", {other_name}), viz::Status::good);
  const auto [low, high] = std::minmax(own.lamport, other.lamport);
  card.item(phrase("{} < {}, yet unrelated", {low, high}), viz::Status::bad);
}

// `is_exact` asks for milliseconds. Requires: the stamps and their marks have been added.
template <class P>
void add_latest_event(const View<P>& world, NodeId id, const Stamp& stamp, StampKind kind,
                      bool is_exact, const viz::Views& views, viz::CardWriter& card) {
  const Trace& trace = world.trace();
  const auto latest =
      std::find_if(views.stamps.rbegin(), views.stamps.rend(),
                   [&](const viz::Stamp& one) { return trace[one.event].node == id; });
  if (latest == views.stamps.rend()) return;
  const std::string wall_text =
      is_exact ? short_time(stamp.wall_us) : time_in_tenths(stamp.wall_us);
  const Phrase time = kind == StampKind::wall     ? wall_text
                      : kind == StampKind::vector ? text_of(stamp.vector)
                      : kind == StampKind::hybrid ? hybrid_text(stamp.hybrid)
                                                  : std::to_string(stamp.lamport);
  if (trace[latest->event].kind != EventKind::deliver) {
    bool has_sent = false;
    viz::for_each_event<News>(world, views, EventKind::send, [&](const Event& event, const News&) {
      has_sent = has_sent || event.step == trace[latest->event].step;
    });
    return card.item(has_sent ? phrase("Sent at {}", {time}) : phrase("Event at {}", {time}));
  }
  card.item(phrase("Received at {}", {time}));
  for (const viz::Mark& mark : views.marks) {
    if (mark.event != latest->event || mark.status == viz::Status::plain) continue;
    card.item(mark.status == viz::Status::bad ? phrase("Before it was sent")
                                              : phrase("After it was sent"),
              mark.status);
  }
}

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  const std::vector<StampKind> kinds = chosen_kinds(views);
  const StampKind kind = kinds.empty() ? StampKind::wall : kinds.front();
  const bool has_order = wants_picture(views, "neighbours");
  const bool has_offset = kind == StampKind::wall && wants_picture(views, "clock_offsets");
  std::string previous_name;
  const Stamp* previous = nullptr;
  world.template for_each<Process>([&](NodeId id, const Process& process) {
    viz::CardWriter card(views, id, (kind == StampKind::wall && !has_offset) || has_order ? 2 : 3);
    const Stamp now{process.disk.lamport, process.disk.vector, process.disk.hybrid, 0};
    card.value(kind == StampKind::wall
                   ? viz::clock(world.wall(id), viz::real_time_ppm + world.wall_drift_ppm(id))
                   : cell_of(now, kind));
    if (kind == StampKind::vector) card.note(phrase("Vector clock"));
    if (kind == StampKind::lamport) card.note(phrase("Lamport clock"));
    if (kind == StampKind::hybrid) card.note(phrase("Wall clock {}", {short_time(world.wall(id))}));
    if (has_offset) {
      card.item(phrase("Offset"),
                viz::offset(world.wall(id) - world.now_us(), world.wall_drift_ppm(id)));
    }
    const std::vector<Stamp>& given = process.disk.given.value;
    if (!given.empty() && has_order && previous != nullptr)
      add_order(previous_name, *previous, given.back(), kind, card);
    else if (!given.empty() && views.trace != nullptr)
      add_latest_event(world, id, given.back(), kind, has_offset, views, card);
    previous_name = world.name(id);
    previous = given.empty() ? nullptr : &given.back();
  });
}

}  // namespace netsplit::clocks
