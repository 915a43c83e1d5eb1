// A protocol in JavaScript is run, copied, written down, linked and checked like any other.
#include <doctest/doctest.h>

#include <memory>
#include <string>

#include "core/library/share_link.h"
#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/script/embedded_texts.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/check/check.h"

namespace netsplit::script::test::run_test {
namespace {

constexpr std::string_view lock = R"js(
export const title = "A lock with leases";
export const parameters = { lease: "5s", fencing: false };
export class Lock {
  static shape = "server";
  disk = { next: token(1) };
  holder = null; queue = [];
  Acquire(ctx, from) { this.queue.push(from); if (!this.holder) this.grant(ctx); }
  grant(ctx) {
    this.holder = this.queue.shift() ?? null;
    if (!this.holder) return;
    ctx.send(this.holder, "Granted", { token: this.disk.next });
    this.disk.next = this.disk.next.next();
    ctx.after(ctx.parameters.lease, "leaseOver");
  }
  leaseOver(ctx) { this.grant(ctx); }
}
export class Client {
  static shape = "client";
  static requests = { write: { work: "1s" } };
  token = null; work = 0;
  write(ctx, { work }) { this.work = work; ctx.send(ctx.first(Lock), "Acquire"); }
  Granted(ctx, from, { token }) { this.token = token; ctx.after(this.work, "done"); }
  done(ctx) { ctx.send(ctx.first(Storage), "Write", { token: this.token }); }
}
export class Storage {
  static shape = "storage";
  disk = { last: token(0) };
  stale = false;
  Write(ctx, from, { token }) {
    if (token < this.disk.last && ctx.parameters.fencing) return;
    this.stale = this.stale || token < this.disk.last;
    this.disk.last = token;
  }
}
export const always = {
  noStaleWrite(world) {
    for (const s of world.all(Storage)) if (s.stale) return `${s.name} took a stale write.`;
  },
};
export const scenario = {
  nodes: { lock: Lock, storage: Storage, alice: Client, bob: Client },
  until: "20s",
  script: [
    { at: "500ms", request: "write", node: "alice" },
    { at: "600ms", request: "write", node: "bob" },
    { at: "1s", pause: "alice" }, { at: "10s", resume: "alice" },
  ],
};
)js";

Scenario read(std::string_view source) {
  run_scripts();
  const Result<Scenario> scenario = scenario_of_script(source, "mine.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return scenario.value();
}

std::unique_ptr<Session> begin(const Setup& setup) {
  Result<std::unique_ptr<Session>> session = make_session(setup);
  REQUIRE_MESSAGE(session.ok(), (session.ok() ? "" : session.error()));
  return std::move(session).value();
}

void finish(Session& session) {
  while (session.step(nullptr)) {
  }
}

const PropertyState& property(const Session& session, std::string_view name) {
  for (const PropertyState& state : session.properties())
    if (state.name == name) return state;
  FAIL("there is no property ", std::string(name));
  return session.properties().front();
}

}  // namespace

TEST_CASE("script: names after an increment and a division keep their released trace hash") {
  const auto session = begin(read(R"js(
export class Node {
  start(ctx) {
    let i = 4; const h = i++ / 2; ctx.send(ctx.self, "Note", { zed: h, alpha: 1 });
  }
  Note(ctx, from, { alpha, zed }) {}
}
)js")
                                 .setup);
  finish(*session);
  CHECK(session->trace_hash() == 0xe93d93e7881c4828U);
}

TEST_CASE("script: the run is the same in every build") {
  const auto session = begin(read(lock).setup);
  finish(*session);
  const PropertyState& stale = property(*session, "no_stale_write");
  CHECK(stale.standing == PropertyStatus::violated);
  CHECK(stale.witness.why == "storage took a stale write.");
  CHECK(stale.first_us == 10'010'000);
  CHECK(property(*session, "no_fault").standing == PropertyStatus::holds);
  CHECK(session->trace_hash() == 0x357c5d16a8e55ccd);
}

TEST_CASE("script: of two timers of one name, a scenario fires one by its fields") {
  const auto session = begin(read(R"js(
export class Bell {
  rung = 0;
  start(ctx) { for (const n of [1, 2]) ctx.after("1h", "ring", { n }); }
  ring(ctx, { n }) { this.rung = n; ctx.tookEffect(ctx.self, n); }
}
export const scenario = {
  nodes: { b: Bell }, until: "2s",
  script: [{ at: "1s", fire: "ring", node: "b", arguments: { n: 2 } }],
};)js")
                                 .setup);
  finish(*session);
  CHECK(session->field_numbers("rung")[0] == 2);
  CHECK(session->protocol().tells_effects);
}

TEST_CASE("script: properties and stopwatches notice whatever they look at") {
  const Setup setup = read(R"js(
export class Watcher {}
export class Actor {
  static requests = { go: {} };
  done = false;
  go(ctx) { ctx.after("1s", "begin"); }
  begin(ctx) { ctx.invoke("act"); ctx.after("1s", "claim"); }
  claim(ctx) { ctx.establish("so", 1); ctx.after("1s", "end"); }
  end(ctx) { this.done = true; ctx.after("1s", "say"); }
  say(ctx) { ctx.send(ctx.self, "Said"); }
  Said() {}
}
export const always = {
  history: (world) => world.history.length > 0 && "seen",
  facts: (world) => world.facts("so").length > 0 && "seen",
  state: (world) => world.history.length > 0 && world.first(Actor).done && "seen",
  messages: (world) => world.messages("Said").length > 0 && "seen",
  condition: (world) => world.first(Watcher).condition === "down" && "seen",
};
export const stopwatches = {
  waits: (world, node) => node instanceof Watcher && !world.first(Actor).done,
};
export const scenario = {
  nodes: { w: Watcher, a: Actor }, until: "9s",
  script: [{ at: "1s", request: "go", node: "a" }, { at: "6s", crash: "w" }],
};)js")
                          .setup;
  const auto session = begin(setup);
  finish(*session);
  CHECK(session->meter(0) == seconds(4));
  check::CheckOptions options;
  options.faults.crashes = 1;
  options.limits.stop_at_violation = false;
  const check::CheckReport report = explore_setup(setup, options).value();
  for (std::size_t i = 0; i < 5; ++i) {
    CAPTURE(i);
    CHECK(session->properties()[i].first_us == seconds(static_cast<std::int64_t>(i) + 2));
    CHECK(report.properties[i].standing == PropertyStatus::violated);
  }
}

TEST_CASE("script: the same timer in the same state still draws anew, and reads the clock anew") {
  for (const std::string asked : {"ctx.choose(1e9)", "ctx.chance('50%')", "ctx.clock()",
                                  "ctx.wallClock()", "ctx.invoke('tick')"}) {
    CAPTURE(asked);
    const std::string source = "const ask = (ctx) => " + asked + R"js(;
export class Ticker {
  start(ctx) { ctx.after("1s", "tick"); }
  tick(ctx) { ctx.send(ctx.first(Ear), "Tick", { value: ask(ctx) }); this.start(ctx); }
}
export class Ear { heard = new Set(); Tick(ctx, from, { value }) { this.heard.add(value); } }
export const scenario = { nodes: { e: Ear, t: Ticker }, until: "20s" };)js";
    const auto session = begin(read(source).setup);
    finish(*session);
    CHECK(session->field_numbers("heard")[0] > 1);
  }
}

TEST_CASE("script: a parameter changes the run") {
  Scenario scenario = read(lock);
  scenario.setup.parameters = {{"fencing", 1}};
  const auto session = begin(scenario.setup);
  finish(*session);
  CHECK(property(*session, "no_stale_write").standing == PropertyStatus::holds);
}

TEST_CASE("script: a copy of a run goes on like the run") {
  const auto session = begin(read(lock).setup);
  for (int i = 0; i < 9; ++i) REQUIRE(session->step(nullptr));
  const auto copy = session->clone();
  finish(*session);
  finish(*copy);
  CHECK(copy->trace_hash() == session->trace_hash());
  CHECK(copy->state_hash() == session->state_hash());
}

TEST_CASE("script: a scenario is read as it was written, from a file and from a link") {
  const Scenario scenario = read(lock);
  const Result<Scenario> from_file = parse_scenario(write_scenario(scenario), "file");
  REQUIRE(from_file.ok());
  CHECK(from_file.value() == scenario);
  ShareLink link;
  link.scenario = scenario;
  const Result<ShareLink> from_link = decode_share_link(encode_share_link(link).value());
  REQUIRE(from_link.ok());
  CHECK(from_link.value().scenario == scenario);
}

TEST_CASE("script: a check finds a shortest way to a violation") {
  const Result<check::CheckReport> report = explore_setup(read(lock).setup, {});
  REQUIRE(report.ok());
  const auto& finding = report.value().properties.front();
  CHECK(finding.name == "no_stale_write");
  CHECK(finding.standing == PropertyStatus::violated);
  CHECK(finding.depth == 11);
}

TEST_CASE("script: a handler that throws is a fault of the run at that event") {
  const auto session = begin(read(R"js(export class Node {
  static requests = { ask: {} };
  asked = 0;
  ask(ctx) {
    this.asked += 1;
    if (this.asked === 2) this.missing.field = 1;
  }
}
const ask = (at) => ({ at, request: "ask", node: "a" });
export const scenario = { nodes: { a: Node }, script: [ask("1s"), ask("2s"), ask("3s")] };
)js")
                                 .setup);
  finish(*session);
  const PropertyState& fault = property(*session, "no_fault");
  CHECK(fault.standing == PropertyStatus::violated);
  CHECK(fault.first_us == seconds(2));
  CHECK(fault.witness.why.starts_with("a, line 6, column "));
  CHECK(fault.witness.nodes == std::vector{NodeId{0}});
  CHECK(session->now_us() == seconds(3));  // and the run goes on
  CHECK(session->field_numbers("asked") == std::vector<std::int64_t>{1});
}

TEST_CASE("script: what a new protocol begins with runs, and fails as it says") {
  const auto session = begin(read(starter_text()).setup);
  finish(*session);
  CHECK(property(*session, "served_once").standing == PropertyStatus::violated);
  CHECK(property(*session, "answered").standing == PropertyStatus::holds);
}

TEST_CASE("script: a scenario's file names its protocol's beside it") {
  run_scripts();
  const std::string text =
      R"({"code": {"file": "mine.js"}, "nodes": [{"name": "l", "role": "lock"}]})";
  const auto whole = with_script_beside(text, "s.json", [](const std::string& name) {
    return name == "mine.js" ? Result<std::string>(std::string(lock)) : Error{"no such file"};
  });
  REQUIRE(whole.ok());
  const Result<Scenario> scenario = parse_scenario(whole.value(), "s.json");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  CHECK(*scenario.value().setup.code.text == lock);
  const auto missing = with_script_beside(text, "s.json", [](const std::string&) {
    return Result<std::string>(Error{"mine.js: no such file"});
  });
  REQUIRE_FALSE(missing.ok());
  CHECK(missing.error() == "s.json: code.file: mine.js: no such file");
}

}  // namespace netsplit::script::test::run_test
