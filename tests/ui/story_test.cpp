// A playground's whole story: its goals, its status, and the replay with its remedy.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "tests/ui/harness.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui::story_test {
namespace {

using nlohmann::json;

json story_of(const Harness& window) { return window.seen()["playground"]; }

void play_for(Harness& window, int duration_s) { window.frames(duration_s * 10, 0.1); }

template <class Condition>
bool within(Harness& window, int duration_s, Condition condition) {
  for (int second = 0; second <= duration_s; ++second) {
    if (condition(story_of(window))) return true;
    play_for(window, 1);
  }
  return false;
}

bool has_status_within(Harness& window, int duration_s, std::string_view status) {
  return within(window, duration_s, [&](const json& story) { return story["status"] == status; });
}

void open(Harness& window, std::string_view id) {
  REQUIRE(window.app->open_scenario(id).ok());
  window.frames(3);
}

std::string unmet_goals(const Harness& window) {
  std::string titles;
  const json story = story_of(window);
  for (const json& goal : story["goals"]) {
    if (goal["met"] == false) titles += goal["title"].get<std::string>() + "; ";
  }
  return titles;
}

std::ptrdiff_t met_count(const Harness& window) {
  const json goals = story_of(window)["goals"];
  return std::count_if(goals.begin(), goals.end(),
                       [](const json& goal) { return goal["met"] == true; });
}

// Scrolls the side panel until the control is in sight.
void press(Harness& window, const std::string& name) {
  const ImVec2 size = ImGui::GetIO().DisplaySize;
  for (int turn = 0; turn < 40; ++turn) {
    const json controls = window.seen()["controls"];
    const json control = Harness::named(controls, name);
    REQUIRE_MESSAGE(!control.is_null(), name);
    const json track = Harness::named(controls, "guide.time");
    const double top = size.x < size.y ? track["y"].get<double>() + track["h"].get<double>() : 0;
    const double y = control["y"];
    if (y >= top && y + control["h"].get<double>() <= size.y) break;
    window.move(size.x - 30, size.y - 10);
    ImGui::GetIO().AddMouseWheelEvent(0, y < top ? 1 : -1);
    window.frames(2);
  }
  REQUIRE(window.press(name));
}

std::string main_button(const Harness& window) { return story_of(window)["next_move"]["name"]; }

// Waits for the main button, and returns its label.
std::string next_label(Harness& window) {
  within(window, 45, [&](const json&) { return !main_button(window).empty(); });
  return story_of(window)["next_move"]["label"];
}

void replay_until_verdict(Harness& window) {
  press(window, "status.replay");
  REQUIRE(within(window, 45, [](const json& story) {
    const std::string verdict = story["trial"];
    return !verdict.empty() && verdict != "pending";
  }));
}

void break_with_first_suggestion(Harness& window, std::string_view id) {
  open(window, id);
  press(window, "suggestion.0");
  REQUIRE(has_status_within(window, 20, "violated"));
}

void reach_all_goals(Harness& window) {
  for (const Scenario& scenario : playgrounds()) {
    CAPTURE(scenario.id);
    CHECK(scenario.playground->goals.size() >= 2);
    open(window, scenario.id);
    for (int presses = 0; presses < 8 && !unmet_goals(window).empty(); ++presses) {
      within(window, 60, [&](const json&) {
        return !main_button(window).empty() || unmet_goals(window).empty();
      });
      if (!unmet_goals(window).empty()) press(window, main_button(window));
    }
    CHECK_MESSAGE(unmet_goals(window).empty(), unmet_goals(window));
    CHECK(story_of(window)["note"] == scenario.playground->conclusion);
    CHECK_FALSE(Harness::named(window.seen()["controls"], "status.lesson").is_null());
  }
}

}  // namespace

TEST_CASE("story: every goal is reached with the mouse on a laptop") {
  Harness window(1366, 768);
  reach_all_goals(window);
}

TEST_CASE("story: every goal is reached by touch on a phone") {
  Harness window(390, 844, false, false, {}, true);
  reach_all_goals(window);
}

TEST_CASE("story: no goal is met by waiting, or by the remedy's switch alone") {
  Harness window(1366, 768);
  for (const Scenario& scenario : playgrounds()) {
    CAPTURE(scenario.id);
    open(window, scenario.id);
    window.app->command("speed:10000000");
    const auto is_disturbed = [](const json& story) { return story["status"] != "working"; };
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

TEST_CASE("story: a harmless fault with the remedy on does not meet the remedy's goal") {
  Harness window(1366, 768);
  open(window, "play-fencing");
  press(window, "set.fencing");
  press(window, "suggestion.2");  // a crashed client writes nothing
  CHECK_FALSE(has_status_within(window, 25, "prevented"));
  CHECK(met_count(window) == 0);

  press(window, "suggestion.1");
  REQUIRE(has_status_within(window, 25, "prevented"));
  CHECK(story_of(window)["goals"][1]["met"] == true);
  CHECK(story_of(window)["goals"][0]["met"] == false);
}

TEST_CASE("story: a replay keeps both outcomes on the screen, names the price, and can be undone") {
  Harness window(1366, 768);
  open(window, "play-fencing");
  const json suggestion = Harness::named(window.seen()["controls"], "suggestion.0");
  press(window, "suggestion.0");
  REQUIRE(has_status_within(window, 14, "violated"));
  CHECK(Harness::named(window.seen()["controls"], "suggestion.0") == suggestion);
  press(window, "status.replay");
  play_for(window, 1);
  // The trial gets a fixed share of each frame, so a slow build needs more frames to open it.
  REQUIRE(within(window, 10, [](const json& story) { return story["trial"] == "pending"; }));
  CHECK(met_count(window) == 1);
  REQUIRE(has_status_within(window, 14, "prevented"));
  CHECK(story_of(window)["price"] == "The cost: 1 request did not succeed.");
  CHECK(window.seen()["playing"] == false);
  CHECK(Harness::named(window.seen()["controls"], "suggestion.0") == suggestion);

  press(window, "status.continue");
  play_for(window, 20);
  CHECK(story_of(window)["status"] == "working");
  CHECK_FALSE(Harness::named(window.seen()["controls"], "outcome.without").is_null());
  CHECK_FALSE(Harness::named(window.seen()["controls"], "outcome.with").is_null());
  window.app->command("undo");
  window.frames(5);
  CHECK(story_of(window)["status"] == "violated");
  CHECK(story_of(window)["trial"] == "");
}

TEST_CASE("story: a remedy that does not help is not green") {
  Harness window(1366, 768);
  open(window, "play-2pc");
  press(window, "suggestion.0");  // every shard has voted yes, so none knows the decision
  REQUIRE(has_status_within(window, 16, "blocked"));
  press(window, "status.replay");
  REQUIRE(within(window, 14, [](const json& story) { return story["trial"] == "failed"; }));
  CHECK(story_of(window)["headline"] == "Not stopped by cooperative termination");
  CHECK(story_of(window)["goals"][2]["met"] == false);
  CHECK(story_of(window)["note"] == find_scenario("play-2pc")->playground->goals[2].hint);
  press(window, "status.continue");
  REQUIRE(within(window, 30, [](const json& story) { return story["goals"][1]["met"] == true; }));
  CHECK(next_label(window) == "Cut one shard off after its vote");
}

TEST_CASE("story: in a user's own playground, a remedy that only postpones the harm is not green") {
  const auto verdict_with = [](const json& settings) {
    json file = json::parse(write_scenario(*find_scenario("play-idempotency")));
    file["id"] = "mine";
    file["playground"]["remedy"] = {{"name", "my idea"}, {"with", settings}};
    Harness window(1366, 768);
    REQUIRE(window.app->open_file(file.dump(), "mine.json").ok());
    window.frames(3);
    press(window, "suggestion.0");
    REQUIRE(has_status_within(window, 10, "violated"));
    press(window, "status.replay");
    REQUIRE(within(window, 30, [](const json& story) {
      return story["trial"] == "held" || story["trial"] == "failed";
    }));
    CHECK(met_count(window) == (story_of(window)["trial"] == "held" ? 2 : 1));
    return story_of(window)["headline"];
  };
  CHECK(verdict_with({{"key", "intent"}}) == "Stopped by my idea");
  CHECK(verdict_with({{"retry_after", "8s"}}) == "Not stopped by my idea");
  CHECK(verdict_with({{"retry_after", "5min"}}) == "Not stopped by my idea");
}

TEST_CASE("story: faults that do not affect the other design are no test of it") {
  Harness window(1366, 768);
  open(window, "play-ap");
  window.app->command("cut:s1,s2");
  window.app->command("cut:s1,s3");
  REQUIRE(has_status_within(window, 60, "violated"));
  press(window, "status.replay");
  REQUIRE(within(window, 20, [](const json& story) { return story["trial"] == "untested"; }));
  CHECK(met_count(window) == 1);
}

TEST_CASE("story: a script's remedy is not tested if its views fail, or if the fault misses it") {
  script::run_scripts();
  const auto verdict_with = [](int mode) {
    const std::string code = R"(
export const parameters = { mode: 0 };
export class Client {
  static requests = { pay: {} };
  order = 0;
  paid = 0;
  pay(ctx) { if (this.paid === this.order) { this.order += 1; this.retry(ctx); } }
  retry(ctx) {
    if (this.paid === this.order) return;
    ctx.send(ctx.first(Bank), "Pay", { order: this.order });
    ctx.after("2s", "retry");
  }
  Paid(ctx, from, { order }) { this.paid = order; }
}
export class Bank {
  mode = 0;
  last = 0;
  repeats = 0;
  Pay(ctx, from, { order }) {
    this.mode = ctx.parameters.mode;
    if (this.mode === 2) return;
    if (order === this.last && this.mode === 0) this.repeats += 1;
    this.last = order;
    ctx.send(from, "Paid", { order });
  }
}
export const always = { once: (world) => world.first(Bank).repeats > 0 && "Charged twice." };
export const views = (world) => {
  if (world.first(Bank).mode === 3) throw new Error("broken");
  return [];
};
)";
    json file = json::parse(R"({"netsplit": 2, "until": "1min",
      "nodes": [{"name": "ada", "role": "client"}, {"name": "bank", "role": "bank"}],
      "network": {"latency": "300ms"},
      "script": [{"at": "0", "traffic": "15/min", "requests": [{"request": "pay"}]}],
      "playground": {
        "suggestions": [{"title": "Lose", "then": [{"drop": {"label": "Paid"}}]}],
        "goals": [{"title": "Stop it", "status": "prevented", "confirmation": "Done."}]}})");
    file["code"] = code;
    file["playground"]["remedy"] = {{"name", "my idea"}, {"with", {{"mode", mode}}}};
    Harness window(1366, 768);
    const Status opened = window.app->open_file(file.dump(), "mine.json");
    REQUIRE_MESSAGE(opened.ok(), opened.error());
    window.frames(3);
    press(window, "suggestion.0");
    REQUIRE(has_status_within(window, 20, "violated"));
    press(window, "status.replay");
    play_for(window, 20);
    return story_of(window)["trial"];
  };
  CHECK(verdict_with(1) == "held");
  CHECK(verdict_with(2) == "untested");
  CHECK(verdict_with(3) == "untested");
}

TEST_CASE("story: N and Enter offer the actions of the next node") {
  Harness window(1366, 768);
  open(window, "play-fencing");
  window.key(ImGuiKey_N);
  window.key(ImGuiKey_Enter);
  window.frames(2);
  CHECK(window.press("action.crash"));
}

TEST_CASE("story: the clocks are not repaired while one of them is wrong") {
  Harness window(1366, 768);
  open(window, "play-clocks");
  press(window, "suggestion.0");
  window.app->command("ntp:lima=on");
  for (int second = 0; second < 60; ++second) {
    window.app->command("play");
    play_for(window, 1);
  }
  CHECK(story_of(window)["goals"][2]["met"] == false);
}

TEST_CASE("story: the status reports an outage, and then the recovery") {
  Harness window(1366, 768);
  for (const char* id : {"play-raft", "play-cp"}) {
    CAPTURE(std::string(id));
    open(window, id);
    press(window, "suggestion.2");
    play_for(window, 1);
    CHECK(story_of(window)["headline"] != "Working");
    CHECK(within(window, 8, [](const json& story) { return story["headline"] == "Unavailable"; }));
    window.app->command("heal_everything");
    CHECK(has_status_within(window, 25, "recovered"));
  }
}

TEST_CASE("story: a second violation is reported, and pauses the run again") {
  Harness window(1366, 768);
  open(window, "play-idempotency");
  press(window, "suggestion.0");
  REQUIRE(has_status_within(window, 10, "violated"));
  press(window, "status.continue");
  REQUIRE(has_status_within(window, 10, "recovered"));
  press(window, "suggestion.0");
  REQUIRE(has_status_within(window, 10, "violated"));
  CHECK(story_of(window)["headline"] == "Violated again");
  CHECK(window.seen()["live"]["at_violation"] == true);
}

TEST_CASE("story: a dropped message is dropped again in the replay, whatever its number is") {
  Harness window(1366, 768);
  open(window, "play-idempotency");
  json response;
  for (int frame = 0; frame < 200 && response.is_null(); ++frame) {
    window.frames(1, 0.1);
    const json messages = window.seen()["messages"];
    for (const json& message : messages) {
      if (message["from"] == "shop" && message["to"] != "bank") response = message;
    }
  }
  REQUIRE_FALSE(response.is_null());
  window.app->command("drop", response["id"].dump());
  REQUIRE(has_status_within(window, 10, "violated"));
  press(window, "status.replay");
  CHECK(has_status_within(window, 12, "prevented"));
}

TEST_CASE("story: dragging a hand sets that clock, and a message then arrives before it was sent") {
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

TEST_CASE("story: a changed setting says that it has replayed the past") {
  Harness window(1366, 768);
  open(window, "play-raft");
  CHECK(story_of(window)["notice"] == "");
  press(window, "set.pre_vote");
  window.frames(3);
  CHECK(story_of(window)["notice"].get<std::string>().find("Pre-Vote") != std::string::npos);
}

TEST_CASE("story: a goal that was met is remembered at the next visit") {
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
  CHECK(story_of(window)["status"] == "working");
  CHECK(met_count(window) == 1);
}

TEST_CASE(
    "story: a remedy that is another design stays on, in a link too, and can be switched off") {
  for (const char* id : {"play-ap", "play-clocks"}) {
    CAPTURE(std::string(id));
    Harness window(1366, 768);
    break_with_first_suggestion(window, id);
    replay_until_verdict(window);
    window.app->command("play");
    CHECK_FALSE(has_status_within(window, 30, "violated"));
    const std::string link = window.app->workspace().screen->address(window.app->workspace());
    open(window, "play-raft");
    REQUIRE(window.app->workspace().open_address(link).ok());
    window.frames(10);
    CHECK(story_of(window)["can_replay"] == false);
    press(window, "set.remedy");
    CHECK(within(window, 5, [](const json& story) { return story["can_replay"] == true; }));
    CHECK(window.app->workspace().scenario.playground->knobs ==
          find_scenario(id)->playground->knobs);
  }
}

TEST_CASE("story: any overlapping quorums meet the goal, through any other values") {
  for (const auto& values : {std::vector{"read_quorum=2", "write_quorum=2"},
                             std::vector{"write_quorum=2", "write_quorum=3"},
                             std::vector{"read_quorum=2", "read_quorum=3"}}) {
    Harness window(1366, 768);
    break_with_first_suggestion(window, "play-quorums");
    for (const char* value : values) {
      window.app->command("parameter", value);
      play_for(window, 6);
    }
    CHECK_MESSAGE(within(window, 10, [&](const json&) { return met_count(window) == 2; }),
                  std::string(values.back()));
  }
}

TEST_CASE("story: a setting that merely survived is not green, and the main button breaks it") {
  for (const auto& [id, setting] : {std::pair{"play-fencing", "lease=20s"},
                                    {"play-fencing", "check_lease=on"},
                                    {"play-log", "commit=on_delivery"}}) {
    const std::string changed = setting;
    CAPTURE(changed);
    Harness window(1366, 768);
    break_with_first_suggestion(window, id);
    window.app->command("parameter", setting);
    REQUIRE(within(window, 30,
                   [](const json& story) { return story["headline"] == "Survived these faults"; }));
    CHECK(story_of(window)["tone"] == "plain");
    next_label(window);
    const std::string name = main_button(window);
    CHECK_MESSAGE((name == "status.fault" || name.starts_with("suggestion.")), name);
    press(window, name);
    CHECK(has_status_within(window, 60, "violated"));
  }
}

TEST_CASE("story: links that were cut by hand are named, and the main button heals them") {
  Harness window(1366, 768);
  open(window, "play-cp");
  window.app->command("cut:ada,s1");
  window.app->command("cut:ada,s2");
  REQUIRE(has_status_within(window, 15, "unavailable"));
  window.app->command("heal:ada,s1");
  REQUIRE(has_status_within(window, 15, "disturbed"));
  CHECK(story_of(window)["sentence"] == "1 link is cut.");
  CHECK(story_of(window)["tone"] == "plain");
  CHECK(next_label(window) == "Heal everything");
  press(window, "status.heal");
  CHECK(within(window, 5, [&](const json&) { return met_count(window) == 2; }));
  CHECK(next_label(window) == "Next: Idempotency keys");
}

TEST_CASE("story: a move without effect is explained, and a confirmation ends with its state") {
  Harness window(1366, 768);
  open(window, "play-fencing");
  const std::vector<Goal>& goals = find_scenario("play-fencing")->playground->goals;
  press(window, "suggestion.2");
  CHECK(within(window, 8, [&](const json& story) {
    return story["note"].get<std::string>().ends_with(goals[0].hint);
  }));
  break_with_first_suggestion(window, "play-fencing");
  replay_until_verdict(window);
  CHECK(story_of(window)["note"] == goals[1].confirmation);
  press(window, "set.fencing");
  window.frames(5);
  CHECK(story_of(window)["note"] != goals[1].confirmation);
}

TEST_CASE("story: a move during a replay keeps the faults and the comparison") {
  Harness window(1366, 768);
  break_with_first_suggestion(window, "play-fencing");
  press(window, "status.replay");
  const Workspace& workspace = window.app->workspace();
  const auto has_rewound = [&] {
    return workspace.session().script_applied() == 1 && !workspace.pending_seek;
  };
  for (int frame = 0; frame < 600 && !has_rewound(); ++frame) window.frames();
  REQUIRE(has_rewound());
  window.app->command("cut:alice,bob");
  CHECK(window.seen()["toast"] == "Your move was added to both runs of the replay.");
  window.frames(2);
  CHECK_FALSE(Harness::named(window.seen()["controls"], "outcome.with").is_null());
  CHECK(has_status_within(window, 20, "prevented"));
}

TEST_CASE("story: a move in the past says what it leaves behind, and one Undo restores that") {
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
    "story: two clicks in the diagram compare two events, and vector clocks detect the pair") {
  Harness window(1366, 768);
  open(window, "play-logical-clocks");
  const json picture = Harness::named(window.seen()["controls"], "picture");
  const auto click_at = [&](double across, double down) {
    window.click(picture["x"].get<double>() + across * picture["w"].get<double>(),
                 picture["y"].get<double>() + down * picture["h"].get<double>());
  };
  for (double across = 0.2; across < 0.9 && story_of(window)["goals"][1]["met"] == false;
       across += 0.1) {
    click_at(across, 0.15);
    CHECK(story_of(window)["headline"] == "Working");
    click_at(across, 0.85);
  }
  REQUIRE(story_of(window)["goals"][1]["met"] == true);
  CHECK(story_of(window)["headline"] == "Concurrent events");
  CHECK(story_of(window)["goals"][2]["met"] == false);
  press(window, "set.remedy");
  window.frames(3);
  CHECK(story_of(window)["goals"][2]["met"] == true);
  CHECK(story_of(window)["sentence"].get<std::string>().find("are concurrent") !=
        std::string::npos);
}

TEST_CASE("story: whenever the first suggestion is pressed, the main button then replays it") {
  for (const char* id : {"play-ap", "play-quorums", "play-fencing"}) {
    for (const int idle_frames : {0, 3, 17, 38}) {
      CAPTURE(std::string(id));
      CAPTURE(idle_frames);
      Harness window(1366, 768);
      open(window, id);
      window.frames(idle_frames, 0.1);
      press(window, "suggestion.0");
      REQUIRE(has_status_within(window, 20, "violated"));
      next_label(window);
      CHECK_MESSAGE(main_button(window) == "status.replay", story_of(window).dump());
    }
  }
}

TEST_CASE("story: trouble with another cause than the goal's does not meet it") {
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
    CHECK(story_of(window)["note"].get<std::string>().starts_with("So far"));
    window.app->command(wrong.repair);
    play_for(window, 20);
    CHECK(met_count(window) == 0);
  }
}

TEST_CASE("story: trouble in the skipped start-up meets no goal") {
  Harness window(1366, 768);
  open(window, "play-gossip");
  window.app->command("parameter:network.loss=500000");
  window.frames(5);
  CHECK(met_count(window) == 0);
}

TEST_CASE("story: a compensation counts, whichever way the saga comes to it") {
  for (const auto& commands :
       {std::vector{"parameter:style=choreographed", "request:shipping,refuse_next"},
        std::vector{"crash_node:shipping"}, std::vector{"suggestion:1"}}) {
    Harness window(1366, 768);
    open(window, "play-saga");
    for (const char* command : commands) {
      window.app->command(command);
      window.frames(3);
    }
    CHECK_MESSAGE(
        within(window, 25, [](const json& story) { return story["goals"][0]["met"] == true; }),
        std::string(commands.front()));
  }
}

TEST_CASE("story: a request that merely waits has not timed out") {
  Harness window(1366, 768);
  open(window, "play-cp");
  window.app->command("parameter:give_up=20s");
  window.frames(3);
  window.app->command("isolate:ada");
  REQUIRE(has_status_within(window, 10, "unavailable"));
  CHECK(met_count(window) == 0);
  CHECK(within(window, 20, [&](const json&) { return met_count(window) == 1; }));
}

TEST_CASE("story: a file that begins with its remedy on can still meet its goals") {
  json file = json::parse(write_scenario(*find_scenario("play-idempotency")));
  file["id"] = "mine";
  file["parameters"]["key"] = "intent";
  Harness window(1366, 768);
  REQUIRE(window.app->open_file(file.dump(), "mine.json").ok());
  for (int presses = 0; presses < 5 && met_count(window) < 2; ++presses) {
    next_label(window);
    if (met_count(window) < 2) press(window, main_button(window));
  }
  CHECK_MESSAGE(met_count(window) == 2, story_of(window).dump());
}

TEST_CASE("story: with Lamport clocks on, a clock can still be turned, and repaired by a click") {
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
  CHECK(within(window, 30, [](const json& story) { return story["goals"][2]["met"] == true; }));
}

TEST_CASE("story: no single suggestion meets all of Raft's goals") {
  for (const char* suggestion : {"suggestion.0", "suggestion.1", "suggestion.2"}) {
    Harness window(1366, 768);
    open(window, "play-raft");
    press(window, suggestion);
    play_for(window, 50);
    CHECK(met_count(window) >= 1);
    CHECK(met_count(window) <= 2);
  }
}

TEST_CASE("story: an edited playground does not inherit the goals that the library's one has met") {
  Harness window(1366, 768);
  break_with_first_suggestion(window, "play-fencing");
  json file = json::parse(write_scenario(*find_scenario("play-fencing")));
  file["playground"]["goals"][0]["status"] = "blocked";
  REQUIRE(window.app->open_file(file.dump(), "mine.json").ok());
  window.frames(3);
  CHECK(met_count(window) == 0);
}

TEST_CASE("story: the whole knob of the timeline can be dragged, and playback can be slowed") {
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

TEST_CASE("story: a playground shows at most 20 controls beside its network") {
  Harness window(1366, 768);
  for (const Scenario& scenario : playgrounds()) {
    open(window, scenario.id);
    press(window, "suggestion.0");
    play_for(window, 12);
    std::set<std::string> names;
    const json outline = window.seen()["outline"];
    for (const json& item : outline) {
      const std::string name = item["name"];
      if (!name.empty() && !name.starts_with("node.") && !name.starts_with("link.") &&
          !name.starts_with("message."))
        names.insert(name);
    }
    CHECK_MESSAGE(names.size() >= 10, scenario.id);
    CHECK_MESSAGE(names.size() <= 20, scenario.id);
  }
}

}  // namespace netsplit::ui::story_test
