// Calls that take no simulated time end with an error if they would go on forever.
#include <doctest/doctest.h>

#include <string>

#include "core/run/faulty_property.h"
#include "core/script/engine/script_protocols.h"
#include "core/verify/drivers/headless_run.h"

namespace netsplit::test::endless_calls_test {
namespace {

// The error of a run in which node a runs `start`, and both nodes handle Job with `job`.
doctest::String error_of(const std::string& start, const std::string& job) {
  script::run_scripts();
  const Result<Scenario> scenario = parse_scenario(
      "const call = (ctx, n, to = ctx.self) => ctx.call(to, 'Job', { n });\n"
      "export class B { async Job(ctx, from, { n }) { " +
          job +
          " } }\n"
          "export class A extends B { async start(ctx) { " +
          start +
          " } }\n"
          "export const scenario = { nodes: { a: A, b: B }, network: { latency: '0' } };\n",
      "calls.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  const auto run = run_headless(scenario.value());
  const PropertyState* error = handler_error(run.value().session->properties());
  return error != nullptr ? error->witness.why.c_str() : "";
}

}  // namespace

TEST_CASE("endless calls: the error names a call that recurses") {
  const doctest::Contains recursion(".Job keeps calling itself");
  CHECK(error_of("await call(ctx, 0);", "await call(ctx, n + 1);") == recursion);
  CHECK(error_of("await call(ctx, 0, ctx.first(B));", "await call(ctx, 0, from);") == recursion);
  CHECK(error_of("await call(ctx, 0);", "await Promise.all([call(ctx, 0), call(ctx, 1)]);") ==
        recursion);
}

TEST_CASE("endless calls: the error names a call in a loop that never waits") {
  CHECK(error_of("for (;;) await call(ctx, 0);", "") ==
        doctest::Contains("a.Job is repeated endlessly"));
}

TEST_CASE("endless calls: a recursion that ends and a wide fan-out are no error") {
  CHECK(error_of("for (let i = 0; i < 3; ++i) await call(ctx, 40);",
                 "if (n > 0) await call(ctx, n - 1);") == "");
  CHECK(
      error_of(
          "await call(ctx, 0); await Promise.all(Array.from({ length: 110 }, () => call(ctx, 0)));",
          "") == "");
}

}  // namespace netsplit::test::endless_calls_test
