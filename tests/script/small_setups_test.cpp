// Each protocol's small setup is explored exhaustively, and tells its variants apart.
#include "tests/scenarios/small_setups.h"

#include <doctest/doctest.h>

#include "core/verify/drivers/check_search.h"
#include "tests/script/experiments.h"

namespace netsplit::test::small_setups_test {

TEST_CASE("small setups: the correct variant passes exhaustively, and the broken one is caught") {
  script::run_scripts();
  std::vector<std::string> without_setup;
  for (const SmallSetupCase& one : small_setup_cases()) {
    INFO(one.protocol);
    if (one.caught_by.empty()) {
      without_setup.push_back(one.protocol);
      continue;
    }
    const auto correct = explore_setup(one.correct.scenario.setup, options_of(one.correct));
    REQUIRE_MESSAGE(correct.ok(), correct.error());
    CHECK(correct.value().exploration.stop == check::Stop::complete);
    CHECK(check_verdict_of(one.correct.scenario, correct.value()).outcome ==
          RunVerdict::as_expected);
    CHECK(status_of(correct.value(), one.caught_by) == PropertyStatus::holds);

    check::CheckOptions options = options_of(one.broken);
    options.widening = false;  // the search itself must find the bug
    for (const check::CheckedProperty& property : correct.value().properties) {
      if (property.name != one.caught_by) options.expected_violations.push_back(property.name);
    }
    const auto broken = explore_setup(one.broken.scenario.setup, options);
    REQUIRE_MESSAGE(broken.ok(), broken.error());
    CHECK(status_of(broken.value(), one.caught_by) == PropertyStatus::violated);
  }
  // All properties of this protocol read the trace of a single run.
  CHECK(without_setup == std::vector<std::string>{"clocks"});
}

TEST_CASE("small setups: the parameters of every experiment fit its protocol's setup") {
  for (const Scenario& scenario : all_experiments()) {
    if (scenario.setup.protocol == "clocks" || is_design(scenario)) continue;
    const auto small = checking_setup_of(scenario);
    CHECK_MESSAGE(small.ok(), scenario.id, ": ", (small ? "" : small.error()));
  }
}

}  // namespace netsplit::test::small_setups_test
