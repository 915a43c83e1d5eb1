// The sentence about the faults of a run: "It takes one fault: the response to line 14 is lost."
#pragma once

#include "core/explain/call_graph.h"
#include "core/explain/counterfactual.h"

namespace netsplit::explain {

// Fills in `faults`, and adds to `fault_lines`. `graph` is null for a run without calls, and
// `counterfactuals` for a run without a violation.
void describe_faults(const InspectedRun& run, const CallGraph* graph,
                     const Counterfactuals* counterfactuals, Explanation& explanation);

}  // namespace netsplit::explain
