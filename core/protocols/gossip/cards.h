// The cards: which node has which version, and which nodes have waited too long.
#pragma once

#include <algorithm>
#include <bit>
#include <map>
#include <string>
#include <vector>

#include "core/protocols/gossip/peer.h"
#include "core/protocols/gossip/properties.h"
#include "core/sim/data_views.h"

namespace netsplit::gossip {

inline constexpr std::int32_t pictured_nodes_max = 64;

// Well above the rounds that the strategy usually needs. Short rounds are limited by the latency,
// so a round counts as at least two seconds.
inline Time patience_us(const Params& params, std::int32_t nodes) {
  const auto log2 = static_cast<Time>(std::bit_width(static_cast<std::uint32_t>(nodes - 1)));
  const bool is_slow = params.way == Way::push || params.way == Way::pull;
  return (is_slow ? 3 * log2 + 3 : log2 + 2) * std::max(params.period_us, seconds(2));
}

// Adds a bad bar for each period in which a node lacked an overdue version.
template <class P>
void add_overdue_bars(const View<P>& world, viz::Views& views) {
  const Facts::List& published = world.facts().of("published");
  const Time patience = patience_us(world.params(), world.node_count());
  const auto add_bar = [&](NodeId node, std::int64_t held, Time to_us) {
    Time from_us = never_us;
    for (std::int64_t i = published.size() - 1; i >= 0 && published[i].key > held; --i)
      from_us = published[i].at_us + patience;
    if (from_us >= std::min(to_us, world.now_us())) return;
    const Phrase sentence = phrase("Version {} has not reached {} within {} s.",
                                   {held + 1, world.name(node), patience / seconds(1)});
    views.bars.push_back({node, from_us, to_us, viz::Status::bad, views.text(phrase("out of date")),
                          views.text(sentence)});
  };
  // A node's own messages show which version it held before a newer one arrived.
  struct Sighting {
    const Event* event;
    std::int64_t version;
  };
  std::vector<Sighting> sightings;
  const auto note = [&](const Event& event, const auto& m) {
    sightings.push_back({&event, m.known.version.value});
  };
  viz::for_each_event<News>(world, views, EventKind::send, note);
  viz::for_each_event<Ask>(world, views, EventKind::send, note);
  viz::for_each_event<News>(world, views, EventKind::deliver, note);
  std::sort(sightings.begin(), sightings.end(),
            [](const Sighting& a, const Sighting& b) { return a.event->index < b.event->index; });
  std::map<NodeId, std::int64_t> held;
  for (const auto& [event, version] : sightings) {
    const bool is_own = event->kind == EventKind::send;
    const auto known = held.find(event->node);
    if (!is_own && (known == held.end() || version <= known->second)) continue;
    if (!is_own) add_bar(event->node, known->second, event->at_us);
    held[event->node] = version;
  }
  world.template for_each<Peer>([&](NodeId id, const Peer& peer) {
    if (world.condition(id) != Condition::absent)
      add_bar(id, peer.disk.known.version.value, never_us);
  });
}

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  if (world.node_count() > pictured_nodes_max) return;
  add_overdue_bars(world, views);
  const Known wanted = newest(world);
  world.template for_each<Peer>([&](NodeId id, const Peer& peer) {
    if (world.condition(id) == Condition::absent) return;
    const std::int64_t version = peer.disk.known.version.value;
    viz::Cell cell = viz::muted(version == 0 ? "–" : "v" + std::to_string(version));
    const auto is_overdue = [&](const viz::Bar& bar) {
      return bar.node == id && bar.to_us == never_us;
    };
    if (version > 0 && !wanted.is_newer_than(peer.disk.known)) cell.status = viz::Status::good;
    if (std::any_of(views.bars.begin(), views.bars.end(), is_overdue))
      cell.status = viz::Status::bad;
    viz::CardWriter(views, id, 0).value(cell);
  });
}

}  // namespace netsplit::gossip
