// A network of one's own: a protocol with its usual nodes, and nothing in its script.
#pragma once

#include <string_view>

#include "core/base/result.h"
#include "core/scenario/scenario.h"

namespace netsplit::ui {

// Errors: there is no such protocol.
Result<Scenario> free_play_of(std::string_view protocol);

// Leaves a single node of this role and no traffic, for a user who builds a network.
void start_from_one_node(Scenario& free, std::string_view role);

}  // namespace netsplit::ui
