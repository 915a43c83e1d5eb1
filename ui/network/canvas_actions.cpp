// The bar at the foot of the network. It offers the selected node's actions, and in a network of
// one's own, while no node is selected, a button for each role that adds a node.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "ui/network/canvas.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/setup_edit.h"

namespace netsplit::ui {

std::vector<Canvas::NodeAction> Canvas::actions_of(const Scene& scene, NodeId node) {
  const Session& session = scene.session();
  const Condition condition = session.node_condition(node);
  const std::string& role = role_info(session, node).name;
  std::vector<NodeAction> actions;
  for (const RequestInfo& request : session.protocol().requests) {
    const bool understood =
        std::find(request.roles.begin(), request.roles.end(), role) != request.roles.end();
    if (condition != Condition::up || !understood) continue;
    actions.push_back({"request." + request.name, Icon::play,
                       t("Request: {}", {translated_name(request.name)}),
                       [node, name = request.name](Workspace& w) { w.ask(node, name); }});
  }
  const auto toggle_pause = [node](Workspace& w) { w.toggle_pause(node); };
  const auto toggle_crash = [node](Workspace& w) { w.toggle_crash(node); };
  if (condition == Condition::paused)
    actions.push_back({"resume", Icon::play, std::string(t("Resume")), toggle_pause});
  if (condition == Condition::up)
    actions.push_back({"pause", Icon::pause_bars, std::string(t("Pause")), toggle_pause});
  if (condition == Condition::down)
    actions.push_back({"restart", Icon::restart, std::string(t("Restart")), toggle_crash});
  else if (condition != Condition::absent)
    actions.push_back({"crash", Icon::cross, std::string(t("Crash")), toggle_crash});
  return actions;
}

std::vector<Canvas::NodeAction> Canvas::bar_actions(const Scene& scene) const {
  if (scene.tool != Tool::select || scene.embedded || head > 0 || scene.is_recording()) return {};
  if (scene.selected_node != nobody) return actions_of(scene, scene.selected_node);
  std::vector<NodeAction> actions;
  if (!scene.scenario.id.empty() || !scene.is_unplayed() || scene.coding) return actions;
  for (const RoleInfo& role : scene.session().protocol().roles) {
    const auto add = [name = role.name](Workspace& w) {
      Scenario changed = w.edited();
      Status done = add_node(changed, name);
      if (done) done = w.edit(std::move(changed));
      if (!done) w.say_toast(done.error_phrase(), Tone::bad);
    };
    actions.push_back({"add." + role.name, Icon::plus, translated_name(role.name), add});
  }
  return actions;
}

// A phone has no room for a bar over the network, so the actions stand between the buttons in the
// lower corners. One button stands for all requests; with several it opens the node's menu.
void Canvas::draw_phone_actions(Workspace& workspace) {
  const NodeId node = workspace.selected_node;
  std::vector<NodeAction> actions = actions_of(workspace, node);
  const auto requests = std::count_if(actions.begin(), actions.end(), [](const NodeAction& action) {
    return action.name.starts_with("request.");
  });
  const float left = whole_.x + px(12 + 52 + 4);
  const float right =
      workspace.places.view.w > 0 ? whole_.right() - px(12) : view_bar(workspace, whole_).x - px(4);
  const float height = px(44);
  const float y = whole_.bottom() - height - px(10);
  if (requests > 1) {
    actions.erase(actions.begin() + 1, actions.begin() + requests);
    actions[0].name = "requests";
    actions[0].run = [&](Workspace& w) { open_menu(w, {.node = node}, {left, y}); };
  }
  if (requests > 0) actions[0].label = t("Request");
  const auto count = static_cast<float>(actions.size());
  const float width = std::floor(std::min(px(76), (right - left - px(8)) / count));
  const float all = width * count + px(8);
  const Rect bar{std::round((left + right - all) / 2), y - px(4), all, height + px(8)};
  bar_rows_.push_back(bar);
  begin_region("actions 0", bar, IM_COL32(0, 0, 0, 0), Region::floats);
  draw::card(ImGui::GetWindowDrawList(), bar, palette().sky, palette().panel, px(9));
  const NodeAction* pressed = nullptr;
  Rect rect{bar.x + px(4), y, width, height};
  for (const NodeAction& action : actions) {
    if (stacked_button(workspace.controls, "action." + action.name, rect,
                       {.icon = action.icon, .label = action.label, .tip = action.label}))
      pressed = &action;
    rect.x += width;
  }
  end_region();
  if (pressed != nullptr) pressed->run(workspace);
}

// Buttons fill rows from the bottom up, each row centred.
void Canvas::draw_action_bar(Workspace& workspace) {
  const std::vector<NodeAction> actions = bar_actions(workspace);
  bar_rows_.clear();
  // A region that appears takes the focus, which would close an open menu.
  if (actions.empty() || ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup)) return;
  const bool narrow = workspace.places.form == Form::narrow;
  if (narrow && workspace.selected_node != nobody) return draw_phone_actions(workspace);
  const float height = px(workspace.touch || narrow ? 44 : 30);
  const float gap = px(4);
  const float room = whole_.w - px(16);
  const auto look_of = [&](std::size_t i) {
    return ButtonLook{.icon = actions[i].icon, .label = actions[i].label};
  };
  const auto width_of = [&](std::size_t i) { return std::min(button_width(look_of(i)), room); };
  // A phone has the view's own buttons along the bottom edge.
  float bottom = narrow ? open_.bottom() - px(2) : whole_.bottom() - px(8);
  const NodeAction* pressed = nullptr;
  for (std::size_t first = 0, end = 0; first < actions.size(); first = end) {
    float width = -gap;
    for (; end < actions.size() && (end == first || width + gap + width_of(end) <= room); ++end)
      width += gap + width_of(end);
    const Rect row{std::round(whole_.center().x - width / 2), bottom - height, width, height};
    bar_rows_.push_back(row);
    begin_region(("actions " + std::to_string(first)).c_str(), row, IM_COL32(0, 0, 0, 0),
                 Region::floats);
    float x = row.x;
    for (std::size_t i = first; i < end; ++i) {
      if (button(workspace.controls, "action." + actions[i].name, {x, row.y, width_of(i), height},
                 look_of(i)))
        pressed = &actions[i];
      x += width_of(i) + gap;
    }
    end_region();
    bottom -= height + gap;
  }
  if (pressed != nullptr) pressed->run(workspace);
}

}  // namespace netsplit::ui
