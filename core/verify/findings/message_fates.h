// Rewrites what a raised loss rate, a raised latency or a cut did to a run as faults of single
// messages. A shrinker can then remove these faults one by one.
#pragma once

#include <cstddef>
#include <vector>

#include "core/run/setup.h"
#include "core/search/explorer/search_control.h"

namespace netsplit {

struct MessageFate {
  NodeId from;
  NodeId to;
  std::size_t place = 0;  // among the messages that are sent on this link
  Action action{};        // drop, duplicate or delay
  Time latency_us = 0;    // of a delay: the message's whole latency
};

// What the network and the message faults did in the run, where the links of `own` would have done
// otherwise. The losses at cut links count only with `includes_cuts`. Requires: `run` is valid.
std::vector<MessageFate> fates_in(const Setup& run, const Setup& own, bool includes_cuts);

// The run with the links of `own`, and with one schedule entry for each fate in place of its
// injected message faults. Requires: `run` is valid, and has the nodes of `own`.
Setup with_fates(Setup run, const Setup& own, const std::vector<MessageFate>& fates,
                 const SearchControl& control);

}  // namespace netsplit
