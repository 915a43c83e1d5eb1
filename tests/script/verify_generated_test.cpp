// Compares verify with the single searches on generated protocols and generated fault models.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/base/rng.h"
#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "core/verify/drivers/check_search.h"
#include "core/verify/drivers/fuzz_search.h"
#include "core/verify/verify.h"
#include "core/verify/verify_findings.h"
#include "tests/scenarios/hidden_bugs.h"

namespace netsplit::test::verify_generated_test {
namespace {

using Names = std::set<std::string>;

// Changes that must not change any verdict.
struct Disguise {
  Time shift_us = 0;
  std::int64_t scale = 1;
  bool has_unused_parameter = false;
};

// A client deposits once and retries. The server applies the deposit, and sends two numbered notes.
class Design {
 public:
  explicit Design(std::uint64_t seed) : rng_(seed, 0, 0) {
    for (std::uint32_t& choice : faults_) choice = rng_.below(4);
  }

  std::string source(const Disguise& disguise) const {
    const auto time = [&](std::int64_t ms) {
      return std::to_string(milliseconds(ms) * disguise.scale);
    };
    const std::string timeout = time(timeout_ms_);
    std::string text =
        disguise.has_unused_parameter ? "export const parameters = { unused: '3h' };\n" : "";
    text +=
        "export class Client {\n static requests = { pay: {} }; tries = 0; done = false; notes = "
        "[];\n";
    text += uses_calls_
                ? " pay(ctx) { ctx.call(ctx.first(Server), 'Pay', {}, { timeout: " + timeout +
                      ", onTimeout: 'late' }); }\n"
                : " pay(ctx) { ctx.send(ctx.first(Server), 'Pay'); ctx.after(" + timeout +
                      ", 'late'); }\n";
    text += retries_ == forever ? " late(ctx) { if (!this.done) this.pay(ctx); }\n"
                                : " late(ctx) { if (!this.done && this.tries++ < " +
                                      std::to_string(retries_) + ") this.pay(ctx); }\n";
    text += " Paid() { this.done = true; }\n";
    text += " Note(ctx, from, { n }) { if (!this.notes.includes(n)) this.notes.push(n); }\n}\n";
    text +=
        "export class Server {\n seen = false; disk = { paid: 0, at: null, noted: false };\n "
        "Pay(ctx, from) {\n";
    const std::vector<std::string> is_new{
        "true", "!this.seen", "this.disk.paid === 0",
        "this.disk.at === null || ctx.clock() - this.disk.at > " + time(5 * timeout_ms_)};
    text += "  if (" + is_new[memory_] +
            ") { this.disk.paid = Math.min(this.disk.paid + 1, 2); this.seen = true;";
    text += memory_ == expiring ? " this.disk.at = ctx.clock(); }\n" : " }\n";
    text +=
        "  if (!this.disk.noted) for (const n of [1, 2]) ctx.send(from, 'Note', { n });\n  "
        "this.disk.noted = true;\n";
    text += uses_calls_ ? "  ctx.reply('Paid');\n }\n}\n" : "  ctx.send(from, 'Paid');\n }\n}\n";
    text +=
        "export const always = {\n once: (w) => w.first(Server).disk.paid > 1 && 'Paid twice.',\n"
        " ordered: (w) => w.first(Client).notes.join() === '2,1' && 'Overtaken.' };\n"
        "export const eventually = { paid: { holds: (w) => w.first(Client).done } };\n";
    text += "export const scenario = { nodes: { c: Client, s: Server }, until: '" +
            format_duration(disguise.shift_us + seconds(2) * disguise.scale) +
            "',\n network: { fifo: " + (is_fifo_ ? "true" : "false") + ", latency: '" +
            format_duration(milliseconds(10) * disguise.scale) + "' },\n";
    text += " script: [{ at: '" +
            format_duration(disguise.shift_us + milliseconds(100) * disguise.scale) +
            "', request: 'pay', node: 'c' }],\n";
    return text + " faultModel: { " + fault_model(disguise) + "} };\n";
  }

  // The properties that hold under any of the generated fault models.
  Names correct() const {
    Names names{"no_fault"};
    if (memory_ == on_disk) names.insert("once");
    if (is_fifo_) names.insert("ordered");
    if (retries_ == forever && faults_[3] != permanent) names.insert("paid");
    return names;
  }

 private:
  static constexpr std::uint32_t forever = 3;
  static constexpr std::uint32_t on_disk = 2;
  static constexpr std::uint32_t expiring = 3;
  static constexpr std::uint32_t permanent = 3;

  std::string fault_model(const Disguise& disguise) const {
    const std::string brief =
        "maxDuration: '" + format_duration(milliseconds(25) * disguise.scale) + "'";
    const std::vector<std::vector<std::string>> choices{
        {"", "", "loss: true, ", "loss: { maxCount: 1 }, "},
        {"", "", "duplicate: true, ", "duplicate: { maxCount: 1 }, "},
        {"", "", "reorder: true, ", "reorder: { " + brief + " }, "},
        {"", "crash: { nodes: [Server] }, ",
         "crash: { nodes: [Server], maxCount: 1, " + brief + " }, ",
         "crash: { nodes: [Server], permanent: true }, "},
        {"", "", "pause: true, ", "pause: { maxCount: 1, " + brief + " }, "},
        {"", "", "", "partition: { maxCount: 1 }, "}};
    std::string text;
    for (std::size_t i = 0; i < choices.size(); ++i) text += choices[i][faults_[i]];
    return text;
  }

  Rng rng_;
  bool uses_calls_ = rng_.below(2) == 0;
  bool is_fifo_ = rng_.below(2) == 0;
  std::uint32_t retries_ = std::min(rng_.below(5), forever);
  std::uint32_t memory_ = rng_.below(4);
  std::int64_t timeout_ms_ = rng_.below(2) == 0 ? 100 : 3'000;
  std::vector<std::uint32_t> faults_ = std::vector<std::uint32_t>(6);
};

Scenario scenario_from(const std::string& source) {
  const Result<Scenario> scenario = parse_scenario(source, "generated.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return scenario.value();
}

// Also tests that each counterexample replays inside the fault model.
Names violated_in_verify(const Scenario& scenario) {
  const VerifyReport report = verify_scenario(scenario, {{}, 1, 1'000}, {}).value();
  CHECK(report.withdrawals.empty());
  Names violated;
  for (const VerifiedProperty& property : report.properties) {
    CAPTURE(property.name);
    CHECK(property.status() != VerifiedProperty::Status::not_tested);
    if (!property.counterexample) continue;
    violated.insert(property.name);
    const Setup& run = property.counterexample->found.scenario.setup;
    CHECK(fuzz::is_confirmed({property.name, property.kind, run}, make_session));
    CHECK_FALSE(check::FaultRules(*scenario.fault_model, scenario.setup).exceeded_by(run));
  }
  return violated;
}

Names violated_in_random_runs(const Scenario& scenario) {
  Names violated;
  const std::vector<std::string> names{"once", "ordered", "paid"};
  for (const std::string& name : names) {
    const fuzz::Options options{{name}, scenario.fault_model, 7, 150};
    if (fuzz::search(scenario.setup, options, make_session).value().finding) violated.insert(name);
  }
  const check::Sweep sweep =
      check::Sweep::make(scenario.setup, names, check::kinds_allowed_by(*scenario.fault_model),
                         make_session, false, scenario.fault_model)
          .value();
  const check::SweptBlock block = sweep.run_block({1, 30}, 0);
  for (std::size_t i = 0; i < block.violated.size(); ++i) {
    if (block.violated[i] > block.violated_outside[i]) violated.emplace(sweep.properties()[i].name);
  }
  return violated;
}

struct Checked {
  Names violated;
  bool is_complete = false;
};

Checked timed_check(const Scenario& scenario, const check::TimedReductions& reductions) {
  check::CheckOptions options = timed_check_options_of(scenario);
  options.timed->reductions = reductions;
  options.timed->proves_liveness = false;
  options.faults_in_total = 2;
  options.limits = {5'000, UINT32_MAX, std::int64_t{1} << 30, false};
  const check::CheckReport report = explore_setup(scenario.setup, options).value();
  Checked checked{{}, report.exploration.stop == check::Stop::complete};
  for (const check::CheckedProperty& property : report.properties) {
    // The scenario's own run ends at a fixed time, which is too early for a liveness verdict.
    if (property.way && property.way->kind == check::WayKind::timed)
      checked.violated.insert(property.name);
  }
  return checked;
}

bool includes(const Names& all, const Names& some) {
  return std::includes(all.begin(), all.end(), some.begin(), some.end());
}

}  // namespace

TEST_CASE("verify: generated protocols and fault models get one verdict from all searches") {
  script::run_scripts();
  constexpr std::uint64_t designs = 24;
  std::uint64_t violations = 0;
  std::uint64_t compared_reductions = 0;
  for (std::uint64_t seed = 1; seed <= designs; ++seed) {
    const Design design(seed);
    INFO("seed " << seed << ":\n" << design.source({}));
    const Scenario scenario = scenario_from(design.source({}));
    const Names violated = violated_in_verify(scenario);
    violations += violated.size();
    for (const std::string& name : design.correct()) CHECK_MESSAGE(!violated.contains(name), name);

    CHECK(includes(violated, violated_in_random_runs(scenario)));
    const Checked reduced = timed_check(scenario, {});
    const Checked plain = timed_check(scenario, {0});
    CHECK(includes(violated, reduced.violated));
    if (reduced.is_complete && plain.is_complete) {
      CHECK(reduced.violated == plain.violated);
      ++compared_reductions;
    }

    const std::vector<Disguise> disguises{{0, 1, true}, {hours(1), 1, false}, {0, 50, false}};
    const Disguise& disguise = disguises[seed % disguises.size()];
    CHECK(violated_in_verify(scenario_from(design.source(disguise))) == violated);
  }
  CHECK(violations > designs / 2);
  CHECK(compared_reductions > designs / 2);
}

TEST_CASE("verify: the sweeps do not change the run that the fuzzer finds") {
  const HiddenBug bug = without_faults(*find_scenario("raft-lease-read"));
  fuzz::Options options{bug.properties, bug.model, 1, 1'000};
  const fuzz::Report alone = fuzz::search(bug.setup, options, make_session).value();
  options.sweep_percent = 33;
  const fuzz::Report mixed = fuzz::search(bug.setup, options, make_session).value();
  REQUIRE(alone.finding);
  REQUIRE(mixed.finding);
  CHECK(mixed.runs > alone.runs);
  CHECK((mixed.finding->setup == alone.finding->setup));
}

TEST_CASE("verify: a violation inside a proof's bounds withdraws every proof") {
  script::run_scripts();
  const Scenario scenario = scenario_from(R"(
    import { Client, Payments, atMostOnce, design } from "netsplit/parts";
    export const scenario = design({
      customer: Client.with({ call: ({ payments }, order) => payments.charge(order, 50) }),
      payments: Payments,
    });
    export const always = { once: atMostOnce(({ payments }) => payments.charged) };)");
  VerifyReport report = verify_scenario(scenario, {{}, 1, 100}, {}).value();
  CHECK(report.withdrawals.empty());
  VerifyFindings findings(scenario, report, {}, {});
  VerifiedProperty& once = *findings.find("once");
  VerifiedProperty& other = *findings.find("no_fault");
  const Counterexample found = once.counterexample.value();
  REQUIRE(found.faults == 1);
  once.counterexample.reset();
  Proof proof{.faults = 1, .explored = once.allowed, .repeats = {}};
  bool is_refuted = false;
  SUBCASE("inside") { is_refuted = true; }
  SUBCASE("with more faults") { proof.faults = 0; }
  SUBCASE("with another kind") { proof.explored &= ~found.injected; }
  SUBCASE("later") { proof.until_us = milliseconds(200); }
  once.proof = other.proof = proof;
  REQUIRE(findings.offer(once, found.found.scenario.setup, Counterexample::Source::random_run));
  CHECK(report.withdrawals.size() == (is_refuted ? 1 : 0));
  CHECK(other.proof.has_value() == !is_refuted);
  // A check without reductions may prove it again, unless such a check has failed too.
  findings.withdraw_proofs(phrase("the script"));
  findings.offer(other, proof);
  CHECK(other.proof.has_value() == !is_refuted);
}

}  // namespace netsplit::test::verify_generated_test
