// As in Node.js, a Failure that nothing handles crashes its node. This file decides when the node
// restarts. The setup records the decision, because a run does not depend on the fault model.
#pragma once

#include "core/scenario/scenario.h"

namespace netsplit {

// Sets `restart_after_us` if the scenario has a script, and keeps a stated value unless crashes are
// permanent. Stored runs may lack the value, so call this for every new run.
Scenario with_crashing_failures(Scenario scenario);

}  // namespace netsplit
