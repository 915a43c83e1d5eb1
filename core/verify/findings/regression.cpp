#include "core/verify/findings/regression.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/error_text.h"
#include "core/scenario/registry.h"
#include "core/search/fuzz/shrink_finding.h"

namespace netsplit {
namespace {

constexpr std::uint64_t regression_search_runs = 200;
constexpr std::uint64_t regression_search_states = 10'000;
constexpr std::uint64_t regression_replay_seeds = 100;

class RegressionRunner {
 public:
  using Stage = RegressionResult::Stage;

  RegressionRunner(const RegressionTest& test, PropertyKind kind, const SearchControl& control)
      : test_(test), kind_(kind), control_(control) {
    result_.shown = test.saved;
  }

  Result<RegressionResult> run() {
    const auto fails = [&](const Setup& run) {
      return fuzz::is_confirmed({test_.property, kind_, run}, make_session, control_);
    };
    FaultReplay replayed = replay_faults(test_, kind_, {regression_replay_seeds, steps_max}, fails);
    Setup& replay = replayed.placed.run;
    result_.shown.setup = replay;
    result_.missing = std::move(replayed.placed.missing);
    result_.has_left_model = replayed.has_left_model;
    if (replayed.fails)
      result_.failed_in = replayed.has_moved ? Stage::moved_faults : Stage::saved_run;
    if (replayed.fails || replay.manual) return result_;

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
  Status search(const Setup& start) {
    Scenario scenario = test_.design;
    scenario.setup = start;
    std::erase_if(scenario.expect, [](const Expectation& one) { return !one.in_time; });
    VerifyRequest request;
    request.properties = {test_.property, "no_fault"};
    request.runs_max = regression_search_runs;
    request.states_max = regression_search_states;
    request.varied = Varied::nothing;
    const Result<VerifyReport> report = verify_scenario(scenario, request, control_);
    if (!report) return report.failure();
    result_.runs += report.value().random.runs;
    for (const VerifiedProperty& property : report.value().properties) {
      // The search takes the faults in `start` for the scenario's own, which no bound limits.
      if (property.fails() && property.counterexample &&
          test_.allows(property.counterexample->found.scenario.setup)) {
        result_.failed_in = Stage::search;
        result_.shown.setup = property.counterexample->found.scenario.setup;
        result_.why_not_tested = {};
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
  RegressionTest test = saved_finding_of(std::move(design), std::move(found), property);
  for (Expectation& one : test.saved.expect)
    one.standing = one.property == property ? PropertyStatus::holds : PropertyStatus::open;
  std::erase_if(test.saved.expect, [&](const Expectation& one) {
    return one.property == "no_fault" && one.property != property;
  });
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
