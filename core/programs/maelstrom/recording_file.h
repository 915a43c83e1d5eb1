// Saves a run as a scenario file that the window opens (core/programs/recording).
#pragma once

#include <string>

#include "core/programs/maelstrom/results.h"

namespace netsplit::maelstrom {

// A scenario file is limited in size. Of a long run, the file has all faults, the events that show
// the first anomaly, and as much as fits around the first of those.
std::string recording_file(const Journal& journal, const Results& results,
                           const TestOptions& options, const std::string& title);

}  // namespace netsplit::maelstrom
