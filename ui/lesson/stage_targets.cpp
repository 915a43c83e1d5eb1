#include "ui/lesson/stage_targets.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "ui/text/translation.h"
#include "ui/toolkit/symbols.h"
#include "ui/workspace/closing_stage.h"

namespace netsplit::ui {
namespace {

// A target reacts when the button goes down, because a message has moved on before it comes up.
bool is_target_hit(Controls& controls, const std::string& name, const Rect& rect,
                   std::string_view label) {
  const Touch touch = touch_area(controls, name, rect);
  controls.describe(name, label);
  const bool is_hit = ImGui::IsItemActivated() || (touch.pressed && !ImGui::IsItemDeactivated());
  if (touch.hovered) {
    ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    if (!controls.touch) tip(label);
  }
  return is_hit;
}

struct TaskTarget {
  ToolTarget kind{};
  std::size_t index = 0;
  Input move;
};

bool names_node(const std::vector<NodeId>& group, NodeId node) {
  return std::find(group.begin(), group.end(), node) != group.end();
}

// Everything on the stage whose click achieves the task.
std::vector<TaskTarget> task_targets(const Scene& scene, const Input& task) {
  std::vector<TaskTarget> targets;
  const WorldSnapshot& moment = scene.moment;
  if (target_of_tool(task.action) == ToolTarget::message) {
    for (std::size_t i = 0; i < moment.messages.size(); ++i) {
      const MessageView& message = moment.messages[i];
      const std::string& type = scene.session().protocol().messages[message.kind].name;
      if (!selects(task.message, message.from, message.to, type)) continue;
      targets.push_back({ToolTarget::message, i, task});
      targets.back().move.message = {0, message.from, message.to, type};
    }
  } else if (task.groups.size() == 1 && task.groups[0].size() == 1) {
    targets.push_back({ToolTarget::node, static_cast<std::size_t>(task.groups[0][0].value), task});
  } else if (task.action == Action::heal || task.action == Action::cut) {
    for (std::size_t i = 0; i < moment.links.size(); ++i) {
      const LinkShown& link = moment.links[i];
      const auto joins = [&](NodeId a, NodeId b) {
        return task.groups.size() < 2 ||
               (names_node(task.groups[0], a) && names_node(task.groups[1], b));
      };
      const bool is_cut = link.cut_ab || link.cut_ba;
      if (is_cut == (task.action == Action::heal) &&
          (joins(link.a, link.b) || joins(link.b, link.a)))
        targets.push_back({ToolTarget::link, i, task});
    }
  }
  return targets;
}

bool draw_task_targets(Scene& scene, Controls& controls, const LessonStep& step) {
  const std::vector<TaskTarget> targets = task_targets(scene, *step.wait->input);
  bool is_done = false;
  for (std::size_t i = 0; i < targets.size(); ++i) {
    const TaskTarget& target = targets[i];
    const std::optional<Rect> rect = target_rect(scene, target.kind, target.index);
    if (!rect) continue;
    // A network can have many cut links, and their marks already show where to click.
    if (target.kind != ToolTarget::link || targets.size() == 1) {
      symbols::spoken_of(ImGui::GetWindowDrawList(), rect->center(),
                         rect->w / 2 + px(target.kind == ToolTarget::node ? 15 : -3));
    }
    const std::string name = i == 0 ? "guide.target" : "target." + std::to_string(i);
    if (!is_target_hit(controls, name, *rect, task_words(scene, step))) continue;
    scene.guide.moves[scene.lesson.page] = target.move;
    is_done = true;
  }
  return is_done;
}

bool is_network_clicked() {
  return ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem) &&
         ImGui::IsMouseClicked(ImGuiMouseButton_Left);
}

// A moving message is hard to hit, so a click near it counts too.
std::string command_of_nearest_message(const Scene& scene,
                                       const std::vector<StageTarget>& targets) {
  float least = px(80);
  std::string command;
  for (const StageTarget& target : targets) {
    const std::optional<Rect> rect = target_rect(scene, target.kind, target.index);
    if (target.kind != ToolTarget::message || !rect) continue;
    const float distance = length(rect->center() - ImGui::GetIO().MousePos);
    if (distance >= least) continue;
    least = distance;
    command = target.action.command;
  }
  return command;
}

// Messages come first, because the first control under the pointer gets the click.
std::string draw_tool_targets(const Scene& scene, Controls& controls,
                              const NetworkDrawing& network) {
  const std::vector<StageTarget> targets = closing_stage_targets(scene);
  std::string command;
  for (const ToolTarget kind : {ToolTarget::message, ToolTarget::node, ToolTarget::link}) {
    for (const StageTarget& target : targets) {
      if (target.kind != kind) continue;
      // The stage does not draw the other links.
      if (kind == ToolTarget::link && !network.is_used(scene.moment.links[target.index])) continue;
      const std::optional<Rect> rect = target_rect(scene, kind, target.index);
      if (rect && is_target_hit(controls, target.action.name, *rect, target.action.label))
        command = target.action.command;
    }
  }
  const bool has_missed = command.empty() && scene.playing && is_network_clicked();
  return has_missed ? command_of_nearest_message(scene, targets) : command;
}

// Returns true if the click was on a node or a message.
bool select_under_pointer(Scene& scene) {
  const auto is_under_pointer = [&](ToolTarget kind, std::size_t index) {
    const std::optional<Rect> rect = target_rect(scene, kind, index);
    return rect && ImGui::IsMouseHoveringRect(rect->min(), rect->max());
  };
  scene.selected_node = nobody;
  scene.selected_message = 0;
  for (std::size_t i = 0; i < scene.network.messages.size(); ++i) {
    if (!is_under_pointer(ToolTarget::message, i)) continue;
    scene.selected_message = scene.network.messages[i].id;
    return true;
  }
  for (std::size_t i = 0; i < scene.network.nodes.size(); ++i) {
    if (is_under_pointer(ToolTarget::node, i)) scene.selected_node = {static_cast<std::int32_t>(i)};
  }
  return scene.selected_node != nobody;
}

}  // namespace

std::optional<Rect> target_rect(const Scene& scene, ToolTarget kind, std::size_t index) {
  const NetworkPlaces& places = scene.network;
  const auto around = [](ImVec2 center, float radius) {
    return Rect{center.x, center.y, 0, 0}.grown(std::max(radius, px(22)));
  };
  if (kind == ToolTarget::node && index < places.nodes.size())
    return around(places.nodes[index], places.node_radius);
  if (kind == ToolTarget::link && index < places.links.size())
    return around(places.links[index], 0);
  if (kind == ToolTarget::message && index < places.messages.size())
    return around(places.messages[index].at, 0);
  return {};
}

std::string draw_stage_targets(Scene& scene, Controls& controls, const NetworkDrawing& network) {
  const LessonStep* step = step_told(scene);
  const bool has_task = step != nullptr && step->wait && !is_guide_moving(scene);
  std::string command;
  if (scene.on_closing_stage()) command = draw_tool_targets(scene, controls, network);
  if (has_task && step->wait->input && draw_task_targets(scene, controls, *step))
    command = "lesson_show";
  if (command.empty() && is_network_clicked() && select_under_pointer(scene) && has_task)
    scene.say_toast(phrase("Your task: {}", {task_words(scene, *step)}));
  return command;
}

}  // namespace netsplit::ui
