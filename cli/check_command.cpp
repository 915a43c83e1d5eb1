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
#include "core/report/run_report.h"
#include "core/run/code_identity.h"
#include "core/scenario/registry.h"
#include "core/search/checking_setup.h"
#include "core/search/found_scenario.h"
#include "core/threads/threads.h"

namespace netsplit::cli {
namespace {

using Clock = std::chrono::steady_clock;

struct Request {
  CheckPlan plan;
  Clock::duration time_max = Clock::duration::max();
  int threads = machine_threads();
  std::unique_ptr<CheckpointFile> kept;
};

Result<std::int64_t> parse_bound(const CheckBound& bound, const std::string& text) {
  constexpr std::uint64_t repeats_max = 1'000'000;
  const std::string option = std::string("--") + bound.option;
  if (bound.is_duration) {
    const Result<Time> read = parse_duration(text);
    if (!read) return Error{option + ": " + read.error()};
    if (read.value() <= 0) return Error{option + ": expected a positive duration"};
    return read.value();
  }
  const bool is_repeats = bound.value == &CheckRequest::repeats;
  if (is_repeats && text == "unbounded") return std::int64_t{check::repeats_unbounded};
  const Result<std::uint64_t> number =
      number_in_range(option, text, static_cast<std::uint64_t>(bound.low),
                      is_repeats ? repeats_max : static_cast<std::uint64_t>(bound.high));
  if (!number) return number.failure();
  return static_cast<std::int64_t>(number.value());
}

Result<CheckPlan> plan_of(const CheckWords& words, Scenario scenario) {
  CheckRequest request;
  request.timed = words.timed;
  request.small = words.small;
  request.symmetry = words.symmetry;
  request.ignores_model = words.ignore_model;
  for (const CheckBound& bound : check_bounds()) {
    const std::string& text = words.bounds.at(bound.option);
    if (text.empty()) continue;
    const Result<std::int64_t> value = parse_bound(bound, text);
    if (!value) return value.failure();
    request.*bound.value = value.value();
  }
  return plan_check(std::move(scenario), request);
}

Result<Request> request_of(const CheckWords& words, Scenario scenario) {
  Result<CheckPlan> plan = plan_of(words, std::move(scenario));
  if (!plan) return plan.failure();
  Request request;
  request.plan = std::move(plan).value();
  if (!request.plan.overridden.empty())
    note("--small: the small setup has its own value for " + listed(request.plan.overridden));
  check::CheckOptions& options = request.plan.options;
  if (options.timed && !words.save.empty()) return Error{"--save cannot be combined with --timed"};
  const Status threads = take_number("threads", words.threads, 1, 256, request.threads);
  if (!threads) return threads.failure();
  options.limits.bytes_max = std::int64_t{2} << 30;
  if (!words.memory.empty()) {
    const Result<std::int64_t> bytes = bytes_of_text(words.memory);
    if (!bytes) return bytes.failure();
    options.limits.bytes_max = bytes.value();
  }
  Clock::duration every = std::chrono::minutes(1);
  for (const Status& status : {take_duration("--time", words.time, request.time_max),
                               take_duration("--save-every", words.save_every, every)}) {
    if (!status) return status.failure();
  }
  if (words.save.empty()) {
    if (words.resume) return Error{"--resume requires --save FILE"};
    if (!words.save_every.empty()) return Error{"--save-every requires --save FILE"};
    return request;
  }
  request.kept = std::make_unique<CheckpointFile>(words.save, every, !words.save_every.empty());
  const Status opened = request.kept->open(words.resume, options.resume);
  if (!opened) return opened.failure();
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
  for (const CoverageLine& line : check_coverage(scenario, request.plan.options, report, stop, ms))
    text += pad_right(line.label.english(), 13) + line.text.english() + "\n";
  return text;
}

}  // namespace

int check(const CheckWords& words) {
  Result<Source> source = open_source_to_search(words.what, words.set);
  if (!source) return refuse(source.error());
  const Result<std::string> code_file =
      words.regression ? code_file_for(words.what, words.out) : std::string();
  if (!code_file) return refuse(code_file.error());
  Result<Request> request = request_of(words, std::move(source.value().scenario));
  if (!request) return refuse(request.error());
  const Scenario& scenario = request.value().plan.scenario;
  check::CheckOptions& options = request.value().plan.options;

  Result<OutputFile> file = OutputFile::open_if_named("--out", words.out);
  if (!file) return refuse(file.error());

  ProgressLine line(!words.json);
  const Clock::time_point begun = Clock::now();
  const auto on_progress = [&](const check::Progress& progress) {
    line.show(progress);
    return !is_interrupted() && Clock::now() - begun < request.value().time_max;
  };
  options.on_found = [&](const check::CheckedProperty& one) { line.found(one); };
  std::optional<Interruptible> interruptible(std::in_place);
  const auto explore = [&] {
    return explore_setup(scenario.setup, options, on_threads(request.value().threads), on_progress);
  };
  Result<check::CheckReport> made = explore();
  const bool may_have_changed =
      !scenario.claims.empty() || scenario.fault_model || was_corrected(scenario.setup.code);
  if (!made && options.resume &&
      (request.value().kept->is_outdated() ||
       (may_have_changed && request.value().kept->is_of_another_check()))) {
    const Status anew = request.value().kept->begin_anew(
        request.value().kept->is_of_another_check()
            ? "the checkpoint belongs to another check, or to an earlier version of the scenario"
            : "the protocol has changed since the checkpoint was written");
    if (!anew) return refuse(anew.error());
    options.resume = false;
    made = explore();
  }
  const Clock::duration taken = Clock::now() - begun;
  interruptible.reset();
  line.clear();
  if (!made) return refuse(made.error());
  const check::CheckReport& report = made.value();
  const std::string stop = reason_of(report.exploration.stop);
  const CheckVerdict verdict = check_verdict_of(scenario, report);
  const check::CheckedProperty* shown = verdict.shown;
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
    const Status written = file.value().write_or_print(shown_text());
    if (!written) return refuse(written.error());
  }
  if (words.out == "-") {
    // The scenario is all that is printed.
  } else if (words.json) {
    print(json_with_warnings(check_json(scenario, options, report, stop), warnings, words.strict));
  } else {
    print(report_heading(scenario));
    if (words.small)
      print_report("Scenario: " + request.value().plan.small_setup.english() + ".\n");
    const bool fails_strict = words.strict && !warnings.empty();
    print_report(std::string("Result: ") +
                 (fails_strict ? "failed because of warnings (--strict); " : "") +
                 check_result(scenario, options, report, stop) + "\n\n");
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
  return with_warnings(exit_status_of(verdict.outcome, words.allow_undecided), warnings,
                       words.strict);
}

}  // namespace netsplit::cli
