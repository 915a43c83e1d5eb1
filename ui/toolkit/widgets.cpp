#include "ui/toolkit/widgets.h"

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "ui/toolkit/text_capture.h"

namespace netsplit::ui {

bool Controls::stop(std::string_view name, const Rect& rect, bool enabled) {
  const ImGuiWindow* window = ImGui::GetCurrentWindow();
  // ImGui lays a new menu out once unseen: nothing is where it says yet.
  if (window->Hidden) return false;
  const int own = (window->Flags & ImGuiWindowFlags_Popup) != 0 ? 2 : layer;
  list.push_back({std::string(name), rect, enabled, enabled && rect.w > 0 && rect.h > 0, own});
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left) && GImGui->HoveredWindow == window &&
      rect.contains(ImGui::GetIO().MousePos))
    clicked_ = name;
  if (!focus.empty() && name == focus) {
    focus_index_ = list.size() - 1;
    begin_text_capture(rect, focus_text_);
    const ImRect inside = window->InnerRect;
    if (!std::exchange(revealed_, true) && (rect.y < inside.Min.y || rect.bottom() > inside.Max.y))
      ImGui::SetScrollFromPosY(rect.center().y - window->Pos.y, 0.5f);
  }
  if (!enabled || pressed_.empty() || pressed_ != name) return false;
  pressed_.clear();
  return true;
}

bool Controls::field(std::string_view name, const Rect& rect, std::string_view label,
                     std::string_view value) {
  const bool pressed = stop(name, rect);
  describe(name, label, value);
  if (!outline.empty() && outline.back().name == name) outline.back().role = OutlineRole::field;
  return pressed || (keeps_typing_ && name == focus);
}

void Controls::note_typing(std::string_view name) { (focus.empty() ? clicked_ : focus) = name; }

void Controls::describe(std::string_view name, std::string_view label, std::string_view detail,
                        bool on) {
  if (list.empty() || list.back().name != name) return;  // its window is still hidden
  if (!outline.empty() && outline.back().name == name) outline.pop_back();
  outline.push_back({OutlineRole::button, std::string(name), std::string(label),
                     std::string(detail), on, list.back().enabled, list.back().layer});
}

void Controls::add_text(OutlineRole role, std::string_view text) {
  outline.push_back({role, {}, std::string(text), {}, false, true, layer});
}

const Control* Controls::find_stop(std::string_view name) const {
  const auto found = std::find_if(list.begin(), list.end(), [&](const Control& each) {
    return each.stops && each.name == name;
  });
  return found == list.end() ? nullptr : &*found;
}

std::optional<OutlineItem> Controls::focused_item() const {
  if (find_stop(focus) == nullptr) return std::nullopt;
  for (const OutlineItem& item : outline) {
    if (item.name == focus && !item.label.empty()) return item;
  }
  OutlineItem item;
  item.name = focus;
  item.label = focus_text_;
  return item;
}

int Controls::top_layer() const {
  int top = 0;
  for (const Control& each : list) top = std::max(top, each.layer);
  return top;
}

void Controls::begin_frame() {
  list.clear();
  outline.clear();
  default_focus.clear();
  focus_text_.clear();
  layer = 0;
}

void Controls::end_frame() {
  end_text_capture();
  pressed_.clear();
  if (focus.empty() || find_stop(focus) != nullptr) keeps_typing_ = false;
  if (focus.empty()) return;
  if (focus_pressed_ && find_stop(focus) == nullptr && find_stop(default_focus) != nullptr)
    focus = default_focus;
  if (const Control* focused = find_stop(focus)) {
    ImDrawList* over = ImGui::GetForegroundDrawList();
    draw::frame(over, focused->rect.grown(px(3)), palette().ground, px(10), px(2));
    draw::frame(over, focused->rect.grown(px(2)), palette().sky, px(9), px(2));
  }
}

bool Controls::move_focus(bool back) {
  const int top = top_layer();
  const auto count = std::ssize(list);
  const std::ptrdiff_t step = back ? -1 : 1;
  std::ptrdiff_t next = back ? count - 1 : 0;
  const Control* from = find_stop(focus.empty() ? clicked_ : focus);
  if (from != nullptr && from->layer == top) {
    next = from - list.data() + step;
  } else if (from == nullptr && !focus.empty() && !focus_pressed_ && top == 0) {
    // The focused control has gone by itself, as a message does when it arrives.
    next = std::min(static_cast<std::ptrdiff_t>(focus_index_), count - 1) - (back ? 1 : 0);
  }
  clicked_.clear();
  keeps_typing_ = ImGui::GetIO().WantTextInput;
  for (; next >= 0 && next < count; next += step) {
    const Control& each = list[static_cast<std::size_t>(next)];
    if (!each.stops || each.layer != top) continue;
    focus_on(each.name);
    return true;
  }
  focus.clear();
  return false;
}

void Controls::focus_on(std::string_view name) {
  focus = name;
  focus_pressed_ = false;
  revealed_ = false;
}

void Controls::press(std::string_view name) {
  pressed_ = name;
  focus_pressed_ = name == focus;
}

Touch touch_area(Controls& controls, std::string_view name, const Rect& rect, bool enabled) {
  const bool by_key = controls.stop(name, rect, enabled);
  if (!enabled || rect.w <= 0 || rect.h <= 0) return {};
  ImGui::SetCursorScreenPos(rect.min());
  ImGui::PushID(name.data(), name.data() + name.size());
  const bool pressed = ImGui::InvisibleButton("##touch", {rect.w, rect.h});
  const Touch touch{ImGui::IsItemHovered(), pressed || by_key, ImGui::IsItemActive(),
                    ImGui::IsItemClicked(ImGuiMouseButton_Right)};
  ImGui::PopID();
  return touch;
}

namespace {

// How wide the label of a button may be that has it at the left edge.
float label_room(const ButtonLook& look, float width) {
  const float before = px(look.icon != Icon::none ? 32 : 11);
  const float key = look.key.empty() ? 0 : px(22) + draw::text_width(Type::small, look.key);
  return std::max(0.f, width - before - key - px(6));
}

bool begin_bubble() {
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {px(12), px(9)});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, px(9));
  const bool open = ImGui::BeginTooltip();
  ImGui::PopStyleVar(2);
  return open;
}

}  // namespace

float button_height(const ButtonLook& look, float width, float least) {
  const float room = label_room(look, width);
  const Type type = look.loud ? Type::strong : look.type;
  if (draw::text_width(type, look.label) <= room) return least;
  return std::max(least, draw::paragraph(nullptr, 0, 0, room, type, 0, look.label) + px(10));
}

float button_width(const ButtonLook& look) {
  float w = px(22);
  if (look.icon != Icon::none) w += px(14);
  if (!look.label.empty()) w += draw::text_width(look.loud ? Type::strong : look.type, look.label);
  if (look.icon != Icon::none && !look.label.empty()) w += px(7);
  if (!look.key.empty()) w += px(7) + draw::text_width(Type::small, look.key);
  return std::round(w);
}

bool button(Controls& controls, std::string_view name, const Rect& rect, const ButtonLook& look) {
  const Touch touch = touch_area(controls, name, rect, look.enabled);
  // A raised button may be `on` only for emphasis.
  controls.describe(name, look.label.empty() ? look.tip : look.label, {}, look.on && look.plain);
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const float radius = px(7);
  ImU32 ink = look.on || touch.hovered ? p.text : mix(p.muted, p.text, 0.72f);
  if (look.loud) {
    draw::fill(list, rect, touch.hovered ? mix(p.fill, p.text, 0.16f) : p.fill, radius);
    ink = p.on_fill;
  } else if (look.plain) {
    if (look.on) {
      draw::fill(list, rect, p.raised, radius);
    } else if (touch.hovered) {
      draw::fill(list, rect, with_alpha(p.hover, 0.7f), radius);
    }
  } else {
    draw::card(list, rect, touch.hovered ? p.strong_line : p.line, touch.held ? p.hover : p.raised,
               radius);
  }
  if (!look.enabled) ink = p.faint;

  const Type type = look.loud ? Type::strong : look.type;
  const float icon = look.icon != Icon::none ? px(14) : 0;
  const float gap = icon > 0 && !look.label.empty() ? px(7) : 0;
  const float label = draw::text_width(type, look.label);
  const float key = look.key.empty() ? 0 : px(7) + draw::text_width(Type::small, look.key);
  const float total = icon + gap + label + key;
  float x = look.left ? rect.x + px(11) : rect.x + std::max(px(4), (rect.w - total) / 2);
  if (icon > 0) {
    draw_icon(list, look.icon, {std::round(x + icon / 2), std::round(rect.y + rect.h / 2)}, icon,
              ink);
    x += icon + gap;
  }
  const float room = look.left ? label_room(look, rect.w) : rect.right() - x - px(4);
  const float shown = std::min(label, room);
  const float lines =
      label <= room || !look.left ? 0 : draw::paragraph(nullptr, 0, 0, room, type, 0, look.label);
  if (lines > 0 && lines <= rect.h) {
    draw::paragraph(list, x, rect.y + (rect.h - lines) / 2, room, type, ink, look.label);
  } else {
    draw::text_in(list, {x, rect.y, shown + 1, rect.h}, type, ink, look.label);
  }
  if (key > 0 && look.left) {
    // A digit beside an answer must not read as a part of it.
    const float w = std::max(px(17), key - px(7) + px(8));
    const Rect cap{rect.right() - px(7) - w, std::round(rect.y + (rect.h - px(17)) / 2), w, px(17)};
    draw::card(list, cap, p.strong_line, p.ground, px(4));
    draw::text_in(list, cap, Type::small, p.muted, look.key, draw::Align::center);
  } else if (key > 0) {
    const ImU32 faint = look.loud ? with_alpha(ink, 0.88f) : p.muted;
    draw::text_in(list, {x + shown + px(7), rect.y, key, rect.h}, Type::small, faint, look.key);
  }
  if (touch.hovered && !look.tip.empty())
    tip(std::string(look.tip) + (look.tip_key.empty() ? "" : "\n" + look.tip_key));
  return touch.pressed;
}

bool text_link(Controls& controls, std::string_view name, float x, float baseline, Type type,
               std::string_view label) {
  const Face f = face(type);
  const float w = draw::text_width(type, label);
  const Rect rect{x, baseline - f.ascent, w, f.size};
  Rect area = rect.grown(px(2));
  if (controls.touch) {  // a finger needs more than the letters
    area = {area.x, area.center().y - px(22), std::max(area.w, px(44)), px(44)};
  }
  const Touch touch = touch_area(controls, name, area);
  controls.describe(name, label);
  const ImU32 color = touch.hovered ? palette().text : palette().sky;
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::text(list, x, baseline, type, color, label);
  const float under = std::round(baseline + px(2.5f));
  draw::line(list, {x, under}, {x + w, under}, with_alpha(color, 0.6f), px(1));
  return touch.pressed;
}

void tip(std::string_view text) {
  if (!ImGui::IsItemHovered(ImGuiHoveredFlags_DelayShort | ImGuiHoveredFlags_NoSharedDelay)) return;
  // A click on another control has put this one under the pointer, as a change of screen does.
  const ImGuiLastItemData& item = GImGui->LastItemData;
  if (item.ID != 0 && item.ID != GImGui->LastActiveId &&
      item.Rect.Contains(ImGui::GetIO().MouseClickedPos[ImGuiMouseButton_Left]))
    return;
  const std::size_t cut = text.find('\n');
  const std::string_view key = cut == std::string_view::npos ? "" : text.substr(cut + 1);
  const std::string_view body = text.substr(0, cut);
  if (begin_bubble()) {
    const float key_width = key.empty() ? 0 : draw::text_width(Type::small, key) + px(12);
    const float width = std::min(px(260), draw::text_width(Type::caption, body) + px(1));
    const ImVec2 at = ImGui::GetCursorScreenPos();
    ImDrawList* list = ImGui::GetWindowDrawList();
    const float h = draw::paragraph(list, at.x, at.y, width, Type::caption, palette().text, body);
    if (key_width > 0) {
      const Rect badge{at.x + width + px(12), at.y, key_width, face(Type::caption).line};
      draw::card(list, badge, palette().strong_line, palette().panel, px(5));
      draw::text_in(list, badge, Type::small, palette().muted, key, draw::Align::center);
    }
    ImGui::Dummy({width + (key_width > 0 ? key_width + px(12) : 0), h});
    ImGui::EndTooltip();
  }
}

void tip_lines(const std::vector<TipLine>& lines, float width_max) {
  if (!begin_bubble()) return;
  const ImVec2 at = ImGui::GetCursorScreenPos();
  Column column(at.x, at.y, width_max);
  float width = 0;
  for (const TipLine& line : lines) {
    column.paragraph(line.type, line.color, line.text);
    width = std::max(width, draw::text_width(line.type, line.text) + 1);
  }
  ImGui::Dummy({std::min(width, width_max), column.y() - at.y});
  ImGui::EndTooltip();
}

void begin_region(const char* name, const Rect& rect, ImU32 background, Region kind) {
  ImGui::SetNextWindowPos(rect.min());
  ImGui::SetNextWindowSize({std::max(1.f, rect.w), std::max(1.f, rect.h)});
  ImGui::PushStyleColor(ImGuiCol_WindowBg, background);
  ImGuiWindowFlags flags = ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove |
                           ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoNav;
  const bool scrolls = kind == Region::scrolls || kind == Region::floats_and_scrolls;
  // ImGui puts windows that never come to the front behind all others. A panel that appears must
  // not take the focus either, which would end a drag and close a menu.
  if (kind == Region::fixed || kind == Region::scrolls)
    flags |= ImGuiWindowFlags_NoBringToFrontOnFocus | ImGuiWindowFlags_NoFocusOnAppearing;
  if (scrolls)
    flags &= ~static_cast<ImGuiWindowFlags>(ImGuiWindowFlags_NoScrollbar);
  else
    flags |= ImGuiWindowFlags_NoScrollWithMouse;
  // A splitter is thinner than ImGui would let a window be, and must not cover what is beside it.
  ImGui::PushStyleVar(ImGuiStyleVar_WindowMinSize, {1, 1});
  ImGui::Begin(name, nullptr, flags);
  ImGui::PopStyleVar();
  ImGui::PopStyleColor();
  if (!is_recording_screen()) return;
  const Surface surface = ImGui::GetWindowDrawList();
  surface.clip(rect);
  surface.fill(rect, background, 0);
}

void end_region() {
  end_text_capture();
  ImGui::End();
}

void end_scrolling_region(float bottom) {
  ImGui::SetCursorScreenPos({ImGui::GetWindowPos().x, bottom});
  ImGui::Dummy({1, 1});
  end_region();
}

void Column::heading(std::string_view text, std::string_view aside) {
  ImDrawList* list = ImGui::GetWindowDrawList();
  const Rect r = take(px(26));
  const float w = draw::text_width(Type::caption_strong, text);
  draw::text_in(list, {r.x, r.y, width_, px(20)}, Type::caption_strong, palette().muted, text);
  if (!aside.empty()) {
    draw::text_in(list, {r.x + w + px(8), r.y, width_ - w - px(8), px(20)}, Type::caption,
                  palette().text, aside);
  }
}

bool begin_popup(const char* name, float padding_css) {
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {px(padding_css), px(padding_css)});
  const bool open = ImGui::BeginPopup(name, ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoNav);
  ImGui::PopStyleVar();
  return open;
}

void close_on_escape() {
  if (ImGui::IsKeyPressed(ImGuiKey_Escape, false)) ImGui::CloseCurrentPopup();
}

void Column::paragraph(Type type, ImU32 color, std::string_view text, float indent) {
  y_ += draw::paragraph(ImGui::GetWindowDrawList(), x_ + indent, y_, width_ - indent, type, color,
                        text);
}

void Column::signed_paragraph(Icon icon, ImU32 icon_color, Type type, ImU32 color,
                              std::string_view text) {
  draw_icon(ImGui::GetWindowDrawList(), icon, {x_ + px(6), y_ + face(type).line / 2}, px(12),
            icon_color);
  paragraph(type, color, text, icon == Icon::none ? 0 : px(19));
}

Rect Flow::take(float width) {
  if (rest_.w + 1 < width) rest_ = column_.take(height_ + gap_);
  const Rect place{rest_.x, rest_.y, width, height_};
  rest_ = Rect::between({place.right() + gap_, rest_.y}, rest_.max());
  return place;
}

void Column::begin_card(ImU32 border) {
  splitter_.Split(ImGui::GetWindowDrawList(), 2);
  splitter_.SetCurrentChannel(ImGui::GetWindowDrawList(), 1);
  if (is_recording_screen())
    card_item_ = std::ssize(recorded_layer(ImGui::GetWindowDrawList())->items);
  card_top_ = y_;
  card_border_ = border;
  x_ += px(12);
  width_ -= px(24);
  y_ += px(10);
}

void Column::end_card() {
  ImDrawList* list = ImGui::GetWindowDrawList();
  x_ -= px(12);
  width_ += px(24);
  y_ += px(10);
  splitter_.SetCurrentChannel(list, 0);
  draw::card(list, {x_, card_top_, width_, y_ - card_top_},
             card_border_ != 0 ? card_border_ : palette().line, palette().raised, px(9));
  splitter_.Merge(list);
  if (is_recording_screen()) {  // the card's fill and frame belong behind its contents
    std::vector<picture::Item>& items = recorded_layer(list)->items;
    std::rotate(items.begin() + card_item_, items.end() - 2, items.end());
  }
  y_ += px(10);
}

Rect Column::row(std::string_view name, std::string_view value, ImU32 ink, Type type,
                 float name_share) {
  ImDrawList* list = ImGui::GetWindowDrawList();
  const Rect r = take(px(21));
  const float split = std::round(width_ * name_share);
  draw::text_in(list, {r.x, r.y, split - px(8), r.h}, Type::caption, palette().muted, name);
  draw::text_in(list, {r.x + split, r.y, width_ - split, r.h}, type, ink, value);
  return r;
}

bool stacked_button(Controls& controls, std::string_view name, const Rect& rect,
                    const ButtonLook& look) {
  const Touch touch = touch_area(controls, name, rect);
  controls.describe(name, look.label, {}, look.on);
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  if (look.on) draw::fill(list, rect, p.raised, px(7));
  const ImU32 ink = look.on || touch.hovered ? p.text : mix(p.muted, p.text, 0.72f);
  draw_icon(list, look.icon, {rect.center().x, rect.y + px(15)}, px(16), ink);
  draw::text_in(list, {rect.x, rect.y + px(26), rect.w, px(15)}, Type::small, ink, look.label,
                draw::Align::center);
  if (touch.hovered && !controls.touch) tip(std::string(look.tip) + "\n" + look.tip_key);
  return touch.pressed;
}

}  // namespace netsplit::ui
