#include "ui/panels/lesson_prompts.h"

#include <algorithm>
#include <optional>

#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

// On a phone, short answers share a row, so that all of them are in sight.
bool answers_share_row(const Scene& scene, const LessonStep& step, float pitch) {
  const auto fits = [&](const std::string& answer) {
    return draw::text_width(Type::body, translated(scene.scenario, answer)) + px(58) < pitch;
  };
  return scene.places.form == Form::narrow &&
         std::all_of(step.answers.begin(), step.answers.end(), fits);
}

}  // namespace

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

std::string draw_answers(const Scene& scene, Controls& controls, Column& column, float row_height) {
  const std::size_t index = step_index(scene);
  const LessonStep& step = scene.scenario.lesson[index];
  const auto picked = scene.lesson.picked.find(index);
  const float gap = px(scene.places.form == Form::narrow ? 4 : 6);
  const float pitch = (column.width() + gap) / static_cast<float>(step.answers.size());
  const bool shares_row = answers_share_row(scene, step, pitch);
  std::string command;
  Rect row;
  for (std::size_t i = 0; i < step.answers.size(); ++i) {
    const bool is_picked = picked != scene.lesson.picked.end() && picked->second == i;
    const ButtonLook look{.icon = is_picked ? Icon::dot : Icon::none,
                          .label = translated(scene.scenario, step.answers[i]),
                          .on = true,
                          .enabled = !scene.stage.transition.is_arriving,
                          .left = true};
    const float height = button_height(look, column.width(), row_height);
    if (!shares_row || i == 0) row = column.take(height + gap);
    const Rect rect = shares_row
                          ? Rect{row.x + pitch * static_cast<float>(i), row.y, pitch - gap, height}
                          : Rect{row.x, row.y, row.w, height};
    if (button(controls, "guide.answer." + std::to_string(i), rect, look))
      command = "answer:" + std::to_string(i);
    if (is_picked) draw::frame(ImGui::GetWindowDrawList(), rect, palette().sky, px(7), px(1.5f));
  }
  return command;
}

void draw_answer_feedback(const Scene& scene, Column& column, std::size_t index) {
  const std::optional<AnswerFeedback> feedback = answer_feedback(scene, index);
  if (!feedback) return;
  const Palette& p = palette();
  const bool is_right = feedback->kind == AnswerFeedback::Kind::right;
  const bool is_wrong = feedback->kind == AnswerFeedback::Kind::wrong;
  const Icon icon = is_right ? Icon::check : is_wrong ? Icon::cross : Icon::none;
  const ImU32 ink = is_right ? p.green : is_wrong ? p.orange : p.sky;
  draw_titled_card(column, icon, ink, feedback->heading, feedback->explanation);
}

}  // namespace netsplit::ui
