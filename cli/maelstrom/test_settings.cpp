#include "cli/maelstrom/test_settings.h"

#include <algorithm>
#include <cctype>
#include <chrono>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "cli/shared/common.h"
#include "core/base/error_text.h"
#include "core/base/names.h"
#include "core/base/platform/platform.h"
#include "core/history/transactions/isolation_level.h"
#include "core/programs/maelstrom/results.h"
#include "core/programs/maelstrom/services.h"
#include "core/programs/maelstrom/workload.h"
#include "core/search/threads/threads.h"

namespace netsplit::cli {
namespace {

constexpr std::int64_t million = 1'000'000;

// "0.5", "1e2" or "1/2", as Maelstrom takes them.
std::optional<double> real_number(const std::string& text) {
  if (text.find_first_not_of("0123456789.eE+-/") != std::string::npos) return std::nullopt;
  char* end = nullptr;
  double number = std::strtod(text.c_str(), &end);
  if (end == text.c_str()) return std::nullopt;
  if (*end == '/') number /= std::strtod(end + 1, &end);
  return *end == '\0' && std::isfinite(number) ? std::optional(number) : std::nullopt;
}

// Converts options, and remembers the first error. An option that was not given changes nothing.
class OptionReader {
 public:
  template <class Number>
  void number(const char* option, const std::string& text, std::uint64_t low, std::uint64_t high,
              Number& value) {
    const Status taken = take_number(option, text, low, high, value);
    if (!taken) fail(taken.error());
  }

  // A decimal number, in millionths.
  std::optional<std::int64_t> decimal(const char* option, const std::string& text, std::int64_t low,
                                      std::int64_t high) {
    if (text.empty()) return std::nullopt;
    const double value = std::round(real_number(text).value_or(-1) * million);
    if (value >= static_cast<double>(low) && value <= static_cast<double>(high))
      return static_cast<std::int64_t>(value);
    fail(option, text,
         "expected a number from " + maelstrom::ratio_text(low, million, 6) + " to " +
             std::to_string(high / million));
    return std::nullopt;
  }

  // The position of `text` among the choices.
  std::optional<std::size_t> choice(const char* option, const std::string& text,
                                    const std::vector<std::string>& choices) {
    if (text.empty()) return std::nullopt;
    const auto found = std::find(choices.begin(), choices.end(), text);
    if (found != choices.end()) return static_cast<std::size_t>(found - choices.begin());
    const bool is_near = !nearest_name(text, choices).empty();
    fail(option, text,
         is_near ? expected_names(text, choices).english() : "expected one of " + listed(choices));
    return std::nullopt;
  }

  void fail(const char* option, const std::string& text, const std::string& expected) {
    fail(std::string("--") + option + " " + text + ": " + expected);
  }
  void fail(const std::string& message) {
    if (error_.empty()) error_ = message;
  }
  const std::string& error() const { return error_; }

 private:
  std::string error_;
};

std::vector<std::string> comma_separated(std::string text) {
  std::replace(text.begin(), text.end(), ',', ' ');
  std::istringstream stream(text);
  std::vector<std::string> items;
  for (std::string item; stream >> item;) items.push_back(item);
  return items;
}

constexpr std::size_t nodes_max = 200;

// A name is also that of a log file and of a lane in the recording.
bool is_node_name(const std::string& name) {
  const auto is_allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_';
  };
  const bool is_client = name.size() > 1 && name[0] == 'c' &&
                         name.find_first_not_of("0123456789", 1) == std::string::npos;
  const auto& services = maelstrom::service_names;
  return name.size() <= 24 && std::isalpha(static_cast<unsigned char>(name[0])) != 0 &&
         std::all_of(name.begin(), name.end(), is_allowed) && !is_client && name != "setup" &&
         std::count(services.begin(), services.end(), name) == 0;
}

// As in Maelstrom, the three ways to name nodes add up, and --node-count overrides them.
void read_nodes(OptionReader& reader, const TestWords& words, maelstrom::TestOptions& options) {
  std::size_t count = 0;
  reader.number("node-count", words.node_count, 1, nodes_max, count);
  std::string all;
  if (!words.nodes_file.empty()) {
    const Result<std::string> content = read_text_input(words.nodes_file);
    if (!content) return reader.fail("--nodes-file: " + content.error());
    all = content.value();
  }
  all += "," + words.nodes;
  for (const std::string& name : words.node) all += "," + name;
  std::vector<std::string> names = comma_separated(all);
  if (count > 0) names.clear();
  for (std::size_t i = 0; i < count; ++i) names.push_back("n" + std::to_string(i));
  if (names.size() > nodes_max || (names.empty() && all + words.nodes_file != ","))
    return reader.fail("--nodes: expected from 1 to 200 names");
  std::set<std::string> seen;
  for (const std::string& name : names) {
    if (!seen.insert(name).second) reader.fail("nodes", name, "two nodes have this name");
    if (is_node_name(name)) continue;
    reader.fail("nodes", maelstrom::abbreviated(name, 40),
                "expected a letter and up to 23 more letters, digits, - or _, and not the name of "
                "a client (c1, setup) or a service");
  }
  if (!names.empty()) options.nodes = std::move(names);
}

void read_cluster(OptionReader& reader, const TestWords& words, maelstrom::TestOptions& options) {
  const std::string& clients = words.concurrency;
  const bool per_node = clients.empty() || (clients.size() > 1 && clients.back() == 'n');
  const auto factor = static_cast<std::int32_t>(per_node ? options.nodes.size() : 1);
  options.concurrency = 1;
  reader.number("concurrency", per_node ? clients.substr(0, clients.size() - 1) : clients, 1,
                10'000 / static_cast<std::uint64_t>(factor), options.concurrency);
  options.concurrency *= factor;

  if (const auto latency = reader.decimal("latency", words.latency, 0, 100'000 * million))
    options.latency_us = *latency / 1000;
  if (const auto model =
          reader.choice("latency-dist", words.latency_dist, {"constant", "uniform", "exponential"}))
    options.latency_model = static_cast<LatencyModel>(*model);
  if (reader.choice("topology", words.topology, maelstrom::topology_names()))
    options.topology = words.topology;
}

void read_workload(OptionReader& reader, const TestWords& words, maelstrom::TestOptions& options) {
  std::vector<std::string> names;
  for (const maelstrom::WorkloadInfo& info : maelstrom::workloads()) names.push_back(info.name);
  if (reader.choice("workload", words.workload, names)) options.workload = words.workload;
  if (const auto limit = reader.decimal("time-limit", words.time_limit, 1000, hours(24)))
    options.time_limit_us = *limit;
  if (const auto rate = reader.decimal("rate", words.rate, 0, 100'000 * million))
    options.interval_us = *rate == 0 ? never_us : million * million / *rate;
  if (options.time_limit_us / options.interval_us > 500'000)
    reader.fail("--rate and --time-limit give more than 500,000 operations; lower one of them");
  options.availability_ppm = words.availability == "total"
                                 ? million
                                 : reader.decimal("availability", words.availability, 0, million);
  const std::vector<std::string> models = comma_separated(words.consistency_models);
  if (!models.empty()) options.consistency_models = models;
  for (const std::string& model : models) {
    if (!check::isolation_level_named(model))
      reader.choice("consistency-models", model, check::isolation_levels());
  }
  reader.number("key-count", words.key_count, 1, million, options.key_count);
  reader.number("max-txn-length", words.max_txn_length, 1, 1000, options.max_txn_length);
  reader.number("max-writes-per-key", words.max_writes_per_key, 1, INT64_MAX,
                options.max_writes_per_key);
}

void read_nemesis(OptionReader& reader, const TestWords& words, maelstrom::TestOptions& options) {
  for (const std::string& name : comma_separated(words.nemesis)) {
    const auto index = reader.choice("nemesis", name, maelstrom::fault_names());
    const auto kind = static_cast<maelstrom::FaultKind>(index.value_or(0));
    if (std::count(options.nemesis.begin(), options.nemesis.end(), kind) == 0)
      options.nemesis.push_back(kind);
  }
  if (const auto interval =
          reader.decimal("nemesis-interval", words.nemesis_interval, 1000, hours(24)))
    options.nemesis_interval_us = *interval;
  if (!options.nemesis.empty() && options.time_limit_us / options.nemesis_interval_us > 2000)
    reader.fail("--nemesis-interval must be at least 1/2000 of --time-limit");
}

void read_program(OptionReader& reader, const TestWords& words, process::Program& program) {
  std::error_code error;
  program.path = std::filesystem::absolute(words.bin, error).string();
  program.arguments = words.arguments;
  if (!std::filesystem::exists(program.path, error)) {
    reader.fail("bin", words.bin, "there is no such file");
  } else if (!std::filesystem::is_regular_file(program.path, error)) {
    reader.fail("bin", words.bin, "expected an executable file, found a folder or a device");
  } else if (!platform::is_executable(program.path)) {
    reader.fail("bin", words.bin, "the file is not executable; run chmod +x on it");
  } else if (std::string start(2, ' ');
             std::ifstream(program.path).read(start.data(), 2) && start == "#!") {
    // Maelstrom resolves links, so a script can find its files beside $0. A binary keeps the name
    // of its link, on which a Python virtual environment depends.
    program.path = std::filesystem::canonical(program.path, error).string();
  }
}

// An argument for the program that was probably meant as an option. Web pages and word processors
// turn hyphens into dashes.
std::string warning_about_argument(const std::string& argument) {
  constexpr std::pair<std::string_view, const char*> dashes[] = {
      {"‐", "a Unicode hyphen"},     {"‑", "a Unicode hyphen"}, {"‒", "a figure dash"},
      {"–", "an en dash"},           {"—", "an em dash"},       {"−", "a minus sign"},
      {"\u00a0", "a no-break space"}};
  std::string cause;
  for (const auto& [dash, name] : dashes) {
    if (argument.starts_with(dash)) cause = "it starts with " + std::string(name);
  }
  const std::vector<std::string> options = test_option_names();
  if (std::count(options.begin(), options.end(), argument) > 0) cause = "it has no hyphens";
  if (cause.empty()) return {};
  const auto letter = std::find_if(argument.begin(), argument.end(),
                                   [](unsigned char c) { return std::isalpha(c) != 0; });
  const std::string name(letter, argument.end());
  return "\"" + argument +
         "\" was passed to the program and is not an option of the test, because " + cause +
         ". Did you mean " + (name.size() == 1 ? "-" : "--") + name + "?";
}

}  // namespace

Result<TestSettings> settings_of(const TestWords& words) {
  TestSettings settings;
  OptionReader reader;
  read_nodes(reader, words, settings.options);
  read_cluster(reader, words, settings.options);
  read_workload(reader, words, settings.options);
  read_nemesis(reader, words, settings.options);
  const auto now = std::chrono::system_clock::now().time_since_epoch().count();
  settings.first_seed = mix64(static_cast<std::uint64_t>(now)) % million;
  reader.number("seed", words.seed, 0, million * million * million, settings.first_seed);
  reader.number("test-count", words.test_count, 1, million, settings.test_count);
  settings.threads = machine_threads();
  reader.number("threads", words.threads, 1, 1024, settings.threads);
  if (const auto time = reader.decimal("shrink-time", words.shrink_time, 0, hours(24)))
    settings.shrink_time_us = *time;
  if (!words.store.empty()) settings.store = words.store;
  settings.real_time = words.real_time;
  read_program(reader, words, settings.program);
  for (const std::string& argument : words.arguments) {
    std::string warning = warning_about_argument(argument);
    if (!warning.empty()) settings.warnings.push_back(std::move(warning));
  }
  if (!reader.error().empty()) return Error{reader.error()};
  return settings;
}

}  // namespace netsplit::cli
