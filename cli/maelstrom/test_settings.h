// The options of `netsplit test`, checked and converted.
#pragma once

#include "cli/maelstrom/test_command.h"
#include "cli/process/hosts.h"
#include "core/programs/maelstrom/plan.h"

namespace netsplit::cli {

struct TestSettings {
  maelstrom::TestOptions options;
  process::Program program;  // each run gives it a new working directory
  std::uint64_t first_seed = 0;
  std::int32_t test_count = 1;
  std::int32_t threads = 1;
  Time shrink_time_us = seconds(30);
  std::string store = "store";
  bool real_time = false;
  std::vector<std::string> warnings;  // about the command line
};

// Errors: names the option, and says what it takes.
Result<TestSettings> settings_of(const TestWords& words);

}  // namespace netsplit::cli
