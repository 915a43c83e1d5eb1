#include "ui/screens/lesson/lesson_screen.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/library/library.h"
#include "ui/screens/lesson/lesson_frame.h"
#include "ui/screens/lesson/lesson_mirror.h"
#include "ui/screens/lesson/lesson_text.h"
#include "ui/text/strings.h"
#include "ui/workspace/link_view.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

void draw_time_line(Workspace& workspace, LessonStoryline& storyline, const Rect& rect) {
  begin_region("lesson time line", rect, palette().ground);
  const PageTransition& transition = workspace.stage.transition;
  const bool can_replay = !transition.is_arriving && transition.from_us < transition.to_us;
  if (button(workspace.controls, "guide.replay", {rect.x + px(8), rect.y, rect.h, rect.h},
             {.icon = Icon::restart,
              .tip = t("Play this step again"),
              .plain = true,
              .enabled = can_replay}))
    workspace.after_drawing([&storyline, &workspace] { storyline.replay(workspace); });
  const Rect track = Rect::between({rect.x + rect.h + px(21), rect.y}, rect.max());
  const std::optional<Time> time_us = draw_time_track(
      workspace, workspace.controls, track, transition.to_us, lesson_length_us(workspace));
  if (time_us && !transition.is_arriving)
    workspace.after_drawing(
        [&storyline, &workspace, time_us] { storyline.rewind(workspace, *time_us); });
  end_region();
}

}  // namespace

void LessonScreen::enter(Workspace& workspace) {
  std::size_t page = first_page_.value_or(0);
  if (!first_page_) {
    const Time now_us = workspace.timeline->cursor_us();
    workspace.show_original();
    workspace.finish_seek();
    if (const auto step = step_at_cursor(workspace); step && now_us > 0) page = *step + 1;
    if (bookmark_.opened == workspace.opened && bookmark_.time_us == now_us) page = bookmark_.page;
    if (workspace.embedded) page = 0;
  }
  storyline_.open(workspace, page, bookmark_);
}

void LessonScreen::leave(Workspace& workspace) { bookmark_ = storyline_.close(workspace); }

void LessonScreen::advance(Workspace& workspace, double dt_s) {
  storyline_.advance(workspace, dt_s);
}

std::optional<Status> LessonScreen::command(Workspace& workspace, std::string_view name,
                                            std::string_view argument) {
  const LessonStep* step = step_told(workspace);
  const bool is_answer_key = name == "number" && step != nullptr && !step->answers.empty();
  if (name == "lesson" || name == "answer" || is_answer_key) {
    const Result<std::int64_t> number = parse_integer(argument, 0, INT64_MAX);
    if (!number) return number.failure();
    const auto index = static_cast<std::size_t>(number.value());
    if (name != "lesson")
      storyline_.answer(workspace, is_answer_key ? index - 1 : index);
    else
      storyline_.jump_to(workspace, index + 1);
  } else if (name == "lesson_next") {
    storyline_.turn_page(workspace);
  } else if (name == "lesson_previous") {
    storyline_.jump_to(workspace, std::max<std::size_t>(workspace.lesson.page, 1) - 1);
  } else if (name == "lesson_restart") {
    storyline_.restart(workspace);
  } else if (name == "lesson_show") {
    if (step != nullptr && step->wait) storyline_.turn_page(workspace);
  } else {
    return std::nullopt;
  }
  return Done{};
}

bool LessonScreen::is_rewound(const Scene& scene) const {
  return !storyline_.is_under_way() && scene.timeline->cursor_us() < scene.stage.transition.to_us;
}

std::string LessonScreen::short_address(const Workspace& workspace) const {
  const Scenario* listed = find_scenario(workspace.scenario.id);
  if (listed == nullptr || !(*listed == workspace.scenario) || is_rewound(workspace)) return {};
  const std::size_t page = workspace.lesson.page;
  return "#" + listed->id + (page == 0 ? "" : "/" + std::to_string(page));
}

// The tasks that the reader has done are not part of the lesson.
ShareLink LessonScreen::link(const Workspace& workspace) const {
  ShareLink link;
  link.scenario = workspace.scenario;
  if (workspace.lesson.page > 0) link.view["page"] = std::to_string(workspace.lesson.page);
  if (is_rewound(workspace)) link.view["at"] = std::to_string(workspace.timeline->cursor_us());
  return link;
}

bool LessonScreen::restore(Workspace& workspace, LinkView& view) {
  if (const auto page = take_number(view, "page"))
    storyline_.jump_to(workspace,
                       static_cast<std::size_t>(std::min<std::int64_t>(*page, INT32_MAX)));
  if (storyline_.is_under_way()) return false;
  if (const auto time_us = take_number(view, "at")) storyline_.rewind(workspace, *time_us);
  return true;
}

bool LessonScreen::is_moving(const Workspace& /*workspace*/) const {
  return storyline_.is_under_way();
}

bool LessonScreen::is_seeking(const Workspace& /*workspace*/) const {
  return storyline_.is_simulating();
}

void LessonScreen::write_mirror(JsonBuilder& out, Workspace& workspace) {
  out.key("page").number(static_cast<std::int64_t>(workspace.lesson.page));
  out.key("last_page").number(static_cast<std::int64_t>(last_page(workspace)));
  out.key("moving").flag(storyline_.is_under_way());
  std::vector<std::string> stage_text;
  if (has_design_stage(workspace) && !storyline_.is_under_way())
    stage_text = design_step_text(design_stage_.explanation(workspace));
  write_lesson(out, workspace,
               [&] { write_lesson_page(out, workspace, next_action(workspace), stage_text); });
}

void LessonScreen::draw_text(Workspace& workspace, const Rect& rect, bool compact) {
  begin_region("lesson text", rect, palette().panel, Region::scrolls);
  if (std::exchange(scrolled_for_page_, workspace.lesson.page) != workspace.lesson.page)
    ImGui::SetScrollY(0);
  const float margin = px(compact ? 16 : 32);
  const float top = rect.y - ImGui::GetScrollY();
  const bool centred = page_kind(workspace) == LessonPage::takeaway && !compact;
  float above_css = compact ? 10 : 24;
  if (centred) above_css = 72;
  const float width = std::min(rect.w - 2 * margin, centred ? px(680) : rect.w);
  Column column(rect.x + std::round((rect.w - width) / 2), top + px(above_css), width);
  draw_lesson_page(workspace, column, compact);
  text_height_ = column.y() + px(4) - top;
  end_scrolling_region(column.y());
}

// A lesson offers only the action that its task asks for.
void LessonScreen::draw_stage(Workspace& workspace, const Rect& rect) {
  Controls& controls = workspace.controls;
  if (has_design_stage(workspace))
    return draw_time_line(workspace, storyline_, design_stage_.draw(workspace, controls, rect));
  const LessonStep* step = step_told(workspace);
  const bool has_task = step != nullptr && step->wait && !storyline_.is_under_way();
  Offers offers;
  if (has_task && step->wait->input) offers = listed_offers(workspace, {*step->wait->input});
  if (has_task) offers.hint = phrase("Your task: {}", {task_words(workspace, *step)});
  offers.are_ringed = true;
  const LessonStage::Drawn drawn = stage_.draw(workspace, controls, rect, offers);
  draw_time_line(workspace, storyline_, drawn.time_line);
  if (drawn.chosen.empty()) return;
  storyline_.choose_move(drawn.chosen.front());
  workspace.command("lesson_show");
}

// A reader who turns the pages with Enter arrives at a question's first answer, not at Skip.
void LessonScreen::focus_question(const Scene& scene, Controls& controls) {
  const LessonStep* step = step_told(scene);
  const bool asks =
      step != nullptr && !step->answers.empty() && !scene.stage.transition.is_arriving;
  const bool was_asking = std::exchange(asks_, asks);
  if (!asks || scene.overlay != Overlay::none) return;
  const bool enters = controls.focus.empty() && ImGui::IsKeyPressed(ImGuiKey_Enter, false);
  if (enters || (!was_asking && !controls.focus.empty() && controls.focus != "guide.back"))
    controls.focus_on("guide.answer.0");
}

void LessonScreen::draw(Workspace& workspace, const Rect& window) {
  const LessonPage kind = page_kind(workspace);
  const LessonPlaces at = lesson_places(workspace, window, text_height_,
                                        kind == LessonPage::takeaway || kind == LessonPage::recap);
  const bool has_stage = at.stage.w > 0 && at.stage.h > 0;
  if (!has_stage) workspace.places.canvas = window;
  const NextAction next = next_action(workspace);
  focus_question(workspace, workspace.controls);
  page_keys(workspace, next);
  draw_text(workspace, at.text, at.compact);
  draw_page_buttons(workspace, at, workspace.lesson.page > 0, next);
  if (has_stage) draw_stage(workspace, at.stage);
  draw_lesson_top_bar(workspace, at);
}

}  // namespace netsplit::ui
