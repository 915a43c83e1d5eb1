// Describes the rows of a CallSelection, with each call written as in the source.
#pragma once

#include "core/explain/call_selection.h"

namespace netsplit::explain {

// Fills in the steps, the handlers and the code, and says what was left out. As in step_text.h,
// nodes are still ids.
void describe_calls(const InspectedRun& run, const CallGraph& graph, const CallSelection& selection,
                    bool is_liveness, Explanation& explanation);

}  // namespace netsplit::explain
