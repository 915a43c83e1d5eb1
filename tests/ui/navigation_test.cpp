// Addresses, Back, Forward and reload, and a seeded random walk through all screens.
#include <doctest/doctest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "core/library/library.h"
#include "core/verify/findings/found_scenario.h"
#include "tests/ui/browser_tab.h"

namespace netsplit::ui {
namespace {

// What the user would lose: the code, the faults, the parameters, and the lesson's page.
std::string work_in(BrowserTab& tab) {
  const Workspace& workspace = tab.workspace();
  if (is_page(workspace.screen->kind())) return tab.address();
  Scenario work = workspace.screen->link(workspace).scenario;
  // The run beside a design's result may be a replay, which arrives some time after an edit.
  if (workspace.stage.is_code_beside_result)
    work = request_for(workspace, JobKind::verify).scenario;
  if (workspace.is_live()) work.setup.until_us = seconds(1);  // it grows while the run plays
  const bool has_pages = workspace.screen->kind() == ScreenKind::lesson;
  return write_scenario(work) + (has_pages ? std::to_string(workspace.lesson.page) : "") +
         std::to_string(workspace.compared.size());
}

class RandomWalk {
 public:
  RandomWalk(std::uint64_t seed, float width, float height) : random_(seed), tab_(width, height) {}

  void step() {
    const std::size_t choice = below(16);
    if (choice < 4) open_something();
    if (choice >= 4 && choice < 9) edit();
    if (choice == 9) tab_.command(below(2) == 0 ? "undo" : "redo");
    if (choice == 10 || choice == 11) go_back_and_forward();
    if (choice == 12) tab_.back();
    if (choice == 13) reload();
    if (choice >= 14) leave_and_return();
    tab_.window().frames(1 + static_cast<int>(below(4)), 0.1);
    screens.insert(tab_.screen());
    check_verdict();
  }

  // Moves through the screen without leaving it, and then shares it.
  void look_around_and_share() {
    const std::string screen = tab_.screen();
    if (screen == "history") return;  // no address holds its file
    for (std::size_t count = below(4); count > 0; --count) look_around();
    if (tab_.workspace().is_playing() && tab_.screen() != "lesson") tab_.command("pause");
    tab_.rest();
    // A link has the last code that ran, and carries no verdict about an earlier version.
    const nlohmann::json design = tab_.window().seen()["design"];
    if (!tab_.workspace().code_error.empty() ||
        (!design.is_null() && design["shows"] == "verdict" && design["verdict"] != "current"))
      return;
    const bool is_phone = below(2) == 0;
    check_shared(tab_, is_phone ? 390 : 1366, is_phone ? 844 : 768);
    shared_screens.insert(tab_.screen());
  }

  std::set<std::string> screens;
  std::set<std::string> shared_screens;
  int stale_verdicts_seen = 0;

 private:
  std::size_t below(std::size_t count) { return random_() % count; }
  template <class List>
  auto one_of(const List& list) {
    return list[below(list.size())];
  }

  void open_something() {
    constexpr std::array commands{"start",
                                  "start:course",
                                  "start:designs",
                                  "start:learn",
                                  "lab",
                                  "open:2pc-blocking",
                                  "learn:lock-fenced/2",
                                  "learn:play-fencing",
                                  "learn:try-lock-fenced",
                                  "learn:break-deposed-leader",
                                  "learn:fix-lock",
                                  "code:checkout",
                                  "code:checkout",
                                  "history"};
    const std::string command = one_of(commands);
    if (command != "history") return tab_.command(command);
    const char* history =
        "{:process 0, :type :invoke, :f :write, :value 1}\n"
        "{:process 0, :type :ok, :f :write, :value 1}\n";
    REQUIRE(tab_.window().app->open_file(history, "history.edn").ok());
    tab_.settle();
  }

  void edit() {
    const std::string screen = tab_.screen();
    Workspace& workspace = tab_.workspace();
    if (screen == "design") return edit_design();
    if (screen == "lesson") return tab_.command("lesson_next");
    if (screen == "challenge") {
      tab_.command("challenge:step");
      return tab_.command(below(2) == 0 ? "challenge:move=0" : "parameter:fencing=token");
    }
    if (is_page(workspace.screen->kind())) return;
    if (screen == "lab" && below(4) == 0) return tab_.command("compare");
    const auto nodes = static_cast<std::size_t>(workspace.session().node_count());
    const std::string node =
        workspace.session().node_name(NodeId{static_cast<std::int32_t>(below(nodes))});
    tab_.command(one_of(std::array{"crash_node:", "restart_node:", "isolate:"}) + node);
  }

  void look_around() {
    const std::string screen = tab_.screen();
    const std::string time = std::to_string(below(9'000'000));
    const std::string row = std::to_string(1 + below(5));
    const auto choose = [&](const std::vector<std::string>& commands) {
      tab_.command(one_of(commands));
    };
    if (screen == "playground") {
      choose({"next_move", "next_move", "suggestion:0", "replay", "remedy:on", "rewind", "play"});
      tab_.window().frames(static_cast<int>(below(below(2) == 0 ? 150 : 20)), 0.1);
    } else if (screen == "lab") {
      choose({"seek:" + time, "end", "step", "next_node", "select_event:" + row, "sequence",
              "sequence_step:" + row, "every_message", "compare", "answer:0"});
      if (below(2) == 0) tab_.window().press("tab.time");  // on a phone
      const std::string node = tab_.workspace().session().node_name({0});
      choose({"time_zoom:in", "time_zoom:in", "time_pan:right", "time_fit", "time_axis:logical",
              "time_axis:real", "hide_line:" + node, "move_line:" + node + ",1", "step"});
    } else if (screen == "design") {
      tab_.workspace().checker.verify_ms_max = 20;
      choose({"verify", "design:run", "design:result", "design:comparison", "design:verdict",
              "sequence_step:" + row, "every_message"});
    } else if (screen == "lesson" && below(2) == 0) {
      tab_.rest();
      tab_.window().press("guide.time");
    } else if (screen == "challenge") {
      choose({"challenge:seek=" + time + "us", "challenge:test", "challenge:solution",
              "challenge:attempt", "challenge:show=messages", "challenge:row=" + row});
    }
    tab_.rest();
  }

  void edit_design() {
    App& app = *tab_.window().app;
    if (below(3) == 0 && !verified_code_) {
      tab_.workspace().checker.verify_ms_max = 20;
      tab_.command("check:verify");
      verified_code_ = std::make_unique<std::string>(*app.code());
      return;
    }
    std::string code = *app.code();
    if (const std::size_t call = code.find("payments.charge(order, 50)");
        call != std::string::npos && below(2) == 0)
      code.insert(code.find(')', call), ", { idempotencyKey: order }");
    const std::string changed = code + "// edit " + std::to_string(below(1000)) + "\n";
    const bool is_broken = below(3) == 0;
    CHECK(app.change_code(changed + (is_broken ? "oops ( (" : ""), CodeChange::typed).ok() ==
          !is_broken);
    tab_.settle();
    if (is_broken && verified_code_) {
      CHECK_FALSE(shows_current_verdict());
      ++stale_verdicts_seen;
    }
  }

  bool shows_current_verdict() {
    const nlohmann::json seen = tab_.window().seen();
    for (const auto& task : seen["checker"]["tasks"]) {
      if (task["kind"] != "verify") continue;
      return !task["headline"].get<std::string>().empty() && task["stale"] == false;
    }
    return false;
  }

  void check_verdict() {
    const std::string* code = tab_.window().app->code();
    if (!verified_code_ || (code != nullptr && *code == *verified_code_)) return;
    CHECK_FALSE(shows_current_verdict());
    ++stale_verdicts_seen;
    verified_code_.reset();
  }

  template <class Travel>
  void expect_same_place_after(const std::string& what, Travel travel) {
    if (tab_.workspace().is_playing() && tab_.screen() != "lesson") tab_.command("pause");
    const std::string screen = tab_.screen();
    const std::string work = work_in(tab_);
    const std::string address = tab_.address();
    travel();
    INFO(what, " at ", address);
    CHECK(tab_.screen() == screen);
    CHECK((work_in(tab_) == work));
  }

  void go_back_and_forward() {
    if (!tab_.workspace().host.can_go_back()) return;
    expect_same_place_after("Back and Forward", [&] {
      tab_.back();
      tab_.forward();
    });
  }

  void leave_and_return() {
    if (is_page(tab_.workspace().screen->kind())) return;
    expect_same_place_after("Back from elsewhere", [&] {
      tab_.command(one_of(std::array{"start", "library", "learn:lost-response/1"}));
      tab_.back();
    });
  }

  void reload() {
    if (tab_.screen() == "history") return;  // no address holds its file
    expect_same_place_after("reload", [&] { tab_.reload(); });
    verified_code_.reset();
  }

  std::mt19937_64 random_;
  BrowserTab tab_;
  std::unique_ptr<std::string> verified_code_;
};

TEST_CASE("navigation: each address opens its screen, and the screen keeps that address") {
  BrowserTab tab(1366, 768);
  for (const auto& [address, screen] :
       {std::pair("#/", "home"), std::pair("#/catalogue", "catalogue"),
        std::pair("#learn", "catalogue"), std::pair("#practise", "catalogue"),
        std::pair("#build", "catalogue"), std::pair("#/catalogue/course", "catalogue"),
        std::pair("#play-raft", "playground"), std::pair("#lock-fenced/2", "lesson"),
        std::pair("#fix-lock", "challenge")}) {
    tab.load(address);
    CHECK(tab.screen() == screen);
    CHECK(tab.address() == address);
  }
  for (const char* address : {"#/nowhere", "#/catalogue/nothing", "#/lab/v1.AAAA"}) {
    CHECK_FALSE(tab.window().app->open_address(address).ok());
    CHECK(tab.screen() == "challenge");
  }
}

TEST_CASE("navigation: the lab keeps a playground's run, and Back returns to the playground") {
  BrowserTab tab(1366, 768);
  tab.command("open:play-fencing");
  tab.command("crash_node:alice");
  const std::uint64_t run = tab.workspace().opened;
  REQUIRE(tab.window().press("guide.lab"));
  CHECK(tab.screen() == "lab");
  CHECK(tab.address().starts_with("#/lab/v1."));
  CHECK(tab.window().node("alice")["condition"] == "down");
  REQUIRE(tab.window().press("back"));
  CHECK(tab.screen() == "playground");
  CHECK(tab.workspace().opened == run);
  tab.back();
  CHECK(tab.screen() == "home");
}

TEST_CASE("navigation: Back and Forward restore what the lab has changed") {
  for (const char* origin : {"lock-gc-pause/2", "play-idempotency"}) {
    for (const char* change : {"seed:5", "compare", "manual:on", "check_open:0"}) {
      INFO(std::string(origin), " ", std::string(change));
      BrowserTab tab(1366, 768);
      tab.command(std::string("learn:") + origin);
      const std::string screen = tab.screen();
      const std::string before = work_in(tab);
      tab.command("lab");
      tab.command("pause");
      if (std::string(change) == "check_open:0") {
        tab.workspace().checker.verify_ms_max = 300;
        tab.command("check:verify");
      }
      const std::string unchanged = work_in(tab);
      tab.command(std::string(change) == "compare" && screen == "playground" ? "compare:idem-key"
                                                                             : change);
      const std::string changed = work_in(tab);
      REQUIRE(changed != unchanged);
      tab.back();
      CHECK(tab.screen() == screen);
      CHECK((work_in(tab) == before));
      tab.forward();
      CHECK(tab.screen() == "lab");
      CHECK((work_in(tab) == changed));
    }
  }
}

TEST_CASE("navigation: every screen has the logo, the theme and the language") {
  for (const float width : {1366.f, 390.f}) {
    BrowserTab tab(width, width > 400 ? 768 : 844);
    for (const char* command : {"start", "library", "learn:lost-response", "learn:play-raft",
                                "learn:fix-lock", "code:checkout", "open:lock-fenced"}) {
      CAPTURE(std::string(command));
      tab.command(command);
      const std::string screen = tab.screen();
      CHECK_FALSE(Harness::named(tab.window().seen()["controls"], "home").is_null());
      CHECK_FALSE(Harness::named(tab.window().seen()["controls"], "share").is_null());
      REQUIRE(tab.window().press("menu"));
      tab.window().frames(2);
      CHECK_FALSE(Harness::named(tab.window().seen()["controls"], "language.1").is_null());
      CHECK(tab.window().press("theme.2"));
      CHECK(tab.window().seen()["theme"] == "light");
      tab.window().key(ImGuiKey_Escape);
      tab.command("theme:dark");
      CHECK(tab.screen() == screen);
    }
  }
}

TEST_CASE("navigation: sharing a playground leaves its chart as it was") {
  BrowserTab tab(1366, 768);
  tab.command("open:play-raft");
  tab.command("seek:25000000");
  tab.command("pause");
  const nlohmann::json before = tab.window().seen()["diagram"];
  REQUIRE(tab.window().press("share"));
  CHECK(tab.window().copied.starts_with("#v1."));
  tab.window().key(ImGuiKey_Escape);
  CHECK(tab.window().seen()["diagram"] == before);
}

TEST_CASE("navigation: a share link and the address keep the lab's status and zoom") {
  BrowserTab tab(1366, 768, "#2pc-blocking");
  for (const char* command : {"lab", "step", "step", "step", "step", "time_zoom:in"})
    tab.command(command);
  check_shared(tab, 390, 844);
  REQUIRE(tab.window().seen()["run_status"] == "A violation follows");
  tab.command("step");  // the address now has no trace hash
  const nlohmann::json diagram = diagram_of(tab);
  tab.reload();
  CHECK(tab.window().seen()["run_status"] == "A violation follows");
  CHECK(diagram_of(tab) == diagram);
}

TEST_CASE("navigation: Share on the first screen shares the run that the user has broken") {
  BrowserTab tab(1366, 768);
  tab.workspace().host.page_address = [] { return "https://example.org/"; };
  const auto crash = [](Workspace& demo) {
    demo.command("crash_node:storage");
    demo.command("pause");
  };
  tab.workspace().screen->with_shared_run(tab.workspace(), crash);
  Harness& window = tab.window();
  REQUIRE(window.press("share"));
  tab.settle();
  const std::string link = window.copied.substr(window.copied.find('#'));
  REQUIRE(window.press("share.embed"));
  CHECK(window.copied.contains("?figure&amp;still=play-fencing" + link + "\""));
  const picture::Picture picture = tab.workspace().draw_picture();
  CHECK(picture.description.contains("Down: "));
  CHECK_FALSE(picture.description.contains("Break a distributed system"));
  CHECK(tab.address() == "#/");
  CHECK(tab.workspace().scenario.id != "play-fencing");  // the open run stays
  tab.load(link);
  CHECK(tab.screen() == "playground");
  CHECK(tab.window().node("storage")["condition"] == "down");
}

TEST_CASE("navigation: the command line's link to a playground opens the playground") {
  for (const char* id : {"play-fencing", "play-diagram", "fig-timeout", "try-lock-fenced"}) {
    Scenario own = *find_scenario(id);
    own.title = "My playground";
    const std::string link = link_to(own).value();
    for (const bool is_figure : {false, true}) {
      INFO(std::string(id), is_figure ? " as a figure" : "");
      const auto buttons_at = [&](const std::string& address) {
        BrowserTab tab(720, 600, address, is_figure);
        CHECK(tab.screen() == "playground");
        CHECK(tab.window().seen()["toast"] == "");
        std::set<std::string> names{tab.workspace().is_playing() ? "playing" : "paused"};
        for (const Control& control : tab.workspace().controls.list) names.insert(control.name);
        return names;
      };
      CHECK(buttons_at(link) == buttons_at("#" + std::string(id)));
    }
  }
}

TEST_CASE("navigation: a random walk loses no work and shows no stale verdict") {
  std::set<std::string> screens;
  int stale_verdicts_seen = 0;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    RandomWalk walk(seed, seed % 2 == 0 ? 390 : 1366, seed % 2 == 0 ? 844 : 768);
    for (int step = 0; step < 150; ++step) {
      INFO("seed ", seed, ", step ", step);
      walk.step();
    }
    screens.merge(walk.screens);
    stale_verdicts_seen += walk.stale_verdicts_seen;
  }
  CHECK(screens.size() == std::variant_size_v<Destination>);
  CHECK(stale_verdicts_seen > 0);
}

// NETSPLIT_WALKS sets the number of seeds.
TEST_CASE("navigation: a random walk shares each state, and the receiver sees the same") {
  const char* walks = std::getenv("NETSPLIT_WALKS");
  std::set<std::string> screens;
  for (std::uint64_t seed = 1; seed <= (walks != nullptr ? std::stoull(walks) : 4); ++seed) {
    RandomWalk walk(seed, seed % 2 == 0 ? 390 : 1366, seed % 2 == 0 ? 844 : 768);
    for (int step = 0; step < 50; ++step) {
      INFO("seed ", seed, ", step ", step);
      walk.step();
      walk.look_around_and_share();
    }
    screens.merge(walk.shared_screens);
  }
  CHECK(screens.size() == std::variant_size_v<Destination> - 1);
}

}  // namespace
}  // namespace netsplit::ui
