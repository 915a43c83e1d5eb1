// `netsplit check`: every run of a scenario instead of one.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <optional>

#include "cli/commands/commands.h"
#include "cli/output/checkpoint_file.h"
#include "cli/output/line_wrap.h"
#include "cli/output/output_file.h"
#include "cli/output/printed_command.h"
#include "cli/output/regression_file.h"
#include "cli/output/script_warnings.h"
#include "cli/output/status_line.h"
#include "cli/shared/common.h"
#include "cli/shared/interrupt.h"
#include "cli/shared/search_limits.h"
#include "core/base/printable_text.h"
#include "core/library/share_link_check.h"
#include "core/report/check_text.h"
#include "core/report/run_report.h"
#include "core/run/code_identity.h"
#include "core/scenario/registry.h"
#include "core/verify/drivers/checking_setup.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit::cli {
namespace {

struct CheckArguments {
  std::string what;
  std::vector<std::string> set;
  CheckRequest request;
  std::optional<std::int64_t> memory;
  std::optional<Duration> time;
  std::optional<Duration> save_every;
  int threads = 1;
  std::string out;
  std::string save;
  bool resume = false;
  bool strict = false;
  bool regression = false;
  bool allow_undecided = false;
  bool json = false;
};

// Opens the checkpoint that --save names, if any, and makes the search use it.
Status open_checkpoint(const CheckArguments& arguments, check::CheckOptions& options,
                       std::optional<CheckpointFile>& checkpoint) {
  if (arguments.save.empty()) {
    if (arguments.resume) return Error{"--resume requires --save FILE"};
    if (arguments.save_every) return Error{"--save-every requires --save FILE"};
    return Done{};
  }
  if (options.timed) return Error{"--save cannot be combined with --timed"};
  options.keeper =
      &checkpoint.emplace(arguments.save, arguments.save_every.value_or(std::chrono::minutes(1)),
                          arguments.save_every.has_value());
  return checkpoint->open(arguments.resume, options.resume);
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
    const std::int64_t ms = stopwatch_.elapsed_ms();
    const std::uint64_t rate = ms <= 0 ? 0 : progress.distinct * 1000 / std::uint64_t(ms);
    line_.show(short_number(progress.distinct) + " states, " + short_number(rate) + "/s, depth " +
               std::to_string(progress.depth) + ", " + short_number(progress.frontier) + " queued");
  }
  // What was found, on a line that stays.
  void found(const check::CheckedProperty& property) {
    if (!line_.is_enabled() || property.standing != PropertyStatus::violated) return;
    clear();
    const std::string line =
        "Found: " + property.name + " violated. " + property.witness.why.c_str();
    std::fputs((printable_text(line) + "\n").c_str(), stderr);
  }
  void clear() { line_.clear(); }

 private:
  StatusLine line_;
  Stopwatch stopwatch_;
};

// Only who cancelled knows why.
std::string reason_of(check::Stop stop) {
  if (stop == check::Stop::cancelled) return is_interrupted() ? "interrupted" : "time";
  return std::string(enumerator_name_of(stop));
}

int check_command(const CheckArguments& arguments) {
  Result<Source> source = open_source_to_search(arguments.what, arguments.set);
  if (!source) return refuse(source.error());
  const Result<std::string> code_file =
      arguments.regression ? code_file_for(arguments.what, arguments.out) : std::string();
  if (!code_file) return refuse(code_file.error());
  Result<CheckPlan> plan = plan_check(std::move(source.value().scenario), arguments.request);
  if (!plan) return refuse(plan.error());
  if (!plan.value().overridden.empty())
    note("--small: the small setup has its own value for " + listed(plan.value().overridden));
  const Scenario& scenario = plan.value().scenario;
  check::CheckOptions& options = plan.value().options;
  std::optional<CheckpointFile> checkpoint;
  OutputFile file;
  Status opened = open_checkpoint(arguments, options, checkpoint);
  if (opened) opened = file.open("--out", arguments.out);
  if (!opened) return refuse(opened.error());

  ProgressLine line(!arguments.json);
  SearchControl control = search_control(arguments.threads, arguments.time);
  control.bytes_max = arguments.memory.value_or(std::int64_t{2} << 30);
  const auto on_progress = [&](const check::Progress& progress) { line.show(progress); };
  options.on_found = [&](const check::CheckedProperty& one) { line.found(one); };
  std::optional<Interruptible> interruptible(std::in_place);
  const auto explore = [&] { return run_check_plan(plan.value(), control, on_progress); };
  Result<check::CheckReport> made = explore();
  const bool may_have_changed =
      !scenario.claims.empty() || scenario.fault_model || was_corrected(scenario.setup.code);
  if (!made && options.resume &&
      (checkpoint->is_outdated() || (may_have_changed && checkpoint->is_of_another_check()))) {
    const Status anew = checkpoint->begin_anew(
        checkpoint->is_of_another_check()
            ? "the checkpoint belongs to another check, or to an earlier version of the scenario"
            : "the protocol has changed since the checkpoint was written");
    if (!anew) return refuse(anew.error());
    options.resume = false;
    made = explore();
  }
  const std::int64_t taken_ms = control.elapsed_ms();
  interruptible.reset();
  line.clear();
  if (!made) return refuse(made.error());
  const check::CheckReport& report = made.value();
  const std::string stop = reason_of(report.exploration.stop);
  const CheckVerdict verdict = check_verdict_of(scenario, report);
  const check::CheckedProperty* shown = verdict.shown;
  const std::vector<std::string> warnings = warning_lines(arguments.what, scenario.setup);

  if (file.is_open() && shown != nullptr) {
    const Status saved = file.save_or_print(counterexample_text(
        scenario, scenario_of(scenario, *shown), shown->name, code_file.value()));
    if (!saved) return refuse(saved.error());
  }
  if (arguments.out == "-") {
    // The scenario is all that is printed.
  } else if (arguments.json) {
    print(json_with_warnings(check_json(scenario, options, report, stop), warnings,
                             arguments.strict));
  } else {
    print(report_heading(scenario));
    if (arguments.request.small)
      print_report("Scenario: " + plan.value().small_setup.english() + ".\n");
    const bool fails_strict = arguments.strict && !warnings.empty();
    print_report(std::string("Result: ") +
                 (fails_strict ? "failed because of warnings (--strict); " : "") +
                 check_result(scenario, options, report, stop) + "\n\n");
    print_report(check_properties_text(scenario, report));
    print_report(coverage_text(check_coverage(scenario, options, report, stop, taken_ms), 13) +
                 "\n");
    if (!is_interrupted() && should_offer_small_setup(scenario, report))
      print_report(
          "The search reached its limit before it finished. To check the same protocol and "
          "parameters in a smaller scenario, add --small.\n");
    if (shown != nullptr) {
      const Result<std::string> link = link_to(scenario_of(scenario, *shown));
      print("Link   " + shown->name + ": " + (link ? link.value() : "none: " + link.error()) +
            "\n");
    }
    if (!arguments.out.empty()) {
      print(shown == nullptr ? "File   not written: no counterexample was found\n"
                             : "File   " + arguments.out + "\nReplay " +
                                   command_on_file("run", arguments.out) + "\n");
    }
  }
  // What was found is told first: it took as long as what could not be kept.
  if (checkpoint && !checkpoint->status()) return refuse(checkpoint->status().error());
  if (is_interrupted()) end_as_interrupted();
  return with_warnings(exit_status_of(verdict.outcome, arguments.allow_undecided), warnings,
                       arguments.strict);
}

}  // namespace

void add_check_command(Commands& commands) {
  Command& command =
      commands.add("check", "Model-check a scenario: explore every order of its events");
  CheckArguments& arguments = command.runs(check_command);
  command.scenario(arguments.what);
  command.set(arguments.set);
  command.options(search_options(arguments.request));
  command.search_memory(arguments.memory);
  command.duration("--time", arguments.time,
                   "Stop after this much wall-clock time, such as 30s [default: no limit]");
  command.threads(arguments.threads);
  command.text("--save", "FILE", arguments.save, "Write a checkpoint to FILE, for --resume");
  command.duration("--save-every", arguments.save_every,
                   "Time between checkpoints. One is also written when the search stops "
                   "[default: 1min]");
  command.flag("--resume", arguments.resume, "Resume from the --save checkpoint, if it exists");
  command.text("--out", "FILE", arguments.out,
               "Write the counterexample to FILE as a scenario (- for standard output)");
  command.regression(arguments.regression);
  command.strict(arguments.strict);
  command.allow_undecided(arguments.allow_undecided);
  command.json(arguments.json);
  command.help(
      {"The model checker searches the state space for violations of safety and liveness "
       "properties, within bounds on faults and timers. By default it allows as many drops, "
       "duplicates and crashes as the scenario's schedule contains, or more if the scenario's "
       "network settings or fault model call for them.",
       {{"Find a counterexample and replay it",
         {"netsplit check lock-gc-pause --states 100000 --out found.json",
          "netsplit run found.json"}},
        {"Allow one crash, and search for at most 2 seconds",
         {"netsplit check 2pc-commit --crashes 1 --time 2s"}},
        {"Check whether fencing tolerates a pause of any length",
         {"netsplit check lock-fenced --timed --pauses 1"}}},
       {{as_expected, "No unexpected violation was found within the bounds"},
        {not_as_expected, "An unexpected violation was found, or --strict found a warning"},
        {bad_input, bad_input_help},
        {undecided,
         "No unexpected violation was found, but a limit such as --time or --memory left a "
         "property undecided, no request was made, or the model checker can check none of the "
         "protocol's properties"}}});
}

}  // namespace netsplit::cli
