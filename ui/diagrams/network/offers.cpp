#include "ui/diagrams/network/offers.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "core/base/names.h"
#include "core/run/input_words.h"
#include "core/scenario/lessons/lesson.h"
#include "ui/diagrams/network/wall.h"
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
  if (allows_fault(allowed, Action::clock_ntp) && !session.node_excerpt(node, 0).ntp) {
    add(Action::clock_ntp);
    inputs.back().ppm = 1;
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

std::vector<Input> faults_of_link(const Scene& scene, const LinkShown& link,
                                  std::span<const Action> allowed) {
  if (const Island* island = scene.moment.wall_across(link))
    return {Wall{.inside = island->nodes, .heals = true}.input(scene.session())};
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

// A link's button names the node that it reconnects. A delay names its length only among others.
std::string offer_label(const Session& session, const NetworkTarget& target, Input input,
                        bool is_one_of_several) {
  if (target.kind == ToolTarget::link && is_reconnection(input))
    return translated(describe_input(input, session));
  if (input.action == Action::heal && input.groups.size() == 2 && input.groups[0].size() > 1)
    return std::string(t("Heal this partition"));
  if (input.action == Action::delay && !is_one_of_several) input.duration_us = 0;
  return capitalized(translated(describe_input_briefly(input, session)));
}

}  // namespace

std::span<const Action> common_faults() {
  static constexpr std::array faults{Action::pause, Action::crash, Action::isolate,  Action::cut,
                                     Action::drop,  Action::delay, Action::duplicate};
  return faults;
}

Offers fault_offers(const Scene& scene, std::span<const Action> allowed) {
  if (scene.is_recording()) return {};
  const auto faults_of = [&scene, allowed](const NetworkTarget& target) {
    if (target.kind == ToolTarget::node)
      return faults_of_node(scene.session(), target.node(), allowed);
    if (target.kind == ToolTarget::link)
      return faults_of_link(scene, scene.moment.links[target.index], allowed);
    return faults_of_message(scene, scene.moment.messages[target.index], allowed);
  };
  return {.of = faults_of, .draws_walls = allows_fault(allowed, Action::cut)};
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
    buttons.push_back(
        {std::move(name), offer_label(scene.session(), target, *input, is_one_of_several)});
  }
  return buttons;
}

}  // namespace netsplit::ui
