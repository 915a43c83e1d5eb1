// Which lines of a design the result is about, and the listing that shows them without an editor.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "ui/screens/design/design_loop.h"
#include "ui/toolkit/draw.h"
#include "ui/workspace/stage_options.h"

namespace netsplit::ui {

std::vector<CodeMark> code_marks(const Workspace& workspace, const DesignLoop& loop);

// Moves the marks with their lines. The edit is taken to lie between the texts' common ends.
void move_marks(std::vector<CodeMark>& marks, std::string_view before, std::string_view after);

bool replaces_most_lines(std::string_view before, std::string_view after);

// Shows code that cannot be edited here: the file that the desktop app follows, or a project.
class CodeListing {
 public:
  void frame(std::string_view source, const std::vector<CodeMark>& marks, const Rect& rect);

 private:
  std::int64_t revealed_line_ = 0;
};

}  // namespace netsplit::ui
