// A model checker gives no verdict that rests on a value which its states do not contain.
#include <doctest/doctest.h>

#include <string>

#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/check_search.h"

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
  std::string verdict = checked(scenario, check_options_of(scenario));
  CHECK(checked(scenario, timed_check_options_of(scenario)) == verdict);
  return verdict;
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

}  // namespace netsplit::test::untracked_values_test
