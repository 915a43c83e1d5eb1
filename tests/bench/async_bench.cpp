// Async handlers beside a hand-written state machine that sends the same messages.
#ifndef __EMSCRIPTEN__
#include <benchmark/benchmark.h>

#include <cstdio>
#include <string>
#include <string_view>

#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/script/engine/script_protocols.h"
#include "core/verify/drivers/check_search.h"
#include "tests/bench/processor_time.h"

namespace netsplit::bench::async_bench {
namespace {

constexpr std::string_view with_await = R"js(
export class Shop {
  async Order(ctx, from, { key }) {
    const options = { timeout: "1s" };
    const saved = await ctx.call(ctx.first(Db), "Get", { key }, options);
    if (saved) return saved;
    const paid = await ctx.call(ctx.first(Bank), "Charge", { key }, options);
    await ctx.call(ctx.first(Db), "Put", { key, paid }, options);
    return paid;
  }
}
export class Client {
  static requests = { buy: { key: 1 }, loop: {} };
  async buy(ctx, { key }) {
    for (let left = 2; left > 0; --left) {
      try {
        return await ctx.call(ctx.first(Shop), "Order", { key }, { timeout: "3s" });
      } catch {}
    }
  }
  async loop(ctx) { for (;;) await ctx.call(ctx.first(Db), "Get", { key: ctx.choose(2) }); }
}
const answer = (ctx, value) => value;
)js";

constexpr std::string_view by_hand = R"js(
const options = (context) => ({ timeout: "1s", onTimeout: "giveUp", context });
export class Shop {
  Order(ctx, from, order) {
    ctx.call(ctx.first(Db), "Get", { key: order.key }, options({ order, step: "get" }));
  }
  Reply(ctx, from, { value }, { context: { order, step, paid } }) {
    const { key } = order;
    if (step === "put" || (step === "get" && value))
      ctx.reply("Reply", { value: paid ?? value }, order);
    else if (step === "get")
      ctx.call(ctx.first(Bank), "Charge", { key }, options({ order, step: "charge" }));
    else
      ctx.call(ctx.first(Db), "Put", { key, paid: value },
        options({ order, step: "put", paid: value }));
  }
  giveUp(ctx, { context }) { ctx.reply("Failed", {}, context.order); }
}
export class Client {
  static requests = { buy: { key: 1 } };
  buy(ctx, { key }, left = 2) {
    if (left > 0)
      ctx.call(ctx.first(Shop), "Order", { key },
        { timeout: "3s", onTimeout: "again", context: left });
  }
  again(ctx, { request, context }) { this.buy(ctx, request, context - 1); }
  Failed(ctx, from, fields, call) { this.again(ctx, call); }
  Reply() {}
}
const answer = (ctx, value) => ctx.reply("Reply", { value });
)js";

constexpr std::string_view stores = R"js(
export class Db {
  disk = { rows: new Map() };
  Get(ctx, from, { key }) { return answer(ctx, this.disk.rows.get(key) ?? null); }
  Put(ctx, from, { key, paid }) { this.disk.rows.set(key, paid); return answer(ctx, true); }
}
export class Bank {
  disk = { keys: new Set() };
  Charge(ctx, from, { key }) { this.disk.keys.add(key); return answer(ctx, key); }
}
export const always = { few: { holds: (world) => world.first(Bank).disk.keys.size <= 2 } };
export const scenario = {
  nodes: { a: Client, b: Client, shop: Shop, db: Db, bank: Bank },
  faultModel: { crash: { nodes: [Shop], maxCount: 1 }, loss: { maxCount: 1 }, reorder: true },
)js";

Scenario scenario_with(std::string_view handlers, std::string_view rest) {
  script::run_scripts();
  return scenario_of_script(std::string(handlers) + std::string(stores) + std::string(rest), {})
      .value();
}

struct Cost {
  double states = 0;
  double ms = 0;
};

Cost cost_of_check(std::string_view handlers) {
  CheckRequest request;
  request.timed = true;
  const std::string_view two_orders = R"js(script: [
    { at: "100ms", request: "buy", node: "a", arguments: { key: 1 } },
    { at: "100ms", request: "buy", node: "b", arguments: { key: 2 } }] };)js";
  const CheckPlan plan = plan_check(scenario_with(handlers, two_orders), request).value();
  const double begun_ms = processor_ms();
  const check::CheckReport report = explore_setup(plan.scenario.setup, plan.options).value();
  return {static_cast<double>(report.exploration.distinct), processor_ms() - begun_ms};
}

void await_against_twin(benchmark::State& state) {
  for ([[maybe_unused]] auto iteration : state) {
    const Cost twin = cost_of_check(by_hand);
    const Cost awaited = cost_of_check(with_await);
    state.counters["states_ratio"] = awaited.states / twin.states;
    state.counters["time_ratio"] = awaited.ms / twin.ms;
    std::printf("by hand %.0f states in %.0f ms, with await %.0f states in %.0f ms\n", twin.states,
                twin.ms, awaited.states, awaited.ms);
  }
}

double endless_loop_ms(std::string_view until) {
  const Scenario scenario =
      scenario_with(with_await, "until: '" + std::string(until) +
                                    "', script: [{ at: '0', request: 'loop', node: 'a' }] };");
  const auto session = make_session(scenario.setup).value();
  const double begun_ms = processor_ms();
  while (session->step(nullptr)) {
  }
  return processor_ms() - begun_ms;
}

void await_in_long_run(benchmark::State& state) {
  for ([[maybe_unused]] auto iteration : state)
    state.counters["time_ratio"] = endless_loop_ms("1000s") / endless_loop_ms("100s");
}

BENCHMARK(await_against_twin)->Name("await/timed_check")->Iterations(1);
BENCHMARK(await_in_long_run)->Name("await/ten_times_as_long")->Iterations(1);

}  // namespace
}  // namespace netsplit::bench::async_bench
#endif
