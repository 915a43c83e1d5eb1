// What a check says where something is out of reach for ever: a node that stays down, a link that
// stays cut.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/search/check/run_check.h"
#include "tests/core/scenario_faults.h"

namespace netsplit::test::doomed_states_test {

namespace {

check::CheckedProperty checked(const Setup& setup, std::string_view property) {
  check::CheckOptions options;
  options.faults = check::faults_of(setup);
  options.widening = true;
  options.limits.states_max = 20'000;
  options.limits.stop_at_violation = false;
  const auto report = check::check_world(*find_protocol(setup.protocol)->checked, setup, options);
  REQUIRE(report.ok());
  for (const check::CheckedProperty& one : report.value().properties) {
    if (one.name == property) return one;
  }
  FAIL("no such property: " << property);
  return {};
}

Setup setup_of(std::string_view id) {
  const auto& all = library();
  const auto at =
      std::find_if(all.begin(), all.end(), [&](const Scenario& one) { return one.id == id; });
  REQUIRE(at != all.end());
  return at->setup;
}

}  // namespace

TEST_CASE("doomed: a lock is held for ever once its coordinator is down for good") {
  const Setup setup = setup_of("2pc-blocking");
  const check::CheckedProperty found = checked(setup, "locks_released");
  REQUIRE(found.way.has_value());
  CHECK(found.standing == PropertyStatus::violated);
  CHECK(found.way->kind == check::WayKind::shortened);
  // Asked, begun, one vote asked for, and down: with less, something could still release it.
  CHECK(found.way->steps.size() == 4);
  CHECK(found.way->steps.back() == "coordinator crashes");
  CHECK(found.way->afterwards.english().find("\"coordinator\" as permanent") != std::string::npos);
}

TEST_CASE("doomed: a coordinator that the script restarts can still decide") {
  Setup setup = setup_of("2pc-blocking");
  const auto crash = std::find_if(setup.script.begin(), setup.script.end(),
                                  [](const Input& input) { return input.action == Action::crash; });
  REQUIRE(crash != setup.script.end());
  Input restart = *crash;
  restart.action = Action::restart;
  restart.at_us += seconds(1);
  setup.script.push_back(restart);
  setup.until_us = seconds(6);
  const check::CheckedProperty found = checked(setup, "locks_released");
  CHECK(found.standing != PropertyStatus::violated);
}

TEST_CASE("doomed: a coordinator behind a cut that nobody heals is as good as down") {
  Setup setup = setup_of("2pc-blocking");
  for (Input& input : setup.script) {
    if (input.action == Action::crash) input.action = Action::isolate;
  }
  const check::CheckedProperty found = checked(setup, "locks_released");
  REQUIRE(found.way.has_value());
  CHECK(found.way->kind == check::WayKind::shortened);
  CHECK(found.way->steps.back() == "the connection between coordinator and all other nodes is cut");
  Input heal;
  heal.action = Action::heal;
  heal.at_us = seconds(2);
  setup.script.push_back(heal);
  setup.until_us = seconds(6);
  CHECK(checked(setup, "locks_released").standing != PropertyStatus::violated);
}

}  // namespace netsplit::test::doomed_states_test
