// A sweep whose runs hit the step limit has not passed.
#include <doctest/doctest.h>

#include "core/library/library.h"
#include "core/report/sweep_report.h"
#include "core/run/steps_limit.h"
#include "core/scenario/registry.h"

namespace netsplit::test::undecided_sweep_test {

TEST_CASE("sweep: seeds that the step limit cuts off are counted, saved, and leave it undecided") {
  const Scenario& scenario = *find_scenario("lock-fenced");
  const check::Sweep sweep =
      check::Sweep::make(scenario.setup, {"no_stale_write"}, 0, make_session).value();
  const SweepHeader header = sweep_header(scenario, sweep, {1, 5}, {});
  SweepTotals totals(header.properties.size());
  CHECK(verdict_on(header, totals) == RunVerdict::undecided);
  totals.add(sweep.run_block(header.seeds, 0));
  CHECK(verdict_on(header, totals) == RunVerdict::as_expected);

  limit_steps(10);
  const check::SweptBlock cut_off = sweep.run_block(header.seeds, 0);
  limit_steps(0);
  CHECK(cut_off.undecided == 5);
  totals.add(cut_off);
  CHECK(verdict_on(header, totals) == RunVerdict::undecided);
  CHECK(totals_text(header, totals).find("the step limit cut off 5 of 10 seeds") !=
        std::string::npos);

  const Result<SweepFile> read =
      parse_sweep_file(header_text(header) + block_text(header, cut_off), "sweep.jsonl");
  REQUIRE_MESSAGE(read.ok(), read.error());
  CHECK(read.value().blocks.front() == cut_off);
}

}  // namespace netsplit::test::undecided_sweep_test
