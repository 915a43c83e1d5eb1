// The library, explored a little: what a check says of a scenario can be shown.
#include <doctest/doctest.h>

#include "core/library/library.h"
#include "core/report/check_report.h"
#include "core/report/run_report.h"
#include "core/scenario/registry.h"
#include "core/search/check/model/world_model.h"

namespace netsplit::test::check_test {

TEST_CASE(
    "check: what is found in any scenario of the library is a scenario that ends as it says") {
  int found = 0;
  for (const Scenario& scenario : library()) {
    INFO(scenario.id);
    check::CheckOptions options;
    options.faults = {1, 1, 1};
    options.limits.states_max = 20'000;
    options.limits.stop_at_violation = false;
    const auto report = explore_setup(scenario.setup, options);
    std::int32_t nodes = 0;
    for (const NodeGroup& group : scenario.setup.nodes) nodes += group.count;
    if (nodes > check::checked_nodes_max) {
      REQUIRE_FALSE(report.ok());
      CHECK(report.error().find("the model checker supports at most") != std::string::npos);
      continue;
    }
    REQUIRE_MESSAGE(report.ok(), report.error());
    for (const check::CheckedProperty& property : report.value().properties) {
      if (!property.way) continue;
      ++found;
      const Scenario shown = scenario_of(scenario, property);
      const auto again = parse_scenario(write_scenario(shown), "shown.json");
      REQUIRE_MESSAGE(again.ok(), again.error());
      const auto run = run_headless(again.value());
      REQUIRE_MESSAGE(run.ok(), run.error());
      CHECK(verdict_on(run.value().properties) == RunVerdict::as_expected);
      CHECK(expected_of(shown, property.name) == property.standing);
    }
  }
  CHECK(found > 0);
}

TEST_CASE("check: what a scenario's own run violates is found at once, and shown by a short run") {
  int through_model = 0;
  for (const Scenario& scenario : library()) {
    INFO(scenario.id);
    check::CheckOptions options;
    options.widening = true;
    options.limits.states_max = 1;
    options.expected_violations = expected_violations(scenario);
    std::int32_t nodes = 0;
    for (const NodeGroup& group : scenario.setup.nodes) nodes += group.count;
    if (nodes > check::checked_nodes_max) continue;
    const auto report = explore_setup(scenario.setup, options);
    REQUIRE_MESSAGE(report.ok(), report.error());
    for (const check::CheckedProperty& property : report.value().properties) {
      if (expected_of(scenario, property.name) != PropertyStatus::violated ||
          property.kind == PropertyKind::sometimes)
        continue;
      INFO(property.name);
      CHECK(property.standing == PropertyStatus::violated);
      REQUIRE(property.way.has_value());
      through_model += property.way->kind == check::WayKind::own_run ? 0 : 1;
      const auto run = run_headless(scenario_of(scenario, property));
      REQUIRE_MESSAGE(run.ok(), run.error());
      CHECK(verdict_on(run.value().properties) == RunVerdict::as_expected);
    }
  }
  CHECK(through_model > 20);
}

TEST_CASE("check: of a long run the eight steps are left that two leaders in one term take") {
  const Scenario& scenario = *find_scenario("raft-vote-twice");
  check::CheckOptions options;
  options.widening = true;
  options.limits.states_max = 1;
  const auto report = explore_setup(scenario.setup, options);
  REQUIRE_MESSAGE(report.ok(), report.error());
  for (const check::CheckedProperty& property : report.value().properties) {
    if (property.name != "election_safety") continue;
    REQUIRE(property.way.has_value());
    CHECK(property.way->kind == check::WayKind::shortened);
    // Each is asked to campaign, and its request for a vote and the vote arrive: six; between them
    // the voter crashes and restarts.
    CHECK(property.way->steps.size() == 8);
  }
}

TEST_CASE("check: a violation is as expected only where the scenario says so") {
  Scenario scenario;
  scenario.expect = {{"known", PropertyStatus::violated}, {"sound", PropertyStatus::holds}};
  CHECK(expected_violations(scenario) == std::vector<std::string>{"known"});
  check::CheckedProperty property;
  property.standing = PropertyStatus::violated;
  for (const char* name : {"sound", "unnamed"}) {
    property.name = name;
    CHECK_FALSE(is_as_expected(scenario, property));
  }
  property.name = "known";
  CHECK(is_as_expected(scenario, property));
  property.standing = PropertyStatus::holds;
  CHECK(is_as_expected(scenario, property));
  property.name = "sound";
  property.standing = PropertyStatus::open;
  CHECK(is_as_expected(scenario, property));
}

}  // namespace netsplit::test::check_test
