// Liveness beside a polling loop is decided in few steps, and skipping changes no verdict.
#include "core/sim/activity/repetition.h"

#include <doctest/doctest.h>

#include <memory>
#include <string>

#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/fuzz/shrink_finding.h"
#include "core/search/sweep/fault_injection.h"
#include "core/sim/activity/recovery.h"

namespace netsplit::test::repetition_test {
namespace {

using check::Recovery;

// The property holds once `start` has set `this.done`.
std::unique_ptr<Session> design(const std::string& start) {
  script::run_scripts();
  const std::string source = R"js(
import { Cache, Database, design } from "netsplit/parts";
export class App {
  done = false; n = 0;
  async start(ctx) {
    const { cache, db } = ctx.parts;
    const every = async (time, poll) => { for (;;) { await ctx.sleep(time); await poll(); } };
    const ping = () => cache.get("ping");)js" +
                             start + R"js(
  }
}
export const scenario = design({ app: App, cache: Cache, db: Database });
export const eventually = { done({ parts: { app } }) { if (!app.done) return "not done"; } };)js";
  const Result<Scenario> scenario = scenario_of_script(source, "poller.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return make_session(scenario.value().setup).value();
}

void check_recovery(const std::string& start, Recovery expected, std::uint64_t steps_limit,
                    check::Patience patience = check::Patience::verdict) {
  CAPTURE(start);
  const std::unique_ptr<Session> run = design(start);
  run->run_unrecorded(std::make_shared<const Setup>(run->setup()));
  const std::size_t done = run->properties().front().name == "done" ? 0 : 1;
  CHECK(check::await_recovery(*run, done, patience) == expected);
  CHECK(run->steps() < steps_limit);
  CHECK(run->setup().script.empty());
}

bool repeats_forever(const std::string& start, const std::vector<Input>& schedule = {}) {
  const std::unique_ptr<Session> run = design(start);
  run->set_script(schedule, 0);
  run->set_until(seconds(60));
  check::Repetition repetition;
  while (run->step_unrecorded()) {
    if (repetition.observe(*run) && repetition.repeats_forever(*run)) return true;
  }
  return false;
}

const std::string long_ttl = "await cache.set('key', 1, { ttl: '24h' });";

}  // namespace

TEST_CASE("repetition: a run repeats forever only if nothing else can happen") {
  CHECK(repeats_forever("every('1s', ping);"));
  CHECK(repeats_forever("every('1s', () => db.transaction((tx) => tx.select('jobs', {})));"));
  CHECK(repeats_forever("every('1s', ping); every('7s', ping);"));
  CHECK_FALSE(repeats_forever(long_ttl + "every('1s', ping);"));
  CHECK_FALSE(repeats_forever("every('1s', () => ++this.n);"));
  CHECK_FALSE(repeats_forever("every('1s', () => { ctx.wallClock(); });"));
  CHECK_FALSE(repeats_forever("every('1s', () => { ctx.chance('1%'); });"));
  CHECK_FALSE(
      repeats_forever("every('1s', ping);", {on_nodes(Action::crash, seconds(60), {NodeId{0}})}));
}

TEST_CASE("repetition: a stuck run stalls without waiting for a long timer") {
  check_recovery(long_ttl + "every('1s', ping);", Recovery::stalled, 2'000);
  check_recovery(long_ttl + "every('100ms', ping); every('7s', ping); every('1h', ping);",
                 Recovery::stalled, 2'000);
  check_recovery(long_ttl + "every('1s', () => { this.n = ctx.wallClock(); });", Recovery::stalled,
                 3'000, check::Patience::sweep);
}

TEST_CASE("repetition: a run recovers at a distant timer if its skipped states repeat") {
  check_recovery(long_ttl + "every('1s', async () => { this.done = !await cache.get('key'); });",
                 Recovery::recovered, 500);
  check_recovery("every('100ms', ping); every('1h', () => { this.done = ++this.n > 5; });",
                 Recovery::recovered, 500);
}

TEST_CASE("repetition: a distant recovery of a loop that counts or reads a clock is undecided") {
  check_recovery(
      long_ttl + "every('1s', async () => { ++this.n; this.done = !await cache.get('key'); });",
      Recovery::too_many_steps, 500);
  check_recovery("every('100ms', () => { this.done = ctx.clock() > microseconds('720h'); });",
                 Recovery::too_many_steps, 500);
}

TEST_CASE("repetition: skipping neither outruns a tick counter nor expires a renewed deadline") {
  check_recovery("every('1s', () => { this.done = ++this.n > 2000; });", Recovery::recovered,
                 3'000);
  check_recovery(
      "every('1s', () => { this.done ||= ctx.clock() - this.n > microseconds('30s');"
      "this.n = ctx.clock(); });",
      Recovery::stalled, 3'000, check::Patience::sweep);
}

TEST_CASE("repetition: a long timer beside a fast loop does not lengthen every random run") {
  const std::unique_ptr<Session> run =
      design("every('1s', ping); await ctx.sleep('10h');" + long_ttl);
  const check::Activity activity = check::measure_activity(*run);
  CHECK(activity.longest_wait_us == hours(24));
  CHECK(activity.steps < 5'000);
  CHECK(check::plan_faults(*run, activity, seconds(10)).calm_us < seconds(60));
}

TEST_CASE("repetition: a measurement that is stopped early still affords faults of some length") {
  const std::unique_ptr<Session> run = design("every('1s', ping);");
  for (int checks_left = 0; checks_left < 100; ++checks_left) {
    int left = checks_left;
    CHECK(check::measure_activity(*run, [&] { return left-- <= 0; }).affordable_us(1) > 0);
  }
}

TEST_CASE("repetition: shrinking shortens a long run that is stuck") {
  const Setup own =
      design("every('1s', ping); try { " + long_ttl + "this.done = true; } catch {}")->setup();
  fuzz::Finding finding{"done", PropertyKind::finally, own};
  finding.setup.script = {on_message(Action::drop, milliseconds(50), 2)};
  finding.setup.until_us = hours(2);
  const Setup shrunk = fuzz::shrink_finding(own, nullptr, finding, make_session).setup;
  CHECK(shrunk.script.size() == 1);
  CHECK(shrunk.until_us < seconds(300));
}

}  // namespace netsplit::test::repetition_test
