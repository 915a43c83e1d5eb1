// The folder of results, laid out as Maelstrom's: STORE/WORKLOAD/TIME, with the links `latest` and
// `current`.
#pragma once

#include <filesystem>
#include <string>

#include "core/programs/maelstrom/shrink.h"

namespace netsplit::cli {

// Creates a folder that no other test uses.
Result<std::filesystem::path> create_test_folder(const std::string& store,
                                                 const std::string& workload);

// Points the links to a folder from create_test_folder, once that folder has results.
void link_test_folder(const std::filesystem::path& folder);

Status store_report(const std::filesystem::path& folder, const std::string& report);

// Writes the histories, the results, the nodes' logs, the plots and the recording.
Status store_run(const std::filesystem::path& folder, const maelstrom::CheckedRun& run,
                 const maelstrom::TestOptions& options, const std::string& title);

}  // namespace netsplit::cli
