// What the window shows: how the newest version spreads, and the redundant exchanges.
#pragma once

#include <algorithm>
#include <string>

#include "core/protocols/gossip/cards.h"
#include "core/protocols/gossip/peer.h"
#include "core/protocols/gossip/properties.h"
#include "core/protocols/parts/cards.h"
#include "core/sim/data_views.h"

namespace netsplit::gossip {

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  const bool has_cards = wants_cards(world, views, "spread");
  if (has_cards) add_cards(world, views);
  if (!views.wants("plots")) return;
  const Way way = world.params().way;
  const Known wanted = newest(world);
  std::int64_t nodes = 0, reached = 0, spreading = 0, last_round = 0;
  world.template for_each<Peer>([&](NodeId id, const Peer& peer) {
    if (world.condition(id) == Condition::absent) return;
    ++nodes;
    if (wanted.source == nobody) return;
    if (wanted.is_newer_than(peer.disk.known)) {
      if (!has_cards) views.states.push_back({id, viz::warning("stale")});
      return;
    }
    ++reached;
    spreading += peer.state == Peer::State::knows && way != Way::direct_mail ? 1 : 0;
    last_round = std::max(last_round, peer.disk.heard_in_round);
  });
  viz::DataView& plot =
      views.plot(way == Way::direct_mail ? "Spread by direct mail" : "Spread by gossip");
  plot.series("informed", reached);
  if (way == Way::rumor) plot.series("spreading", spreading);
  plot.series("all nodes", nodes).limit = true;
  if (way != Way::direct_mail)
    views.plot("Redundant exchanges").series("exchanges", useless_contacts(world));
  if (reached == 0) return;
  if (reached == nodes) {
    return plot.say("The last node was reached in round " + std::to_string(last_round) + ".",
                    viz::Status::good);
  }
  if (spreading > 0) return;
  bool in_flight = false;
  world.template for_each_message<News>(
      [&](NodeId, NodeId, const News& m) { in_flight |= !wanted.is_newer_than(m.known); });
  if (in_flight) return;
  plot.say(
      "The update has stopped spreading. Nodes missed: " + std::to_string(nodes - reached) + ".",
      viz::Status::bad);
}

}  // namespace netsplit::gossip
