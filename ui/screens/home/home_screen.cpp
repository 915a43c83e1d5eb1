#include "ui/screens/home/home_screen.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <utility>

#include "ui/panels/playground_cards.h"
#include "ui/panels/top_bar.h"
#include "ui/screens/catalogue/course_progress.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr float home_width_max_css = 1500;

void home_headline(Workspace& workspace, Column& column, float zoom) {
  const std::string_view headline = t("Break a distributed system. See why.");
  const std::string invitation =
      translated(workspace.touch ? phrase("These five servers run Raft. Tap one to crash it.")
                                 : phrase("These five servers run Raft. Click one to crash it, or "
                                          "drag a wall between them."));
  workspace.controls.add_text(OutlineRole::title, headline);
  workspace.controls.add_text(OutlineRole::text, invitation);
  {
    const Zoom large(zoom);
    column.paragraph(Type::title, palette().text, headline);
  }
  column.skip(zoom > 2 ? 12 : 4);
  const Zoom medium(zoom > 2 ? 1.3f : 1.12f);
  column.paragraph(Type::body, mix(palette().muted, palette().text, 0.5f), invitation);
}

}  // namespace

void HomeScreen::main_buttons(Workspace& workspace, Column& column) {
  const std::string course = course_button_label(workspace);
  const std::string_view design = t("Test your own design");
  const ButtonLook first{.label = course, .loud = true};
  const ButtonLook second{.label = design};
  const float gap = px(10);
  const float spare = column.width() - gap - button_width(first) - button_width(second);
  const float extra = std::min(spare / 2, px(30));
  const Rect row = column.take(px(44));
  const Rect left{row.x, row.y, spare < 0 ? row.w : button_width(first) + extra, row.h};
  if (spare < 0) column.advance(gap);
  const Rect right = spare < 0
                         ? column.take(row.h)
                         : Rect{left.right() + gap, row.y, button_width(second) + extra, row.h};
  const bool enter = has_drawn_ && workspace.overlay == Overlay::none &&
                     workspace.controls.focus.empty() && ImGui::IsKeyPressed(ImGuiKey_Enter, false);
  if (button(workspace.controls, "start.course", left, first) || enter)
    command_ = course_command(workspace);
  if (button(workspace.controls, "start.design", right, second)) command_ = "code:checkout";
  further_offers(workspace, column);
}

// The essay, the run that the user has left, and the latest saved design unless it is that run.
void HomeScreen::further_offers(Workspace& workspace, Column& column) {
  const auto offer = [&](std::string_view name, Icon icon, const std::string& label) {
    const ButtonLook look{.icon = icon, .label = label, .plain = true, .left = true};
    column.skip(4);
    const Rect row = column.take(button_height(look, column.width(), px(44)));
    return button(workspace.controls, name, row, look);
  };
  if (offer("start.essay", Icon::external, std::string(t("Read why distributed systems are hard"))))
    command_ = "essay";
  const std::string_view title = translated(workspace.scenario, workspace.scenario.title);
  if (workspace.run_screen &&
      offer("start.lab", Icon::play, t("Continue: {}", {title.empty() ? t("Untitled") : title})))
    command_ = "continue";
  if (workspace.can_restore_work() &&
      offer("start.lab", Icon::play, std::string(t("Continue where you left off"))))
    command_ = "continue";
  if (!workspace.host.designs || workspace.run_screen == ScreenKind::design) return;
  const std::vector<SavedDesign> designs = workspace.host.designs();
  if (!designs.empty() &&
      offer("start.draft", Icon::code, t("Your design: {}", {designs.front().name})))
    workspace.after_drawing(
        [&workspace, id = designs.front().id] { workspace.host.open_design(id); });
}

// The sections of the catalogue and the manual, as many as there is room for.
float HomeScreen::navigation(Workspace& workspace, const Rect& room) {
  struct Link {
    std::string_view control;
    std::string_view label;
    std::string_view command;
  };
  const std::array<Link, 5> links{{
      {"start.topics", t("Catalogue"), "start:topics"},
      {"start.lessons", t("Course"), "start:course"},
      {"start.challenges", t("Challenges"), "start:challenges"},
      {"start.designs", t("My designs"), "start:designs"},
      {"start.docs", t("Manual"), "docs"},
  }};
  const auto width_of = [](const Link& link) { return button_width({.label = link.label}); };
  std::size_t count = 0;
  float left = room.right() - px(4);
  while (count < links.size() && left - width_of(links[count]) >= room.x)
    left -= width_of(links[count++]);
  if (count + 1 < links.size() && count > 1) {  // a phone offers only the catalogue
    count = 1;
    left = room.right() - px(4) - width_of(links[0]);
  }
  Rect rect{left, std::round(room.center().y - px(22)), 0, px(44)};
  for (std::size_t i = 0; i < count; ++i) {
    rect.w = width_of(links[i]);
    if (button(workspace.controls, links[i].control, rect,
               {.label = links[i].label, .plain = true}))
      command_ = links[i].command;
    rect.x += rect.w;
  }
  return left;
}

void HomeScreen::wide_hero(Workspace& workspace, Column& column, float height) {
  const Rect hero = column.take(height);
  const float text_width = std::min(px(400), hero.w * 0.33f);
  const float data_width = hero.w >= px(1100) ? px(290) : 0;
  Column text(hero.x, hero.y + std::max(px(16), (hero.h - px(378)) / 2), text_width);
  home_headline(workspace, text, hero.w >= px(1100) ? 2.45f : height >= px(400) ? 2.05f : 1.5f);
  text.skip(22);
  main_buttons(workspace, text);
  const Rect network{hero.x + text_width + px(16), hero.y,
                     hero.w - text_width - data_width - px(32), hero.h};
  demo_->draw_network(workspace, network);
  if (data_width <= 0) return;
  demo_->draw_data(workspace,
                   {hero.right() - data_width, hero.y + px(20), data_width, hero.h - px(20)});
}

void HomeScreen::narrow_hero(Workspace& workspace, Column& column) {
  column.skip(14);
  home_headline(workspace, column, 1.6f);
  column.skip(8);
  demo_->draw_network(workspace, column.take(px(400)));
  demo_->draw_latest_event(column.take(px(44)));
  main_buttons(workspace, column);
  column.skip(8);
  column.skip(4);
}

void HomeScreen::enter(Workspace& workspace) {
  PageScreen::enter(workspace);
  demo_ = std::make_unique<HomeDemo>(workspace);
}

std::string HomeScreen::short_address(const Workspace& /*workspace*/) const {
  return std::string(home_address);
}

void HomeScreen::draw(Workspace& workspace, const Rect& window) {
  const bool is_low = window.h < px(500);  // a phone on its side
  const bool narrow = window.w < px(is_low ? 660 : 860);
  workspace.places = {};
  workspace.places.form = narrow || is_low ? Form::narrow : Form::wide;
  workspace.places.canvas = window;
  const Rect bar{window.x, window.y, window.w, top_bar_height()};
  const std::string from_bar =
      top_bar(workspace, bar,
              {.own_controls = [&](const Rect& room) { return navigation(workspace, room); }});

  const Rect page{window.x, bar.bottom(), window.w, window.h - bar.h};
  begin_region("home", page, palette().ground, Region::scrolls);
  const float width =
      std::min(page.w - px(narrow || is_low ? 32 : 96), px(narrow ? 560 : home_width_max_css));
  Column column(std::round(page.center().x - width / 2), page.y - ImGui::GetScrollY(), width);
  const float top = column.y();
  if (workspace.host.draw_slot)
    workspace.host.draw_slot(HostSlot::first_screen, workspace.controls, column);
  const float room = page.h - (column.y() - top);
  if (narrow)
    narrow_hero(workspace, column);
  else
    wide_hero(workspace, column, is_low ? page.h : std::clamp(room - px(236), px(400), px(680)));
  const std::string from_cards = playground_cards(workspace, column);
  ImGui::SetCursorScreenPos({column.x(), column.y() + px(16)});
  ImGui::Dummy({1, 1});
  end_region();
  has_drawn_ = true;
  workspace.after_drawing([this, &workspace] { demo_->finish_frame(workspace); });
  for (const std::string& command : {from_bar, from_cards, std::exchange(command_, {})}) {
    if (!command.empty()) return workspace.command(command, {});
  }
}

}  // namespace netsplit::ui
