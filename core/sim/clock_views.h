// The views that the engine adds to any protocol's: wall clocks and their offsets from true time.
#pragma once

#include "core/run/data_view.h"
#include "core/run/setup.h"
#include "core/sim/world_base.h"

namespace netsplit {

// Adds them when a clock of the setup drifts, is set wrong or is stepped, and the nodes are few
// enough to tell apart. A scenario chooses them as "wall_clocks" and "clock_offsets".
void add_clock_views(const Setup& setup, const WorldBase& world, viz::Views& views);

}  // namespace netsplit
