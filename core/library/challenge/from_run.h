// Turns a run into a challenge, which its author can then refine in the scenario file.
#pragma once

#include <string>

#include "core/scenario/challenges/challenge.h"

namespace netsplit::challenge {

// Break it: the run's faults are removed and become the allowed moves, and the goal is to violate
// `property`, or else the property that the run violates. Fix it: the player may change every
// parameter and the script's editable regions, and the claimed properties must hold. An empty
// `goal` is replaced by a general one. Errors: why the run is not suitable.
Result<Scenario> challenge_from_run(const Scenario& run, ChallengeKind kind, std::string goal,
                                    const std::string& property = {});

}  // namespace netsplit::challenge
