// A playground's goals and status.
#include <doctest/doctest.h>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "tests/scenarios/live_playgrounds.h"
#include "tests/ui/drawn_text.h"
#include "tests/ui/playground_play.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui::playground_screen_test {

using namespace playground_play;

TEST_CASE("playground screen: no goal is met by waiting, or by the remedy's switch alone") {
  Harness window(1366, 768);
  for (const Scenario& scenario : netsplit::test::live_playgrounds()) {
    CAPTURE(scenario.id);
    open(window, scenario.id);
    window.app->command("speed:10000000");
    const auto is_disturbed = [](const json& state) { return state["status"] != "working"; };
    CHECK_FALSE(within(window, 12, is_disturbed));
    const std::optional<Remedy>& remedy = scenario.playground->remedy;
    if (remedy && !remedy->settings.empty()) {
      const auto session = make_session(scenario.setup).value();
      for (const auto& [name, value] : remedy->settings.front()) {
        const ParameterInfo& info = *find_setting(session->protocol(), name);
        window.app->command("parameter", name + "=" + format_parameter(info, value));
      }
      CHECK_FALSE(within(window, 12, is_disturbed));
    }
    CHECK(window.seen()["time_us"].get<std::int64_t>() > seconds(120));
    CHECK(met_count(window) == 0);
  }
}

TEST_CASE("playground screen: N and Enter offer the actions of the next node") {
  Harness window(1366, 768);
  open(window, "play-fencing");
  window.key(ImGuiKey_N);
  window.key(ImGuiKey_Enter);
  window.frames(2);
  CHECK(window.press("action.crash"));
}

TEST_CASE("playground screen: the clocks are not repaired while one of them is wrong") {
  Harness window(1366, 768);
  open(window, "play-clocks");
  press(window, "suggestion.0");
  window.app->command("ntp:lima=on");
  for (int second = 0; second < 60; ++second) {
    window.app->command("play");
    play_for(window, 1);
  }
  CHECK(playground_of(window)["goals"][2]["met"] == false);
}

TEST_CASE("playground screen: the status reports an outage, and then the recovery") {
  Harness window(1366, 768);
  for (const char* id : {"play-raft", "play-cp"}) {
    CAPTURE(std::string(id));
    open(window, id);
    press(window, "suggestion.2");
    play_for(window, 1);
    CHECK(playground_of(window)["headline"] != "Working");
    CHECK(within(window, 8, [](const json& state) { return state["headline"] == "Unavailable"; }));
    window.app->command("heal_everything");
    CHECK(has_status_within(window, 25, "recovered"));
  }
}

TEST_CASE("playground screen: a second violation is reported, and pauses the run again") {
  Harness window(1366, 768);
  open(window, "play-idempotency");
  press(window, "suggestion.0");
  REQUIRE(has_status_within(window, 10, "violated"));
  press(window, "status.continue");
  REQUIRE(has_status_within(window, 10, "recovered"));
  press(window, "suggestion.0");
  REQUIRE(has_status_within(window, 10, "violated"));
  CHECK(playground_of(window)["headline"] == "Charged $74 again at 34.3 s");
  CHECK(window.seen()["live"]["at_violation"] == true);
}

TEST_CASE(
    "playground screen: dragging a hand sets that clock, and a message then arrives before it was "
    "sent") {
  Harness window(1366, 768);
  open(window, "play-clocks");
  const double x = window.node("tokyo")["x"];
  const double y = window.node("tokyo")["y"];
  window.drag(x, y - 40, x - 40, y);  // a quarter turn back
  window.frames(2);
  const json feed = window.seen()["live"]["feed"];
  CHECK(feed.dump().find("tokyo's wall clock is set back by 3") != std::string::npos);
  CHECK(has_status_within(window, 20, "violated"));
}

TEST_CASE(
    "playground screen: a changed setting says that it has replayed the past, until it is undone") {
  Harness window(1366, 768);
  open(window, "play-raft");
  press(window, "set.pre_vote");
  window.frames(3);
  CHECK(window.seen()["toast"].get<std::string>().find("Pre-Vote") != std::string::npos);
  window.app->command("undo");
  window.frames(3);
  CHECK(window.seen()["toast"] == "Undone.");
}

TEST_CASE("playground screen: Raft does not count as serving while it has no running leader") {
  Harness window(1366, 768);
  for (const char* fault : {"pause_node", "crash_node"}) {
    CAPTURE(std::string(fault));
    open(window, "play-raft");
    window.app->command(fault, playground_of(window)["sentence"].get<std::string>().substr(0, 2));
    window.frames(3);
    CHECK(playground_of(window)["sentence"].get<std::string>().find(" leads ") ==
          std::string::npos);
  }
  open(window, "play-raft");
  window.app->command("pause");
  window.app->command("seek:0");
  window.frames(3);
  CHECK(playground_of(window)["sentence"].get<std::string>().ends_with("There is no leader."));
  CHECK(playground_of(window)["headline"] == "Settling");
  const Workspace& workspace = window.app->workspace();
  for (const viz::Card& card : workspace.views.shown().cards)
    CHECK(card_text(card, 0).find("No response yet") == std::string::npos);
}

TEST_CASE(
    "playground screen: a blocked commit names every shard in doubt, and the node that is down") {
  Harness window(1366, 768);
  open(window, "play-2pc");
  press(window, "suggestion.0");
  REQUIRE(has_status_within(window, 30, "blocked"));
  const std::string sentence = playground_of(window)["sentence"];
  CAPTURE(sentence);
  CHECK(sentence.find(" voted yes, so they cannot decide alone") != sentence.npos);
  CHECK(sentence.ends_with("Down: Coordinator."));
}

TEST_CASE("playground screen: a goal that was met is remembered at the next visit") {
  std::string kept;
  {
    Harness window(1366, 768,
                   [&](Host& host) { host.keep = [&](const std::string& text) { kept = text; }; });
    open(window, "play-fencing");
    press(window, "suggestion.0");
    REQUIRE(has_status_within(window, 14, "violated"));
  }
  Harness window(1366, 768, [&](Host& host) { host.kept = kept; });
  window.app->start();
  open(window, "play-fencing");
  CHECK(playground_of(window)["status"] == "working");
  CHECK(met_count(window) == 1);
}

TEST_CASE("playground screen: a run from a link earns its receiver no goal") {
  std::string link;
  {
    Harness sender(1366, 768);
    open(sender, "play-fencing");
    press(sender, "suggestion.0");
    REQUIRE(has_status_within(sender, 14, "violated"));
    link = sender.app->workspace().address();
  }
  Harness window(1366, 768);
  REQUIRE(window.app->open_address(link).ok());
  REQUIRE(has_status_within(window, 1, "violated"));
  window.frames(10);
  CHECK(window.app->workspace().saved.done.empty());
}

TEST_CASE(
    "playground screen: a move in the past says what it leaves behind, and one Undo restores "
    "that") {
  Harness window(1366, 768);
  break_with_first_suggestion(window, "play-ap");
  const Setup before = window.app->workspace().timeline->setup();
  window.app->command("seek:15000000");
  window.frames(3);
  press(window, "suggestion.0");
  CHECK(window.seen()["toast"].get<std::string>().find("without your later moves") !=
        std::string::npos);
  window.app->command("undo");
  CHECK(window.app->workspace().timeline->setup().script == before.script);
}

TEST_CASE(
    "playground screen: two clicks in the diagram compare two events, and vector clocks detect the "
    "pair") {
  Harness window(1366, 768);
  open(window, "play-logical-clocks");
  const json picture = Harness::named(window.seen()["controls"], "picture");
  window.app->command("pause");
  const auto click_stamp = [&](std::string_view stamp) {
    window.frames(2);
    for (const DrawnText& text : TextReader::read_frame()) {
      if (text.text == stamp && text.bounds.Min.y > picture["y"].get<float>())
        return window.click(text.bounds.GetCenter().x, text.bounds.GetCenter().y);
    }
    FAIL("the diagram has no timestamp ", stamp);
  };
  click_stamp("9");  // of anna
  CHECK(playground_of(window)["headline"] == "Working");
  click_stamp("7");  // of carl
  REQUIRE(playground_of(window)["goals"][1]["met"] == true);
  CHECK(playground_of(window)["headline"] == "Concurrent events");
  CHECK(playground_of(window)["goals"][2]["met"] == false);
  press(window, "set.remedy");
  window.frames(3);
  CHECK(playground_of(window)["goals"][2]["met"] == true);
  CHECK(playground_of(window)["sentence"].get<std::string>().find("are concurrent") !=
        std::string::npos);
}

TEST_CASE("playground screen: trouble with another cause than the goal's does not meet it") {
  struct Case {
    const char* id;
    const char* fault;
    const char* repair;
  };
  for (const Case& wrong : {Case{"play-raft", "isolate:ada", "heal_all"},
                            Case{"play-cp", "crash_node:ada", "restart_node:ada"}}) {
    CAPTURE(std::string(wrong.id));
    Harness window(1366, 768);
    open(window, wrong.id);
    window.app->command(wrong.fault);
    play_for(window, 20);
    CHECK(playground_of(window)["note"].get<std::string>().starts_with("So far"));
    window.app->command(wrong.repair);
    play_for(window, 20);
    CHECK(met_count(window) == 0);
  }
}

TEST_CASE(
    "playground screen: a split vote after a healed partition does not count as a lost majority") {
  json file = json::parse(write_scenario(*find_scenario("play-raft")));
  file["script"].push_back(json::parse(R"({"at": "24s", "partition": [["ada", "s1"]]})"));
  file["script"].push_back(json::parse(R"({"at": "41s", "heal": "all"})"));
  Harness window(1366, 768);
  REQUIRE(window.app->open_file(file.dump(), "mine.json").ok());
  window.frames(3);
  while (window.seen()["time_us"].get<Time>() < seconds(65)) {
    window.app->command("play");
    play_for(window, 1);
  }
  CHECK(playground_of(window)["goals"][0]["met"] == true);
  CHECK(playground_of(window)["goals"][2]["met"] == false);
  CHECK(playground_of(window)["goals"][3]["met"] == false);
}

TEST_CASE(
    "playground screen: a pre-vote that fails is no election, and one that succeeds leads to one") {
  Harness window(1366, 768);
  open(window, "play-raft");
  window.app->command("parameter:pre_vote=true");
  play_for(window, 1);
  const std::string leader = playground_of(window)["sentence"].get<std::string>().substr(0, 2);
  window.app->command("isolate", leader == "s3" ? "s4" : "s3");
  play_for(window, 20);
  CHECK(met_count(window) == 0);
  window.app->command("crash_node", leader);
  CHECK(within(window, 20, [](const json& state) { return state["goals"][0]["met"] == true; }));
}

TEST_CASE(
    "playground screen: Raft's status names the leader, and its cards show the same log entries") {
  Harness window(1366, 768);
  open(window, "play-raft");
  const auto indexes_of = [&](std::string_view name) {
    const Workspace& workspace = window.app->workspace();
    std::string indexes;
    for (const viz::Cell& item :
         workspace.views.card_of(workspace.session().find_node(name))->items) {
      if (item.kind == viz::Cell::Kind::entry) indexes += item.text + ",";
    }
    return indexes;
  };
  const std::string sentence = playground_of(window)["sentence"];
  CHECK(sentence.substr(2).starts_with(" leads in term 1. All logs agree up to entry "));
  const std::string leader = sentence.substr(0, 2);
  const std::string follower = leader == "s3" ? "s4" : "s3";
  window.app->command("crash_node", follower);
  play_for(window, 4);
  const std::string behind = indexes_of(follower);
  CHECK(behind.ends_with(",,"));
  CHECK(indexes_of(leader).starts_with(behind.substr(0, behind.find(",,"))));
  window.app->command("crash_node", leader);
  window.frames(3);
  CHECK(playground_of(window)["sentence"].get<std::string>().ends_with("There is no leader."));
}

TEST_CASE("playground screen: a client whose write has left no longer just holds the lock") {
  Harness window(1366, 768);
  open(window, "play-fencing");
  const Workspace& workspace = window.app->workspace();
  const NodeId alice = workspace.session().find_node("alice");
  for (int frame = 0; workspace.session().node_state_name(alice) != "writing"; ++frame) {
    REQUIRE(frame < 600);
    window.frames(1, 0.1);
  }
  window.app->command("pause_node:alice");
  CHECK(card_text(*workspace.views.card_of(alice), 0).find("Write sent") != std::string::npos);
  CHECK(within(window, 15, [](const json& state) {
    return state["note"].get<std::string>().contains("before it sends its write");
  }));
}

TEST_CASE(
    "playground screen: a caption names no time of the run beside wall clocks, or in a figure") {
  Harness window(1366, 768);
  break_with_first_suggestion(window, "play-clocks");
  CHECK(playground_of(window)["headline"] == "Received before it was sent");
  break_with_first_suggestion(window, "play-fencing");
  const std::string timed = playground_of(window)["headline"];
  CHECK(timed.ends_with(" s"));
  window.app->command("embed:figure");
  window.frames(3);
  CHECK(playground_of(window)["headline"] == timed.substr(0, timed.rfind(" at ")));
}

TEST_CASE("playground screen: playback waits while a node's actions are open") {
  Harness window(1366, 768);
  open(window, "play-raft");
  press(window, "node.s1");
  const json time = window.seen()["time_us"];
  play_for(window, 2);
  CHECK(window.seen()["time_us"] == time);
  window.key(ImGuiKey_Escape);
  play_for(window, 1);
  CHECK(window.seen()["time_us"] > time);
}

TEST_CASE("playground screen: the label of a switch flips it") {
  Harness window(1366, 768);
  open(window, "play-raft");
  const json before = window.seen()["parameters"];
  press(window, "parameter.pre_vote");
  CHECK(window.seen()["parameters"] != before);
  press(window, "set.pre_vote");
  CHECK(window.seen()["parameters"] == before);
}

TEST_CASE("playground screen: a touch screen is not asked for a click") {
  Harness window(1024, 768, false, false, {}, true);
  open(window, "play-fencing");
  CHECK(playground_of(window)["sentence"].get<std::string>().starts_with("Tap a node"));
}

TEST_CASE("playground screen: trouble in the skipped start-up meets no goal") {
  Harness window(1366, 768);
  open(window, "play-gossip");
  window.app->command("parameter:network.loss=500000");
  window.frames(5);
  CHECK(met_count(window) == 0);
  CHECK(playground_of(window)["status"] != "recovered");
}

TEST_CASE(
    "playground screen: an outage that a setting causes meets the goal, although it begins in the "
    "start-up") {
  Harness window(1366, 768);
  open(window, "play-cp");
  window.app->command("parameter:network.latency=1.5s");
  CHECK(within(window, 15, [&](const json&) { return met_count(window) == 1; }));
}

TEST_CASE("playground screen: after a new fault, only a later request shows a recovery") {
  const auto is_met_after_crash_of = [](const std::vector<const char*>& replicas) {
    json file = json::parse(write_scenario(*find_scenario("play-cp")));
    file["id"] = "mine";
    file["playground"]["goals"] = json::parse(R"([{"title": "Recover despite a crash",
        "status": "recovered", "when": {"event": "crash"}, "confirmation": "Done."}])");
    Harness window(1366, 768);
    REQUIRE(window.app->open_file(file.dump(), "mine.json").ok());
    window.frames(3);
    press(window, "suggestion.0");
    REQUIRE(has_status_within(window, 40, "recovered"));
    for (const char* replica : replicas) window.app->command("crash_node", replica);
    return within(window, 12, [&](const json&) { return met_count(window) == 1; });
  };
  CHECK(is_met_after_crash_of({"s3"}));
  CHECK_FALSE(is_met_after_crash_of({"s1", "s2", "s3"}));
}

TEST_CASE("playground screen: a compensation counts, whichever way the saga comes to it") {
  for (const auto& commands :
       {std::vector{"parameter:style=choreographed", "request:shipping,refuse_next"},
        std::vector{"suggestion:1"}}) {
    Harness window(1366, 768);
    open(window, "play-saga");
    for (const char* command : commands) {
      window.app->command(command);
      window.frames(3);
    }
    CHECK_MESSAGE(
        within(window, 25, [](const json& state) { return state["goals"][0]["met"] == true; }),
        std::string(commands.front()));
  }
}

// The isolated server keeps raising its term, and deposes the leader when it returns.
TEST_CASE("playground screen: Raft is unavailable after a link heals, except with Pre-Vote") {
  for (const bool has_pre_vote : {false, true}) {
    CAPTURE(has_pre_vote);
    Harness window(1366, 768);
    playground_play::open(window, "play-raft");
    if (has_pre_vote) window.app->command("parameter:pre_vote=true");
    for (const char* command : {"isolate:s5", "play"}) window.app->command(command);
    playground_play::play_for(window, 20);
    REQUIRE(playground_play::playground_of(window)["headline"] == "Still serving requests");
    window.app->command("heal_all");
    CHECK(playground_play::has_status_within(window, 12, "unavailable") != has_pre_vote);
    const std::string sentence = playground_play::playground_of(window)["sentence"];
    CHECK(sentence.contains("s1 leads in term 1.") == has_pre_vote);
  }
}

TEST_CASE("playground screen: a compensation counts only when a step has been undone") {
  Harness window(1366, 768);
  open(window, "play-saga");
  const auto is_met = [](const json& state) { return state["goals"][0]["met"] == true; };
  window.app->command("crash_node:shipping");
  CHECK_FALSE(within(window, 25, is_met));
  window.app->command("restart_node:shipping");
  CHECK(within(window, 25, is_met));
}

TEST_CASE("playground screen: a request that merely waits has not timed out") {
  Harness window(1366, 768);
  open(window, "play-cp");
  window.app->command("parameter:give_up=20s");
  window.frames(3);
  window.app->command("isolate:ada");
  REQUIRE(has_status_within(window, 10, "unavailable"));
  CHECK(met_count(window) == 0);
  CHECK(within(window, 20, [&](const json&) { return met_count(window) == 1; }));
}

TEST_CASE(
    "playground screen: with Lamport clocks on, a clock can still be turned, and repaired by a "
    "click") {
  Harness window(1366, 768);
  open(window, "play-clocks");
  press(window, "set.remedy");
  window.frames(3);
  const double x = window.node("tokyo")["x"];
  const double y = window.node("tokyo")["y"];
  window.drag(x, y - 40, x - 40, y);
  REQUIRE(has_status_within(window, 25, "prevented"));
  press(window, "node.tokyo");
  press(window, "action.clock_ntp");
  CHECK(within(window, 30, [](const json& state) { return state["goals"][2]["met"] == true; }));
}

TEST_CASE("playground screen: no single suggestion meets all of Raft's goals") {
  for (const char* suggestion : {"suggestion.0", "suggestion.1", "suggestion.2"}) {
    Harness window(1366, 768);
    open(window, "play-raft");
    press(window, suggestion);
    play_for(window, 50);
    CHECK(met_count(window) >= 1);
    CHECK(met_count(window) <= 2);
  }
}

TEST_CASE(
    "playground screen: an edited playground does not inherit the goals that the library's one has "
    "met") {
  Harness window(1366, 768);
  break_with_first_suggestion(window, "play-fencing");
  json file = json::parse(write_scenario(*find_scenario("play-fencing")));
  file["playground"]["goals"][0]["status"] = "blocked";
  REQUIRE(window.app->open_file(file.dump(), "mine.json").ok());
  window.frames(3);
  CHECK(met_count(window) == 0);
}

TEST_CASE(
    "playground screen: the whole knob of the timeline can be dragged, and playback can be "
    "slowed") {
  Harness window(1366, 768);
  open(window, "play-cp");
  const auto now_us = [&] { return window.seen()["time_us"].get<Time>(); };
  press(window, "guide.slow");
  const Time before_us = now_us();
  play_for(window, 4);
  CHECK(now_us() - before_us == doctest::Approx(seconds(1)).epsilon(0.01));
  const json track = Harness::named(window.seen()["controls"], "guide.time");
  const double knob_edge = track["x"].get<double>() + track["w"].get<double>() - 3;
  const double y = track["y"].get<double>() + track["h"].get<double>() / 2;
  window.drag(knob_edge, y, knob_edge - 300, y);
  CHECK(now_us() < seconds(15));
}

TEST_CASE("playground screen: a playground shows at most 20 controls beside its network") {
  Harness window(1366, 768);
  for (const Scenario& scenario : netsplit::test::live_playgrounds()) {
    open(window, scenario.id);
    press(window, "suggestion.0");
    play_for(window, 12);
    std::set<std::string> names;
    const json outline = window.seen()["outline"];
    for (const json& item : outline) {
      const std::string name = item["name"];
      if (!name.empty() && !name.starts_with("node.") && !name.starts_with("link.") &&
          !name.starts_with("message.") && !name.starts_with("diagram."))
        names.insert(name);
    }
    CHECK_MESSAGE(names.size() >= 10, scenario.id);
    CHECK_MESSAGE(names.size() <= 20, scenario.id);
  }
}

TEST_CASE(
    "playground screen: a fault that is injected before the first frame follows the start-up") {
  for (const Scenario& scenario : netsplit::test::live_playgrounds()) {
    Harness window(1366, 768);
    REQUIRE(window.app->open_scenario(scenario.id).ok());
    const Workspace& workspace = window.app->workspace();
    window.app->command("crash_node", workspace.session().node_name(NodeId{0}));
    CHECK_MESSAGE(workspace.timeline->cursor_us() == scenario.playground->start_us, scenario.id);
  }
}

}  // namespace netsplit::ui::playground_screen_test
