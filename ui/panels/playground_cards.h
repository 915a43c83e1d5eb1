// The playgrounds as a grid of cards, each with a picture of its idea and a first thing to try.
#pragma once

#include <string>

#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// Returns the command that opens the playground that the user chose, or "".
[[nodiscard]] std::string playground_cards(Workspace& workspace, Column& column);

}  // namespace netsplit::ui
