// Small scenarios that the model checker can explore exhaustively, one for each protocol of the
// library. checking_setups.json declares them, and a script can declare its own as
// `scenario.small`. docs/checking.md describes the keys.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"
#include "core/search/check/check.h"

namespace netsplit {

struct CheckingSetup {
  Scenario scenario;
  bool timed = false;
  std::uint32_t repeats = 0;
  std::vector<std::string> overridden;  // parameters whose value differs from the scenario's

  // For the report: the setup's nodes, and a warning that its verdicts are not the scenario's.
  Phrase description() const;
};

// The small setup of the scenario's protocol. It keeps the scenario's code and parameters, except
// for the parameters that determine its size. Errors: the protocol has no valid small setup.
Result<CheckingSetup> checking_setup_of(const Scenario& scenario);

// Whether a limit left the check undecided, and the protocol has a small setup to offer instead.
bool should_offer_small_setup(const Scenario& scenario, const check::CheckReport& report);

// The text of checking_setups.json, which the build embeds.
std::string_view checking_setups_text();

}  // namespace netsplit
