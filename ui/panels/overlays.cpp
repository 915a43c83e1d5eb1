// What lies over the window, such as the list of keys. A press outside, or Escape, closes it.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/workspace/commands.h"

namespace netsplit::ui {
namespace {

struct KeyRow {
  std::string keys;
  std::string_view does;
};

// One line for all commands that say the same of their keys; arrows and signs stand together.
std::vector<KeyRow> key_rows(const Scene& scene) {
  std::vector<KeyRow> rows;
  for (const Command& command : commands()) {
    if (command.key_does == nullptr || !is_available(scene, command)) continue;
    if (rows.empty() || rows.back().does != t(command.key_does))
      rows.push_back({{}, t(command.key_does)});
    std::string& keys = rows.back().keys;
    for (const Key& key : command.keys) {
      if (!key) continue;
      std::string text = key_text(key);
      const std::string modifier = keys.substr(0, keys.find(' ') + 1);  // written once in a row
      if (text.starts_with(modifier) && text.rfind(' ') + 1 == modifier.size())
        text.erase(0, modifier.size());
      keys += (keys.empty() ? "" : "  ") + text;
    }
    if (command.act == nullptr && !command.keys[0]) keys = t("Right click");
  }
  return rows;
}

float height_of(const KeyRow& row, float width) {
  return std::max(px(27), draw::paragraph(nullptr, 0, 0, width, Type::body, 0, row.does) + px(8));
}

void key_row(Column& column, const KeyRow& row, float key_width) {
  ImDrawList* list = ImGui::GetWindowDrawList();
  const float width = column.width() - key_width;
  const Rect r = column.take(height_of(row, width));
  const float w = draw::text_width(Type::mono_small, row.keys) + px(14);
  const Rect key{r.x + key_width - px(10) - w, r.y + px(3), w, px(21)};  // next to its description
  draw::card(list, key, palette().strong_line, palette().ground, px(5));
  draw::text_in(list, key, Type::mono_small, palette().text, row.keys, draw::Align::center);
  draw::paragraph(list, r.x + key_width, r.y + px(4), width, Type::body, palette().text, row.does);
}

}  // namespace

// Dims the window; true when it was pressed.
static bool backdrop(float width, float height) {
  begin_region("backdrop", {0, 0, width, height}, IM_COL32(0, 0, 0, 120), Region::floats);
  if (ImGui::IsWindowAppearing()) ImGui::SetWindowFocus();
  ImGui::SetCursorScreenPos({0, 0});
  const bool pressed = ImGui::InvisibleButton("##behind", {width, height});
  end_region();
  return pressed;
}

void overlays(Workspace& workspace, OverlayState& state, float width, float height) {
  if (workspace.overlay != Overlay::palette) state.palette.frames = 0;
  if (workspace.overlay == Overlay::none) return;
  workspace.controls.layer = 1;
  const bool outside = backdrop(width, height);
  if (workspace.overlay == Overlay::palette)
    palette_overlay(workspace, state.palette, width, height);
  else if (workspace.overlay == Overlay::keys)
    keys_overlay(workspace, width, height);
  else if (workspace.overlay == Overlay::request)
    request_overlay(workspace, state.request, width, height);
  else if (workspace.overlay == Overlay::attempts)
    attempts_overlay(workspace, state.attempts, width, height);
  else
    share_overlay(workspace, state.share, width, height);
  if (outside) workspace.overlay = Overlay::none;
  if (workspace.overlay == Overlay::none) workspace.controls.focus.clear();
  if (workspace.overlay != Overlay::palette) state.palette.frames = 0;  // it may reopen at once
  workspace.controls.layer = 0;
}

Dialog begin_dialog(Workspace& workspace, const char* name, ImVec2 size, ImVec2 window) {
  const float w = std::min(size.x, window.x - px(24));
  const float h = std::min(size.y, window.y - px(24));
  const Rect card{std::round((window.x - w) / 2), std::round((window.y - h) / 2), w, h};
  // The contents and the scroll bar end before the card's corners.
  begin_region(name, card.grown(-px(5)), IM_COL32(0, 0, 0, 0), Region::floats_and_scrolls);
  if (ImGui::IsWindowAppearing()) ImGui::SetWindowFocus();
  ImDrawList* list = ImGui::GetWindowDrawList();
  list->PushClipRectFullScreen();
  draw::card(list, card, palette().strong_line, palette().panel, px(12));
  list->PopClipRect();
  const float top = card.y - ImGui::GetScrollY();
  const float side = px(workspace.touch ? 44 : 34);
  const Rect title{card.x + px(22), top + px(12), w - px(44), side};
  if (button(workspace.controls, std::string(name) + ".close",
             {card.right() - side - px(14), title.y, side, side},
             {.icon = Icon::close, .tip = t("Close"), .plain = true}))
    workspace.overlay = Overlay::none;
  return {card, title, top, ImGui::IsWindowAppearing()};
}

float end_dialog(const Dialog& dialog, float bottom) {
  end_scrolling_region(bottom + px(6));
  return std::round(bottom + px(20) - dialog.top);
}

void keys_overlay(Workspace& workspace, float width, float height) {
  const std::vector<KeyRow> rows = key_rows(workspace);
  const bool two = width > px(720);
  const float w = std::min(width - px(24), px(two ? 780 : 400));
  float key_width = 0;
  for (const KeyRow& row : rows)
    key_width = std::max(key_width, draw::text_width(Type::mono_small, row.keys) + px(14 + 10));
  const float column_w = two ? (w - px(60)) / 2 : w - px(40);
  const std::size_t half = two ? (rows.size() + 1) / 2 : rows.size();
  float heights[2] = {0, 0};
  for (std::size_t i = 0; i < rows.size(); ++i)
    heights[i / half] += height_of(rows[i], column_w - key_width);
  const float rows_height = std::max(heights[0], heights[1]);
  const Dialog dialog =
      begin_dialog(workspace, "keys", {w, px(52) + rows_height + px(18)}, {width, height});
  const Rect& card = dialog.card;
  const float top = dialog.top;
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::text_in(list, dialog.title, Type::title, palette().text, t("Keyboard shortcuts"));
  for (std::size_t part = 0; part < (two ? 2u : 1u); ++part) {
    Column column(card.x + px(20) + static_cast<float>(part) * (column_w + px(20)), top + px(52),
                  column_w);
    for (std::size_t i = part * half; i < std::min(rows.size(), (part + 1) * half); ++i)
      key_row(column, rows[i], key_width);
  }
  if (two) {
    const float x = card.center().x;
    draw::line(list, {x, top + px(52)}, {x, top + px(52) + rows_height}, palette().strong_line,
               px(1));
  }
  end_dialog(dialog, top + px(52) + rows_height);
}

}  // namespace netsplit::ui
