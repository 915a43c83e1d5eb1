// The reference runs of asIfOnce(): a design's requests, one at a time and without faults.
//
// A property asks for a run by a key such as "early 0:1 0:2". The first word is the variant, which
// parts/outcomes.js explains, and each pair is a node's number and the value of its request.
#pragma once

#include <cstddef>
#include <string>

#include "core/script/script_types.h"

namespace netsplit::script {

// Makes the run, and stores what the property reports at its end. Returns false if there is no
// room.
bool add_reference_run(ReferenceRuns& runs, const std::string& key, std::size_t property);

}  // namespace netsplit::script
