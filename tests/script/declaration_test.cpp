// What a script says of itself, and what its handlers ask of the engine.
#include "tests/script/small_world.h"

#include <nlohmann/json.hpp>

namespace netsplit::script::test::declaration_test {
namespace {

constexpr std::string_view lock = R"js(
export const title = "A lock with leases";
export const parameters = { lease: "5s", fencing: false, lossRate: "0.5%", mode: ["none", "token"],
  tries: { usual: 3, from: 1, to: 9, sentence: "How often." } };

export class Lock {
  static shape = "server";
  static timers = { leaseOver: { lease: true } };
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
  static requests = { write: { work: "1s", times: 2 } };
  operation = 0; token = null;
  write(ctx, { work, times }) {
    this.operation = ctx.invoke("write", { key: 1, value: ctx.self });
    ctx.work(work);
    for (let i = 0; i < times; i++) ctx.send(ctx.first(Lock), "Acquire");
    ctx.after(["1s", "2s"], "giveUp", { number: this.operation });
  }
  Granted(ctx, from, { token }) {
    this.token = token;
    ctx.cancel("giveUp", { number: this.operation });
    ctx.complete(this.operation, "ok", null);
    ctx.establish("held", token, 1, ctx.self);
  }
  giveUp(ctx, { number }) { ctx.complete(number, "unknown"); }
}
export const always = { noStaleWrite() {} };
export const history = "casRegister";
export const scenario = {
  title: "Two clients",
  nodes: { lock: Lock, alice: Client, c: [Client, 2, { clock: { driftPpm: 5 } }] },
  parameters: { lossRate: 5 }, positions: { myNode: [1, 2] },
  script: [
    { at: "500ms", request: "write", node: "alice" },
    { at: "1s", fire: "leaseOver", node: "lock" },
  ],
  expect: { noStaleWrite: "holds" },
  lesson: [{ title: "It is hers.", text: "…",
             highlight: [{ node: "lock", field: "disk.nextToken" }],
             when: { property: "noStaleWrite" } }],
};
)js";

template <class List>
std::string names_of(const List& list) {
  std::string names;
  for (const auto& one : list) names += one.name + " ";
  return names;
}

}  // namespace

TEST_CASE("script: roles, messages, timers and requests are found by their names") {
  const SmallWorld world(lock);
  const Declaration& declared = world.script->declaration();
  CHECK(declared.title == "A lock with leases");
  CHECK(names_of(declared.roles) == "Lock Client ");
  CHECK(declared.roles[1].shape == Shape::client);
  CHECK(declared.messages == std::vector<std::string>{"Acquire", "Granted"});
  CHECK(names_of(declared.timers) == "lease_over give_up ");
  CHECK(declared.timers[0].lease);
  CHECK_FALSE(declared.timers[1].lease);
  CHECK(names_of(declared.requests) == "write ");
  CHECK(declared.requests[0].roles == std::vector<std::uint16_t>{1});
  CHECK(packed_number_at(declared.requests[0].arguments.bytes, "work_us") == seconds(1));
  CHECK(declared.history == ObjectKind::cas_register);
  CHECK(names_of(declared.properties) == "no_stale_write ");
}

TEST_CASE("script: a parameter's kind is that of its value") {
  const SmallWorld world(lock);
  const auto& all = world.script->declaration().parameters;
  CHECK(names_of(all) == "lease fencing loss_rate mode tries ");
  CHECK(all[0].unit == Unit::time);
  CHECK(all[0].high == hours(1));
  CHECK(all[1].unit == Unit::flag);
  CHECK(all[2].unit == Unit::ppm);
  CHECK(all[2].usual == 5'000);
  CHECK(all[3].choices == std::vector<std::string>{"none", "token"});
  CHECK(all[4].low == 1);
  CHECK(all[4].high == 9);
  CHECK(all[4].sentence == "How often.");
}

TEST_CASE("script: handlers ask for effects") {
  SmallWorld world(lock);
  const Packed usual = world.script->declaration().requests[0].arguments;
  CHECK(in_short(world.call("write", usual, 1)) == "none");
  CHECK(world.sent() == "Acquire to one: ; Acquire to one: ; ");
  CHECK(world.effects.sends[0].work_before_us == seconds(1));
  REQUIRE(world.effects.others.size() == 2);
  const auto& begun = std::get<Invoke>(world.effects.others[0]);
  CHECK(begun.operation == Operation{"write", 1, 1, 0});
  const auto timer = std::get<0>(world.effects.others[1]);
  CHECK(timer.low_us == seconds(1));
  CHECK(timer.high_us == seconds(2));

  CHECK(in_short(world.call("Acquire")) == "none");
  CHECK(world.sent() == "Granted to two: 1; ");
  const Packed granted = world.effects.sends[0].message.content;
  CHECK(in_short(world.call("Granted", granted, 1)) == "none");
  REQUIRE(world.effects.others.size() == 3);
  CHECK(std::get<1>(world.effects.others[0]).timer == timer.timer);  // what is cancelled is equal
  CHECK(std::get<Complete>(world.effects.others[1]).result == nothing);
  CHECK(std::get<Fact>(world.effects.others[2]) == Fact{"held", 1, 1, NodeId{1}});
}

TEST_CASE("script: start serves a restart, unless there is one") {
  SmallWorld world(
      "export class Server { n = 0; start() { this.n += 1; } }\n"
      "export class Other { n = 0; start() { this.n = 1; } restart() { this.n = 2; } }");
  const auto restart = [&](int node) {
    CHECK(in_short(world.happen({Happening::Kind::restart, 0, {}, nullptr}, node)) == "none");
    return world.state(node);
  };
  CHECK(restart(0) == "1");
  CHECK(restart(1) == "2");
}

TEST_CASE("script: choices come from the engine") {
  SmallWorld world(
      doing("this.n = [ctx.choose(5), ctx.chance('50%'), ctx.clock(), ctx.wallClock(), "
            "ctx.nodeCount, ctx.all(Server)];"));
  const std::uint32_t given[] = {3, 1};
  world.choices.given = given;
  CHECK(in_short(world.call("Go")) == "none");
  CHECK(world.state() == "[3 yes 1000 2000 3 [one two three]], 1");
}

TEST_CASE("script: its scenario is that of a file") {
  const SmallWorld world(lock);
  const auto found = nlohmann::json::parse(world.script->declaration().scenario);
  CHECK(found == nlohmann::json::parse(R"json({
    "title": "Two clients",
    "nodes": [{"name": "lock", "role": "lock"}, {"name": "alice", "role": "client"},
              {"name": "c", "role": "client", "count": 2, "clock": {"drift_ppm": 5}}],
    "parameters": {"loss_rate": 5}, "positions": {"myNode": [1, 2]},
    "script": [{"at": "500ms", "request": "write", "node": "alice"},
               {"at": "1s", "fire": "lease_over", "node": "lock"}],
    "expect": {"no_stale_write": "holds"},
    "lesson": [{"title": "It is hers.", "text": "…",
                "highlight": [{"node": "lock", "field": "disk.next_token"}],
                "when": {"property": "no_stale_write"}}]})json"));
}

TEST_CASE("script: links, operations and choices that cannot be read say what is expected") {
  const auto refusal = [](const std::string& text) {
    return in_short(fault_of("export class A {}\nexport const " + text));
  };
  CHECK(refusal("linked = [A, A];").starts_with("2:14 linked must list pairs of roles"));
  CHECK(refusal("linked = [[A, 'B']];").starts_with("2:14 linked must list pairs of roles"));
  CHECK(refusal("operations = { descibe() {} };")
            .starts_with("2:29 operations may contain only describe("));
  CHECK(refusal("parameters = { p: { usual: 'c', of: ['a'] } };")
            .starts_with("2:29 the parameter p"));
}

}  // namespace netsplit::script::test::declaration_test
