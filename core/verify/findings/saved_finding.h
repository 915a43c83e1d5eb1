// A counterexample in a form that outlives edits of the code, and the replay of its faults. Both
// replay_finding and regression tests rest on this.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"
#include "core/verify/findings/fault_address.h"

namespace netsplit {

struct SavedFinding {
  std::string property;
  Scenario saved;   // the counterexample, with the current code
  Scenario design;  // the scenario in which the counterexample was found
  std::vector<FaultAddress> faults;
  bool is_outside_model = false;  // the counterexample already was when it was saved

  // Whether a violation in this run counts against the design. Requires: the run is valid.
  bool allows(const Setup& run) const;
};

// Requires: both scenarios are valid.
SavedFinding saved_finding_of(Scenario design, Scenario found, const std::string& property);

// Whether the design's fault model allows the run, or does not apply to the property.
bool is_inside_model(const Scenario& design, const std::string& property, const Setup& run);

struct FaultReplay {
  PlacedFaults placed;  // its run is the one that fails, or else the first one with moved faults
  bool fails = false;
  bool has_moved = true;        // false if the saved schedule fails unchanged
  bool has_left_model = false;  // the run then has none of the saved faults
};

struct ReplayLimits {
  std::uint64_t seeds = 1;  // tried if the finding has changed the links, which strike at random
  std::uint64_t steps = 0;  // in which a fault must find its message
};

// Tries the saved schedule if it still strikes the same messages, and then the faults at their
// addresses. `kind` is that of the finding's property. Requires: the finding's scenarios are valid.
FaultReplay replay_faults(const SavedFinding& finding, PropertyKind kind, ReplayLimits limits,
                          const std::function<bool(const Setup&)>& fails);

}  // namespace netsplit
