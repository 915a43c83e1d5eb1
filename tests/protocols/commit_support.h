// What the tests of the commit protocols share: one workload for sweeps, small setups to explore,
// scripts, and faults at every point of a protocol.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/scenario/lessons/lesson.h"
#include "core/scenario/registry.h"
#include "tests/protocols/trial.h"

namespace netsplit::test {

inline Input request(const char* name, Time at_us, NodeId node) {
  Input input = on_nodes(Action::request, at_us, {node});
  input.name = name;
  return input;
}

// The scenario's nodes with five transactions, one of which a shard refuses and one of which comes
// while another holds the locks, and no faults but a sweep's.
inline Scenario workload(const std::string& id, const Parameters& parameters = {}) {
  Scenario scenario = scenario_with(id, parameters);
  Setup& setup = scenario.setup;
  const auto node = [&](const char* name) { return make_session(setup).value()->find_node(name); };
  const NodeId shop = node("shop");
  setup.network.link.latency = {LatencyModel::uniform, milliseconds(40), milliseconds(20)};
  setup.until_us = seconds(4);
  setup.script = {request("transact", milliseconds(100), shop),
                  request("transact", milliseconds(250), shop),
                  request("transact", milliseconds(800), shop),
                  request("refuse_next", milliseconds(1'000), node("payments")),
                  request("transact", milliseconds(1'300), shop),
                  request("transact", milliseconds(1'900), shop)};
  return scenario;
}

// Two shards and one transaction, or what the list of nodes says; or two transactions, over links
// that keep the order of messages.
inline Scenario small(const std::string& protocol, const std::string& parameters,
                      const std::string& nodes, bool twice = false) {
  const std::string ask = R"({"at": 0, "request": "transact", "node": "shop"})";
  const std::string text =
      R"({"protocol": ")" + protocol + R"(", "parameters": {)" + parameters +
      R"(}, "nodes": [{"name": "shop", "role": "client"}, )" + nodes +
      (twice ? R"(], "network": {"fifo": true}, "script": [)" + ask + ", " : R"(], "script": [)") +
      ask + "]}";
  auto scenario = parse_scenario(text, "small");
  REQUIRE_MESSAGE(scenario.ok(), scenario.error());
  return std::move(scenario).value();
}

inline bool is_loop_with_delays(const check::CheckedProperty& property) {
  return property.way && property.way->loop_start && property.way->unusual_delay;
}

// Every run of the setup with so many crashes, of anyone at any moment; with two transactions each
// role is asked again after one. The number of states.
inline std::uint64_t holds_under_crashes(const Scenario& scenario, std::uint32_t repeats,
                                         std::uint32_t crashes) {
  check::CheckOptions options;
  options.repeats = repeats;
  options.faults = {0, 0, crashes};
  const check::CheckReport report = explore(scenario.setup, options);
  CHECK(report.exploration.stop == check::Stop::complete);
  for (const check::CheckedProperty& property : report.properties) {
    const bool relies_on_timing = scenario.setup.protocol == "three_phase_commit";
    if (relies_on_timing && is_loop_with_delays(property)) continue;
    const bool holds = !property.not_judged.empty() || property.standing == PropertyStatus::holds;
    CHECK_MESSAGE(holds, property.name << ": " << property.witness.why);
  }
  return report.exploration.distinct;
}

// The scenario under a script of its own, as `netsplit run ID --script FILE` reads it.
inline Setup scripted(const std::string& id, std::string_view script, Time until_us,
                      const Parameters& parameters = {}) {
  Setup setup = setup_with(id, parameters);
  auto lines = parse_script(script, "script", setup);
  REQUIRE_MESSAGE(lines.ok(), (lines.ok() ? "" : lines.error()));
  setup.script = std::move(lines).value();
  setup.until_us = until_us;
  return setup;
}

// The scenario's nodes with two transactions and one fault at every point of them: each group of
// nodes is parted from the others (Action::partition), crashes or pauses, for `long_us`, and again
// during the second transaction. judge(session, setup) is asked at the end.
template <class Judge>
void at_every_point(const Scenario& scenario, Action fault, Time apart_us, Judge judge,
                    Time long_us = milliseconds(350)) {
  Setup setup = scenario.setup;
  const std::int32_t nodes = make_session(setup).value()->node_count();
  const auto over = [&](Time at_us, const std::vector<NodeId>& group) {
    if (fault == Action::crash) return on_nodes(Action::restart, at_us, group);
    if (fault == Action::pause) return on_nodes(Action::resume, at_us, group);
    Input heal = on_nodes(Action::heal, at_us, {});
    heal.groups.clear();  // everything
    return heal;
  };
  setup.until_us = seconds(12);
  for (std::int32_t chosen = 1; chosen < 1 << (fault == Action::partition ? nodes - 1 : nodes);
       ++chosen) {
    std::vector<NodeId> group;
    for (std::int32_t i = 0; i < nodes; ++i)
      if ((chosen >> i & 1) != 0) group.push_back(NodeId{i});
    for (Time at_us = milliseconds(101); at_us < milliseconds(600); at_us += apart_us) {
      const Time again_us = at_us + long_us + milliseconds(520);
      setup.script = {request("transact", milliseconds(100), NodeId{0}),
                      on_nodes(fault, at_us, group),
                      over(at_us + long_us, group),
                      request("transact", long_us + milliseconds(620), NodeId{0}),
                      on_nodes(fault, again_us, group),
                      over(again_us + long_us, group)};
      judge(*finished(setup), setup);
    }
  }
}
inline auto all_hold(const std::vector<std::string>& properties) {
  return [properties](const Session& session, const Setup& setup) {
    for (const std::string& name : properties) {
      const bool holds = standing(session, name) == PropertyStatus::holds;
      CHECK_MESSAGE(holds, name << ": " << reproduce("", setup));
    }
  };
}

// The field of a node, as the inspector shows it.
inline std::string shown(const Session& session, const char* node, const char* field) {
  const std::optional<Row> row = find_field(session, node, field);
  REQUIRE(row);
  return row->children.empty() ? row->text : brief(*row);
}

}  // namespace netsplit::test
