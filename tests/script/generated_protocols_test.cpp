// On small random protocols, a check never reports that a property holds when a run or a sweep
// inside the same fault model violates it, and every counterexample replays.
#include <doctest/doctest.h>

#include <string>

#include "core/base/rng.h"
#include "core/report/check_text.h"
#include "core/report/run_report.h"
#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/sweep/sweep.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit::test::generated_protocols_test {
namespace {

// Every message carries the hops that it has left, so every run ends.
class Generator {
 public:
  explicit Generator(std::uint64_t seed) : rng_(seed, 0, 0) {}

  std::string protocol() {
    std::string text =
        "export class Peer {\n  static requests = { go: {} };\n  x = 0; disk = { y: 0 };\n";
    text += "  go(ctx) { this.A(ctx, ctx.self, { hops: 2, v: " + digit() + " }); }\n";
    for (const char* name : {"A", "B"}) {
      text += std::string("  ") + name + "(ctx, from, { hops, v }) { " + update();
      text += " if (hops > 0) { " + send();
      text += " " + extra() + " } }\n";
    }
    text += "  tick(ctx) { const v = 1; " + update() + " }\n}\n";
    text += "const peers = (world) => world.all(Peer);\n";
    text += "const made = (ctx) => ctx.establish(\"seen\", 0);\nexport const always = {";
    for (const char* name : {"a", "b", "c"}) text += property(name);
    text += "};\nexport const eventually = {";
    for (const char* name : {"d", "e"}) text += property(name);
    return text + "};\n" + scenario();
  }

 private:
  std::string digit() { return std::to_string(rng_.below(3)); }
  std::string one_of(const std::vector<std::string>& texts) {
    return texts[rng_.below(static_cast<std::uint32_t>(texts.size()))];
  }
  std::string update() {
    return one_of({"this.x = (this.x + v + 1) % 3;", "this.disk.y = v;",
                   "if (this.x === " + digit() + ") this.disk.y = 2;",
                   "this.x = ctx.choose(2) + this.disk.y % 2;", "this.x = v; made(ctx);"});
  }
  std::string send() {
    const std::string to =
        one_of({"from", "ctx.node((ctx.self.id + 1) % 3)", "ctx.node(" + digit() + ")"});
    const std::string name = one_of({"\"A\"", "\"B\""});
    return "ctx.send(" + to + ", " + name +
           ", { hops: hops - 1, v: " + one_of({"this.x", "this.disk.y", digit()}) + " });";
  }
  std::string extra() {
    return one_of({"", "", "ctx.work(\"5ms\"); " + send(), R"(ctx.after(["5ms", "30ms"], "tick");)",
                   R"(ctx.cancel("tick");)"});
  }
  std::string condition() {
    const std::string peer = "peers(world)[" + digit() + "]";
    return one_of({peer + ".x === " + digit(), peer + ".disk.y === " + digit(), peer + ".x === 2",
                   peer + ".condition === \"down\"", "world.messages(\"B\").length > " + digit(),
                   "world.facts(\"seen\").some((fact) => fact.by === " + peer + ".node)"});
  }
  std::string property(const char* name) {
    const std::string first = condition();
    return std::string(name) + ": (world) => " + first + " && " + condition() + " && \"Wrong.\",\n";
  }
  std::string scenario() {
    std::string text = R"(export const scenario = { nodes: { p: [Peer, 3] }, until: "2s",
      network: { latency: { model: "uniform", base: "5ms", spread: "30ms" } },
      script: [{ at: "10ms", request: "go", node: "p1" },
               { at: "20ms", request: "go", node: "p2" })";
    text += one_of({"", R"(, { at: "21ms", drop: { label: "A" } })",
                    R"(, { at: "21ms", duplicate: { label: "B" } })"});
    text += "], faultModel: { pause: true, reorder: true, clockDrift: true, crash: ";
    return text +
           one_of({"false", "{ maxCount: 1 }",
                   R"({ maxCount: 2, maxAtOnce: 1, nodes: ["p2", "p3"] })"}) +
           " } };\n";
  }

  Rng rng_;
};

struct Compared {
  int held = 0;      // properties that a check proved
  int violated = 0;  // properties that a sweep violated
  int replayed = 0;
};

bool is_violated_in(const Scenario& scenario, std::size_t property) {
  return run_headless(scenario).value().properties[property].state.standing ==
         PropertyStatus::violated;
}

void compare_searches(const Scenario& scenario, Compared& compared) {
  const std::vector<std::string> names = judged_properties(scenario).value();
  check::CheckOptions options = plan_check(scenario, {}).value().options;
  options.repeats = check::repeats_unbounded;
  options.limits.states_max = 20'000;
  options.expected_violations = names;
  const check::CheckReport report = explore_setup(scenario.setup, options).value();
  const check::FaultSet faults = check::set_of(check::FaultKind::pause) |
                                 check::set_of(check::FaultKind::reorder) |
                                 check::set_of(check::FaultKind::crash);
  const check::SweptBlock swept =
      check::Sweep::make(scenario.setup, names, faults, make_session, false, scenario.fault_model)
          .value()
          .run_block({1, check::seeds_per_block}, 0);
  for (std::size_t i = 0; i < report.properties.size(); ++i) {
    const check::CheckedProperty& property = report.properties[i];
    CAPTURE(property.name);
    const bool found = swept.violated[i] > swept.violated_outside[i] || is_violated_in(scenario, i);
    compared.violated += found ? 1 : 0;
    if (check_verdict(scenario, property, report).status.english().starts_with("holds")) {
      CHECK_FALSE(found);
      ++compared.held;
    } else if (property.way) {
      CHECK(is_violated_in(scenario_of(scenario, property), i));
      ++compared.replayed;
    }
  }
}

}  // namespace

TEST_CASE("generated protocols: no run contradicts a check, and every counterexample replays") {
  script::run_scripts();
  constexpr int protocols = 100;
  Compared compared;
  for (std::uint64_t seed = 1; seed <= protocols; ++seed) {
    const std::string source = Generator(seed).protocol();
    INFO("seed " << seed << ":\n" << source);
    const Result<Scenario> scenario = parse_scenario(source, "generated.js");
    REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
    compare_searches(scenario.value(), compared);
  }
  CHECK(compared.held > 2 * protocols);  // no_fault alone gives one for each
  CHECK(compared.violated > protocols / 2);
  CHECK(compared.replayed > protocols / 2);
}

}  // namespace netsplit::test::generated_protocols_test
