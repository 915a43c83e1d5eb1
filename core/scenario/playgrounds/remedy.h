// Switches a playground's remedy on and off. A remedy is a set of parameter values, or another
// design; either way it is a setting of the live system.
#pragma once

#include "core/run/session.h"
#include "core/scenario/scenario.h"

namespace netsplit {

// Null unless the scenario is a playground with a remedy.
const Remedy* remedy_of(const Scenario& scenario);

// False if there is no remedy. The session is a run of the scenario, perhaps with other settings.
bool is_remedy_on(const Scenario& scenario, const Session& session);

// Switching off gives the remedy's parameters the values that they have in `original`. If the
// remedy is on there too, they take their defaults, or else their lowest values.
// Requires: the scenario has a remedy. Errors: the remedy's changes do not fit.
Result<Scenario> with_remedy_switched(Scenario scenario, bool on, const Setup& original);

}  // namespace netsplit
