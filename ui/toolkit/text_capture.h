// Collects the text that is drawn inside a rectangle. This names a focused control that has no
// description of its own for screen readers.
#pragma once

#include <string>
#include <string_view>

#include "ui/toolkit/draw.h"

namespace netsplit::ui {

// Requires: `text` lives until end_text_capture().
void begin_text_capture(const Rect& area, std::string& text);
void end_text_capture();

// Reports text that is being drawn at `place`.
void capture_text(ImVec2 place, std::string_view text);

}  // namespace netsplit::ui
