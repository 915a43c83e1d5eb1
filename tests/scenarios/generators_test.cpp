// Traffic and Chaos: what they generate, and that a run with them stays deterministic.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/library/share_link.h"
#include "core/report/run_report.h"
#include "core/run/generator_switch.h"
#include "core/run/timeline.h"
#include "core/scenario/listed_run.h"
#include "core/scenario/registry.h"

namespace netsplit::test::generators_test {
namespace {

Result<Scenario> parse_register(const std::string& schedule, const std::string& more = "") {
  return parse_scenario(R"({"netsplit": 2, "protocol": "quorum_register", "until": "130s",
      "nodes": [{"name": "s", "role": "replica", "count": 3},
                {"name": "c", "role": "client", "count": 2}], "script": [)" +
                            schedule + "]" + more + "}",
                        "live.json");
}

Scenario register_with(const std::string& schedule, const std::string& more = "") {
  const Result<Scenario> scenario = parse_register(schedule, more);
  REQUIRE_MESSAGE(scenario.ok(), scenario.error());
  return scenario.value();
}

std::vector<Input> generated_by(Scenario scenario) {
  REQUIRE(list_generated_inputs(scenario).ok());
  return scenario.setup.script;
}

std::vector<OperationRecord> history_of(const Scenario& scenario) {
  return run_headless(scenario).value().session->history();
}

const std::string traffic_and_chaos =
    R"({"at": 0, "traffic": "2/s"}, {"at": 0, "chaos": "12/min"})";

}  // namespace

TEST_CASE("traffic: requests come at the rate, with distinct values, and stop before the end") {
  const std::vector<Input> requests = generated_by(register_with(R"({"at": 0, "traffic": "2/s"})"));
  CHECK(requests.size() >= 190);
  CHECK(requests.size() <= 210);
  CHECK(requests.back().at_us <= seconds(100));
  std::multiset<std::string> values;
  for (const Input& request : requests) {
    for (const auto& [name, value] : request.arguments) {
      if (name == "value") values.insert(value);
    }
  }
  CHECK(values.size() > 50);
  CHECK(std::set(values.begin(), values.end()).size() == values.size());
}

TEST_CASE("traffic: a later switch changes the rate, and \"off\" ends it") {
  const std::vector<Input> requests = generated_by(register_with(
      R"({"at": 0, "traffic": "1/s"}, {"at": "20s", "traffic": "10/s"},
         {"at": "40s", "traffic": "off"})"));
  const auto early = std::count_if(requests.begin(), requests.end(),
                                   [](const Input& input) { return input.at_us < seconds(20); });
  CHECK(early == doctest::Approx(20).epsilon(0.15));
  CHECK(std::ssize(requests) - early == doctest::Approx(200).epsilon(0.15));
  CHECK(requests.back().at_us <= seconds(40));
}

TEST_CASE("traffic: a client that is down or waiting gets no request") {
  const Scenario scenario = register_with(
      R"({"at": 0, "traffic": "50/s"}, {"at": "1s", "crash": "c1"}, {"at": "1s", "isolate": "c2"},
         {"at": "9s", "traffic": "off"})");
  Time free_from_us = 0;
  for (const OperationRecord& operation : history_of(scenario)) {
    if (operation.client == NodeId{3}) {
      CHECK(operation.invoked_us <= seconds(1));
    } else {
      CHECK(operation.invoked_us >= free_from_us);
      free_from_us = operation.completed_us;
    }
  }
  CHECK(free_from_us > seconds(1));
}

TEST_CASE("chaos: each fault ends before the next begins, and the last before the run settles") {
  std::set<Action> kinds;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    Scenario scenario = register_with(R"({"at": 0, "chaos": "30/min"})");
    scenario.setup.seed = seed;
    int in_effect = 0;
    for (const Input& input : generated_by(scenario)) {
      const std::set<Action> begins{Action::crash, Action::pause, Action::partition,
                                    Action::isolate, Action::cut};
      const std::set<Action> ends{Action::restart, Action::resume, Action::heal};
      in_effect +=
          static_cast<int>(begins.count(input.action)) - static_cast<int>(ends.count(input.action));
      REQUIRE(in_effect >= 0);
      REQUIRE(in_effect <= 1);
      CHECK(input.at_us <= seconds(100));
      kinds.insert(input.action);
    }
    CHECK(in_effect == 0);
  }
  for (const Action action : {Action::crash, Action::pause, Action::partition, Action::clock_step})
    CHECK(kinds.contains(action));
  CHECK_FALSE(kinds.contains(Action::wipe));
}

TEST_CASE("chaos: only the faults of the scenario's fault model are injected") {
  const std::vector<Input> faults =
      generated_by(register_with(R"({"at": 0, "chaos": "30/min"})",
                                 R"(, "fault_model": {"crash": {"nodes": ["s1", "s2"],
           "max_count": 5, "max_duration": "300ms"}})"));
  REQUIRE(faults.size() == 10);
  for (std::size_t i = 0; i < faults.size(); i += 2) {
    CHECK(faults[i].action == Action::crash);
    CHECK(faults[i].groups.at(0).at(0).value < 2);
    CHECK(faults[i + 1].action == Action::restart);
    CHECK(faults[i + 1].at_us - faults[i].at_us <= milliseconds(300));
  }
}

TEST_CASE("chaos: a delay leaves room for the link's latency") {
  const auto delays = [](const std::string& bound) {
    return generated_by(register_with(R"({"at": 0, "chaos": "30/min"})",
                                      R"(, "network": {"latency": "50ms"},
           "fault_model": {"reorder": {"max_duration": ")" +
                                          bound + R"("}})"));
  };
  CHECK(delays("80ms").at(0).duration_us == milliseconds(30));
  CHECK(delays("40ms").empty());
}

TEST_CASE("generators: the listed inputs give the clients the same history as the switches") {
  const Scenario scenario = register_with(traffic_and_chaos);
  Scenario listed = scenario;
  REQUIRE(list_generated_inputs(listed).ok());
  CHECK_FALSE(has_switch(listed.setup));
  const auto outcomes = [](const Scenario& one) {
    std::vector<std::pair<Time, std::int64_t>> all;
    for (const OperationRecord& operation : history_of(one))
      all.emplace_back(operation.completed_us, operation.result);
    return all;
  };
  CHECK(outcomes(scenario).size() > 100);
  CHECK(outcomes(listed) == outcomes(scenario));
}

TEST_CASE("generators: switches survive a file and a share link") {
  const Scenario scenario = register_with(
      R"({"at": 0, "traffic": "3/min", "requests": [{"request": "write_value", "node": "c1",
          "weight": 3, "arguments": {"value": {"count_from": 7}}}, {"request": "read_value"}]},
         {"at": "1s", "chaos": "1/s", "fault_model": {"pause": true}},
         {"at": "2s", "chaos": "off"})");
  CHECK(parse_scenario(write_scenario(scenario), "").value() == scenario);
  ShareLink link;
  link.scenario = scenario;
  CHECK(decode_share_link(encode_share_link(link).value()).value().scenario == scenario);
}

TEST_CASE("generators: a wrong switch is refused with its place") {
  for (const auto& [line, place] : {
           std::pair{R"({"at": 0, "traffic": "often"})", "script[0].traffic"},
           {R"({"at": 0, "traffic": "1/s", "requests": []})", "script[0].requests"},
           {R"({"at": 0, "traffic": "1/s", "requests": [{"request": "wirte"}]})", "requests[0]"},
           {R"({"at": 0, "traffic": "1/s", "requests": [{"request": "read_value", "node": "s"}]})",
            "requests[0].node"},
           {R"({"at": 0, "chaos": "1/s", "fault_model": {"flood": true}})", "fault_model"},
       }) {
    const Result<Scenario> scenario = parse_register(line);
    REQUIRE_FALSE(scenario.ok());
    CHECK_MESSAGE(scenario.error().find(place) != std::string::npos, scenario.error());
  }
}

TEST_CASE("open end: the run goes on past its end, and its setup replays what was played") {
  Timeline live = Timeline::open(register_with(traffic_and_chaos).setup, make_session,
                                 {.open_end = OpenEnd::always})
                      .value();
  REQUIRE(live.seek_time(minutes(10)));
  CHECK(live.session().history().back().invoked_us > minutes(10) - seconds(10));
  const std::uint64_t hash = live.session().trace_hash();
  const std::uint64_t steps = live.cursor_step();

  const auto replay = make_session(live.setup()).value();
  Trace trace;
  while (replay->steps() < steps) REQUIRE(replay->step(&trace));
  CHECK(replay->trace_hash() == hash);

  // Keyframes from before the end moved lead to the same state.
  live.seek_time(seconds(50));
  live.seek_step(steps);
  CHECK(live.session().trace_hash() == hash);
  CHECK_FALSE(live.divergence());
}

TEST_CASE("open end: switching traffic on by hand removes the end, on that branch only") {
  Timeline timeline = Timeline::open(register_with("").setup, make_session).value();
  timeline.seek_time(seconds(5));
  CHECK_FALSE(timeline.is_open_ended());
  REQUIRE(timeline.push(switch_input(Action::traffic, {1, seconds(1)})).ok());
  CHECK(timeline.is_open_ended());
  REQUIRE(timeline.seek_time(minutes(5)));
  CHECK(timeline.session().history().size() > 250);

  timeline.seek_time(seconds(2));
  REQUIRE(timeline.push(on_nodes(Action::crash, 0, {NodeId{0}})).ok());
  CHECK(timeline.branches().size() == 2);
  CHECK_FALSE(timeline.is_open_ended());
}

}  // namespace netsplit::test::generators_test
