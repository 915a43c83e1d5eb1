// The window's outline as JSON: the labelled controls and the texts of the topmost layer. The page
// turns it into headings and buttons for screen readers.
#pragma once

#include "ui/toolkit/json_builder.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// Adds "outline", "focused", "selected_word" and "navigation" to the object that `out` has open.
void write_outline(JsonBuilder& out, const Workspace& workspace);

}  // namespace netsplit::ui
