// Presses random controls of the window. Its main judges are the sanitizers, under which CI runs
// it: a control that replaces the scenario during a frame must leave no dangling reference.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <memory>
#include <random>
#include <string>
#include <vector>

#include "tests/ui/brief_jobs.h"
#include "tests/ui/browser_tab.h"

namespace netsplit::ui::random_controls_test {
namespace {

// Prefers the controls that it has pressed least often, so that a short walk reaches rare ones.
class Walker {
 public:
  explicit Walker(std::uint64_t seed) : random_(seed) {}

  // Presses `count` controls. Whenever a press leaves the screen, the walk returns to the address.
  void walk(BrowserTab& tab, const std::string& address, int count) {
    const ScreenKind screen = tab.workspace().screen->kind();
    std::string path;
    for (int i = 0; i < count; ++i) {
      INFO("after pressing", path);
      const Control control = choose(tab.workspace().controls);
      path += " " + control.name;
      tab.window().click(control.rect.center().x, control.rect.center().y);
      tab.window().frames(1, 0.5);
      CHECK_FALSE(tab.window().app->mirror().empty());
      if (tab.workspace().screen->kind() == screen) continue;
      REQUIRE(tab.window().app->open_address(address).ok());
      tab.settle();
    }
  }

  std::map<std::string, int> presses;  // by kind_of()

 private:
  // All nodes are of one kind, as are all links, and controls whose names differ only in digits.
  static std::string kind_of(const Control& control) {
    std::string name = control.name;
    if (name.starts_with("node.") || name.starts_with("link.")) name.resize(4);
    std::erase_if(name, [](char c) { return c >= '0' && c <= '9'; });
    return name;
  }

  Control choose(const Controls& controls) {
    const Rect window = Rect::between({0, 0}, ImGui::GetIO().DisplaySize);
    std::map<int, std::vector<Control>> by_presses;
    for (const Control& control : controls.list) {
      if (!control.enabled || control.layer != controls.top_layer() ||
          !window.contains(control.rect.center()))
        continue;
      const auto pressed = presses.find(kind_of(control));
      by_presses[pressed == presses.end() ? 0 : pressed->second].push_back(control);
    }
    REQUIRE_MESSAGE(!by_presses.empty(), "the window has nothing to press");
    const std::vector<Control>& rarest = by_presses.begin()->second;
    const Control& chosen = rarest[random_() % rarest.size()];
    ++presses[kind_of(chosen)];
    return chosen;
  }

  std::mt19937_64 random_;
};

// The address of the screen to which these commands lead.
std::string address_after(const std::vector<std::string>& commands) {
  BrowserTab tab(1366, 768, "#/", false, std::make_shared<BriefJobs>());
  for (const std::string& command : commands) {
    tab.command(command);
    if (command == "verify") tab.rest();
  }
  return tab.address();
}

// NETSPLIT_WALKS sets the number of seeds.
TEST_CASE("window: it survives presses of random controls, on each screen and in its figure") {
  const std::vector<std::vector<std::string>> starts{
      {"start"},
      {"start:course"},
      {"learn:play-fencing"},
      {"learn:lock-fenced/2"},
      {"learn:try-lock-fenced"},
      {"learn:break-lock"},
      {"learn:fix-lock"},
      {"open:lock-gc-pause", "end"},
      {"open:lock-gc-pause", "compare"},
      {"open:idem-check-then-act", "verify"},
      {"code:checkout", "verify"},
  };
  const char* walks = std::getenv("NETSPLIT_WALKS");
  for (std::uint64_t seed = 1; seed <= (walks != nullptr ? std::stoull(walks) : 1); ++seed) {
    Walker walker(seed);
    std::uint64_t count = seed;
    for (const std::vector<std::string>& commands : starts) {
      const std::string address = address_after(commands);
      const bool is_phone = ++count % 2 == 0;
      for (const bool is_figure : {false, true}) {
        INFO("seed ", seed, ", ", is_figure ? "the figure of " : "the screen of ", address);
        BrowserTab tab(is_phone ? 390 : 1366, is_phone ? 844 : 768, address, is_figure,
                       std::make_shared<BriefJobs>());
        tab.window().frames(3, 0.2);
        if (tab.window().app->checking()) tab.rest();
        walker.walk(tab, address, is_figure ? 6 : 16);
      }
    }
    CHECK(walker.presses.size() >= 80);
    CHECK_MESSAGE(walker.presses.contains("figure.finding"), "no figure opened a counterexample");
  }
}

}  // namespace
}  // namespace netsplit::ui::random_controls_test
