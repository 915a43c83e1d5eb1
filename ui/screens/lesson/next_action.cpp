#include "ui/screens/lesson/next_action.h"

#include <string_view>
#include <utility>

#include "core/library/challenge_map.h"
#include "core/library/course.h"
#include "core/library/library.h"
#include "core/scenario/lessons/design_lesson.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {

NextAction next_action(const Scene& scene) {
  const auto action = [](std::string_view label, std::string command, bool loud = true) {
    return NextAction{std::string(label), std::move(command), loud};
  };
  const LessonPage kind = page_kind(scene);
  const LessonStep* step = step_told(scene);
  if (scene.stage.transition.is_arriving) return action(t("Next"), "lesson_next", false);
  if (kind == LessonPage::introduction) return action(t("Start"), "lesson_next");
  if (step != nullptr && !step->answers.empty()) return action(t("Skip"), "lesson_next", false);
  if (step != nullptr)
    return {std::string(t("Next")), "lesson_next", !step->wait, step->wait.has_value()};
  const CourseStep* in_course = find_in_course(scene.scenario.id);
  if (kind == LessonPage::takeaway && in_course != nullptr)
    return action(t("Try it yourself"), "learn:" + closing_stage_of(*in_course));
  if (scene.embedded) return action(t("Next"), {}, false);
  if (is_design_lesson(scene.scenario)) {
    const std::string fix_it(fix_it_after(scene.scenario.id));
    return action(t("Fix it yourself"), fix_it.empty() ? "code:exercise" : "learn:" + fix_it);
  }
  if (kind == LessonPage::recap)
    return action(t("Interview questions"), "essay:explaining-it-in-an-interview");
  if (find_listed(scene.scenario.next) == nullptr) return action(t("All lessons"), "start:course");
  return action(t("Next lesson"), "learn:" + scene.scenario.next);
}

}  // namespace netsplit::ui
