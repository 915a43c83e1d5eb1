// A lesson's task as the label of the button that carries it out.
#include <algorithm>
#include <array>
#include <utility>

#include "core/base/names.h"
#include "ui/text/strings.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {
namespace {

std::string listed_nodes(const Session& session, const std::vector<NodeId>& nodes) {
  std::string names;
  for (const NodeId node : nodes) names += (names.empty() ? "" : ", ") + session.node_name(node);
  return names;
}

const char* pattern_of_task(Action action) {
  const std::array<std::pair<Action, const char*>, 12> patterns{{
      {Action::cut, translatable("Cut the link between {} and {}")},
      {Action::heal, translatable("Heal the link between {} and {}")},
      {Action::partition, translatable("Isolate {} from the rest")},
      {Action::isolate, translatable("Isolate {}")},
      {Action::pause, translatable("Pause {}")},
      {Action::resume, translatable("Resume {}")},
      {Action::crash, translatable("Crash {}")},
      {Action::restart, translatable("Restart {}")},
      {Action::drop, translatable("Drop {}")},
      {Action::duplicate, translatable("Duplicate {}")},
      {Action::deliver, translatable("Deliver {}")},
      {Action::delay, translatable("Delay {}")},
  }};
  for (const auto& [each, pattern] : patterns) {
    if (each == action) return pattern;
  }
  return nullptr;
}

std::string parameter_task_words(const Session& session, const Task& task) {
  const ParameterInfo* info = find_setting(session.protocol(), task.parameter);
  if (info == nullptr) return {};
  return t("Set {} to {}",
           {translated_name(info->name), translated_name(format_parameter(*info, task.value))});
}

}  // namespace

std::string task_words(const Scene& scene, const LessonStep& step) {
  if (!step.button.empty()) return std::string(translated(scene.scenario, step.button));
  const Task& task = *step.wait;
  const Session& session = scene.session();
  if (!task.input) return parameter_task_words(session, task);
  const Input& input = *task.input;
  if (input.action == Action::heal && input.groups.empty())
    return std::string(t("Heal the network"));
  const std::string message = input.message.label.empty() ? std::string(t("the message"))
                                                          : message_name(input.message.label);
  const std::string first = input.groups.empty() ? message : listed_nodes(session, input.groups[0]);
  const std::string second = input.groups.size() < 2 ? "" : listed_nodes(session, input.groups[1]);
  if (input.action == Action::request) return first + ": " + translated_name(input.name);
  const char* pattern = pattern_of_task(input.action);
  if (pattern != nullptr) return t(pattern, {first, second});
  std::string words = capitalized(translated_name(enumerator_name_of(input.action)));
  const bool of_network = input.groups.empty() && input.action != Action::alter;
  if (!of_network) words += ": " + first;
  if (!second.empty()) words += ", " + second;
  return input.name.empty() ? words : words + ", " + translated_name(input.name);
}

}  // namespace netsplit::ui
