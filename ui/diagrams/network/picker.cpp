#include "ui/diagrams/network/picker.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "ui/diagrams/network/targets.h"

namespace netsplit::ui {
namespace {

void mark_hovered_target(const Scene& scene, const NetworkDrawing& network,
                         const NetworkTarget& target) {
  ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
  const Surface surface = ImGui::GetWindowDrawList();
  const ImU32 color = with_alpha(palette().text, 0.6f);
  if (target.kind == ToolTarget::link) {
    const LinkShown& link = scene.moment.links[target.index];
    surface.path(network.route_between(scene, link.a, link.b).points(), with_alpha(color, 0.3f),
                 px(4));
  } else if (target.kind == ToolTarget::message) {
    surface.ring(scene.network.messages[target.index].at, px(15), color, px(1.6f));
  }
}

std::optional<NetworkTarget> selected_target(const Scene& scene) {
  for (std::size_t i = 0; i < std::min(scene.moment.messages.size(), scene.network.messages.size());
       ++i) {
    if (scene.moment.messages[i].id == scene.selected_message)
      return NetworkTarget{ToolTarget::message, i};
  }
  if (scene.selected_node == nobody) return std::nullopt;
  return NetworkTarget{ToolTarget::node, static_cast<std::size_t>(scene.selected_node.value)};
}

float angle_around(ImVec2 center, ImVec2 point) {
  return std::atan2(point.y - center.y, point.x - center.x);
}

NodeId clock_at(const Scene& scene, const Offers& offers, ImVec2 point) {
  if (!shows_clock_faces(scene)) return nobody;
  for (std::size_t i = 0; i < scene.network.nodes.size(); ++i) {
    if (length(scene.network.nodes[i] - point) > scene.network.node_radius + px(6)) continue;
    const std::vector<Input> inputs = offers.on({ToolTarget::node, i});
    const auto is_step = [](const Input& input) { return input.action == Action::clock_step; };
    if (std::any_of(inputs.begin(), inputs.end(), is_step)) return {static_cast<std::int32_t>(i)};
  }
  return nobody;
}

}  // namespace

std::vector<Input> clock_step_of(const NetworkDrawing::TurnedClock& turned) {
  constexpr Time notch_us = milliseconds(100);
  Input step = on_nodes(Action::clock_step, 0, {turned.node});
  step.duration_us = std::llround(static_cast<double>(turned.by_us) / notch_us) * notch_us;
  return step.duration_us == 0 ? std::vector<Input>() : std::vector{step};
}

void turn_clock(Scene& scene, NetworkDrawing::TurnedClock& turned, ImVec2 pressed_at) {
  scene.is_held = true;
  if (!ImGui::IsMousePosValid()) return;
  const ImVec2 center = scene.network.nodes[static_cast<std::size_t>(turned.node.value)];
  const float angle =
      angle_around(center, ImGui::GetIO().MousePos) - angle_around(center, pressed_at);
  const auto angle_us = static_cast<Time>(angle / (2 * pi) * static_cast<float>(clock_turn_us));
  // The hand takes the shorter way to the pointer, so that full turns add up.
  turned.by_us += std::llround(std::remainder(angle_us - turned.by_us, clock_turn_us));
}

std::vector<Input> NetworkPicker::follow_pointer(Scene& scene, const NetworkDrawing& network,
                                                 const Rect& rect, const Offers& offers) {
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  if (press_ == Press::none && row_.covers(pointer)) return {};
  ImGui::SetCursorScreenPos(rect.min());
  ImGui::InvisibleButton("##picker", {rect.w, rect.h});
  if (ImGui::IsItemActivated()) {
    press_ = Press::click;
    pressed_at_ = pointer;
    row_.aim_at_pointer(scene, network, offers);
  }
  if (press_ == Press::click && is_dragged_from(scene, pressed_at_)) {
    turned_ = {clock_at(scene, offers, pressed_at_), 0};
    press_ = turned_.node == nobody ? Press::stroke : Press::turn;
    row_.close(scene);
  }
  if (ImGui::IsItemActive()) {
    if (press_ == Press::turn) turn_clock(scene, turned_, pressed_at_);
    if (press_ == Press::stroke) draw_stroke(scene, network, offers, pressed_at_);
    return {};
  }
  const Press ended = std::exchange(press_, Press::none);
  const NetworkDrawing::TurnedClock turned = std::exchange(turned_, {});
  if (ended == Press::turn) scene.is_held = false;
  if (ImGui::IsItemDeactivated()) {
    if (ended == Press::turn) return clock_step_of(turned);
    if (ended == Press::stroke) return stroke_inputs(scene, network, offers, pressed_at_);
    if (ended == Press::click) row_.open(scene);
  } else if (ImGui::IsItemHovered()) {
    const auto target = target_at(scene, network, offers, pointer);
    if (target && !offers.on(*target).empty()) mark_hovered_target(scene, network, *target);
  }
  return {};
}

std::vector<Input> NetworkPicker::frame(Scene& scene, Controls& controls,
                                        const NetworkDrawing& network, const Rect& rect,
                                        const Offers& offers) {
  if (rect.w <= 0 || rect.h <= 0) return {};
  std::vector<Input> chosen = follow_pointer(scene, network, rect, offers);
  if (const auto pressed = target_controls(scene, controls, network, offers))
    row_.open_by_key(scene, *pressed);
  if (std::exchange(scene.network_wish.press, false)) {
    if (const auto selected = selected_target(scene)) row_.open_by_key(scene, *selected);
  }
  if (const auto target = row_.follow(scene, controls)) {
    std::vector<Input> inputs = offers.on(*target);
    if (inputs.empty() && !offers.hint.empty()) scene.say_toast(offers.hint);
    if (offers.is_immediate && inputs.size() == 1) {
      row_.close(scene);
      return inputs;
    }
    const std::vector<OfferButton> buttons = offer_buttons(scene, *target, inputs);
    if (const auto index = row_.draw(scene, controls, network, *target, buttons, rect))
      chosen.push_back(std::move(inputs[*index]));
  }
  return chosen;
}

}  // namespace netsplit::ui
