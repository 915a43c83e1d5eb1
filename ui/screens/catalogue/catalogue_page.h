// The parts from which every section of the catalogue is drawn: headings, text and grids of tiles.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>

#include "ui/workspace/workspace.h"

namespace netsplit::ui {

using CatalogueAction = std::function<void(Workspace&)>;
CatalogueAction command_action(std::string command);

struct CatalogueTile {
  std::string control;
  std::string title;
  std::string about = {};      // shown below the title
  std::string_view hint = {};  // shown as a tooltip
  CatalogueAction open = {};   // without one, the tile is only text
  // The badge shows a playground's sketch, or else a check mark, a lesson's number or the icon.
  const Scenario* playground = nullptr;
  bool is_done = false;
  std::size_t number = 0;
  Icon icon = Icon::none;
  ImU32 icon_color = 0;  // 0 is the default
  bool is_suggested = false;
  // Draws further buttons at the right end of the tile.
  float buttons_width = 0;
  std::function<void(const Rect&)> draw_buttons = {};
};

// One frame of the scrolling page. Requires: its region is the current ImGui window.
struct CataloguePage {
  Workspace& workspace;
  Column column;
  std::string revealed = {};    // the control to scroll into view
  CatalogueAction chosen = {};  // carried out after drawing, because it may replace the screen

  float target_size() const;  // of a button, which is larger for fingers
  // `indent` leaves room for an icon. On a narrow page, the progress goes below the title.
  Rect heading(std::string_view title, std::string_view progress = {}, float indent = 0);
  void paragraph(std::string_view text);
  // A button in a row of its own.
  bool row_button(std::string_view control, const ButtonLook& look);
  void grid(std::span<const CatalogueTile> tiles, std::size_t columns_max = 3);
  // A grid with a label, or nothing if there are no tiles.
  void group(std::string_view label, std::span<const CatalogueTile> tiles);
};

}  // namespace netsplit::ui
