#include "ui/panels/home.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <utility>

#include "core/library/library.h"
#include "ui/panels/panels.h"
#include "ui/panels/playground_cards.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr float home_bar_css = 52;
constexpr float home_width_max_css = 1500;

void home_headline(Workspace& workspace, Column& column, float zoom) {
  const std::string_view headline = t("Break a distributed system. See why.");
  const std::string invitation =
      translated(workspace.touch ? phrase("These five servers run Raft. Tap one to crash it.")
                                 : phrase("These five servers run Raft. Click one to crash it, or "
                                          "drag across a link to cut it."));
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

void home_main_buttons(Workspace& workspace, Column& column) {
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
  const bool enter = workspace.start_page == StartPage::ways && workspace.controls.focus.empty() &&
                     ImGui::IsKeyPressed(ImGuiKey_Enter, false) && !ImGui::IsWindowAppearing();
  if (button(workspace.controls, "start.course", left, first) || enter) enter_course(workspace);
  if (button(workspace.controls, "start.design", right, second)) {
    workspace.overlay = Overlay::none;
    workspace.command("code", "checkout");
  }
}

}  // namespace

// In the top bar from the right, or on a phone in two columns.
void Home::navigation(Workspace& workspace, Column& column, bool stacked) {
  struct Destination {
    std::string_view control;
    std::string_view label;
    std::string_view page;
  };
  const std::array<Destination, 6> destinations{{
      {"start.lessons", t("Course"), "course"},
      {"start.playgrounds", t("Playgrounds"), {}},
      {"start.challenges", t("Challenges"), "challenges"},
      {"start.topics", t("All experiments"), "topics"},
      {"start.free", t("Free play"), "free_play"},
      {"start.lab", t("Lab"), {}},
  }};
  float x = column.x() + column.width();
  for (const Destination& one : destinations) x -= button_width({.label = one.label}) + px(4);
  Rect row = column.take(px(44));
  for (std::size_t i = 0; i < destinations.size(); ++i) {
    const Destination& one = destinations[i];
    const ButtonLook look{.label = one.label, .plain = !stacked};
    Rect rect{x, row.y, button_width(look), row.h};
    x = rect.right() + px(4);
    if (stacked) {
      if (i > 0 && i % 2 == 0) {
        column.skip(8);
        row = column.take(row.h);
      }
      const float width = (row.w - px(8)) / 2;
      rect = {i % 2 == 0 ? row.x : row.right() - width, row.y, width, row.h};
    }
    if (!button(workspace.controls, one.control, rect, look)) continue;
    if (!one.page.empty()) workspace.command("start", one.page);
    if (one.control == "start.playgrounds") {
      scrolls_to_cards_ = true;
      if (!workspace.controls.focus.empty())
        workspace.controls.focus = "start." + playgrounds().front().id;
    }
    if (one.control == "start.lab") workspace.overlay = Overlay::none;
  }
}

void Home::wide_hero(Workspace& workspace, Column& column, float height) {
  const Rect hero = column.take(height);
  const float text_width = std::min(px(400), hero.w * 0.33f);
  const float data_width = hero.w >= px(1100) ? px(290) : 0;
  Column text(hero.x, hero.y + std::max(px(16), (hero.h - px(330)) / 2), text_width);
  home_headline(workspace, text, hero.w >= px(1100) ? 2.45f : height >= px(400) ? 2.05f : 1.5f);
  text.skip(22);
  home_main_buttons(workspace, text);
  const Rect network{hero.x + text_width + px(16), hero.y,
                     hero.w - text_width - data_width - px(32), hero.h};
  demo_->draw_network(workspace, network);
  if (data_width <= 0) return;
  demo_->draw_data(workspace,
                   {hero.right() - data_width, hero.y + px(20), data_width, hero.h - px(20)});
}

void Home::narrow_hero(Workspace& workspace, Column& column) {
  column.skip(14);
  home_headline(workspace, column, 1.6f);
  column.skip(8);
  demo_->draw_network(workspace, column.take(px(400)));
  demo_->draw_latest_event(column.take(px(44)));
  home_main_buttons(workspace, column);
  column.skip(8);
  navigation(workspace, column, true);
  column.skip(20);
}

void Home::frame(Workspace& workspace, const Rect& window, double dt_s) {
  if (demo_ == nullptr) demo_ = std::make_unique<HomeDemo>(workspace);
  demo_->advance(workspace, dt_s);
  const bool is_low = window.h < px(500);  // a phone on its side
  const bool narrow = window.w < px(is_low ? 660 : 860);
  const Rect bar{window.x, window.y, window.w, px(home_bar_css)};
  begin_region("home bar", bar, palette().panel);
  draw_brand(ImGui::GetWindowDrawList(), bar.x + px(narrow ? 16 : 24),
             std::round(bar.center().y + face(Type::title).cap / 2));
  Column links(bar.x, bar.y + px(4), bar.w - px(12));
  if (!narrow) navigation(workspace, links, false);
  end_region();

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
  if (std::exchange(scrolls_to_cards_, false))
    ImGui::SetScrollFromPosY(column.y() - page.y - px(12), 0);
  playground_cards(workspace, column);
  ImGui::SetCursorScreenPos({column.x(), column.y() + px(16)});
  ImGui::Dummy({1, 1});
  end_region();
}

void Home::write_state(JsonBuilder& out) const {
  if (demo_ != nullptr) demo_->write_state(out);
}

}  // namespace netsplit::ui
