// Everything one can ask of the window, in one table: what the page and the palette call by name,
// what keys, menus and tools do, and how each is called and drawn there.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include <imgui.h>

#include "core/base/result.h"
#include "ui/text/strings.h"
#include "ui/toolkit/icons.h"
#include "ui/workspace/screen.h"

namespace netsplit::ui {

struct OpenRun;
struct Workspace;

using Text = const char*;  // translatable(…)

struct Key {
  enum class Shift : std::uint8_t { either, without, with };
  ImGuiKey key = ImGuiKey_None;
  bool control = false;
  Shift shift = Shift::either;
  bool repeats = false;             // while it is held down
  ImGuiKey on_pad = ImGuiKey_None;  // the same on the number pad
  char sign = 0;                    // or this sign, whatever keys a layout needs for it
  explicit operator bool() const { return key != ImGuiKey_None || sign != 0; }
};

// The screens besides the lab and the design screen on which a command works. Any other screen
// gives way to the lab first.
enum CommandViews : std::uint8_t {
  in_lesson = 1,
  in_playground = 2,
  in_challenge = 4,
  in_pages = 8,  // home, catalogue and history
  in_all_views = in_lesson | in_playground | in_challenge | in_pages,
};

struct Command {
  std::string_view name = {};
  std::string_view argument = {};  // by key, from a menu or the palette
  // Errors: one sentence, which a toast tells. Null: the keyboard's focus does it itself.
  Status (*act)(Workspace& workspace, std::string_view argument) = nullptr;
  // The command changes, reruns or searches the run, which is impossible with a recording.
  bool needs_simulation = false;
  std::array<Key, 2> keys = {};
  Icon icon = Icon::none;
  Text title = nullptr;     // in menus, tools and the palette
  Text group = nullptr;     // what it is one of: "Theme", "Take: {}"
  Text tip = nullptr;       // of a tool, or of a button over the network
  Text key_does = nullptr;  // in the list of keys; commands that share it are one line
  bool in_palette = true;   // if it has a title
  std::uint8_t views = 0;   // CommandViews; the first row of a name decides for all its rows
};

std::span<const Command> commands();

// The first of that name, or the one with that argument. Null: there is none.
const Command* find_command(std::string_view name, std::string_view argument = {});

// Takes a name, or "name:argument". False for an unknown command.
bool works_on(ScreenKind screen, std::string_view name);

// Whether the command applies to the open run. Buttons, menus, the palette and the keys offer only
// the commands that do.
bool is_available(const OpenRun& run, const Command& command);
// The same by name, also as "name:argument" in one text. Requires: the command exists.
bool is_available(const OpenRun& run, std::string_view name, std::string_view argument = {});

// "name" or "name:argument", as Workspace::command takes it.
std::string call_of(const Command& command);
std::string title_of(const Command& command);
// "Ctrl Z", "Space", "←"; empty when the command has no key.
std::string key_text(const Key& key);
std::string key_text(const Command& command);
// Of the command of that name, which there is.
std::string key_of(std::string_view name, std::string_view argument = {});

// No dialog has the keyboard, and no key but Shift is held, so a screen may read its own keys.
bool has_plain_keys(const Workspace& workspace);

// Does what the keys that are pressed in this frame stand for.
void press_keys(Workspace& workspace, bool control);

}  // namespace netsplit::ui
