#include "ui/screens/lesson/lesson_frame.h"

#include <algorithm>
#include <cmath>

#include "core/library/course.h"
#include "ui/panels/top_bar.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/commands.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

Rect LessonPlaces::button_row() const {
  const float margin = px(compact ? 16 : 32);
  const float width = std::min(buttons.w, px(396)) - 2 * margin;
  return {buttons.right() - margin - width, buttons.y + px(compact ? 8 : 16), width,
          px(compact ? 44 : 48)};
}

LessonPlaces lesson_places(Scene& scene, const Rect& window, float text_height, bool text_only) {
  LessonPlaces at;
  at.compact = scene.is_figure || window.w < px(900) || window.h < px(560);
  at.header = {0, 0, window.w, top_bar_height()};
  scene.places = {};
  scene.places.form = at.compact ? Form::narrow : Form::wide;
  const Rect rest{0, at.header.h, window.w, window.h - at.header.h};
  // A closing stage has no pages to turn in a figure.
  const bool has_buttons = !scene.is_picture && !(scene.is_figure && scene.has_exercise());
  const float buttons = has_buttons ? px(at.compact ? 60 : 92) : 0;
  if (window.h > window.w * 0.9f) {
    const float text = text_only
                           ? rest.h - buttons
                           : std::round(std::clamp(text_height, rest.h * 0.25f, rest.h * 0.48f));
    at.buttons = {0, window.h - buttons, window.w, buttons};
    at.text = {0, at.buttons.y - text, window.w, text};
    scene.places.canvas = at.stage = {0, rest.y, window.w, at.text.y - rest.y};
    return at;
  }
  const float side =
      std::round(std::min(std::clamp(window.w * 0.29f, px(320), px(480)), window.w * 0.46f));
  at.buttons = {window.w - side, window.h - buttons, side, buttons};
  scene.places.canvas = at.stage = {0, rest.y, text_only ? 0 : window.w - side, rest.h};
  at.text = {at.stage.w, rest.y, window.w - at.stage.w, rest.h - buttons};
  if (text_only) at.buttons = {0, at.buttons.y, window.w, buttons};
  return at;
}

void draw_lesson_top_bar(Workspace& workspace, const LessonPlaces& at) {
  const CourseStep* step = find_in_course(workspace.scenario.id);
  const bool is_in_course = step != nullptr;
  std::string position;
  if (is_in_course && !workspace.embedded) {
    position = t(at.compact ? "{}/{}" : "Lesson {} of {}",
                 {std::to_string(step - course().data() + 1), std::to_string(course().size())});
  }
  const CatalogueSection section =
      workspace.scenario.playground ? CatalogueSection::learn : CatalogueSection::topics;
  top_bar(workspace, at.header,
          {.section = is_in_course ? CatalogueSection::course : section,
           .title = std::string(translated(workspace.scenario, workspace.scenario.title)),
           .detail = position,
           .offers_lab = true});
}

void draw_page_buttons(Workspace& workspace, const LessonPlaces& at, bool can_go_back,
                       const NextAction& next) {
  if (at.buttons.h <= 0) return;
  Controls& controls = workspace.controls;
  begin_region("lesson buttons", at.buttons, palette().panel);
  const Rect row = at.button_row();
  const Zoom zoom(large_type);
  const float back = std::round(row.w * 0.3f);
  controls.default_focus = next.awaits_task ? "guide.task" : "guide.next";
  if (button(controls, "guide.back", {row.x, row.y, back, row.h},
             {.label = t("Back"), .enabled = can_go_back}))
    workspace.command("lesson_previous");
  if (button(controls, "guide.next", {row.x + back + px(10), row.y, row.w - back - px(10), row.h},
             {.label = next.label,
              .loud = next.loud,
              .enabled = !next.command.empty() && !next.awaits_task}))
    workspace.command(next.command);
  end_region();
}

void page_keys(Workspace& workspace, const NextAction& next) {
  if (!has_plain_keys(workspace) || ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup)) return;
  const auto pressed = [](ImGuiKey key) { return ImGui::IsKeyPressed(key, false); };
  const bool confirms =
      workspace.controls.focus.empty() && (pressed(ImGuiKey_Space) || pressed(ImGuiKey_Enter));
  const bool turns_page = pressed(ImGuiKey_RightArrow) || pressed(ImGuiKey_PageDown) || confirms;
  if (turns_page && !next.command.empty()) workspace.command(next.command);
  if (pressed(ImGuiKey_LeftArrow) || pressed(ImGuiKey_PageUp)) workspace.command("lesson_previous");
  if (pressed(ImGuiKey_Home)) workspace.command("lesson_restart");
  if (pressed(ImGuiKey_Escape)) workspace.lesson.term.clear();
  for (int i = 0; i < 9; ++i) {
    if (pressed(static_cast<ImGuiKey>(ImGuiKey_1 + i)))
      workspace.command("answer", std::to_string(i));
  }
}

// A dashed stub stands for the part of a live run that is no longer in memory. Returns the rest of
// the track.
static Rect draw_discarded_past(Controls& controls, const Rect& track, Time until_us) {
  const Surface surface = ImGui::GetWindowDrawList();
  const std::string_view label = t("Discarded");
  const float label_width = draw::text_width(Type::small, label) + px(2);
  const Rect stub{track.x, track.y, std::min(label_width, track.w / 3), track.h};
  const float y = track.center().y;
  draw::dashed(surface, {stub.x, y}, {stub.right(), y}, palette().muted, px(1.5f), px(2), px(3));
  // On a short track the label overhangs the stub, so it stays at the top, above the knob.
  draw::text_in(surface, {stub.x, track.y - px(1.5f), label_width, px(13)}, Type::small,
                palette().muted, label);
  controls.add_text(OutlineRole::text, t("The run before {} was discarded to save memory.",
                                         {clock_text(until_us, 0)}));
  return Rect::between({stub.right() + px(8), track.y}, track.max());
}

std::optional<Time> draw_time_track(const Scene& scene, Controls& controls, const Rect& rect,
                                    Time reached_us, Time length_us) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const Zoom zoom(1.34f);
  int decimals = length_us < seconds(3) ? 3 : 2;
  if (length_us >= seconds(1000) && rect.w < px(160)) decimals = 0;  // a phone needs the room
  const float clock = draw::text_width(Type::mono, clock_text(length_us, decimals)) + px(4);
  Rect track{rect.x, rect.y, rect.w - clock - px(26), rect.h};
  Time from_us = 0;
  if (const Event* horizon = scene.timeline->horizon()) {
    from_us = std::min(horizon->at_us, length_us - 1);
    track = draw_discarded_past(controls, track, from_us);
  }
  const auto span_us = static_cast<double>(length_us - from_us);
  draw::text_in(list, {track.right() + px(12), rect.y, clock, rect.h}, Type::mono, p.muted,
                clock_text(scene.timeline->cursor_us(), decimals), draw::Align::right);
  std::optional<Time> pointed_us;
  const float knob_reach = px(8);  // the knob overhangs both ends of the track
  const Rect grip{track.x - knob_reach / 2, track.y, track.w + 1.5f * knob_reach, track.h};
  if (touch_area(controls, "guide.time", grip).held) {
    const double part = std::clamp((ImGui::GetIO().MousePos.x - track.x) / track.w, 0.f, 1.f);
    pointed_us = from_us + static_cast<Time>(part * span_us);
  }
  controls.describe("guide.time", t("Time"));
  const auto width_until = [&](Time time_us) {
    return track.w * static_cast<float>(static_cast<double>(time_us - from_us) / span_us);
  };
  const Rect rail{track.x, track.center().y - px(2), track.w, px(4)};
  const float played = width_until(scene.timeline->cursor_us());
  draw::fill(list, rail, p.line, px(2));
  draw::fill(list, {rail.x, rail.y, width_until(reached_us), rail.h}, with_alpha(p.sky, 0.4f),
             px(2));
  draw::fill(list, {rail.x, rail.y, played, rail.h}, p.sky, px(2));
  Surface(list).disc({rail.x + played, track.center().y}, px(6), p.text);
  return pointed_us;
}

void draw_titled_card(Column& column, Icon icon, ImU32 ink, std::string_view title,
                      std::string_view text) {
  column.begin_card(ink);
  column.signed_paragraph(icon, ink, Type::strong, ink, title);
  if (!text.empty()) column.paragraph(Type::body, palette().text, text);
  column.end_card();
}

float titled_card_height(float width, std::string_view text) {
  return px(30) + draw::paragraph(nullptr, 0, 0, width, Type::strong, 0, "M") +
         draw::paragraph(nullptr, 0, 0, width - px(24), Type::body, 0, text);
}

void draw_lesson_card(Column& column, Icon icon, ImU32 ink, std::string_view title,
                      std::string_view text) {
  const Zoom zoom(large_type);
  draw_titled_card(column, icon, ink, title, text);
}

}  // namespace netsplit::ui
