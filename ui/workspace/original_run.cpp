#include "ui/workspace/original_run.h"

#include <algorithm>

#include "core/library/library.h"
#include "core/scenario/lessons/design_lesson.h"
#include "core/scenario/registry.h"

namespace netsplit::ui {
namespace {

bool has_same_lesson(const Scenario& a, const Scenario& b) {
  return std::equal(a.lesson.begin(), a.lesson.end(), b.lesson.begin(), b.lesson.end(),
                    [](const LessonStep& one, const LessonStep& other) {
                      return one.title == other.title && one.text == other.text;
                    });
}

// Actions that undo each other, or do the same in another way, are of one family.
Action family_of(Action action) {
  switch (action) {
    case Action::heal:
    case Action::partition:
    case Action::isolate:
    case Action::cut_random:
    case Action::link:
      return Action::cut;
    case Action::resume:
      return Action::pause;
    case Action::restart:
      return Action::crash;
    default:
      return action;
  }
}

// Whoever tries what a step asks for has not left the lesson, even when it went wrong at first. To
// ask a node for something changes nothing that was told before.
bool is_asked_for(const Input& input, const Scenario& original) {
  return input.by_hand &&
         std::any_of(original.lesson.begin(), original.lesson.end(), [&](const LessonStep& step) {
           if (!step.wait || !step.wait->input) return false;
           const Action wanted = family_of(step.wait->input->action);
           // A cut while the step is shown is another way to drop the message.
           if (wanted == Action::drop && family_of(input.action) == Action::cut)
             return input.at_us >= step.at_us &&
                    (&step == &original.lesson.back() || input.at_us < (&step + 1)->at_us);
           return input.at_us >= step.at_us &&
                  (input.action == Action::request || family_of(input.action) == wanted);
         });
}

bool has_same_script(const Setup& run, const Setup& start, const Scenario& original) {
  auto next = start.script.begin();
  const auto end = start.script.end();
  for (const Input& input : run.script) {
    if (next != end && *next == input)
      ++next;
    else if (!is_asked_for(input, original))
      return false;
  }
  return next == end;
}

bool has_same_parameters(const Setup& run, const Scenario& original) {
  const Result<ProtocolEntry> protocol = protocol_of(run);
  if (!protocol) return false;
  const auto& infos = protocol.value().info->parameters;
  return std::all_of(infos.begin(), infos.end(), [&](const ParameterInfo& info) {
    const std::int64_t value = setting_value(run, info);
    return value == setting_value(original.setup, info) ||
           std::any_of(original.lesson.begin(), original.lesson.end(), [&](const auto& step) {
             return step.wait && step.wait->parameter == info.name && step.wait->value == value;
           });
  });
}

}  // namespace

const Scenario& original_of(const Scenario& scenario) {
  if (!scenario.original.empty()) return scenario.original.front();
  const Scenario* known = find_scenario(scenario.id);
  return known != nullptr && has_same_lesson(*known, scenario) ? *known : scenario;
}

bool has_left_lesson(const Scenario& scenario, const Setup& run) {
  if (scenario.lesson.empty()) return false;
  const Scenario& original = original_of(scenario);
  const Setup& told = original.setup;
  return run.protocol != told.protocol || run.code != told.code || run.nodes != told.nodes ||
         run.network != told.network || run.links != told.links || run.seed != told.seed ||
         run.manual != told.manual || !has_same_parameters(run, original) ||
         !(has_same_script(run, told, original) ||
           has_same_script(run, lesson_setup(original), original));
}

std::optional<std::size_t> step_that_varied(const Scenario& scenario, const Setup& run) {
  const Scenario& original = original_of(scenario);
  const Result<ProtocolEntry> protocol = protocol_of(run);
  for (std::size_t i = scenario.lesson.size(); i > 0 && protocol; --i) {
    const std::optional<Task>& asked = scenario.lesson[i - 1].wait;
    if (!asked || asked->input) continue;
    const ParameterInfo* info = find_setting(*protocol.value().info, asked->parameter);
    if (info != nullptr && setting_value(run, *info) == asked->value &&
        setting_value(original.setup, *info) != asked->value)
      return i - 1;
  }
  return std::nullopt;
}

void remember_original(Scenario& changed, const Scenario& before) {
  if (!changed.original.empty() || before.lesson.empty() || changed.setup == before.setup) return;
  // The library has its own.
  if (&original_of(before) == &before) changed.original.push_back(before);
}

}  // namespace netsplit::ui
