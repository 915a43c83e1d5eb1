// The keyboard: which control has it, the shortcuts that hold everywhere, and what Escape closes.
#include <imgui_internal.h>

#include <algorithm>

#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/commands.h"

namespace netsplit::ui {
namespace {

bool hit(Workspace& workspace, ImGuiKey key, bool repeat = false) {
  const bool pressed = ImGui::IsKeyPressed(key, repeat);
  if (pressed) workspace.touched_s = workspace.now_s;
  return pressed;
}

bool menu_open() {
  return ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopupId | ImGuiPopupFlags_AnyPopupLevel);
}

// True when something was closed.
bool escape(Workspace& workspace) {
  if (menu_open()) {
    ImGui::ClosePopupsExceptModals();
  } else if (workspace.overlay != Overlay::none) {
    workspace.close_overlay();
  } else if (!workspace.controls.focus.empty()) {
    workspace.controls.focus.clear();
  } else if (workspace.editing) {
    workspace.editing = false;
  } else {
    return false;
  }
  return true;
}

// Enter on a node or a message with the ring is Enter in the network: it opens the menu there.
bool enters_network(Workspace& workspace) {
  std::string& focus = workspace.controls.focus;
  const bool enter = ImGui::IsKeyPressed(ImGuiKey_Enter, false) ||
                     ImGui::IsKeyPressed(ImGuiKey_KeypadEnter, false);
  if (!enter || menu_open()) return false;
  if (focus.starts_with("node.")) {
    const NodeId id = workspace.session().find_node(focus.substr(5));
    if (id == nobody) return false;
    workspace.selected_node = id;
    workspace.selected_message = 0;
  } else if (focus.starts_with("message.")) {
    const auto id = parse_integer(focus.substr(8), 1, INT64_MAX);
    if (!id) return false;
    workspace.selected_message = static_cast<MessageId>(id.value());
  } else {
    return false;
  }
  focus.clear();
  return true;
}

void describe_message(Workspace& workspace, const std::string& name, MessageId id) {
  const Session& session = workspace.session();
  for (const MessageView& message : workspace.moment.messages) {
    if (message.id != id) continue;
    workspace.controls.describe(name, message_name(session.protocol().messages[message.kind].name),
                                t("Message from {} to {}", {session.node_name(message.from),
                                                            session.node_name(message.to)}));
  }
}

void step_focus(Workspace& workspace, bool back) {
  Controls& controls = workspace.controls;
  if (!controls.move_focus(back)) controls.move_focus(back);
}

}  // namespace

bool tab(Workspace& workspace, bool back) {
  workspace.touched_s = workspace.now_s;
  if (ImGui::GetIO().WantTextInput) ImGui::ClearActiveID();
  return workspace.controls.move_focus(back);
}

void keyboard(Workspace& workspace) {
  const ImGuiIO& io = ImGui::GetIO();
  Controls& controls = workspace.controls;
  if (ImGui::IsMouseClicked(0) || ImGui::IsMouseClicked(1)) controls.focus.clear();
  if (io.KeyAlt || io.KeySuper) return;
  if (io.KeyCtrl) {
    // In a text field the usual keys edit the text; in the palette its own key closes it.
    const bool in_palette = workspace.overlay == Overlay::palette;
    if (in_palette && hit(workspace, ImGuiKey_K)) workspace.overlay = Overlay::none;
    if (in_palette || io.WantTextInput) return;
    const bool was_editing = workspace.editing;
    press_keys(workspace, true);
    // Who opened the editor by keyboard goes on in it.
    if (workspace.editing && !was_editing) {
      const auto section = static_cast<std::size_t>(workspace.section);
      controls.focus_on("edit." + std::string(section_names[section]));
    }
    return;
  }
  if (hit(workspace, ImGuiKey_Tab, true)) {
    if (io.WantTextInput) ImGui::ClearActiveID();
    return step_focus(workspace, io.KeyShift);
  }
  const bool over = workspace.overlay != Overlay::none;
  if ((over || !io.WantTextInput) && ImGui::IsKeyPressed(ImGuiKey_Escape, false) &&
      escape(workspace))
    return;
  if (io.WantTextInput) return;
  if (!enters_network(workspace)) {
    // A menu that came without the ring has keys of its own.
    const bool ours = over || (menu_open() && !controls.focus.empty());
    if (ours && hit(workspace, ImGuiKey_DownArrow, true)) return step_focus(workspace, false);
    if (ours && hit(workspace, ImGuiKey_UpArrow, true)) return step_focus(workspace, true);
    if (!controls.focus.empty() &&
        (hit(workspace, ImGuiKey_Enter) || hit(workspace, ImGuiKey_KeypadEnter) ||
         hit(workspace, ImGuiKey_Space)))
      return controls.press(controls.focus);
    if (ours) return;
  }
  if (!menu_open() && !workspace.staged()) press_keys(workspace, false);  // it has its own
}

void network_stops(Workspace& workspace) {
  if (!workspace.moment.detailed()) return;
  begin_region("network stops", {0, 0, 1, 1}, IM_COL32(0, 0, 0, 0));
  const float r = workspace.network.node_radius;
  for (std::size_t i = 0;
       i < std::min(workspace.network.nodes.size(), workspace.moment.nodes.size()); ++i) {
    const ImVec2 at = workspace.network.nodes[i];
    const NodeShown& node = workspace.moment.nodes[i];
    workspace.controls.stop("node." + node.name, {at.x - r, at.y - r, 2 * r, 2 * r});
    workspace.controls.describe("node." + node.name, node.name, node.caption);
  }
  if (workspace.network.messages.size() <= labelled_messages_max) {
    for (const NetworkPlaces::Message& placed : workspace.network.messages) {
      const Rect rect{placed.at.x - px(9), placed.at.y - px(9), px(18), px(18)};
      const std::string name = "message." + std::to_string(placed.id);
      workspace.controls.stop(name, rect);
      if (name == workspace.controls.focus) describe_message(workspace, name, placed.id);
    }
  }
  end_region();
}

}  // namespace netsplit::ui
