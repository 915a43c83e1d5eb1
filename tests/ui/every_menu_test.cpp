// Presses every control of the lab, and every entry of each menu that a press opens, both in a
// run's past and at its end. The judges are the sanitizers, under which CI runs this test, and the
// assertion that nothing changes a run while it is drawn.
#include <doctest/doctest.h>
#include <imgui_internal.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/ui/brief_jobs.h"
#include "tests/ui/browser_tab.h"

namespace netsplit::ui::every_menu_test {
namespace {

using Names = std::vector<std::string>;

// Entries that differ only in a number or in the value that they choose run the same code.
std::string kind_of(std::string name) {
  for (const char* prefix : {"link.", "compare.", "line.up.", "line.down.", "line.show.",
                             "parameter.", "plot.", "price.", "field."}) {
    if (name.starts_with(prefix)) return prefix;
  }
  std::erase_if(name, [](char c) { return c >= '0' && c <= '9'; });
  return name;
}

class MenuTour {
 public:
  MenuTour(std::uint64_t seed, bool is_in_past) : random_(seed), is_in_past_(is_in_past) {}

  // The commands open a run, and may prepare it.
  void visit(const Names& commands) {
    commands_ = commands;
    share_ = 0.3 + 0.4 * static_cast<double>(random_() % 100) / 100;
    tab_.load("#/");
    follow({});
    press_each(pressable(false), {});
  }

  std::set<std::string> pressed;  // by kind_of()

 private:
  Names pressable(bool only_menus) {
    Names names;
    const Controls& controls = tab_.workspace().controls;
    for (const Control& control : controls.list) {
      const bool is_entry = control.layer == 2 || control.name.starts_with("action.");
      if (control.enabled && (control.stops || control.name.starts_with("inbox.")) &&
          control.layer == controls.top_layer() && (is_entry || !only_menus))
        names.push_back(control.name);
    }
    return names;
  }

  // Returns false if an earlier press has left the window without one of these controls.
  bool follow(const Names& path) {
    ImGui::ClosePopupsExceptModals();
    Workspace& workspace = tab_.workspace();
    workspace.command("select_tool:select", {});
    for (const std::string& command : commands_) {
      workspace.command(command, {});
      workspace.finish_seek();
    }
    const auto steps = static_cast<double>(workspace.timeline->cursor_step());
    if (is_in_past_) workspace.seek_step(static_cast<std::uint64_t>(share_ * steps));
    tab_.settle();
    return std::all_of(path.begin(), path.end(), [&](const std::string& name) {
      const Names offered = pressable(false);
      if (std::find(offered.begin(), offered.end(), name) == offered.end()) return false;
      if (name.starts_with("inbox."))
        tab_.window().press(name);  // these take only the pointer
      else
        tab_.window().app->press(name);
      tab_.window().frames(3);
      return true;
    });
  }

  void press_each(const Names& names, const Names& path) {
    constexpr std::size_t depth_max = 3;
    for (const std::string& name : names) {
      const bool is_target =
          name.starts_with("node.") || name.starts_with("link.") || name.starts_with("message.");
      const std::string place = !path.empty() ? kind_of(path.back())
                                : is_target   ? commands_.back()
                                              : "";
      if (!visited_.emplace(place, kind_of(name)).second) continue;
      Names longer = path;
      longer.push_back(name);
      INFO("after ", commands_.front(), ", pressing ", nlohmann::json(longer).dump());
      if (!follow(longer)) {
        tab_.load("#/");
        if (!follow(longer)) continue;  // the control belongs to a panel that a press had opened
      }
      pressed.insert(kind_of(name));
      CHECK_FALSE(tab_.window().app->mirror().empty());
      const Names entries = pressable(true);
      if (entries != names && longer.size() <= depth_max) press_each(entries, longer);
    }
  }

  BrowserTab tab_{1366, 768, "#/", false, std::make_shared<BriefJobs>()};
  std::mt19937_64 random_;
  bool is_in_past_;
  Names commands_;
  double share_ = 0;  // of the run's steps, at which the past is visited
  std::set<std::pair<std::string, std::string>> visited_;  // a menu, and a kind of entry
};

// NETSPLIT_WALKS sets the number of seeds.
TEST_CASE("window: it survives every entry of every menu, in a run's past and at its end") {
  // The first run has edits, so that the main menu offers Undo.
  const std::vector<Names> runs{
      {"open:lock-gc-pause", "partition:alice,lock", "crash_node:bob", "end",
       "select_tool:partition"},
      {"open:2pc-blocking", "end"},
      {"open:raft-election", "manual:on", "end"},
      {"open:play-raft", "lab", "pause", "pause_node:s3", "seek:60000000"},
      {"open:lock-gc-pause", "end", "seek:1000000", "isolate:alice", "pause_node:lock", "end"},
  };
  const char* walks = std::getenv("NETSPLIT_WALKS");
  for (std::uint64_t seed = 1; seed <= (walks != nullptr ? std::stoull(walks) : 1); ++seed) {
    for (const bool is_in_past : {true, false}) {
      INFO("seed ", seed, std::string(is_in_past ? ", in the past" : ", at the end"));
      MenuTour tour(seed, is_in_past);
      for (const Names& commands : runs) tour.visit(commands);
      for (const char* entry : {"menu.request.transact", "menu.cut_forth", "menu.step.on_second",
                                "menu.deaf", "menu.duplicate", "menu.inbox.", "menu.undo",
                                "compare.", "branch.delete.", "line.up.", "set.fencing."})
        CHECK_MESSAGE(tour.pressed.contains(entry), "the tour did not reach ", std::string(entry));
    }
  }
}

}  // namespace
}  // namespace netsplit::ui::every_menu_test
