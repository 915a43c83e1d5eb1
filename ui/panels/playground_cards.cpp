#include "ui/panels/playground_cards.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <string>

#include "core/library/library.h"
#include "ui/diagrams/playground_picture.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

bool playground_card(Workspace& workspace, std::size_t index, const Rect& card) {
  const Palette& p = palette();
  const Scenario& scenario = playgrounds()[index];
  const Touch touch = touch_area(workspace.controls, "start." + scenario.id, card);
  const std::string_view summary = translated(scenario, scenario.summary);
  workspace.controls.describe("start." + scenario.id, translated(scenario, scenario.title),
                              summary);
  if (!ImGui::IsRectVisible(card.min(), card.max())) return touch.pressed;
  const Surface surface = ImGui::GetWindowDrawList();
  draw::card(surface, card, touch.hovered ? p.sky : p.line, touch.hovered ? p.raised : p.panel,
             px(10));
  draw_playground_thumbnail(scenario, {card.x + px(4), card.y + px(6), card.w - px(8), px(100)});
  const std::size_t goals_met = saved_goal_count(workspace.saved, scenario);
  if (goals_met > 0 && goals_met == scenario.playground->goals.size()) {
    const ImVec2 corner{card.right() - px(18), card.y + px(18)};
    surface.disc(corner, px(10), p.green);
    draw_icon(surface, Icon::check, corner, px(11), p.panel);
    workspace.controls.describe("start." + scenario.id,
                                t("{} (done)", {translated(scenario, scenario.title)}), summary);
  }
  Column text(card.x + px(14), card.y + px(110), card.w - px(24));
  text.paragraph(card.w < px(200) ? Type::strong : Type::title, p.text,
                 translated(scenario, scenario.title));
  text.paragraph(card.w < px(200) ? Type::caption : Type::body, p.muted,
                 summary.substr(0, summary.find(". ")));
  if (touch.hovered) tip(summary);
  return touch.pressed;
}

}  // namespace

void playground_cards(Workspace& workspace, Column& column) {
  const float gap = px(12);
  const float across = std::max(2.f, std::floor((column.width() + gap) / px(236)));
  const float width = std::floor((column.width() + gap) / across - gap);
  const auto in_row = static_cast<std::size_t>(across);
  const std::span<const Scenario> all = playgrounds();
  for (std::size_t first = 0; first < all.size(); first += in_row) {
    Rect card = column.take(px(width < px(200) ? 190 : 180));
    card.w = width;
    for (std::size_t i = first; i < std::min(all.size(), first + in_row);
         ++i, card.x += width + gap) {
      if (playground_card(workspace, i, card)) workspace.command("learn", all[i].id);
    }
    column.advance(gap);
  }
}

}  // namespace netsplit::ui
