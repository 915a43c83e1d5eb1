// `netsplit verify` of several scenarios or a folder: one after the other, with one summary.
#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "cli/commands/verification.h"
#include "cli/shared/interrupt.h"
#include "cli/shared/loader.h"
#include "cli/shared/protected_files.h"
#include "cli/shared/scenario_folder.h"
#include "core/base/names.h"
#include "core/base/platform/files.h"
#include "core/library/library.h"
#include "core/report/explanation_text.h"
#include "core/scenario/json_reader.h"

namespace netsplit::cli {
namespace {

struct ScenarioResult {
  std::string name;
  int status = as_expected;
  std::string headline;
  VerifyOutcome outcome{};

  const char* mark() const {
    if (status != not_as_expected && outcome == VerifyOutcome::only_as_written) return "! ";
    if (status == as_expected && outcome == VerifyOutcome::sampled) return "~ ";
    if (status == as_expected && outcome == VerifyOutcome::proved) return "✓ ";
    return status == not_as_expected ? "✗ " : "? ";
  }
};

// Such a file describes one run of a design, and `netsplit run` tests it.
bool is_saved_counterexample(const std::string& file) {
  const Result<std::string> text = read_text_input(file);
  if (!text) return false;
  const Result<Json> json = parse_json(text.value(), file);
  return json && (json.value().contains("regression") || json.value().contains("trace_hash"));
}

Result<std::vector<std::string>> scenarios_to_verify(const std::vector<std::string>& arguments) {
  std::vector<std::string> scenarios;
  std::set<std::filesystem::path> seen;
  const auto add = [&](const std::string& what) {
    if (seen.insert(std::filesystem::path(what).lexically_normal()).second)
      scenarios.push_back(what);
  };
  for (const std::string& what : arguments) {
    if (!platform::is_folder(what) || find_scenario(what) != nullptr) {
      add(what);
      continue;
    }
    const Result<std::vector<std::string>> files = scenarios_in(what);
    if (!files) return files.failure();
    for (const std::string& file : files.value()) {
      if (is_saved_counterexample(file)) {
        note(file + ": skipped, because it is a saved counterexample, for \"netsplit run\"");
        release_input(file);  // --out may name this folder again
      } else {
        add(file);
      }
    }
  }
  if (scenarios.empty()) return Error{"there is nothing to verify but saved counterexamples"};
  return scenarios;
}

// A share link is too long to name its scenario.
std::string short_name_of(const std::string& what) {
  constexpr std::size_t link_bytes_max = 40;
  if (what.size() <= link_bytes_max || platform::exists(what) || !what.contains('#')) return what;
  return what.substr(0, link_bytes_max) + "…";
}

class ManyVerifications {
 public:
  explicit ManyVerifications(const VerifyOptions& options)
      : options_(options), prints_text_(!options.json && options.printed_files() == 0) {}

  void verify(const std::string& what) {
    const std::string name = short_name_of(what);
    if (prints_text_) print("== " + name + "\n");
    markdown_ += "\n# " + markdown_escaped(name) + "\n\n";
    if (const Status verified = verify_and_report(what, name); !verified) {
      const std::string& error = verified.error();
      note(error.starts_with(name) ? error : name + ": " + error);
      record_error(name, bad_input, error);
    }
    if (prints_text_) print("\n");
  }

  void record_error(const std::string& name, int status, const std::string& error) {
    results_.push_back({name, status, unverified_headline(name, error)});
    tests_.push_back(unverified_test(name, error));
    json_.push_back({{"name", name}, {"error", error}});
  }

  void print_summary() const {
    if (options_.json) print(pretty_json(json_));
    if (!prints_text_) return;
    std::vector<std::vector<std::string>> rows;
    rows.reserve(results_.size());
    for (const ScenarioResult& result : results_)
      rows.push_back({result.mark() + result.name, result.headline});
    print("== Summary\n" + table_text(rows) + "\nResult: " + total() + "\n");
  }

  std::string junit() const { return junit_xml(tests_); }

  std::string markdown() const {
    std::string text = "# Summary: " + total() + "\n\n| Scenario | Result |\n|---|---|\n";
    for (const ScenarioResult& result : results_) {
      text +=
          "| " + markdown_escaped(result.name) + " | " + markdown_escaped(result.headline) + " |\n";
    }
    return text + markdown_;
  }

  int status() const {
    for (const int worst : {bad_input, not_as_expected, undecided}) {
      if (count(worst) > 0) return worst;
    }
    return as_expected;
  }

 private:
  std::size_t count(int status) const {
    return static_cast<std::size_t>(
        std::count_if(results_.begin(), results_.end(),
                      [&](const ScenarioResult& one) { return one.status == status; }));
  }

  std::string total() const {
    const std::string scenarios = counted(results_.size(), "scenario", "scenarios");
    if (status() == as_expected) return "no unexpected violation found in " + scenarios;
    std::vector<std::string> parts;
    const auto add = [&](int status, const char* outcome) {
      if (count(status) == 0) return;
      parts.push_back(with_commas(count(status)) + (parts.empty() ? " of " + scenarios : "") +
                      outcome);
    };
    add(not_as_expected, " failed");
    add(bad_input, " could not be verified");
    add(undecided, " ended undecided");
    return listed(parts);
  }

  // In the folder of --out. Two scenarios may have the same name in different folders.
  std::string counterexample_file(const std::string& what) {
    if (options_.out.empty()) return {};
    std::string stem = "scenario";
    if (platform::exists(what) || find_scenario(what) != nullptr)
      stem = std::filesystem::path(what).stem().string();
    std::string name = stem;
    for (int i = 2; !stems_.insert(name).second; ++i) name = stem + "-" + std::to_string(i);
    return (std::filesystem::path(options_.out) / (name + ".counterexample.json")).string();
  }

  Status verify_and_report(const std::string& what, const std::string& name) {
    const std::string out = counterexample_file(what);
    const Result<Source> source = open_source_to_search(what, options_.set);
    if (!source) return source.failure();
    VerifyFiles files;
    if (Status opened = files.open(options_, what, out, false); !opened) return opened;
    const Result<Verification> verified =
        run_verification(options_, what, source.value().scenario, verify_control(options_));
    if (!verified) return verified.failure();
    const Verification& done = verified.value();
    if (prints_text_) print_verification(options_, done, out);
    if (Status saved = files.save(options_, done); !saved) return saved;

    results_.push_back({name, conclude_verification(options_, done), headline_of(options_, done),
                        done.report.outcome()});
    for (TestCase& test : verification_tests(options_, done)) tests_.push_back(std::move(test));
    json_.push_back(Json::parse(verification_json(options_, done)));
    json_.back()["name"] = name;
    markdown_ += verification_markdown(options_, done);
    if (options_.open && done.report.verdict(options_.request) == RunVerdict::not_as_expected &&
        !is_interrupted() && !std::exchange(has_opened_, true))
      open_finding(options_, done);
    return Done{};
  }

  const VerifyOptions& options_;
  bool prints_text_;
  bool has_opened_ = false;
  std::vector<ScenarioResult> results_;
  std::vector<TestCase> tests_;
  Json json_ = Json::array();
  std::string markdown_;
  std::set<std::string> stems_;
};

}  // namespace

int verify_many(const VerifyOptions& options) {
  const Result<std::vector<std::string>> scenarios = scenarios_to_verify(options.what);
  if (!scenarios) return refuse(scenarios.error());
  if (!options.out.empty() && !platform::is_folder(options.out)) {
    return refuse("--out " + options.out +
                  ": with several scenarios, expected an existing folder for the counterexamples");
  }
  if (options.regression && options.out.empty())
    return refuse("--regression requires --out FOLDER");
  // `--junit designs/*.js` would overwrite the first design.
  for (const std::string& report : {options.junit, options.markdown}) {
    if (report.ends_with(".js") || report.ends_with(".mjs") || report.ends_with(".json"))
      return refuse(report + ": expected the name of a report after --junit and --markdown");
  }
  if (!(options.out + options.junit + options.markdown).empty()) {
    for (const std::string& what : scenarios.value()) visit_scenario_files(what, protect_input);
  }
  OutputFile junit, markdown;
  for (const Status& opened :
       {junit.open("--junit", options.junit), markdown.open("--markdown", options.markdown)}) {
    if (!opened) return refuse(opened.error());
  }

  const Interruptible interruptible;
  ManyVerifications all(options);
  for (const std::string& what : scenarios.value()) {
    if (is_interrupted()) {
      all.record_error(short_name_of(what), undecided, "the command was interrupted");
    } else {
      all.verify(what);
    }
  }
  all.print_summary();
  Status written = junit.is_open() ? junit.save_or_print(all.junit()) : Status(Done{});
  if (written && markdown.is_open()) written = markdown.save_or_print(all.markdown());
  if (!written) return refuse(written.error());
  if (is_interrupted()) end_as_interrupted();
  return all.status();
}

}  // namespace netsplit::cli
