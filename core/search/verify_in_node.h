// The last stage of a verification, for a script that iterates over a collection or shares an
// object. Saving a state changes both, so a pass must also survive the semantics of Node.js.
#pragma once

#include "core/search/verify.h"

namespace netsplit {

// Takes back the passes of `report` that do not apply to Node.js, and says why.
void verify_as_in_node(const Scenario& scenario, const VerifyRequest& request,
                       const SearchControl& control, VerifyReport& report);

}  // namespace netsplit
