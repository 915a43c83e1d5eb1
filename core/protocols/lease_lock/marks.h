// What the space-time diagram points out: each lease, and what became of each late write.
#pragma once

#include <algorithm>
#include <string>

#include "core/protocols/lease_lock/messages.h"
#include "core/sim/data_views.h"

namespace netsplit::lease_lock {

// Null while the lease lasts.
inline const Event* end_of_lease(const viz::Views& views, const Event& grant) {
  for (EventIndex i = grant.index; i < std::min(views.events, views.trace->size()); ++i) {
    const Event& event = (*views.trace)[i];
    const bool ends = event.kind == EventKind::lease_end || event.kind == EventKind::crash;
    if (ends && event.node == grant.node) return &event;
  }
  return nullptr;
}

template <class P>
void add_lease_bars(const View<P>& world, viz::Views& views) {
  Token latest;
  viz::for_each_event<Granted>(
      world, views, EventKind::send, [&](const Event& grant, const Granted& m) {
        if (m.token <= latest) return;  // a repeated grant
        latest = m.token;
        const std::string holder = world.name(grant.peer);
        const Event* end = end_of_lease(views, grant);
        viz::Bar bar{grant.node,         grant.at_us, end != nullptr ? end->at_us : never_us,
                     viz::Status::plain, holder,      {}};
        if (end != nullptr && end->at_us - grant.at_us >= world.params().lease_us) {
          bar.status = viz::Status::warning;
          views.marks.push_back(
              {end->index, viz::Status::warning, views.text(phrase("lease expires")), {}});
        }
        views.bars.push_back(bar);
      });
}

template <class P>
void add_write_marks(const View<P>& world, viz::Views& views) {
  const bool checks_tokens = world.params().fencing == Fencing::token;
  if (!checks_tokens && world.params().fencing != Fencing::off) return;
  Token highest;
  NodeId newest_writer;
  viz::for_each_event<Written>(world, views, EventKind::send, [&](const Event& event, Written m) {
    if (m.token >= highest) {
      highest = m.token;
      newest_writer = event.peer;
    } else if (!checks_tokens) {
      const std::string overwritten = world.name(newest_writer);
      views.marks.push_back({event.index, viz::Status::bad,
                             views.text(phrase("stale write accepted")),
                             views.text(phrase("{}'s write arrived after its lease had ended, "
                                               "and overwrote {}'s newer write.",
                                               {world.name(event.peer), overwritten}))});
    }
  });
  viz::for_each_event<Rejected>(world, views, EventKind::send, [&](const Event& event, Rejected m) {
    views.marks.push_back(
        {event.index, viz::Status::good,
         views.text(phrase("rejected: token {} < {}", {m.token.value, m.highest.value})),
         views.text(phrase(
             "{} had seen token {}, so it rejected {}'s late write (token {}).",
             {world.name(event.node), m.highest.value, world.name(event.peer), m.token.value}))});
  });
}

}  // namespace netsplit::lease_lock
