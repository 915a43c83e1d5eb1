// A run whose steps come from the handler cache equals a run that interprets every step.
#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "core/base/call_fields.h"
#include "core/base/encode.h"
#include "core/base/hash.h"
#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/script/embedded_texts.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/threads/probe.h"
#include "core/sim/world_base.h"

namespace netsplit::test::handler_cache_test {
namespace {

// A step that reads a clock is never cached, and every step tests the condition of ctx.until.
const std::string peers = R"js(
export const parameters = { cached: true };
export class Peer {
  last = 0;
  start(ctx) {
    ctx.until(() => !ctx.parameters.cached && ctx.clock() < 0);
    ctx.every(["100ms", "600ms"], async () => {
      await Promise.allSettled([this.ask(ctx), ctx.chance("20%") && this.ask(ctx)]);
      /* more */
    });
  }
  ask(ctx) { return ctx.call(ctx.node(ctx.choose(2)), "Ask", {}, { timeout: "100ms" }); }
  async Ask(ctx) {
    if (ctx.chance("10%")) throw new Failure("busy");
    if (ctx.chance("10%")) await this.ask(ctx);
    if (ctx.chance("5%")) ctx.complete(ctx.invoke("read"), "ok");
    ctx.establish("asked", ctx.choose(2));
    return this.last;
  }
  Reply() {}
  Failure() {}
  Plain(ctx, from, { call }) { this.last = call % 2; }
  gaveUp() {}
}
export const scenario = {
  nodes: { peer: [Peer, 2] }, until: "60s",
  network: {
    latency: { model: "uniform", base: "10ms", spread: "60ms" },
    lossPpm: 50000, duplicatePpm: 50000,
  },
  script: [{ at: "20s", crash: "peer1" }, { at: "20010ms", restart: "peer1" }],
};)js";

struct Digest final : Probe {
  void observe(NodeId, const Observation& observation) override { encode(hasher, observation); }
  Hasher hasher;
};

std::uint64_t digest_of_run(Session& run, std::uint64_t seed) {
  Setup setup = run.setup();
  setup.seed = seed;
  run.restart(std::make_shared<const Setup>(setup));
  Digest digest;
  const ProbeScope scope(&digest);
  while (run.step_unrecorded()) digest.hasher.integer(run.current_world().state_hash());
  for (const PropertyState& property : run.properties())
    REQUIRE_MESSAGE(property.standing == PropertyStatus::holds, property.witness.why);
  return digest.hasher.digest();
}

void compare_runs(const std::string& more) {
  CAPTURE(more);
  script::run_scripts();
  const std::string source = std::string(peers).insert(peers.find("/* more */"), more);
  const Result<Scenario> scenario = scenario_of_script(source, "peers.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  Setup setup = scenario.value().setup;
  const std::unique_ptr<Session> cached = make_session(setup).value();
  setup.parameters = {{"cached", 0}};
  const std::unique_ptr<Session> interpreted = make_session(setup).value();
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    CAPTURE(seed);
    CHECK(digest_of_run(*cached, seed) == digest_of_run(*interpreted, seed));
  }
}

}  // namespace

TEST_CASE("handler cache: choices, operations and renamed calls replay exactly") {
  compare_runs("");
}

TEST_CASE("handler cache: the use of the default timeout is reported for the renamed call") {
  compare_runs("await ctx.call(ctx.self, 'Ask', {}).catch(() => {});");
}

TEST_CASE("handler cache: the numbers of calls are not renamed if the script can see them") {
  compare_runs("ctx.call(ctx.self, 'Plain', {}, { timeout: '9ms', onTimeout: 'gaveUp' });");
  compare_runs(
      "ctx.call(ctx.self, 'Plain', {}, { timeout: '9ms', ['on' + 'Timeout']: 'gaveUp' });");
  compare_runs("this.last = (this['_#numbers'].get(ctx.self) ?? 0) % 2;");
}

TEST_CASE("handler cache: a restarted session reaches the verdicts of a new one") {
  script::run_scripts();
  Setup setup = scenario_of_script(R"js(
class Die { n = 0; start(ctx) { ctx.every("1s", () => { this.n = ctx.choose(4); }); } }
export class Red extends Die {}
export class Blue extends Die {}
export const scenario = { nodes: { red: Red, blue: Blue }, until: "4s" };
const red = (world) => world.first(Red).n;
export const always = {
  roles(world) { if (red(world) === 3 && world.first(Blue).n > 1)
    return `${world.first(Blue).n}`; },
  time(world) { if (red(world) === 2 && world.now > 2e6) return `${world.now}`; },
};
export const eventually = { low(world) { if (red(world) > 1) return `${red(world)}`; } };)js",
                                   "dice.js")
                    .value()
                    .setup;
  const std::unique_ptr<Session> reused = make_session(setup).value();
  for (setup.seed = 1; setup.seed <= 60; ++setup.seed) {
    CAPTURE(setup.seed);
    reused->restart(std::make_shared<const Setup>(setup));
    const std::unique_ptr<Session> fresh = make_session(setup).value();
    while (fresh->step_unrecorded()) REQUIRE(reused->step_unrecorded());
    REQUIRE_FALSE(reused->step_unrecorded());
    for (std::size_t i = 0; i < fresh->properties().size(); ++i) {
      CHECK(reused->properties()[i].witness.why == fresh->properties()[i].witness.why);
      CHECK(reused->properties()[i].first_step == fresh->properties()[i].first_step);
    }
  }
}

TEST_CASE("handler cache: the runtime has no other hidden fields than those of call_fields.h") {
  using namespace call_fields;
  std::vector<std::string_view> known{call, route, callee, slot, call_fields::wait, site, wording};
  known.insert(known.end(), of_node.begin(), of_node.end());
  for (const std::string_view text : {script::prelude_text(), script::async_runtime_text(),
                                      script::named_nodes_text(), script::narration_text()}) {
    for (std::size_t at = text.find(prefix); at != std::string_view::npos;
         at = text.find(prefix, at + 1)) {
      const std::string name(text.substr(at, text.find('"', at) - at));
      CHECK_MESSAGE(std::count(known.begin(), known.end(), name) == 1, name);
    }
  }
}

}  // namespace netsplit::test::handler_cache_test
