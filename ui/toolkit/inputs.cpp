#include "ui/toolkit/inputs.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstring>

#include "ui/text/strings.h"
#include "ui/toolkit/host_letters.h"

namespace netsplit::ui {

bool text_field(Controls& controls, Inputs& fields, const std::string& name, const Rect& rect,
                std::string_view shown, std::string& entered, Type type, std::string_view hint) {
  std::array<char, 1024> text{};
  const auto refused = fields.refused.find(name);
  const bool bad = refused != fields.refused.end();
  const std::string_view before = fields.active == name ? std::string_view(fields.typed)
                                  : bad                 ? std::string_view(refused->second.text)
                                                        : shown;
  std::memcpy(text.data(), before.data(), std::min(before.size(), text.size() - 1));

  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const bool hovered = ImGui::IsMouseHoveringRect(rect.min(), rect.max());
  const bool active = fields.active == name;
  const ImU32 border = bad ? p.vermilion : active ? p.sky : hovered ? p.strong_line : p.line;
  draw::card(list, rect, border, p.ground, px(7));
  if (controls.field(name, rect, hint, shown) || fields.asked == name) {
    ImGui::SetKeyboardFocusHere();
    fields.asked.clear();
  }
  const Face f = face(type);
  ImGui::SetCursorScreenPos({rect.x + px(9), rect.y + std::round((rect.h - f.size) / 2)});
  ImGui::SetNextItemWidth(rect.w - px(18));
  ImGui::PushFont(f.font, f.size);
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {0, 0});
  ImGui::PushID(name.c_str());
  // Dear ImGui edits letter by letter from the left; what rests is shown as it is read.
  const bool joined = !active && as_glyphs(before) != before;
  if (joined)
    draw::text_in(list, {rect.x + px(9), rect.y, rect.w - px(18), rect.h}, type, p.text, before);
  ImGui::PushStyleColor(ImGuiCol_Text, joined ? 0 : p.text);
  ImGui::InputTextWithHint("##field", std::string(hint).c_str(), text.data(), text.size(),
                           ImGuiInputTextFlags_AutoSelectAll);
  ImGui::PopStyleColor();
  const bool now = ImGui::IsItemActive();
  const bool left = ImGui::IsItemDeactivatedAfterEdit();
  ImGui::PopID();
  ImGui::PopStyleVar();
  ImGui::PopFont();
  if (now) {
    controls.note_typing(name);
    fields.active = name;
    fields.typed = text.data();
  } else if (active) {
    fields.active.clear();
  }
  if (!left) return false;
  fields.by_enter = ImGui::IsKeyPressed(ImGuiKey_Enter, false) ||
                    ImGui::IsKeyPressed(ImGuiKey_KeypadEnter, false);
  const std::string_view typed = text.data();
  fields.refused.erase(name);
  if (typed == shown) return false;
  entered = typed;
  return true;
}

void refusal(Inputs& fields, const std::string& name, Column& column) {
  const auto refused = fields.refused.find(name);
  if (refused == fields.refused.end()) return;
  const Rect at{column.x(), column.y() + px(2), px(14), face(Type::caption).line};
  draw_icon(ImGui::GetWindowDrawList(), Icon::cross, {at.x + px(6), at.y + at.h / 2}, px(10),
            palette().vermilion);
  const float indent = px(18);
  column.advance(px(2));
  column.advance(draw::paragraph(ImGui::GetWindowDrawList(), column.x() + indent, column.y(),
                                 column.width() - indent, Type::caption, palette().vermilion,
                                 refused->second.sentence));
  column.advance(px(4));
}

bool search_field(Controls& controls, std::string_view name, const Rect& rect,
                  std::string_view hint, std::span<char> text) {
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::card(list, rect, palette().strong_line, palette().ground, px(8));
  draw_icon(list, Icon::search, {rect.x + px(17), rect.y + rect.h / 2}, px(13), palette().muted);
  const Face f = face(Type::body);
  if (controls.field(name, rect, hint, text.data())) ImGui::SetKeyboardFocusHere();
  ImGui::SetCursorScreenPos({rect.x + px(34), rect.y + px(2)});
  ImGui::SetNextItemWidth(rect.w - px(44));
  ImGui::PushFont(f.font, f.size);
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {0, std::round((rect.h - f.size) / 2) - px(2)});
  ImGui::PushID(name.data(), name.data() + name.size());
  ImGui::InputTextWithHint("##search", std::string(hint).c_str(), text.data(), text.size());
  const bool entered = ImGui::IsItemDeactivated() && (ImGui::IsKeyPressed(ImGuiKey_Enter) ||
                                                      ImGui::IsKeyPressed(ImGuiKey_KeypadEnter));
  ImGui::PopID();
  ImGui::PopStyleVar();
  ImGui::PopFont();
  return entered;
}

std::size_t segments(Controls& controls, const std::string& name, const Rect& rect,
                     std::span<const std::string> choices, std::size_t chosen) {
  draw::card(ImGui::GetWindowDrawList(), rect, palette().line, palette().ground, px(7));
  float total = 0;
  for (const std::string& choice : choices)
    total += draw::text_width(Type::caption, choice) + px(16);
  const float spare = (rect.w - total) / static_cast<float>(choices.size());
  std::size_t result = chosen;
  float x = rect.x;
  for (std::size_t i = 0; i < choices.size(); ++i) {
    const float w = draw::text_width(Type::caption, choices[i]) + px(16) + spare;
    const Rect part{x, rect.y, w, rect.h};
    if (button(controls, name + "." + std::to_string(i), part,
               {.label = choices[i], .plain = true, .on = i == chosen, .type = Type::caption})) {
      result = i;
    }
    if (i == chosen) draw::frame(ImGui::GetWindowDrawList(), part, palette().sky, px(7), px(1.5f));
    x += w;
  }
  return result;
}

std::size_t dropdown(Controls& controls, const std::string& name, const Rect& rect,
                     std::span<const std::string> choices, std::size_t chosen) {
  const std::string_view label = chosen < choices.size() ? std::string_view(choices[chosen]) : "";
  // The label ends before the arrow.
  bool cut = false;
  std::string shown(draw::fit(Type::body, label, rect.w - px(11 + 24), &cut));
  if (cut) shown += "\xE2\x80\xA6";
  const bool pressed = button(controls, name, rect, {.label = shown, .left = true});
  draw_icon(ImGui::GetWindowDrawList(), Icon::chevron_down,
            {rect.right() - px(14), rect.y + rect.h / 2}, px(10), palette().muted);
  ImGui::PushID(name.c_str());
  if (pressed) ImGui::OpenPopup("choices");
  std::size_t result = chosen;
  const float row = px(controls.touch ? 44 : 30);
  ImGui::SetNextWindowPos({rect.x, rect.bottom() + px(4)}, ImGuiCond_Appearing);
  ImGui::SetNextWindowSizeConstraints({rect.w, 0}, {FLT_MAX, row * 9 + px(12)});
  if (begin_popup("choices")) {
    float width = rect.w - px(12);
    for (const std::string& choice : choices)
      width = std::max(width, draw::text_width(Type::body, choice) + px(36));
    for (std::size_t i = 0; i < choices.size(); ++i) {
      const ImVec2 at = ImGui::GetCursorScreenPos();
      if (button(controls, name + "." + std::to_string(i), {at.x, at.y, width, row},
                 {.label = choices[i], .plain = true, .on = i == chosen, .left = true})) {
        result = i;
        ImGui::CloseCurrentPopup();
      }
      ImGui::SetCursorScreenPos({at.x, at.y + row});
    }
    ImGui::Dummy({width, 0});
    close_on_escape();
    ImGui::EndPopup();
  }
  ImGui::PopID();
  return result;
}

bool toggle(Controls& controls, const std::string& name, const Rect& rect, bool on) {
  const std::array<std::string, 2> words{std::string(t("off")), std::string(t("on"))};
  return segments(controls, name, rect, words, on ? 1 : 0) == 1;
}

}  // namespace netsplit::ui
