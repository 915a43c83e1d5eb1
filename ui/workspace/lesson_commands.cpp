#include "ui/workspace/lesson_commands.h"

#include <algorithm>
#include <string>

#include "ui/workspace/closing_stage.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui::actions {
namespace {

Status open_neighbour(Workspace& w, const std::string& address) {
  return address.empty() ? Status(Done{}) : w.open_lesson(address);
}

}  // namespace

Status next_step(Workspace& w, std::string_view) {
  if (w.on_closing_stage()) return open_neighbour(w, address_after_closing_stage(w));
  if (w.guide.open) return guide_next(w), Done{};
  return go_to_step(w, step_index(w) + 1), Done{};
}

Status previous_step(Workspace& w, std::string_view) {
  if (w.on_closing_stage()) return open_neighbour(w, address_before_closing_stage(w));
  if (w.guide.open) return guide_jump(w, std::max<std::size_t>(w.lesson.page, 1) - 1), Done{};
  if (step_index(w) > 0) go_to_step(w, step_index(w) - 1);
  return Done{};
}

void show_step(Workspace& w, std::size_t index) {
  if (w.guide.open) return guide_jump(w, std::min(index, last_page(w)) + 1);
  go_to_step(w, index);
}

Status start_lesson_again(Workspace& w, std::string_view) {
  if (w.on_closing_stage()) return restart_closing_stage(w, w.timeline->setup());
  if (!w.guide.open) return restart_lesson(w), Done{};
  w.lesson.picked.clear();
  w.guide.moves.clear();
  return guide_jump(w, 0), Done{};
}

Status do_task(Workspace& w, std::string_view) {
  const LessonStep* step = step_told(w);
  if (w.on_closing_stage())
    w.guide.shows_answer = !w.guide.shows_answer;
  else if (!w.guide.open)
    show_task(w);
  else if (step != nullptr && step->wait)
    guide_next(w);
  return Done{};
}

void give_answer(Workspace& w, std::size_t answer) {
  if (w.guide.open) return guide_answer(w, answer);
  pick_answer(w, answer);
}

void press_number(Workspace& w, std::size_t number) {
  const LessonStep* step = step_told(w);
  const bool asking =
      step != nullptr && !step->question.empty() && !w.lesson.picked.contains(step_index(w));
  if (number == 0) return;
  if (asking && number <= step->answers.size()) return pick_answer(w, number - 1);
  stage(w, number - 1);
}

}  // namespace netsplit::ui::actions
