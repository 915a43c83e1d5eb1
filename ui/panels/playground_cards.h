// The playgrounds as a grid of cards, each with a sketch of its network and a first thing to try.
#pragma once

#include <string>

#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// Returns the command that opens the playground that the user chose, or "".
[[nodiscard]] std::string playground_cards(Workspace& workspace, Column& column);

// Requires: `playground` is an element of playgrounds().
void draw_playground_sketch(const Scenario& playground, const Rect& rect);

}  // namespace netsplit::ui
