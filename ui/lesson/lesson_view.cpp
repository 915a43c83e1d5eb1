#include "ui/lesson/lesson_view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/library/course.h"
#include "ui/lesson/closing_controls.h"
#include "ui/lesson/lesson_frame.h"
#include "ui/lesson/lesson_text.h"
#include "ui/lesson/next_action.h"
#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

std::string course_position(const Scene& scene, bool compact) {
  const CourseStep* step = find_in_course(scene.scenario.id);
  if (step == nullptr || scene.embedded) return {};
  return t(compact ? "{}/{}" : "Lesson {} of {}",
           {std::to_string(step - course().data() + 1), std::to_string(course().size())});
}

bool can_go_back(const Scene& scene) {
  return scene.on_closing_stage() ? !address_before_closing_stage(scene).empty()
                                  : scene.lesson.page > 0;
}

std::string draw_lesson_buttons(const Scene& scene, Controls& controls, const LessonPlaces& at) {
  begin_region("lesson buttons", at.buttons, palette().panel);
  const Rect row = at.button_row();
  const Zoom zoom(large_type);
  const float back = std::round(row.w * 0.3f);
  const NextAction next = next_action(scene);
  controls.default_focus = next.awaits_task ? "guide.task" : "guide.next";
  std::string command;
  if (button(controls, "guide.back", {row.x, row.y, back, row.h},
             {.label = t("Back"), .enabled = can_go_back(scene)}))
    command = "lesson_previous";
  if (button(controls, "guide.next", {row.x + back + px(10), row.y, row.w - back - px(10), row.h},
             {.label = next.label,
              .loud = next.loud,
              .enabled = !next.command.empty() && !next.awaits_task}))
    command = next.command;
  end_region();
  return command;
}

// The keys of a slide show, so that a presenter's remote control works.
std::string lesson_keys(Scene& scene, const Controls& controls) {
  const ImGuiIO& io = ImGui::GetIO();
  if (scene.overlay != Overlay::none || io.KeyCtrl || io.KeyAlt || io.KeySuper) return {};
  const auto pressed = [](ImGuiKey key) { return ImGui::IsKeyPressed(key, false); };
  const bool unfocused = controls.focus.empty();
  if (is_slider_focused(controls)) return {};
  if (scene.on_closing_stage() && unfocused && pressed(ImGuiKey_Space)) return "toggle_play";
  if (pressed(ImGuiKey_RightArrow) || pressed(ImGuiKey_PageDown) ||
      (unfocused && (pressed(ImGuiKey_Space) || pressed(ImGuiKey_Enter))))
    return next_action(scene).command;
  if (pressed(ImGuiKey_LeftArrow) || pressed(ImGuiKey_PageUp)) return "lesson_previous";
  if (pressed(ImGuiKey_Home)) return "lesson_restart";
  if (pressed(ImGuiKey_Escape)) scene.guide.term.clear();
  for (int i = 0; i < 9; ++i) {
    if (pressed(static_cast<ImGuiKey>(ImGuiKey_1 + i))) return "answer:" + std::to_string(i);
  }
  return {};
}

}  // namespace

std::string LessonView::draw_text(Scene& scene, Controls& controls, const Rect& rect,
                                  bool compact) {
  begin_region("lesson text", rect, palette().panel, Region::scrolls);
  // A closing stage has one page, and its answer appears at the top.
  const std::pair page{scene.opened, scene.lesson.page + (scene.guide.shows_answer ? 1 : 0)};
  if (std::exchange(scrolled_for_, page) != page) ImGui::SetScrollY(0);
  const float margin = px(compact ? 16 : 32);
  const float top = rect.y - ImGui::GetScrollY();
  const bool centred = page_kind(scene) == LessonPage::takeaway && !compact;
  float above_css = compact ? 10 : 24;
  if (centred) above_css = 72;
  const float width = std::min(rect.w - 2 * margin, centred ? px(680) : rect.w);
  Column column(rect.x + std::round((rect.w - width) / 2), top + px(above_css), width);
  std::string command = draw_lesson_page(scene, controls, column, compact);
  text_height_ = column.y() + px(4) - top;
  ImGui::SetCursorScreenPos({rect.x, column.y()});
  ImGui::Dummy({1, 1});
  end_region();
  return command;
}

std::string LessonView::frame(Scene& scene, Controls& controls, const Rect& window) {
  const LessonPage kind = page_kind(scene);
  // The buttons of a closing stage come and go, and the stage must not move under the pointer.
  const float text_height = kind == LessonPage::closing_stage ? window.h * 0.40f : text_height_;
  const LessonPlaces at =
      lesson_places(window, text_height, kind == LessonPage::takeaway || kind == LessonPage::recap);
  const bool staged = at.stage.w > 0 && at.stage.h > 0;
  scene.places = {};
  scene.places.form = at.compact ? Form::narrow : Form::wide;
  scene.places.canvas = staged ? at.stage : window;
  std::string command = lesson_keys(scene, controls);
  const auto take = [&](std::string wanted) {
    if (!wanted.empty()) command = std::move(wanted);
  };
  take(draw_text(scene, controls, at.text, at.compact));
  take(draw_lesson_buttons(scene, controls, at));
  if (staged) take(stage_.frame(scene, controls, at.stage));
  take(draw_lesson_header(scene, controls, at,
                          {t("All lessons"), "start:course", course_position(scene, at.compact)}));
  return command;
}

}  // namespace netsplit::ui
