// How a fault is undone: a restart for a crash, a resume for a pause, a heal for a cut.
#pragma once

#include <cstdint>
#include <optional>

#include "core/run/input.h"

namespace netsplit {

constexpr bool ends_a_fault(Action action) {
  return action == Action::resume || action == Action::restart || action == Action::heal;
}

// The input that ends this fault, at time 0; nothing if the fault has no end.
std::optional<Input> end_of_fault(const Input& fault, std::int32_t node_count);

}  // namespace netsplit
