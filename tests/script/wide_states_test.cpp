// The limits of a model check hold even if a single state has very many successors.
#include <doctest/doctest.h>

#include <string>

#include "core/scenario/registry.h"
#include "core/scenario/scenario.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/check/run_check.h"

namespace netsplit::test::wide_states_test {
namespace {

Setup with_timer(const std::string& handler) {
  script::run_scripts();
  return parse_scenario(
             "export class B { Job() {} }\n"
             "export class A { start(ctx) { ctx.after('1s', 'go'); } go(ctx) { " +
                 handler +
                 " } }\n"
                 "export const scenario = { nodes: { a: A, b: B } };",
             "wide.js")
      .value()
      .setup;
}

int handler_calls = 0;
const check::CheckedProtocol* counted = nullptr;

}  // namespace

TEST_CASE("wide states: cancellation interrupts the outcomes of one handler") {
  const Setup setup = with_timer("ctx.send(ctx.first(B), 'Job', { n: ctx.choose(4000) });");
  const auto entry = protocol_of(setup).value();
  counted = &*entry.checked;
  check::CheckedProtocol protocol = *counted;
  protocol.call = [](const check::HandlerTarget& node, const Happening& happening, Choices& choices,
                     check::ErasedEffects& effects) {
    ++handler_calls;
    counted->call(node, happening, choices, effects);
  };
  SearchControl control;
  control.is_cancelled = [] { return handler_calls > 50; };
  for (const bool timed : {false, true}) {
    handler_calls = 0;
    check::CheckOptions options;
    options.widening = !timed;
    if (timed) options.timed.emplace();
    const check::CheckReport report = check::check_world(protocol, setup, options, control).value();
    CHECK(report.exploration.stop == check::Stop::cancelled);
    CHECK(handler_calls < 100);
    CHECK_FALSE(report.choices_cut_short);
  }
}

TEST_CASE("wide states: the memory limit interrupts the combinations of lost messages") {
  const Setup setup =
      with_timer("for (let n = 0; n < 40; ++n) ctx.send(ctx.first(B), 'Job', { n });");
  check::CheckOptions options;
  options.timed.emplace().starts_without_faults = false;
  options.faults.drops = 20;
  SearchControl control;
  control.bytes_max = 32 << 20;
  const check::CheckReport report =
      check::check_world(*protocol_of(setup).value().checked, setup, options, control).value();
  CHECK(report.exploration.stop == check::Stop::memory);
  CHECK(report.properties[0].standing == PropertyStatus::open);
}

}  // namespace netsplit::test::wide_states_test
