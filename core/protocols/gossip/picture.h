// The playground's picture: which node has which version, and which nodes have waited too long.
#pragma once

#include <algorithm>
#include <bit>
#include <map>
#include <string>
#include <vector>

#include "core/protocols/gossip/peer.h"
#include "core/protocols/gossip/properties.h"
#include "core/protocols/parts/link_view.h"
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

// Moves the nodes to which no path of links leads from `source` to the end, and outlines them.
inline void group_cut_off(const RunView& world, NodeId source, viz::Views& views,
                          viz::DataView& view) {
  const LinkView links(world);
  std::vector<NodeId> reached{source};
  const auto is_reached = [&](const viz::Row& row) {
    return std::find(reached.begin(), reached.end(), row.node) != reached.end();
  };
  for (std::size_t next = 0; next < reached.size(); ++next) {
    for (const viz::Row& row : view.rows)
      if (!is_reached(row) && links.connects(reached[next], row.node)) reached.push_back(row.node);
  }
  const auto first = std::stable_partition(view.rows.begin(), view.rows.end(), is_reached);
  if (first == view.rows.end()) return;
  viz::Group& apart = view.groups.emplace_back();
  apart.label = views.text(phrase("cut off from {}", {world.name(source)}));
  apart.status = viz::Status::warning;
  for (auto row = first; row != view.rows.end(); ++row)
    apart.rows.push_back(static_cast<std::size_t>(row - view.rows.begin()));
}

template <class P>
void add_spread_picture(const View<P>& world, viz::Views& views) {
  viz::DataView& view = views.add(viz::Kind::sets, views.text(phrase("Who has the update")));
  if (world.node_count() > pictured_nodes_max) return;
  add_overdue_bars(world, views);
  const Known wanted = newest(world);
  std::int64_t informed = 0;
  std::int64_t overdue = 0;
  std::int64_t last_round = 0;
  std::int64_t oldest = wanted.version.value;
  world.template for_each<Peer>([&](NodeId id, const Peer& peer) {
    if (world.condition(id) == Condition::absent) return;
    const std::int64_t version = peer.disk.known.version.value;
    viz::Row& row = view.row(id, {version == 0 ? "–" : "v" + std::to_string(version)});
    row.status = viz::Status::muted;
    oldest = std::min(oldest, version);
    if (version > 0 && !wanted.is_newer_than(peer.disk.known)) {
      row.status = viz::Status::good;
      row.note = views.text(phrase("round {}", {peer.disk.heard_in_round}));
      last_round = std::max(last_round, peer.disk.heard_in_round);
      ++informed;
    } else if (std::any_of(views.bars.begin(), views.bars.end(), [&](const viz::Bar& bar) {
                 return bar.node == id && bar.to_us == never_us;
               })) {
      row.status = viz::Status::bad;
      row.note = views.text(phrase("overdue"));
      ++overdue;
    }
    views.states.push_back({id, viz::with_status(row.status, row.cells[0])});
  });
  if (informed == 0) return view.say(views.text(phrase("No update has been published yet.")));
  group_cut_off(world, wanted.source, views, view);
  const std::int64_t version = wanted.version.value;
  if (informed == std::ssize(view.rows)) {
    view.say(views.text(phrase("Version {} reached all {} nodes, the last of them in round {}.",
                               {version, informed, last_round})),
             viz::Status::good);
  } else if (overdue > 0) {
    view.say(
        views.text(phrase("Gossip has not reached {} of the {} nodes for far longer than usual.",
                          {overdue, view.rows.size()})),
        viz::Status::bad);
  } else if (oldest > 0 && oldest < version && view.groups.empty()) {
    view.say(views.text(
        phrase("All {} nodes have caught up to version {}. The newer version {} is spreading.",
               {view.rows.size(), oldest, version})));
  } else {
    view.say(views.text(phrase("Version {} has reached {} of {} nodes so far.",
                               {version, informed, view.rows.size()})));
  }
}

}  // namespace netsplit::gossip
