// The text of the lesson view's page: the introduction, a step, the takeaway or the course's recap.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ui/toolkit/widgets.h"

#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// A paragraph whose terms can be pressed, and below it the definition that is open.
void draw_linked_text(Scene& scene, Controls& controls, Column& column, std::string_view text,
                      const std::vector<std::string>& terms, float zoom, bool compact);

// `compact` is for phones and small frames.
void draw_lesson_page(Workspace& workspace, Column& column, bool compact);

}  // namespace netsplit::ui
