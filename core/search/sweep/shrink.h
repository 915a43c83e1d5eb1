// The smallest run that still violates a property.
//
// First the inputs, by delta debugging. Then, one at a time, the end, the nodes, the
// parameters, the links, what each input says, and the seed, towards nothing or the usual value.
// Whatever got smaller may have made more superfluous, so all is done again until nothing changes.
// Then no single input can be left out. A smaller run may still exist, reached by several changes
// at once.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/search/sweep/shrinker.h"

namespace netsplit::check {

ShrinkPlan plan_for_scenario();

// For a search's finding: the nodes and parameters stay, a request may be removed but not changed,
// and outages become shorter.
ShrinkPlan plan_within_scenario();

// A *finally* property or a budget must be violated in a run that goes on to where the first one
// did, with everything healed that was healed there: what is cut short has no chance to recover.
// Errors: the setup is not sound; there is no such property; it is not violated; or it is a
// *sometimes*, which an empty script violates best. It is also an error if the control stops the
// first run.
Result<Shrunk> shrink(const Setup& setup, const std::string& property,
                      const MakeSession& make_session, const ShrinkPlan& plan = plan_for_scenario(),
                      const OnShrink& on_shrink = {});

}  // namespace netsplit::check
