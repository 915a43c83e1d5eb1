#include "ui/network/picker.h"

#include <optional>
#include <utility>

#include "ui/network/targets.h"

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

}  // namespace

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
    press_ = Press::stroke;
    row_.close(scene);
  }
  if (ImGui::IsItemActive()) {
    if (press_ == Press::stroke) draw_stroke(scene, network, offers, pressed_at_);
    return {};
  }
  const Press ended = std::exchange(press_, Press::none);
  if (ImGui::IsItemDeactivated()) {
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
  if (const auto target = row_.follow(scene, controls)) {
    std::vector<Input> inputs = offers.on(*target);
    if (inputs.empty() && !offers.hint.empty()) scene.say_toast(offers.hint);
    const std::vector<OfferButton> buttons = offer_buttons(scene, *target, inputs);
    if (const auto index = row_.draw(scene, controls, network, *target, buttons, rect))
      chosen.push_back(std::move(inputs[*index]));
  }
  return chosen;
}

}  // namespace netsplit::ui
