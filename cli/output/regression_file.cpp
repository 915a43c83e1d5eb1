#include "cli/output/regression_file.h"

#include <algorithm>
#include <filesystem>
#include <map>

#include "cli/output/saved_project.h"
#include "cli/shared/common.h"
#include "cli/shared/loader.h"
#include "cli/shared/protected_files.h"
#include "core/base/hash.h"
#include "core/base/platform/files.h"
#include "core/scenario/scenario_json.h"
#include "core/scenario/script_file.h"
#include "core/verify/findings/regression.h"

namespace netsplit::cli {
namespace {

// How many of the run's drops, duplicates, delays and prescribed events have found no target.
std::uint64_t entries_without_target(const HeadlessRun& run) {
  if (run.trace.truncated()) return 0;
  // An entry that names a type of message waits for one, and leaves no event if none is sent.
  std::map<Action, std::int64_t> missed;
  for (std::int64_t i = 0; i < run.session->script_applied(); ++i) {
    const Action action = run.session->setup().script[static_cast<std::size_t>(i)].action;
    if (action == Action::drop || action == Action::duplicate || action == Action::delay)
      ++missed[action];
  }
  for (EventIndex i = 0; i < run.trace.size(); ++i) {
    const Event& event = run.trace[i];
    const auto action = static_cast<Action>(event.label);
    const bool is_prescribed = action == Action::deliver || action == Action::fire;
    if (event.kind == EventKind::lost && event.loss == LossReason::dropped) --missed[Action::drop];
    if (event.kind == EventKind::tampered && !is_prescribed) --missed[action];
    if (event.kind == EventKind::no_effect && is_prescribed) ++missed[action];
  }
  std::int64_t total = 0;
  for (const auto& [action, count] : missed) total += std::max<std::int64_t>(count, 0);
  return static_cast<std::uint64_t>(total);
}

// Earlier versions wrote a regression test as a counterexample that expects its property to hold.
bool is_fixed_schedule_test(const Scenario& scenario) {
  return scenario.title.contains(" that violates ") &&
         std::any_of(scenario.expect.begin(), scenario.expect.end(),
                     [](const Expectation& one) { return one.standing == PropertyStatus::holds; });
}

void note_stale_schedule(const Source& source, const std::string& what, const HeadlessRun& run) {
  if (const std::uint64_t count = entries_without_target(run); count > 0) {
    note(what + ": " + counted(count, "schedule entry strikes", "schedule entries strike") +
         " nothing, because the run has no such message or timer");
  }
  if (source.regression == nullptr && is_fixed_schedule_test(source.scenario) &&
      verdict_on(run.properties) == RunVerdict::as_expected) {
    note(what +
         ": this test replays one fixed schedule, so it also passes if the bug has only moved; "
         "check the code with \"netsplit verify\", and save any violation with --regression");
  }
}

void note_regression_result(const std::string& what, const RegressionResult& result) {
  using Stage = RegressionResult::Stage;
  const auto say = [&](const std::string& sentence) { note(what + ": " + sentence); };
  for (const MessageAddress& message : result.missing) {
    say("a saved fault no longer strikes, because " + message.from + " does not send this to " +
        message.to + ": " + message.text);
  }
  if (result.has_left_model) say("the fault model no longer allows the saved faults");
  if (result.failed_in == Stage::moved_faults)
    say("the run has changed, but the saved faults still cause the violation");
  if (result.failed_in == Stage::search)
    say("the saved faults cause no violation, but other faults do; the report shows that run");
  if (result.failed_in == Stage::none && result.why_not_tested.empty()) {
    say("no violation in the saved run, nor in a search with " +
        counted(result.runs, "random run", "random runs"));
  }
}

}  // namespace

Result<std::string> code_file_for(const std::string& what, const std::string& out) {
  namespace fs = std::filesystem;
  if (out.empty()) return Error{"--regression requires --out FILE"};
  const Error no_file{
      "--regression: expected a scenario whose protocol is a JavaScript file; to shrink a link, "
      "name that file with --code"};
  if (!platform::exists(what)) return no_file;
  const Result<std::string> text = read_text_input(what);
  if (!text) return text.failure();
  fs::path code;
  if (is_javascript(text.value())) {
    code = what;
  } else {
    (void)with_script_beside(text.value(), what, [&](const std::string& name) {
      code = fs::path(what).parent_path() / name;
      return Result<std::string>(std::string());
    });
  }
  if (code.empty()) return no_file;
  visit_scenario_files(what, protect_input);  // with --code, nothing else reads its imports
  std::error_code fault;
  const fs::path folder = fs::absolute(out, fault).parent_path();
  return fs::proximate(fs::absolute(code, fault), folder, fault).generic_string();
}

std::string text_with_trace_hash(const Scenario& given) {
  const Scenario found = with_recorded_answers(given);
  Json json = scenario_json(found);
  if (const Result<HeadlessRun> run = run_headless(found, {}, 1))
    json["trace_hash"] = format_hash(run.value().session->trace_hash());
  return pretty_json(json);
}

std::string counterexample_text(const Scenario& design, const Scenario& found,
                                const std::string& property, const std::string& code_file) {
  if (code_file.empty() || found.setup.protocol != script_protocol)
    return text_with_trace_hash(found);
  const RegressionTest test = regression_test_of(design, found, property);
  const Result<RegressionResult> result = run_regression_test(test);
  if (!result || result.value().failed_in == RegressionResult::Stage::none) {
    note("--regression: the test would pass, because no timed run keeps violating " + property +
         "; an ordinary counterexample is written instead");
    return text_with_trace_hash(found);
  }
  Json json = regression_json(test);
  json["code"] = {{"file", code_file}};
  return pretty_json(json);
}

Scenario design_behind(const Scenario& failing) {
  if (failing.setup.protocol != script_protocol) return failing;
  const Result<Scenario> declared = scenario_of_script(*failing.setup.code.text, {});
  const bool is_declared = declared && declared.value().setup.nodes == failing.setup.nodes;
  Scenario design = is_declared ? declared.value() : failing;
  design.setup.parameters = failing.setup.parameters;
  if (failing.fault_model) design.fault_model = failing.fault_model;
  if (!is_declared || design.setup.script.empty()) {
    design.setup.script = failing.setup.script;
    std::erase_if(design.setup.script,
                  [](const Input& entry) { return entry.action != Action::request; });
  }
  return design;
}

Result<HeadlessRun> run_source(Source& source, const std::string& what, const RunOptions& options,
                               const OnEvents& on_events) {
  const bool selects_run = !options.seed.empty() || !options.until.empty() ||
                           !options.steps.empty() || !options.scripts.empty();
  if (source.regression == nullptr || selects_run) {
    Result<HeadlessRun> run = run_headless(source.scenario, on_events);
    if (run && platform::exists(what)) note_stale_schedule(source, what, run.value());
    return run;
  }
  const Result<RegressionResult> result = run_regression_test(*source.regression);
  if (!result) return Error{what + ": " + result.error()};
  note_regression_result(what, result.value());
  source.scenario = result.value().shown;
  Result<HeadlessRun> run = run_headless(source.scenario, on_events);
  if (!run || result.value().why_not_tested.empty()) return run;
  for (JudgedProperty& property : run.value().properties) {
    if (property.state.name != source.regression->property) continue;
    property.state.standing = PropertyStatus::open;
    property.state.witness = netsplit::undecided(result.value().why_not_tested);
    property.as_expected = false;
  }
  return run;
}

}  // namespace netsplit::cli
