// The cases of the sweep driver that a signal or a full disk cannot trigger reproducibly.
#include "core/verify/drivers/sweep_driver.h"

#include <doctest/doctest.h>

#include <vector>

#include "core/library/library.h"
#include "core/scenario/registry.h"

namespace netsplit::test::sweep_driver_test {
namespace {

using Blocks = std::vector<check::SweptBlock>;

// The shard has blocks 1, 3 and 5, and block 5 has only 50 seeds.
SweepPlan second_of_two_shards() {
  Scenario scenario = *find_scenario("lock-fenced");
  scenario.setup.parameters.clear();  // fencing is off by default
  return plan_sweep(scenario, {{"no_stale_write"}, {1, 550}}, {2, 2}).value();
}

OnSweptBatch saving_to(Blocks& saved) {
  return [&saved](const Blocks& blocks) {
    saved.insert(saved.end(), blocks.begin(), blocks.end());
    return Status(Done{});
  };
}

}  // namespace

TEST_CASE("sweep driver: an interrupt leaves no gap, and resuming completes the shard") {
  Blocks all;
  SweepDriver uninterrupted(second_of_two_shards());
  REQUIRE(uninterrupted.run({}, 1, saving_to(all)).ok());
  REQUIRE(all.size() == 3);
  CHECK(all.back().index == 5);
  CHECK(uninterrupted.totals().runs == 250);
  CHECK(uninterrupted.seeds_in_shard() == 250);

  Blocks saved;
  bool interrupted = false;
  SearchControl control;
  control.is_cancelled = [&] { return interrupted; };
  control.execute = [&](std::int32_t, const std::function<void(std::int32_t)>& work) {
    work(2);
    work(0);
    interrupted = true;
    work(1);
  };
  SweepDriver first(second_of_two_shards());
  REQUIRE(first.run(control, 3, saving_to(saved)).ok());
  CHECK(!first.is_complete());
  CHECK(first.totals().runs == 100);

  SweepDriver second(second_of_two_shards());
  REQUIRE(second.resume(saved).ok());
  REQUIRE(second.run({}, 1, saving_to(saved)).ok());
  CHECK(second.is_complete());
  CHECK(saved == all);
  CHECK(second.unexpected_failures().count > 0);
  CHECK(second.unexpected_failures().count == uninterrupted.totals().failing);

  const Status gap = SweepDriver(second_of_two_shards()).resume({all[0], all[2]});
  REQUIRE(!gap.ok());
  CHECK(gap.error() == "found block 5; expected block 3");
}

TEST_CASE("sweep driver: blocks that could not be saved do not count") {
  const auto save = [](const Blocks& blocks) {
    return blocks.front().index == 1 ? Status(Done{}) : Status(Error{"disk full"});
  };
  SweepDriver driver(second_of_two_shards());
  const Status status = driver.run({}, 1, save);
  REQUIRE(!status.ok());
  CHECK(status.error() == "disk full");
  CHECK(driver.totals().runs == 100);
  CHECK(!driver.is_complete());
}

}  // namespace netsplit::test::sweep_driver_test
