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

std::string_view pattern_of_task(Action action) {
  const GuideStrings& s = t().guide;
  const std::array<std::pair<Action, std::string_view>, 12> patterns{{
      {Action::cut, s.task_cut},
      {Action::heal, s.task_heal},
      {Action::partition, s.task_partition},
      {Action::isolate, s.task_isolate},
      {Action::pause, s.task_pause},
      {Action::resume, s.task_resume},
      {Action::crash, s.task_crash},
      {Action::restart, s.task_restart},
      {Action::drop, s.task_drop},
      {Action::duplicate, s.task_duplicate},
      {Action::deliver, s.task_deliver},
      {Action::delay, s.task_delay},
  }};
  for (const auto& [each, pattern] : patterns) {
    if (each == action) return pattern;
  }
  return {};
}

std::string parameter_task_words(const Session& session, const Task& task) {
  for (const ParameterInfo& info : session.protocol().parameters) {
    if (info.name == task.parameter)
      return say(t().set_to,
                 {translated_name(info.name), translated_name(format_parameter(info, task.value))});
  }
  return {};
}

}  // namespace

std::string task_words(const Scene& scene, const LessonStep& step) {
  if (!step.button.empty()) return std::string(translated(scene.scenario, step.button));
  const Task& task = *step.wait;
  const Session& session = scene.session();
  if (!task.input) return parameter_task_words(session, task);
  const Input& input = *task.input;
  if (input.action == Action::heal && input.groups.empty())
    return std::string(t().guide.task_heal_all);
  const std::string message = input.message.label.empty() ? std::string(t().guide.any_message)
                                                          : message_name(input.message.label);
  const std::string first = input.groups.empty() ? message : listed_nodes(session, input.groups[0]);
  const std::string second = input.groups.size() < 2 ? "" : listed_nodes(session, input.groups[1]);
  if (input.action == Action::request)
    return say(t().guide.task_request, {first, translated_name(input.name)});
  const std::string_view pattern = pattern_of_task(input.action);
  if (!pattern.empty()) return say(pattern, {first, second});
  std::string words = capitalized(translated_name(enumerator_name_of(input.action)));
  const bool of_network = input.groups.empty() && input.action != Action::alter;
  if (!of_network) words += ": " + first;
  if (!second.empty()) words += ", " + second;
  return input.name.empty() ? words : words + ", " + translated_name(input.name);
}

}  // namespace netsplit::ui
