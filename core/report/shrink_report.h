// What shrinking a run tells people and other programs.
#pragma once

#include <string>
#include <vector>

#include "core/report/check_report.h"
#include "core/search/sweep/shrink.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit {

// Everything that the run depends on, except a script's source.
std::string describe_setup(const Setup& setup);
// The property's name, verdict, description and witness, on up to three lines.
std::string describe_violation(const PropertyState& state);

// The numbered steps that explain the violation in the run of this setup.
std::string describe_steps(const Setup& setup, std::string_view property);

// What got smaller: "inputs", then "3 (was 12)".
std::vector<CoverageLine> shrink_changes(const Setup& before, const Setup& after);

std::string shrink_text(const Scenario& original, const ShrunkScenario& result);

// One JSON document. docs/output-formats.md.
std::string shrink_json(const Scenario& original, const ShrunkScenario& result);

}  // namespace netsplit
