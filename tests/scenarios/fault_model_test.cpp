// Which runs are inside a fault model, and how a model is stored.
#include "core/run/fault_model.h"

#include <doctest/doctest.h>

#include <string>

#include "core/library/library.h"
#include "core/library/share_link.h"
#include "core/scenario/scenario.h"
#include "core/search/sweep/fault_injection.h"
#include "tests/scenarios/pack_share_link.h"

namespace netsplit::test::fault_model_test {
namespace {

Scenario with_model(const std::string& model) {
  const Result<Scenario> read = parse_scenario(
      R"({"netsplit": 2, "protocol": "raft", "until": "10s", "fault_model": )" + model + R"(,
          "nodes": [{"name": "s", "role": "server", "count": 3}, {"name": "ada", "role": "client"}],
          "script": [{"at": "1s", "crash": "s1"}, {"at": "2s", "restart": "s1"}]})",
      "test");
  REQUIRE_MESSAGE(read.ok(), (read.ok() ? "" : read.error()));
  return read.value();
}

// The kind of fault with which the added lines leave the model, or "inside".
std::string judged(const std::string& model, const std::string& lines,
                   const Counters& counters = {}) {
  const Scenario scenario = with_model(model);
  Setup run = scenario.setup;
  const std::vector<Input> added = parse_script("[" + lines + "]", "test", run).value();
  run.script.insert(run.script.end(), added.begin(), added.end());
  std::stable_sort(run.script.begin(), run.script.end(),
                   [](const Input& a, const Input& b) { return a.at_us < b.at_us; });
  const auto kind =
      check::FaultRules(scenario.fault_model.value_or(check::FaultModel{}), scenario.setup)
          .exceeded_by(run, counters);
  return kind ? std::string(enumerator_name_of(*kind)) : "inside";
}

}  // namespace

TEST_CASE("fault model: kinds, nodes and bounds decide whether a run is inside") {
  const std::string later = R"({"at": "3s", "crash": "s2"}, {"at": "4s", "restart": "s2"})";
  const std::string overlapping =
      R"({"at": "500ms", "crash": "s2"}, {"at": "4s", "restart": "s2"})";
  CHECK(judged("{}", "") == "inside");
  CHECK(judged("{}", later) == "crash");
  CHECK(judged(R"({"others": true})", later) == "inside");
  CHECK(judged(R"({"others": true, "crash": false})", later) == "crash");
  for (const char* nodes : {"server", "s", "s2"})
    CHECK(judged(R"({"crash": {"nodes": ")" + std::string(nodes) + R"("}})", later) == "inside");
  CHECK(judged(R"({"crash": {"nodes": ["client", "s3"]}})", later) == "crash");
  CHECK(judged(R"({"crash": {"max_count": 2}})", later) == "inside");
  CHECK(judged(R"({"crash": {"max_count": 1}})", later) == "crash");
  CHECK(judged(R"({"crash": {"max_at_once": 1}})", later) == "inside");
  CHECK(judged(R"({"crash": {"max_at_once": 1}})", overlapping) == "crash");
  CHECK(judged(R"({"crash": {"max_duration": "1s"}})", later) == "inside");
  CHECK(judged(R"({"crash": {"max_duration": "1s"}})", R"({"at": "3s", "crash": "s2"})") ==
        "crash");

  const std::string cut =
      R"({"at": "3s", "cut": ["s1", "s2"]}, {"at": "5s", "heal": ["s2", "s1"]})";
  CHECK(judged(R"({"cut": {"max_duration": "2s"}})", cut) == "inside");
  CHECK(judged(R"({"cut": {"max_duration": "1s"}})", cut) == "cut");
  const std::string two_links = R"({"at": "3s", "cut": ["s1", ["s2", "s3"]]})";
  CHECK(judged(R"({"cut": true})", two_links) == "inside");
  CHECK(judged(R"({"cut": {"max_at_once": 1}})", cut) == "inside");
  CHECK(judged(R"({"cut": {"max_at_once": 1}})", two_links) == "cut");
  const std::string drift = R"({"at": "3s", "clock_drift": "s2", "ppm": -2000})";
  CHECK(judged(R"({"clock_drift": {"max_ppm": 2000}})", drift) == "inside");
  CHECK(judged(R"({"clock_drift": {"max_ppm": 1999}})", drift) == "clock_drift");
  const std::string lossy = R"({"at": "3s", "link": "all", "set": {"loss_ppm": 5000}})";
  CHECK(judged(R"({"loss": {"max_ppm": 5000}})", lossy) == "inside");
  CHECK(judged(R"({"loss": {"max_ppm": 4999}})", lossy) == "loss");
  CHECK(judged(R"({"loss": {"max_count": 5}})", lossy, {.lost = 5}) == "inside");
  CHECK(judged(R"({"loss": {"max_count": 5}})", lossy, {.lost = 6}) == "loss");
}

TEST_CASE("fault model: a bound of zero forbids the fault") {
  for (const std::string model :
       {R"({"loss": {"max_ppm": 0}, "duplicate": {"max_ppm": 0}, "clock_drift": {"max_ppm": 0}})",
        R"({"pause": {"max_duration": "0"}, "reorder": {"max_duration": "0"}})",
        R"({"clock_step": {"max_duration": "0"}, "partition": {"max_count": 0}})",
        R"({"crash": {"max_count": 0}, "lost_disk": true})"}) {
    CAPTURE(model);
    const Scenario scenario = with_model(model);
    CHECK(check::kinds_allowed_by(scenario.fault_model.value_or(check::default_fault_model())) ==
          0);
    CHECK(parse_scenario(write_scenario(scenario), "test").value() == scenario);
  }
  const std::string drop = R"({"at": "3s", "drop": {"from": "s2"}})";
  CHECK(judged(R"({"loss": {"max_ppm": 0}, "others": true})", drop) == "loss");
  CHECK(judged(R"({"loss": {"max_ppm": 1}})", drop) == "inside");
}

TEST_CASE("fault model: the max_duration of reorder bounds the latency and the delay together") {
  Scenario scenario = with_model(R"({"reorder": {"max_duration": "80ms"}})");
  scenario.setup.network.link.latency = {LatencyModel::fixed, milliseconds(50), 0};
  LinkException& slow = scenario.setup.links.emplace_back();
  slow.from = NodeId{0};
  slow.to = NodeId{1};
  slow.link.latency = {LatencyModel::fixed, milliseconds(70), 0};
  const check::FaultRules rules(scenario.fault_model.value_or(check::FaultModel{}), scenario.setup);
  const auto is_inside = [&](NodeId to, Time delay_us) {
    Setup run = scenario.setup;
    Input& delay = run.script.emplace_back(on_message(Action::delay, seconds(3), 0));
    delay.message = {0, NodeId{0}, to, ""};
    delay.duration_us = delay_us;
    return !rules.exceeded_by(run);
  };
  CHECK(is_inside(NodeId{2}, milliseconds(30)));
  CHECK_FALSE(is_inside(NodeId{2}, milliseconds(30) + 1));
  CHECK(is_inside(NodeId{1}, milliseconds(10)));
  CHECK_FALSE(is_inside(NodeId{1}, milliseconds(10) + 1));
}

TEST_CASE("fault model: a seed that draws one kind is inside exactly when that kind is allowed") {
  const Scenario scenario = with_model("{}");
  check::FaultPlan plan;
  plan.node_count = 4;
  plan.onsets_end_us = plan.storm_us = plan.calm_us = seconds(10);
  plan.shortest_us = seconds(1);
  plan.longest_us = plan.jump_us = seconds(5);
  for (std::uint32_t kind = 0; kind < check::default_fault_kinds; ++kind) {
    plan.kinds = check::FaultSet{1} << kind;
    check::FaultModel only;
    only.kinds[kind].emplace();
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      const Setup run = check::with_faults(scenario.setup, plan, seed);
      CHECK_FALSE(check::FaultRules(only, scenario.setup).exceeded_by(run));
      CHECK(check::FaultRules({}, scenario.setup).exceeded_by(run) ==
            static_cast<check::FaultKind>(kind));
    }
  }
}

TEST_CASE("fault model: it is written as it was read, without nodes that have been removed") {
  Scenario scenario = with_model(
      R"({"reason": "Why.", "applies_to": ["has_leader"], "others": true, "loss": false,
          "pause": {"nodes": ["ada"], "max_count": 2, "max_at_once": 1, "max_duration": "1s"}})");
  CHECK(parse_scenario(write_scenario(scenario), "test").value() == scenario);
  scenario.setup.nodes.pop_back();
  const auto model = parse_scenario(write_scenario(scenario), "test").value().fault_model;
  CHECK((model && !model->allows(check::FaultKind::pause)));
}

TEST_CASE("fault model: a link that removed a node opens without the zones that name it") {
  const Result<ShareLink> link = decode_share_link(link_of_text(
      R"({"id":"fallacy-transport-cost","changes":{"links":null,"nodes":)"
      R"([{"name":"origin","role":"origin"},{"name":"r","role":"replica","count":6}]}})"));
  REQUIRE(link.ok());
  CHECK(link.value().dropped.find("zones") != std::string::npos);
}

}  // namespace netsplit::test::fault_model_test
