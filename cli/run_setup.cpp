#include "cli/run_setup.h"

#include <charconv>

#include "cli/common.h"
#include "core/base/time.h"
#include "core/run/random_requests.h"
#include "core/scenario/registry.h"

namespace netsplit::cli {

bool is_unchanged(const RunOptions& options) {
  return options.seed.empty() && options.until.empty() && options.set.empty() &&
         options.scripts.empty();
}

Status change_setup(const RunOptions& options, const std::string& script, Setup& setup) {
  if (!options.seed.empty()) {
    const char* end = options.seed.data() + options.seed.size();
    std::uint64_t seed = 0;
    const auto [stop, fault] = std::from_chars(options.seed.data(), end, seed);
    if (fault != std::errc() || stop != end) {
      return Error{"--seed " + options.seed +
                   ": expected a whole number from 0 to 18446744073709551615"};
    }
    set_seed(setup, seed);
  }
  if (!options.until.empty()) {
    const Result<Time> until = parse_duration(options.until);
    if (!until) return Error{"--until: " + until.error()};
    if (until.value() < 1 || until.value() > time_max_us / 1000) {
      return Error{"--until " + options.until + ": expected a duration from \"1us\" to \"" +
                   format_duration(time_max_us / 1000) + "\""};
    }
    const Status changed = set_until(setup, until.value());
    if (!changed) return Error{"--until " + options.until + ": " + changed.error()};
  }
  if (!script.empty()) {
    const Result<std::string> text = read_file(script);
    if (!text) return text.failure();
    const std::string where = script == "-" ? "standard input" : script;
    Result<std::vector<Input>> inputs = parse_script(text.value(), where, setup);
    if (!inputs) return inputs.failure();
    set_schedule(setup, std::move(inputs).value());
  }
  return Done{};
}

}  // namespace netsplit::cli
