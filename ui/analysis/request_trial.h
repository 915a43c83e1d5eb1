// Tries a request on a copy of the run, so that the window offers only what has an effect.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/run/timeline.h"

namespace netsplit::ui {

enum class RequestEffect : std::uint8_t { ignored, local, sends_message };

// What the request would do at the cursor. An empty argument has its default. A request with an
// invalid argument, or to a script, is never reported as ignored.
RequestEffect effect_of_request(const Timeline& timeline, Input request);

// The values to offer for an argument that names a node; the empty value is the default, and comes
// first. If some values send a message, the others are left out. The result is empty for any other
// kind of argument.
std::vector<std::string> offered_nodes(const Timeline& timeline, const Input& request,
                                       const std::string& argument);

}  // namespace netsplit::ui
