#include "ui/screens/home/home_screen.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <string>
#include <vector>

#include "ui/panels/top_bar.h"
#include "ui/screens/catalogue/catalogue_page.h"
#include "ui/screens/catalogue/own_sections.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/ways_in.h"

namespace netsplit::ui {
namespace {

// The run that the user has left, and the latest saved design unless it is that run.
std::vector<CatalogueTile> unfinished_work_tiles(const Workspace& workspace) {
  std::vector<CatalogueTile> tiles;
  if (workspace.run_screen || workspace.can_restore_work()) {
    const std::string_view title = translated(workspace.scenario, workspace.scenario.title);
    tiles.push_back({.control = "start.lab",
                     .title = workspace.run_screen
                                  ? t("Continue: {}", {title.empty() ? t("Untitled") : title})
                                  : std::string(t("Continue where you left off")),
                     .open = command_action("continue"),
                     .icon = Icon::chevron_right});
  }
  if (!workspace.host.designs || workspace.run_screen == ScreenKind::design) return tiles;
  if (const std::vector<SavedDesign> designs = workspace.host.designs(); !designs.empty()) {
    tiles.push_back({.control = "start.draft",
                     .title = t("Your design: {}", {designs.front().name}),
                     .open = design_tile(designs.front()).open,
                     .icon = Icon::pencil});
  }
  return tiles;
}

std::vector<CatalogueTile> home_tiles(const Workspace& workspace) {
  std::vector<CatalogueTile> tiles = unfinished_work_tiles(workspace);
  for (const WayIn& way : ways_in) {
    tiles.push_back({.control = "start." + std::string(way.name),
                     .title = std::string(t(way.title)),
                     .about = std::string(t(way.about)),
                     .open = command_action("start:" + std::string(way.name)),
                     .icon = way.icon,
                     .icon_color = palette().sky});
  }
  return tiles;
}

// Without a headline, there is room only for the tiles.
void draw_home_side(Workspace& workspace, const Rect& rect, std::string_view headline,
                    std::span<const CatalogueTile> tiles) {
  begin_region("home", rect, palette().ground, Region::scrolls);
  draw::fill(ImGui::GetWindowDrawList(), {rect.right() - 1, rect.y, 1, rect.h}, palette().line);
  const Zoom zoom(headline.empty() ? 1 : 1.2f);
  const float margin = px(headline.empty() ? 10 : 22);
  CataloguePage page{workspace, Column(rect.x + margin, rect.y + margin - ImGui::GetScrollY(),
                                       rect.w - 2 * margin)};
  if (!headline.empty()) {
    page.column.advance(std::max(0.f, std::round(rect.h / 2 - px(230))));
    const Zoom large(rect.w >= px(290) ? 1.75f : 1.4f);
    page.column.paragraph(Type::title, palette().text, headline);
    page.column.skip(14);
  }
  page.grid(tiles, 1);
  end_scrolling_region(page.column.y());
  if (page.chosen) workspace.after_drawing([&workspace, open = page.chosen] { open(workspace); });
}

// Returns the room below the desktop's row of recent files.
Rect draw_home_files(Workspace& workspace, const Rect& page) {
  if (!workspace.host.draw_slot) return page;
  const Rect row{page.x, page.y, page.w, std::round(px(workspace.touch ? 68 : 58))};
  begin_region("home files", row, palette().ground);
  Column column(row.x + px(16), row.y, row.w - px(32));
  workspace.host.draw_slot(HostSlot::first_screen, workspace.controls, column);
  end_region();
  return Rect::between({page.x, row.bottom()}, page.max());
}

}  // namespace

void HomeScreen::enter(Workspace& workspace) {
  PageScreen::enter(workspace);
  demo_ = std::make_unique<HomeDemo>(workspace);
}

std::string HomeScreen::short_address(const Workspace& /*workspace*/) const {
  return std::string(home_address);
}

void HomeScreen::draw(Workspace& workspace, const Rect& window) {
  const bool is_stacked = window.w < px(860) && window.h > window.w;
  const bool is_roomy = window.w >= px(860) && window.h >= px(500);
  workspace.places = {};
  workspace.places.form = is_roomy ? Form::wide : Form::narrow;
  workspace.places.canvas = window;
  const Rect bar{window.x, window.y, window.w, top_bar_height()};
  top_bar(workspace, bar, {.shows_ways = true});
  const std::string_view headline = t("Break a distributed system. See why.");
  workspace.controls.add_text(OutlineRole::title, headline);

  Rect figure = draw_home_files(workspace, Rect::between({bar.x, bar.bottom()}, window.max()));
  Rect side = figure;
  const std::vector<CatalogueTile> tiles = home_tiles(workspace);
  if (is_stacked) {  // in a low window the tiles scroll, and the figure keeps its room
    const float tiles_height = px(14 + 65 * static_cast<float>(tiles.size()));
    side.h = std::round(std::clamp(figure.h - px(520), px(84), tiles_height));
    figure.h -= side.h;
    side.y = figure.bottom();
  } else {
    side.w = std::round(std::clamp(figure.w * 0.28f, px(290), px(480)));
    // A narrower figure would need a second row of controls. The top bar has the ways in too.
    if (!is_roomy) side.w = std::min(side.w, std::floor(figure.w - px(620)));
    if (side.w < px(190)) side.w = 0;
    figure.w -= side.w;
    figure.x = side.right();
  }
  {
    const float fitting = std::min(figure.w / px(800), figure.h / px(560));
    const Zoom zoom(std::clamp(fitting, 1.f, 1.5f));
    demo_->draw(workspace, figure, is_roomy ? "" : headline);
  }
  if (side.w > 0) draw_home_side(workspace, side, is_roomy ? headline : "", tiles);
}

}  // namespace netsplit::ui
