// The timed check's reductions keep its verdicts, and give way to protocols that they would
// mislead. An untimed counterexample becomes a timed run.
#include <doctest/doctest.h>

#include <string>

#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/check/counterexample/paced_run.h"
#include "core/search/fuzz/shrink_finding.h"
#include "core/verify/drivers/check_search.h"

namespace netsplit::test::timed_reductions_test {
namespace {

constexpr check::TimedReductions no_reductions{0};
using enum check::TimedReductions::Kind;
constexpr check::TimedReductions without_renaming{all & ~renamed_calls};

// A client calls a server, and retries twice.
Scenario with_server(const std::string& handler, const std::string& property) {
  script::run_scripts();
  const Result<Scenario> scenario = parse_scenario(
      "export class Client { tries = 0; start(ctx) { this.ask(ctx); } Pong() {}\n"
      "  ask(ctx) { if (this.tries++ < 3) ctx.call(ctx.first(Server), 'Ping', {},\n"
      "    { timeout: '1s', onTimeout: 'ask' }); } }\n"
      "export class Server { seen = []; Ping(ctx, from, request) { " +
          handler +
          " ctx.reply('Pong'); } }\n"
          "export const always = { fine: (w) => " +
          property +
          " && 'Wrong.' };\n"
          "export const scenario = { nodes: { c: Client, s: Server },\n"
          "  faultModel: { loss: { maxCount: 2 }, reorder: true } };\n",
      "calls.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return scenario.value();
}

check::CheckReport check_with(const Scenario& scenario, const check::TimedReductions& reductions,
                              std::uint64_t states_max = UINT64_MAX) {
  check::CheckOptions options = timed_check_options_of(scenario);
  options.timed->reductions = reductions;
  options.limits.states_max = states_max;
  options.limits.stop_at_violation = false;
  const Result<check::CheckReport> report = explore_setup(scenario.setup, options);
  return report ? report.value() : check::CheckReport{};
}

}  // namespace

TEST_CASE("timed reductions: renamed calls and late responses save states") {
  const Scenario scenario = with_server("", "false");
  const auto states = [&](const check::TimedReductions& reductions) {
    return check_with(scenario, reductions).exploration.distinct;
  };
  CHECK(states(without_renaming) < states(no_reductions));
  CHECK(states({}) < states(without_renaming));
}

TEST_CASE("timed reductions: a handler that reads a call's number turns the renaming off") {
  // Trying other numbers would hardly reveal the second read.
  for (const std::string read : {"request.call", "hash(request) % 1000 === 0"}) {
    const Scenario scenario = with_server("this.seen.push(" + read + ");", "false");
    CHECK(check_with(scenario, {}).exploration.distinct ==
          check_with(scenario, without_renaming).exploration.distinct);
  }
  const Scenario broken =
      with_server("this.seen.push(request.call);", "w.first(Server).seen.join() === '3,1'");
  CHECK(check_with(broken, {}).properties[0].standing == PropertyStatus::violated);
}

TEST_CASE("timed reductions: a property that reads the messages in flight sees late responses") {
  const Scenario scenario = with_server("", "w.messages('Pong').length > 1");
  CHECK(check_with(scenario, {}).properties[0].standing == PropertyStatus::violated);
}

TEST_CASE("timed reductions: a message with a copy of its sender's calls is no late response") {
  script::run_scripts();
  for (const std::string fields : {"{ state: copyOf(this) }", "copyOf(this)"}) {
    CAPTURE(fields);
    const Scenario scenario = parse_scenario(R"(
const copyOf = (node) => Object.fromEntries(Reflect.ownKeys(node).map((key) => [key, node[key]]));
export class Primary {
  start(ctx) {
    ctx.call(ctx.first(Backup), "Ping", {}, { timeout: "1s", onTimeout: "late" });
    ctx.after("5ms", "sync");
  }
  sync(ctx) { ctx.send(ctx.first(Backup), "Sync", )" +
                                                 fields + R"(); }
  Pong() {}
  late() {}
}
export class Backup {
  first = "";
  Ping(ctx) { this.first ||= "ping"; ctx.reply("Pong"); }
  Sync() { this.first ||= "sync"; }
}
export const always = { ordered: (w) => w.first(Backup).first === "sync" && "Overtaken." };
export const scenario = { nodes: { p: Primary, b: Backup }, faultModel: { reorder: true } };
)",
                                             "copy.js")
                                  .value();
    const check::CheckReport report = check_with(scenario, {});
    CHECK(report.properties[0].standing == PropertyStatus::violated);
    CHECK(report.exploration.distinct ==
          check_with(scenario, without_renaming).exploration.distinct);
  }
}

TEST_CASE("timed reductions: the verdicts of every experiment stay the same") {
  script::run_scripts();
  int compared = 0;
  for (const Scenario& listed : catalogue()) {
    CAPTURE(listed.id);
    const Scenario& scenario = *find_scenario(listed.id);
    const check::CheckReport plain = check_with(scenario, no_reductions, 3'000);
    if (plain.properties.empty() || plain.exploration.stop != check::Stop::complete) continue;
    const check::CheckReport reduced = check_with(scenario, {});
    ++compared;
    CHECK(reduced.exploration.distinct <= plain.exploration.distinct);
    for (std::size_t i = 0; i < plain.properties.size(); ++i) {
      CAPTURE(plain.properties[i].name);
      CHECK(reduced.properties[i].standing == plain.properties[i].standing);
      CHECK(reduced.properties[i].unproven == plain.properties[i].unproven);
    }
  }
  CHECK(compared > 40);
}

TEST_CASE("paced runs: a path with several late messages and a duplicate becomes a timed run") {
  const Scenario scenario =
      with_server("this.seen.push(request.call);", "w.first(Server).seen.join() === '3,2,1,2'");
  check::CheckOptions options = plan_check(scenario, {}).value().options;
  options.faults = {0, 1, 0};
  const check::CheckReport report = explore_setup(scenario.setup, options).value();
  REQUIRE(report.properties[0].way.has_value());
  const Setup run = check::paced_setup(*protocol_of(scenario.setup).value().checked, scenario.setup,
                                       report.properties[0].way->setup, true, 1);
  CHECK_FALSE(run.manual);
  CHECK(fuzz::is_confirmed({"fine", PropertyKind::always, run}, make_session));
  CHECK_FALSE(check::FaultRules(check::default_fault_model(), scenario.setup).exceeded_by(run));
}

}  // namespace netsplit::test::timed_reductions_test
