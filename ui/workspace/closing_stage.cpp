#include "ui/workspace/closing_stage.h"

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
      return phrase("Click a link to cut or heal it.");
    case Action::duplicate:
      return phrase("Click a message to duplicate it.");
    case Action::delay:
      return phrase("Click a message to delay it.");
    default:
      return phrase("Click a message to drop it.");
  }
}

bool is_cut_off(const Scene& scene, NodeId node) {
  const auto is_open_link = [&](const LinkShown& link) {
    return (link.a == node || link.b == node) && !link.cut_ab && !link.cut_ba;
  };
  return std::none_of(scene.moment.links.begin(), scene.moment.links.end(), is_open_link);
}

// A click on a node ends the node's fault, or else applies the tool.
StageAction action_on_node(const Scene& scene, NodeId node, Action tool) {
  const std::string name = scene.session().node_name(node);
  const auto action = [&](std::string label, const std::string& command) {
    return StageAction{"stage.node." + name, std::move(label), command + ":" + name};
  };
  const Condition condition = scene.session().node_condition(node);
  if (condition == Condition::paused) return action(t("Resume {}", {name}), "resume_node");
  if (condition == Condition::down) return action(t("Restart {}", {name}), "restart_node");
  if (tool == Action::pause) return action(t("Pause {}", {name}), "pause_node");
  if (tool == Action::crash) return action(t("Crash {}", {name}), "crash_node");
  if (!is_cut_off(scene, node)) return action(t("Isolate {}", {name}), "isolate");
  return action(t("Reconnect {}", {name}), "heal_around");
}

StageAction action_on_link(const Session& session, const LinkShown& link) {
  const std::string a = session.node_name(link.a);
  const std::string b = session.node_name(link.b);
  const bool is_cut = link.cut_ab || link.cut_ba;
  return {"stage.link." + a + "," + b,
          t(is_cut ? "Heal the link between {} and {}" : "Cut the link between {} and {}", {a, b}),
          (is_cut ? "heal:" : "cut:") + a + "," + b};
}

StageAction action_on_message(const Session& session, const MessageView& message, Action tool) {
  const std::string id = std::to_string(message.id);
  const std::string what = message_name(session.protocol().messages[message.kind].name);
  const char* pattern = tool == Action::drop    ? translatable("Drop {}")
                        : tool == Action::delay ? translatable("Delay {}")
                                                : translatable("Duplicate {}");
  return {"stage.message." + id, t(pattern, {what}),
          std::string(enumerator_name_of(tool)) + ":" + id};
}

void add_stage_targets(const Scene& scene, Action tool, std::vector<StageTarget>& targets) {
  const Session& session = scene.session();
  const WorldSnapshot& moment = scene.moment;
  const ToolTarget kind = target_of_tool(tool);
  for (std::size_t i = 0; kind == ToolTarget::node && i < moment.nodes.size(); ++i) {
    const NodeId node{static_cast<std::int32_t>(i)};
    if (session.node_condition(node) != Condition::absent)
      targets.push_back({action_on_node(scene, node, tool), kind, i});
  }
  for (std::size_t i = 0; kind == ToolTarget::link && i < moment.links.size(); ++i)
    targets.push_back({action_on_link(session, moment.links[i]), kind, i});
  for (std::size_t i = 0; kind == ToolTarget::message && i < moment.messages.size(); ++i) {
    if (moment.messages[i].status == MessageStatus::in_flight)
      targets.push_back({action_on_message(session, moment.messages[i], tool), kind, i});
  }
}

std::vector<StageAction> stage_repairs(const Scene& scene) {
  std::vector<StageAction> repairs;
  for (NodeId node{0}; node.value < scene.session().node_count(); ++node.value) {
    const Condition condition = scene.session().node_condition(node);
    if (condition != Condition::paused && condition != Condition::down) continue;
    repairs.push_back(action_on_node(scene, node, Action::pause));
    repairs.back().name = "repair." + scene.session().node_name(node);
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

std::string violations_text(const Scene& scene) {
  for (const PropertyState& property : scene.session().properties()) {
    if (is_paused_at_violation(scene) && is_seen_violation(scene, property))
      return t("Violation: {}", {property.witness.why_phrase()});
  }
  const ParameterInfo* info = stage_parameter(scene);
  if (info == nullptr || scene.guide.violated_with.empty()) return {};
  std::string values;
  for (const std::int64_t value : scene.guide.violated_with)
    values += (values.empty() ? "" : ", ") + knob_value_text(*info, value);
  const std::string name = knob_title(scene.scenario, scene.scenario.playground->knobs.front());
  return t("Earlier violations ({}): {}", {name, values});
}

std::string address_of_page(const CourseStep& step, std::size_t after_last_step) {
  const std::size_t steps = find_scenario(step.scenario)->lesson.size();
  return std::string(step.scenario) + "/" + std::to_string(steps + after_last_step);
}

}  // namespace

void open_closing_stage(Lab& lab) {
  lab.guide = {};
  lab.guide.open = true;
  reset_for_new_run(lab);
  lab.selected_node = nobody;
  lab.selected_message = 0;
  lab.selected_event = no_event;
  lab.changed();
}

Status restart_closing_stage(Lab& lab, Setup setup) {
  const bool removes_faults = setup != lab.timeline->setup() &&
                              std::any_of(setup.script.begin(), setup.script.end(),
                                          [](const Input& input) { return input.by_hand; });
  setup.script = lab.scenario.setup.script;
  std::erase_if(setup.script, [](const Input& input) { return input.by_hand; });
  setup.until_us = lab.scenario.setup.until_us;
  lab.seek_time(0);  // or the new run is simulated up to the old cursor, and a fault forks it
  if (Status varied = lab.vary(setup); !varied) return varied;
  lab.live = {};
  begin_playground(lab);
  if (removes_faults) lab.say_toast(phrase("This is a new run. Inject your fault again."));
  return Done{};
}

void follow_closing_stage(Scene& scene) {
  scene.withheld.clear();
  scene.withheld.hide_after(scene.timeline->cursor_us());
  const ParameterInfo* info = stage_parameter(scene);
  if (info == nullptr) return;
  for (const PropertyState& property : scene.session().properties()) {
    if (is_seen_violation(scene, property))
      scene.guide.violated_with.insert(setting_value(scene.session().setup(), *info));
  }
}

ClosingStagePage closing_stage_page(const Scene& scene) {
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
  page.repairs = stage_repairs(scene);
  page.violations = violations_text(scene);
  return page;
}

std::vector<StageTarget> closing_stage_targets(const Scene& scene) {
  std::vector<StageTarget> targets;
  for (const Action tool : scene.scenario.playground->exercise->tools)
    add_stage_targets(scene, tool, targets);
  return targets;
}

StageAction reveal_action(const Scene& scene) {
  const bool is_shown = scene.guide.shows_answer;
  return {"guide.reveal", std::string(is_shown ? t("Hide the answer") : t("Show the answer")),
          "lesson_show", is_shown};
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
