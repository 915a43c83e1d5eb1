// Faults at random, for a search through seeds.
//
// What goes wrong in a run is drawn from its seed, in two stages: first a mix (which kinds of
// faults, how often each, and on what scale of time), then the faults themselves. A fixed rate of
// everything would make all runs alike: some bugs need many short faults and some a single long
// one, and some show only while another kind keeps away ("swarm testing": Groce et al., ISSTA
// 2012). Faults fill the first part of the run, the storm; then everything is healed, and the calm
// lasts long enough for a protocol to finish what it can.
//
// The outcome is an ordinary setup, so that a seed that fails is a scenario.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/rng.h"
#include "core/run/faults/fault_rules.h"
#include "core/run/session.h"
#include "core/sim/activity/activity.h"

namespace netsplit::check {

// What holds for all seeds of one scenario.
struct FaultPlan {
  FaultSet kinds = all_faults;  // that may be drawn
  bool vary_script = false;     // the scenario's own faults too (core/search/sweep/varied_script.h)
  bool permanent_crashes = false;
  std::int32_t node_count = 0;
  Time first_onset_us = 0;  // a random fault begins at this time or later,
  Time onsets_end_us = 0;   // and before this time
  Time storm_us = 0;        // faults begin before this; what still lasts then is healed
  // So long the run goes on after the storm and whatever it has delayed; it ends early when nothing
  // is left.
  Time calm_us = 0;
  Time shortest_us = 0;  // of faults: what is over sooner makes no difference
  Time longest_us = 0;
  Time jump_us = 0;  // the longest of a wall clock
  // Pairs of nodes that talk, when they are few; otherwise empty.
  std::vector<std::pair<NodeId, NodeId>> linked;
};

// Takes the measure of a scenario: how long it is busy when left alone, how slow its links and
// timers are. Requires: the session is at the beginning of its run; afterwards it is at the end.
// A sweep's seeds keep their faults in every release, so this plan must not change.
FaultPlan plan_faults(Session& session, FaultSet kinds);

// A plan whose fault phase ends at `storm_us`, with the time scales that were measured.
FaultPlan plan_faults(const Session& session, const Activity& activity, Time storm_us);

// The setup with the faults of `seed`, which also becomes its seed; depends on nothing else.
// `drawn`, when given, becomes the set of kinds that are in it. With `rules`, each fault keeps to
// the nodes, number, length and rate that the model allows; the faults together may still exceed
// it.
Setup with_faults(const Setup& setup, const FaultPlan& plan, std::uint64_t seed,
                  FaultSet* drawn = nullptr, const FaultRules* rules = nullptr);

// How long a message typically takes on the slowest link.
Time slowest_link_us(const Setup& setup);

// Every doubling between the two is as likely as any other. Requires: 0 < low <= high.
Time log_uniform(Rng& rng, Time low_us, Time high_us);

}  // namespace netsplit::check
