// The stretches of time during which a schedule's faults are in effect, for the bands of a plot.
#pragma once

#include <cstdint>
#include <vector>

#include "core/run/input.h"

namespace netsplit::ui {

struct FaultSpan {
  enum class Kind : std::uint8_t { pause, crash, partition, cut, link_change };
  Kind kind{};
  Time from_us = 0;
  Time to_us = never_us;
  friend bool operator==(const FaultSpan&, const FaultSpan&) = default;
};

// In the order in which they begin. A link change lasts until the next change of the same links.
std::vector<FaultSpan> fault_spans(const std::vector<Input>& schedule);

}  // namespace netsplit::ui
