// How what a script declares is read, in two parts.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {

// Names of an object's own fields; `flags` as JS_GetOwnPropertyNames has them.
std::vector<std::string> names_in(Machine& machine, JSValueConst object, int flags);
// The fields of an object in their order; none of what is no object.
std::vector<std::pair<std::string, Owned>> entries_of(Machine& machine, JSValueConst object);

std::optional<Fault> declare_roles(Machine& machine, JSValueConst exports);

}  // namespace netsplit::script
