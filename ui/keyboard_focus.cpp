// The keyboard: which control has it, the shortcuts that hold everywhere, and what Escape closes.
#include <imgui_internal.h>

#include "ui/panels/panels.h"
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
    workspace.overlay = Overlay::none;
  } else if (!workspace.controls.focus.empty()) {
    workspace.controls.focus.clear();
  } else if (workspace.stage.has_scenario_editor) {
    workspace.stage.has_scenario_editor = false;
  } else {
    return false;
  }
  return true;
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
    const bool was_editing = workspace.stage.has_scenario_editor;
    press_keys(workspace, true);
    // Who opened the editor by keyboard goes on in it.
    if (workspace.stage.has_scenario_editor && !was_editing)
      controls.focus_on("edit." + std::string(workspace.screen->editor_status(workspace).section));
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
  // A menu that came without the ring has keys of its own.
  const bool ours = over || (menu_open() && !controls.focus.empty());
  if (ours && hit(workspace, ImGuiKey_DownArrow, true)) return step_focus(workspace, false);
  if (ours && hit(workspace, ImGuiKey_UpArrow, true)) return step_focus(workspace, true);
  if (!controls.focus.empty() &&
      (hit(workspace, ImGuiKey_Enter) || hit(workspace, ImGuiKey_KeypadEnter) ||
       hit(workspace, ImGuiKey_Space)))
    return controls.press(controls.focus);
  if (ours) return;
  if (!menu_open() && !workspace.screen->has_own_keys()) press_keys(workspace, false);
}

}  // namespace netsplit::ui
