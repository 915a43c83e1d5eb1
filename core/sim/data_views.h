// What a protocol's `views` function includes: the views themselves (core/run/data_view.h), and
// typed access to pending timers and to the messages of the run so far.
#pragma once

#include <algorithm>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "core/base/encode.h"
#include "core/run/data_view.h"
#include "core/sim/view.h"

namespace netsplit::viz {

// How far back for_each_event looks. Views are recomputed after every step.
inline constexpr EventIndex recent_events_max = 2'000;

// Likewise for the clients' operations and for the lists in nodes that grow with them.
inline constexpr std::int64_t recent_items_max = 256;

inline std::int64_t first_recent_operation(const RunView& world) {
  return std::max(world.history().first(), world.history().size() - recent_items_max);
}

template <class Item>
std::span<const Item> recent_items(const std::vector<Item>& items) {
  return std::span(items).last(std::min<std::size_t>(items.size(), recent_items_max));
}

// Calls visit(const Event&, const M&), oldest first, for each recent event of this kind (send,
// deliver or lost) whose message is an M. A view can so show what no node remembers, such as a
// rejected write. Unrecorded fields have their default values. Plots cannot use this.
template <class M, class P, class Visit>
void for_each_event(const View<P>&, const Views& views, EventKind kind, Visit visit) {
  if (views.trace == nullptr) return;
  const Trace& trace = *views.trace;
  static const std::size_t label = typename P::Message(M{}).index();
  const EventIndex first = std::max(trace.first(), views.events - recent_events_max);
  for (EventIndex i = first; i < std::min(views.events, trace.size()); ++i) {
    const Event& event = trace[i];
    if (event.kind != kind || event.label != label) continue;
    ByteReader reader(event.payload, true);
    typename P::Message message;
    if (decode(reader, message)) visit(event, *std::get_if<M>(&message));
  }
}

// Calls visit(const T&, Cell) for each of the node's pending timers of type T. The cell counts down
// to the time at which the timer is due.
template <class T, class P, class Visit>
void for_each_timer(const View<P>& world, NodeId node, Visit visit) {
  world.each_timer(node, [&](const WorldBase::TimerRecord& record, const void* content) {
    const T* timer = std::get_if<T>(static_cast<const typename P::Timer*>(content));
    if (timer == nullptr) return;
    if (record.due_us == never_us) return visit(*timer, bar(1, 1));  // in manual mode
    visit(*timer, countdown(record.due_us - world.now_us(), record.due_us - record.set_us));
  });
}

}  // namespace netsplit::viz
