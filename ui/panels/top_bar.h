// The top bar of every screen: the way home, where the user is, Share, and the menu.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "ui/workspace/workspace.h"

namespace netsplit::ui {

struct TopBar {
  // The part of the catalogue that lists what is open, and the command that opens it.
  std::string_view section = {};
  std::string_view section_command = "library";
  std::string title = {};   // a copy, because a control may replace the scenario during the frame
  std::string detail = {};  // such as "Lesson 3 of 20"; it is omitted where there is no room
  bool offers_lab = false;
  // Draws the screen's own controls at the right end of `room`. Returns where they begin.
  std::function<float(const Rect& room)> own_controls = {};
};

float top_bar_height();
// Returns the command that the user gave, or nothing. The caller carries it out after drawing,
// because it may replace the screen.
[[nodiscard]] std::string top_bar(Workspace& workspace, const Rect& rect, const TopBar& bar);

}  // namespace netsplit::ui
