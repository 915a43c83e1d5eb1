// Pictures of the current screen. Drawing one leaves the workspace as it was.
#pragma once

#include <functional>

#include "core/report/picture/picture.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// The screen as `?figure` shows it in a column of this width.
picture::Picture figure_picture(Workspace& workspace, float width_css);
// The same without its main buttons, and with all lines of a result. The picture grows until its
// diagram has room for every timestamp.
picture::Picture picture_without_buttons(Workspace& workspace, float width_css);
// The picture that the user saves, copies or prints.
picture::Picture saved_picture(Workspace& workspace);
// The window as it is, but at this size in pixels, and without a dialog.
picture::Picture window_picture(Workspace& workspace, ImVec2 size);

// The screen and its toast. A figure that could not open its address shows only the reason.
// `draw_dialog` is called between the screen and the toast.
void draw_window(Workspace& workspace, ImVec2 size, const std::function<void()>& draw_dialog);

}  // namespace netsplit::ui
