// `netsplit check`: every run of a scenario instead of one.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <memory>
#include <optional>

#include "cli/checkpoint_file.h"
#include "cli/commands.h"
#include "cli/common.h"
#include "cli/interrupt.h"
#include "cli/line_wrap.h"
#include "cli/output_file.h"
#include "cli/regression_file.h"
#include "cli/script_warnings.h"
#include "cli/status_line.h"
#include "core/library/share_link_check.h"
#include "core/report/check_text.h"
#include "core/report/checking_setup.h"
#include "core/report/found_scenario.h"
#include "core/report/run_report.h"
#include "core/report/timed_check_report.h"
#include "core/run/code_identity.h"
#include "core/scenario/registry.h"
#include "core/threads/threads.h"

namespace netsplit::cli {
namespace {

using Clock = std::chrono::steady_clock;

struct Request {
  check::CheckOptions options;
  Clock::duration time_max = Clock::duration::max();
  int threads = 1;
  std::unique_ptr<CheckpointFile> kept;
  Phrase small_setup;  // its description; empty without --small
};

Status take_simulated_time(const char* option, const std::string& text, Time& value_us) {
  if (text.empty()) return Done{};
  const Result<Time> read = parse_duration(text);
  if (!read) return Error{std::string(option) + ": " + read.error()};
  if (read.value() <= 0) return Error{std::string(option) + ": expected a positive duration"};
  value_us = read.value();
  return Done{};
}

// Errors: an option is invalid, or belongs to the other kind of check.
Status take_timed_options(const CheckWords& words, check::CheckOptions& options) {
  if (!words.timed) {
    for (const auto& [option, text] : {std::pair{"--pauses", words.pauses},
                                       {"--max-pause", words.max_pause},
                                       {"--delays", words.delays},
                                       {"--max-latency", words.max_latency},
                                       {"--clock-steps", words.clock_steps},
                                       {"--clock-step", words.clock_step},
                                       {"--drift", words.drift},
                                       {"--grid", words.grid}}) {
      if (!text.empty()) return Error{std::string(option) + " requires --timed"};
    }
    return Done{};
  }
  for (const auto& [option, is_given] : {std::pair{"--repeats", !words.repeats.empty()},
                                         {"--symmetry", words.symmetry},
                                         {"--save", !words.save.empty()}}) {
    if (is_given) return Error{std::string(option) + " cannot be combined with --timed"};
  }
  check::TimedBounds& bounds = *options.timed;
  // A size without a count asks for at least one such fault.
  if (!words.max_pause.empty()) bounds.pauses = std::max(bounds.pauses, 1u);
  if (!words.max_latency.empty()) bounds.delays = std::max(bounds.delays, 1u);
  if (!words.clock_step.empty()) bounds.clock_steps = std::max(bounds.clock_steps, 1u);
  for (const Status& status :
       {take_number("pauses", words.pauses, 0, check::faults_max, bounds.pauses),
        take_number("delays", words.delays, 0, check::faults_max, bounds.delays),
        take_number("clock-steps", words.clock_steps, 0, check::faults_max, bounds.clock_steps),
        take_number("drift", words.drift, 0, drift_max_ppm, bounds.drift_ppm),
        take_simulated_time("--max-pause", words.max_pause, bounds.max_pause_us),
        take_simulated_time("--max-latency", words.max_latency, bounds.max_latency_us),
        take_simulated_time("--clock-step", words.clock_step, bounds.clock_step_us),
        take_simulated_time("--grid", words.grid, bounds.grid_us)}) {
    if (!status) return status;
  }
  return Done{};
}

// With --small, replaces the scenario by its protocol's small setup.
Result<Request> request_of(CheckWords words, Scenario& scenario) {
  Request request;
  std::optional<std::uint32_t> small_repeats;
  if (words.small) {
    Result<CheckingSetup> small = checking_setup_of(scenario);
    if (!small) return Error{"--small: " + small.error()};
    if (!small.value().overridden.empty())
      note("--small: the small setup has its own value for " + listed(small.value().overridden));
    request.small_setup = small.value().description();
    scenario = std::move(small.value().scenario);
    words.timed = words.timed || small.value().timed;
    small_repeats = small.value().repeats;
  }
  if (words.ignore_model) scenario = without_model(std::move(scenario));
  check::CheckOptions& options = request.options;
  options = words.timed ? timed_check_options_of(scenario) : check_options_of(scenario);
  options.repeats = small_repeats.value_or(options.repeats);
  options.limits.bytes_max = std::int64_t{2} << 30;
  request.threads = machine_threads();
  const std::string repeats = words.repeats == "unbounded" ? "" : words.repeats;
  if (words.repeats == "unbounded") options.repeats = check::repeats_unbounded;
  for (const Status& status :
       {take_number("drops", words.drops, 0, check::faults_max, options.faults.drops),
        take_number("duplicates", words.duplicates, 0, check::faults_max,
                    options.faults.duplicates),
        take_number("crashes", words.crashes, 0, check::faults_max, options.faults.crashes),
        take_number("repeats", repeats, 0, 1'000'000, options.repeats),
        take_number("states", words.states, 1, 1'000'000'000'000, options.limits.states_max),
        take_number("depth", words.depth, 1, 1'000'000'000, options.limits.depth_max),
        take_number("threads", words.threads, 1, 256, request.threads),
        take_timed_options(words, options)}) {
    if (!status) return Error{status.error()};
  }
  if (!words.timed) set_faults(options, scenario, options.faults);
  if (!words.memory.empty()) {
    const Result<std::int64_t> bytes = bytes_of_text(words.memory);
    if (!bytes) return Error{bytes.error()};
    options.limits.bytes_max = bytes.value();
  }
  options.symmetry = words.symmetry;
  Clock::duration every = std::chrono::minutes(1);
  for (const Status& status : {take_duration("--time", words.time, request.time_max),
                               take_duration("--save-every", words.save_every, every)}) {
    if (!status) return Error{status.error()};
  }
  if (words.save.empty()) {
    if (words.resume) return Error{"--resume requires --save FILE"};
    if (!words.save_every.empty()) return Error{"--save-every requires --save FILE"};
    return request;
  }
  request.kept = std::make_unique<CheckpointFile>(words.save, every, !words.save_every.empty());
  const Status opened = request.kept->open(words.resume, options.resume);
  if (!opened) return Error{opened.error()};
  options.keeper = request.kept.get();
  return request;
}

std::string short_number(std::uint64_t number) {
  if (number < 10'000) return std::to_string(number);
  const char* unit = number < 10'000'000 ? " k" : " M";
  const std::uint64_t tenths = number / (number < 10'000'000 ? 100 : 100'000);
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + unit;
}

// One line on a terminal that keeps changing while the exploration goes on.
class ProgressLine {
 public:
  explicit ProgressLine(bool wanted) : line_(wanted) {}

  void show(const check::Progress& progress) {
    if (!line_.is_due()) return;
    const auto ms =
        std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - begun_).count();
    const std::uint64_t rate = ms <= 0 ? 0 : progress.distinct * 1000 / std::uint64_t(ms);
    line_.show(short_number(progress.distinct) + " states, " + short_number(rate) + "/s, depth " +
               std::to_string(progress.depth) + ", " + short_number(progress.frontier) + " queued");
  }
  // What was found, on a line that stays.
  void found(const check::CheckedProperty& property) {
    if (!line_.is_enabled() || property.standing != PropertyStatus::violated) return;
    clear();
    std::fprintf(stderr, "Found: %s violated. %s\n", property.name.c_str(),
                 property.witness.why.c_str());
  }
  void clear() { line_.clear(); }

 private:
  StatusLine line_;
  Clock::time_point begun_ = Clock::now();
};

// Only who cancelled knows why.
std::string reason_of(check::Stop stop) {
  if (stop == check::Stop::cancelled) return is_interrupted() ? "interrupted" : "time";
  return std::string(enumerator_name_of(stop));
}

std::string coverage_of(const Scenario& scenario, const check::CheckReport& report,
                        const Request& request, const std::string& stop, Clock::duration taken) {
  const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(taken).count();
  std::string text;
  for (const CoverageLine& line : check_coverage(scenario, request.options, report, stop, ms))
    text += pad_right(line.label.english(), 13) + line.text.english() + "\n";
  return text;
}

}  // namespace

int check(const CheckWords& words) {
  Result<Source> source = open_source_to_search(words.what, words.set);
  if (!source) return refuse(source.error());
  Scenario& scenario = source.value().scenario;
  const Result<std::string> code_file =
      words.regression ? code_file_for(words.what, words.out) : std::string();
  if (!code_file) return refuse(code_file.error());
  Result<Request> request = request_of(words, scenario);
  if (!request) return refuse(request.error());

  OutputFile file;
  if (!words.out.empty() && words.out != "-") {
    Result<OutputFile> place = OutputFile::open("--out", words.out);
    if (!place) return refuse(place.error());
    file = std::move(place).value();
  }

  ProgressLine line(!words.json);
  const Clock::time_point begun = Clock::now();
  const auto on_progress = [&](const check::Progress& progress) {
    line.show(progress);
    return !is_interrupted() && Clock::now() - begun < request.value().time_max;
  };
  request.value().options.on_found = [&](const check::CheckedProperty& one) { line.found(one); };
  std::optional<Interruptible> interruptible(std::in_place);
  const auto explore = [&] {
    return explore_setup(scenario.setup, request.value().options,
                         on_threads(request.value().threads), on_progress);
  };
  Result<check::CheckReport> made = explore();
  const bool may_have_changed =
      !scenario.claims.empty() || scenario.fault_model || was_corrected(scenario.setup.code);
  if (!made && request.value().options.resume &&
      (request.value().kept->is_outdated() ||
       (may_have_changed && request.value().kept->is_of_another_check()))) {
    const Status anew = request.value().kept->begin_anew(
        request.value().kept->is_of_another_check()
            ? "the checkpoint belongs to another check, or to an earlier version of the scenario"
            : "the protocol has changed since the checkpoint was written");
    if (!anew) return refuse(anew.error());
    request.value().options.resume = false;
    made = explore();
  }
  const Clock::duration taken = Clock::now() - begun;
  interruptible.reset();
  line.clear();
  if (!made) return refuse(made.error());
  const check::CheckReport& report = made.value();
  const std::string stop = reason_of(report.exploration.stop);
  const check::CheckedProperty* shown = worth_showing(scenario, report);
  const std::vector<std::string> warnings = warning_lines(words.what, scenario.setup);

  // A check's schedule lists every step, so it would never fire the timer that a fix adds.
  const bool is_liveness = shown != nullptr && shown->kind == PropertyKind::finally;
  if (words.regression && is_liveness) {
    note("--regression: a fixed schedule cannot show that " + shown->name +
         " was fixed, so an ordinary counterexample is written; keep the check itself as the test");
  }
  const auto shown_text = [&] {
    return counterexample_text(scenario_of(scenario, *shown), shown->name,
                               is_liveness ? "" : code_file.value());
  };
  if (words.out == "-") {
    if (shown != nullptr) print(shown_text());
  } else if (!words.out.empty() && shown != nullptr) {
    const Status written = file.write_or_print(shown_text());
    if (!written) return refuse(written.error());
  }
  if (words.out == "-") {
    // The scenario is all that is printed.
  } else if (words.json) {
    print(json_with_warnings(check_json(scenario, request.value().options, report, stop), warnings,
                             words.strict));
  } else {
    print(report_heading(scenario));
    if (words.small) print_report("Scenario: " + request.value().small_setup.english() + ".\n");
    const bool fails_strict = words.strict && !warnings.empty();
    print_report(std::string("Result: ") +
                 (fails_strict ? "failed because of warnings (--strict); " : "") +
                 check_result(scenario, report, stop) + "\n\n");
    print_report(check_properties_text(scenario, report));
    print_report(coverage_of(scenario, report, request.value(), stop, taken) + "\n");
    if (!is_interrupted() && should_offer_small_setup(scenario, report))
      print_report(
          "The search reached its limit before it finished. To check the same protocol and "
          "parameters in a smaller scenario, add --small.\n");
    if (shown != nullptr) {
      const Result<std::string> link = link_to(scenario_of(scenario, *shown));
      print("Link   " + shown->name + ": " + (link ? link.value() : "none: " + link.error()) +
            "\n");
    }
    if (!words.out.empty()) {
      print(shown == nullptr
                ? "File   not written: no counterexample was found\n"
                : "File   " + words.out + " (replay it with \"netsplit run " + words.out + "\")\n");
    }
  }
  // What was found is told first: it took as long as what could not be kept.
  if (request.value().kept != nullptr && !request.value().kept->status())
    return refuse(request.value().kept->status().error());
  if (is_interrupted()) end_as_interrupted();
  return with_warnings(exit_status_of(verdict_on(scenario, report), words.allow_undecided),
                       warnings, words.strict);
}

}  // namespace netsplit::cli
