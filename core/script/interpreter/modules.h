// Resolves a script's imports: "netsplit/parts", and the files that are bundled with the script
// (core/run/script_bundle.h). Nothing here reads a file.
#pragma once

#include <string_view>

#include "core/script/declaration.h"

namespace netsplit::script {

class Machine;

void add_module_loader(Machine& machine);

// Whether "netsplit/parts" exports this name.
bool is_part_name(std::string_view name);

// Points an error of loading or linking, which has no line, at the name that is wrong.
Fault at_import(const Machine& machine, Fault fault);

}  // namespace netsplit::script
