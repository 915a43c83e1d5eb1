// The texts above and below a sequence diagram. Each function returns the height that it takes.
#pragma once

#include "core/explain/explanation.h"
#include "ui/toolkit/draw.h"

namespace netsplit::ui {

// The headline and the sentence about the faults. If they do not fit into the area's height, they
// are drawn smaller, and then cut.
float draw_sequence_heading(Surface surface, const Explanation& explanation, const Rect& area);

// The text wraps below its own indentation.
float draw_code_line(Surface surface, const SourceLine& line, const Rect& area);

// The code that makes the diagram's calls, for a reader who has only the picture.
float draw_code_excerpt(Surface surface, const Explanation& explanation, ImVec2 at, float width);

}  // namespace netsplit::ui
