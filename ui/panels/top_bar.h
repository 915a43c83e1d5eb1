// The top bar of every screen: the way home, where the user is, Share, and the menu.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "ui/workspace/workspace.h"

namespace netsplit::ui {

struct TopBar {
  // The section that lists what is open. The bar names the way in that contains this section.
  std::optional<CatalogueSection> section = {};
  std::string title = {};   // a copy, because a control may replace the scenario during the frame
  std::string detail = {};  // such as "Lesson 3 of 20"; it is omitted where there is no room
  bool offers_lab = false;
  bool shows_ways = false;  // all three ways in take the place of the title
  // Draws the screen's own controls at the right end of `room`. Returns where they begin.
  std::function<float(const Rect& room)> own_controls = {};
};

// Draws the three ways in side by side, from the left of `row`, as the controls PREFIX + NAME.
// Returns true if one was pressed.
bool way_buttons(Workspace& workspace, std::string_view prefix, Rect row,
                 std::optional<CatalogueSection> shown = {});

float top_bar_height();
void top_bar(Workspace& workspace, const Rect& rect, const TopBar& bar);

}  // namespace netsplit::ui
