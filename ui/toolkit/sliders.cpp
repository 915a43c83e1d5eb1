#include "ui/toolkit/sliders.h"

#include <algorithm>
#include <cmath>

namespace netsplit::ui {

SliderResult notched_slider(Controls& controls, std::string_view name, const Rect& rect,
                            std::size_t count, std::size_t position, Notches notches) {
  const Touch touch = touch_area(controls, name, rect);
  const bool released = ImGui::IsItemDeactivated() && ImGui::IsMouseReleased(ImGuiMouseButton_Left);
  const Rect rail{rect.x + px(8), rect.center().y - px(2), rect.w - px(16), px(4)};
  const auto gaps = static_cast<float>(std::max<std::size_t>(count, 2) - 1);
  SliderResult result{position, false};
  if (touch.held || released) {
    const float part = std::clamp((ImGui::GetIO().MousePos.x - rail.x) / rail.w, 0.f, 1.f);
    result.shown = std::min(static_cast<std::size_t>(std::lround(part * gaps)), count - 1);
  } else if (touch.pressed) {
    result.shown = (position + 1) % count;
  }
  result.chosen = (released || touch.pressed) && result.shown != position;

  const Palette& p = palette();
  const Surface surface = ImGui::GetWindowDrawList();
  const float filled = rail.w * static_cast<float>(result.shown) / gaps;
  draw::fill(surface, rail, p.strong_line, px(2));
  draw::fill(surface, {rail.x, rail.y, filled, rail.h}, p.sky, px(2));
  for (std::size_t i = 0; notches == Notches::drawn && i < count; ++i) {
    surface.disc({rail.x + rail.w * static_cast<float>(i) / gaps, rail.center().y}, px(4),
                 i <= result.shown ? p.sky : p.strong_line);
  }
  const ImVec2 knob{rail.x + filled, rail.center().y};
  surface.disc(knob, px(touch.hovered || touch.held ? 8 : 7), p.sky);
  surface.disc(knob, px(3), p.panel);
  return result;
}

float switch_width() { return px(36); }

bool switch_control(Controls& controls, std::string_view name, const Rect& rect, bool on,
                    std::string_view label, bool enabled) {
  const Touch touch = touch_area(controls, name, rect, enabled);
  controls.describe(name, label, {}, on);
  const Palette& p = palette();
  const Surface surface = ImGui::GetWindowDrawList();
  const Rect track{rect.x, std::round(rect.center().y - px(10)), switch_width(), px(20)};
  draw::fill(surface, track, on ? p.green : enabled ? p.strong_line : p.line, px(10));
  const ImVec2 knob{on ? track.right() - px(10) : track.x + px(10), track.center().y};
  const ImU32 knob_color = theme() == Theme::dark ? p.text : p.panel;
  surface.disc(knob, px(touch.hovered ? 8 : 7), enabled ? knob_color : p.faint);
  const float indent = track.w + px(8);
  if (!label.empty()) {
    draw::text_in(surface, {rect.x + indent, rect.y, rect.w - indent, rect.h}, Type::body,
                  enabled ? p.text : p.faint, label);
  }
  return touch.pressed;
}

}  // namespace netsplit::ui
