// A script's own faults at other times: drawn from the seed, in an order that makes sense, and an
// ordinary script.
#include "core/search/sweep/varied_script.h"
#include "core/library/library.h"

#include <doctest/doctest.h>

#include <algorithm>

#include "core/report/run_report.h"
#include "core/scenario/registry.h"
#include "core/search/sweep/sweep.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit::test::varied_script_test {
namespace {

check::FaultPlan plan_of(const Setup& setup) {
  return check::plan_faults(*make_session(setup).value(), 0);
}

std::vector<Input> only(const std::vector<Input>& script, Action action) {
  std::vector<Input> found;
  for (const Input& input : script) {
    if (input.action == action) found.push_back(input);
  }
  return found;
}

std::vector<Input> requests(const Setup& setup) { return only(setup.script, Action::request); }

// A script that has one of everything.
Setup with_script(std::vector<Input> script) {
  Setup setup = find_scenario("lock-fenced")->setup;
  std::erase_if(setup.script, [](const Input& one) { return one.action != Action::request; });
  setup.script.insert(setup.script.end(), script.begin(), script.end());
  std::stable_sort(setup.script.begin(), setup.script.end(),
                   [](const Input& a, const Input& b) { return a.at_us < b.at_us; });
  return setup;
}

}  // namespace

TEST_CASE("varied script: faults move, mostly a little, and come again; requests stay") {
  const Setup setup = find_scenario("lock-fenced")->setup;  // a pause from 1 s to 7.5 s
  const check::FaultPlan plan = plan_of(setup);
  int near = 0, far = 0, again = 0, shorter = 0, longer = 0;
  for (std::uint64_t seed = 1; seed <= 1000; ++seed) {
    CAPTURE(seed);
    const std::vector<Input> script = check::varied_script(setup, plan, seed);
    CHECK(script == check::varied_script(setup, plan, seed));
    CHECK(only(script, Action::request) == requests(setup));
    const std::vector<Input> pauses = only(script, Action::pause);
    const std::vector<Input> resumes = only(script, Action::resume);
    REQUIRE(pauses.size() == resumes.size());
    REQUIRE(pauses.size() >= 1);
    again += pauses.size() > 1 ? 1 : 0;
    for (std::size_t i = 0; i < pauses.size(); ++i) {
      CHECK(pauses[i].at_us >= 0);
      CHECK(pauses[i].at_us < resumes[i].at_us);
      CHECK(resumes[i].at_us <= plan.storm_us);
      CHECK(pauses[i].groups == resumes[i].groups);
    }
    const Time moved_us = std::abs(pauses[0].at_us - seconds(1));
    const Time lasts_us = resumes[0].at_us - pauses[0].at_us;
    near += moved_us < seconds(1) ? 1 : 0;
    far += moved_us > seconds(3) ? 1 : 0;
    shorter += lasts_us < seconds(5) ? 1 : 0;
    longer += lasts_us > seconds(8) ? 1 : 0;
  }
  CHECK(near > 700);
  CHECK(far > 20);
  CHECK(again > 300);
  CHECK(again < 800);
  CHECK(shorter > 100);
  CHECK(longer > 100);
}

TEST_CASE("varied script: what ends a fault comes behind it, of whatever kind it is") {
  const NodeId alice{0}, bob{1}, lock{2}, storage{3};
  Input apart = on_nodes(Action::partition, seconds(2), {alice, bob});
  Input heal;
  heal.action = Action::heal;
  heal.at_us = seconds(4);
  const auto drifts = [&](Time at_us, std::int64_t ppm) {
    Input drift = on_nodes(Action::clock_drift, at_us, {lock});
    drift.ppm = ppm;
    return drift;
  };
  const std::vector<std::pair<Input, Input>> pairs = {
      {on_nodes(Action::crash, seconds(1), {bob}), on_nodes(Action::restart, seconds(3), {bob})},
      {on_link(Action::cut, seconds(1), alice, lock),
       on_link(Action::heal, seconds(3), lock, alice)},
      {on_nodes(Action::leave, seconds(1), {storage}),
       on_nodes(Action::join, seconds(3), {storage})},
      {drifts(seconds(1), 50'000), drifts(seconds(3), 0)},
      {apart, heal},
  };
  for (const auto& pair : pairs) {
    const Input& begin = pair.first;
    const Input& end = pair.second;
    CAPTURE(enumerator_name_of(begin.action));
    const Setup setup = with_script({begin, end});
    const check::FaultPlan plan = plan_of(setup);
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
      std::vector<Input> script = check::varied_script(setup, plan, seed);
      std::erase_if(script, [](const Input& one) { return one.action == Action::request; });
      REQUIRE(script.size() % 2 == 0);
      for (std::size_t i = 0; i < script.size(); i += 2) {
        CHECK(script[i].action == begin.action);
        CHECK(script[i + 1].action == end.action);
        CHECK(script[i].at_us < script[i + 1].at_us);
      }
    }
  }

  // One line that heals two cuts comes after both.
  const Setup two = with_script({on_link(Action::cut, seconds(1), alice, lock),
                                 on_link(Action::cut, seconds(2), bob, lock), heal});
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const std::vector<Input> script = check::varied_script(two, plan_of(two), seed);
    const std::vector<Input> cuts = only(script, Action::cut);
    const std::vector<Input> healed = only(script, Action::heal);
    REQUIRE(cuts.size() >= 2);
    REQUIRE(!healed.empty());
    CHECK(healed[0].at_us > std::max(cuts[0].at_us, cuts[1].at_us));
  }
}

TEST_CASE("varied script: single messages are lost, late and altered at other times too") {
  Input lost;
  lost.action = Action::drop;
  lost.at_us = milliseconds(600);
  lost.message.label = "Granted";
  Input late = lost;
  late.action = Action::delay;
  late.duration_us = seconds(2);
  const Setup setup = with_script({lost, late});
  const check::FaultPlan plan = plan_of(setup);
  int drops = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const std::vector<Input> script = check::varied_script(setup, plan, seed);
    drops += static_cast<int>(only(script, Action::drop).size());
    for (Input one : only(script, Action::delay)) {
      one.at_us = late.at_us;
      CHECK(one == late);
    }
  }
  CHECK(drops > 250);
  CHECK(drops < 450);
}

TEST_CASE("varied script: a sweep has it only when it is asked for, and what fails is a scenario") {
  const Scenario& scenario = *find_scenario("lock-gc-pause");
  const auto made = [&](check::FaultSet faults, bool vary) {
    return check::Sweep::make(scenario.setup, {"no_stale_write"}, faults, make_session, vary)
        .value();
  };
  const check::SeedRange seeds{1, 300};
  // Nothing else is drawn: left alone, every seed is the same story.
  const check::Sweep alone = made(0, false);
  CHECK(only(alone.setup_of(9).script, Action::pause) ==
        only(scenario.setup.script, Action::pause));
  const check::Sweep varied = made(0, true);
  std::size_t failing = 0;
  for (std::uint64_t block = 0; block < seeds.blocks(); ++block) {
    const check::SweptBlock done = varied.run_block(seeds, block);
    failing += done.failing.size();
    if (done.failing.empty()) continue;
    const check::FailingSeed& seed = done.failing.front();
    const FoundScenario found =
        found_scenario(scenario, varied.setup_of(seed.seed), "found").value();
    const HeadlessRun again = run_headless(decode_share_link(found.link).value().scenario).value();
    CHECK(verdict_on(again.properties) == RunVerdict::as_expected);
    CHECK(again.session->trace_hash() == found.trace_hash);
    CHECK(again.properties[0].state.first_step == seed.violations[0].step);
  }
  CHECK(failing > 30);
  CHECK(failing < 300);

  // The other faults are those of the same seed without it.
  const auto random_faults = [&](bool vary) {
    Setup usual = scenario.setup;
    usual.script = requests(usual);
    const Setup faulted = check::with_faults(usual, made(check::all_faults, vary).plan(), 12);
    return faulted.script;
  };
  CHECK(random_faults(false) == random_faults(true));
}

}  // namespace netsplit::test::varied_script_test
