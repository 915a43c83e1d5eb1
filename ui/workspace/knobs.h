// Which settings the lab always shows, and the values that their sliders offer.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"

namespace netsplit::ui {

// A playground lists its knobs. For any other scenario they are the parameters that its lesson asks
// the reader to change, then those in which its remedy differs, then those that it sets.
std::vector<Knob> key_knobs(const Scenario& scenario, const ProtocolInfo& protocol);

std::string knob_title(const Scenario& scenario, const Knob& knob);
inline constexpr std::int64_t ppm_per_percent = 10'000;

// "4 s" and "1.5 s", where duration_text() has "4.000 s" and "1.500 s".
std::string short_duration_text(Time duration_us);
std::string percent_text(std::int64_t ppm);
// A value as a text field shows it: "5 %", "120ms", "3".
std::string field_text(const ParameterInfo& info, std::int64_t value);
// A value as a slider shows it.
std::string knob_value_text(const ParameterInfo& info, std::int64_t value);

// The knob's own values, or round values near `original`. The result includes `current`.
std::vector<std::int64_t> knob_values(const Knob& knob, const ParameterInfo& info,
                                      std::int64_t original, std::int64_t current);

}  // namespace netsplit::ui
