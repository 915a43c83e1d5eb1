// The interpreter as another program, as the page has it: nothing of a run tells the difference.
#include <doctest/doctest.h>

#include <string>

#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/script/engine/script.h"
#include "core/script/wire/interpreter_service.h"

namespace netsplit::script::test::remote_test {
namespace {

// Asks everything that there is to ask, and tells all that it was answered.
constexpr std::string_view curious = R"js(
export const parameters = { wait: "30ms" };
export class Peer {
  static requests = { go: { n: 3 } };
  heard = []; last = null;
  go(ctx, { n }) {
    const number = ctx.invoke("write", { key: 2, value: n, expected: -4 });
    ctx.work("1ms");
    ctx.send(ctx.all(Peer), "Hello", { pick: ctx.choose(1000), luck: ctx.chance("50%") });
    ctx.after(["10ms", ctx.parameters.wait], "done", { number });
    ctx.after("1s", "done", { number: 9 });
  }
  done(ctx, { number }) {
    ctx.cancel("done", { number: 9 });
    ctx.tookEffect(ctx.self, 2);
    ctx.complete(number, "ok", 7);
    ctx.establish("done", number, ctx.nodeCount, ctx.first(Peer));
    ctx.establish("done", number, 0, ctx.node(2));
    ctx.send(ctx.first(Peer), "Hello", { pick: ctx.clock(), luck: ctx.wallClock() });
  }
  Hello(ctx, from, message) { this.heard.push(message); this.last = from; }
  caption() { return this.last && `heard ${this.last.name}`; }
}
const words = (list) => list.map((one) => Object.values(one).join("/")).join();
export const operations = {
  describe: (one) => `by ${one.client}`, describeAnswer: (one) => `#${one.result}`,
};
export const always = {
  once: (world) => world.neverTwo("done", (one, other) => `${one.node}, not ${other.node}`),
  quiet(world) {
    if (world.facts("done").length === 0) return;
    return [world.now, world.first(Peer).condition, world.first(Peer).heard.length,
      words(world.history), words(world.facts("done")), words(world.messages())].join(" ");
  },
};
export const scenario = {
  nodes: { p: [Peer, 3] }, script: [{ at: "1s", request: "go", node: "p2" }],
};
)js";

int calls = 0;
int breaks_at = -1;

std::string other_program(std::string_view call) {
  static InterpreterService service(answer_interpreter);
  if (++calls != breaks_at) return service.answer(call);
  service = InterpreterService(answer_interpreter);
  return {};
}

struct Remotely {
  Remotely() {
    run_scripts([](std::string_view source) { return read_remotely(other_program, source); });
  }
  ~Remotely() { run_scripts(); }
};

std::string story_of(const std::string& source) {
  const Result<Scenario> scenario = scenario_of_script(source, "mine.js");
  if (!scenario) return scenario.error();
  const std::unique_ptr<Session> session = make_session(scenario.value().setup).value();
  while (session->step(nullptr)) {
  }
  std::string story = std::to_string(session->trace_hash()) + " " +
                      std::to_string(session->state_hash()) + " " +
                      session->node(NodeId{0}).caption;
  for (const PropertyState& property : session->properties()) story += " " + property.witness.why;
  for (const OperationRecord& one : session->history())
    story += " " + session->describe_operation(one) + " " + session->describe_answer(one);
  return story;
}

}  // namespace

TEST_CASE("script: a run is the same when its interpreter is another program") {
  run_scripts();
  const std::string source(curious);
  const std::string here = story_of(source);
  const std::string refusal = story_of("export class A {\n n = Date.now(); }");
  CHECK_MESSAGE(here.find("/write/2/3/-4/ok/7/") != here.npos, here);
  CHECK_MESSAGE(here.find("p1, not p3") != here.npos, here);
  CHECK_MESSAGE(here.ends_with("by p2 #7"), here);
  const Remotely remotely;
  calls = 0;
  CHECK(story_of(source + " ") == here);  // another text, which is declared anew
  CHECK(calls > 10);
  CHECK(story_of("export class A {\n n = Date.now(); }") == refusal);
}

TEST_CASE("script: an interpreter that breaks down costs one handler, and the run goes on") {
  const Remotely remotely;
  const std::string source = R"js(
export class Peer {
  begun = false;
  start(ctx) { this.begun = true; }
  caption() { return this.begun ? "has begun" : ""; }
}
export const scenario = { nodes: { p: [Peer, 3] } };)js";
  breaks_at = calls + 3;  // it is read, p1 begins, p2 begins
  const std::string story = story_of(source);
  CHECK_MESSAGE(story.find("has begun p2, this needs more stack or memory") != story.npos, story);
}

TEST_CASE("script: versions that were typed over are let go, unless a run has them") {
  run_scripts();
  const auto version = [](int n) {
    return std::get<0>(Script::of("export class A { n = " + std::to_string(n) + "; }"));
  };
  const std::shared_ptr<const Script> used = version(0);
  const std::weak_ptr<const Script> idle = version(1);
  for (int n = 2; n < 20; ++n) version(n);
  CHECK_FALSE(idle.expired());
  forget_idle_scripts();
  CHECK(idle.expired());
  CHECK(version(0) == used);
}

}  // namespace netsplit::script::test::remote_test
