// Who has heard, how late, and of what.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/gossip/peer.h"
#include "core/sim/view.h"

namespace netsplit::gossip {

template <class P>
Known newest(const View<P>& view) {
  Known found;
  view.template for_each<Peer>([&](NodeId, const Peer& peer) {
    if (peer.disk.known.is_newer_than(found)) found = peer.disk.known;
  });
  return found;
}

template <class P>
Verdict converged(const View<P>& view) {
  const Known wanted = newest(view);
  std::vector<NodeId> missing;
  view.template for_each<Peer>([&](NodeId id, const Peer& peer) {
    const bool runs =
        view.condition(id) == Condition::up || view.condition(id) == Condition::paused;
    if (runs && wanted.is_newer_than(peer.disk.known)) missing.push_back(id);
  });
  if (missing.empty()) return holds();
  const std::string first = view.name(missing[0]);
  const std::string source = view.name(wanted.source);
  const std::int64_t version = wanted.version.value;
  if (missing.size() == 1)
    return violated(phrase("{} has not received version {} from {}.", {first, version, source}),
                    missing);
  return violated(phrase("{} nodes, including {}, have not received version {} from {}.",
                         {missing.size(), first, version, source}),
                  missing);
}

template <class P>
Verdict published(const View<P>& view) {
  Verdict verdict = holds();
  const Facts::List& all = view.facts().of("published");
  view.template for_each<Peer>([&](NodeId id, const Peer& peer) {
    const Known& known = peer.disk.known;
    if (known.source == nobody || !verdict.holds) return;
    for (std::int64_t i = 0; i < all.size(); ++i)
      if (all[i].key == known.version.value && all[i].node == known.source) return;
    verdict = violated(phrase("{} has version {}, which {} never published.",
                              {view.name(id), known.version.value, view.name(known.source)}),
                       {id, known.source});
  });
  return verdict;
}

template <class P>
Verdict in_few_rounds(const View<P>& view) {
  std::int64_t log2 = 0;
  while ((std::int64_t{1} << log2) < view.node_count()) ++log2;
  std::int64_t last = 0;
  NodeId who = nobody;
  view.template for_each<Peer>([&](NodeId id, const Peer& peer) {
    if (peer.disk.latest_round.value <= last) return;
    last = peer.disk.latest_round.value;
    who = id;
  });
  const Phrase why =
      who == nobody ? phrase("No node received an update after round 0.")
                    : phrase("The slowest update reached {} in round {}.", {view.name(who), last});
  return measured(last, 3 * log2 + 3, why);
}

template <class P>
std::int64_t informed(const View<P>& view) {
  const Known wanted = newest(view);
  if (wanted.source == nobody) return 0;
  return view.template sum<Peer>(
      [&](const Peer& peer) { return wanted.is_newer_than(peer.disk.known) ? 0 : 1; });
}

template <class P>
std::int64_t useless_contacts(const View<P>& view) {
  return view.template sum<Peer>([](const Peer& peer) { return peer.disk.useless.value; });
}

}  // namespace netsplit::gossip
