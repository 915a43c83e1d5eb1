#include "ui/screens/lesson/lesson_text.h"

#include <algorithm>
#include <cmath>

#include "core/library/course.h"
#include "core/library/library.h"
#include "core/scenario/lessons/design_lesson.h"
#include "ui/screens/lesson/lesson_frame.h"
#include "ui/screens/lesson/linked_text.h"
#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

class PageText {
 public:
  PageText(Workspace& workspace, Column& column, bool compact)
      : workspace_(workspace), controls_(workspace.controls), column_(column), compact_(compact) {}

  void draw() {
    const Scenario& scenario = workspace_.scenario;
    const LessonPage kind = page_kind(workspace_);
    if (kind == LessonPage::recap) return recap();
    progress();
    if (kind == LessonPage::introduction) {
      heading(said(scenario.title));
      body(said(scenario.summary), {});
    } else if (kind == LessonPage::step) {
      step(*step_told(workspace_));
    } else {
      takeaway(scenario.takeaway);
      if (is_design_lesson(scenario)) skip_exercise();
    }
  }

 private:
  std::string_view said(std::string_view text) const {
    return translated(workspace_.scenario, text);
  }
  float body_type() const { return compact_ ? large_type : 1.39f; }
  void gap() { column_.skip(compact_ ? 8 : 20); }

  void progress() {
    const std::size_t pages = workspace_.scenario.lesson.size() + 1;
    const Rect row = column_.take(px(4));
    const float pitch = (row.w + px(6)) / static_cast<float>(pages);
    for (std::size_t i = 0; i < pages; ++i) {
      draw::fill(
          ImGui::GetWindowDrawList(),
          {row.x + pitch * static_cast<float>(i), row.y, std::max(pitch - px(6), 1.f), row.h},
          i < workspace_.lesson.page ? palette().sky : palette().line, px(2));
    }
    column_.skip(compact_ ? 8 : 28);
  }

  void heading(std::string_view text) {
    const Zoom zoom(compact_ ? 1.2f : 1.6f);
    column_.paragraph(Type::title, palette().text, text);
    column_.skip(compact_ ? 3 : 9);
  }

  void body(std::string_view text, const std::vector<std::string>& terms) {
    draw_linked_text(workspace_, controls_, column_, text, terms, body_type(), compact_);
  }

  void feedback() {
    if (workspace_.lesson.page < 2) return;
    const std::optional<AnswerFeedback> feedback =
        answer_feedback(workspace_, workspace_.lesson.page - 2);
    if (!feedback) return;
    const Palette& p = palette();
    const bool is_right = feedback->kind == AnswerFeedback::Kind::right;
    const bool is_wrong = feedback->kind == AnswerFeedback::Kind::wrong;
    const Icon icon = is_right ? Icon::check : is_wrong ? Icon::cross : Icon::none;
    const ImU32 ink = is_right ? p.green : is_wrong ? p.orange : p.sky;
    draw_lesson_card(column_, icon, ink, feedback->heading, feedback->explanation);
  }

  float row_height() const { return px(compact_ ? 44 : 48); }

  // A button as wide as the column.
  void choice(std::string_view name, const ButtonLook& look, std::string_view command) {
    const float least = row_height();
    const Zoom zoom(large_type);
    const Rect rect = column_.take(button_height(look, column_.width(), least));
    if (button(controls_, name, rect, look)) workspace_.command(command);
    column_.skip(compact_ ? 4 : 8);
  }

  // On a phone, short answers share a row, so that all of them are in sight.
  void answers(const LessonStep& step) {
    const float least = row_height();
    const Zoom zoom(large_type);
    const auto picked = workspace_.lesson.picked.find(step_index(workspace_));
    const float gap = px(compact_ ? 4 : 6);
    const float pitch = (column_.width() + gap) / static_cast<float>(step.answers.size());
    const auto fits = [&](const std::string& answer) {
      return draw::text_width(Type::body, said(answer)) + px(58) < pitch;
    };
    const bool shares_row = compact_ && std::all_of(step.answers.begin(), step.answers.end(), fits);
    Rect row;
    for (std::size_t i = 0; i < step.answers.size(); ++i) {
      const bool is_picked = picked != workspace_.lesson.picked.end() && picked->second == i;
      const ButtonLook look{.icon = is_picked ? Icon::dot : Icon::none,
                            .label = said(step.answers[i]),
                            .on = true,
                            .enabled = !workspace_.stage.transition.is_arriving,
                            .left = true};
      const float height = button_height(look, column_.width(), least);
      if (!shares_row || i == 0) row = column_.take(height + gap);
      const Rect rect =
          shares_row ? Rect{row.x + pitch * static_cast<float>(i), row.y, pitch - gap, height}
                     : Rect{row.x, row.y, row.w, height};
      if (button(controls_, "guide.answer." + std::to_string(i), rect, look))
        workspace_.command("answer", std::to_string(i));
      if (is_picked) draw::frame(ImGui::GetWindowDrawList(), rect, palette().sky, px(7), px(1.5f));
    }
  }

  void question(const LessonStep& step) {
    const Zoom zoom(body_type());
    column_.paragraph(Type::strong, palette().text, said(step.question));
    column_.skip(compact_ ? 5 : 10);
  }

  void step(const LessonStep& step) {
    heading(said(step.title));
    body(said(step.text), step.terms);
    feedback();
    if (!step.answers.empty()) {
      question(step);
      answers(step);
    }
    if (!step.wait) return;
    const std::string label = task_words(workspace_, step);
    const bool is_ready = !workspace_.stage.transition.is_arriving;
    const ButtonLook look{
        .icon = Icon::hand, .label = label, .loud = is_ready, .enabled = is_ready, .left = true};
    choice("guide.task", look, "lesson_show");
  }

  void aside(std::string_view title, std::string_view text, ImU32 ink) {
    if (text.empty()) return;
    const Zoom zoom(large_type);
    column_.paragraph(Type::strong, palette().muted, title);
    column_.paragraph(Type::body, ink, text);
  }

  void takeaway(const Takeaway& end) {
    heading(end.text.empty() ? t("End of the lesson") : t("Takeaway"));
    feedback();
    {
      const Zoom zoom(compact_ ? 1 : 1.25f);
      body(said(end.text), {});
    }
    aside(t("In real systems"), said(end.used_in), palette().text);
    gap();
    // Only the library's addresses are links: a shared lesson could label any address as a paper.
    const Scenario* listed = find_scenario(workspace_.scenario.id);
    const bool linked = !end.url.empty() && listed != nullptr && listed->takeaway == end;
    const float top = column_.y();
    aside(t("Read more"), end.source, linked ? palette().sky : palette().text);
    if (!linked) return;
    const Touch touch = touch_area(controls_, "guide.source",
                                   {column_.x(), top, column_.width(), column_.y() - top});
    controls_.describe("guide.source", t("Read more"), end.source);
    if (touch.hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    if (touch.pressed) workspace_.command("lesson_source");
  }

  void skip_exercise() {
    const std::string& next = workspace_.scenario.next;
    if (workspace_.embedded || find_listed(next) == nullptr) return;
    gap();
    choice("guide.next_lesson", {.label = t("Next lesson")}, "learn:" + next);
  }

  void recap() {
    heading(t("The course on one page"));
    const std::span<const CourseStep> steps = course();
    const auto columns =
        std::clamp<std::size_t>(static_cast<std::size_t>(column_.width() / px(380)), 1, 3);
    const std::size_t rows = (steps.size() + columns - 1) / columns;
    const float pitch = (column_.width() + px(28)) / static_cast<float>(columns);
    const Zoom zoom(large_type);
    float bottom = column_.y();
    for (std::size_t c = 0; c < columns; ++c) {
      Column part(column_.x() + pitch * static_cast<float>(c) + px(22), column_.y(),
                  pitch - px(44));
      for (std::size_t i = c * rows; i < std::min(steps.size(), (c + 1) * rows); ++i) {
        draw::text_in(ImGui::GetWindowDrawList(), {part.x() - px(24), part.y(), px(18), px(19)},
                      Type::strong, palette().sky, std::to_string(i + 1), draw::Align::right);
        part.paragraph(Type::body, palette().text, translated(steps[i].learned));
        part.skip(10);
      }
      bottom = std::max(bottom, part.y());
    }
    column_.advance(bottom - column_.y());
  }

  Workspace& workspace_;
  Controls& controls_;
  Column& column_;
  bool compact_;
};

}  // namespace

void draw_linked_text(Scene& scene, Controls& controls, Column& column, std::string_view text,
                      const std::vector<std::string>& terms, float zoom, bool compact) {
  std::string& open = scene.lesson.term;
  {
    const Zoom large(zoom);
    const std::string pressed = linked_paragraph(controls, column, text, terms);
    if (!pressed.empty()) open = open == pressed ? std::string() : pressed;
  }
  column.skip(compact ? 8 : 20);
  if (const GlossaryEntry* english = find_term(open)) {
    const GlossaryEntry entry = translated(*english);
    draw_lesson_card(column, Icon::none, palette().sky, entry.term, entry.definition);
  }
}

void draw_lesson_page(Workspace& workspace, Column& column, bool compact) {
  PageText(workspace, column, compact).draw();
}

}  // namespace netsplit::ui
