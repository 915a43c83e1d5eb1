// `netsplit run` of several scenarios, or of the whole library: in one table, on all processors.
#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/commands/run_setup.h"
#include "cli/output/junit.h"
#include "cli/output/output_file.h"
#include "cli/output/printed_command.h"
#include "cli/output/regression_file.h"
#include "cli/output/run_text.h"
#include "cli/output/script_warnings.h"
#include "cli/output/status_line.h"
#include "cli/shared/common.h"
#include "cli/shared/loader.h"
#include "cli/shared/protected_files.h"
#include "cli/shared/scenario_folder.h"
#include "core/base/escape.h"
#include "core/base/names.h"
#include "core/base/platform/files.h"
#include "core/base/time.h"
#include "core/library/challenge/handout.h"
#include "core/library/library.h"
#include "core/report/run_report.h"
#include "core/run/property_text.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/registry.h"
#include "core/search/threads/threads.h"
#include "core/verify/drivers/headless_run.h"

namespace netsplit::cli {
namespace {

// One run that was asked for.
struct Case {
  std::string what;    // an id, a file or a link
  std::string script;  // a file, or empty
  std::string name() const { return script.empty() ? what : what + " --script " + script; }
};

// How it went.
struct Line {
  std::string group;  // a chapter of the library, or a folder
  ExitStatus status = as_expected;
  std::vector<std::string> cells;  // name, messages, bytes, end, verdicts
  std::string json;
  TestCase test;
  std::optional<Setup> scripted;  // of a run whose protocol is JavaScript
};

constexpr std::size_t right_aligned_from = 1;
constexpr std::size_t verdicts_column = 4;

Result<std::vector<Case>> cases_of(const RunOptions& options) {
  std::vector<std::string> whats;
  if (options.all) {
    for (const Scenario& scenario : catalogue()) whats.push_back(scenario.id);
  }
  for (const std::string& what : options.what) {
    if (!platform::is_folder(what)) {
      whats.push_back(what);
      continue;
    }
    Result<std::vector<std::string>> files = scenarios_in(what);
    if (!files) return files.failure();
    whats.insert(whats.end(), files.value().begin(), files.value().end());
  }
  std::vector<std::string> scripts = options.scripts;
  if (scripts.empty()) scripts.emplace_back();
  std::vector<Case> cases;
  for (const std::string& what : whats) {
    for (const std::string& script : scripts) cases.push_back({what, script});
  }
  return cases;
}

// The properties that do not simply hold, grouped by status: "a, b: violated, as expected".
std::string verdicts_text(const HeadlessRun& run) {
  std::vector<std::pair<std::string, std::vector<std::string>>> groups;
  for (const JudgedProperty& property : run.properties) {
    if (property.state.standing == PropertyStatus::holds && property.as_expected) continue;
    const std::string status = property_status_text(property);
    auto group = std::find_if(groups.begin(), groups.end(),
                              [&](const auto& one) { return one.first == status; });
    if (group == groups.end()) group = groups.insert(group, {status, {}});
    group->second.emplace_back(property.state.name);
  }
  std::string text;
  for (const auto& [status, names] : groups)
    text += (text.empty() ? "" : "; ") + listed(names) + ": " + status;
  return text.empty() ? "all hold" : text;
}

// Each property that is not as expected, with its witness, and how to see it.
void explain(const Scenario& scenario, const HeadlessRun& run, const std::string& command,
             TestCase& test) {
  for (const JudgedProperty& property : run.properties) {
    if (property.as_expected) continue;
    const PropertyState& state = property.state;
    const std::string line = std::string(state.name) + " (" + kind_phrase(state.kind).english() +
                             "): " + property_status_text(property);
    const std::string& why = state.witness.why;
    if (test.message.empty()) test.message = line + (why.empty() ? "" : ": " + why);
    test.details += line + "\n" + description_line(state.name, state.sentence, 2);
    if (!why.empty()) test.details += "  Why: " + why + "\n";
  }
  test.details += "\nTo reproduce:\n" + command + "\n";
  ShareLink link;
  link.scenario = challenge::without_solution(scenario);
  const Result<std::string> text = encode_share_link(link);
  if (text) test.details += "Share link:\n" + text.value() + "\n";
}

// The command that repeats this one run.
std::string replay_command(const Case& one, const RunOptions& options) {
  std::string text = printed_command("run", one.what);
  const auto add = [&](const char* option, const std::string& value) {
    if (!value.empty()) text += std::string(" ") + option + " " + shell_quoted(value);
  };
  add("--script", one.script);
  for (const std::string& assignment : options.set) add("--set", assignment);
  add("--seed", options.seed);
  add("--until", options.until);
  add("--steps", options.steps);
  return text;
}

Line refused(const Case& one, const std::string& group, const std::string& error) {
  Line line;
  line.group = group;
  line.status = bad_input;
  line.cells = {one.name(), "", "", "", error};
  Json json = Json::object();
  json["name"] = one.name();
  json["error"] = error;
  line.json = pretty_json(json);
  line.test.outcome = TestCase::Outcome::error;
  line.test.message = line.test.details = error;
  return line;
}

Line line_of(const Case& one, const RunOptions& options) {
  const std::string folder =
      platform::exists(one.what) ? std::filesystem::path(one.what).parent_path().string() : "";
  Result<Source> source = open_source_unverified(one.what, options.set);
  if (!source) return refused(one, folder, source.error());
  Scenario& scenario = source.value().scenario;
  const std::string group = platform::exists(one.what) ? folder : scenario.chapter;
  const Status changed = change_setup(options, one.script, scenario.setup);
  if (!changed) return refused(one, group, changed.error());
  const Result<HeadlessRun> ran = run_source(source.value(), one.what, options);
  if (!ran) return refused(one, group, ran.error());

  const HeadlessRun& run = ran.value();
  const Counters& counters = run.session->counters();
  Line line;
  line.group = group;
  line.cells = {one.name(), std::to_string(counters.sent), std::to_string(counters.bytes),
                format_time_for_people(run.session->now_us()), verdicts_text(run)};
  if (scenario.setup.code.text != nullptr) line.scripted = scenario.setup;
  const std::optional<ShareLink>& link = source.value().link;
  std::optional<Comparison> compared = link ? replay_link(*link, UINT64_MAX) : std::nullopt;
  const bool differs = compared && compared->outcome == Reproduction::differs;
  const bool is_links_run = is_unchanged(options);
  if (differs && !is_links_run)
    note("the share link no longer reproduces its run. " + compared->sentence.english());
  if (!is_links_run) compared.reset();
  if (options.json) line.json = report_json(scenario, run, "", compared);
  RunVerdict verdict = verdict_on(run.properties);
  if (differs && is_links_run) {
    verdict = RunVerdict::not_as_expected;
    line.cells[verdicts_column] += "; the share link no longer reproduces its run";
    line.test.message = compared->sentence.english();
    line.test.details = compared->sentence.english() + "\n";
  }
  if (verdict == RunVerdict::as_expected) return line;
  line.status = exit_status_of(verdict);
  line.test.outcome =
      line.status == undecided ? TestCase::Outcome::error : TestCase::Outcome::failed;
  explain(scenario, run, replay_command(one, options), line.test);
  return line;
}

// Several runs may share a script, so its warnings are complete only after all of them.
void add_warnings(const Case& one, const RunOptions& options, Line& line) {
  if (!line.scripted) return;
  const std::vector<std::string> warnings = warning_lines(one.what, *line.scripted);
  for (const std::string& warning : warnings) note(warning);
  if (warnings.empty()) return;
  if (options.json) line.json = json_with_warnings(line.json, warnings, options.strict);
  line.cells[verdicts_column] += "; " + counted(warnings.size(), "warning", "warnings");
  if (!options.strict || line.status == not_as_expected) return;
  line.status = not_as_expected;
  line.test.outcome = TestCase::Outcome::failed;
  line.test.message = warnings.front();
  for (const std::string& warning : warnings) line.test.details += warning + "\n";
  line.test.details += "\nTo reproduce:\n" + replay_command(one, options) + " --strict\n";
}

std::vector<Line> run_all_cases(const std::vector<Case>& cases, const RunOptions& options) {
  std::vector<Line> lines(cases.size());
  const auto run_one = [&](std::int32_t i) {
    const auto at = static_cast<std::size_t>(i);
    const Stopwatch stopwatch;
    lines[at] = line_of(cases[at], options);
    TestCase& test = lines[at].test;
    test.group = lines[at].group.empty() ? "netsplit" : lines[at].group;
    test.name = cases[at].name();
    test.seconds = stopwatch.elapsed_seconds();
  };
  on_threads(machine_threads())(static_cast<std::int32_t>(cases.size()), run_one);
  for (std::size_t i = 0; i < lines.size(); ++i) add_warnings(cases[i], options, lines[i]);
  return lines;
}

std::string table_of(const std::vector<Line>& lines) {
  const std::vector<std::string> heads = {"", "messages", "bytes", "end", "properties"};
  std::vector<std::size_t> widths;
  for (std::size_t i = 0; i < heads.size(); ++i) {
    std::size_t width = columns_of(heads[i]);
    for (const Line& line : lines) width = std::max(width, columns_of(line.cells[i]));
    widths.push_back(width);
  }
  const auto row = [&](const std::vector<std::string>& cells) {
    std::string text;
    for (std::size_t i = 0; i < cells.size(); ++i) {
      if (i > 0) text += "  ";
      if (i == verdicts_column)
        text += cells[i];
      else
        text +=
            i < right_aligned_from ? pad_right(cells[i], widths[i]) : pad_left(cells[i], widths[i]);
    }
    return text + "\n";
  };
  std::string text = "    " + row(heads);
  std::string group;
  for (const Line& line : lines) {
    if (line.group != group) text += line.group.empty() ? "\n" : "\n" + line.group + "\n";
    group = line.group;
    text += std::string("  ") + (line.status == as_expected ? "✓ " : "✗ ") + row(line.cells);
  }
  return text;
}

// "Result: all 130 scenarios ran as expected"
std::string total_of(const std::vector<Line>& lines, std::size_t unreadable) {
  const auto with = [&](ExitStatus status) {
    return static_cast<std::size_t>(std::count_if(
        lines.begin(), lines.end(), [&](const Line& line) { return line.status == status; }));
  };
  const std::size_t total = lines.size() + unreadable;
  const std::string scenarios = counted(total, "scenario", "scenarios");
  if (with(as_expected) == total)
    return (total == 1 ? "Result: " : "Result: all ") + scenarios + " ran as expected\n";
  std::vector<std::string> parts;
  const auto add = [&](std::size_t count, const char* outcome) {
    if (count > 0)
      parts.push_back(with_commas(count) + (parts.empty() ? " of " + scenarios : "") + outcome);
  };
  add(with(bad_input) + unreadable, " could not be run");
  add(with(not_as_expected), " did not run as expected");
  add(with(undecided), " ended undecided");
  return "Result: " + listed(parts) + "\n";
}

// Bad input is worse than a verdict that nobody expected, and that than none.
int status_of(const std::vector<Line>& lines) {
  for (const ExitStatus worst : {bad_input, not_as_expected, undecided}) {
    for (const Line& line : lines) {
      if (line.status == worst) return worst;
    }
  }
  return as_expected;
}

}  // namespace

int run_many(const RunOptions& options) {
  if (!options.trace.empty()) return refuse("--trace works with a single scenario only");
  const Result<std::vector<Case>> cases = cases_of(options);
  if (!cases) return refuse(cases.error());
  OutputFile junit;
  if (options.junit.ends_with(".js") || options.junit.ends_with(".json"))
    return refuse("--junit " + options.junit +
                  ": expected the name of the XML report to write, such as results.xml");
  for (const Case& one : cases.value()) {
    if (options.junit.empty()) break;
    visit_scenario_files(one.what, protect_input);
    protect_input(one.script);
  }
  if (const Status opened = junit.open_file("--junit", options.junit); !opened)
    return refuse(opened.error());
  const std::vector<Line> lines = run_all_cases(cases.value(), options);
  if (options.all) {
    for (const std::string& error : library_errors()) refuse(error);
  }
  if (options.json) {
    std::string json;
    for (const Line& line : lines) json += (json.empty() ? "" : ",\n") + line.json;
    print("[" + json + "]\n");
  } else {
    print(total_of(lines, options.all ? library_errors().size() : 0) + "\n" + table_of(lines));
  }
  if (junit.is_open()) {
    std::vector<TestCase> tests;
    tests.reserve(lines.size());
    for (const Line& line : lines) tests.push_back(line.test);
    const Status written = junit.save_or_print(junit_xml(tests));
    if (!written) return refuse(written.error());
  }
  return options.all && !library_errors().empty() ? bad_input : status_of(lines);
}

}  // namespace netsplit::cli
