// Recognizes a predicate in the place of a property that should describe a violation. Both return
// false while nothing happens, so only their compiled code can tell them apart.
#pragma once

#include <quickjs.h>

#include <functional>

namespace netsplit::script {

class Machine;

// Whether another state could make the property return more than a boolean or a number. `evaluate`
// repeats the evaluation that has returned `result`. In doubt, the answer is true.
bool may_describe_violation(Machine& machine, JSValueConst property, JSValueConst result,
                            const std::function<void()>& evaluate);

}  // namespace netsplit::script
