#include "ui/lesson/lesson_frame.h"

#include <algorithm>
#include <cmath>

#include "ui/panels/lesson_prompts.h"
#include "ui/text/strings.h"

namespace netsplit::ui {

Rect LessonPlaces::button_row() const {
  const float margin = px(compact ? 16 : 32);
  const float width = std::min(buttons.w, px(396)) - 2 * margin;
  return {buttons.right() - margin - width, buttons.y + px(compact ? 8 : 16), width,
          px(compact ? 44 : 48)};
}

LessonPlaces lesson_places(const Rect& window, float text_height, bool text_only) {
  LessonPlaces at;
  at.compact = window.w < px(900) || window.h < px(560);
  at.header = {0, 0, window.w, px(at.compact ? 48 : 56)};
  const Rect rest{0, at.header.h, window.w, window.h - at.header.h};
  const float buttons = px(at.compact ? 60 : 92);
  if (window.h > window.w * 0.9f) {
    const float text = text_only
                           ? rest.h - buttons
                           : std::round(std::clamp(text_height, rest.h * 0.25f, rest.h * 0.48f));
    at.buttons = {0, window.h - buttons, window.w, buttons};
    at.text = {0, at.buttons.y - text, window.w, text};
    at.stage = {0, rest.y, window.w, at.text.y - rest.y};
    return at;
  }
  const float side =
      std::round(std::min(std::clamp(window.w * 0.29f, px(320), px(480)), window.w * 0.46f));
  at.buttons = {window.w - side, window.h - buttons, side, buttons};
  at.stage = {0, rest.y, text_only ? 0 : window.w - side, rest.h};
  at.text = {at.stage.w, rest.y, window.w - at.stage.w, rest.h - buttons};
  if (text_only) at.buttons = {0, at.buttons.y, window.w, buttons};
  return at;
}

std::string draw_lesson_header(const Scene& scene, Controls& controls, const LessonPlaces& at,
                               const LessonHeader& header) {
  const Palette& p = palette();
  const Rect& rect = at.header;
  begin_region("lesson header", rect, p.panel);
  const float height = px(44);
  const float y = std::round(rect.y + (rect.h - height) / 2);
  const float margin = px(at.compact ? 4 : 10);
  const Zoom zoom(large_type);
  std::string command;
  float x = rect.x + margin + (scene.embedded ? px(10) : 0);
  if (!scene.embedded) {
    const ButtonLook home{.icon = Icon::list,
                          .label = at.compact ? "" : header.home_label,
                          .tip = at.compact ? header.home_label : "",
                          .plain = true};
    const float width = std::max(height, button_width(home));
    if (button(controls, "guide.home", {x, y, width, height}, home)) command = header.home_command;
    x += width + (at.compact ? 0 : px(14));
  }
  const ButtonLook lab{.label = scene.embedded ? t("Open full size")
                                : at.compact   ? t("Lab")
                                               : t("Open in the lab"),
                       .plain = at.compact};
  const Rect lab_rect{rect.right() - margin - button_width(lab), y, button_width(lab), height};
  if (button(controls, "guide.lab", lab_rect, lab)) command = "lab";
  const std::string& position = header.position;
  const std::string_view title = translated(scene.scenario, scene.scenario.title);
  const float position_width =
      position.empty() ? 0 : draw::text_width(Type::body, position) + px(12);
  const float title_width =
      std::min(draw::text_width(Type::strong, title) + 1, lab_rect.x - x - position_width - px(4));
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::text_in(list, {x, rect.y, title_width, rect.h}, Type::strong, p.text, title);
  draw::text_in(list, {x + title_width + px(10), rect.y, position_width, rect.h}, Type::body,
                p.muted, position);
  end_region();
  return command;
}

std::optional<Time> draw_time_track(const Scene& scene, Controls& controls, const Rect& rect,
                                    Time reached_us, Time length_us) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const Zoom zoom(1.34f);
  const int decimals = length_us < seconds(3) ? 3 : 2;
  const float clock = draw::text_width(Type::mono, clock_text(length_us, decimals)) + px(4);
  const Rect track{rect.x, rect.y, rect.w - clock - px(26), rect.h};
  draw::text_in(list, {track.right() + px(12), rect.y, clock, rect.h}, Type::mono, p.muted,
                clock_text(scene.timeline->cursor_us(), decimals), draw::Align::right);
  std::optional<Time> pointed_us;
  if (touch_area(controls, "guide.time", track).held) {
    const double part = (ImGui::GetIO().MousePos.x - track.x) / track.w;
    pointed_us = static_cast<Time>(part * static_cast<double>(length_us));
  }
  controls.describe("guide.time", t("Time"));
  const auto width_until = [&](Time time_us) {
    return track.w *
           static_cast<float>(static_cast<double>(time_us) / static_cast<double>(length_us));
  };
  const Rect rail{track.x, track.center().y - px(2), track.w, px(4)};
  const float played = width_until(scene.timeline->cursor_us());
  draw::fill(list, rail, p.line, px(2));
  draw::fill(list, {rail.x, rail.y, width_until(reached_us), rail.h}, with_alpha(p.sky, 0.4f),
             px(2));
  draw::fill(list, {rail.x, rail.y, played, rail.h}, p.sky, px(2));
  list->AddCircleFilled({rail.x + played, track.center().y}, px(6), p.text);
  return pointed_us;
}

void draw_lesson_card(Column& column, Icon icon, ImU32 ink, std::string_view title,
                      std::string_view text) {
  const Zoom zoom(large_type);
  draw_titled_card(column, icon, ink, title, text);
}

}  // namespace netsplit::ui
