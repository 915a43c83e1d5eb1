// Answers a NarrationQuery with narration.js.
#pragma once

#include "core/script/interpreter.h"
#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {

// The answer is empty for a script without async handlers, or if a part's description throws.
Narration narrate_query(Machine& machine, const NarrationQuery& query);

}  // namespace netsplit::script
