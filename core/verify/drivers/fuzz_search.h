// Fuzzes a scenario, shrinks what the search finds, and judges the result. The command line, the
// window and the grader all use this driver.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/search/fuzz/shrink_finding.h"
#include "core/verify/drivers/headless_run.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit {

struct FuzzRequest {
  std::vector<std::string> properties;  // empty for the default; see docs/searching.md
  std::uint64_t seed = 1;
  std::uint64_t runs_max = UINT64_MAX;
  bool ignores_model = false;
};

struct FuzzCounterexample {
  FoundScenario found;
  PropertyState violation;
  bool fully_shrunk = true;
};

struct FuzzOutcome {
  fuzz::Options options;
  std::vector<std::string> already_violated;  // by the scenario's own run, and so not searched
  fuzz::Report report;
  std::optional<FuzzCounterexample> counterexample;
  enum class Gap : std::uint8_t {
    none,
    runaway_runs,
    no_complete_run,
    undecided_property,  // see fuzz::Report::undecided
    unreached_claim,
  };
  Gap gap{};                           // why a search without a counterexample is undecided
  std::vector<std::string> unreached;  // the reachability properties that `claims` lists

  RunVerdict verdict() const {
    if (counterexample) return RunVerdict::not_as_expected;
    return gap == Gap::none ? RunVerdict::as_expected : RunVerdict::undecided;
  }
};

// Errors: those of fuzz::search, and a scenario that leaves no property to search.
Result<FuzzOutcome> fuzz_scenario(Scenario scenario, const FuzzRequest& request,
                                  const SearchControl& control, const fuzz::OnRound& on_round = {},
                                  const check::OnShrink& on_shrink = {});

}  // namespace netsplit
