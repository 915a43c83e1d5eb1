// The lesson: short steps tied to the run, questions to guess at before looking, and what the
// reader is asked to do.
#include <algorithm>

#include "core/library/course.h"
#include "core/library/library.h"
#include "ui/panels/lesson_prompts.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/lesson_player.h"

namespace netsplit::ui {
namespace {

constexpr float indent_css = 30;
constexpr std::size_t keys_max = 9;

float row_height(const Scene& scene) { return px(scene.places.form == Form::narrow ? 44 : 30); }

// Text beside the step's number.
void line_of(Column& column, Type type, ImU32 ink, std::string_view text) {
  const float indent = px(indent_css);
  column.advance(draw::paragraph(ImGui::GetWindowDrawList(), column.x() + indent, column.y(),
                                 column.width() - indent, type, ink, text));
}

Rect indented(Column& column, float height) {
  Rect r = column.take(height);
  r.x += px(indent_css);
  r.w -= px(indent_css);
  return r;
}

std::string key_of_number(std::size_t index) {
  return index < keys_max ? std::to_string(index + 1) : std::string();
}

// The answers are offered only while the question's step is shown. The feedback stays.
void question(Workspace& workspace, Column& column, std::size_t index, bool now) {
  const Palette& p = palette();
  const LessonStep& step = workspace.scenario.lesson[index];
  column.skip(2);
  line_of(column, now ? Type::strong : Type::caption, now ? p.text : p.muted,
          translated(workspace.scenario, step.question));
  column.skip(6);
  Column inner(column.x() + px(indent_css), column.y(), column.width() - px(indent_css));
  const std::string command =
      now ? draw_answers(workspace, workspace.controls, inner, row_height(workspace)) : "";
  if (truth_of(workspace, index) != nullptr) {
    draw_answer_feedback(workspace, inner, index);
  } else if (workspace.lesson.picked.contains(index)) {
    inner.paragraph(Type::caption, p.muted,
                    t("The answer is revealed by {}.", {clock_text(step.reveal.at_us)}));
    inner.skip(6);
  }
  column.advance(inner.y() - column.y() + px(2));
  if (!command.empty()) workspace.command(command, {});
}

// What the reader is to do, and that it is done.
void task_card(Workspace& workspace, Column& column, const LessonStep& step) {
  const Task& task = *step.wait;
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const bool done = workspace.lesson.task_done;
  const ImU32 ink = done ? p.green : p.orange;
  column.skip(2);
  const std::string words_of_task = task_words(workspace, step);
  // A changed parameter is a run of its own, in which nothing has to go on.
  const bool varied = done && !task.input;
  const std::string_view title = varied ? words_of_task
                                 : done ? t("Done. Press Play to continue.")
                                        : t("Your turn");
  const float width = column.width() - px(indent_css + 20);
  const Rect head = indented(column, draw::paragraph(nullptr, 0, 0, width, Type::strong, 0, title));
  draw_icon(list, done ? Icon::check : Icon::pointer,
            {head.x + px(7), head.y + face(Type::strong).line / 2}, px(13), ink);
  draw::paragraph(list, head.x + px(20), head.y, width, Type::strong, ink, title);
  if (!varied) line_of(column, Type::caption, mix(p.muted, p.text, 0.6f), words_of_task);
  column.skip(6);
  if (!done) {
    const Rect row = indented(column, row_height(workspace));
    const ButtonLook show{.label = t("Show me"), .type = Type::caption};
    const float w = button_width(show);
    if (button(workspace.controls, "lesson.show", {row.x, row.y, w, row.h}, show))
      workspace.after_drawing([&workspace] { show_task(workspace); });
    const ButtonLook pass{
        .label = t("Skip this task"), .plain = true, .left = true, .type = Type::caption};
    Rect rest{row.x + w + px(6), row.y, row.w - w - px(6), row.h};
    // In a slender column it stands below.
    if (button_width(pass) > rest.w) rest = indented(column, row_height(workspace));
    if (button(workspace.controls, "lesson.pass", rest, pass)) {
      pass_step(workspace);
      workspace.play(true);
    }
  } else if (varied) {
    const Rect row = indented(column, row_height(workspace));
    const ButtonLook again{.icon = Icon::play, .label = t("Play it again"), .type = Type::caption};
    if (button(workspace.controls, "lesson.again", {row.x, row.y, button_width(again), row.h},
               again)) {
      workspace.seek_time(0);
      workspace.play(true);
    }
  }
  column.skip(8);
}

void number_of_step(Surface surface, ImVec2 c, std::size_t index, bool now, bool done) {
  const Palette& p = palette();
  if (done) {
    surface.disc(c, px(10), p.green);
    draw_icon(surface, Icon::check, c, px(12), theme() == Theme::dark ? p.on_fill : p.panel);
    return;
  }
  surface.disc(c, px(10), now ? p.fill : p.raised);
  if (!now) surface.ring(c, px(10), p.line, px(1));
  draw::text_in(surface, {c.x - px(10), c.y - px(10), px(20), px(20)}, Type::caption_strong,
                now ? p.on_fill : p.muted, std::to_string(index + 1), draw::Align::center);
}

// Why playing stands still, and the way on for who has read it.
void reading_row(Workspace& workspace, Column& column) {
  const Rect r = indented(column, row_height(workspace));
  const ButtonLook look{.icon = Icon::play, .label = t("Continue"), .type = Type::caption};
  const float w = button_width(look);
  if (button(workspace.controls, "lesson.read_on", {r.x, r.y, w, r.h}, look))
    workspace.command("read_on", {});
  draw::text_in(ImGui::GetWindowDrawList(), {r.x + w + px(10), r.y, r.w - w - px(10), r.h},
                Type::caption, palette().muted, t("Paused for reading"));
  column.skip(8);
}

// Back and on among the steps, at the heading's right; how wide they are.
float paging(Workspace& workspace, const Column& column) {
  const std::size_t steps = workspace.scenario.lesson.size();
  if (steps < 2) return 0;
  const float side = px(workspace.touch ? 44 : 24);
  const float y = column.y() + px(10) - side / 2;
  const float x = column.x() + column.width() - 2 * side;
  const std::size_t place = step_index(workspace);
  if (button(workspace.controls, "lesson.previous", {x, y, side, side},
             {.icon = Icon::step_back,
              .tip = t("Previous step"),
              .plain = true,
              .enabled = place > 0}))
    workspace.command("lesson_previous", {});
  if (button(
          workspace.controls, "lesson.next", {x + side, y, side, side},
          {.icon = Icon::step, .tip = t("Next step"), .plain = true, .enabled = place + 1 < steps}))
    workspace.command("lesson_next", {});
  return 2 * side + px(8);
}

// Steps are written for the run that includes the tasks before them.
void skipped_task_note(const Scene& scene, Column& column) {
  const std::vector<LessonStep>& steps = scene.scenario.lesson;
  const std::size_t skipped = scene.lesson.skipped_task.value_or(steps.size());
  if (skipped >= steps.size() || !steps[skipped].wait) return;
  line_of(column, Type::caption, palette().orange,
          t("This step assumes a task that you skipped: {}.", {task_words(scene, steps[skipped])}));
  column.skip(8);
}

void step_panel(Workspace& workspace, Column& column, std::size_t index) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  LessonState& state = workspace.lesson;
  const LessonStep* told_now = step_told(workspace);
  const bool now = index == step_index(workspace) && told_now != nullptr;
  LessonStep step = now ? *told_now : workspace.scenario.lesson[index];
  if (step.title.empty()) step.title = t("What happens");  // it is being written
  const std::string_view title = translated(workspace.scenario, step.title);
  const std::string_view text = translated(workspace.scenario, step.text);
  const bool done = index < step_index(workspace);
  const float indent = px(indent_css);
  const float width = column.width() - indent;
  float height = draw::paragraph(nullptr, 0, 0, width, Type::strong, 0, title);
  // Only the present step is told in full; the others are its table of contents.
  const bool told = now || workspace.scenario.lesson.size() <= 2;
  if (told) height += draw::paragraph(nullptr, 0, 0, width, Type::body, 0, text);
  height = std::max(height, px(workspace.touch ? 36 : 22));
  const Rect area{column.x() - px(6), column.y() - px(3), column.width() + px(12), height + px(8)};
  if (now && state.arrived) {
    state.arrived = false;
    const float top = ImGui::GetWindowPos().y;
    const auto answers = static_cast<float>(workspace.scenario.lesson[index].answers.size());
    const float below = std::max(px(120), px(50) + answers * (row_height(workspace) + px(6)));
    const bool seen = area.y > top && area.bottom() + below < top + ImGui::GetWindowHeight();
    // A phone's sheet has room for the step and its question, not for what was before.
    const bool is_tight = area.h + below > 0.7f * ImGui::GetWindowHeight();
    const float lead = workspace.places.form == Form::narrow || is_tight ? 0.02f : 0.3f;
    // But for what came of a guess.
    const float verdict_h =
        answers == 0 && state.picked.count(index - 1) != 0 && lead < 0.1f ? px(60) : 0;
    if (!seen) ImGui::SetScrollFromPosY(area.y - verdict_h - top, lead);
  }
  const Touch touch = touch_area(workspace.controls, "lesson." + std::to_string(index), area);
  if (touch.hovered && !now) draw::fill(list, area, with_alpha(p.hover, 0.5f), px(6));
  const ImU32 title_ink = now || done ? p.text : p.muted;
  number_of_step(list, {column.x() + px(10), column.y() + px(10)}, index, now, done);
  float y = column.y();
  y += draw::paragraph(list, column.x() + indent, y, width, Type::strong, title_ink, title);
  if (told)
    draw::paragraph(list, column.x() + indent, y, width, Type::body, mix(p.muted, p.text, 0.6f),
                    text);
  column.advance(height);
  column.skip(10);
  if (now) skipped_task_note(workspace, column);
  if (now && workspace.is_playing() && state.waits_for_reader) reading_row(workspace, column);
  const bool asks = !step.question.empty() && !step.answers.empty();
  if (asks && (now || (done && state.picked.count(index) != 0)))
    question(workspace, column, index, now);
  if (now && step.wait) task_card(workspace, column, step);
  if (touch.pressed) workspace.after_drawing([&workspace, index] { go_to_step(workspace, index); });
}

// An experiment without a lesson can get one.
void first_step(Workspace& workspace, Column& column) {
  const std::string now = clock_text(workspace.timeline->cursor_us());
  const std::string label = t("Add a step here, at {}", {now});
  const ButtonLook look{.icon = Icon::plus, .label = label, .left = true, .type = Type::caption};
  const Rect row = column.take(button_height(look, column.width(), row_height(workspace)));
  if (button(workspace.controls, "lesson.first", row, look))
    workspace.after_drawing([&workspace] { workspace.add_lesson_step(); });
  column.skip(10);
}

// The lesson is about another run: one line of it is left, and the way back.
void stepped_aside(Workspace& workspace, Column& column) {
  column.heading(t("Lesson"));
  column.paragraph(Type::body, mix(palette().muted, palette().text, 0.6f),
                   t("You changed this run. The lesson describes the original."));
  column.skip(8);
  const ButtonLook look{.icon = Icon::undo, .label = t("Back to the original")};
  const Rect row = column.take(row_height(workspace));
  if (button(workspace.controls, "lesson.back", {row.x, row.y, button_width(look), row.h}, look))
    workspace.after_drawing([&workspace] { back_to_lesson(workspace); });
  column.skip(8);
}

void stagings_panel(Workspace& workspace, Column& column) {
  if (workspace.scenario.stagings.empty()) return;
  column.skip(6);
  column.heading(t("Key moments"));
  const bool keys_free = !holds_up(workspace, step_index(workspace));
  for (std::size_t i = 0; i < workspace.scenario.stagings.size(); ++i) {
    const Staging& staging = workspace.scenario.stagings[i];
    const std::string key = keys_free && !workspace.touch ? key_of_number(i) : std::string();
    const ButtonLook look{.icon = staging.then.empty() ? Icon::play : Icon::branch,
                          .label = translated(workspace.scenario, staging.title),
                          .key = key,
                          .left = true,
                          .type = Type::caption};
    const Rect r = column.take(button_height(look, column.width(), row_height(workspace)));
    if (button(workspace.controls, "staging." + std::to_string(i), r, look))
      workspace.after_drawing([&workspace, i] { stage(workspace, i); });
    column.skip(6);
  }
}

// True when another experiment was opened.
void next_one(Workspace& workspace, Column& column, std::string_view name, std::string_view heading,
              const Scenario& next) {
  column.skip(6);
  column.heading(heading);
  const ButtonLook look{.icon = Icon::step,
                        .label = translated(next, next.title),
                        .left = true,
                        .type = Type::caption};
  const Rect row = column.take(button_height(look, column.width(), row_height(workspace)));
  if (button(workspace.controls, name, row, look)) workspace.command("open", next.id);
}

void next_panel(Workspace& workspace, Column& column) {
  const Scenario* next =
      workspace.scenario.next.empty() ? nullptr : find_listed(workspace.scenario.next);
  const CourseStep* step = next_in_course(workspace.scenario.id);
  const Scenario* lesson = step == nullptr ? nullptr : find_scenario(step->scenario);
  const bool is_same = lesson != nullptr && next != nullptr && lesson->id == next->id;
  if (lesson != nullptr && !is_same)
    next_one(workspace, column, "next_lesson", t("Next in the course"), *lesson);
  if (next != nullptr)
    next_one(workspace, column, "next",
             is_same ? t("Next in the course") : t("Next in the library"), *next);
  if (workspace.scenario.id != course().back().scenario) return;
  column.skip(6);
  const ButtonLook look{.icon = Icon::check, .label = t("The course"), .left = true};
  const Rect row = column.take(button_height(look, column.width(), row_height(workspace)));
  if (button(workspace.controls, "course", row, look)) workspace.command("start", "course");
}

}  // namespace

void lesson_panel(Workspace& workspace, Column& column) {
  const Palette& p = palette();
  const Scenario& scenario = workspace.scenario;
  if (workspace.lesson.left) {
    const std::uint64_t generation = workspace.generation();
    stepped_aside(workspace, column);
    // Its writer goes on with the run as it is now.
    if (workspace.written == workspace.opened) first_step(workspace, column);
    if (generation == workspace.generation()) stagings_panel(workspace, column);
    if (generation == workspace.generation()) next_panel(workspace, column);
    return column.skip(10);
  }
  if (!scenario.summary.empty() || !scenario.lesson.empty()) {
    const float baseline = column.y() + px(14);
    const float w = draw::text_width(Type::caption, t("Start again"));
    const bool begun =
        !scenario.lesson.empty() && (step_index(workspace) > 0 || !workspace.lesson.picked.empty());
    const float pages = paging(workspace, column);
    if (begun &&
        text_link(workspace.controls, "lesson.restart", column.x() + column.width() - w - pages,
                  baseline, Type::caption, t("Start again")))
      workspace.after_drawing([&workspace] { restart_lesson(workspace); });
    const bool guided = !scenario.lesson.empty();  // the heading then leads to the lesson view
    if (guided && text_link(workspace.controls, "learn", column.x(), baseline, Type::caption_strong,
                            t("Lesson view")))
      return workspace.command("learn", {});
    column.heading(guided ? std::string_view() : t("Lesson"));
  }
  if (!scenario.summary.empty()) {
    column.paragraph(Type::body, mix(p.muted, p.text, 0.6f),
                     translated(scenario, scenario.summary));
    column.skip(10);
  }
  if (scenario.summary.empty() && scenario.lesson.empty()) column.heading(t("Lesson"));
  if (scenario.lesson.empty()) return first_step(workspace, column);
  const std::uint64_t generation = workspace.generation();
  for (std::size_t i = 0; i < workspace.scenario.lesson.size(); ++i) {
    if (follows_open_question(workspace, i)) {  // the titles would give the answer away
      line_of(column, Type::caption, p.muted, t("The remaining steps appear after the question."));
      column.skip(10);
      break;
    }
    step_panel(workspace, column, i);
  }
  // After the last step the way on comes first.
  const bool at_end = step_index(workspace) + 1 >= workspace.scenario.lesson.size();
  if (at_end && !holds_up(workspace, step_index(workspace)) && !scenario.takeaway.text.empty()) {
    column.heading(t("Takeaway"));
    column.paragraph(Type::body, p.text, translated(scenario, scenario.takeaway.text));
    column.skip(6);
  }
  (at_end ? next_panel : stagings_panel)(workspace, column);
  if (generation == workspace.generation())
    (at_end ? stagings_panel : next_panel)(workspace, column);
  column.skip(10);
}

}  // namespace netsplit::ui
