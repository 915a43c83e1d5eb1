// The controls of a closing stage: its parameter, its faults, and playback. Each function returns
// the command that the reader gave, or nothing.
#pragma once

#include <string>

#include "ui/toolkit/widgets.h"
#include "ui/workspace/closing_stage.h"

namespace netsplit::ui {

// In a compact window the column may scroll, so the button for the answer is in the transport row.
std::string draw_closing_controls(const Scene& scene, Controls& controls,
                                  const ClosingStagePage& page, Column& column, bool compact);
std::string draw_closing_transport(const Scene& scene, Controls& controls, const Rect& rect);

// Whether the slider has the keyboard. The arrow keys then move it, and do not turn the page.
bool is_slider_focused(const Controls& controls);

}  // namespace netsplit::ui
