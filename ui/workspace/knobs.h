// Which settings the lab always shows, and the values that their sliders offer.
#pragma once

#include <cstdint>
#include <vector>

#include "core/scenario/scenario.h"

namespace netsplit::ui {

// A playground lists its knobs. For any other scenario they are the parameters that its lesson asks
// the reader to change, then those in which its remedy differs, then those that it sets.
std::vector<Knob> key_knobs(const Scenario& scenario, const ProtocolInfo& protocol);

// The knob's own values, or round values near `original`. The result includes `current`.
std::vector<std::int64_t> knob_values(const Knob& knob, const ParameterInfo& info,
                                      std::int64_t original, std::int64_t current);

}  // namespace netsplit::ui
