// The stretches of time during which a run's faults were in effect, which are drawn as bands.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "core/run/journal.h"

namespace netsplit::ui {

struct FaultSpan {
  enum class Kind : std::uint8_t { pause, crash, partition, cut, link_change };
  Kind kind{};
  Time from_us = 0;
  Time to_us = never_us;
  std::vector<NodeId> nodes;  // the first group that the fault names
  friend bool operator==(const FaultSpan&, const FaultSpan&) = default;
};

// In the order in which they begin. A link change lasts until the next change of the same links.
std::vector<FaultSpan> fault_spans(std::span<const AppliedInput> inputs);

// "s5 down", "partition".
std::string fault_span_label(const Session& session, const FaultSpan& span);

}  // namespace netsplit::ui
