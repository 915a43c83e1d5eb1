// Whether a model may have a run that never ends. The explorer only asks whether a liveness
// property stays within reach, and an endless run can keep it within reach without ever settling.
#pragma once

#include "core/search/check/model/world_model.h"

namespace netsplit::check {

// False proves that the state graph has no cycle; true does not prove that it has one.
// Requires: the model was explored exhaustively.
bool may_run_forever(const WorldModel& model);

}  // namespace netsplit::check
