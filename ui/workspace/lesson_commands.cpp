#include "ui/workspace/lesson_commands.h"

#include "ui/workspace/workspace.h"

namespace netsplit::ui::actions {

Status next_step(Workspace& w, std::string_view) {
  go_to_step(w, step_index(w) + 1);
  return Done{};
}

Status previous_step(Workspace& w, std::string_view) {
  if (step_index(w) > 0) go_to_step(w, step_index(w) - 1);
  return Done{};
}

void show_step(Workspace& w, std::size_t index) { go_to_step(w, index); }

Status start_lesson_again(Workspace& w, std::string_view) {
  restart_lesson(w);
  return Done{};
}

Status do_task(Workspace& w, std::string_view) {
  show_task(w);
  return Done{};
}

void give_answer(Workspace& w, std::size_t answer) { pick_answer(w, answer); }

void press_number(Workspace& w, std::size_t number) {
  const LessonStep* step = step_told(w);
  const bool asking =
      step != nullptr && !step->question.empty() && !w.lesson.picked.contains(step_index(w));
  if (number == 0) return;
  if (asking && number <= step->answers.size()) return pick_answer(w, number - 1);
  stage(w, number - 1);
}

}  // namespace netsplit::ui::actions
