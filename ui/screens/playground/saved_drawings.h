// Keeps the drawings of a drawing board by the rules of ui/workspace/attempts.h.
#pragma once

#include <string_view>

#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// Saves the open drawing if it has changed.
void save_drawing(Workspace& workspace);
// The open drawing came from a link, and the user has not adopted it.
bool shows_shared_drawing(const Workspace& workspace);
// The buttons that adopt a shared drawing, and that list the saved ones.
void draw_saved_drawings(Workspace& workspace, Column& column);
// `action` is the argument of the command `challenge`: adopt, attempts or open=NUMBER.
Status act_on_saved_drawings(Workspace& workspace, std::string_view action);

}  // namespace netsplit::ui
