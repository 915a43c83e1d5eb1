// What properties, meters and captions of a script see, and how their answers are told.
#include "tests/script/small_world.h"

namespace netsplit::script::test::world_test {
namespace {

// `world` as a property of the script sees it, of a checked state.
struct Seen {
  explicit Seen(SmallWorld& of) : world(of) {
    moment.topology = world.topology.get();
    moment.params = &world.parameters;
    for (const Node& node : world.nodes) moment.nodes.push_back(&node);
    moment.conditions.assign(3, Condition::up);
    moment.history = &history;
    moment.facts = &facts;
  }
  Verdict judge(std::string_view name) {
    const auto& all = world.script->declaration().properties;
    for (std::size_t i = 0; i < all.size(); ++i)
      if (all[i].name == name) return world.script->judge(EngineSurroundings(RunView(moment)), i);
    FAIL("no such property");
    return {};
  }
  SmallWorld& world;
  Moment moment;
  Moment::History history;
  Facts facts;
};

std::string with_always(std::string_view body) {
  return "export class Server { n = 1; list = [3, 1]; even() { return this.n % 2 === 0; } Go() {} "
         "}\n"
         "export class Client { static shape = 'client'; of = null; "
         "lead(ctx) { ctx.establish('led'); } }\n"
         "export const always = { it(world) { " +
         std::string(body) + " } };";
}

// What it says when it is violated, or what is wrong with it.
std::string answer(std::string_view body) {
  SmallWorld world(with_always(body));
  Seen seen(world);
  seen.moment.conditions[2] = Condition::down;
  OperationRecord write;
  write.client = NodeId{1};
  write.operation = {"write", 2, 3, 0};
  seen.history.push_back(write);
  seen.facts.add({"led", 5, 6, NodeId{0}}, NodeId{1}, 0);
  const Event go{0, no_fields()};
  seen.moment.messages.push_back({NodeId{1}, NodeId{0}, &go});
  const Verdict verdict = seen.judge("it");
  return verdict.holds && verdict.decided ? "holds" : verdict.why;
}

}  // namespace

TEST_CASE("script: a property sees nodes, clients' operations, facts and messages") {
  CHECK(answer("return world.first(Server).n === 1 && 'yes'") == "yes");
  CHECK(answer("return world.all(Client).map((c) => `${c.name} ${c.id} ${c.condition}`).join()") ==
        "two 1 up,three 2 down");
  CHECK(answer("return world.first(Server).even() ? 'even' : 'odd'") == "odd");
  CHECK(answer("return world.node(2).name + world.node(world.first(Client).node).name") ==
        "threetwo");
  CHECK(answer("const [o] = world.history; return `${o.client} ${o.name} ${o.key} ${o.value} "
               "${o.outcome} ${o.ended}`") == "two write 2 3 pending null");
  CHECK(answer("const [f] = world.facts('led'); return `${f.key} ${f.value} ${f.node} ${f.by}`") ==
        "5 6 one two");
  CHECK(answer("const [m] = world.messages('Go'); return `${m.from} ${m.to}`") == "two one");
  CHECK(answer("return null") == "holds");
  CHECK(answer("") == "holds");
  CHECK(answer("return false") == "holds");
}

TEST_CASE("script: a property looks, and changes nothing") {
  CHECK(answer("world.first(Server).n = 2;").find("is read-only") != std::string::npos);
  CHECK(answer("world.first(Server).list.sort();").find("is read-only") != std::string::npos);
  CHECK(answer("world.first(Server).list.push(1);").find("is read-only") != std::string::npos);
  CHECK(answer("return [...world.first(Server).list].sort().join()") == "1,3");
}

TEST_CASE("script: a property that cannot answer fails, and says why") {
  CHECK(answer("return world.first(Server).lst") ==
        "The property itself fails: Server has no lst: did you mean list? (line 3, column 64)");
  CHECK(answer("return true").find("return a string that describes the violation") !=
        std::string::npos);
  CHECK(answer("for (;;) {}").find("more than 5 million steps") != std::string::npos);
  CHECK(answer("return world.first(5)").find("expected a role") != std::string::npos);
}

TEST_CASE("script: each kind of property answers in its way") {
  SmallWorld world(
      "export class Server { n = 3; held = true; Go(ctx) { this.n = 4; } }\n"
      "export const always = { small: (world) => world.first(Server).n > 3 && "
      "{ why: 'four', nodes: [world.first(Server), world.node(1).node] } };\n"
      "export const eventually = { done: (world) => world.first(Server).n < 4 && 'not yet' };\n"
      "export const sometimes = { four: (world) => world.first(Server).n === 4 };\n"
      "export const budget = { sum: { limit: 10, measure: (world) => "
      "world.all(Server).reduce((sum, s) => sum + s.n, 0) } };\n"
      "export const meters = { top: (world) => world.first(Server).n };\n"
      "export const stopwatches = { heldFor: (world, node) => node.held };\n"
      "export const sentences = { small: 'It stays small.' };");
  Seen seen(world);
  CHECK(seen.judge("small").holds);
  CHECK(seen.judge("done").why == "not yet");
  CHECK_FALSE(seen.judge("four").holds);
  CHECK(seen.judge("sum").measured == 9);
  CHECK(in_short(world.call("Go")) == "none");
  const Verdict small = seen.judge("small");
  CHECK_FALSE(small.holds);
  CHECK(small.why == "four");
  CHECK(small.nodes == std::vector<NodeId>{NodeId{0}, NodeId{1}});
  CHECK(seen.judge("done").holds);
  CHECK(seen.judge("four").holds);
  CHECK(seen.judge("sum").holds);
  CHECK(in_short(world.call("Go", no_fields(), 1)) == "none");
  CHECK_FALSE(seen.judge("sum").holds);
  const Declaration& declared = world.script->declaration();
  REQUIRE(declared.meters.size() == 2);
  CHECK(world.script->read_meter(EngineSurroundings(RunView(seen.moment)), 0).value == 4);
  CHECK(declared.meters[1].stopwatch);
  CHECK(
      world.script->stopwatch_runs(EngineSurroundings(RunView(seen.moment)), 1, NodeId{2}).value ==
      1);
  CHECK(declared.properties[0].sentence == "It stays small.");
  CHECK(declared.properties[3].sentence == "Sum.");
}

TEST_CASE("script: a caption names nodes") {
  SmallWorld world(
      "export class Server { holder = null; Go(ctx, from) { this.holder = from; }\n"
      "  caption() { return this.holder && `held by ${this.holder.name}`; } }");
  CHECK(world.script->caption(EngineSurroundings(world.topology->names()), world.nodes[0]).empty());
  CHECK(in_short(world.call("Go")) == "none");
  CHECK(world.script->caption(EngineSurroundings(world.topology->names()), world.nodes[0]) ==
        "held by two");
}

}  // namespace netsplit::script::test::world_test
