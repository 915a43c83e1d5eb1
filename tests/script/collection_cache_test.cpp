// A handler that gets cached collections does what it does with collections built from the bytes.
#include "core/base/rng.h"
#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/script/engine/script_protocols.h"
#include "tests/script/small_world.h"

namespace netsplit::script::test::collection_cache_test {
namespace {

// `dump` shows all that a script can observe. A message is never cached, so `Go` compares the state
// with a copy in its message, and sends the copy for the next step.
const std::string store = R"js(
const row = (n) => ({ n, text: `row ${n}`, tags: [n, token(n)], more: new Map([[1, { n }]]) });
const range = (n) => Array.from({ length: n }, (unused, i) => 2 * i);
const dump = (value, seen) => {
  if (typeof value !== "object" || value === null || "toJSON" in value) return `${value}`;
  if (seen.size === seen.add(value).size) return "shared";
  const own = Object.entries(Object.getOwnPropertyDescriptors(value)).map(([name, one]) =>
    [name, one.writable, one.enumerable, one.configurable, dump(one.value, seen)]);
  const entries = value instanceof Map || value instanceof Set ? dump([...value], seen) : "";
  return `(${value.constructor?.name} ${Object.isExtensible(value)} ${own} ${entries})`;
};
const changes = [
  () => {},
  (all, n) => all.list.push(row(n)),
  (all, n) => all.list.splice(n % 20, n % 3, row(n), row(n + 1)),
  (all, n) => all.list.splice(n % 20, 18, ...range(18).map(row)),
  (all) => all.list.reverse(),
  (all) => { all.list = all.list.slice(1); },
  (all, n, one) => { all.list[n % 20] = one; },
  (all, n, one) => all.map.set(n, one),
  (all, n) => all.map.set(n, row(n)).set(`key ${n}`, row(n)).set(-n, row(n)),
  (all, n) => range(4).forEach((i) => all.map.delete(n + 7 * i)),
  (all, n) => all.map.set([null, true, -0, token(1)][n % 4], row(n)).get(undefined),
  (all, n) => all.map.forEach((one) => { one.n = n; }),
  (all, n) => { all.set.clear(n); range(32 + n).forEach((i) => all.set.add(i)); },
  (all, n) => all.set.delete(n) || all.set.add(n),
  (all, n) => all.set.delete(n) && all.set.add(n),
  (all, n) => { all.zeros[n % 40] ^= 1; },
  (all, n) => { all.twins[n % 20] = all.twins[30]; },
  (all, n) => { all.spare = [null, all.list, all.map, null][n % 4]; },
  (all, n) => all.log.dropThrough(all.log.append(n) - 40),
  (all) => Object.freeze(all.list),
  (all) => Object.preventExtensions(all.map),
  (all) => Object.defineProperty(all.list, "length", { writable: false }),
  (all) => { all.set.extra = 1; },
  (all, n, one) => { one.n = n; },
  (all, n, one) => { one.text += "!"; },
  (all, n, one) => { delete one.n; one.n = n; },
  (all, n, one) => one.tags.push(n),
  (all, n, one) => { one.more.get(1).n = n; },
  (all, n, one) => one.more.set(-n, null),
  (all, n, one) => Object.preventExtensions(one),
  (all, n, one) => Object.setPrototypeOf(one, null),
  (all, n, one) => Object.defineProperty(one, "n", { writable: false }),
  (all, n, one) => { all.spare = one.tags; },
];
export class Store {
  all = {
    spare: null, list: range(34).map(row), map: new Map(range(34).map((n) => [n, row(n)])),
    set: new Set(range(40)), zeros: Array(40).fill(0), log: log(),
    twins: range(40).map(() => [0]),
  };
  sum = null;
  change(ctx) {
    const { list, map } = this.all;
    const one = ctx.chance("20%") ? [...map.values()][ctx.choose(map.size)]
      : map.get(ctx.choose(80)) ?? list[ctx.choose(list.length)];
    changes[ctx.choose(changes.length)](this.all, ctx.choose(80), one);
  }
  Go(ctx, from, message) {
    if (ctx.chance("30%") && dump(this.all, new Set()) !== dump(message.all, new Set()))
      throw new Error("differs");
    while (this.all.log.last() < 40) this.all.log.append(0);
    this.change(ctx);
    if (ctx.chance("5%")) throw new Error("planned");
    ctx.send(from, "Go", { all: this.all, sum: null });
  }
  async start(ctx) {
    for (;;) {
      this.sum = hash(this.all);
      const held = this.all.map.get(2 * ctx.choose(34)) ?? row(0);
      await ctx.sleep("1s");
      ++held.n;
      this.sum = hash(this.all);
      await ctx.sleep("1s");
      for (const [key, one] of this.all.map) {
        ++one.n;
        if (ctx.chance("80%")) continue;
        const before = this.sum = hash(this.all);
        await ctx.sleep("1s");
        if (hash(this.all) !== before) throw new Error("differs");
        one.text = `${key}`;
        this.change(ctx);
        this.sum = hash(this.all);
        await ctx.sleep("1s");
      }
    }
  }
}
export const scenario = { nodes: { store: [Store, 2] }, until: "200s" };
export const always = {
  current(world) {
    for (const { all, sum } of world.all(Store)) {
      if (sum !== null && hash(all) !== sum) return "A property sees other data.";
      if (![all.list, ...all.list, all.map].every(Object.isFrozen)) return "The data can change.";
    }
  },
};)js";

}  // namespace

TEST_CASE("collection cache: random changes, errors and jumps give the bytes of an uncached copy") {
  SmallWorld world(store);
  Rng random(7, 0, 0);
  world.choices.rng = &random;
  std::vector<Packed> states{world.nodes[0].content};
  for (int step = 0; step < 400; ++step) {
    CAPTURE(step);
    Packed& state = world.nodes[0].content;
    if (step % 20 == 0) state = states[random.below(static_cast<std::uint32_t>(states.size()))];
    if (const std::optional<Fault> error = world.call("Go", state)) {
      REQUIRE_MESSAGE(error->text.starts_with("planned"), error->text);
      continue;
    }
    REQUIRE(state == world.effects.sends.at(0).message.content);
    states.push_back(state);
  }
}

TEST_CASE("collection cache: suspended handlers and properties see the current entries") {
  run_scripts();
  const Result<Scenario> scenario = scenario_of_script(store, "store.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  const std::unique_ptr<Session> run = make_session(scenario.value().setup).value();
  run->run_unrecorded(std::make_shared<const Setup>(run->setup()));
  CHECK(run->steps() > 400);
  for (const PropertyState& property : run->properties())
    CHECK_MESSAGE(property.standing == PropertyStatus::holds, property.witness.why);
}

}  // namespace netsplit::script::test::collection_cache_test
