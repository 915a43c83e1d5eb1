// Replays a run to find out what its steps changed, which the trace does not record.
#pragma once

#include <cstddef>
#include <vector>

#include "core/explain/run_steps.h"

namespace netsplit::explain {

// Fills in the changes and the notes of the causes among the steps. That is slow, so a long run is
// inspected only from the returned index on.
std::size_t inspect_steps(std::vector<RunStep>& steps, const Session& run, const Trace& trace,
                          const PropertyState* violated, const SessionBefore& session_before);

}  // namespace netsplit::explain
