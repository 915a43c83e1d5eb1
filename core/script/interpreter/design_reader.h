// Finds the calls and the parts of a script that uses async or import.
#pragma once

#include "core/run/design_info.h"
#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {

// Requires: the machine has its roles.
DesignInfo read_design(Machine& machine);

}  // namespace netsplit::script
