#include "ui/network/offers.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <optional>
#include <utility>

#include "core/base/names.h"
#include "core/scenario/lesson.h"
#include "ui/analysis/input_label.h"
#include "ui/network/drawing.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

bool allows_fault(std::span<const Action> allowed, Action action) {
  return std::find(allowed.begin(), allowed.end(), action) != allowed.end();
}

std::vector<Input> faults_of_node(const Session& session, NodeId node,
                                  std::span<const Action> allowed) {
  std::vector<Input> inputs;
  const Condition condition = session.node_condition(node);
  if (condition == Condition::absent) return inputs;
  const auto add = [&](Action action) { inputs.push_back(on_nodes(action, 0, {node})); };
  const bool is_down = condition == Condition::down;
  if (allows_fault(allowed, Action::clock_step)) {
    add(Action::clock_step);
    inputs.back().duration_us = -seconds(2);
  }
  if (condition == Condition::up && allows_fault(allowed, Action::pause)) add(Action::pause);
  if (condition == Condition::paused) add(Action::resume);
  if (!is_down && allows_fault(allowed, Action::crash)) add(Action::crash);
  if (is_down) add(Action::restart);

  std::vector<NodeId> others;
  bool has_link = false;
  bool has_open_link = false;
  for (NodeId other{0}; other.value < session.node_count(); ++other.value) {
    if (other == node) continue;
    others.push_back(other);
    if (!session.linked(node, other)) continue;
    has_link = true;
    has_open_link = has_open_link || (session.link(node, other) != LinkState::cut &&
                                      session.link(other, node) != LinkState::cut);
  }
  if (has_open_link && !is_down && allows_fault(allowed, Action::isolate)) add(Action::isolate);
  if (has_link && !has_open_link) {
    add(Action::heal);
    inputs.back().groups.push_back(std::move(others));
  }
  return inputs;
}

std::vector<Input> faults_of_link(const LinkShown& link, std::span<const Action> allowed) {
  std::vector<Input> inputs;
  if (!(link.cut_ab && link.cut_ba) && allows_fault(allowed, Action::cut))
    inputs.push_back(on_link(Action::cut, 0, link.a, link.b));
  if (link.cut_ab || link.cut_ba) inputs.push_back(on_link(Action::heal, 0, link.a, link.b));
  return inputs;
}

std::vector<Input> faults_of_message(const Scene& scene, const MessageView& message,
                                     std::span<const Action> allowed) {
  std::vector<Input> inputs;
  if (message.status != MessageStatus::in_flight) return inputs;
  for (const Action action : {Action::drop, Action::delay, Action::duplicate}) {
    if (!allows_fault(allowed, action)) continue;
    inputs.push_back(on_message(action, 0, message.id));
    if (action == Action::delay) inputs.back().duration_us = scene.usual_delay_us();
  }
  return inputs;
}

// The input heals the links between one node and several others.
bool is_reconnection(const Input& input) {
  return input.action == Action::heal && input.groups.size() == 2 && input.groups[0].size() == 1 &&
         input.groups[1].size() > 1;
}

bool strikes_node(const Input& input, NodeId node) {
  return (input.groups.size() == 1 || is_reconnection(input)) &&
         input.groups[0] == std::vector{node};
}

bool strikes_link(const Input& input, const LinkShown& link) {
  if (input.action != Action::cut && input.action != Action::heal) return false;
  if (input.groups.size() == 1) return false;
  const auto is_in = [&](std::size_t group, NodeId node) {
    const std::vector<NodeId>& nodes = input.groups[group];
    return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
  };
  const auto changes = [&](NodeId from, NodeId to, bool is_cut) {
    if (is_cut != (input.action == Action::heal)) return false;
    return input.groups.empty() || (is_in(0, from) && is_in(1, to)) ||
           (!input.one_way && is_in(0, to) && is_in(1, from));
  };
  return changes(link.a, link.b, link.cut_ab) || changes(link.b, link.a, link.cut_ba);
}

std::optional<Input> input_for_target(const Scene& scene, const Input& input,
                                      const NetworkTarget& target) {
  if (is_message_move(input.action) != (target.kind == ToolTarget::message)) return {};
  if (target.kind == ToolTarget::node)
    return strikes_node(input, target.node()) ? std::optional(input) : std::nullopt;
  if (target.kind == ToolTarget::link) {
    const LinkShown& link = scene.moment.links[target.index];
    return strikes_link(input, link) ? std::optional(input) : std::nullopt;
  }
  const MessageView& message = scene.moment.messages[target.index];
  if (input.message.id == message.id) return input;
  const std::string& type = scene.session().protocol().messages[message.kind].name;
  if (!selects(input.message, message.from, message.to, type)) return {};
  Input narrowed = input;
  narrowed.message = {0, message.from, message.to, type};
  return narrowed;
}

std::string link_offer_label(const Session& session, const Input& input) {
  const bool heals = input.action == Action::heal;
  if (heals && input.groups.empty()) return std::string(t("Heal the network"));
  if (is_reconnection(input)) return t("Reconnect {}", {session.node_name(input.groups[0][0])});
  if (!input.one_way || input.groups.size() != 2) return std::string(t(heals ? "Heal" : "Cut"));
  return t(heals ? "Heal {} to {} only" : "Cut {} to {} only",
           {session.node_name(input.groups[0][0]), session.node_name(input.groups[1][0])});
}

std::string offer_label(const Input& input, bool is_one_of_several) {
  switch (input.action) {
    case Action::pause:
      return std::string(t("Pause"));
    case Action::resume:
      return std::string(t("Resume"));
    case Action::crash:
      return std::string(t("Crash"));
    case Action::restart:
      return std::string(t("Restart"));
    case Action::isolate:
    case Action::partition:
      return std::string(t("Isolate"));
    case Action::heal:
      return std::string(t("Reconnect"));
    case Action::drop:
      return std::string(t("Drop"));
    case Action::duplicate:
      return std::string(t("Duplicate"));
    case Action::delay:
      if (!is_one_of_several) return std::string(t("Delay"));
      return t("Delay by {}", {duration_text(input.duration_us)});
    case Action::alter:
      return t("Set {} to {}", {field_name(input.name), input.arguments.at(0).second});
    case Action::clock_step:
      return t("Clock {}", {(input.duration_us < 0 ? "\u2212" : "+") +
                            duration_text(std::abs(input.duration_us))});
    case Action::clock_drift:
      return t("Clock {}", {drift_text(input.ppm)});
    case Action::request:
      return t("Request: {}", {translated_name(input.name)});
    default:
      return input_verb(input);
  }
}

}  // namespace

std::span<const Action> common_faults() {
  static constexpr std::array faults{Action::pause, Action::crash, Action::isolate,  Action::cut,
                                     Action::drop,  Action::delay, Action::duplicate};
  return faults;
}

Offers fault_offers(const Scene& scene, std::span<const Action> allowed) {
  if (scene.is_recording()) return {};
  return {.of = [&scene, allowed](const NetworkTarget& target) {
    if (target.kind == ToolTarget::node)
      return faults_of_node(scene.session(), target.node(), allowed);
    if (target.kind == ToolTarget::link)
      return faults_of_link(scene.moment.links[target.index], allowed);
    return faults_of_message(scene, scene.moment.messages[target.index], allowed);
  }};
}

Offers listed_offers(const Scene& scene, std::vector<Input> inputs) {
  return {.of = [&scene, listed = std::move(inputs)](const NetworkTarget& target) {
    std::vector<Input> offered;
    for (const Input& input : listed) {
      std::optional<Input> offer = input_for_target(scene, input, target);
      if (offer && std::find(offered.begin(), offered.end(), *offer) == offered.end())
        offered.push_back(std::move(*offer));
    }
    return offered;
  }};
}

std::vector<OfferButton> offer_buttons(const Scene& scene, const NetworkTarget& target,
                                       std::span<const Input> inputs) {
  std::vector<OfferButton> buttons;
  for (auto input = inputs.begin(); input != inputs.end(); ++input) {
    const auto is_alike = [&](const Input& other) { return other.action == input->action; };
    const auto earlier = std::count_if(inputs.begin(), input, is_alike);
    const bool is_one_of_several = std::count_if(inputs.begin(), inputs.end(), is_alike) > 1;
    std::string name = "action." + std::string(enumerator_name_of(input->action));
    if (earlier > 0) name += "." + std::to_string(earlier + 1);
    buttons.push_back({std::move(name), target.kind == ToolTarget::link
                                            ? link_offer_label(scene.session(), *input)
                                            : offer_label(*input, is_one_of_several)});
  }
  return buttons;
}

}  // namespace netsplit::ui
