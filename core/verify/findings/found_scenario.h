// What a search finds, as a scenario: to be looked at, sent as a link, and kept as a test.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"
#include "core/search/sweep/shrink.h"
#include "core/search/sweep/sweep.h"

namespace netsplit {

// What a violation of it makes a seed fail: all that a single run can violate, but for those that
// the scenario expects to be violated or does not claim.
// Errors: the setup is not sound.
Result<std::vector<std::string>> judged_properties(const Scenario& scenario);

// The scenario without its claims and its fault model.
Scenario without_model(Scenario scenario);

// A link to the scenario's run, which is run for it. Errors: as make_session and encode_share_link.
Result<std::string> link_to(const Scenario& scenario);

std::string shrunk_title(const Scenario& original, const std::string& property);
bool is_shrunk_title(std::string_view title);

struct FoundScenario {
  Scenario scenario;  // expects what happened, so that it is as expected until something changes
  std::uint64_t trace_hash = 0;
  std::vector<PropertyState> properties;  // at its end
  std::string link;                       // empty when there is none, and then …
  std::string no_link;                    // … why
};

// Runs the setup, which differs from the scenario's by what a search has changed.
// If the run `ends_early`, its liveness and budget verdicts mean nothing and are not expected.
// Errors: the setup is not sound.
Result<FoundScenario> found_scenario(const Scenario& original, const Setup& setup,
                                     const std::string& title, bool ends_early = false);

struct ShrunkScenario {
  std::string property;
  check::Shrunk shrunk;
  FoundScenario found;
};

// Shrinks the scenario's own run. An empty `property` means the first one that the run violates.
// Errors: the setup is invalid or a recording, or its run does not violate the property.
Result<ShrunkScenario> shrink_scenario(const Scenario& scenario, std::string property,
                                       const SearchControl& control,
                                       const check::OnShrink& on_shrink);

}  // namespace netsplit
