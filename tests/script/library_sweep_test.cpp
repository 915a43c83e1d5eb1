// Every remedy of the library passes its default sweep, and its broken variant does not.
#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "core/report/check_report.h"
#include "core/scenario/registry.h"
#include "core/search/sweep/sweep.h"
#include "core/verify/findings/found_scenario.h"
#include "tests/script/experiments.h"

namespace netsplit::test::library_sweep_test {
namespace {

constexpr std::uint64_t seeds_inside_min = 50;
constexpr check::SeedRange seeds{1, 2'000};

std::vector<std::string> expected_violated(const Scenario& scenario) {
  std::vector<std::string> names;
  for (const Expectation& one : scenario.expect) {
    if (one.standing == PropertyStatus::violated) names.push_back(one.property);
  }
  return names;
}

// The properties that `other` violates and that `one` claims.
std::vector<std::string> fixed_by(const Scenario& one, const Scenario& other) {
  if (one.setup.protocol != other.setup.protocol) return {};
  const std::vector<std::string> claimed = judged_properties(one).value();
  std::vector<std::string> fixed = expected_violated(other);
  std::erase_if(fixed, [&](const std::string& name) {
    return std::find(claimed.begin(), claimed.end(), name) == claimed.end();
  });
  return fixed;
}

// Draws only the kinds that the model allows, so that no seed is wasted outside it.
check::Sweep sweep_inside(const Scenario& scenario, const std::vector<std::string>& judged) {
  const check::FaultSet kinds =
      scenario.fault_model ? check::kinds_allowed_by(*scenario.fault_model) : check::all_faults;
  return check::Sweep::make(scenario.setup, judged, kinds, make_session, false,
                            scenario.fault_model)
      .value();
}

void check_no_seed_fails(const check::Sweep& sweep, const check::SweptBlock& block) {
  CHECK(block.undecided == 0);
  for (const check::FailingSeed& failing : block.failing) {
    const auto property = static_cast<std::size_t>(failing.violations.front().property);
    FAIL_CHECK("seed " << failing.seed << " violates " << sweep.properties()[property].name);
  }
}

}  // namespace

TEST_CASE("library sweep: each remedy passes its default sweep and many seeds inside its model") {
  for (const Scenario& scenario : all_experiments()) {
    const bool fixes_another =
        !scenario.compare.empty() && !fixed_by(scenario, experiment(scenario.compare)).empty();
    if (!fixes_another && !expected_violated(scenario).empty()) continue;
    CAPTURE(scenario.id);
    const std::vector<std::string> judged = judged_properties(scenario).value();
    const check::Sweep all = check::Sweep::make(scenario.setup, judged, check::all_faults,
                                                make_session, false, scenario.fault_model)
                                 .value();
    const check::SweptBlock first = all.run_block(seeds, 0);
    check_no_seed_fails(all, first);
    std::uint64_t inside = first.runs - first.outside;
    CHECK(inside > 0);
    const check::Sweep narrow = sweep_inside(scenario, judged);
    for (std::uint64_t i = 1; inside < seeds_inside_min && i < seeds.blocks(); ++i) {
      const check::SweptBlock block = narrow.run_block(seeds, i);
      check_no_seed_fails(narrow, block);
      inside += block.runs - block.outside;
    }
    CHECK(inside >= seeds_inside_min);
    CHECK(make_session(scenario.setup).value()->warnings().empty());
  }
}

TEST_CASE("library sweep: a remedy's claims catch its broken variant inside their shared model") {
  // These block only while a fault lasts, and a sweep heals every fault before it judges liveness.
  // Their own runs and the model checker show the violation.
  const std::set<std::string> cured_by_healing = {"2pc-blocking", "paxos-duel",
                                                  "raft-stuck-leader"};
  int pairs = 0;
  for (const Scenario& remedy : all_experiments()) {
    // partition-basics is no remedy: it is compared with the same protocol under another fault.
    if (remedy.compare.empty() || remedy.id == "partition-basics") continue;
    const Scenario& broken = experiment(remedy.compare);
    const std::vector<std::string> fixed = fixed_by(remedy, broken);
    if (fixed.empty() || !fixed_by(broken, remedy).empty()) continue;
    INFO(remedy.id << " against " << broken.id);
    CHECK(remedy.fault_model == broken.fault_model);
    if (cured_by_healing.contains(broken.id)) continue;
    ++pairs;
    const check::Sweep sweep = sweep_inside(broken, fixed);
    bool caught = false;
    for (std::uint64_t seed = 1; !caught && seed <= 300; ++seed)
      caught = !sweep.run_block({seed, seed}, 0).failing.empty();
    CHECK(caught);
  }
  CHECK(pairs > 50);
}

}  // namespace netsplit::test::library_sweep_test
