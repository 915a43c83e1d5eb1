// The legend as it is drawn: every sign by the very function that draws it in the network.
#include <algorithm>
#include <cmath>
#include <optional>

#include "ui/diagrams/network/card_drawing.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/toolkit/cells.h"
#include "ui/toolkit/symbols.h"

namespace netsplit::ui {
namespace {

constexpr float sign_width_css = 44;
constexpr float title_css = 24;
constexpr float head_css = 38;
constexpr float margin_css = 14;

void log_sample(ImDrawList* list, ImVec2 c) {
  const float w = px(13);
  for (int i = 0; i < 3; ++i) {
    const Rect cell{c.x + w * (static_cast<float>(i) - 1.5f), c.y - px(8), w - px(2), px(16)};
    cells::draw_box(list, cell, viz::entry(1 + i / 2, {}, i < 2), {});
  }
}

// `usual` is the first shape that the experiment has, or nothing if its nodes are cards.
void node_sample(ImDrawList* list, Sign sign, std::optional<Shape> usual, ImVec2 c) {
  Condition condition = Condition::up;
  if (sign == Sign::paused) condition = Condition::paused;
  if (sign == Sign::down) condition = Condition::down;
  if (sign == Sign::absent) condition = Condition::absent;
  if (!usual) {
    viz::Card card;
    if (sign == Sign::violating_node) card.value = viz::bad({});
    return draw_card_frame(list, {c.x - px(17), c.y - px(10), px(34), px(20)}, card, condition,
                           sign == Sign::leader);
  }
  symbols::node(list, *usual, condition, c, px(10), px(1.6f));
  symbols::condition(list, condition, c, px(9));
  if (sign == Sign::leader) symbols::leader(list, *usual, c, px(10));
  if (sign == Sign::violating_node) symbols::violation(list, *usual, condition, c, px(10));
}

void sample(ImDrawList* list, const LegendRow& row, std::optional<Shape> usual, ImVec2 c) {
  const ImVec2 half{px(sign_width_css / 2 - 2), 0};
  switch (row.sign) {
    case Sign::role:
      return node_sample(list, row.sign, static_cast<Shape>(row.which), c);
    case Sign::leader:
    case Sign::violating_node:
    case Sign::paused:
    case Sign::down:
    case Sign::absent:
      return node_sample(list, row.sign, usual, c);
    case Sign::token:
      return symbols::token(list, c, "7");
    case Sign::log:
      return log_sample(list, c);
    case Sign::inbox:
      return symbols::inbox(list, c - ImVec2(px(20), 0),
                            {c.x - px(11), c.y - px(8), px(28), px(16)});
    case Sign::link:
      return draw::line(list, c - half, c + half, palette().link, px(1.8f));
    case Sign::cut:
      return symbols::cut(list, c - half, c + half, true, true, false);
    case Sign::cut_one_way:
      return symbols::cut(list, c - half, c + half, false, true, false);
    case Sign::region:
      return symbols::region(list, symbols::outline(Shape::server, c, px(12)), false);
    case Sign::message:
      return symbols::message(list, c, row.which, px(6), symbols::message_color(row.which));
    case Sign::carried_token:
      draw::line(list, c - half, c + half, palette().link, px(1.8f));
      return symbols::token(list, c, "7");
    case Sign::carried_vector:
    case Sign::carried_timestamp: {
      const viz::Cell clock =
          row.sign == Sign::carried_vector ? viz::vector({2, 1}) : viz::vector({3});
      const float width = cells::width(clock, {});
      return cells::draw(list, {c.x - width / 2, c.y - px(8), width, px(16)}, clock, {}, 0);
    }
    case Sign::lost:
      return symbols::lost(list, c, 0.9f, 1);
    case Sign::violation:
      return symbols::bad_flag(list, c, px(7.5f), Icon::cross, palette().vermilion);
    case Sign::input:
      return symbols::input(list, c, false, false);
  }
}

std::optional<Shape> usual_shape(const Legend& legend) {
  for (const LegendPart& part : legend.parts()) {
    if (part.rows.front().sign == Sign::role) return static_cast<Shape>(part.rows.front().which);
  }
  return std::nullopt;
}

// Returns the height. With a null list it only measures.
float draw_part(ImDrawList* list, const LegendPart& part, std::optional<Shape> usual, float x,
                float y, float width) {
  const Palette& p = palette();
  const float top = y;
  const float indent = px(sign_width_css + 8);
  const float room = width - indent;
  if (list != nullptr)
    draw::text_in(list, {x, y, width, px(title_css)}, Type::caption_strong, p.muted, part.title);
  y += px(title_css);
  for (const LegendRow& row : part.rows) {
    const float text = draw::paragraph(nullptr, 0, 0, room, Type::caption, 0, row.text);
    const bool small = row.sign == Sign::message || row.sign == Sign::link;
    const float height = std::max(px(small ? 22 : 26), text + px(6));
    if (list != nullptr) {
      const float first = y + (height - text) / 2;
      sample(list, row, usual, {x + px(sign_width_css / 2), std::round(y + height / 2)});
      draw::paragraph(list, x + indent, first, room, Type::caption, p.text, row.text);
    }
    y += height;
  }
  return y + px(6) - top;
}

// In as many columns as there is room for, a part always in the shortest. Returns the height.
float draw_parts(ImDrawList* list, const Legend& legend, const Rect& area) {
  const auto count = static_cast<std::size_t>(std::clamp(area.w / px(170), 1.f, 4.f));
  const float gap = px(16);
  const float width = (area.w - gap * static_cast<float>(count - 1)) / static_cast<float>(count);
  std::vector<float> heights(count, 0);
  const std::optional<Shape> usual = usual_shape(legend);
  for (const LegendPart& part : legend.parts()) {
    const auto column = std::min_element(heights.begin(), heights.end());
    const auto place = static_cast<float>(column - heights.begin());
    *column +=
        draw_part(list, part, usual, area.x + place * (width + gap), area.y + *column, width);
  }
  return *std::max_element(heights.begin(), heights.end());
}

// The title, and what folds it up again.
void head(Workspace& workspace, const Rect& rect) {
  draw::text_in(ImGui::GetWindowDrawList(), rect, Type::strong, palette().text, t("Legend"));
  const float side = px(workspace.touch ? 44 : 28);
  if (button(workspace.controls, "legend.close",
             {rect.right() - side, rect.center().y - side / 2, side, side},
             {.icon = Icon::close, .tip = t("Close"), .plain = true})) {
    workspace.show_panel(Panel::legend, false);
  }
}

}  // namespace

float legend_width(const Legend& legend) {
  float text = draw::text_width(Type::strong, t("Legend")) - px(sign_width_css - 30);
  for (const LegendPart& part : legend.parts()) {
    for (const LegendRow& row : part.rows)
      text = std::max(text, draw::text_width(Type::caption, row.text));
  }
  return std::round(std::min(text, px(134)) + px(sign_width_css + 8 + 2 * margin_css + 14));
}

void legend_beside(Workspace& workspace, const Rect& strip) {
  begin_region("legend ground", strip, palette().ground);
  end_region();
  const Rect inner{strip.x + px(margin_css + 12), 0, strip.w - px(2 * margin_css + 12), 0};
  const float rows = draw_parts(nullptr, workspace.legend, inner);
  const float top = strip.y + px(66);
  const float height = std::min(rows + px(head_css + 2), strip.bottom() - px(12) - top);
  const Rect card{strip.x + px(margin_css), top, strip.w - px(margin_css), height};
  workspace.controls.add("legend", card);
  begin_region("legend card", card, IM_COL32(0, 0, 0, 0), Region::floats);
  draw::card(ImGui::GetWindowDrawList(), card, palette().line, palette().panel, px(9));
  head(workspace, {card.x + px(12), card.y + px(2), card.w - px(16), px(head_css - 4)});
  end_region();
  const Rect body{card.x + px(1), card.y + px(head_css - 2), card.w - px(2),
                  card.h - px(head_css + 2)};
  begin_region("legend", body, IM_COL32(0, 0, 0, 0), Region::floats_and_scrolls);
  const float y = body.y - ImGui::GetScrollY();
  draw_parts(ImGui::GetWindowDrawList(), workspace.legend, {inner.x, y, inner.w, 0});
  end_scrolling_region(y + rows - px(4));
}

void legend_below(Workspace& workspace, const Rect& rect) {
  workspace.controls.add("legend", rect);
  begin_region("legend", rect, palette().panel, Region::scrolls);
  const Rect inner{rect.x + px(16), rect.y - ImGui::GetScrollY(), rect.w - px(32), 0};
  head(workspace, {inner.x, inner.y + px(4), inner.w, px(44)});
  const float top = inner.y + px(50);
  const float rows =
      draw_parts(ImGui::GetWindowDrawList(), workspace.legend, {inner.x, top, inner.w, 0});
  end_scrolling_region(top + rows);
}

}  // namespace netsplit::ui
