// What `netsplit test` prints about a run.
#pragma once

#include <string>

#include "cli/maelstrom/test_command.h"
#include "core/programs/maelstrom/shrink.h"

namespace netsplit::cli {

// The numbers of operations and messages, and the stable latencies.
std::string statistics_text(const maelstrom::Results& results);
// The faults that were injected.
std::string faults_text(const maelstrom::Journal& journal, const maelstrom::TestOptions& options);
std::string warnings_text(const maelstrom::Results& results);
// The first few anomalies, with their explanations.
std::string anomalies_text(const maelstrom::Results& results);
// The size of a shrunk run, its operations and faults, and its anomaly.
std::string shrunk_text(const maelstrom::CheckedRun& shrunk, const maelstrom::CheckedRun& original,
                        const maelstrom::TestOptions& options);
// The lines that --log-stderr, --log-net-send and --log-net-recv ask for.
std::string requested_logs(const maelstrom::Journal& journal, const TestWords& words);

}  // namespace netsplit::cli
