// How long each search needs to find bugs that no schedule points to, and how `verify` compares
// with the best of them. Each time is a median over the seeds, in CPU time on one core.
#ifndef __EMSCRIPTEN__
#include <benchmark/benchmark.h>

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <set>
#include <vector>

#include "core/base/platform/files.h"
#include "core/library/library.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/fuzz/fuzzer.h"
#include "core/verify/drivers/check_search.h"
#include "core/verify/verify.h"
#include "tests/bench/processor_time.h"
#include "tests/scenarios/hidden_bugs.h"

namespace netsplit::bench {
namespace {

using test::HiddenBug;

constexpr std::uint64_t seeds = 3;
constexpr double fuzz_seconds_max = 60;
constexpr double other_seconds_max = 5;
constexpr std::int64_t fixed_variant_ms = 1'000;
constexpr double not_found = INFINITY;

double seconds_since(double begun_ms) { return (processor_ms() - begun_ms) / 1000; }

SearchControl control_for(std::int64_t time_ms) {
  SearchControl control;
  control.deadline_ms = time_ms;
  control.elapsed_ms = [begun_ms = processor_ms()] {
    return static_cast<std::int64_t>(processor_ms() - begun_ms);
  };
  return control;
}

double seconds_to_fuzz(const HiddenBug& bug, std::uint64_t seed) {
  const double begun_ms = processor_ms();
  SearchControl control;
  control.is_cancelled = [&] { return seconds_since(begun_ms) > fuzz_seconds_max; };
  const auto report =
      fuzz::search(bug.setup, {bug.properties, bug.model, seed}, make_session, control);
  return report.value().finding ? seconds_since(begun_ms) : not_found;
}

double seconds_to_sweep(const HiddenBug& bug, std::uint64_t range) {
  const double begun_ms = processor_ms();
  const check::Sweep sweep = check::Sweep::make(bug.setup, bug.properties, check::all_faults,
                                                make_session, false, bug.model)
                                 .value();
  for (std::uint64_t seed = range << 32; seconds_since(begun_ms) < other_seconds_max; ++seed) {
    if (!sweep.run_block({seed, seed}, 0).failing.empty()) return seconds_since(begun_ms);
  }
  return not_found;
}

Scenario scenario_with(const HiddenBug& bug) {
  Scenario scenario;
  scenario.setup = bug.setup;
  scenario.claims = bug.properties;
  scenario.fault_model = bug.model;
  return scenario;
}

// The model checkers may inject one fault of each kind that has an option.
double seconds_to_check(const HiddenBug& bug, bool timed, double seconds_max) {
  const double begun_ms = processor_ms();
  CheckRequest request;
  request.timed = timed;
  request.drops = request.duplicates = request.crashes = 1;
  if (timed) request.pauses = request.delays = request.clock_steps = 1;
  const CheckPlan plan = plan_check(scenario_with(bug), request).value();
  const Result<check::CheckReport> report = explore_setup(
      plan.scenario.setup, plan.options, control_for(std::llround(seconds_max * 1'000)));
  const bool found = report && !check_verdict_of(plan.scenario, report.value()).unexpected.empty();
  return found ? seconds_since(begun_ms) : not_found;
}

// Unlike the times of the fuzzer and the sweep, this one includes shrinking.
double seconds_to_verify(const Scenario& scenario, std::uint64_t seed, double seconds_max) {
  const double begun_ms = processor_ms();
  double seconds = not_found;
  SearchControl control = control_for(std::llround(seconds_max * 1'000));
  const auto note_violation = [&](const VerifyReport& report) {
    if (report.verdict() == RunVerdict::not_as_expected)
      seconds = std::min(seconds, seconds_since(begun_ms));
  };
  control.is_cancelled = [&] { return seconds != not_found; };
  note_violation(verify_scenario(scenario, {{}, seed}, control, note_violation).value());
  return seconds;
}

// Stops as soon as a majority of the seeds has missed the bug.
double median_seconds(const std::function<double(std::uint64_t seed)>& search) {
  std::vector<double> times;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    times.push_back(search(seed));
    if (std::count(times.begin(), times.end(), not_found) > std::int64_t{seeds / 2})
      return not_found;
  }
  std::sort(times.begin(), times.end());
  return times[seeds / 2];
}

bool fails_without_faults(const HiddenBug& bug) {
  return fuzz::search(bug.setup, {bug.properties, {}, 1, 1}, make_session)
      .value()
      .finding.has_value();
}

std::vector<HiddenBug> hidden_bugs() {
  script::run_scripts();
  std::vector<HiddenBug> bugs;
  for (const Scenario& listed : catalogue()) {
    HiddenBug bug = test::without_faults(*find_scenario(listed.id));
    if (!bug.properties.empty() && !bug.setup.manual) bugs.push_back(std::move(bug));
  }
  bugs.push_back(test::five_raft_servers("five servers, forgotten vote", {{"save_vote", 0}}));
  bugs.push_back(test::five_raft_servers("five servers, figure 8", {{"own_term_only", 0}}));
  bugs.push_back(test::five_raft_servers("five servers, figure 8, batch=1",
                                         {{"own_term_only", 0}, {"batch", 1}}));
  bugs.push_back(test::five_raft_servers("five servers, figure 8, no_op=off",
                                         {{"own_term_only", 0}, {"no_op", 0}}));
  return bugs;
}

double print_cell(double seconds) {
  if (seconds == not_found) {
    std::printf("%12s", "-");
  } else {
    std::printf("  %8.3f s", seconds);
  }
  return seconds;
}

struct BugTimes {
  double fuzz = not_found;
  double best = not_found;
  double verify = not_found;
  double verify_goal() const { return 4 * best + 0.2; }
};

// The model checkers stop when they can no longer be the best search.
BugTimes print_row(const HiddenBug& bug) {
  BugTimes times;
  std::printf("%-34s", bug.name.c_str());
  times.fuzz =
      print_cell(median_seconds([&](std::uint64_t seed) { return seconds_to_fuzz(bug, seed); }));
  const double sweep =
      print_cell(median_seconds([&](std::uint64_t seed) { return seconds_to_sweep(bug, seed); }));
  times.best = std::min(times.fuzz, sweep);
  for (const bool timed : {false, true}) {
    const double check = seconds_to_check(bug, timed, std::min(times.best, other_seconds_max));
    times.best = std::min(times.best, print_cell(check));
  }
  if (times.best != not_found) {
    const double seconds_max = std::max(times.verify_goal(), 10.0);
    times.verify = print_cell(median_seconds([&](std::uint64_t seed) {
      return seconds_to_verify(scenario_with(bug), seed, seconds_max);
    }));
  }
  std::printf("%s\n", times.verify > times.verify_goal() ? "  misses the goal" : "");
  std::fflush(stdout);
  return times;
}

void library(benchmark::State& state) {
  std::vector<BugTimes> rows;
  for ([[maybe_unused]] auto iteration : state) {
    int without_faults = 0;
    std::printf("%-34s%12s%12s%12s%12s%12s\n", "Time to the first violation", "fuzz", "sweep",
                "check", "timed", "verify");
    for (const HiddenBug& bug : hidden_bugs()) {
      if (fails_without_faults(bug)) {
        ++without_faults;
      } else {
        rows.push_back(print_row(bug));
      }
    }
    std::printf("%d more experiments fail without any fault.\n", without_faults);
  }
  const auto share = [&](bool (*counts)(const BugTimes&)) {
    return static_cast<double>(std::count_if(rows.begin(), rows.end(), counts)) /
           static_cast<double>(rows.size());
  };
  std::sort(rows.begin(), rows.end(),
            [](const BugTimes& a, const BugTimes& b) { return a.fuzz < b.fuzz; });
  state.counters["found_share"] = share([](const BugTimes& row) { return row.fuzz != not_found; });
  state.counters["median_seconds"] = rows[rows.size() / 2].fuzz;
  state.counters["verify_in_time_share"] = share([](const BugTimes& row) {
    return row.verify != not_found && row.verify <= row.verify_goal();
  });
}

// Verifies the remedy of each hidden bug under its own claims and fault model.
void fixed_variants(benchmark::State& state) {
  std::set<std::string> remedies;
  for (const HiddenBug& bug : hidden_bugs()) {
    const Scenario* broken = find_scenario(bug.name);
    if (broken != nullptr && !broken->compare.empty()) remedies.insert(broken->compare);
  }
  int alarms = 0;
  for ([[maybe_unused]] auto iteration : state) {
    for (const std::string& id : remedies) {
      const Result<VerifyReport> report =
          verify_scenario(*find_scenario(id), {}, control_for(fixed_variant_ms));
      if (report && report.value().verdict() != RunVerdict::not_as_expected) continue;
      std::printf("%s: %s\n", id.c_str(), report ? "alarm" : report.error().c_str());
      ++alarms;
    }
  }
  state.counters["variants"] = static_cast<double>(remedies.size());
  state.counters["alarms"] = alarms;
}

// Default `verify` on the designs with known bugs. The path is relative to the repository's root.
void design_corpus(benchmark::State& state) {
  constexpr double default_seconds = 10;
  script::run_scripts();
  std::set<std::filesystem::path> files;
  std::error_code error;
  for (const auto& file : std::filesystem::directory_iterator("tests/designs/corpus", error)) {
    const std::string name = file.path().string();
    if (name.ends_with(".js") && !name.ends_with("-fixed.js")) files.insert(file.path());
  }
  if (files.empty()) return state.SkipWithError("tests/designs/corpus was not found");
  double slowest = 0;
  for ([[maybe_unused]] auto iteration : state) {
    for (const std::filesystem::path& file : files) {
      const std::string source = platform::read_file(file.string(), code_bytes_max).value();
      const Scenario scenario = parse_scenario(source, file.string()).value();
      std::printf("%-34s", file.stem().string().c_str());
      const double seconds = seconds_to_verify(scenario, VerifyRequest().seed, default_seconds);
      slowest = std::max(slowest, print_cell(seconds));
      std::printf("\n");
    }
  }
  state.counters["slowest_seconds"] = std::min(slowest, default_seconds);  // must be finite
}

BENCHMARK(design_corpus)->Name("fuzz/design_corpus")->Iterations(1)->Unit(benchmark::kSecond);
BENCHMARK(library)->Name("fuzz/library")->Iterations(1)->Unit(benchmark::kSecond);
BENCHMARK(fixed_variants)->Name("fuzz/fixed_variants")->Iterations(1)->Unit(benchmark::kSecond);

}  // namespace
}  // namespace netsplit::bench
#endif
