// The audit must notice an unsound reduction although no run violates a property, and must leave a
// sound proof alone. NETSPLIT_DESIGNS sets the number of generated designs.
#include <doctest/doctest.h>

#include <cstdint>
#include <cstdlib>
#include <optional>
#include <string>

#include "core/scenario/registry.h"
#include "core/scenario/scenario.h"
#include "core/script/engine/script_protocols.h"
#include "core/verify/verify.h"
#include "tests/script/reduction_witnesses.h"

namespace netsplit::test::proof_audit_test {
namespace {

VerifyReport report_on(const std::string& source, std::uint32_t forced, std::uint64_t runs,
                       std::uint32_t faults_to_prove) {
  script::run_scripts();
  const Result<Scenario> scenario = parse_scenario(source, "design.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  VerifyRequest request;
  request.runs_max = runs;
  request.forced_reductions = forced;
  request.faults_to_prove = faults_to_prove;
  return verify_scenario(scenario.value(), request, {}).value();
}

VerifyReport verified(const std::string& source, std::uint32_t forced, std::uint64_t runs = 200,
                      std::uint32_t faults_to_prove = 0) {
  VerifyReport report = report_on(source, forced, runs, faults_to_prove);
  for (const VerifiedProperty& property : report.properties) REQUIRE(!property.counterexample);
  return report;
}

}  // namespace

TEST_CASE("proof audit: it notices lock waiters that are served in the wrong order") {
  const SmallDesign design{
      .handler =
          "await db.transaction(async (tx) => { await tx.update('t', 1, { v: n });"
          "if (n === 1) await ctx.sleep('600ms'); });",
      .clients = "client({ calls: 3, every: '200ms' })",
      .settings = "faultModel: {}"};
  CHECK(verified(design.passing_source(), 0).withdrawals.empty());
  const VerifyReport report =
      verified(design.passing_source(), check::TimedReductions::renamed_transactions);
  REQUIRE(report.withdrawals.size() == 1);
  CHECK(report.withdrawals.front().english().find("never reached") != std::string::npos);
  // The search without reductions has proved it after all.
  CHECK(report.properties.front().status() == VerifiedProperty::Status::holds);
}

TEST_CASE("proof audit: it notices the reductions that lose data when they are forced") {
  for (const auto& [forced, design] : reduction_witnesses()) {
    const std::string source = design.passing_source();
    INFO(source);
    CHECK(verified(source, 0).withdrawals.empty());
    const VerifyReport report = verified(source, forced);
    if (forced == check::TimedReductions::time_shifts) {
      CHECK_FALSE(report.properties.front().proof.has_value());  // the clock already prevents one
    } else if ((forced & check::TimedReductions::late_responses) == 0) {  // it loses only messages
      CHECK(report.withdrawals.size() == 1);
    }
  }
}

TEST_CASE("proof audit: a design that stores a deadline is proved for all time, and audited") {
  const SmallDesign design{
      .handler =
          "await db.update('t', 2, { until: Date.now() + 150 });"
          "await db.update('t', { id: 2, until: { below: Date.now() } }, { v: 1 });",
      .data = "db.rows('t').map((row) => row.v)"};
  const VerifyReport report = verified(design.passing_source(), 0);
  const std::optional<Proof>& proof = report.properties.front().proof;
  REQUIRE(proof.has_value());
  CHECK(proof->faults >= 1);
  CHECK(proof->is_exact);
  CHECK(proof->until_us == never_us);
  CHECK(report.audit_runs > 0);
  CHECK(report.withdrawals.empty());
}

TEST_CASE("proof audit: a run that only hidden dates allow is no counterexample") {
  const SmallDesign design{.handler =
                               "const end = Date.now() + 5000; await db.get('t', 1);"
                               "if (Date.now() > end) await db.update('t', 1, { v: 1 });",
                           .data = "db.row('t', 1).v",
                           .settings = "faultModel: { loss: true }"};
  const VerifyReport report = verified(design.source("1") + "delete eventually.last;", 0);
  CHECK_FALSE(report.properties.front().has_unconfirmed_path);
  CHECK(report.properties.front().status() == VerifiedProperty::Status::holds);
}

TEST_CASE("proof audit: a branch that only hidden dates allow gives a property nothing to check") {
  const std::string source = R"js(
import { Client, Payments, atMostOnce, design } from "netsplit/parts";
export class Shop {
  async Order(ctx, from, { n }) {
    const until = Date.now() - 10000;
    if (Date.now() < until) await ctx.parts.payments.charge(n, 5, { idempotencyKey: n });
  }
}
export const scenario = design({
  user: Client.with({ call: ({ shop }, n) => shop.Order({ n }) }), shop: Shop, payments: Payments,
});
export const always = { once: atMostOnce(({ payments }) => payments.charged) };
)js";
  CHECK(verified(source, 0).properties.front().status() == VerifiedProperty::Status::not_tested);
}

TEST_CASE("proof audit: with hidden dates, a failure that nothing handles still crashes its node") {
  const std::string source = R"js(
import { Cache, Client, design } from "netsplit/parts";
export class Shop {
  static crashes = false;
  async Order(ctx) {
    const { cache } = ctx.parts;
    const end = Date.now() + 1000;
    if (Date.now() > end) return;
    let failed = "";
    for (const key of "abcdefgh") await cache.set(key, 1).catch(() => { failed += key; });
    if (failed === "h") cache.set("late", 1);
  }
}
export const scenario = design({
  user: Client.with({ attempts: 1, call: ({ shop }) => shop.Order({}) }), shop: Shop, cache: Cache,
});
export const always = { up: ({ parts }) => parts.shop.condition === "down" ? "Down." : undefined };
)js";
  CHECK(report_on(source, 0, 20, 2).properties.front().counterexample);
}

TEST_CASE("proof audit: a poller that cannot pause is not blamed for a value between two polls") {
  const SmallDesign design{
      .handler =
          "await ctx.sleep('1200ms'); await db.update('t', 1, { v: 1 });"
          "await db.update('t', 1, { v: 0 });",
      .clients =
          "client({ at: '100ms', calls: 1, every: '1s', call: ({ shop }) => shop.Order({}) })",
      .classes =
          "export class Poller { async start(ctx) { for (;;) { await ctx.sleep('1s');"
          "if ((await ctx.parts.db.get('t', 1)).v) throw new Failure('half done'); } } }",
      .nodes = "poller: Poller",
      .settings = "faultModel: {}"};
  CHECK(verified(design.passing_source(), 0).properties.front().status() ==
        VerifiedProperty::Status::holds);
}

TEST_CASE("proof audit: every proof of a generated design is audited, and stays") {
  const char* wanted = std::getenv("NETSPLIT_DESIGNS");
  const std::uint64_t designs = wanted != nullptr ? std::strtoull(wanted, nullptr, 10) : 12;
  std::uint64_t proved = 0;
  for (std::uint64_t seed = 1; seed <= designs; ++seed) {
    DesignGenerator generator(seed);
    const SmallDesign design =
        seed % 2 == 0 ? generator.generate() : generator.generate_contended();
    INFO("seed " << seed << ":" << design.passing_source());
    const VerifyReport report = verified(design.passing_source(), 0);
    CHECK(report.withdrawals.empty());
    if (report.properties.front().status() != VerifiedProperty::Status::holds) continue;
    ++proved;
    CHECK(report.audit_runs > 0);
  }
  CHECK(proved >= designs / 2);
}

}  // namespace netsplit::test::proof_audit_test
