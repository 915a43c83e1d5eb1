// A regression test fails until its bug is fixed, even if an edit has moved the bug. It replays the
// saved faults at their addresses, and then searches around them with a fixed amount of work.
// docs/counterexamples.md describes the stages, and docs/formats.md the file.
#pragma once

#include <string>
#include <vector>

#include "core/scenario/json_reader.h"
#include "core/verify/findings/saved_finding.h"
#include "core/verify/verify.h"

namespace netsplit {

using RegressionTest = SavedFinding;

struct RegressionResult {
  enum class Stage : std::uint8_t { none, saved_run, moved_faults, search };
  Stage failed_in = Stage::none;
  // The counterexample, or else the replay. It expects the property to hold.
  Scenario shown;
  std::vector<MessageAddress> missing;  // the messages of the faults that no longer strike
  bool has_left_model = false;          // the fault model no longer allows the saved faults
  std::uint64_t runs = 0;               // the random runs of the searches
  Phrase why_not_tested;                // empty unless the test is undecided
};

// Requires: `found` violates the property, and its protocol is a script.
RegressionTest regression_test_of(Scenario design, Scenario found, const std::string& property);

// Errors: the test names a property, a node or a request that the code no longer has.
Result<RegressionResult> run_regression_test(const RegressionTest& test,
                                             const SearchControl& control = {});

// The counterexample's scenario with the key "regression" (regression_json.cpp).
Json regression_json(const RegressionTest& test);
// Errors: as parse_scenario.
Result<RegressionTest> regression_of_json(const Json& json, std::string_view where);

}  // namespace netsplit
