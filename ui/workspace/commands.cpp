#include "ui/workspace/commands.h"

#include <algorithm>

#include "ui/text/translation.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

std::string name_of(ImGuiKey key) {
  switch (key) {
    case ImGuiKey_Space:
      return std::string(t("Space"));
    case ImGuiKey_Home:
      return std::string(t("Home"));
    case ImGuiKey_End:
      return std::string(t("End"));
    case ImGuiKey_Enter:
      return std::string(t("Enter"));
    case ImGuiKey_PageUp:
      return std::string(t("PgUp"));
    case ImGuiKey_PageDown:
      return std::string(t("PgDn"));
    case ImGuiKey_LeftArrow:
      return "\xE2\x86\x90";
    case ImGuiKey_UpArrow:
      return "\xE2\x86\x91";
    case ImGuiKey_RightArrow:
      return "\xE2\x86\x92";
    case ImGuiKey_DownArrow:
      return "\xE2\x86\x93";
    case ImGuiKey_Equal:
      return "+";
    case ImGuiKey_Minus:
      return "\xE2\x88\x92";
    case ImGuiKey_Escape:
      return "Esc";
    default:
      return ImGui::GetKeyName(key);
  }
}

bool is_pressed(const Key& key) {
  const ImGuiIO& io = ImGui::GetIO();
  if (key.sign != 0) {
    const auto& typed = io.InputQueueCharacters;
    return std::find(typed.begin(), typed.end(), static_cast<ImWchar>(key.sign)) != typed.end();
  }
  if (key.key == ImGuiKey_None || key.control != io.KeyCtrl) return false;
  if (key.shift != Key::Shift::either && (key.shift == Key::Shift::with) != io.KeyShift)
    return false;
  return ImGui::IsKeyPressed(key.key, key.repeats) ||
         (key.on_pad != ImGuiKey_None && ImGui::IsKeyPressed(key.on_pad, key.repeats));
}

// Splits "name:argument", unless the argument was given separately.
void split_call(std::string_view& name, std::string_view& argument) {
  const std::size_t colon = name.find(':');
  if (!argument.empty() || colon == name.npos) return;
  argument = name.substr(colon + 1);
  name = name.substr(0, colon);
}

}  // namespace

const Command* find_command(std::string_view name, std::string_view argument) {
  const std::span<const Command> all = commands();
  const auto exact = std::find_if(all.begin(), all.end(), [&](const Command& each) {
    return each.act != nullptr && each.name == name && each.argument == argument;
  });
  if (exact != all.end()) return &*exact;
  // A template of `code` opens a run of its own, so it does not depend on the open one.
  if (name == "code" && !argument.empty()) return find_command(name, "new");
  const auto named = std::find_if(all.begin(), all.end(), [&](const Command& each) {
    return each.act != nullptr && each.name == name;
  });
  return named == all.end() ? nullptr : &*named;
}

bool works_on(ScreenKind screen, std::string_view name) {
  if (screen == ScreenKind::lab || screen == ScreenKind::design) return true;
  std::uint8_t view = in_pages;
  if (screen == ScreenKind::lesson) view = in_lesson;
  if (screen == ScreenKind::playground) view = in_playground;
  if (screen == ScreenKind::challenge) view = in_challenge;
  name = name.substr(0, name.find(':'));
  for (const Command& command : commands()) {
    if (command.name == name) return (command.views & view) != 0;
  }
  return false;
}

bool is_available(const OpenRun& run, const Command& command) {
  return !command.needs_simulation || !run.is_recording();
}

bool is_available(const OpenRun& run, std::string_view name, std::string_view argument) {
  // The palette asks about every node and link in each frame, so the common case skips the lookup.
  if (!run.is_recording()) return true;
  split_call(name, argument);
  return is_available(run, *find_command(name, argument));
}

std::string call_of(const Command& command) {
  const std::string name(command.name);
  return command.argument.empty() ? name : name + ":" + std::string(command.argument);
}

std::string title_of(const Command& command) {
  const std::string title(t(command.title));
  if (command.group == nullptr) return title;
  if (std::string_view(command.group).find("{}") != std::string_view::npos)
    return t(command.group, {title});
  return std::string(t(command.group)) + ": " + title;
}

std::string key_text(const Key& key) {
  if (!key) return {};
  if (key.sign != 0) return std::string(1, key.sign);
  std::string text;
  if (key.control) text += std::string(t("Ctrl")) + " ";
  if (key.shift == Key::Shift::with) text += std::string(t("Shift")) + " ";
  return text + name_of(key.key);
}

std::string key_text(const Command& command) { return key_text(command.keys[0]); }

std::string key_of(std::string_view name, std::string_view argument) {
  return key_text(*find_command(name, argument));
}

bool has_plain_keys(const Workspace& workspace) {
  const ImGuiIO& io = ImGui::GetIO();
  return workspace.overlay == Overlay::none && !io.KeyCtrl && !io.KeyAlt && !io.KeySuper;
}

void press_keys(Workspace& workspace, bool control) {
  for (const Command& command : commands()) {
    if (command.act == nullptr || !is_available(workspace, command)) continue;
    const auto pressed = [&](const Key& key) { return key.control == control && is_pressed(key); };
    if (!std::any_of(command.keys.begin(), command.keys.end(), pressed)) continue;
    // A figure has only the keys that move through the run.
    const bool moves = command.name == "toggle_play" || command.name.starts_with("step");
    if (workspace.is_figure && !moves && command.name != "let_go") continue;
    // A playground opens the lab for a feature that has a name, but not for a stray key.
    const ScreenKind screen = workspace.screen->kind();
    const bool opens_lab = screen == ScreenKind::playground && command.title != nullptr;
    if (!works_on(screen, command.name) && !opens_lab) continue;
    // Beside a result, a stray key was meant for the code, and must not open the lab.
    const bool is_stray = workspace.stage.is_code_beside_result && !control &&
                          !command.name.starts_with("step") && command.name != "verify" &&
                          command.name != "let_go" && !works_on(ScreenKind::home, command.name);
    if (is_stray) continue;
    workspace.command(command.name, command.argument);
    return;
  }
}

void Workspace::command(std::string_view name, std::string_view argument) {
  if (is_drawing()) {
    return after_drawing(
        [this, name = std::string(name), value = std::string(argument)] { command(name, value); });
  }
  split_call(name, argument);
  touched_s = now_s;
  // The editor sends `handler` by itself, and a link opens paused anyway.
  if (!works_on(ScreenKind::home, name) && name != "handler" && name != "pause") cancel_arrival();
  if (const std::optional<Status> done = screen->command(*this, name, argument)) {
    if (!*done) say_toast(done->error_phrase(), Tone::bad);
    return;
  }
  const Command* found = find_command(name, argument);
  if (found == nullptr)
    return say_toast(phrase("There is no command \"{}\".", {name.substr(0, 60)}), Tone::bad);
  if (!works_on(screen->kind(), name)) {
    if (embeds_lesson || is_figure) return;  // these keep their screen
    const ScreenKind before = screen->kind();
    const ScreenKind lab = ScreenKind::lab;
    if (!show_run_on(is_page(before) ? run_screen.value_or(lab) : lab)) go_to(to::Lab{});
    if (screen->kind() != before) command(name, argument);
    return;
  }
  if (!is_available(*this, *found))
    return say_toast(phrase("This is a recording of real programs. You can replay it, but you "
                            "cannot inject faults, change its setup or run checks."),
                     Tone::bad);
  const Status done = found->act(*this, argument);
  if (!done) say_toast(done.error_phrase(), Tone::bad);
}

}  // namespace netsplit::ui
