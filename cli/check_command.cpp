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
#include "cli/output_file.h"
#include "cli/regression_file.h"
#include "cli/script_warnings.h"
#include "core/library/share_link_check.h"
#include "core/report/check_text.h"
#include "core/report/found_scenario.h"
#include "core/report/run_report.h"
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
};

// Sets what the option says, where it was given.
template <class Number>
Status take(const char* option, const std::string& text, std::uint64_t low, std::uint64_t high,
            Number& value) {
  if (text.empty()) return Done{};
  const Result<std::uint64_t> number = number_in_range(std::string("--") + option, text, low, high);
  if (!number) return Error{number.error()};
  value = static_cast<Number>(number.value());
  return Done{};
}

Status take_duration(const std::string& option, const std::string& text, Clock::duration& value) {
  if (text.empty()) return Done{};
  const Result<Time> time = parse_duration(text);
  if (!time) return Error{option + ": " + time.error()};
  if (time.value() < 1 || time.value() > hours(24 * 365))
    return Error{option + " " + text + ": expected a duration such as 30s or 2min"};
  value = std::chrono::microseconds(time.value());
  return Done{};
}

Result<Request> request_of(const CheckWords& words, const Scenario& scenario) {
  Request request;
  check::CheckOptions& options = request.options;
  options = check_options_of(scenario);
  options.limits.bytes_max = std::int64_t{2} << 30;
  request.threads = machine_threads();
  const std::string repeats = words.repeats == "unbounded" ? "" : words.repeats;
  if (words.repeats == "unbounded") options.repeats = check::repeats_unbounded;
  for (const Status& status :
       {take("drops", words.drops, 0, check::faults_max, options.faults.drops),
        take("duplicates", words.duplicates, 0, check::faults_max, options.faults.duplicates),
        take("crashes", words.crashes, 0, check::faults_max, options.faults.crashes),
        take("repeats", repeats, 0, 1'000'000, options.repeats),
        take("states", words.states, 1, 1'000'000'000'000, options.limits.states_max),
        take("depth", words.depth, 1, 1'000'000'000, options.limits.depth_max),
        take("threads", words.threads, 1, 256, request.threads)}) {
    if (!status) return Error{status.error()};
  }
  set_faults(options, scenario, options.faults);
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
  explicit ProgressLine(bool wanted) : wanted_(wanted) {}
  ~ProgressLine() { clear(); }

  void show(const check::Progress& progress) {
    const Clock::time_point now = Clock::now();
    if (!wanted_ || now - shown_ < std::chrono::milliseconds(100)) return;
    shown_ = now;
    const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(now - begun_).count();
    const std::uint64_t rate = ms <= 0 ? 0 : progress.distinct * 1000 / std::uint64_t(ms);
    const std::string line = short_number(progress.distinct) + " states, " + short_number(rate) +
                             "/s, depth " + std::to_string(progress.depth) + ", " +
                             short_number(progress.frontier) + " queued";
    std::fprintf(stderr, "\r%s", pad_right(line, width_).c_str());
    std::fflush(stderr);
    width_ = std::max(width_, columns_of(line));
  }
  // What was found, on a line that stays.
  void found(const check::CheckedProperty& property) {
    if (!wanted_ || property.standing != PropertyStatus::violated) return;
    clear();
    std::fprintf(stderr, "Found: %s violated. %s\n", property.name.c_str(),
                 property.witness.why.c_str());
  }
  void clear() {
    if (width_ > 0) std::fprintf(stderr, "\r%s\r", std::string(width_, ' ').c_str());
    width_ = 0;
  }

 private:
  bool wanted_;
  Clock::time_point begun_ = Clock::now();
  Clock::time_point shown_ = begun_;
  std::size_t width_ = 0;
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
  Result<Source> source = open_source(words.what, words.set);
  if (!source) return refuse(source.error());
  Scenario& scenario = source.value().scenario;
  if (words.ignore_model) scenario = without_model(std::move(scenario));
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

  ProgressLine line(!words.json && shows_progress());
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
    print((scenario.id.empty() ? std::string() : scenario.id + ": ") +
          (scenario.title.empty() ? scenario.setup.protocol : scenario.title) + "  (" +
          scenario.setup.protocol + ")\n");
    const bool fails_strict = words.strict && !warnings.empty();
    print(std::string("Result: ") +
          (fails_strict ? "failed because of warnings (--strict); " : "") +
          check_result(scenario, report, stop) + "\n\n");
    print(check_properties_text(scenario, report));
    print(coverage_of(scenario, report, request.value(), stop, taken) + "\n");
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
