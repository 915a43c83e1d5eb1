// A remedy survives more than its script: every experiment of the library in which no *always*
// property is expected to break is swept with its own script's faults moved and repeated, and with
// all others. The naive way, put in the remedy's place, breaks in some of the same seeds.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "core/library/library.h"
#include "core/report/compare.h"
#include "core/scenario/registry.h"
#include "core/search/sweep/sweep.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit::test::remedies_test {
namespace {

constexpr std::uint64_t blocks_each = 1;
constexpr std::uint64_t seeds_max = 1'000;  // until the naive way breaks

// The *always* properties that the scenario expects to be violated.
std::vector<std::string> broken(const Scenario& scenario) {
  std::vector<std::string> names;
  const std::unique_ptr<Session> session = make_session(scenario.setup).value();
  for (const PropertyState& state : session->properties()) {
    const bool expected =
        std::any_of(scenario.expect.begin(), scenario.expect.end(), [&](const Expectation& one) {
          return one.property == state.name && one.standing == PropertyStatus::violated;
        });
    if (expected && state.kind == PropertyKind::always) names.emplace_back(state.name);
  }
  return names;
}

bool has_faults(const Scenario& scenario) {
  const std::vector<Input>& script = scenario.setup.script;
  return std::any_of(script.begin(), script.end(),
                     [](const Input& one) { return one.action != Action::request; });
}

check::Sweep sweep_of(const Setup& setup, const std::vector<std::string>& judged,
                      const std::optional<check::FaultModel>& model = std::nullopt) {
  auto made = check::Sweep::make(setup, judged, check::all_faults, make_session, true, model);
  REQUIRE_MESSAGE(made.ok(), (made.ok() ? "" : made.error()));
  return std::move(made).value();
}

// The judged properties that the block's seeds violate, each with the first of them and with how
// many there are.
struct Found {
  std::uint64_t seed = 0;
  std::uint64_t seeds = 0;
};
void add_block(const check::Sweep& sweep, std::uint64_t block,
               std::map<std::string_view, Found>& found) {
  for (const check::FailingSeed& failing : sweep.run_block({1, seeds_max}, block).failing) {
    for (const check::Violation& one : failing.violations) {
      const auto& property = sweep.properties()[static_cast<std::size_t>(one.property)];
      if (property.kind == PropertyKind::budget) continue;
      Found& known = found[property.name];
      if (known.seeds++ == 0) known.seed = failing.seed;
    }
  }
}

}  // namespace

TEST_CASE(
    "remedies: in 5000 seeds each holds though the faults of its script come at other times") {
  std::uint64_t remedies = 0;
  for (const Scenario& scenario : library()) {
    if (!broken(scenario).empty()) continue;
    ++remedies;
    const check::Sweep sweep =
        sweep_of(scenario.setup, judged_properties(scenario).value(), scenario.fault_model);
    std::map<std::string_view, Found> found;
    for (std::uint64_t block = 0; block < blocks_each; ++block) add_block(sweep, block, found);
    for (const auto& [property, violated] : found) {
      const std::string seed = std::to_string(violated.seed);
      FAIL_CHECK("violated in " << violated.seeds << " seeds: netsplit sweep " << scenario.id
                                << " --vary-script --property " << property << " --seeds " << seed
                                << ".." << seed);
    }
  }
  CHECK(remedies * blocks_each * check::seeds_per_block >= 5'000);
}

TEST_CASE("remedies: in some of 10000 seeds the naive way breaks in their place") {
  int pairs = 0;
  for (const Scenario& naive : library()) {
    const std::vector<std::string> judged = broken(naive);
    if (judged.empty()) continue;
    for (const Scenario& remedy : library()) {
      const bool together = naive.compare == remedy.id || remedy.compare == naive.id;
      const bool alike = !what_differs(remedy.setup, naive.setup).empty();
      if (!together || !alike || !broken(remedy).empty()) continue;
      CAPTURE(remedy.id);
      CAPTURE(naive.id);
      ++pairs;
      // A remedy without faults of its own is tried with those that the naive way needs.
      const Setup setup = has_faults(remedy) ? beside(remedy.setup, naive.setup) : naive.setup;
      const check::Sweep sweep = sweep_of(setup, judged);
      std::map<std::string_view, Found> found;
      for (std::uint64_t block = 0;
           found.size() < judged.size() && block < seeds_max / check::seeds_per_block; ++block)
        add_block(sweep, block, found);
      for (const std::string& property : judged)
        CHECK_MESSAGE(found.count(property) != 0, property);
    }
  }
  CHECK(pairs > 20);
}

}  // namespace netsplit::test::remedies_test
