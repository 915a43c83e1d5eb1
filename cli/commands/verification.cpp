#include "cli/commands/verification.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <set>
#include <utility>

#include "cli/output/line_wrap.h"
#include "cli/output/printed_command.h"
#include "cli/output/regression_file.h"
#include "cli/output/script_warnings.h"
#include "cli/output/status_line.h"
#include "cli/shared/loader.h"
#include "cli/shared/search_limits.h"
#include "core/base/names.h"
#include "core/base/node_semantics.h"
#include "core/base/platform/files.h"
#include "core/base/platform/platform.h"
#include "core/base/printable_text.h"
#include "core/library/page_address.h"
#include "core/report/run_report.h"
#include "core/report/variation_report.h"
#include "core/report/verify_report.h"
#include "core/report/verify_summary.h"
#include "core/run/script_bundle.h"
#include "core/scenario/registry.h"

namespace netsplit::cli {
namespace {

constexpr std::size_t terminal_link_bytes_max = 200;

// Shows the counts on one changing line, and each violation on a line that stays.
class VerifyProgress {
 public:
  explicit VerifyProgress(bool interrupt_reports) : interrupt_reports_(interrupt_reports) {}

  void show(const VerifyReport& report, std::int64_t elapsed_ms) {
    for (const VerifiedProperty& property : report.properties) {
      if (!line_.is_enabled() || !property.fails() || !announced_.insert(property.name).second)
        continue;
      line_.clear();
      note((property.is_error_check() ? "found an error in the code"
                                      : "found a violation of " + property.name) +
           (interrupt_reports_ ? "; Ctrl-C prints the report so far" : ""));
    }
    if (!line_.is_due()) return;
    const std::uint64_t left = report.single_faults.pending;
    line_.show(
        "Verifying: " + counted(report.single_faults.runs + report.random.runs, "run", "runs") +
        ", " + counted(report.states, "state", "states") + ", " +
        (left > 0 ? counted(left, "single fault", "single faults") + " left, " : "") +
        std::to_string(elapsed_ms / 1000) + " s");
  }

 private:
  bool interrupt_reports_;
  StatusLine line_;
  std::set<std::string> announced_;
};

VerifyRequest request_for(const VerifyOptions& options, const std::string& what) {
  VerifyRequest request = options.request;
  request.explains_every_message = options.every_message;
  if (!options.time && request.runs_max == UINT64_MAX)
    request.finishing_ms_max = request.must_finish ? endless_finishing_ms : usual_finishing_ms;
  if (what.ends_with(".js") || what.ends_with(".mjs") || is_typescript(what))
    request.file = printable_text(what.substr(what.find_last_of("/\\") + 1));
  return request;
}

// An untitled script is headed with the name of its file.
Scenario with_heading(const VerifyOptions& options, const Verification& done) {
  Scenario scenario = done.scenario;
  const std::string file = request_for(options, done.what).file;
  if (!file.empty() && scenario.title == untitled_script) scenario.title = file;
  return scenario;
}

std::string finishing_command(const VerifyOptions& options, const std::string& what) {
  VerifyRequest request = options.request;
  request.runs_max = UINT64_MAX;
  request.must_finish = true;
  return printed_command("verify", what) + repeated_option("--set", options.set) +
         command_arguments(search_options(request));
}

// The lines below the properties. The short form ends with a hint if the report has room for one.
std::vector<CoverageLine> coverage_lines(const VerifyOptions& options, const Verification& done) {
  const auto relied =
      std::ssize(failed_variations(done.report, Variation::Consequence::assumption));
  const bool hides_runs =
      relied > 0 && !options.assumptions &&
      (options.verbose || done.report.outcome() != VerifyOutcome::only_as_written);
  if (options.verbose) {
    std::vector<CoverageLine> lines = verify_coverage(done.scenario, done.report, done.elapsed_ms);
    if (hides_runs) lines.insert(lines.begin() + relied, {{}, "--assumptions shows how"});
    return lines;
  }
  std::vector<CoverageLine> lines = brief_coverage(done.scenario, done.report);
  if (lines.size() < brief_lines_max) {
    lines.push_back(
        {"Details",
         std::string("--verbose lists what was tried") +
             (hides_runs ? ", and --assumptions what fails without each assumption" : "")});
  }
  return lines;
}

VerifyReport with_full_urls(VerifyReport report, const std::string& page) {
  const auto complete = [&](VerifiedProperty& property) {
    if (property.counterexample && !property.counterexample->found.link.empty())
      property.counterexample->found.link.insert(0, page);
  };
  for (VerifiedProperty& property : report.properties) complete(property);
  for (TriedVariation& variation : report.variations) {
    if (variation.violated) complete(*variation.violated);
  }
  return report;
}

// A full URL becomes a hyperlink (OSC 8), which other terminals show as its plain text.
std::string link_for_terminal(const std::string& link) {
  if (link.size() <= terminal_link_bytes_max) return link;
  std::string text = with_commas(link.size()) + " characters";
  if (!link.starts_with('#') && wants_colour()) {
    const std::string escape(1, own_escape);
    text = escape + "]8;;" + link + escape + "\\" + text + escape + "]8;;" + escape + "\\";
  }
  return text + "; --link prints it, and --open shows the finding";
}

}  // namespace

int VerifyOptions::printed_files() const {
  return (out == "-" ? 1 : 0) + (junit == "-" ? 1 : 0) + (markdown == "-" ? 1 : 0);
}

std::string VerifyOptions::page_address() const {
  const char* variable = std::getenv("NETSPLIT_PAGE");
  return page_address_of(page.empty() && variable != nullptr ? variable : page);
}

const VerifiedProperty* Verification::first_violation() const {
  const VerifiedProperty* first = nullptr;
  for (const VerifiedProperty& property : report.properties) {
    if (property.counterexample && (first == nullptr || (property.fails() && !first->fails())))
      first = &property;
  }
  return first;
}

const VerifiedProperty* Verification::first_finding(const VerifyOptions& options) const {
  if (first_violation() != nullptr) return first_violation();
  using Consequence = Variation::Consequence;
  for (const auto& [is_wanted, consequence] :
       {std::pair(options.request.is_robust, Consequence::workload),
        std::pair(options.assumptions, Consequence::assumption)}) {
    const std::vector<const TriedVariation*> failed = failed_variations(report, consequence);
    if (is_wanted && !failed.empty()) return &*failed.front()->violated;
  }
  return nullptr;
}

SearchControl verify_control(const VerifyOptions& options) {
  const bool has_run_limit = options.request.runs_max != UINT64_MAX;
  return search_control(options.threads,
                        has_run_limit
                            ? options.time
                            : options.time.value_or(std::chrono::milliseconds(usual_verify_ms)));
}

Result<Verification> run_verification(const VerifyOptions& options, const std::string& what,
                                      Scenario scenario, const SearchControl& control) {
  VerifyProgress progress(!options.watch);
  Result<VerifyReport> report = verify_scenario(
      scenario, request_for(options, what), control,
      [&](const VerifyReport& so_far) { progress.show(so_far, control.elapsed_ms()); });
  if (!report) return report.failure();
  Verification done{what, std::move(scenario), std::move(report).value(), control.elapsed_ms(), {}};
  Setup searched = done.scenario.setup;
  if (done.report.has_node_semantics) add_node_semantics(searched.defaults);
  done.warnings = warning_lines(what, searched);
  return done;
}

std::string headline_of(const VerifyOptions& options, const Verification& done) {
  const bool fails_strict = options.strict && !done.warnings.empty();
  std::string headline = verify_headline(done.report).english();
  if (done.report.outcome() == VerifyOutcome::unfinished && can_finish(done.report))
    headline += "; to finish, run " + finishing_command(options, done.what);
  return (fails_strict ? "Failed because of warnings (--strict). " : "") + headline;
}

void print_verification(const VerifyOptions& options, const Verification& done,
                        const std::string& out) {
  constexpr std::size_t label_columns = 15;
  VerifyDetail detail{options.verbose, options.assumptions};
  if (!options.link && platform::is_terminal(stdout)) detail.link_text = link_for_terminal;
  print_report(headline_of(options, done) + "\n" +
               (options.verbose ? report_heading(with_heading(options, done)) : ""));
  print_report(
      verified_properties_text(with_full_urls(done.report, options.page_address()), detail),
      detail.link_text != nullptr);
  std::string text = coverage_text(coverage_lines(options, done), label_columns);
  if (!out.empty()) {
    text +=
        pad_right("File", label_columns) +
        (done.first_finding(options) != nullptr
             ? out + "\n" + pad_right("Replay", label_columns) + command_on_file("run", out) + "\n"
             : "not written, because no violation was found\n");
  }
  print_report(text);
}

std::string verification_json(const VerifyOptions& options, const Verification& done) {
  return json_with_warnings(verify_json(done.scenario, options.request, done.report), done.warnings,
                            options.strict);
}

std::string verification_markdown(const VerifyOptions& options, const Verification& done) {
  return verify_markdown(with_heading(options, done),
                         with_full_urls(done.report, options.page_address()), done.elapsed_ms);
}

std::vector<TestCase> verification_tests(const VerifyOptions& options, const Verification& done) {
  const VerifyReport report = with_full_urls(done.report, options.page_address());
  const Scenario& scenario = done.scenario;
  std::vector<TestCase> cases;
  for (const VerifiedProperty& property : report.properties) {
    TestCase& test = cases.emplace_back();
    test.group = platform::exists(done.what) ? done.what
                 : scenario.id.empty()       ? protocol_label(scenario.setup)
                                             : scenario.id;
    test.name = property.name;
    test.seconds =
        static_cast<double>(done.elapsed_ms) / 1000 / static_cast<double>(report.properties.size());
    test.message = verdict_phrase(property).english();
    if (property.status() == VerifiedProperty::Status::not_tested && !options.allow_undecided)
      test.outcome = TestCase::Outcome::error;
    if (!property.fails()) continue;
    test.outcome = TestCase::Outcome::failed;
    if (!property.counterexample->explanation.why.empty())
      test.message += ": " + property.counterexample->explanation.why.english();
    test.details = violation_text(property);
  }
  for (const TriedVariation* one : failed_variations(report, Variation::Consequence::workload)) {
    if (!options.request.is_robust) break;
    cases.push_back({cases.front().group, one->violated->name + " with " + one->what.english(), 0,
                     TestCase::Outcome::failed, variation_verdict(*one).english(),
                     variation_text(*one)});
  }
  const auto passes = [](const TestCase& one) { return one.outcome == TestCase::Outcome::passed; };
  if (report.verdict(options.request) == RunVerdict::undecided && !options.allow_undecided &&
      std::all_of(cases.begin(), cases.end(), passes))
    cases.push_back(unverified_test(cases.front().group, headline_of(options, done)));
  return cases;
}

std::string unverified_headline(const std::string& name, const std::string& error) {
  const std::string line = error.substr(0, error.find('\n'));
  return "not verified: " + line.substr(line.starts_with(name + ": ") ? name.size() + 2 : 0);
}

TestCase unverified_test(const std::string& name, const std::string& error) {
  return {name, "verify", 0, TestCase::Outcome::error, error, error};
}

int conclude_verification(const VerifyOptions& options, const Verification& done) {
  return with_warnings(
      exit_status_of(done.report.verdict(options.request), options.allow_undecided), done.warnings,
      options.strict);
}

Status VerifyFiles::open(const VerifyOptions& options, const std::string& what,
                         const std::string& out, bool has_reports) {
  if (options.regression) {
    const Result<std::string> code_file = code_file_for(what, out);
    if (!code_file) return code_file.failure();
    code_file_ = code_file.value();
  }
  Status opened = out_.open("--out", out);
  if (opened && has_reports) opened = junit_.open("--junit", options.junit);
  if (opened && has_reports) opened = markdown_.open("--markdown", options.markdown);
  return opened;
}

Status VerifyFiles::save(const VerifyOptions& options, const Verification& done) {
  Status written = Done{};
  if (const VerifiedProperty* saved = done.first_finding(options);
      saved != nullptr && out_.is_open()) {
    written = out_.save_or_print(counterexample_text(
        done.scenario, saved->counterexample->found.scenario, saved->name, code_file_));
  }
  if (written && junit_.is_open())
    written = junit_.save_or_print(junit_xml(verification_tests(options, done)));
  if (written && markdown_.is_open())
    written = markdown_.save_or_print(verification_markdown(options, done));
  return written;
}

}  // namespace netsplit::cli
