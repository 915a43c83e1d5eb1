// `netsplit fuzz`: a guided search for a run that violates a property.
#include <chrono>

#include "cli/commands.h"
#include "cli/common.h"
#include "cli/interrupt.h"
#include "cli/line_wrap.h"
#include "cli/output_file.h"
#include "cli/script_warnings.h"
#include "cli/shard.h"
#include "cli/status_line.h"
#include "core/base/escape.h"
#include "core/base/names.h"
#include "core/report/fuzz_report.h"
#include "core/report/run_report.h"
#include "core/report/shrink_report.h"
#include "core/threads/threads.h"

namespace netsplit::cli {
namespace {

using FuzzClock = std::chrono::steady_clock;

struct FuzzSettings {
  FuzzRequest request;
  FuzzClock::duration time_max = FuzzClock::duration::max();
  int threads = machine_threads();
};

Result<FuzzSettings> fuzz_settings(const FuzzWords& words) {
  FuzzSettings settings;
  for (const std::string& name : words.property)
    settings.request.properties.push_back(snake_case(name));
  if (words.runs.empty()) settings.time_max = std::chrono::seconds(60);
  for (const Status& status :
       {take_duration("--time", words.time, settings.time_max),
        take_number("runs", words.runs, 1, UINT64_MAX, settings.request.runs_max),
        take_number("seed", words.seed, 0, UINT64_MAX, settings.request.seed),
        take_number("threads", words.threads, 1, 256, settings.threads)}) {
    if (!status) return status.failure();
  }
  const Result<Shard> shard = shard_of(words.shard);
  if (!shard) return shard.failure();
  settings.request.seed += shard.value().index - 1;
  return settings;
}

std::string command_to_repeat(const FuzzWords& words, const FuzzOutcome& outcome) {
  std::string text = "netsplit fuzz " + shell_quoted(words.what);
  for (const std::string& one : words.set) text += " --set " + shell_quoted(one);
  for (const std::string& one : words.property) text += " --property " + shell_quoted(one);
  if (words.ignore_model) text += " --ignore-model";
  return text + " --seed " + std::to_string(outcome.options.seed) + " --runs " +
         std::to_string(outcome.report.runs);
}

std::string fuzz_text(const FuzzWords& words, const Scenario& scenario, const FuzzOutcome& outcome,
                      std::int64_t elapsed_ms) {
  constexpr std::size_t label_columns = 15;
  const auto row = [](const std::string& label, const std::string& value) {
    return pad_right(label, label_columns) + value + "\n";
  };
  std::string headline = fuzz_headline(outcome).english();
  headline[0] = static_cast<char>(headline[0] - 'A' + 'a');
  std::string text = report_heading(scenario) + "Result: " + headline + "\n\n";
  if (const auto& counterexample = outcome.counterexample) {
    text += describe_violation(counterexample->violation) +
            describe_steps(counterexample->found.scenario.setup, counterexample->violation.name) +
            "\nThe fuzzer shrank the failing run to this scenario:\n" +
            describe_setup(counterexample->found.scenario.setup) + "\n";
    if (!counterexample->fully_shrunk)
      text += "Shrinking stopped early. \"netsplit shrink\" may find a smaller run.\n\n";
  }
  for (const CoverageLine& line : fuzz_coverage(outcome, elapsed_ms))
    text += row(line.label.english(), line.text.english());
  if (outcome.report.runs > 0) text += row("Repeat search", command_to_repeat(words, outcome));
  if (outcome.counterexample) {
    const FoundScenario& found = outcome.counterexample->found;
    text += row("Link", found.link.empty() ? "none: " + found.no_link : found.link);
  }
  if (words.out.empty()) return text;
  return text + row("File", outcome.counterexample
                                ? words.out + " (replay it with \"netsplit run\")"
                                : "not written, because no violation was found");
}

}  // namespace

int fuzz(const FuzzWords& words) {
  Result<Source> source = open_source_to_search(words.what, words.set);
  if (!source) return refuse(source.error());
  Scenario& scenario = source.value().scenario;
  if (words.ignore_model) scenario = without_model(std::move(scenario));
  const Result<FuzzSettings> settings = fuzz_settings(words);
  if (!settings) return refuse(settings.error());
  Result<OutputFile> file = OutputFile::open_if_named("--out", words.out);
  if (!file) return refuse(file.error());

  const Interruptible interruptible;
  const FuzzClock::time_point begun = FuzzClock::now();
  std::int64_t search_ms = 0;
  StatusLine status;
  fuzz::Control control;
  control.execute = on_threads(settings.value().threads);
  control.should_stop = [&] {
    return is_interrupted() || FuzzClock::now() - begun >= settings.value().time_max;
  };
  control.on_progress = [&](const fuzz::Report& report) {
    search_ms =
        std::chrono::duration_cast<std::chrono::milliseconds>(FuzzClock::now() - begun).count();
    if (!status.is_due()) return;
    status.show("Fuzzing: " + counted(report.runs, "run", "runs") + ", " +
                counted(report.states, "abstract state", "abstract states") + ", " +
                std::to_string(search_ms / 1000) + " s");
  };
  const Result<FuzzOutcome> searched = fuzz_scenario(
      scenario, settings.value().request, control, [&](std::int64_t, const Setup& smallest) {
        if (status.is_due()) {
          status.show("Found a violation. Shrinking: " +
                      counted(smallest.script.size(), "entry", "entries") + " left");
        }
        return !is_interrupted();
      });
  status.clear();
  if (!searched) return refuse(searched.error());

  const FuzzOutcome& outcome = searched.value();
  const std::string scenario_text =
      outcome.counterexample ? write_scenario(outcome.counterexample->found.scenario) : "";
  if (file.value().is_open() && outcome.counterexample) {
    const Status written = file.value().write_or_print(scenario_text);
    if (!written) return refuse(written.error());
  }
  const std::vector<std::string> warnings = warning_lines(words.what, scenario.setup);
  if (words.out == "-") {
    print(scenario_text);
  } else if (words.json) {
    print(json_with_warnings(fuzz_json(outcome), warnings, false));
  } else {
    print_report(fuzz_text(words, scenario, outcome, search_ms));
  }
  if (is_interrupted()) {
    note("interrupted: the report covers only the runs that finished");
    end_as_interrupted();
  }
  return with_warnings(exit_status_of(outcome.verdict()), warnings, false);
}

}  // namespace netsplit::cli
