// The plots of a run's operations over time, as SVG. Faults are shaded.
#pragma once

#include <string>

#include "core/programs/maelstrom/journal.h"

namespace netsplit::cli {

std::string raw_latency_plot(const maelstrom::Journal& journal);
std::string latency_quantiles_plot(const maelstrom::Journal& journal);
std::string rate_plot(const maelstrom::Journal& journal);

}  // namespace netsplit::cli
