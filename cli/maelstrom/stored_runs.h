// Reads a folder of results, which `netsplit test` or Maelstrom has written.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace netsplit::cli {

struct StoredRun {
  std::filesystem::path folder;
  std::string workload;
  std::string time;    // "2025-03-01 12:00:05"
  std::string seed;    // empty for a run of Maelstrom
  std::string result;  // "valid", "invalid: lost", "unknown" or "no results"
  bool is_finished = false;
};

// The runs in STORE/WORKLOAD/TIME, the newest first.
std::vector<StoredRun> stored_runs(const std::filesystem::path& store);

// A page for STORE/index.html, with relative links to the files of each run.
std::string index_page(const std::vector<StoredRun>& runs);

}  // namespace netsplit::cli
