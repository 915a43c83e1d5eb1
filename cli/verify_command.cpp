// `netsplit verify`: one verdict for each property, from all searches together.
#include <algorithm>
#include <chrono>
#include <optional>
#include <set>
#include <utility>

#include "cli/commands.h"
#include "cli/common.h"
#include "cli/interrupt.h"
#include "cli/junit.h"
#include "cli/line_wrap.h"
#include "cli/output_file.h"
#include "cli/regression_file.h"
#include "cli/script_warnings.h"
#include "cli/search_limits.h"
#include "cli/status_line.h"
#include "core/base/names.h"
#include "core/platform/files.h"
#include "core/report/run_report.h"
#include "core/report/verify_report.h"

namespace netsplit::cli {
namespace {

struct VerifyOptions {
  std::string what;
  std::vector<std::string> set;
  VerifyRequest request;
  std::optional<Duration> time;
  int threads = 1;
  std::string out;
  std::string junit;
  std::string markdown;
  bool regression = false;
  bool strict = false;
  bool json = false;
};

int printed_files(const VerifyOptions& options) {
  return (options.out == "-" ? 1 : 0) + (options.junit == "-" ? 1 : 0) +
         (options.markdown == "-" ? 1 : 0);
}

// Shows the counts on one changing line, and each violation on a line that stays.
class VerifyProgress {
 public:
  void show(const VerifyReport& report, std::int64_t elapsed_ms) {
    for (const VerifiedProperty& property : report.properties) {
      if (!line_.is_enabled() || !property.fails() || !announced_.insert(property.name).second)
        continue;
      line_.clear();
      note("found a violation of " + property.name + "; Ctrl-C prints the report so far");
    }
    if (!line_.is_due()) return;
    line_.show(
        "Verifying: " + counted(report.single_faults.runs + report.random.runs, "run", "runs") +
        ", " + counted(report.states, "state", "states") + ", " +
        std::to_string(elapsed_ms / 1000) + " s");
  }

 private:
  StatusLine line_;
  std::set<std::string> announced_;
};

// The first unexpected violation, or else the first violation.
const VerifiedProperty* saved_violation(const VerifyReport& report) {
  const VerifiedProperty* saved = nullptr;
  for (const VerifiedProperty& property : report.properties) {
    if (property.counterexample && (saved == nullptr || (property.fails() && !saved->fails())))
      saved = &property;
  }
  return saved;
}

std::string verify_junit(const VerifyOptions& options, const Scenario& scenario,
                         const VerifyReport& report, std::int64_t elapsed_ms) {
  std::vector<TestCase> cases;
  for (const VerifiedProperty& property : report.properties) {
    TestCase& test = cases.emplace_back();
    test.group = platform::exists(options.what) ? options.what
                 : scenario.id.empty()          ? protocol_label(scenario.setup)
                                                : scenario.id;
    test.name = property.name;
    test.seconds =
        static_cast<double>(elapsed_ms) / 1000 / static_cast<double>(report.properties.size());
    test.message = verdict_phrase(property).english();
    if (property.status() == VerifiedProperty::Status::not_tested)
      test.outcome = TestCase::Outcome::error;
    if (!property.fails()) continue;
    test.outcome = TestCase::Outcome::failed;
    if (!property.counterexample->explanation.why.empty())
      test.message += ": " + property.counterexample->explanation.why.english();
    test.details = violation_text(property);
  }
  return junit_xml(cases);
}

std::string verify_text(const VerifyOptions& options, const Scenario& scenario,
                        const VerifyReport& report, std::int64_t elapsed_ms, bool fails_strict) {
  constexpr std::size_t label_columns = 15;
  std::string text = report_heading(scenario) +
                     "Result: " + (fails_strict ? "failed because of warnings (--strict); " : "") +
                     verify_headline(report).english() + "\n\n" + verified_properties_text(report);
  text += coverage_text(verify_coverage(scenario, report, elapsed_ms), label_columns);
  if (options.out.empty()) return text;
  return text + pad_right("File", label_columns) +
         (saved_violation(report) != nullptr
              ? options.out + " (replay it with \"netsplit run " + options.out + "\")\n"
              : "not written, because no violation was found\n");
}

int verify_command(const VerifyOptions& options) {
  const Result<Source> source = open_source_to_search(options.what, options.set);
  if (!source) return refuse(source.error());
  const Scenario& scenario = source.value().scenario;
  if (printed_files(options) + (options.json ? 1 : 0) > 1)
    return refuse(
        "only one of --json, --out -, --junit - and --markdown - can use standard output");
  const Result<std::string> code_file =
      options.regression ? code_file_for(options.what, options.out) : std::string();
  if (!code_file) return refuse(code_file.error());
  OutputFile out, junit, markdown;
  for (const Status& opened : {out.open("--out", options.out), junit.open("--junit", options.junit),
                               markdown.open("--markdown", options.markdown)}) {
    if (!opened) return refuse(opened.error());
  }
  const VerifyRequest& request = options.request;
  const bool has_run_limit = request.runs_max != UINT64_MAX;

  const Interruptible interruptible;
  std::optional<VerifyProgress> progress(std::in_place);
  const SearchControl control = search_control(
      options.threads,
      has_run_limit ? options.time : options.time.value_or(std::chrono::seconds(10)));
  const auto on_progress = [&](const VerifyReport& so_far) {
    progress->show(so_far, control.elapsed_ms());
  };
  const Result<VerifyReport> verified = verify_scenario(scenario, request, control, on_progress);
  const std::int64_t elapsed_ms = control.elapsed_ms();
  progress.reset();
  if (!verified) return refuse(verified.error());

  const VerifyReport& report = verified.value();
  const std::vector<std::string> warnings = warning_lines(options.what, scenario.setup);
  if (options.json) {
    print(json_with_warnings(verify_json(scenario, request, report), warnings, options.strict));
  } else if (printed_files(options) == 0) {
    print_report(
        verify_text(options, scenario, report, elapsed_ms, options.strict && !warnings.empty()));
  }
  Status written = Done{};
  if (const VerifiedProperty* saved = saved_violation(report); saved != nullptr && out.is_open()) {
    written = out.save_or_print(counterexample_text(scenario, saved->counterexample->found.scenario,
                                                    saved->name, code_file.value()));
  }
  if (written && junit.is_open())
    written = junit.save_or_print(verify_junit(options, scenario, report, elapsed_ms));
  if (written && markdown.is_open())
    written = markdown.save_or_print(verify_markdown(scenario, report, elapsed_ms));
  if (!written) return refuse(written.error());
  if (is_interrupted()) end_as_interrupted();
  return with_warnings(exit_status_of(report.verdict()), warnings, options.strict);
}

}  // namespace

void add_verify_command(Commands& commands) {
  Command& command =
      commands.add("verify", "Find out whether a protocol's properties hold under faults");
  VerifyOptions& options = command.runs(verify_command);
  command.scenario(options.what);
  command.duration("--time", options.time,
                   "Stop after this time [default: 10s, or no limit with --runs]");
  command.options(search_options(options.request));
  command.set(options.set);
  command.seed_shard(options.request.seed);
  command.threads(options.threads);
  command.text("--out", "FILE", options.out,
               "Write the first counterexample to FILE as a scenario (- for standard output)");
  command.regression(options.regression);
  command.text("--junit", "FILE", options.junit, "Write the verdicts to FILE as JUnit XML");
  command.text("--markdown", "FILE", options.markdown,
               "Write the report to FILE as Markdown, with sequence diagrams");
  command.json(options.json);
  command.strict(options.strict);
  command.memory_limit();
  command.help(
      {"The command tries every single fault, and shares the remaining time among the fuzzer, "
       "sweeps and both model checkers, under the "
       "scenario's fault model or the default model. Each property is violated, holds in every run "
       "with up to some number of faults (✓), has no violation in some number of sampled runs (~), "
       "or is "
       "not tested. Every counterexample has been shrunk and replayed.",
       {{"Turn fencing off, and save the counterexample",
         {"netsplit verify lock-fenced --set fencing=off --out bug.json"}},
        {"Get the same verdict on every machine", {"netsplit verify lock-fenced --runs 2000"}}},
       {{as_expected, "No unexpected violation was found"},
        {not_as_expected, "A property is violated unexpectedly, or --strict found a warning"},
        {bad_input, bad_input_help},
        {undecided, "No violation was found, but a property was not tested"}}});
}

}  // namespace netsplit::cli
