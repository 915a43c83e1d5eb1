// The assumptions about faults, clocks and parts that the runs of a design could depend on.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/verify/variations/variation.h"
#include "core/verify/verify_gaps.h"

namespace netsplit {

// A variation has no case if the scenario's own fault model, or the part, cannot lift it.
std::vector<Variation> assumption_variations(const Exercised& exercised);

// The scenario that the script of a design with parts declares; otherwise nothing.
std::optional<Scenario> declared_design(const Scenario& scenario, const Session& initial);
// `value` is JSON text.
Setup with_default(Setup setup, const std::string& key, const std::string& value);

}  // namespace netsplit
