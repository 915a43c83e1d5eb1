// ctx.call() and ctx.reply(): each call ends exactly once, with its own response or a timeout.
#include <doctest/doctest.h>

#include <memory>
#include <string>
#include <string_view>

#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/check/check.h"
#include "tests/script/small_world.h"

namespace netsplit::script::test::calls_test {
namespace {

// The client logs how each call ended. The server responds with ten times the key.
constexpr std::string_view protocol = R"js(
const options = { timeout: "1s", onTimeout: "gaveUp" };
export class Client {
  static requests = { get: { key: 0, message: "Get" }, getAll: {}, insist: {} };
  ended = [];
  get(ctx, { key, message }) {
    const context = { label: `#${key}` };
    ctx.call(ctx.first(Server), message, { key }, { ...options, context });
    context.label = "changed after the call";
  }
  getAll(ctx) { ctx.call(ctx.all(Server), "Get", { key: 1 }, options); }
  insist(ctx) {
    ctx.call(ctx.first(Server), "Get", { key: 1 }, { ...options, onTimeout: "retry" });
  }
  retry(ctx) { this.insist(ctx); }
  Value(ctx, from, { value }, { request, context }) {
    if (value !== request.key * 10) throw new Error("the response belongs to another call");
    this.ended.push(`${context?.label}=${value}`);
  }
  gaveUp(ctx, { context }) { this.ended.push(`${context?.label} timed out`); }
  caption() { return this.ended.join(", "); }
}
export class Server {
  stack = [];
  Get(ctx, from, { key }) { ctx.reply("Value", { value: key * 10 }); }
  Defer(ctx, from, request) { this.stack.push(request); ctx.after("500ms", "flush"); }
  flush(ctx) {
    for (const request of this.stack.splice(0).reverse())
      ctx.reply("Value", { value: request.key * 10 }, request);
  }
  Forward(ctx, from, request) { ctx.send(ctx.others(Server), "Get", request); }
  Proxy(ctx, from, request) {
    ctx.call(ctx.others(Server), "Get", request, { ...options, context: request });
  }
  Value(ctx, from, response, { context }) { ctx.reply("Value", response, context); }
  gaveUp() {}
}
export const always = {
  atMostTwo: (world) => world.first(Client).ended.length > 2 && "A call ended twice.",
  noTimeout: (world) => world.first(Client).caption().includes("timed out") && "A call timed out.",
};
export const eventually = { bothEnd: { holds: (world) => world.first(Client).ended.length === 2 } };
const request = (at, request, fields) => ({ at, request, node: "c", arguments: fields ?? {} });
const get = (at, key, message = "Get") => request(at, "get", { key, message });
)js";

Setup setup_of(std::string_view source) {
  run_scripts();
  const Result<Scenario> scenario = scenario_of_script(source, "calls.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return scenario.value().setup;
}

Setup setup_with(std::string_view schedule) {
  return setup_of(std::string(protocol) +
                  "export const scenario = { nodes: { c: Client, s: [Server, 2] }, script: [" +
                  std::string(schedule) + "] };");
}

// The caption of the first node at the end of a run in which no handler threw.
std::string caption_after(const Setup& setup) {
  const std::unique_ptr<Session> session = make_session(setup).value();
  while (session->step(nullptr)) {
  }
  for (const PropertyState& property : session->properties())
    if (property.name == "no_fault") CHECK(property.witness.why == "");
  return session->node(NodeId{0}).caption;
}

std::string ended_calls(std::string_view schedule) { return caption_after(setup_with(schedule)); }

check::CheckReport explore(std::string_view schedule, check::CheckOptions options) {
  options.limits.stop_at_violation = false;
  const Result<check::CheckReport> report = explore_setup(setup_with(schedule), options);
  REQUIRE_MESSAGE(report.ok(), (report.ok() ? "" : report.error()));
  return report.value();
}

PropertyStatus status_of(const check::CheckReport& report, std::string_view name) {
  for (const auto& property : report.properties)
    if (property.name == name) return property.standing;
  FAIL("there is no property ", std::string(name));
  return {};
}

}  // namespace

TEST_CASE("calls: a response ends its call and cancels the timeout") {
  CHECK(ended_calls(R"(get("1s", 1), get("1s", 2))") == "#1=10, #2=20");
}

TEST_CASE("calls: only the call whose request was lost times out") {
  CHECK(ended_calls(R"({ at: "0s", drop: { label: "Get" } }, get("1s", 1), get("1s", 2))") ==
        "#2=20, #1 timed out");
}

TEST_CASE("calls: a late response is ignored, even while a later call is pending") {
  CHECK(ended_calls(R"({ at: "0s", delay: { label: "Value" }, by: "2200ms" },
                       get("1s", 1), get("3s", 2, "Defer"))") == "#1 timed out, #2=20");
}

TEST_CASE("calls: a duplicated request or response ends the call once") {
  CHECK(ended_calls(R"({ at: "0s", duplicate: { label: "Get" } }, get("1s", 1))") == "#1=10");
  CHECK(ended_calls(R"({ at: "0s", duplicate: { label: "Value" } }, get("1s", 1))") == "#1=10");
}

TEST_CASE("calls: a caller that was paused past the timeout handles only the response") {
  CHECK(ended_calls(R"(get("1s", 1), { at: "1001ms", pause: "c" }, { at: "5s", resume: "c" })") ==
        "#1=10");
}

TEST_CASE("calls: a response to a call from before a crash does not end a later call") {
  CHECK(ended_calls(R"({ at: "0s", delay: { label: "Value" }, by: "2200ms" }, get("1s", 1),
                       { at: "1100ms", crash: "c" }, { at: "1200ms", restart: "c" },
                       { at: "1300ms", crash: "c" }, { at: "1400ms", restart: "c" },
                       get("3s", 2, "Defer"))") == "#2=20");
}

TEST_CASE("calls: a disk fault does not make a node reuse a call's number") {
  for (const std::string fault :
       {R"({ at: "1100ms", wipe: "c" })",
        R"({ at: "0s", bufferWrites: "c" }, { at: "1100ms", crash: "c" })"}) {
    CHECK(ended_calls(R"({ at: "0s", delay: { label: "Value" }, by: "2200ms" }, get("1s", 1),
                         { at: "1200ms", restart: "c" }, get("3s", 2, "Defer"), )" +
                      fault) == "#2=20");
  }
}

TEST_CASE("calls: a server can reply later, forward the request, or make a call of its own") {
  CHECK(ended_calls(R"(get("1s", 1, "Defer"), get("1s", 2, "Defer"))") == "#2=20, #1=10");
  CHECK(ended_calls(R"(get("1s", 1, "Forward"))") == "#1=10");
  CHECK(ended_calls(R"(get("1s", 1), get("2s", 2, "Proxy"))") == "#1=10, #2=20");
}

TEST_CASE("calls: a call to no node times out") {
  CHECK(caption_after(setup_of(std::string(protocol) + R"(
    export const scenario = { nodes: { c: Client }, script: [get("1s", 1)] };)")) ==
        "#1 timed out");
}

TEST_CASE("calls: the model checker finds that calls to symmetric servers end exactly once") {
  check::CheckOptions options;
  options.faults = {1, 1, 0};
  options.symmetry = true;
  const check::CheckReport report = explore(R"(request("1s", "getAll"))", options);
  CHECK(status_of(report, "at_most_two") == PropertyStatus::holds);
  CHECK(status_of(report, "no_fault") == PropertyStatus::holds);
  CHECK(status_of(report, "both_end") != PropertyStatus::violated);
  CHECK(status_of(report, "no_timeout") == PropertyStatus::violated);
}

TEST_CASE("calls: the model checker finds no mismatched response after a crash") {
  check::CheckOptions options;
  options.faults.crashes = 1;
  const check::CheckReport report = explore(R"(get("1s", 1), get("2s", 2))", options);
  CHECK(status_of(report, "no_fault") == PropertyStatus::holds);
}

TEST_CASE("calls: the model checker's bound on repeats ends unlimited retries") {
  check::CheckOptions options;
  options.limits.states_max = 2'000;
  const check::CheckReport report = explore(R"(request("1s", "insist"))", options);
  CHECK(report.exploration.stop == check::Stop::complete);
}

TEST_CASE("calls: a script may use call and reply as its own names") {
  CHECK(caption_after(setup_of(R"js(
const call = 1, reply = 2;
export class Peer {
  call = null;
  start(ctx) { ctx.send(ctx.self, "Ping", { call, reply }); }
  Ping(ctx, from, ...rest) { this.reply.call(this, rest); }
  reply(rest) { this.call = JSON.stringify([rest, Object.keys(this)]); }
  caption() { return this.call; }
}
export const scenario = { nodes: { p: Peer } };)js")) == R"([[{"call":1,"reply":2}],["call"]])");
}

TEST_CASE("calls: misuse is reported with its location and the expected form") {
  const auto calling = [](const std::string& rest) { return "ctx.call(from, " + rest + ");"; };
  const auto with_options = [&](const std::string& options) {
    return calling(R"("Go", {}, {)" + options + "}");
  };
  const std::string valid = R"(timeout: "1s", onTimeout: "again")";
  check_fault(calling("\"Go\", {" + valid + "}"), "3:9 the fourth argument of ctx.call must be");
  check_fault(calling("{}, {}, {" + valid + "}"), "3:9 name the method that handles the message");
  check_fault(calling("\"Goo\", {}, {" + valid + "}"), "3:21 there is no message Goo");
  check_fault(calling("\"Go\", 5, {" + valid + "}"), "3:9 Go is given 5: name its fields");
  check_fault(calling("\"Go\", {call: 1}, {" + valid + "}"), "3:9 Go has a field named call");
  check_fault(with_options(R"(onTimeout: "again")"), "3:9 ctx.call needs a timeout");
  check_fault(with_options(R"(timeout: "1s")"), "3:9 onTimeout must be the name of the method");
  check_fault(with_options(R"(timeout: "1s", onTimeout: "agian")"),
              "3:58 Server has no agian: did you mean again?");
  check_fault(with_options(R"(timeout: "1s", onTimeout: "n")"), "3:58 onTimeout names the field n");
  check_fault(with_options(R"(onReply: "again")"), "3:31 ctx.call has no option onReply");
  check_fault(with_options(valid + ", context: () => 1"), "3:9 context is a function");
  check_fault(R"(ctx.reply("Go");)", "3:9 this handler is not handling a message that ctx.call");
  check_fault(R"(ctx.reply("Go", {}, undefined);)", "3:9 the request to reply to is undefined");
}

}  // namespace netsplit::script::test::calls_test
