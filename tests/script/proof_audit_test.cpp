// The audit must notice an unsound reduction although no run violates a property, and must leave a
// sound proof alone. NETSPLIT_DESIGNS sets the number of generated designs.
#include <doctest/doctest.h>

#include <cstdint>
#include <cstdlib>
#include <string>

#include "core/scenario/registry.h"
#include "core/scenario/scenario.h"
#include "core/script/engine/script_protocols.h"
#include "core/verify/verify.h"
#include "tests/script/reduction_witnesses.h"

namespace netsplit::test::proof_audit_test {
namespace {

VerifyReport verified(const std::string& source, std::uint32_t forced, std::uint64_t runs = 200) {
  script::run_scripts();
  const Result<Scenario> scenario = parse_scenario(source, "design.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  VerifyRequest request;
  request.runs_max = runs;
  request.forced_reductions = forced;
  VerifyReport report = verify_scenario(scenario.value(), request, {}).value();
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
