// Writes the schedule that keeps a timed run of the simulator on a path of the timed model.
#pragma once

#include <optional>
#include <set>
#include <span>

#include "core/run/setup.h"
#include "core/search/check/counterexample/timed_run.h"

namespace netsplit::check {

// The scenario with minimum latencies and no random faults. Its schedule has the path's requests
// and faults, and gives each message and each timer the duration that it has on the path.
//
// At each time in `prescribed`, the schedule also lists every handler call in the path's order,
// with its choices. At the other times the simulator breaks ties and the seed makes the choices, so
// the run may leave the path. The result is empty if a prescribed step is then impossible.
std::optional<Setup> steered_setup(const TimedModel& model, const Setup& scenario,
                                   std::span<const ConcreteStep> path,
                                   const std::set<Time>& prescribed);

}  // namespace netsplit::check
