// Whether a way that a check finds could happen with the scenario's own latencies and timers.
#include <doctest/doctest.h>

#include "core/library/library.h"
#include "core/report/check_report.h"
#include "core/scenario/registry.h"

namespace netsplit::test::way_timing_test {
namespace {

// What the shortest way to violate the property takes that the scenario's times do not give.
std::string timing_of(const Setup& setup, std::string_view property) {
  check::CheckOptions options;
  options.expected_violations = {"one_believer"};
  const auto report = explore_setup(setup, options);
  REQUIRE_MESSAGE(report.ok(), report.error());
  for (const check::CheckedProperty& one : report.value().properties) {
    if (one.name != property) continue;
    REQUIRE(one.way.has_value());
    CHECK(one.way->kind == check::WayKind::shortest);
    return one.way->unusual_delay.value_or(Phrase()).english();
  }
  FAIL("no such property");
  return {};
}

Setup setup_of(std::string_view id) { return find_scenario(id)->setup; }

}  // namespace

TEST_CASE("timing of a way: two who hold a lock take a delay, unless messages may be that slow") {
  Setup setup = setup_of("lock-gc-pause");
  CHECK(timing_of(setup, "no_stale_write") ==
        "This counterexample needs an unusual delay, such as a pause or a slow network: "
        "Granted(token=1, lease=5.000 s) from lock to bob must take at least 5.000 s, but normally "
        "takes at most 180 ms.");
  setup.parameters = {{"lease", milliseconds(500)}, {"fencing", 0}};
  CHECK_FALSE(timing_of(setup, "one_believer").empty());
  setup.network.link.latency.spread_us = seconds(2);
  CHECK(timing_of(setup, "one_believer").empty());
}

TEST_CASE("timing of a way: remedies that rest on time, and one that does not") {
  const std::string window = timing_of(setup_of("idem-retry-window"), "at_most_once");
  CHECK(window.find("to bank must take at least 16 h") != std::string::npos);
  const std::string suspicion = timing_of(setup_of("partition-passed-on"), "accurate");
  CHECK(suspicion.find("\"beat due\" must take at least 1.500 s") != std::string::npos);
  CHECK(timing_of(setup_of("anti-entropy"), "fresh_reads").empty());
}

}  // namespace netsplit::test::way_timing_test
