#include "ui/workspace/lesson_state.h"

#include <algorithm>
#include <vector>

#include "core/library/course.h"
#include "core/run/input_words.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/original_run.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

LessonPage page_kind(const Scene& scene) {
  const std::size_t page = scene.lesson.page;
  const std::size_t steps = scene.scenario.lesson.size();
  if (scene.stage.subject == StageSubject::exercise) return LessonPage::closing_stage;
  if (page == 0) return LessonPage::introduction;
  if (page <= steps) return LessonPage::step;
  return page == steps + 1 ? LessonPage::takeaway : LessonPage::recap;
}

std::size_t last_page(const Scene& scene) {
  if (scene.stage.subject == StageSubject::exercise) return 0;
  const bool ends_course = scene.scenario.id == course().back().scenario && !scene.embedded;
  return scene.scenario.lesson.size() + (ends_course ? 2 : 1);
}

Time lesson_length_us(const Scene& scene) {
  const Time length_us = std::max<Time>(scene.timeline->cursor_us(), scene.stage.transition.to_us);
  const LessonStep& last = scene.scenario.lesson.back();
  if (last.when) return std::max(length_us, scene.session().setup().until_us);
  return std::max<Time>({length_us, last.at_us, 1});
}

std::size_t step_index(const Scene& scene) {
  return std::max<std::size_t>(std::min(scene.lesson.page, scene.scenario.lesson.size()), 1) - 1;
}

const LessonStep* step_told(const Scene& scene) {
  if (scene.stage.subject == StageSubject::exercise)
    return &scene.scenario.playground->exercise->prompt;
  if (!scene.stage.follows_lesson() || page_kind(scene) != LessonPage::step) return nullptr;
  return &scene.scenario.lesson[step_index(scene)];
}

std::optional<std::size_t> step_at_cursor(const Scene& scene) {
  const std::vector<LessonStep>& steps = scene.scenario.lesson;
  if (steps.empty() || scene.lesson.left) return std::nullopt;
  const Timeline& timeline = *scene.timeline;
  // A task that changes a parameter separates the steps of two runs.
  const std::optional<std::size_t> varied =
      step_that_varied(scene.scenario, timeline.head().setup());
  const auto has_begun = [&](const LessonStep& step) {
    return timeline.cursor_us() >= step.at_us &&
           (!step.when || step_of(*step.when, step.at_us, scene.session(), timeline.trace()));
  };
  std::size_t index = varied.value_or(0);
  for (; index + 1 < steps.size() && has_begun(steps[index + 1]); ++index) {
    const std::optional<Task>& task = steps[index].wait;
    if (task && !task->input && index != varied) break;
  }
  return index;
}

bool points_at(const Scene& scene, Highlight::Kind kind, std::string_view name) {
  const LessonStep* step = step_told(scene);
  if (step == nullptr) return false;
  return std::any_of(step->highlight.begin(), step->highlight.end(),
                     [&](const Highlight& one) { return one.kind == kind && one.name == name; });
}

std::string task_words(const Scene& scene, const LessonStep& step) {
  if (!step.button.empty()) return std::string(translated(scene.scenario, step.button));
  const Task& task = *step.wait;
  if (task.input) return translated(describe_input(*task.input, scene.session()));
  const ParameterInfo* info = find_setting(scene.session().protocol(), task.parameter);
  if (info == nullptr) return {};
  return t("Set {} to {}",
           {translated_name(info->name), translated_name(format_parameter(*info, task.value))});
}

const RevealedAnswer* truth_of(const Scene& scene, std::size_t index) {
  const auto at = scene.lesson.truths.find(index);
  return at == scene.lesson.truths.end() || at->second.text.empty() ? nullptr : &at->second;
}

std::optional<AnswerFeedback> answer_feedback(const Scene& scene, std::size_t index) {
  const RevealedAnswer* truth = truth_of(scene, index);
  if (truth == nullptr) return {};
  const LessonStep& step = scene.scenario.lesson[index];
  const auto picked = scene.lesson.picked.find(index);
  const bool skipped = picked == scene.lesson.picked.end();
  const std::size_t explained = skipped ? truth->right.value_or(SIZE_MAX) : picked->second;
  const std::string solution =
      t("Answer: {}", {truth->right ? translated(scene.scenario, step.answers[*truth->right])
                                    : std::string_view(truth->text)});
  AnswerFeedback feedback;
  feedback.explanation = explained < step.explanations.size()
                             ? std::string(translated(scene.scenario, step.explanations[explained]))
                             : translated(truth->why);
  if (skipped) {
    feedback.kind = AnswerFeedback::Kind::skipped;
    feedback.heading = solution;
  } else if (explained == truth->right) {
    feedback.heading = t("Correct");
  } else {  // the explanation is about the reader's own answer, so the right one comes after it
    feedback.kind = AnswerFeedback::Kind::wrong;
    feedback.heading = t("Not quite");
    feedback.explanation += (feedback.explanation.empty() ? "" : "\n") + solution;
  }
  return feedback;
}

}  // namespace netsplit::ui
