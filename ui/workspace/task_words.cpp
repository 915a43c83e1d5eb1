// A lesson's task as the label of the button that carries it out.
#include "core/run/input_words.h"
#include "ui/text/strings.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

std::string task_words(const Scene& scene, const LessonStep& step) {
  if (!step.button.empty()) return std::string(translated(scene.scenario, step.button));
  const Task& task = *step.wait;
  if (task.input) return translated(describe_input(*task.input, scene.session()));
  const ParameterInfo* info = find_setting(scene.session().protocol(), task.parameter);
  if (info == nullptr) return {};
  return t("Set {} to {}",
           {translated_name(info->name), translated_name(format_parameter(*info, task.value))});
}

}  // namespace netsplit::ui
