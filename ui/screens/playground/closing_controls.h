// The controls of a closing stage: its parameter and its faults.
#pragma once

#include <string>

#include "ui/screens/playground/closing_stage.h"
#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

// In a compact window the column may scroll, so the button for the answer is left to the transport
// row.
void draw_closing_controls(Workspace& workspace, const ClosingStagePage& page, Column& column,
                           bool compact);

// The name of the control at which the keyboard begins.
std::string first_closing_control(const ClosingStagePage& page);

// Whether the slider has the keyboard. The arrow keys then move it, and do not turn the page.
bool is_slider_focused(const Controls& controls);

}  // namespace netsplit::ui
