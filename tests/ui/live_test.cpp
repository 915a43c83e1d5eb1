// Live runs in the window: the first screen, the playgrounds, Traffic and Chaos.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/script/embedded_texts.h"
#include "core/script/engine/script_protocols.h"
#include "tests/ui/harness.h"
#include "ui/workspace/saved_session.h"

namespace netsplit::ui::live_test {
namespace {

using nlohmann::json;

void play_for(Harness& window, int duration_s) { window.frames(duration_s * 10, 0.1); }

// Whether the condition comes to hold within this many seconds of playback.
template <class Condition>
bool within(Harness& window, int duration_s, Condition condition) {
  for (int second = 0; second <= duration_s; ++second) {
    if (condition(window.seen())) return true;
    play_for(window, 1);
  }
  return false;
}

bool mentions(const json& lines, std::string_view words) {
  return std::any_of(lines.begin(), lines.end(),
                     [&](const json& line) { return line.get<std::string>().contains(words); });
}

bool is_at_violation(const json& state) { return state["live"]["at_violation"] == true; }

std::int64_t time_of(const Harness& window) { return window.seen()["time_us"].get<std::int64_t>(); }

void open(Harness& window, std::string_view id) {
  REQUIRE(window.app->open_scenario(id).ok());
  window.frames(3);
}

}  // namespace

TEST_CASE("first screen: playing with it does not replace the saved work") {
  std::string kept;
  Harness window(1366, 768,
                 [&](Host& host) { host.keep = [&](const std::string& text) { kept = text; }; });
  open(window, "lock-fenced");
  window.app->command("crash_node:bob");
  window.app->start();
  window.frames(3);
  REQUIRE(window.press("suggestion.0"));
  play_for(window, 3);
  window.app->keep();
  const std::string work = read_saved_session(kept).value().work;
  open(window, "2pc-commit");
  REQUIRE(window.app->open_link(work).ok());
  window.frames(3);
  CHECK(window.seen()["scenario"]["id"] == "lock-fenced");
  CHECK(window.node("bob")["condition"] == "down");
}

TEST_CASE("reduced motion: the first screen, a playground and free play wait for Play") {
  Harness window(1366, 768, false, true);
  window.app->start();
  window.frames(3);
  CHECK(window.seen()["home"]["playing"] == false);
  for (const char* command : {"open:play-raft", "free_play:paxos"}) {
    window.app->command(command);
    play_for(window, 2);
    CHECK(window.seen()["playing"] == false);
    CHECK_FALSE(window.app->animating());
  }
}

TEST_CASE("playgrounds: the first suggestion has its effect whenever it is pressed") {
  const auto check = [](const char* id, int duration_s, auto condition) {
    Harness window(1366, 768);
    for (int delay = 0; delay < 8; ++delay) {
      CAPTURE(std::string(id));
      CAPTURE(delay);
      open(window, id);
      window.frames(delay * 7, 0.1);
      REQUIRE(window.press("suggestion.0"));
      CHECK(within(window, duration_s, condition));
    }
  };
  const auto feed_says = [](const char* words) {
    return [words](const json& state) { return mentions(state["live"]["feed"], words); };
  };
  check("play-network", 9, is_at_violation);
  check("play-cp", 8, feed_says("ada: "));
  check("play-ap", 14, is_at_violation);
  check("play-idempotency", 9, is_at_violation);
  check("play-2pc", 9, feed_says("to in doubt"));
  check("play-saga", 11, feed_says("fails"));
  check("play-fencing", 14, is_at_violation);
  check("play-clocks", 7, is_at_violation);
  check("play-log", 9, is_at_violation);
}

TEST_CASE("playgrounds: every suggestion does something that the feed reports") {
  Harness window(1366, 768);
  for (const Scenario& scenario : playgrounds()) {
    for (std::size_t i = 0; i < scenario.playground->suggestions.size(); ++i) {
      CAPTURE(scenario.playground->suggestions[i].title);
      open(window, scenario.id);
      const json before = window.seen()["live"]["feed"];
      REQUIRE(window.press("suggestion." + std::to_string(i)));
      CHECK(within(window, 8, [&](const json& state) { return state["live"]["feed"] != before; }));
    }
  }
}

TEST_CASE("playgrounds: a violation pauses the run, which can be rewound or continued") {
  Harness window(1366, 768);
  open(window, "play-idempotency");
  const std::int64_t fault_us = time_of(window);
  REQUIRE(window.press("suggestion.0"));
  REQUIRE(within(window, 10, is_at_violation));
  window.app->command("lab");
  const std::int64_t violation_us = time_of(window);
  play_for(window, 2);
  CHECK(time_of(window) == violation_us);

  REQUIRE(window.press("status.rewind"));
  CHECK(time_of(window) < fault_us);
  REQUIRE(window.press("play"));
  REQUIRE(within(window, 12, is_at_violation));
  CHECK(time_of(window) == violation_us);

  REQUIRE(window.press("status.continue"));
  play_for(window, 5);
  CHECK(time_of(window) > violation_us + 4'000'000);
}

TEST_CASE("playgrounds: switching fencing on keeps the pause and stops the stale write") {
  Harness window(1366, 768);
  open(window, "play-fencing");
  REQUIRE(window.press("suggestion.0"));
  REQUIRE(within(window, 14, is_at_violation));
  const std::int64_t violation_us = time_of(window);
  REQUIRE(window.press("set.fencing"));
  play_for(window, 1);
  CHECK(window.seen()["playing"] == true);
  CHECK(time_of(window) < violation_us);  // the visitor sees the pause again
  play_for(window, 10);
  const json state = window.seen();
  CHECK(state["playground"]["status"] == "prevented");
  CHECK(time_of(window) >= violation_us);
  CHECK(mentions(state["live"]["feed"], "is paused"));
  CHECK(Harness::named(state["properties"], "no_stale_write")["standing"] != "violated");
  CHECK(state["branches"].size() == 1);
  window.app->command("undo");
  play_for(window, 10);
  CHECK(Harness::named(window.seen()["properties"], "no_stale_write")["standing"] == "violated");
}

TEST_CASE("playgrounds: a link to half an hour with chaos is short and opens the same run") {
  Harness window(1366, 768);
  open(window, "play-raft");
  REQUIRE(window.press("chaos"));
  window.app->command("pause");
  window.app->command("seek:1800000000");
  while (window.app->seeking()) window.frames();
  window.frames();
  const json shared = window.seen();
  CHECK(mentions(shared["live"]["feed"], "Chaos: "));
  const std::string link = window.app->workspace().share_link().value();
  CHECK(link.size() < 500);

  open(window, "lock-fenced");
  REQUIRE(window.app->open_link(link).ok());
  while (window.app->seeking()) window.frames();
  window.frames();
  CHECK(window.seen()["step"] == shared["step"]);
  CHECK(window.seen()["live"]["feed"] == shared["live"]["feed"]);
  window.app->command("play");
  play_for(window, 90);
  CHECK(time_of(window) > 1'880'000'000);
}

TEST_CASE("playgrounds: a timed fault ends in a link and in a branch, and is undone as a whole") {
  Harness window(1366, 768);
  const auto condition_at = [&](std::int64_t time_us) {
    window.app->command("seek", std::to_string(time_us));
    do window.frames();
    while (window.app->seeking());
    return window.node("s3")["condition"];
  };
  open(window, "play-cp");
  window.app->command("pause");
  condition_at(60'000'000);
  window.app->command("suggestion:2");  // s2 and s3 crash for 10 s
  window.app->command("pause");
  const std::string link = window.app->workspace().share_link().value();
  CHECK(condition_at(69'000'000) == "down");
  CHECK(condition_at(71'000'000) == "up");
  window.app->command("undo");
  CHECK(condition_at(65'000'000) == "up");

  REQUIRE(window.app->open_link(link).ok());
  window.frames(3);
  CHECK(condition_at(65'000'000) == "down");
  window.app->command("pause_node:ada");
  CHECK(condition_at(71'000'000) == "up");
  // A branch that begins before the fault has no restart that would end the user's own crash.
  condition_at(50'000'000);
  window.app->command("crash_node:s3");
  CHECK(condition_at(90'000'000) == "down");
}

TEST_CASE("playgrounds: quorums of one read a stale value in a partition") {
  Harness window(1366, 768);
  open(window, "play-quorums");
  window.app->command("parameter:read_quorum=1");
  window.app->command("parameter:write_quorum=1");
  window.frames(3);
  REQUIRE(window.press("suggestion.0"));
  CHECK(within(window, 14, is_at_violation));
}

TEST_CASE("feed: a change of state stays in the feed while its fault lasts") {
  Harness window(1366, 768);
  open(window, "play-raft");
  for (const char* node : {"s2", "s3", "s4"}) window.app->command("crash_node", node);
  play_for(window, 100);
  CHECK(mentions(window.seen()["live"]["feed"], "s1 goes from follower to candidate"));
}

TEST_CASE("feed: a line leads to its moment") {
  Harness window(1366, 768);
  open(window, "play-gossip");
  window.app->command("lab");
  window.app->command("crash_node:n4");
  const std::int64_t crash_us = time_of(window);
  play_for(window, 5);
  REQUIRE(window.press("feed.0"));
  CHECK(std::abs(time_of(window) - crash_us) < 100'000);
}

TEST_CASE("free play: every protocol is active, and nothing goes wrong by itself") {
  Harness window(1366, 768);
  for (const ProtocolEntry& protocol : protocols()) {
    CAPTURE(protocol.info->name);
    window.app->command("free_play", protocol.info->name);
    play_for(window, 30);
    const json before = window.seen();
    play_for(window, 30);
    const json after = window.seen();
    CHECK_MESSAGE(after["playing"] == true, after["live"]["feed"].dump());
    // Single-decree Paxos has nothing left to send once its value is chosen.
    const int steps_min = protocol.info->name == "paxos" ? 10 : 25;
    CHECK(after["step"].get<int>() >= before["step"].get<int>() + steps_min);
    CHECK_MESSAGE(!mentions(after["live"]["feed"], "fails"), after["live"]["feed"].dump());
    CHECK_MESSAGE(!mentions(after["live"]["feed"], "unknown"), after["live"]["feed"].dump());
  }
}

TEST_CASE("switches: Traffic and Chaos work in an experiment, past its end") {
  Harness window(1366, 768);
  open(window, "2pc-commit");
  const auto end_us = find_scenario("2pc-commit")->setup.until_us;
  REQUIRE(window.press("traffic"));
  REQUIRE(window.press("chaos"));
  window.app->command("seek", std::to_string(end_us * 20));
  while (window.app->seeking()) window.frames();
  window.frames();
  CHECK(time_of(window) >= end_us * 20);
  CHECK(window.seen()["operations"].size() > 5);
  CHECK(mentions(window.seen()["live"]["feed"], "Chaos: "));
}

TEST_CASE("switches: Traffic and Chaos break a user's script that counts a retry twice") {
  script::run_scripts();
  Harness window(1366, 768);
  REQUIRE(window.app
              ->open_file(R"(
    export class Client {
      static requests = { like: {} };
      disk = { sent: 0 };
      waiting = false;
      like(ctx) {
        if (this.waiting) return;
        this.disk.sent += 1;
        this.waiting = true;
        this.retry(ctx);
      }
      retry(ctx) {
        if (!this.waiting) return;
        ctx.send(ctx.first(Counter), "Add", {});
        ctx.after("1s", "retry");
      }
      Added() { this.waiting = false; }
    }
    export class Counter {
      disk = { likes: 0 };
      Add(ctx, from) { this.disk.likes += 1; ctx.send(from, "Added", {}); }
    }
    export const always = {
      counted_once(world) {
        const { likes } = world.first(Counter).disk;
        if (likes > world.first(Client).disk.sent) return "A like counts twice.";
      },
    };
    export const scenario = {
      nodes: { ada: Client, counter: Counter },
      script: [{ at: "1s", request: "like", node: "ada" }],
    };)",
                          "likes.js")
              .ok());
  window.app->command("design:run");
  window.frames(3);
  REQUIRE(window.press("traffic"));
  play_for(window, 30);
  CHECK(window.seen()["playing"] == true);
  CHECK(window.seen()["step"].get<int>() > 40);
  REQUIRE(window.press("chaos"));
  CHECK(within(window, 300, is_at_violation));
}

TEST_CASE("switches: the starter protocol under Traffic is violated only by a lost response") {
  script::run_scripts();
  Harness window(1366, 768);
  std::string source(script::starter_text());
  const std::size_t fault = source.find("{ at: \"500ms\", drop");
  source.erase(fault, source.find('\n', fault) - fault);
  REQUIRE(window.app->change_code(source, CodeChange::begun).ok());
  window.app->command("design:run");
  window.frames(3);
  const json place = Harness::named(window.seen()["controls"], "traffic");
  REQUIRE(window.press("traffic"));
  CHECK(Harness::named(window.seen()["controls"], "traffic") == place);
  CHECK_FALSE(within(window, 30, is_at_violation));
  REQUIRE(window.app->change_code(source + "// a comment\n", CodeChange::typed).ok());
  window.frames(3);
  CHECK(window.seen()["playing"] == true);
  REQUIRE(window.press("chaos"));
  CHECK(within(window, 300, is_at_violation));
}

TEST_CASE("phone: a second tap resumes a paused node, however full its inbox is") {
  Harness window(390, 844, false, false, {}, true);
  for (const char* name : {"s1", "s2", "s3", "s4", "s5"}) {
    open(window, "play-raft");
    window.app->command("select_tool:pause");
    window.frames(2);
    for (const char* condition : {"paused", "up"}) {
      window.click(window.node(name)["x"], window.node(name)["y"]);
      CHECK_MESSAGE(window.node(name)["condition"] == condition, std::string(name));
      play_for(window, 6);
    }
  }
}

TEST_CASE("lab: the network and its data get half of a laptop's window, beside the controls") {
  Harness window(1366, 768);
  for (const char* id : {"play-raft", "lock-fenced", "2pc-blocking"}) {
    open(window, id);
    window.app->command("lab");
    window.frames(2);
    const json controls = window.seen()["controls"];
    const json below = Harness::named(controls, "split time");
    const double height = below["y"].get<double>() + below["h"].get<double>() / 2 - 48;
    CHECK(below["w"].get<double>() * height >= 1366 * 768 / 2);
    CHECK_FALSE(Harness::named(controls, "traffic").is_null());
  }
  open(window, "lock-fenced");
  CHECK(Harness::named(window.seen()["controls"], "set.fencing")["y"].get<double>() < 768 - 32);
}

TEST_CASE("lab: the three outcomes of two-phase commit look different on a shard") {
  Harness window(1366, 768);
  const auto state_at_end = [&](const char* id) {
    open(window, id);
    window.app->command("end");
    window.frames(3);
    return window.node("orders")["card"].get<std::string>();
  };
  CHECK(state_at_end("2pc-commit") == "Order 1 committed; Unlocked");
  CHECK(state_at_end("2pc-abort") == "Order 1 aborted; Unlocked");
  CHECK(state_at_end("2pc-blocking").find("In doubt") != std::string::npos);
}

TEST_CASE("compare: a share link and a picture keep the comparison") {
  Harness window(1366, 768);
  open(window, "lock-gc-pause");
  window.app->command("compare", "fencing=token");
  window.frames(3);
  CHECK(window.app->picture().find("fencing = token") != std::string::npos);
  const std::string link = window.app->workspace().share_link().value();
  open(window, "2pc-commit");
  REQUIRE(window.app->open_link(link).ok());
  window.frames(3);
  CHECK(window.seen()["compare"]["runs"][1] == "fencing = token");
}

}  // namespace netsplit::ui::live_test
