// The window's menu: files, undo, pictures, theme and language.
#include "ui/panels/panels.h"
#include "ui/panels/top_bar.h"
#include "ui/text/strings.h"
#include "ui/workspace/commands.h"

namespace netsplit::ui {
namespace {

constexpr float width_css = 256;

// A command that would leave the screen for the lab is not listed.
void entry(Workspace& workspace, std::string_view name, std::string_view argument = {},
           bool enabled = true) {
  if (!works_on(workspace.screen->kind(), name)) return;
  const Command& command = *find_command(name, argument);
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float h = px(workspace.touch ? 44 : 30);
  const Rect r{at.x, at.y, px(width_css), h};
  const std::string control =
      "menu." + std::string(name) + (argument.empty() ? "" : ":" + std::string(argument));
  const bool pressed = button(workspace.controls, control, r,
                              {.icon = command.icon,
                               .label = t(command.title),
                               .plain = true,
                               .enabled = enabled && is_available(workspace, command),
                               .left = true});
  if (!workspace.touch) {
    draw::text_in(ImGui::GetWindowDrawList(), {r.x, r.y, r.w - px(10), r.h}, Type::small,
                  palette().muted, key_text(command), Align::right);
  }
  ImGui::SetCursorScreenPos({at.x, at.y + h});
  if (!pressed) return;
  ImGui::CloseCurrentPopup();
  workspace.command(call_of(command));
}

void rule() {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  draw::line(ImGui::GetWindowDrawList(), {at.x, at.y + px(5)}, {at.x + px(width_css), at.y + px(5)},
             palette().line, px(1));
  ImGui::SetCursorScreenPos({at.x, at.y + px(10)});
}

// A caption and a few choices side by side.
template <class Choices>
std::size_t choice(Workspace& workspace, const std::string& name, std::string_view caption,
                   const Choices& choices, std::size_t chosen) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  draw::text_in(ImGui::GetWindowDrawList(), {at.x + px(11), at.y, px(width_css - 22), px(22)},
                Type::caption, palette().muted, caption);
  const float h = px(workspace.touch ? 44 : 28);
  const Rect r{at.x + px(8), at.y + px(23), px(width_css - 16), h};
  const std::size_t result = segments(workspace.controls, name, r, choices, chosen);
  ImGui::SetCursorScreenPos({at.x, at.y + px(28) + h});
  return result;
}

void contents(Workspace& workspace) {
  const ImVec2 top = ImGui::GetCursorScreenPos();
  const Rect ways{top.x, top.y, px(width_css), px(workspace.touch ? 44 : 30)};
  if (way_buttons(workspace, "menu.start:", ways)) ImGui::CloseCurrentPopup();
  ImGui::SetCursorScreenPos({ways.x, ways.bottom()});
  rule();
  entry(workspace, "start");
  entry(workspace, "library");
  if (workspace.screen->kind() == ScreenKind::lab) entry(workspace, "start", "free_play");
  entry(workspace, "docs");
  entry(workspace, "palette");
  entry(workspace, "edit");
  entry(workspace, "undo", {}, workspace.undo_stack.can_undo());
  entry(workspace, "redo", {}, workspace.undo_stack.can_redo());
  rule();
  entry(workspace, "open_file");
  if (workspace.host.draw_slot) {
    const ImVec2 at = ImGui::GetCursorScreenPos();
    Column column(at.x, at.y, px(width_css));
    workspace.host.draw_slot(HostSlot::menu, workspace.controls, column);
    ImGui::SetCursorScreenPos({at.x, column.y()});
  }
  entry(workspace, "save");
  entry(workspace, "copy_scenario");
  entry(workspace, "sequence");
  entry(workspace, "save_picture", "svg");
  entry(workspace, "save_picture", "png");
  entry(workspace, "save_work");
  entry(workspace, "restore_work");
  rule();
  const std::array<std::string, 3> themes{std::string(t("System")), std::string(t("Dark")),
                                          std::string(t("Light"))};
  const auto theme_now = static_cast<std::size_t>(workspace.theme_choice);
  const std::size_t picked = choice(workspace, "theme", t("Theme"), themes, theme_now);
  if (picked != theme_now) workspace.command("theme", theme_names[picked]);
  std::array<std::string, languages.size()> names;
  for (std::size_t i = 0; i < names.size(); ++i) names[i] = languages[i].name;
  const auto spoken = static_cast<std::size_t>(language());
  const std::size_t wanted = choice(workspace, "language", t("Language"), names, spoken);
  if (wanted != spoken) workspace.command("language", languages[wanted].code);
  const std::array<std::string, 2> sizes{std::string(t("Normal")), std::string(t("Presenter"))};
  const auto size_now = static_cast<std::size_t>(workspace.text_size);
  const std::size_t size = choice(workspace, "text_size", t("Text size"), sizes, size_now);
  if (size != size_now) workspace.command("text_size", size == 1 ? "large" : "usual");
  rule();
  entry(workspace, "legend");
  entry(workspace, "keys");
}

}  // namespace

void main_menu(Workspace& workspace, const Rect& at) {
  if (button(workspace.controls, "menu", at,
             {.icon = Icon::more, .tip = t("Menu: files, undo, theme, language"), .plain = true}))
    ImGui::OpenPopup("main menu");
  ImGui::SetNextWindowPos({at.right(), at.bottom() + px(6)}, ImGuiCond_Appearing, {1, 0});
  if (!begin_popup("main menu")) return;
  contents(workspace);
  ImGui::Dummy({px(width_css), 0});
  ImGui::EndPopup();
}

}  // namespace netsplit::ui
