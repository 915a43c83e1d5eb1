// The part of an article that leads to a live run and to a challenge.
#pragma once

#include <string>

#include "core/scenario/scenario.h"

namespace netsplit::ui {

// A course lesson links to its closing stage and its challenge. Any other lesson links to the first
// playground and the first challenge of its protocol. The result is empty if there are none.
std::string practice_html(const Scenario& lesson);

}  // namespace netsplit::ui
