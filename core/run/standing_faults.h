// The faults that are in effect at one moment of a run, read from its state and not from its past.
#pragma once

#include <cstddef>
#include <vector>

#include "core/run/session.h"

namespace netsplit {

struct StandingFaults {
  std::vector<NodeId> paused;
  std::vector<NodeId> down;
  std::vector<NodeId> wrong_clocks;  // by at least a tenth of a second
  std::size_t cut_links = 0;         // in either direction, between nodes that communicate
  // The user has caused one of these faults, and the schedule will not end that fault.
  bool needs_repair = false;

  bool any() const {
    return !paused.empty() || !down.empty() || !wrong_clocks.empty() || cut_links > 0;
  }
};

// Looks at the first 60 nodes only.
StandingFaults standing_faults(const Session& session);

// The inputs that end all standing faults.
std::vector<Input> repairs_of_standing_faults(const Session& session);

}  // namespace netsplit
