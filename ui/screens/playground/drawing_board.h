// The page of a playground whose diagram the user draws: the diagram, and beside it the choice of
// clock, the comparison of two events, and the buttons that change the diagram.
#pragma once

#include "ui/screens/playground/diagram_editor.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// Saves the diagram, and keeps the cursor at its end. Call this once a frame.
void follow_drawing_board(Workspace& workspace);
void draw_drawing_board(Workspace& workspace, DiagramEditor& diagram, const Rect& window);
// What the page says about the selected events, or else about the clock, for screen readers.
std::string drawing_board_text(const Scene& scene);

// The buttons that change the selected event, if the user has drawn it.
void draw_stroke_buttons(Workspace& workspace, Column& column);

}  // namespace netsplit::ui
