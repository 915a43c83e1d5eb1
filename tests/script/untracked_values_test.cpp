// A model checker gives no verdict that rests on a value which its states do not contain.
#include <doctest/doctest.h>

#include <string>

#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "core/verify/drivers/check_search.h"

namespace netsplit::test::untracked_values_test {
namespace {

Scenario scenario_of(const std::string& code) {
  script::run_scripts();
  const Result<Scenario> scenario = parse_scenario(code, "untracked.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return scenario.value();
}

// The verdict of the first property.
std::string checked(const Scenario& scenario, const check::CheckOptions& options) {
  const check::CheckedProperty property =
      explore_setup(scenario.setup, options).value().properties[0];
  if (!property.not_judged.empty() || !property.unproven.empty()) return "not checked";
  return std::string(enumerator_name_of(property.standing));
}

// The verdict of both checkers on an invariant that fails if `bad` is true of two operations.
std::string invariant(const std::string& bad) {
  const Scenario scenario = scenario_of(R"(
export class Client {
  start(ctx) { ctx.after("1s", "end", { operation: ctx.invoke("read") }); }
  end(ctx, { operation }) { ctx.complete(operation, "ok"); }
}
export const scenario = { nodes: { c: [Client, 2] } };
export const always = { fine(w) { const [a, b] = w.history; if (b && ()" +
                                        bad + ")) return 'Bad.'; } };");
  std::string verdict = checked(scenario, {});
  CHECK(checked(scenario, timed_check_options_of(scenario)) == verdict);
  return verdict;
}

// A node whose first poll comes after a second, and which must eventually call finish().
Scenario poller(const std::string& poll) {
  return scenario_of(R"(
export const eventually = { done: { holds: (w) => w.first(Poller).done } };
export class Poller {
  done = false;
  start(ctx) { ctx.after("1s", "poll"); }
  finish() { this.done = true; }
  poll(ctx) { )" + poll +
                     R"( }
}
export const scenario = { until: "10s", nodes: { a: Poller } };)");
}

}  // namespace

TEST_CASE("untracked values: a property may use the order of operations") {
  CHECK(invariant("a.ended !== null && a.ended < b.begun") == "holds");
  CHECK(invariant("a.ended && Number(a.ended) <= b.begun") == "holds");
  CHECK(invariant("a.ended != null && a.ended > b.begun") == "violated");
}

TEST_CASE("untracked values: any other use of an operation's times or effects prevents a proof") {
  for (const std::string bad :
       {"a.begun > 1e6 && a.begun < 5e6", "a.ended - a.begun === 7e6", "a.begun === 2e6",
        "typeof a.ended === 'number' && a.ended == 2e6",
        "Number.isFinite(a.ended) && a.ended == 2e6", "[2e6].includes(a.begun)",
        "`${a.begun}` === '2000000'", "a.begun < b.begun", "equal([a.begun], [2e6])",
        "a.effects === 1", "({ ...a }).effects === 3"}) {
    CAPTURE(bad);
    CHECK(invariant(bad) == "not checked");
  }
}

TEST_CASE("untracked values: a property that only several pauses violate is not checked") {
  CHECK(invariant("w.all(Client).every((c) => c.condition === 'paused')") == "not checked");
  CHECK(invariant("w.all(Client).some((c) => c.condition === 'down')") == "holds");
}

TEST_CASE("untracked values: a counterexample that needs a frozen clock violates no liveness") {
  check::CheckOptions options;
  options.widening = true;
  for (const std::uint32_t repeats : {2U, check::repeats_unbounded}) {
    options.repeats = repeats;
    for (const std::string poll : {"ctx.after('1s', ctx.clock() < 5e6 ? 'poll' : 'finish');",
                                   "ctx.after('1s', ctx.clock() < 60e6 ? 'poll' : 'finish');",
                                   "if (ctx.clock() > 0) ctx.after('1s', 'finish');"}) {
      CAPTURE(poll);
      CHECK(checked(poller(poll), options) == "not checked");
    }
  }
  CHECK(checked(poller("ctx.after('1s', 'poll');"), {}) == "violated");
}

TEST_CASE("untracked values: a run that ends during a wait violates no liveness") {
  check::CheckOptions options;
  options.widening = true;
  const Scenario slow = poller("ctx.after('20s', 'finish');");
  CHECK(checked(slow, options) == "holds");
  CHECK(checked(slow, timed_check_options_of(slow)) == "not checked");
  const Scenario stuck = poller("ctx.after('20s', 'poll');");
  CHECK(checked(stuck, timed_check_options_of(stuck)) == "violated");
}

}  // namespace netsplit::test::untracked_values_test
