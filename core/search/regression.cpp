#include "core/search/regression.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/error_text.h"
#include "core/faults/fault_entries.h"
#include "core/fuzz/shrink_finding.h"
#include "core/scenario/registry.h"

namespace netsplit {
namespace {

constexpr std::uint64_t regression_search_runs = 200;
constexpr std::uint64_t regression_search_states = 10'000;
constexpr std::uint64_t regression_replay_seeds = 100;

bool is_inside_model_of(const RegressionTest& test, const Setup& run) {
  const Scenario& design = test.design;
  if (run.nodes != design.setup.nodes || run.links.size() != design.setup.links.size())
    return false;
  if (!design.fault_model || !design.fault_model->covers(test.property)) return true;
  const std::unique_ptr<Session> replay = make_session(run).value();
  replay->run_unrecorded(std::make_shared<const Setup>(run));
  return !check::FaultRules(*design.fault_model, design.setup).exceeded_by(run, replay->counters());
}

class RegressionRunner {
 public:
  using Stage = RegressionResult::Stage;

  RegressionRunner(const RegressionTest& test, PropertyKind kind, const SearchControl& control)
      : test_(test), kind_(kind), control_(control) {
    result_.shown = test.saved;
  }

  Result<RegressionResult> run() {
    const Setup& saved = test_.saved.setup;
    // A manual run is a path of the untimed checker for any code, but it never fires a new timer.
    const bool is_valid = saved.manual ? kind_ == PropertyKind::always : strikes_same_messages();
    if (is_valid && fails(saved, Stage::saved_run)) return result_;
    Setup replay = saved.manual ? test_.design.setup : with_moved_faults();
    if (!replay.manual && replay_fails(replay)) return result_;
    result_.shown.setup = replay;
    if (replay.manual) return result_;

    if (const Status searched = search(test_.design.setup); !searched) return searched.failure();
    // A fix that only survives the saved faults, such as one more retry, fails with further faults.
    if (result_.failed_in == Stage::none && !test_.is_outside_model &&
        result_.missing.size() < test_.faults.size() && !result_.has_left_model) {
      replay.network = test_.design.setup.network;
      replay.links = test_.design.setup.links;
      if (const Status searched = search(replay); !searched) return searched.failure();
    }
    return result_;
  }

 private:
  // Whether the saved schedule still means what it meant, so that it can be replayed unchanged.
  bool strikes_same_messages() const {
    return addresses_of_faults(test_.saved.setup, test_.design.setup) == test_.faults;
  }

  bool is_allowed(const Setup& run) const {
    return test_.is_outside_model || is_inside_model_of(test_, run);
  }

  void fail(const Setup& run, Stage stage) {
    result_.failed_in = stage;
    result_.shown.setup = run;
    result_.why_not_tested = {};
  }

  bool fails(const Setup& run, Stage stage) {
    if (!fuzz::is_confirmed({test_.property, kind_, run}, make_session, control_) ||
        !(run.manual || is_allowed(run)))
      return false;
    fail(run, stage);
    return true;
  }

  bool has_changed_links(const Setup& run) const {
    return run.network != test_.design.setup.network || run.links != test_.design.setup.links;
  }

  // A raised loss rate or latency strikes at random, so its faults have no address.
  bool replay_fails(Setup replay) {
    const std::uint64_t seeds = has_changed_links(replay) ? regression_replay_seeds : 1;
    for (std::uint64_t i = 0; i < seeds; ++i, ++replay.seed) {
      if (fails(replay, Stage::moved_faults)) return true;
    }
    return false;
  }

  Setup with_moved_faults() {
    const Setup& own = test_.design.setup;
    const std::optional<check::FaultModel>& model = test_.design.fault_model;
    Setup saved = test_.saved.setup;
    if (kind_ == PropertyKind::always) {
      saved = with_ended_outages(std::move(saved), own,
                                 model && model->bounds(check::FaultKind::crash).permanent);
    }
    if (has_changed_links(saved) && saved.nodes == own.nodes) {
      for (Input& entry : check::entries_restoring_links(own, saved.until_us))
        saved.script.push_back(std::move(entry));
    }
    // A budget is stated for a run of a given length.
    const Time more_us = kind_ == PropertyKind::budget ? 0 : own.until_us;
    PlacedFaults placed = place_faults(saved, own, test_.faults, more_us);
    result_.missing = std::move(placed.missing);
    result_.has_left_model = !is_allowed(placed.run);
    return result_.has_left_model ? own : placed.run;
  }

  Status search(const Setup& start) {
    Scenario scenario = test_.design;
    scenario.setup = start;
    std::erase_if(scenario.expect, [](const Expectation& one) { return !one.in_time; });
    VerifyRequest request;
    request.properties = {test_.property, "no_fault"};
    request.runs_max = regression_search_runs;
    request.states_max = regression_search_states;
    const Result<VerifyReport> report = verify_scenario(scenario, request, control_);
    if (!report) return report.failure();
    result_.runs += report.value().random.runs;
    for (const VerifiedProperty& property : report.value().properties) {
      // The search takes the faults in `start` for the scenario's own, which no bound limits.
      if (property.fails() && property.counterexample &&
          is_allowed(property.counterexample->found.scenario.setup)) {
        fail(property.counterexample->found.scenario.setup, Stage::search);
        break;
      }
      // The saved faults may keep every call from succeeding, so only the design must be testable.
      if (property.status() == VerifiedProperty::Status::not_tested && start == test_.design.setup)
        result_.why_not_tested = verdict_from(property).why_not_tested;
    }
    return Done{};
  }

  const RegressionTest& test_;
  PropertyKind kind_;
  const SearchControl& control_;
  RegressionResult result_;
};

}  // namespace

RegressionTest regression_test_of(Scenario design, Scenario found, const std::string& property) {
  RegressionTest test;
  test.property = property;
  test.design = std::move(design);
  test.saved = std::move(found);
  for (Expectation& one : test.saved.expect)
    one.standing = one.property == property ? PropertyStatus::holds : PropertyStatus::open;
  std::erase_if(test.saved.expect, [&](const Expectation& one) {
    return one.property == "no_fault" && one.property != property;
  });
  Setup& run = test.saved.setup;
  run = check::without_late_entries(std::move(run));
  if (run.manual) return test;
  test.faults = addresses_of_faults(run, test.design.setup);
  test.is_outside_model = !is_inside_model_of(test, run);
  return test;
}

Result<RegressionResult> run_regression_test(const RegressionTest& test,
                                             const SearchControl& control) {
  const Result<HeadlessRun> saved = run_headless(test.saved, {}, 1);
  if (!saved) return saved.failure();
  if (const auto valid = make_session(test.design.setup); !valid) return valid.failure();
  const Session& session = *saved.value().session;
  std::vector<std::string> names;
  for (const PropertyState& state : session.properties()) names.emplace_back(state.name);
  const auto index = static_cast<std::size_t>(std::find(names.begin(), names.end(), test.property) -
                                              names.begin());
  if (index == names.size())
    return Error{"regression.property: " + unknown_name(phrase("property"), test.property, names)};
  const PropertyKind kind = session.properties()[index].kind;
  Result<RegressionResult> result = RegressionRunner(test, kind, control).run();
  if (!result) return result;

  // The test judges no other property, and a replay that passes may end before it has recovered.
  const bool may_be_slow =
      kind == PropertyKind::finally && result.value().failed_in == RegressionResult::Stage::none;
  Setup& shown = result.value().shown.setup;
  if (may_be_slow && !shown.manual)
    shown = fuzz::with_lasting_result(std::move(shown), test.property, make_session, control);
  std::vector<Expectation>& expect = result.value().shown.expect;
  expect.clear();
  for (const std::string& name : names) {
    const bool must_hold = name == "no_fault" || (name == test.property && !may_be_slow);
    expect.push_back({name, must_hold ? PropertyStatus::holds : PropertyStatus::open});
  }
  return result;
}

}  // namespace netsplit
