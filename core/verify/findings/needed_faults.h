// Reduces a design's counterexample to the faults and requests that its violation needs. Removing
// one of them renumbers the later messages and shifts their times, so this moves the other faults
// along with their messages, which the general passes (core/search/sweep/shrink.h) cannot do.
#pragma once

#include "core/run/faults/fault_rules.h"
#include "core/search/fuzz/run_judge.h"
#include "core/search/sweep/shrinker.h"

namespace netsplit {

// Changed links and cuts become faults of single messages, a delay becomes a loss, and lengths
// become round, wherever the violation stays and the rules, if there are any, allow it.
// Requires: the finding is confirmed, is not in manual mode, and has the nodes of `own`.
check::Shrunk shrink_counterexample(const Setup& own, const check::FaultRules* rules,
                                    const fuzz::Finding& finding, const SearchControl& control,
                                    const check::OnShrink& on_shrink = {});

// Whether a liveness violation may only be due to requests of `own` that the run lacks, as with a
// property that expects a fixed number of orders. Requires: the finding's run is valid.
bool may_lack_requests(const Setup& own, const fuzz::Finding& finding,
                       const SearchControl& control);

}  // namespace netsplit
