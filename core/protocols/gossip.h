// Gossip: news that spreads like an epidemic, with nobody in charge.
//
// One node has something new; all should have it in the end. To write to everybody (direct mail) is
// cheap, and one lost letter is never made good. In an epidemic each node, round after round, turns
// to one other chosen at random: who has the newer version gives it to the other. Nobody knows who
// is still missing, nobody waits, and a lost message or a dead node costs a round or so, not the
// news. The rounds grow with the logarithm of n, however it is told:
//
// - By push, those who know double at first, and the last ones are hard to hit: about log2 n + ln n
//   rounds (Pittel 1987).
// - By pull, the share of those who miss it is squared in each round towards the end, if nothing is
//   lost; but it may take a while until anybody asks the one who knows.
// - By push-pull, those who know grow threefold at first, and the share of the others is squared at
//   the end: log3 n rounds and very few more (Karp and others 2000).
//
// There all nodes meet at the same moments. Here each has rounds of its own, and may pass on what
// it heard a moment ago: with short delays that is faster still.
//
// The price is that it never ends: nodes go on asking when there is nothing new. Rumor mongering
// ends: who has told a few that knew already loses interest. Then some may never hear of it (Demers
// 1987, section 1.4: with k = 1 about a fifth).
//
// Source: Demers and others, "Epidemic algorithms for replicated database maintenance" (PODC 1987).
// Simplified: one value, and its version stands for it; each node knows all others. Who publishes
// before it has heard the latest news may give its own a number that is taken or too low: then it
// is lost, and nobody is told (vector_conflict.h finds such writes).
#pragma once

#include <vector>

#include "core/protocols/gossip/peer.h"
#include "core/protocols/gossip/properties.h"
#include "core/protocols/gossip/views.h"

namespace netsplit::gossip {

struct Protocol {
  using Message = gossip::Message;
  using Timer = gossip::Timer;
  using Request = std::variant<Publish>;
  using Node = std::variant<Peer>;
  using Params = gossip::Params;
  static constexpr std::string_view name = "gossip";
  static constexpr std::string_view title = "Gossip";
  static constexpr std::string_view sentence =
      "An update spreads like an epidemic: in each round, nodes contact peers chosen at random.";

  static std::vector<Parameter<Params>> parameters() {
    return {
        choice_parameter<&Params::way>(
            "way",
            "How an update spreads. Direct mail sends the update once to every node. Rumor "
            "mongering pushes it until the sender loses interest. Push, pull and push-pull contact "
            "a random peer in every round."),
        time_parameter<&Params::period_us>("period", milliseconds(10), hours(1),
                                           "Duration of one round."),
        count_parameter<&Params::interest>(
            "interest", 1, 100,
            "The k of rumor mongering: a node stops spreading an update with probability 1/k each "
            "time it contacts a peer that already has it."),
    };
  }
  // Whether all know is asked at the end alone: to look at a million nodes takes a while.
  static std::vector<Property<Protocol>> properties() {
    return {
        {"converged", "Convergence: every live node eventually has the newest version.",
         PropertyKind::finally, converged<Protocol>},
        {"published",
         "Every version that a node holds was published by the node named as its source.",
         PropertyKind::finally, published<Protocol>},
        {"in_few_rounds",
         "No node receives an update later than round 3 log2(n) + 3, where n is the number of "
         "nodes.",
         PropertyKind::budget, in_few_rounds<Protocol>},
    };
  }
  static std::vector<Meter<Protocol>> meters() {
    return {
        {"informed", MeterUnit::count, "Nodes that have the newest version.", informed<Protocol>},
        {"useless_contacts", MeterUnit::count, "Contacts that gave neither node a newer version.",
         useless_contacts<Protocol>},
    };
  }
  static void views(const View<Protocol>& world, viz::Views& views) { add_views(world, views); }
};

}  // namespace netsplit::gossip
