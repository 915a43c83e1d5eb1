// What every playground promises, and the trace hashes that its share links rely on.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "core/base/hash.h"
#include "core/library/challenge/from_run.h"
#include "core/library/library.h"
#include "core/report/run_report.h"
#include "core/run/generator_switch.h"
#include "tests/scenarios/live_playgrounds.h"

namespace netsplit::test::playgrounds_test {

TEST_CASE("playgrounds: each has a few controls and suggestions, traffic and no scheduled fault") {
  CHECK(library_errors(Collection::playgrounds).empty());
  CHECK(live_playgrounds().size() >= 12);
  for (const Scenario& scenario : live_playgrounds()) {
    CAPTURE(scenario.id);
    REQUIRE(scenario.playground);
    CHECK(*find_scenario(scenario.id) == scenario);
    CHECK(scenario.playground->knobs.size() >= 2);
    CHECK(scenario.playground->knobs.size() <= 4);
    CHECK(scenario.playground->suggestions.size() >= 2);
    CHECK(scenario.playground->suggestions.size() <= 3);
    REQUIRE(scenario.setup.script.size() == 1);
    CHECK(scenario.setup.script[0].action == Action::traffic);
    CHECK(parse_scenario(write_scenario(scenario), "").value() == scenario);
  }
}

TEST_CASE("playgrounds: left alone for ten minutes, no request fails and no claim is violated") {
  for (Scenario scenario : live_playgrounds()) {
    CAPTURE(scenario.id);
    scenario.setup.until_us = minutes(10);
    const auto run = run_headless(scenario);
    REQUIRE(run.ok());
    CHECK(verdict_on(run.value().properties) == RunVerdict::as_expected);
    CHECK(run.value().session->now_us() > minutes(9));
    const auto history = run.value().session->history();
    CHECK(std::all_of(history.begin(), history.end(), [](const OperationRecord& operation) {
      return operation.outcome == Outcome::ok;
    }));
  }
}

// A changed hash breaks the share links that were made from that playground.
TEST_CASE("playgrounds: the trace hashes with traffic and chaos are the same in every build") {
  const std::map<std::string, std::string> golden{
      {"play-cp", "202e49934b6e56ef"},
      {"play-idempotency", "ca8a9142a79d9c41"},
      {"play-2pc", "95bbd2e7a58d8191"},
      {"play-fencing", "30558e0fdedd5f1b"},
      {"play-clocks", "9d4a8fe8724c0097"},
      {"play-network", "8e2b9ffd0393f443"},
      {"play-ap", "4818c2e836580069"},
      {"play-saga", "5156c50ae184809f"},
      {"play-logical-clocks", "0db771d414d636cb"},
      {"play-raft", "96f549bc866c35e9"},
      {"play-quorums", "c53b98114c3c39ba"},
      {"play-gossip", "fb07916194efff66"},
      {"play-log", "a52de200c558fa9f"},
  };
  CHECK(golden.size() == live_playgrounds().size());
  for (Scenario scenario : live_playgrounds()) {
    scenario.setup.until_us = minutes(3);
    scenario.setup.script.push_back(switch_input(Action::chaos, {8, minutes(1)}));
    scenario.setup.script.back().at_us = seconds(20);
    const std::string hash = format_hash(run_headless(scenario).value().session->trace_hash());
    const bool is_golden = golden.contains(scenario.id) && golden.at(scenario.id) == hash;
    CHECK_MESSAGE(is_golden, "{\"", scenario.id, "\", \"", hash, "\"},");
  }
}

TEST_CASE("playgrounds: a broken run becomes a challenge that has requests and no switches") {
  Scenario played = *find_scenario("play-idempotency");
  played.setup.until_us = seconds(15);
  played.setup.script.push_back(played.playground->suggestions[0].then[0]);
  played.setup.script.back().at_us = seconds(1);
  const auto made = challenge::challenge_from_run(played, ChallengeKind::break_it, "", "");
  REQUIRE_MESSAGE(made.ok(), made.error());
  CHECK_FALSE(has_switch(made.value().setup));
  CHECK(made.value().setup.script.size() >= 4);
  CHECK(made.value().challenge->solution.has_value());
}

TEST_CASE("playgrounds: a wrong control, suggestion, goal or remedy is refused with its place") {
  for (const auto& [playground, place] : {
           std::pair{R"({"controls": [{"name": "laese"}]})", "controls[0].name"},
           {R"({"controls": [{"name": "lease", "values": ["long"]}]})", "controls[0].values[0]"},
           {R"({"suggestions": [{"title": "Nothing"}]})", "suggestions[0]"},
           {R"({"suggestions": [{"title": "A", "strike": "crash"}]})", "suggestions[0]"},
           {R"({"suggestions": [{"title": "A", "then": [{"crash": "carol"}]}]})", "then[0].crash"},
           {R"({"goals": [{"title": "A", "confirmation": "B"}]})", "goals[0]"},
           {R"({"goals": [{"title": "A", "confirmation": "B", "status": "prevented"}]})",
            "goals[0].status"},
           {R"({"goals": [{"title": "A", "confirmation": "B", "after": ["1s"]}]})", "after[0]"},
           {R"({"goals": [{"title": "A", "confirmation": "B", "unless": []}]})", "goals[0].unless"},
           {R"({"remedy": {"name": "A"}})", "remedy"},
           {R"({"remedy": {"name": "A", "with": {"fenzing": "token"}}})", "remedy.with.fenzing"},
           {R"({"storyline": {"moments": [{"at": "0", "text": "A"}]}})", "storyline.moments"},
           {R"({"storyline": {"moments": [{"at": "2s", "text": "A"}, {"at": "1s", "text": "B"}]}})",
            "moments[1].at"},
           {R"({"storyline": {"moments": [{"at": "0", "text": "A", "compare": true}]}})",
            "moments[0]"},
       }) {
    const Result<Scenario> scenario =
        parse_scenario(std::string(R"({"netsplit": 2, "protocol": "lease_lock", "until": "9s",
            "nodes": [{"name": "alice", "role": "client"}], "playground": )") +
                           playground + "}",
                       "mine.json");
    REQUIRE_FALSE(scenario.ok());
    CHECK_MESSAGE(scenario.error().find(place) != std::string::npos, scenario.error());
  }
}

}  // namespace netsplit::test::playgrounds_test
