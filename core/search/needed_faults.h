// Reduces a design's counterexample to the faults and requests that its violation needs. Removing
// one of them renumbers the later messages and shifts their times, so this moves the other faults
// along with their messages, which the general shrinker (core/sweep/shrink.h) cannot do.
#pragma once

#include "core/faults/fault_rules.h"
#include "core/fuzz/run_judge.h"

namespace netsplit {

struct NeededFaults {
  Setup run;
  bool is_minimal = true;  // false if a limit ended the work before every removal had been tried
};

// Changed links and cuts become faults of single messages, a delay becomes a loss, and lengths
// become round, wherever the violation stays and the rules, if there are any, allow it.
// Requires: the finding is confirmed, is not in manual mode, and has the nodes of `own`.
NeededFaults with_needed_faults(const Setup& own, const check::FaultRules* rules,
                                const fuzz::Finding& finding, const SearchControl& control);

// Whether a liveness violation may only be due to requests of `own` that the run lacks, as with a
// property that expects a fixed number of orders. Requires: the finding's run is valid.
bool may_lack_requests(const Setup& own, const fuzz::Finding& finding,
                       const SearchControl& control);

}  // namespace netsplit
