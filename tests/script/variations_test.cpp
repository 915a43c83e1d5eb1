// Generated races against a brute-force oracle, which simulates every start time and every distance
// on a fine grid. NETSPLIT_DESIGNS sets the number of designs.
#include <doctest/doctest.h>

#include <cstdint>
#include <cstdlib>
#include <memory>
#include <string>
#include <utility>

#include "core/base/rng.h"
#include "core/scenario/registry.h"
#include "core/scenario/scenario.h"
#include "core/script/engine/script_protocols.h"
#include "core/verify/findings/finding_replay.h"
#include "core/verify/verify.h"

namespace netsplit::test::variations_test {
namespace {

constexpr Time grid_us = milliseconds(40);  // every race lasts for a round trip, which takes 100 ms

std::uint64_t design_count() {
  const char* wanted = std::getenv("NETSPLIT_DESIGNS");
  return wanted != nullptr ? std::strtoull(wanted, nullptr, 10) : 12;
}

// Calls and sleeps that take time, and have no effect.
std::string padding(Rng& rng) {
  std::string code;
  for (std::uint32_t i = rng.below(3); i > 0; --i) {
    code += rng.below(2) == 0
                ? "await cache.get('other');"
                : "await ctx.sleep('" + std::to_string(30 + 20 * rng.below(20)) + "ms');";
  }
  return code;
}

// Adds one to a counter, either in one step or with a read and a write.
std::string increment(Rng& rng, bool is_atomic) {
  const std::string before = padding(rng);
  const std::string change = is_atomic ? "await cache.increment('n', 1);"
                                       : "const n = await cache.get('n') ?? 0;" + padding(rng) +
                                             "await cache.set('n', n + 1);";
  return before + change + "this.done += 1;";
}

// `client` and `task` are options of the client and members of the service. `other_parts` are
// declared before the client.
std::string counter_design(const std::string& handler, const std::string& task,
                           const std::string& client, const std::string& other_parts = "") {
  return "import { Cache, Client, design } from 'netsplit/parts';\n"
         "export class App { done = 0; async Add(ctx) { const { cache } = ctx.parts;" +
         handler + "}" + task +
         "}\n"
         "export const scenario = design({ app: App, cache: Cache," +
         other_parts + " user: Client.with({" + client +
         " call: ({ app }) => app.Add({}) }) }, { faultModel: {} });\n"
         "export const always = { counted({ parts: { app, cache } }) {"
         " if (app.done > (cache.value('n') ?? 0)) return 'An update is lost.'; } };";
}

Scenario parsed(const std::string& source) {
  script::run_scripts();
  Result<Scenario> scenario = parse_scenario(source, "design.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return std::move(scenario).value();
}

bool violates(Setup setup) {
  const std::unique_ptr<Session> run = make_session(setup).value();
  run->run_unrecorded(std::make_shared<const Setup>(std::move(setup)));
  return run->properties().front().standing == PropertyStatus::violated;
}

// Whether the last call violates the property at some start time within three seconds of `at_us`.
bool races_around(const Scenario& design, Time at_us, Time call_length_us = 0) {
  for (Time start_us = at_us - seconds(3); start_us < at_us + seconds(3); start_us += grid_us) {
    Setup setup = design.setup;
    setup.script.back().at_us = start_us + 1;
    setup.until_us = at_us + call_length_us + seconds(10);
    if (violates(setup)) return true;
  }
  return false;
}

VerifyReport verified(const Scenario& scenario) {
  VerifyRequest request;
  request.runs_max = 20;
  return verify_scenario(scenario, request, {}).value();
}

const VerifiedProperty* failure_with(const VerifyReport& report, Variation::Kind kind) {
  for (const TriedVariation& one : report.variations) {
    if (one.kind == kind && one.violated) return &*one.violated;
  }
  return nullptr;
}

void check_reopens(const VerifiedProperty& violated) {
  const std::string file = write_scenario(violated.counterexample->found.scenario);
  CHECK(violates(parse_scenario(file, "found.json").value().setup));
}

}  // namespace

TEST_CASE(
    "variations: a race with a periodic task is found if and only if some start time has it") {
  std::uint64_t races = 0;
  for (std::uint64_t seed = 1; seed <= design_count(); ++seed) {
    Rng rng(seed, 1, 0);
    const Time period_us = seconds(20 + rng.below(4'000));
    const std::string handler = increment(rng, rng.below(3) != 0);
    const std::string task = "start(ctx) { ctx.every('" + format_duration(period_us) +
                             "', async () => { const { cache } = ctx.parts;" +
                             increment(rng, rng.below(2) == 0) + "}); }";
    const std::string source = counter_design(handler, task, "calls: 1,");
    INFO(source);
    const Scenario design = parsed(source);
    const bool has_race = races_around(design, period_us);
    races += has_race ? 1 : 0;
    const VerifyReport report = verified(design);
    REQUIRE(report.properties.front().fails() == has_race);
    if (has_race) check_reopens(report.properties.front());
    CHECK(verified(parsed(counter_design(handler, task, "calls: 1, at: '100ms',"))).verdict() ==
          RunVerdict::as_expected);
  }
  CHECK((races > 0 && races < design_count()));
}

TEST_CASE("variations: a second call fails if and only if it does so at some distance") {
  std::uint64_t races = 0;
  for (std::uint64_t seed = 1; seed <= design_count(); ++seed) {
    Rng rng(seed, 2, 0);
    // The first and the second call take different paths, so a short distance need not race.
    const std::string handler = "if (this.begun++ === 0) {" + padding(rng) + padding(rng) +
                                increment(rng, rng.below(2) == 0) + "} else {" +
                                increment(rng, rng.below(3) != 0) + "}";
    const std::string source = counter_design(handler, "begun = 0;", "attempts: 1,");
    INFO(source);
    Setup twice = parsed(counter_design(handler, "begun = 0;", "attempts: 1, calls: 2,")).setup;
    bool has_race = false;
    for (Time distance_us = 1; distance_us < seconds(4); distance_us += grid_us) {
      twice.script.back().at_us = twice.script.front().at_us + distance_us;
      has_race = has_race || violates(twice);
    }
    races += has_race ? 1 : 0;
    const VerifyReport report = verified(parsed(source));
    CHECK(report.verdict() == RunVerdict::as_expected);
    const VerifiedProperty* failure = failure_with(report, Variation::Kind::second_call);
    REQUIRE((failure != nullptr) == has_race);
    if (has_race) check_reopens(*failure);
  }
  CHECK((races > 0 && races < design_count()));
}

TEST_CASE(
    "variations: a call races with another call's timer if and only if some distance has it") {
  std::uint64_t races = 0;
  for (std::uint64_t seed = 1; seed <= design_count(); ++seed) {
    Rng rng(seed, 3, 0);
    const Time timer_us = seconds(5 + rng.below(20'000));
    const std::string handler = increment(rng, rng.below(3) != 0);
    const std::string arm = "async Arm(ctx) { const { cache } = ctx.parts;" + padding(rng) +
                            "setTimeout(async () => {" + increment(rng, rng.below(2) == 0) + "}, " +
                            std::to_string(timer_us / 1'000) + "); }";
    const std::string source =
        counter_design(handler, arm, "calls: 1,",
                       "owner: Client.with({ calls: 1, call: ({ app }) => app.Arm({}) }),");
    INFO(source);
    const Scenario design = parsed(source);
    const bool has_race = races_around(design, timer_us);
    races += has_race ? 1 : 0;
    const VerifyReport report = verified(design);
    CHECK(report.verdict() == RunVerdict::as_expected);
    const VerifiedProperty* failure = failure_with(report, Variation::Kind::spacing);
    REQUIRE((failure != nullptr) == has_race);
    if (has_race) check_reopens(*failure);
  }
  CHECK((races > 0 && races < design_count()));
}

TEST_CASE("variations: a path that only a task opens races if and only if some start time has it") {
  std::uint64_t races = 0;
  for (std::uint64_t seed = 1; seed <= design_count(); ++seed) {
    Rng rng(seed, 4, 0);
    const Time period_us = seconds(600 + rng.below(4'000));
    const Time task_us = seconds(100 + rng.below(200));
    const Time detour_us = seconds(5 + rng.below(80));
    const std::string handler = "if (!this.busy) return; await ctx.sleep('" +
                                format_duration(detour_us) + "');" +
                                increment(rng, rng.below(3) != 0);
    const std::string task = "busy = false; start(ctx) { ctx.every('" + format_duration(period_us) +
                             "', async () => { const { cache } = ctx.parts; this.busy = true;"
                             "await ctx.sleep('" +
                             format_duration(task_us) + "');" + increment(rng, rng.below(2) == 0) +
                             "this.busy = false; }); }";
    const std::string source = counter_design(handler, task, "calls: 1, attempts: 1,");
    INFO(source);
    const Scenario design = parsed(source);
    const bool has_race = races_around(design, period_us + task_us - detour_us, detour_us);
    races += has_race ? 1 : 0;
    REQUIRE(verified(design).properties.front().fails() == has_race);
  }
  CHECK((races > 0 && races < design_count()));
}

TEST_CASE("variations: a second call is aligned by its own steps, which the first call lacks") {
  const std::string handler =
      "if (this.begun++ === 0) { await ctx.sleep('840ms'); await cache.increment('n', 1); }"
      "else await cache.set('n', (await cache.get('n') ?? 0) + 1);"
      "this.done += 1;";
  const VerifyReport report =
      verified(parsed(counter_design(handler, "begun = 0;", "attempts: 1,")));
  const VerifiedProperty* failure = failure_with(report, Variation::Kind::second_call);
  REQUIRE(failure != nullptr);
  check_reopens(*failure);
}

TEST_CASE("variations: the second call of each kind of client is aligned by its own steps") {
  const std::string handler =
      "if (this.begun++ === 0) { await ctx.sleep('640ms'); await cache.increment('n', 1); }"
      "else { await ctx.sleep('170ms'); await cache.set('n', (await cache.get('n') ?? 0) + 1); }"
      "this.done += 1;";
  const std::string probe = "probe: Client.with({ attempts: 1, call: ({ app }) => app.Ping({}) }),";
  const VerifyReport report =
      verified(parsed(counter_design(handler, "begun = 0; Ping() {}", "attempts: 1,", probe)));
  const VerifiedProperty* failure = failure_with(report, Variation::Kind::second_call);
  REQUIRE(failure != nullptr);
  check_reopens(*failure);
}

TEST_CASE("variations: a finding follows an edit, until the design states what it had varied") {
  const std::string racy =
      "const n = await cache.get('n') ?? 0;"
      "await cache.set('n', n + 1); this.done += 1;";
  const Scenario design = parsed(counter_design(racy, "", ""));
  const VerifyReport report = verified(design);
  const VerifiedProperty* failure = failure_with(report, Variation::Kind::second_call);
  REQUIRE(failure != nullptr);
  const auto outcome = [&](const std::string& handler, const std::string& client) {
    return replay_finding(design, failure->counterexample->found.scenario, "counted",
                          parsed(counter_design(handler, "", client)))
        .value()
        .outcome;
  };
  using Outcome = FindingReplay::Outcome;
  CHECK(outcome("await ctx.sleep('1s');" + racy, "") == Outcome::still_fails);
  CHECK(outcome("await ctx.parts.cache.increment('n', 1); this.done += 1;", "") ==
        Outcome::now_passes);
  CHECK(outcome(racy, "calls: 1,") == Outcome::no_longer_applies);
}

}  // namespace netsplit::test::variations_test
