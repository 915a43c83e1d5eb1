// The table of commands: what keys, menus, tools and the palette read.
#include <doctest/doctest.h>

#include <fstream>
#include <regex>
#include <set>
#include <sstream>
#include <string>

#include "tests/ui/harness.h"
#include "ui/workspace/commands.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui::commands_test {
namespace {

// What must be held down with it.
std::string pressed_as(const Key& key, bool shift) {
  if (key.sign != 0) return std::string(1, key.sign);
  return std::string(key.control ? "Ctrl " : "") + (shift ? "Shift " : "") +
         ImGui::GetKeyName(key.key);
}

}  // namespace

TEST_CASE("commands: no two are on the same key") {
  std::set<std::string> taken;
  for (const Command& command : commands()) {
    for (const Key& key : command.keys) {
      if (!key) continue;
      for (const bool shift : {false, true}) {
        if (key.shift == (shift ? Key::Shift::without : Key::Shift::with)) continue;
        CHECK_MESSAGE(taken.insert(pressed_as(key, shift)).second, pressed_as(key, shift));
        if (key.sign != 0) break;
      }
    }
  }
  CHECK(taken.size() > 60);
}

TEST_CASE("commands: each is found by its name and argument, and has words where it is shown") {
  for (const Command& command : commands()) {
    if (command.act == nullptr) {
      CHECK(command.key_does != nullptr);
      continue;
    }
    CAPTURE(command.name);
    CHECK(find_command(command.name, command.argument) == &command);
    if (command.icon != Icon::none) CHECK((command.title != nullptr || command.tip != nullptr));
    if (command.title != nullptr) CHECK(!title_of(command).empty());
  }
  CHECK(find_command("no such thing") == nullptr);
}

TEST_CASE("commands: the manual and the table list the same commands") {
  // A playground's screen carries these out itself, so the table has no rows for them.
  const std::set<std::string> of_playground{"heal_everything", "next_move", "remedy", "replay"};
  std::set<std::string> implemented = of_playground;
  for (const Command& command : commands()) {
    if (command.act != nullptr) implemented.emplace(command.name);
  }

  std::ostringstream file;
  file << std::ifstream(NETSPLIT_SOURCE_DIR "/docs/window-commands.md").rdbuf();
  const std::string manual = file.str();
  const std::size_t begin = manual.find("## Commands");
  std::istringstream lines(manual.substr(begin, manual.find("### Screenshots") - begin));
  const std::regex name_in_code("`([a-z_]+)[^`]*`");
  std::set<std::string> documented;
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("| `")) continue;
    const std::string cell = line.substr(0, line.find(" | "));
    for (std::sregex_iterator at(cell.begin(), cell.end(), name_in_code), end; at != end; ++at)
      documented.insert((*at)[1]);
  }

  for (const std::string& name : documented)
    CHECK_MESSAGE(implemented.contains(name), name, " is documented, but is no command");
  for (const std::string& name : implemented)
    CHECK_MESSAGE(documented.contains(name), name, " is missing from docs/window-commands.md");

  Harness window;
  REQUIRE(window.app->open_scenario("play-fencing"));
  Workspace& workspace = window.app->workspace();
  for (const std::string& name : of_playground)
    CHECK_MESSAGE(workspace.screen->command(workspace, name, "on").has_value(), name);
}

TEST_CASE("commands: an unknown word as the argument is an error that lists the known words") {
  for (const char* name : {"zoom", "pan", "time_zoom", "time_pan", "time_axis", "save_picture",
                           "system_theme", "embed", "motion", "text_size", "chart"}) {
    CAPTURE(name);
    Harness window;
    window.app->command(name, "bogus");
    window.frames(1);
    CHECK(window.seen()["toast_tone"] == "bad");
    CHECK(window.seen()["toast"].get<std::string>().starts_with("Expected one of "));
  }
  Harness window;
  window.app->command("zoom");
  window.frames(1);
  CHECK(window.seen()["toast_tone"] != "bad");
  window.app->command("zoom", "up");
  window.frames(1);
  CHECK(window.seen()["toast"] == "Expected one of in, out; found \"up\".");
}

TEST_CASE("commands: a key does what its command does by name") {
  // Each from the same moment, with something to act on.
  const auto after = [](const Command& command, bool by_key) {
    Harness window;
    window.app->command("seek", "600000");
    window.app->command("select", "alice");
    window.frames(3);
    const Key& key = command.keys[0];
    ImGuiIO& io = ImGui::GetIO();
    if (!by_key) {
      window.app->command(command.name, command.argument);
      window.frames(2);
    } else if (key.sign != 0) {
      io.AddInputCharacter(static_cast<unsigned>(key.sign));
      window.frames(2);
    } else {
      if (key.control) io.AddKeyEvent(ImGuiMod_Ctrl, true);
      if (key.shift == Key::Shift::with) io.AddKeyEvent(ImGuiMod_Shift, true);
      window.key(key.key);
    }
    nlohmann::json seen = window.seen();
    // Who edits by keyboard is taken to the first tab.
    seen.erase("focus");
    seen.erase("focused");
    return seen.dump();
  };
  for (const Command& command : commands()) {
    if (command.act == nullptr || !command.keys[0]) continue;
    // Playing goes on for as many frames as it is looked at.
    if (command.name == "toggle_play") continue;
    CAPTURE(command.name);
    CAPTURE(command.argument);
    CHECK(after(command, true) == after(command, false));
  }
}

TEST_CASE("commands: who types at once after opening the palette loses no letter") {
  Harness window;
  window.app->command("palette");
  ImGui::GetIO().AddInputCharactersUTF8("ra");
  window.frames();
  ImGui::GetIO().AddInputCharactersUTF8("ft");
  window.frames(8);
  CHECK(!Harness::named(window.seen()["controls"], "palette.open:raft-election").is_null());
}

}  // namespace netsplit::ui::commands_test
