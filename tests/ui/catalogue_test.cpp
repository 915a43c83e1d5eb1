// The catalogue: its topics, its search, the user's designs, and what Back restores.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "core/library/catalogue_topics.h"
#include "core/library/course.h"
#include "core/library/library.h"
#include "core/library/topics.h"
#include "core/scenario/registry.h"
#include "tests/ui/harness.h"
#include "ui/workspace/saved_session.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui::catalogue_test {
namespace {

nlohmann::json control(const Harness& window, std::string_view name) {
  return Harness::named(window.seen()["controls"], name);
}

void give(Harness& window, std::string_view command) {
  window.app->command(command);
  window.frames(3);
}

// Presses as the text view does, so the control may be outside the view.
void activate(Harness& window, const std::string& name) {
  REQUIRE_MESSAGE(!control(window, name).is_null(), name);
  window.app->press(name);
  window.frames(3);
}

// The storage and the editor of a page.
struct Designs {
  std::vector<SavedDesign> saved{{"a", "Parcel lockers", "Today"}, {"b", "Ticket sales", ""}};
  std::vector<std::string> calls;

  void equip(Host& host) {
    host.designs = [this] { return saved; };
    host.open_design = [this](const std::string& id) { calls.push_back("open " + id); };
    host.download_design = [this](const std::string& id) { calls.push_back("download " + id); };
    host.delete_design = [this](const std::string& id) {
      std::erase_if(saved, [&](const SavedDesign& design) { return design.id == id; });
    };
    host.edit_code = [this](const std::string& what) { calls.push_back("edit " + what); };
  }
};

}  // namespace

TEST_CASE("catalogue: every playground, experiment and challenge is under exactly one topic") {
  for (const bool is_phone : {false, true}) {
    CAPTURE(is_phone);
    Harness window(is_phone ? 390 : 1366, is_phone ? 844 : 768, false, false, {}, is_phone);
    give(window, "start:topics");
    for (std::size_t i = 0; i < catalogue_topics().size(); ++i) {
      const std::string topic = "catalogue.topic." + std::to_string(i);
      if (is_phone) activate(window, topic);
      if (!control(window, topic + ".more").is_null()) activate(window, topic + ".more");
    }
    for (const Scenario& experiment : catalogue()) {
      const std::string main(folded_under(experiment.id));
      if (main.empty()) continue;
      CHECK(window.seen()["outline"].dump().find("\"scenario." + experiment.id + "\"") ==
            std::string::npos);
      activate(window, "catalogue.variants." + main);
    }
    std::multiset<std::string> listed;
    const nlohmann::json seen = window.seen();
    for (const nlohmann::json& item : seen["outline"]) {
      if (!item["label"].get<std::string>().empty()) listed.insert(item["name"].get<std::string>());
    }
    const auto expect = [&](const std::string& name) {
      CHECK_MESSAGE(listed.count(name) == 1, name);
    };
    for (const Scenario& playground : playgrounds()) expect("start." + playground.id);
    for (const Scenario& challenge : challenges()) expect("start.challenge." + challenge.id);
    for (const Scenario& experiment : catalogue()) {
      const CourseStep* step = find_in_course(experiment.id);
      expect(step == nullptr ? "scenario." + experiment.id
                             : "start.lesson." + std::to_string(step - course().data()));
    }
    for (const nlohmann::json& each : seen["controls"]) {
      if (is_phone) CHECK_MESSAGE(each["h"].get<double>() >= 44, each["name"]);
    }
  }
}

TEST_CASE("catalogue: the topics follow the course, and the last one collects no strays") {
  std::size_t next = 0;
  for (const CatalogueTopic& topic : catalogue_topics()) {
    for (const CourseStep& step : topic.lessons) CHECK(step.scenario == course()[next++].scenario);
  }
  const CatalogueTopic& last = catalogue_topics().back();
  CHECK(last.playgrounds.empty());
  for (const Scenario* experiment : last.experiments)
    CHECK_MESSAGE(experiment->chapter.ends_with(last.title), experiment->id, " needs a topic");
}

TEST_CASE("catalogue: each section has an address, and a tile opens its own kind of screen") {
  Harness window(1366, 768);
  for (const auto& [section, address] : {std::pair{"course", "#/catalogue/course"},
                                         {"challenges", "#practise"},
                                         {"designs", "#build"},
                                         {"free_play", "#/catalogue/free_play"}}) {
    give(window, "start");
    REQUIRE(window.app->open_address("#/catalogue/" + std::string(section)));
    window.frames(60);
    CHECK(window.seen()["catalogue"]["section"] == section);
    CHECK(window.fragment == address);
  }
  for (const auto& [tile, screen] : {std::pair{"start.play-raft", "playground"},
                                     {"start.lesson.2", "lesson"},
                                     {"start.challenge.break-lock", "challenge"}}) {
    give(window, "start:topics");
    activate(window, tile);
    CHECK(window.seen()["screen"] == screen);
  }
}

TEST_CASE("ways in: the first screen, the top bar, the menu and the palette lead to each") {
  const std::tuple<std::string, std::string, std::string> ways[] = {
      {"learn", "Learn", "start.play-raft"},
      {"practise", "Practise", "start.challenge.break-lock"},
      {"build", "Build", "start.real_code"}};
  for (const bool is_phone : {false, true}) {
    Harness window(is_phone ? 390 : 1366, is_phone ? 844 : 768, false, false, {}, is_phone);
    for (const auto& [name, title, tile] : ways) {
      const auto check_arrival = [&, address = "#" + name, listed = tile] {
        window.frames(3);
        CHECK(window.fragment == address);
        CHECK_FALSE(control(window, listed).is_null());
        give(window, "start");
      };
      give(window, "start");
      CHECK(Harness::named(window.seen()["outline"], "start." + name)["label"] == title);
      activate(window, "start." + name);
      check_arrival();
      REQUIRE(window.press("way." + name));
      check_arrival();
      REQUIRE(window.press("menu"));
      window.frames(2);
      REQUIRE(window.press("menu.start:" + name));
      check_arrival();
      give(window, "palette");
      window.frames(3);
      window.type(title);
      window.key(ImGuiKey_Enter);
      check_arrival();
    }
  }
}

TEST_CASE("ways in: the breadcrumb of a run names its way in, also in the lab") {
  Harness window(1366, 768);
  for (const auto& [command, title, section] : {std::tuple{"learn:play-raft", "Learn", "learn"},
                                                {"learn:raft-election", "Learn", "course"},
                                                {"learn:break-lock", "Practise", "challenges"},
                                                {"free_play:raft", "Build", "designs"}}) {
    const std::string_view opening = command;
    CAPTURE(opening);
    give(window, command);
    CHECK(Harness::named(window.seen()["outline"], "library")["label"] == title);
    REQUIRE(window.press("library"));
    CHECK(window.seen()["catalogue"]["section"] == section);
    give(window, "lab");
    CHECK(Harness::named(window.seen()["outline"], "library")["label"] == title);
  }
}

TEST_CASE("ways in: Build leads to real code and to all experiments, and the lab to free play") {
  std::string opened;
  Harness window(1366, 768, [&](Host& host) {
    host.page_address = [] { return std::string("https://example.org/"); };
    host.open_url = [&](const std::string& url) { opened = url; };
  });
  give(window, "start:build");
  REQUIRE(window.press("start.real_code"));
  CHECK(opened == "https://example.org/docs/own-code.html");
  give(window, "library");
  CHECK(window.seen()["catalogue"]["section"] == "topics");
  give(window, "open:lock-fenced");
  for (const char* name : {"menu", "menu.start:free_play", "start.protocol.gossip"})
    activate(window, name);
  CHECK(window.seen()["screen"] == "lab");
  CHECK(window.seen()["scenario"]["title"] == "Free play: Gossip");
}

TEST_CASE("catalogue: the user can type at once, and Enter opens the best match of any kind") {
  Designs designs;
  Harness window(1366, 768, [&](Host& host) { designs.equip(host); });
  give(window, "start:topics");
  window.type("raft");
  for (const std::string id : {"play-raft", "raft-election", "raft-figure-8", "code.raft"})
    CHECK_MESSAGE(!control(window, "start.found." + id).is_null(), id);
  const std::pair<std::string, std::string> searches[] = {
      {"unknown outcome", "lost-response"},
      {"idem-ambiguous", "idem-ambiguous"},
      {"sagas", "play-saga"},
      {find_listed("break-two-leaders")->title, "break-two-leaders"}};
  for (const auto& [query, id] : searches) {
    REQUIRE(window.enter("start.query", query));
    CHECK(window.seen()["scenario"]["id"] == id);
    give(window, "start:topics");
  }
  REQUIRE(window.enter("start.query", "xylophone"));
  CHECK(window.seen()["screen"] == "catalogue");
  REQUIRE(window.enter("start.query", "parcel"));
  CHECK(designs.calls == std::vector<std::string>{"open a"});
}

TEST_CASE("catalogue: Back finds the unfolded topics, the scroll position and the query again") {
  Harness window(1366, 768);
  const auto go_back = [&] {
    REQUIRE(window.seen()["screen"] != "catalogue");
    REQUIRE(window.app->workspace().open_address("#/catalogue"));
    window.frames(3);
  };
  give(window, "start:topics");
  REQUIRE(window.press("start.topic.6"));
  window.frames(2);
  REQUIRE(window.press("catalogue.topic.6.more"));
  const nlohmann::json before = control(window, "scenario.lock-epoch");
  REQUIRE(window.press("scenario.lock-epoch"));
  go_back();
  CHECK(control(window, "scenario.lock-epoch") == before);

  REQUIRE(window.enter("start.query", "fencing"));
  go_back();
  CHECK(window.seen()["catalogue"]["query"] == "fencing");
  REQUIRE(window.press("start.topic.0"));
  CHECK(window.seen()["catalogue"]["query"] == "");
}

TEST_CASE("catalogue: the course opens at the lesson that the reader comes from") {
  for (const bool is_reading : {false, true}) {
    Harness window(1366, 768);
    give(window, is_reading ? "learn:raft-election" : "open:raft-election");
    give(window, "start:course");
    const auto index = find_in_course("raft-election") - course().data();
    const double y = control(window, "start.lesson." + std::to_string(index))["y"].get<double>();
    CHECK((y < 768) == is_reading);
  }
}

TEST_CASE("catalogue: a design is opened, downloaded, and deleted only after a confirmation") {
  Designs designs;
  Harness window(390, 844, [&](Host& host) { designs.equip(host); });
  give(window, "start:designs");
  REQUIRE(window.press("design.download.b"));
  const nlohmann::json trash = control(window, "design.delete.a");
  for (int click = 0; click < 2; ++click)
    window.click(trash["x"].get<double>() + 20, trash["y"].get<double>() + 20);
  CHECK_MESSAGE(designs.saved.size() == 2, "a double click deletes nothing");
  REQUIRE(window.press("design.delete.a"));
  REQUIRE(window.press("design.confirm"));
  CHECK(control(window, "design.open.a").is_null());
  REQUIRE(window.press("design.open.b"));
  CHECK(designs.calls == std::vector<std::string>{"download b", "open b"});
}

TEST_CASE("catalogue: every template opens, and a host without an editor offers no editor lesson") {
  {
    Designs designs;
    Harness window(1366, 768, [&](Host& host) { designs.equip(host); });
    for (const std::string name :
         {"checkout", "early_job", "mailing", "offsets", "recharge", "stock", "webhooks", "new",
          "lesson", "gossip", "lease_lock", "raft", "two_phase_commit"}) {
      designs.calls.clear();
      give(window, "start:designs");
      activate(window, "code." + name);
      CHECK(designs.calls == std::vector<std::string>{"edit begin:" + name});
    }
  }
  Harness desktop(1366, 768);
  give(desktop, "start:designs");
  CHECK_FALSE(control(desktop, "code.stock").is_null());
  CHECK(control(desktop, "code.lesson").is_null());
}

TEST_CASE("catalogue: the course is listed by unit, and saved progress follows a lesson's id") {
  SavedSession saved;
  saved.done = {"idem-key"};
  Harness window(1280, 800, [&](Host& host) { host.kept = write_saved_session(saved); });
  window.app->command("start:course");
  window.frames(3);
  std::map<std::string, std::vector<std::string>> labels;  // by heading
  std::string heading;
  const nlohmann::json seen = window.seen();
  for (const nlohmann::json& item : seen["outline"]) {
    if (item["role"] == "heading") heading = item["label"].get<std::string>();
    if (item["role"] == "button") labels[heading].push_back(item["label"].get<std::string>());
  }
  for (const CourseUnit& unit : course_units()) {
    const std::vector<std::string>& listed = labels[std::string(unit.title)];
    REQUIRE(listed.size() == unit.lessons.size());
    for (std::size_t i = 0; i < listed.size(); ++i)
      CHECK(listed[i].ends_with("(done)") == (unit.lessons[i].scenario == "idem-key"));
  }
}

TEST_CASE("catalogue: an empty network begins with one node of any role") {
  Harness window;
  window.app->command("start:free_play");
  for (const char* control : {"start.build.lease_lock", "start.role.storage", "node.add.client"}) {
    window.frames(3);
    REQUIRE(window.press(control));
  }
  CHECK(window.seen()["nodes"].size() == 2);
  for (const ProtocolEntry& protocol : protocols()) {
    for (const RoleInfo& role : protocol.info->roles) {
      window.app->command("free_play", protocol.info->name + "," + role.name);
      window.app->command("seek:3000000");
      window.frames();
      CHECK_MESSAGE(window.seen()["nodes"][0]["name"] == role.name, protocol.info->name);
    }
  }
}

}  // namespace netsplit::ui::catalogue_test
