// What judging a run costs, and that looking only at what changes comes to the same as looking at
// everything.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "../core/support.h"
#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/search/sweep/fault_injection.h"
#include "tests/scenarios/long_run.h"

namespace netsplit::test::looks_test {
namespace {

std::unique_ptr<Session> session_of(const Setup& setup) {
  auto made = make_session(setup);
  REQUIRE_MESSAGE(made.ok(), made.error());
  return std::move(made).value();
}

// All that judging found, in words.
std::string judgement(const Session& session) {
  std::string text;
  for (const PropertyState& one : session.properties()) {
    text += std::string(one.name) + " " + std::to_string(static_cast<int>(one.standing)) + " at " +
            std::to_string(one.first_step) + ": " + one.witness.why + "\n";
    for (const NodeId id : one.witness.nodes) text += " " + session.node_name(id);
  }
  for (std::size_t i = 0; i < session.protocol().meters.size(); ++i) {
    text += session.protocol().meters[i].name;
    text += " " + std::to_string(session.meter(static_cast<std::int64_t>(i)));
    for (const auto part : session.meter_by_node(static_cast<std::int64_t>(i)))
      text += " " + std::to_string(part);
    text += "\n";
  }
  return text;
}

// The library's first scenario of the protocol with `count` more nodes of a role, which are asked
// for all that its first one is asked for.
Setup grown(const Scenario& scenario, const std::string& role, std::int32_t count) {
  Setup setup = scenario.setup;
  std::int32_t nodes = 0, like = -1;
  for (const NodeGroup& group : setup.nodes) {
    if (group.role == role && like < 0) like = nodes;
    nodes += group.count;
  }
  NodeGroup more;
  more.name = "more";
  more.role = role;
  more.count = count;
  setup.nodes.push_back(more);
  for (Input& input : setup.script) {
    if (input.action != Action::request || input.groups.empty()) continue;
    std::vector<NodeId>& asked = input.groups.front();
    if (std::find(asked.begin(), asked.end(), NodeId{like}) == asked.end()) continue;
    for (std::int32_t i = 0; i < count; ++i) asked.push_back(NodeId{nodes + i});
  }
  return setup;
}

double looks_per_event(const Setup& setup) {
  const auto session = session_of(setup);
  while (session->step(nullptr)) {
  }
  return static_cast<double>(session->looks()) / static_cast<double>(session->events());
}

}  // namespace

// A copy knows nothing of what was looked at before: one that is copied at each step looks at
// everything.
TEST_CASE("looks: at changes only they find the same as at everything, under all faults") {
  for (const Scenario& scenario : library()) {
    auto alone = session_of(scenario.setup);
    const check::FaultPlan plan = check::plan_faults(*alone, check::all_faults);
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
      const Setup setup =
          seed == 1 ? scenario.setup : check::with_faults(scenario.setup, plan, seed);
      auto changes = session_of(setup);
      auto everything = session_of(setup);
      std::uint64_t steps = 0;
      bool goes_on = true;
      while (goes_on && ++steps < 3'000) {
        goes_on = changes->step(nullptr);
        everything = everything->clone();
        everything->step(nullptr);
      }
      CHECK_MESSAGE(judgement(*changes) == judgement(*everything), reproduce(scenario.id, setup));
    }
  }
}

TEST_CASE("looks: an event costs about as many in twice as large a network, in every protocol") {
  for (const ProtocolEntry& protocol : protocols()) {
    const auto& all = library();
    const auto scenario = std::find_if(all.begin(), all.end(), [&](const Scenario& one) {
      // In lost-response all clients share a single key, so each write concerns all of them.
      return one.setup.protocol == protocol.info->name && one.id != "lost-response";
    });
    REQUIRE(scenario != all.end());
    for (const RoleInfo& role : protocol.info->roles) {
      if (!make_session(grown(*scenario, role.name, 48)).ok()) continue;
      const double small = looks_per_event(grown(*scenario, role.name, 24));
      const double large = looks_per_event(grown(*scenario, role.name, 48));
      CHECK_MESSAGE(large <= 1.3 * small + 2, protocol.info->name, " with more ", role.name, ": ",
                    small, " looks an event, then ", large);
    }
  }
}

// Looks do not count the work of handlers; `./dev bench --benchmark_filter=length/` times it.
TEST_CASE("looks: an event costs about as many in four times as long a run, in every protocol") {
  for (const ProtocolEntry& protocol : protocols()) {
    // The whole history is judged after each of the first 1,000 answers, and then ever more rarely.
    const Setup once = long_run(protocol.info->name, 1);
    const std::vector<PropertyState> properties = session_of(once)->properties();
    const bool judges_history =
        std::any_of(properties.begin(), properties.end(),
                    [](const PropertyState& one) { return one.of_history; });
    const std::int64_t rounds =
        judges_history && !once.script.empty() ? 1 + 1'000 / std::ssize(once.script) : 10;
    const double shorter = looks_per_event(long_run(protocol.info->name, rounds));
    const double longer = looks_per_event(long_run(protocol.info->name, 4 * rounds));
    CHECK_MESSAGE(longer <= 1.3 * shorter + 2, protocol.info->name, ": ", shorter,
                  " looks an event, then ", longer);
  }
}

TEST_CASE("looks: settings between two groups take memory in proportion to the nodes") {
  const auto bytes_with = [](std::int32_t half) {
    Setup setup;
    setup.protocol = "gossip";
    setup.nodes.push_back({"n", "peer", 2 * half, false, {}});
    setup.until_us = 1;
    Input slow = on_nodes(Action::link, 0, {});
    slow.groups.emplace_back();
    for (std::int32_t i = 0; i < 2 * half; ++i) slow.groups[i < half ? 0 : 1].push_back(NodeId{i});
    slow.link.latency.base_us = 80;
    Input one = on_link(Action::link, 0, NodeId{0}, NodeId{half});
    one.link.latency.base_us = 70;
    setup.script = {one, slow, one};
    setup.script[0].groups[0] = {NodeId{1}};
    const auto session = session_of(setup);
    while (session->step(nullptr)) {
    }
    CHECK(session->link_spec(NodeId{half}, NodeId{1}).latency.base_us == 80);
    CHECK(session->link_spec(NodeId{0}, NodeId{half}).latency.base_us == 70);
    CHECK(session->link_spec(NodeId{0}, NodeId{1}) == setup.network.link);
    return session->bytes_held();
  };
  CHECK(bytes_with(400) < 5 * bytes_with(100));
}

}  // namespace netsplit::test::looks_test
