// What the window of the first release kept, shared and was told (tests/released) works today.
#include <doctest/doctest.h>

#include <fstream>
#include <sstream>

#include "tests/ui/harness.h"
#include "ui/text/strings.h"
#include "ui/workspace/jobs_at_once.h"

namespace netsplit::ui::first_release_test {
namespace {

std::string released(const std::string& name) {
  std::ifstream file("tests/released/" + name, std::ios::binary);
  REQUIRE_MESSAGE(file.good(), name);
  std::stringstream text;
  text << file.rdbuf();
  return text.str();
}

// The next visit of a browser that has kept this.
std::unique_ptr<Harness> visit(const std::string& name) {
  auto window =
      std::make_unique<Harness>(1440, 900, [&](Host& host) { host.kept = released(name); });
  window->app->restore();
  window->frames(30);
  return window;
}

}  // namespace

TEST_CASE("first release: the work that a browser has kept is there again") {
  {
    const auto window = visit("saved_library_run.txt");
    const nlohmann::json seen = window->seen();
    CHECK(seen["scenario"]["id"] == "lock-fenced");
    CHECK(seen["time_us"] == 3'000'000);
    CHECK(window->link("bob", "lock")["state"] == "cut");
    CHECK(seen["theme"] == "light");
    CHECK(seen["language"] == "de");
    CHECK(seen["toast"] == t("Restored your last session."));
  }
  set_language(Language::english);
  {
    const auto window = visit("saved_own_run.txt");
    const nlohmann::json seen = window->seen();
    CHECK(seen["scenario"]["id"] == "night-shift");
    CHECK(seen["time_us"] == 2'000'000);
    CHECK(window->node("storage")["condition"] == "down");
    CHECK(seen["theme"] == "dark");
    CHECK(seen["toast"] == t("Restored your last session."));
  }
  // No link holds this one: the file was kept, which does not say where one looked.
  const auto window = visit("saved_long_run.txt");
  CHECK(window->seen()["scenario"]["id"] == "long-night");
  CHECK(window->seen()["toast"] == t("Restored your last session."));
  window->app->command("seek:2000000");
  window->frames(3);
  CHECK(window->link("bob", "storage")["state"] == "cut");
}

TEST_CASE("first release: a link opens where one looked, and its run is reproduced") {
  std::istringstream lines(released("links.txt"));
  std::string name, link;
  while (lines >> name >> link) {
    if (name != "shared_from_the_window") continue;
    Harness window;
    CHECK(window.app->open_link(link));
    window.frames(60);
    CHECK(window.seen()["time_us"] == 3'250'000);
    CHECK(window.node("n1")["condition"] == "paused");
    const std::string toast = window.seen()["toast"];
    CHECK_MESSAGE(toast.starts_with("Reproduced"), toast);
    return;
  }
  FAIL("there is no such link");
}

TEST_CASE("first release: a link to a figure that the library has replaced shows the same run") {
  std::istringstream lines(released("figure_links.txt"));
  int count = 0;
  for (std::string link; lines >> link; ++count) {
    Harness window;
    CHECK(window.app->open_address(link));
    window.frames(20);
    const std::string toast = window.seen()["toast"];
    CHECK_MESSAGE(toast.starts_with("Reproduced"), window.seen()["scenario"]["id"], toast);
    CHECK_FALSE(window.seen()["playground"]["goals"].empty());
  }
  CHECK(count == 14);
}

TEST_CASE("first release: every command is known") {
  Harness window;
  const auto answer = [&](const std::string& command) {
    window.app->command("open:lock-gc-pause");
    window.app->command("seek:7500000");
    window.frames(2);
    window.app->command(command);
    window.frames(1);
    return window.seen()["toast"].get<std::string>();
  };
  const auto unknown = [](const std::string& command) {
    return t("There is no command \"{}\".", {command.substr(0, command.find(':'))});
  };
  REQUIRE(answer("dance:tango") == unknown("dance"));
  std::istringstream lines(released("commands.txt"));
  int count = 0;
  for (std::string command; std::getline(lines, command); ++count)
    CHECK_MESSAGE(answer(command) != unknown(command), command);
  CHECK(count == 94);
}

TEST_CASE("first release: the documented commands succeed in the lab and from the first screen") {
  const std::function<void(Host&)> equip = [](Host& host) {
    host.jobs = std::make_shared<JobsAtOnce>();
    host.edit_code = host.copy_picture = [](const std::string&) {};
    host.record = [](bool) {};
    host.choose_file = [] {};
  };
  std::istringstream lines(released("documented_commands.txt"));
  for (std::string line; std::getline(lines, line);) {
    for (const char* screen : {"lab", "start"}) {
      CAPTURE(std::string(screen));
      Harness window(1440, 900, equip);
      window.app->command("open:lock-gc-pause");
      for (int i = 0; i < 20 && window.seen()["messages"].empty(); ++i) {
        window.app->command("step");
        window.frames();
      }
      const std::string message = window.seen()["messages"].at(0)["id"].dump();
      window.app->command(screen);
      std::istringstream commands(line);
      for (std::string command; commands >> command;) {
        if (command.ends_with("$M")) command.replace(command.size() - 2, 2, message);
        window.app->command(command);
        if (command == "sequence:on") window.frames(5);
        const nlohmann::json seen = window.seen();
        CHECK_MESSAGE(seen["toast_tone"] != "bad", command, ": ", seen["toast"].dump());
      }
    }
  }
}

TEST_CASE("first release: the mirror has its top-level keys on every screen") {
  const std::string everywhere =
      "open playing speed_ppm tool theme language form view toast toast_tone overlay editing focus "
      "navigation outline selected_word text_size refused unavailable link told_in scenario "
      "time_us time heading_us heading until_us step steps_known trace_hash seed seed_text diagram "
      "branch branches events parameters properties nodes links islands manual messages views "
      "operations checker legend controls live ";
  const std::pair<const char*, const char*> screens[] = {
      {"start", ""},
      {"start:topics", ""},
      {"open:lock-gc-pause", "lesson"},
      {"compare", "compare"},
      {"sequence:on", "sequence"},
      {"learn:lock-fenced", "lesson page last_page moving"},
      {"open:play-raft", ""},
      {"open:fix-lock", "challenge"}};
  Harness window;
  for (const auto& [command, own_keys] : screens) {
    window.app->command(command);
    window.frames(10);
    const nlohmann::json seen = window.seen();
    const std::string after = command;
    std::istringstream keys(everywhere + own_keys);
    for (std::string key; keys >> key;) CHECK_MESSAGE(seen.contains(key), key, " after ", after);
  }
}

}  // namespace netsplit::ui::first_release_test
