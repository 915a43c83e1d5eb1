// The challenge screen, played through its controls.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>

#include "core/library/challenge/rules.h"
#include "core/library/challenge_map.h"
#include "core/library/share_link.h"
#include "core/scenario/registry.h"
#include "tests/script/experiments.h"
#include "tests/ui/harness.h"
#include "ui/screens/challenge/rules_and_reasons.h"
#include "ui/workspace/jobs_at_once.h"
#include "ui/workspace/saved_session.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui::challenge_screen_test {
namespace {

class Player : public Harness {
 public:
  explicit Player(float width = 1366, float height = 768)
      : Harness(width, height, false, true, {}, width < 500, [](Host& host) {
          host.jobs = std::make_shared<JobsAtOnce>();
          host.keep = [](const std::string& text) { kept() = text; };
          host.edit_code = [](const std::string&) {};
          host.kept_now = [] { return kept(); };
          kept().clear();
        }) {}

  static std::string& kept() {
    static std::string text;
    return text;
  }

  void open(std::string_view id) {
    netsplit::test::experiment(id);
    REQUIRE(app->open_lesson(id));
    frames(2);
  }
  nlohmann::json state() const { return seen()["challenge"]; }
  std::string result() const { return state()["result"]; }
  void act(const std::string& action) {
    app->command("challenge", action);
    frames(2);
  }
  // The name of the button with this label, or nothing.
  std::string offered(std::string_view label) const {
    const nlohmann::json buttons = state()["buttons"];
    for (const auto& one : buttons) {
      if (one["label"] == label) return one["name"];
    }
    return {};
  }
  void choose(std::string_view label) { REQUIRE_MESSAGE(press(offered(label)), label); }
  void step_until(Time time_us) {
    for (int i = 0; i < 40 && seen()["time_us"] < time_us; ++i) choose("Step");
  }
  std::size_t solved_count() {
    app->keep();
    return read_saved_session(kept()).value().solved.size();
  }

  SavedSession saved() {
    app->keep();
    return read_saved_session(kept()).value();
  }
  bool has_note(std::string_view part) const {
    const nlohmann::json notes = state()["notes"];
    return std::any_of(notes.begin(), notes.end(), [&](const nlohmann::json& note) {
      return note.get<std::string>().contains(part);
    });
  }
  // The top and the bottom of a control.
  std::pair<double, double> extent(std::string_view control) const {
    const nlohmann::json rect = named(seen()["controls"], control);
    REQUIRE_MESSAGE(!rect.is_null(), control);
    return {rect["y"], rect["y"].get<double>() + rect["h"].get<double>()};
  }

  void break_the_lock() {
    open("break-lock");
    step_until(milliseconds(850));
    choose("Pause × 1");
    choose("Pause alice");
    step_until(seconds(7));
    choose("Resume alice");
    for (int i = 0; i < 10 && state()["solved"] == false; ++i) choose("Step");
  }
};

}  // namespace

TEST_CASE("challenge screen: a player breaks the lock, and the link verifies itself") {
  for (const float width : {1366.f, 390.f}) {
    std::string link;
    {
      Player player(width, 780);
      player.break_the_lock();
      CHECK(player.result() == "Broken in 1 move. Par is 1 move.");
      player.choose("Now fix it");  // too soon after the last step
      CHECK(player.solved_count() == 1);
      player.act("share");
      link = player.copied;
      player.act("export");
      player.frames(2);
      CHECK(player.files["netsplit-progress.csv"] ==
            "name,score,par,link\r\nbreak-lock,1,1,\"" + link + "\"\r\n");
    }
    Player visitor;
    REQUIRE(visitor.app->open_link(link));
    visitor.frames(2);
    CHECK(visitor.result() == "Broken in 1 move. Par is 1 move.");
    CHECK(visitor.solved_count() == 0);
  }
}

TEST_CASE("challenge screen: undo returns a move, and the solution earns nothing") {
  Player player;
  player.open("break-lock");
  player.step_until(milliseconds(850));
  const auto time_us = player.seen()["time_us"];
  player.choose("Pause × 1");
  REQUIRE(player.press("node.bob"));
  CHECK(player.node("bob")["condition"] == "paused");
  CHECK(player.offered("Pause × 1").empty());
  player.act("seek=12s");
  CHECK(player.result() == "The run ended without reaching the goal.");
  player.choose("Undo");
  CHECK(player.seen()["time_us"] == time_us);
  CHECK(player.node("bob")["condition"] == "up");
  player.choose("Back");
  CHECK(player.seen()["time_us"] < time_us);
  CHECK(player.offered("Show the solution").empty());
  for (int i = 0; i < 3; ++i) player.act("hint");
  player.choose("Show the solution");
  player.frames(400, 0.1);
  CHECK(player.state()["solved"] == true);
  CHECK(player.seen()["playing"] == false);
  CHECK(player.solved_count() == 0);
  player.choose("Back to my attempt");
  CHECK(player.state()["solved"] == false);
}

TEST_CASE("challenge screen: a click offers only the allowed moves, and a drag cuts a link") {
  Player player;
  player.open("break-two-leaders");
  REQUIRE(player.press("node.s2"));
  CHECK(!player.press("action.pause"));
  REQUIRE(player.press("action.crash"));
  CHECK(player.has_note("Crash s2"));
  REQUIRE(player.press("node.s1"));
  CHECK(!player.press("action.crash"));  // the only crash is used up
  player.key(ImGuiKey_Escape);
  player.choose("Cut × 1");
  const nlohmann::json s1 = player.node("s1"), s3 = player.node("s3");
  const double x1 = s1["x"], y1 = s1["y"], x3 = s3["x"], y3 = s3["y"];
  const double x = (x1 + x3) / 2, y = (y1 + y3) / 2, dx = (y1 - y3) / 8, dy = (x3 - x1) / 8;
  player.drag(x - dx, y - dy, x + dx, y + dy);
  CHECK(player.has_note("Cut "));
  CHECK(player.offered("Cut × 1").empty());
  player.choose("Undo");
  CHECK(!player.offered("Cut × 1").empty());
}

TEST_CASE("challenge screen: a drag across two links cuts those two") {
  Player player;
  player.open("break-deposed-leader");
  const nlohmann::json s1 = player.node("s1"), s2 = player.node("s2"), s3 = player.node("s3");
  const auto middle = [&](const nlohmann::json& other, const char* axis) {
    return (s1[axis].get<double>() + other[axis].get<double>()) / 2;
  };
  const double x2 = middle(s2, "x"), y2 = middle(s2, "y");
  const double x3 = middle(s3, "x"), y3 = middle(s3, "y");
  const double dx = (x3 - x2) / 8, dy = (y3 - y2) / 8;
  player.drag(x2 - dx, y2 - dy, x3 + dx, y3 + dy);
  CHECK(player.has_note("between s1 and s2"));
  CHECK(player.has_note("between s1 and s3"));
}

TEST_CASE("challenge screen: once a move is chosen, one click on its target makes it") {
  Player player;
  player.open("break-two-leaders");
  player.act("tool=crash");
  REQUIRE(player.press("node.s2"));
  CHECK(player.has_note("Crash s2"));
  CHECK(!player.press("action.crash"));
}

TEST_CASE("challenge screen: the offers beside a message hold playback until the next action") {
  Player player;
  player.open("break-lock");
  player.step_until(milliseconds(700));
  const Workspace& workspace = player.app->workspace();
  REQUIRE(!workspace.moment.messages.empty());
  REQUIRE(player.press("message." + std::to_string(workspace.moment.messages.front().id)));
  CHECK(workspace.is_held);
  const auto time_us = player.seen()["time_us"];
  player.act("show=messages");
  player.act("step");
  CHECK(player.seen()["time_us"] > time_us);
}

TEST_CASE("challenge screen: a link with a changed parameter is rejected") {
  const Scenario& reference = netsplit::test::experiment("break-lock");
  ShareLink link;
  link.scenario = reference;
  link.scenario.setup = challenge::with_solution(reference, *reference.challenge->solution);
  challenge::set_parameter_value(link.scenario.setup, "lease", seconds(4));
  Player player;
  REQUIRE(player.app->open_link(encode_share_link(link).value()));
  player.act("seek=12s");
  CHECK(player.state()["solved"] == false);
  CHECK(player.state()["why"] == "The challenge does not allow the parameter lease to be 4s.");
}

TEST_CASE("challenge screen: changes in the lab do not count") {
  Player player;
  player.open("break-lock");
  player.app->command("crash_node", "storage");
  player.frames(2);
  CHECK(player.seen()["view"] == "lab");
  REQUIRE(player.press("challenge.return"));
  CHECK(player.seen()["view"] == "challenge");
  CHECK(player.node("storage")["condition"] == "up");
}

TEST_CASE("challenge screen: a visit to the lab keeps the moves, the cursor and the hints") {
  Player player;
  player.open("break-lock");
  const Workspace& workspace = player.app->workspace();
  CHECK(workspace.address() == "#break-lock");
  player.step_until(milliseconds(850));
  player.choose("Pause × 1");
  player.choose("Pause alice");
  player.act("hint");
  CHECK(workspace.address().starts_with("#v"));
  const nlohmann::json before = player.state();
  const auto time_us = player.seen()["time_us"];
  player.app->command("lab", "");
  player.frames(2);
  REQUIRE(player.seen()["view"] == "lab");
  CHECK(player.node("alice")["condition"] == "paused");
  player.act("");
  CHECK(player.state() == before);
  CHECK(player.seen()["time_us"] == time_us);
}

TEST_CASE("challenge screen: a wrong fix shows its counterexample, and a right one is recorded") {
  Player player;
  player.open("fix-lock");
  player.choose("Test my fix");
  player.frames(2);
  CHECK(player.state()["shown"] == "counterexample");
  CHECK(player.solved_count() == 0);
  const Scenario& reference = netsplit::test::experiment("fix-lock");
  for (const auto& [name, value] : reference.challenge->solution->parameters) {
    const auto& all = protocol_of(reference.setup).value().info->parameters;
    player.act("set=" + name + "=" +
               format_parameter(all[find_parameter(all, name, value).value()], value));
  }
  CHECK(player.state()["shown"] == "attempt");
  player.choose("Test my fix");
  player.frames(2);
  CHECK(player.result().starts_with("Solved. The cost of this solution is "));
  CHECK(player.solved_count() == 1);
}

TEST_CASE("challenge screen: code with an error is not tested as if it were the earlier code") {
  Player player;
  player.open("fix-double-charge");
  std::string code = *player.app->code();
  code.insert(code.find("  // END your code"), "if (true) return;\n");
  CHECK(!player.app->change_code(code, CodeChange::typed));
  player.choose("Test my fix");
  player.frames(2);
  CHECK(player.result() == "Your code has an error, so it was not tested.");
  player.act("reset");
  player.choose("Test my fix");
  player.frames(2);
  CHECK(player.state()["shown"] == "counterexample");
}

TEST_CASE("challenge screen: edited code survives another challenge, a link and a new visit") {
  std::string original, edited, storage;
  {
    Player player;
    player.open("fix-lamport-clock");
    player.act("share");
    edited = original = *player.app->code();
    edited.insert(edited.find("  // END your code"), "// my idea\n");
    REQUIRE(player.app->change_code(edited, CodeChange::typed));
    REQUIRE(player.app->open_link(player.copied));
    CHECK(*player.app->code() == original);
    CHECK(!player.offered("Restore my previous attempt").empty());
    player.open("fix-double-charge");
    player.open("fix-lamport-clock");
    CHECK(player.seen()["toast"] == "Restored your last attempt.");
    CHECK(*player.app->code() == edited);
    player.open("break-lock");
    player.app->keep();
    storage = Player::kept();
  }
  Player player;
  Player::kept() = storage;
  player.open("fix-lamport-clock");
  CHECK(*player.app->code() == edited);
  player.act("reset");
  player.open("break-lock");
  player.open("fix-lamport-clock");
  CHECK(*player.app->code() == original);
}

TEST_CASE("challenge screen: Start over can be undone, also after a visit to another challenge") {
  Player player;
  player.open("fix-lamport-clock");
  const std::string original = *player.app->code();
  const auto write = [&](const std::string& comment) {
    std::string code = original;
    code.insert(code.find("  // END your code"), comment + "\n");
    REQUIRE(player.app->change_code(code, CodeChange::typed));
    return code;
  };
  const std::string first = write("// first");
  player.act("reset");
  player.act("reset");
  CHECK(*player.app->code() == original);
  player.app->command("undo");
  CHECK(*player.app->code() == first);
  CHECK(player.offered("Restore my previous attempt").empty());

  player.act("reset");
  const std::string second = write("// second");
  player.open("break-lock");
  player.open("fix-lamport-clock");
  player.act("restore");
  CHECK(*player.app->code() == first);
  player.act("restore");
  CHECK(*player.app->code() == second);
}

TEST_CASE("challenge screen: moves and a draft that another action replaces can be restored") {
  Player player;
  player.open("break-lock");
  player.act("share");
  const std::string empty_attempt = player.copied;
  player.step_until(milliseconds(850));
  player.choose("Pause × 1");
  player.choose("Pause bob");
  player.act("impossible");
  player.choose("Restore my previous attempt");
  CHECK(player.node("bob")["condition"] == "paused");
  REQUIRE(player.app->open_link(empty_attempt));
  player.act("reset");
  player.choose("Restore my previous attempt");
  CHECK(player.node("bob")["condition"] == "paused");
}

TEST_CASE("challenge screen: a figure that starts again can restore the attempt") {
  Player player;
  player.app->command("embed:figure");
  player.open("fix-quorum-sizes");
  player.act("set=read_quorum=3");
  player.open("fix-quorum-sizes");
  const auto is_set = [&] {
    return Harness::named(player.state()["buttons"], "challenge.set=read_quorum=3")["on"] == true;
  };
  CHECK_FALSE(is_set());
  player.act("restore");
  CHECK(is_set());
}

TEST_CASE("challenge screen: an accepted solution opens again in a later visit") {
  std::string storage;
  {
    Player player;
    player.break_the_lock();
    player.open("fix-quorum-sizes");
    for (const char* action : {"set=read_quorum=2", "set=write_quorum=3", "test", "reset",
                               "set=read_quorum=3", "reset", "set=write_quorum=2"})
      player.act(action);
    REQUIRE(player.solved_count() == 2);
    storage = Player::kept();
  }
  Player player;
  Player::kept() = storage;
  for (const char* id : {"break-lock", "fix-quorum-sizes"}) {
    CAPTURE(id);
    player.open(id);
    CHECK(player.has_note("You have already solved this challenge."));
    REQUIRE_FALSE(player.offered("Open my solution").empty());
    player.act("accepted");
    CHECK(player.state()["solved"] == true);
  }
  // The unfinished attempt survives both the solution and Start over.
  player.act("reset");
  player.act("restore");
  CHECK(Harness::named(player.state()["buttons"], "challenge.set=write_quorum=2")["on"] == true);
}

TEST_CASE("challenge screen: an unfinished attack is continued, and a solved one starts again") {
  Player player;
  player.open("break-lock");
  player.step_until(milliseconds(850));
  player.choose("Pause × 1");
  player.choose("Pause alice");
  player.open("fix-lock");
  player.open("break-lock");
  CHECK(player.node("alice")["condition"] == "paused");
  player.step_until(seconds(7));
  player.choose("Resume alice");
  player.act("seek=12s");
  CHECK(player.solved_count() == 1);
  player.open("break-lock");
  CHECK(player.seen()["time_us"] == 0);
}

TEST_CASE("challenge screen: playing somebody's attack to its end keeps the player's own attempt") {
  Player player;
  player.open("break-lock");
  player.step_until(milliseconds(850));
  player.choose("Pause × 1");
  player.choose("Pause bob");
  const Scenario& reference = netsplit::test::experiment("break-lock");
  ShareLink link;
  link.scenario = reference;
  link.scenario.setup = challenge::with_solution(reference, *reference.challenge->solution);
  link.cursor_us = milliseconds(1);
  REQUIRE(player.app->open_link(encode_share_link(link).value()));
  player.act("seek=12s");
  REQUIRE(player.state()["solved"] == true);
  CHECK(player.solved_count() == 0);
  player.open("break-lock");
  CHECK(player.node("bob")["condition"] == "paused");
}

TEST_CASE("challenge screen: a wrong \"impossible\" costs moves, even in a later visit") {
  std::string storage;
  {
    Player player;
    player.open("break-lock");
    CHECK(player.has_note("permanently adds 2 moves"));
    player.choose("It's impossible (+2 if wrong)");
    player.frames(2);
    CHECK(player.result() == "There is a solution.");
    CHECK(player.offered("It's impossible (+2 if wrong)").empty());
    CHECK(player.saved().done.empty());
    storage = Player::kept();
  }
  Player player;
  Player::kept() = storage;
  player.break_the_lock();
  CHECK(player.result() == "Broken in 3 moves, including 2 penalty moves. Par is 1 move.");
  CHECK(player.saved().solution_of("break-lock")->score == 3);
  player.act("share");
  REQUIRE(player.app->open_link(player.copied));
  player.frames(2);
  CHECK(player.result() == "Broken in 1 move. Par is 1 move.");
}

TEST_CASE("challenge screen: a link to somebody's wrong \"impossible\" costs nothing") {
  const Scenario& reference = netsplit::test::experiment("break-lock");
  ShareLink link;
  link.scenario = challenge::attempt_at(reference, reference.setup, true);
  Player player;
  REQUIRE(player.app->open_link(encode_share_link(link).value()));
  player.frames(3);
  CHECK(player.result() == "There is a solution.");
  CHECK(player.saved().penalized.empty());
}

TEST_CASE("challenge screen: a right \"impossible\" counts once the reason is right") {
  Player player;
  player.open("break-fenced-lock");
  player.act("reason=1");  // too early
  player.choose("It's impossible (+2 if wrong)");
  player.frames(2);
  CHECK(player.result() == "Correct: it is impossible.");
  CHECK(!player.has_note("highest token survives"));
  player.choose("Storage asks the lock service whether the writer's lease is still valid.");
  CHECK(player.result() == "That is not the reason.");
  CHECK(player.state()["why"].get<std::string>().starts_with("Storage never talks"));
  CHECK(player.solved_count() == 0);
  REQUIRE(player.press("challenge.reason=1"));
  player.frames(2);
  CHECK(player.has_note("highest token survives"));
  CHECK(player.solved_count() == 1);
  CHECK(player.saved().penalized.empty());
}

TEST_CASE("challenge screen: an earlier link with the answer \"impossible\" asks no question") {
  Player player;
  REQUIRE(
      player.app->open_link("#v1.-ixVKIOalwRsOmTrFgOLyBTdsvwSNCOBzJycVCAPxIEUSqCmADCogGVxEjAtg-"
                            "owqLmWiYZJFqnGRuYphhbJFsYW4HYR2CpDc2CpWAYpH4wsQS3JIlDqVgoLSA21zNQ1KXCP"
                            "NC5MLXWKyiqLD3HOSAzKN_Nw9CzQNTAIM_YPSVeqBQA"));
  player.frames(3);
  CHECK(player.result() == "Correct: it is impossible.");
  CHECK(!player.offered("Copy solution link").empty());
}

TEST_CASE("challenge screen: every break-it has rules, and every impossible one has a question") {
  std::map<std::string, std::set<std::vector<std::string>>> rules_by_protocol;
  for (const Scenario& listed : challenges()) {
    if (is_fix_it(listed.id)) continue;
    CAPTURE(listed.id);
    const Scenario& scenario = netsplit::test::experiment(listed.id);
    const ProtocolInfo& protocol = *protocol_of(scenario.setup).value().info;
    const std::vector<std::string> rules = protocol_rules(scenario, protocol);
    CHECK(rules.size() >= 3);
    // Variants of a protocol differ in a rule, so a condition that never matches shows here.
    if (listed.id != "break-2pc-blocking")  // the same variant as break-2pc-atomicity
      CHECK(rules_by_protocol[protocol.name].insert(rules).second);
    const auto reasons = impossibility_reasons(listed.id);
    const auto right = std::count_if(reasons.begin(), reasons.end(),
                                     [](const auto& one) { return one.rebuttal.empty(); });
    CHECK(right == (scenario.challenge->solution ? 0 : 1));
  }
}

TEST_CASE("challenge screen: a copy of a built-in challenge gets none of its rules or reasons") {
  Scenario copy = netsplit::test::experiment("break-fenced-lock");
  copy.id = "homework";
  CHECK(protocol_rules(copy, *protocol_of(copy.setup).value().info).empty());
  CHECK(impossibility_reasons(copy.id).empty());
}

TEST_CASE("challenge screen: the rules and the messages so far are one press away") {
  Player player(390, 844);
  player.open("break-lock");
  player.step_until(milliseconds(700));
  player.choose("Rules");
  CHECK(player.has_note("Storage accepts every Write."));
  player.choose("Messages");
  CHECK(player.has_note("lock receives Acquire"));
  CHECK(player.has_note("Granted(token=1) from lock to alice: still in flight"));
  CHECK(!player.has_note("alice receives Granted"));
  player.choose("Step");
  CHECK(player.has_note("alice receives Granted"));
  CHECK(!player.has_note("still in flight"));
  player.choose("Back");
  CHECK(!player.has_note("alice receives Granted"));
}

TEST_CASE("challenge screen: a teacher's challenge shows its script as the rules") {
  ShareLink link;
  link.scenario = netsplit::test::experiment("break-two-admins");
  link.scenario.id = "homework";
  Player player;
  REQUIRE(player.app->open_link(encode_share_link(link).value()));
  player.frames(2);
  player.choose("Rules");
  CHECK(player.has_note("export class Team {"));
}

TEST_CASE("challenge screen: the counterexample stays beside the code while the player edits") {
  Player player;
  player.open("fix-double-charge");
  player.choose("Test my fix");
  player.frames(3);
  CHECK(player.seen()["code"]["shown"] == true);
  CHECK(player.has_note("bank receives Charge"));
  const auto violation_us = player.seen()["time_us"];
  CHECK(violation_us > 0);
  REQUIRE(player.press("transport.back"));
  CHECK(player.seen()["time_us"] < violation_us);
  std::string code = *player.app->code();
  code.insert(code.find("  // END your code"), "Order() { throw new Error('my mistake'); }\n");
  REQUIRE(player.app->change_code(code, CodeChange::typed));
  player.frames(2);
  CHECK(player.state()["shown"] == "attempt");
  CHECK(player.has_note("bank receives Charge"));
  CHECK(player.extent("challenge.diagram").second > 600);
  player.choose("Test my fix");
  player.frames(3);
  CHECK(player.has_note("my mistake"));
  CHECK(player.seen()["code"]["shown"] == true);
}

TEST_CASE("challenge screen: the parameters and the solution link stay in view after a test") {
  for (const auto& [width, height] : {std::pair(1366.f, 768.f), std::pair(390.f, 844.f)}) {
    Player player(width, height);
    player.open("fix-quorum-sizes");
    const auto place = player.extent("challenge.set=write_quorum=3");
    CHECK(place.second <= player.extent("challenge.test").first);
    player.choose("Test my fix");
    player.frames(3);
    CHECK(player.extent("challenge.set=write_quorum=3") == place);
    player.choose("read quorum: 2");
    player.choose("write quorum: 3");
    player.choose("Test my fix");
    player.frames(3);
    CHECK(player.extent("challenge.set=write_quorum=3") == place);
    player.choose("Copy solution link");
    CHECK(!player.copied.empty());
  }
}

TEST_CASE("challenge screen: the stage knows the links that only the solution uses") {
  Player player;
  player.open("break-deposed-leader");
  const Workspace& workspace = player.app->workspace();
  const auto is_drawn = [&](std::string_view a, std::string_view b) {
    return workspace.stage.draws_unused_link(workspace.session().find_node(a),
                                             workspace.session().find_node(b));
  };
  CHECK(is_drawn("s3", "s2"));
  CHECK(!is_drawn("ada", "s3"));
}

TEST_CASE("challenge map: every challenge is listed once, and a lesson's is in the lesson's unit") {
  std::multiset<std::string> listed;
  for (const ChallengeGroup& group : challenge_groups()) {
    for (const Scenario* challenge : group.challenges) listed.insert(challenge->id);
    for (const CourseStep& step : group.unit->lessons) {
      CAPTURE(step.scenario);
      if (step.challenge.empty()) continue;
      CHECK(unit_of_challenge(step.challenge) == group.unit);
      // The course does not teach JavaScript.
      const Scenario& challenge = netsplit::test::experiment(step.challenge);
      const std::optional<ChallengeSolution>& solution = challenge.challenge->solution;
      CHECK((!solution || solution->code.empty()));
    }
  }
  CHECK(listed.size() == challenges().size());
  for (const Scenario& challenge : challenges()) CHECK(listed.count(challenge.id) == 1);
  Scenario added;
  added.id = "fix-added-later";
  added.chapter = "5 Fencing";
  CHECK(nearest_unit(added).title == "Locks and fencing");
  added.chapter = "99 Unknown";
  CHECK(&nearest_unit(added) == &course_units().back());
}

TEST_CASE("challenge map: it opens at the unit of the current challenge") {
  Player player;
  player.open("break-two-leaders");
  REQUIRE(player.press("library"));
  player.frames(3);
  REQUIRE(player.press("start.challenge.break-deposed-leader"));
  player.frames(2);
  CHECK(player.seen()["scenario"]["id"] == "break-deposed-leader");
}

TEST_CASE("challenge screen: the share dialog makes a challenge from the open run") {
  Player player(1366, 1100);
  REQUIRE(player.app->open_scenario("lock-gc-pause"));
  player.frames(2);
  REQUIRE(player.press("share"));
  player.frames(3);
  REQUIRE(player.press("share.part.2"));
  player.frames(3);
  REQUIRE(player.press("share.challenge.copy"));
  const Scenario made = decode_share_link(player.copied).value().scenario;
  CHECK(!made.challenge->solution);
  REQUIRE(player.press("share.challenge.play"));
  CHECK(!player.offered("Pause × 1").empty());
}

TEST_CASE("challenge screen: the saved session keeps the best score beside the lessons") {
  SavedSession saved;
  saved.done = {"lamport"};
  saved.record({"break-lock", 2, 1, MeterUnit::count, "#v1.two"});
  saved.record({"break-lock", 1, 1, MeterUnit::count, "#v1.one"});
  saved.record({"break-lock", 3, 1, MeterUnit::count, "#v1.three"});
  const SavedSession read = read_saved_session(write_saved_session(saved)).value();
  CHECK(read.done == saved.done);
  REQUIRE(read.solved.size() == 1);
  CHECK(read.solution_of("break-lock")->link == "#v1.one");
}

}  // namespace netsplit::ui::challenge_screen_test
