// Facts: what is established stays, whoever forgets it, in runs and in checks.
#include "core/sim/facts.h"

#include <doctest/doctest.h>

#include "core/base/rng.h"
#include "core/search/check/protocol_adapter.h"
#include "core/search/check/run_check.h"
#include "core/sim/oracles.h"

namespace netsplit::test::facts_test {
namespace {

// A node that settles on the first value it is asked for, and keeps it in memory.
namespace settler {

struct Params {
  FIELDS_NONE
};
// clang-format off
struct Settle { std::int64_t value = 0; FIELDS(value) };
// clang-format on
using Message = std::variant<Never>;
using Timer = std::variant<Never>;
using Request = std::variant<Settle>;
using Ctx = Context<Message, Timer, Params>;

struct Settler {
  static constexpr Shape shape = Shape::server;
  std::int64_t settled = 0;

  void on(Ctx& ctx, const Settle& request) {
    if (settled != 0) return;
    settled = request.value;
    ctx.establish({"settled", 0, settled});
    ctx.establish({"awake", 0, 0, ctx.self()});
  }
  FIELDS(settled)
};

struct Protocol {
  using Message = settler::Message;
  using Timer = settler::Timer;
  using Request = settler::Request;
  using Node = std::variant<Settler>;
  using Params = settler::Params;
  static constexpr std::string_view name = "settler";
  static constexpr std::string_view title = "Settler";
  static constexpr std::string_view sentence = "Settles on the first value.";

  static std::vector<Parameter<Params>> parameters() { return {}; }
  static std::vector<Property<Protocol>> properties();
};

Verdict one_value(const View<Protocol>& view) {
  return never_two(
      view, "settled", [&](const EstablishedFact& first, const EstablishedFact& second) {
        return view.name(first.by) + " settled on " + std::to_string(first.value) + ", " +
               view.name(second.by) + " on " + std::to_string(second.value) + ".";
      });
}
Verdict two_awake(const View<Protocol>& view) {
  return view.facts().of("awake").size() == 2 ? seen("Two have settled.") : not_seen();
}

std::vector<Property<Protocol>> Protocol::properties() {
  return {{"one_value", "There is one value.", PropertyKind::always, one_value},
          {"two_awake", "Two nodes have settled.", PropertyKind::sometimes, two_awake}};
}

Input ask(Time at_us, std::int32_t node, const char* value) {
  Input input = on_nodes(Action::request, at_us, {NodeId{node}});
  input.name = "settle";
  input.arguments = {{"value", value}};
  return input;
}

Setup setup(std::vector<Input> script) {
  Setup made;
  made.protocol = "settler";
  made.until_us = seconds(1);
  for (const char* name : {"a", "b"}) made.nodes.push_back({name, "settler", 1, false, {}});
  made.script = std::move(script);
  return made;
}

}  // namespace settler

check::CheckReport checked(const Setup& setup, std::uint32_t crashes, bool symmetry = false) {
  check::CheckOptions options;
  options.faults.crashes = crashes;
  options.symmetry = symmetry;
  options.limits.stop_at_violation = false;
  auto report = check::check_world(check::checked_protocol<settler::Protocol>(), setup, options);
  REQUIRE_MESSAGE(report.ok(), report.error());
  return std::move(report).value();
}

}  // namespace

TEST_CASE("facts: kept in order, each once, and the first contradiction of each name is known") {
  Rng rng(7, 0, 0);
  Facts facts;
  std::vector<Fact> all;
  for (int i = 0; i < 500; ++i) {
    const Fact fact{i % 2 == 0 ? "even" : "odd", rng.below(40), 0,
                    NodeId{static_cast<std::int32_t>(rng.below(3))}};
    facts.add(fact, NodeId{i}, i);
    all.push_back(fact);
  }
  for (const char* name : {"even", "odd"}) {
    const Facts::List& list = facts.of(name);
    std::size_t distinct = 0;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (all[i].name != name) continue;
      const auto first =
          static_cast<std::size_t>(std::find(all.begin(), all.end(), all[i]) - all.begin());
      distinct += first == i ? 1 : 0;
      for (std::int64_t at = 0; at < list.size(); ++at) {
        if (list[at] == all[i]) CHECK(list[at].event == static_cast<EventIndex>(first));
      }
    }
    CHECK(list.size() == static_cast<std::int64_t>(distinct));
    for (std::int64_t at = 1; at < list.size(); ++at) {
      CHECK(std::pair(list[at - 1].key, list[at - 1].node) <
            std::pair(list[at].key, list[at].node));
    }
    // The first that differs from one before it.
    std::size_t second = 0;
    const auto contradicts = [&](std::size_t at) {
      return all[at].name == name &&
             std::any_of(all.begin(), all.begin() + std::ptrdiff_t(at), [&](const Fact& one) {
               return one.name == name && one.key == all[at].key && !(one == all[at]);
             });
    };
    while (!contradicts(second)) ++second;
    REQUIRE(facts.contradiction(name) != nullptr);
    CHECK(facts.contradiction(name)->second.event == static_cast<EventIndex>(second));
    CHECK(facts.contradiction(name)->first.key == all[second].key);
  }
  CHECK(facts.of("never").empty());
  CHECK(facts.contradiction("never") == nullptr);
}

TEST_CASE("facts: a crash takes the memory and not the violation") {
  const auto run = [](std::vector<Input> script) {
    auto made = TypedSession<settler::Protocol>::make(settler::setup(std::move(script)));
    REQUIRE_MESSAGE(made.ok(), made.error());
    while (made.value()->step(nullptr)) {
    }
    return made.value()->properties()[0];
  };
  CHECK(run({settler::ask(1, 0, "1"), settler::ask(3, 0, "2")}).standing == PropertyStatus::holds);
  const PropertyState crashed =
      run({settler::ask(1, 0, "1"), on_nodes(Action::crash, 2, {NodeId{0}}),
           on_nodes(Action::restart, 3, {NodeId{0}}), settler::ask(4, 0, "2")});
  CHECK(crashed.standing == PropertyStatus::violated);
  CHECK(crashed.witness.why == "a settled on 1, a on 2.");
  CHECK(crashed.witness.nodes == std::vector<NodeId>{NodeId{0}, NodeId{0}});
  CHECK(crashed.witness.events.size() == 2);
}

TEST_CASE("facts: a check finds what only a crash brings about, and renames the nodes in them") {
  const Setup again = settler::setup({settler::ask(0, 0, "1"), settler::ask(0, 0, "2")});
  CHECK(checked(again, 0).properties[0].standing == PropertyStatus::holds);
  const check::CheckReport report = checked(again, 1);
  CHECK(report.properties[0].standing == PropertyStatus::violated);
  CHECK(report.properties[0].depth == 4);
  CHECK(report.properties[0].witness.why == "a settled on 1, a on 2.");

  const Setup both = settler::setup({settler::ask(0, 0, "1"), settler::ask(0, 1, "1")});
  const check::CheckReport all = checked(both, 1);
  const check::CheckReport orbits = checked(both, 1, true);
  CHECK(orbits.exploration.distinct < all.exploration.distinct);
  for (const check::CheckReport* one : {&all, &orbits}) {
    CHECK(one->properties[0].standing == PropertyStatus::holds);
    CHECK(one->properties[1].standing == PropertyStatus::holds);
    CHECK(one->properties[1].depth == 2);
  }
}

}  // namespace netsplit::test::facts_test
