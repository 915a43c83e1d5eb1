// Checks everything that an interpreter in a sandbox hands to the engine. The engine indexes its
// tables with these values, and the sandbox may have been taken over by the code that it runs.
#pragma once

#include <memory>

#include "core/script/interpreter.h"

namespace netsplit::script {

// A call with an invalid value ends as a fault of the script. Faults: an invalid declaration.
Interpreter::OrFault untrusted(std::unique_ptr<Interpreter> interpreter);

}  // namespace netsplit::script
