// `netsplit verify`: one verdict for each property, from all searches together.
#include <algorithm>
#include <chrono>
#include <cstdio>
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
#include "cli/shard.h"
#include "cli/status_line.h"
#include "core/base/names.h"
#include "core/report/run_report.h"
#include "core/report/verify_report.h"
#include "core/threads/threads.h"

namespace netsplit::cli {
namespace {

using VerifyClock = std::chrono::steady_clock;

struct VerifySettings {
  VerifyRequest request;
  VerifyControl control;
  std::string code_file;  // that a regression test refers to
  OutputFile counterexample;
  OutputFile junit;
  OutputFile markdown;
};

Status open_unless_printed(const char* option, const std::string& path, OutputFile& file) {
  Result<OutputFile> opened = OutputFile::open_if_named(option, path);
  if (!opened) return opened.failure();
  file = std::move(opened).value();
  return Done{};
}

int printed_files(const VerifyWords& words) {
  return (words.out == "-" ? 1 : 0) + (words.junit == "-" ? 1 : 0) +
         (words.markdown == "-" ? 1 : 0);
}

Status read_settings(const VerifyWords& words, VerifySettings& settings) {
  VerifyRequest& request = settings.request;
  for (const std::string& name : words.property) request.properties.push_back(snake_case(name));
  VerifyClock::duration time_max = std::chrono::seconds(words.runs.empty() ? 10 : 0);
  int threads = machine_threads();
  for (const Status& status : {take_duration("--time", words.time, time_max),
                               take_number("runs", words.runs, 1, UINT64_MAX, request.runs_max),
                               take_number("seed", words.seed, 0, UINT64_MAX, request.seed),
                               take_number("threads", words.threads, 1, 256, threads)}) {
    if (!status) return status;
  }
  settings.control.time_ms_max = std::chrono::ceil<std::chrono::milliseconds>(time_max).count();
  settings.control.execute = on_threads(threads);
  const Result<Shard> shard = shard_of(words.shard);
  if (!shard) return shard.failure();
  request.seed += shard.value().index - 1;
  if (printed_files(words) + (words.json ? 1 : 0) > 1)
    return Error{"only one of --json, --out -, --junit - and --markdown - can use standard output"};
  if (words.regression) {
    Result<std::string> code_file = code_file_for(words.what, words.out);
    if (!code_file) return code_file.failure();
    settings.code_file = std::move(code_file).value();
  }
  Status opened = open_unless_printed("--out", words.out, settings.counterexample);
  if (opened) opened = open_unless_printed("--junit", words.junit, settings.junit);
  return opened ? open_unless_printed("--markdown", words.markdown, settings.markdown) : opened;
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
    line_.show("Verifying: " + counted(report.random.runs, "random run", "random runs") + ", " +
               counted(report.states, "state", "states") + ", " +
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

std::string verify_junit(const VerifyWords& words, const Scenario& scenario,
                         const VerifyReport& report, std::int64_t elapsed_ms) {
  std::vector<TestCase> cases;
  for (const VerifiedProperty& property : report.properties) {
    TestCase& test = cases.emplace_back();
    test.group = is_file(words.what)   ? words.what
                 : scenario.id.empty() ? protocol_label(scenario.setup)
                                       : scenario.id;
    test.name = property.name;
    test.seconds =
        static_cast<double>(elapsed_ms) / 1000 / static_cast<double>(report.properties.size());
    test.message = verdict_phrase(property).english();
    if (property.status == VerifiedProperty::Status::not_tested)
      test.outcome = TestCase::Outcome::error;
    if (!property.fails()) continue;
    test.outcome = TestCase::Outcome::failed;
    if (!property.counterexample->explanation.why.empty())
      test.message += ": " + property.counterexample->explanation.why.english();
    test.details = violation_text(property);
  }
  return junit_xml(cases);
}

std::string verify_text(const VerifyWords& words, const Scenario& scenario,
                        const VerifyReport& report, std::int64_t elapsed_ms, bool fails_strict) {
  constexpr std::size_t label_columns = 15;
  std::string text = report_heading(scenario) +
                     "Result: " + (fails_strict ? "failed because of warnings (--strict); " : "") +
                     verify_headline(report).english() + "\n\n" + verified_properties_text(report);
  for (const CoverageLine& line : verify_coverage(scenario, report, elapsed_ms))
    text += pad_right(line.label.english(), label_columns) + line.text.english() + "\n";
  if (words.out.empty()) return text;
  return text + pad_right("File", label_columns) +
         (saved_violation(report) != nullptr
              ? words.out + " (replay it with \"netsplit run " + words.out + "\")\n"
              : "not written, because no violation was found\n");
}

Status write_or_show(OutputFile& file, const std::string& text) {
  if (file.is_open()) return file.write_or_print(text);
  print(text);
  return Done{};
}

}  // namespace

int verify(const VerifyWords& words) {
  const Result<Source> source = open_source_to_search(words.what, words.set);
  if (!source) return refuse(source.error());
  const Scenario& scenario = source.value().scenario;
  VerifySettings settings;
  if (const Status read = read_settings(words, settings); !read) return refuse(read.error());

  const Interruptible interruptible;
  std::optional<VerifyProgress> progress(std::in_place);
  VerifyControl& control = settings.control;
  control.now_ms = [begun = VerifyClock::now()] {
    return std::chrono::duration_cast<std::chrono::milliseconds>(VerifyClock::now() - begun)
        .count();
  };
  control.is_cancelled = is_interrupted;
  control.on_progress = [&](const VerifyReport& so_far) {
    progress->show(so_far, control.now_ms());
  };
  const Result<VerifyReport> verified = verify_scenario(scenario, settings.request, control);
  const std::int64_t elapsed_ms = control.now_ms();
  progress.reset();
  if (!verified) return refuse(verified.error());

  const VerifyReport& report = verified.value();
  const std::vector<std::string> warnings = warning_lines(words.what, scenario.setup);
  if (words.json) {
    print(json_with_warnings(verify_json(scenario, settings.request, report), warnings,
                             words.strict));
  } else if (printed_files(words) == 0) {
    print_report(
        verify_text(words, scenario, report, elapsed_ms, words.strict && !warnings.empty()));
  }
  Status written = Done{};
  if (const VerifiedProperty* saved = saved_violation(report);
      saved != nullptr && !words.out.empty()) {
    written = write_or_show(settings.counterexample,
                            counterexample_text(saved->counterexample->found.scenario, saved->name,
                                                settings.code_file));
  }
  if (written && !words.junit.empty())
    written = write_or_show(settings.junit, verify_junit(words, scenario, report, elapsed_ms));
  if (written && !words.markdown.empty())
    written = write_or_show(settings.markdown, verify_markdown(scenario, report, elapsed_ms));
  if (!written) return refuse(written.error());
  if (is_interrupted()) end_as_interrupted();
  return with_warnings(exit_status_of(report.verdict()), warnings, words.strict);
}

}  // namespace netsplit::cli
