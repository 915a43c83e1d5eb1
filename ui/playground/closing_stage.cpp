#include "ui/playground/closing_stage.h"

#include <algorithm>
#include <utility>

#include "core/library/course.h"
#include "core/library/library.h"
#include "ui/analysis/shown_violation.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/knobs.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

const ParameterInfo* stage_parameter(const Scene& scene) {
  const std::vector<Knob>& knobs = scene.scenario.playground->knobs;
  return knobs.empty() ? nullptr : find_setting(scene.session().protocol(), knobs.front().name);
}

Phrase hint_of_tool(Action tool) {
  switch (tool) {
    case Action::pause:
      return phrase("Click a node to pause or resume it.");
    case Action::crash:
      return phrase("Click a node to crash or restart it.");
    case Action::isolate:
      return phrase("Click a node to cut it off or to reconnect it.");
    case Action::cut:
      return phrase("Drag across a link to cut or heal it.");
    case Action::duplicate:
      return phrase("Click a message to duplicate it.");
    case Action::delay:
      return phrase("Click a message to delay it.");
    default:
      return phrase("Click a message to drop it.");
  }
}

std::vector<StageAction> stage_repairs(const Scene& scene) {
  std::vector<StageAction> repairs;
  for (NodeId node{0}; node.value < scene.session().node_count(); ++node.value) {
    const Condition condition = scene.session().node_condition(node);
    if (condition != Condition::paused && condition != Condition::down) continue;
    const std::string name = scene.session().node_name(node);
    if (condition == Condition::paused)
      repairs.push_back({"repair." + name, t("Resume {}", {name}), "resume_node:" + name});
    else
      repairs.push_back({"repair." + name, t("Restart {}", {name}), "restart_node:" + name});
  }
  const auto is_cut = [](const LinkShown& link) { return link.cut_ab || link.cut_ba; };
  if (std::any_of(scene.moment.links.begin(), scene.moment.links.end(), is_cut))
    repairs.push_back({"repair.network", std::string(t("Heal the network")), "heal_all"});
  return repairs;
}

void add_stage_setting(const Scene& scene, ClosingStagePage& page) {
  const ParameterInfo* info = stage_parameter(scene);
  if (info == nullptr) return;
  const Knob& knob = scene.scenario.playground->knobs.front();
  const std::int64_t current = setting_value(scene.session().setup(), *info);
  page.setting = knob_title(scene.scenario, knob);
  page.has_slider = info->unit != Unit::choice && info->unit != Unit::flag;
  for (const std::int64_t value :
       knob_values(knob, *info, setting_value(scene.scenario.setup, *info), current)) {
    const std::string text = format_parameter(*info, value);
    page.values.push_back({"value." + text, knob_value_text(*info, value),
                           "parameter:" + knob.name + "=" + text, value == current});
  }
}

bool is_seen_violation(const Scene& scene, const PropertyState& property) {
  return property.standing == PropertyStatus::violated && is_watched(scene.scenario, property);
}

std::string violations_text(const Scene& scene, const ExerciseState& state) {
  for (const PropertyState& property : scene.session().properties()) {
    if (is_paused_at_violation(scene) && is_seen_violation(scene, property))
      return t("Violation: {}", {property.witness.why_phrase()});
  }
  const ParameterInfo* info = stage_parameter(scene);
  if (info == nullptr || state.violated_with.empty()) return {};
  std::string values;
  for (const std::int64_t value : state.violated_with)
    values += (values.empty() ? "" : ", ") + knob_value_text(*info, value);
  const std::string name = knob_title(scene.scenario, scene.scenario.playground->knobs.front());
  return t("Earlier violations ({}): {}", {name, values});
}

std::string address_of_page(const CourseStep& step, std::size_t after_last_step) {
  const std::size_t steps = find_scenario(step.scenario)->lesson.size();
  return std::string(step.scenario) + "/" + std::to_string(steps + after_last_step);
}

}  // namespace

Status restart_closing_stage(RunDocument& document, Setup setup) {
  const bool removes_faults = setup != document.timeline->setup() &&
                              std::any_of(setup.script.begin(), setup.script.end(),
                                          [](const Input& input) { return input.by_hand; });
  setup.script = document.scenario.setup.script;
  std::erase_if(setup.script, [](const Input& input) { return input.by_hand; });
  setup.until_us = document.scenario.setup.until_us;
  document.seek_time(0);  // or the new run is simulated up to the old cursor, and a fault forks it
  if (Status varied = document.vary(setup); !varied) return varied;
  document.live = {};
  begin_playground(document);
  if (removes_faults) document.say_toast(phrase("This is a new run. Inject your fault again."));
  return Done{};
}

void follow_closing_stage(Scene& scene, ExerciseState& state) {
  scene.withheld.clear();
  scene.withheld.hide_after(scene.timeline->cursor_us());
  const ParameterInfo* info = stage_parameter(scene);
  if (info == nullptr) return;
  for (const PropertyState& property : scene.session().properties()) {
    if (is_seen_violation(scene, property))
      state.violated_with.insert(setting_value(scene.session().setup(), *info));
  }
}

ClosingStagePage closing_stage_page(const Scene& scene, const ExerciseState& state) {
  const Playground& playground = *scene.scenario.playground;
  ClosingStagePage page;
  for (const Action tool : playground.exercise->tools) {
    page.tools_hint += (page.tools_hint.empty() ? "" : " ") + translated(hint_of_tool(tool));
  }
  for (std::size_t i = 0; i < playground.suggestions.size(); ++i) {
    const std::string index = std::to_string(i);
    page.suggestions.push_back({"suggestion." + index, suggestion_label(scene, i),
                                "suggestion:" + index, scene.live.waiting == i});
  }
  add_stage_setting(scene, page);
  const std::string_view reveal = state.shows_answer ? t("Hide the answer") : t("Show the answer");
  page.reveal = {"guide.reveal", std::string(reveal), "lesson_show", state.shows_answer};
  page.repairs = stage_repairs(scene);
  page.violations = violations_text(scene, state);
  return page;
}

std::string address_before_closing_stage(const Scene& scene) {
  const CourseStep* step = find_in_course(scene.scenario.id);
  return step == nullptr ? std::string() : address_of_page(*step, 1);
}

std::string address_after_closing_stage(const Scene& scene) {
  const CourseStep* step = find_in_course(scene.scenario.id);
  if (step == nullptr || scene.embedded) return {};
  const CourseStep* next = next_in_course(scene.scenario.id);
  return next != nullptr ? std::string(next->scenario) : address_of_page(*step, 2);
}

}  // namespace netsplit::ui
