// Recognizes the accesses that have another effect in Node.js, where no state is ever saved.
#pragma once

#include <quickjs.h>

#include <string>

namespace netsplit::script {

class Machine;

// Whether the order of the entries or keys depends on how the collection was filled.
bool has_insertion_order(Machine& machine, JSValueConst collection);

// Each returns the warning for an access, or nothing if saving makes no difference.
// Requires: the machine has the semantics of Node.js, and `self` is the running handler's node.
// Only order_warning also applies to a property, which has no node.
std::string order_warning(Machine& machine, JSValueConst self, JSValueConst iterated);
std::string sharing_warning(Machine& machine, JSValueConst self, JSValueConst written);
std::string identity_warning(Machine& machine, JSValueConst self, JSValueConst compared);
std::string constant_warning(Machine& machine, JSValueConst self, JSValueConst written);

}  // namespace netsplit::script
