// Each rule of a fault model, with a run that breaks it and a similar run that does not.
#include <doctest/doctest.h>

#include <string>

#include "core/base/names.h"
#include "core/run/faults/fault_rules.h"
#include "core/scenario/registry.h"
#include "core/scenario/scenario.h"
#include "core/verify/evidence.h"
#include "core/verify/verify_findings.h"

namespace netsplit::test::fault_walk_test {
namespace {

std::string at(int second, const std::string& action, const std::string& subject) {
  return R"({"at": ")" + std::to_string(second) + R"(s", ")" + action + R"(": )" + subject + "},";
}
std::string crash(int second, int node) {
  return at(second, "crash", "\"s" + std::to_string(node) + "\"");
}
std::string restart(int second, int node) {
  return at(second, "restart", "\"s" + std::to_string(node) + "\"");
}

std::string list_of(std::string entries) {
  if (!entries.empty()) entries.pop_back();
  return "[" + entries + "]";
}

struct Case {
  std::string model;
  std::string own = {};  // the scenario's schedule
  std::string network = "{}";
  bool is_manual = false;

  // "crash: count" for a run with this whole schedule, or "inside".
  std::string judge(const std::string& schedule, PropertyKind kind = PropertyKind::always) const {
    const Result<Scenario> read = parse_scenario(
        R"({"netsplit": 2, "protocol": "raft", "until": "10s", "fault_model": )" + model +
            R"(, "nodes": [{"name": "s", "role": "server", "count": 3}], "network": )" + network +
            R"(, "script": )" + list_of(own) + "}",
        "test");
    REQUIRE_MESSAGE(read.ok(), (read.ok() ? "" : read.error()));
    const Scenario& scenario = read.value();
    Setup run = scenario.setup;
    const auto entries = parse_script(list_of(schedule), "test", run);
    REQUIRE_MESSAGE(entries.ok(), (entries.ok() ? "" : entries.error()));
    run.script = entries.value();
    run.manual = is_manual;
    const auto breach =
        check::FaultRules(scenario.fault_model.value_or(check::FaultModel{}), scenario.setup)
            .breach_in(run, kind);
    if (!breach) return "inside";
    return std::string(enumerator_name_of(breach->kind)) + ": " +
           std::string(enumerator_name_of(breach->rule));
  }
};

constexpr PropertyKind liveness = PropertyKind::finally;

}  // namespace

TEST_CASE("fault walk: a breach names its rule") {
  const std::string two = crash(1, 1) + crash(2, 2) + restart(3, 1) + restart(4, 2);
  CHECK(Case{R"({"crash": true})"}.judge(two) == "inside");
  CHECK(Case{R"({"pause": true})"}.judge(two) == "crash: kind");
  CHECK(Case{R"({"crash": {"nodes": "s1"}})"}.judge(two) == "crash: node");
  CHECK(Case{R"({"crash": {"max_count": 1}})"}.judge(two) == "crash: count");
  CHECK(Case{R"({"crash": {"max_at_once": 1}})"}.judge(two) == "crash: at_once");
  CHECK(Case{R"({"crash": {"max_duration": "1s"}})"}.judge(two) == "crash: duration");
  CHECK(Case{R"({"crash": {"permanent": true}})"}.judge(two) == "crash: permanence");
  CHECK(Case{R"({"clock_drift": {"max_ppm": 5}})"}.judge(
            R"({"at": "1s", "clock_drift": "s1", "ppm": 6},)") == "clock_drift: rate");
  CHECK(Case{R"({"others": true})"}.judge(at(1, "wipe", R"("s1")")) == "lost_disk: kind");
}

TEST_CASE("fault walk: only the schedule itself ends a permanent crash") {
  const Case left_down{R"({"crash": {"permanent": true}})", crash(1, 1)};
  CHECK(left_down.judge(crash(1, 1) + crash(2, 2), liveness) == "inside");
  CHECK(left_down.judge(crash(1, 1) + restart(5, 1)) == "crash: permanence");
  CHECK(left_down.judge(crash(1, 1) + at(5, "restart", R"(["s1", "s2"])")) == "crash: permanence");
  const Case restarted{left_down.model, crash(2, 1) + restart(4, 1)};
  CHECK(restarted.judge(restarted.own, liveness) == "inside");
  CHECK(restarted.judge(crash(2, 1) + restart(3, 1) + restart(4, 1)) == "crash: permanence");
  CHECK(restarted.judge(crash(1, 1) + restarted.own) == "crash: permanence");
}

TEST_CASE(
    "fault walk: a scheduled fault may be removed or end early, but not move or last longer") {
  const Case none{"{}", crash(1, 1) + restart(3, 1)};
  CHECK(none.judge("") == "inside");
  CHECK(none.judge(crash(1, 1) + restart(2, 1) + restart(3, 1)) == "inside");
  CHECK(none.judge(crash(2, 1) + restart(3, 1)) == "crash: kind");
  CHECK(none.judge(crash(1, 1) + restart(4, 1)) == "crash: duration");
  CHECK(none.judge(crash(1, 1)) == "crash: duration");
  const Case bounded{R"({"crash": {"max_duration": "3s"}})", none.own};
  CHECK(bounded.judge(crash(1, 1) + restart(4, 1)) == "inside");
  CHECK(bounded.judge(crash(1, 1) + restart(5, 1)) == "crash: duration");
  const Case one_at_once{R"({"crash": {"max_at_once": 1}})", none.own + crash(5, 2)};
  CHECK(one_at_once.judge(one_at_once.own) == "inside");
  CHECK(one_at_once.judge(crash(1, 1) + crash(5, 2)) == "crash: at_once");
  const std::string isolation = at(1, "isolate", R"("s1")");
  const Case healed{"{}", isolation + at(2, "heal", R"("all")")};
  CHECK(healed.judge(healed.own, liveness) == "inside");
  CHECK(healed.judge(isolation) == "isolate: duration");
}

TEST_CASE("fault walk: a scheduled entry may be split by node, but not repeated") {
  const Case both{"{}", at(1, "crash", R"(["s1", "s2"])")};
  CHECK(both.judge(crash(1, 1) + crash(1, 2)) == "inside");
  const std::string drop = at(1, "drop", R"({"from": "s1"})");
  const Case one_drop{"{}", drop};
  CHECK(one_drop.judge(at(2, "drop", "7")) == "inside");
  CHECK(one_drop.judge(drop + at(2, "drop", "7")) == "loss: kind");
  CHECK(one_drop.judge(drop + drop) == "loss: kind");
}

TEST_CASE("fault walk: a counterexample to liveness ends its faults") {
  const Case any{R"({"others": true})"};
  const std::string lossy = R"({"at": "1s", "link": "all", "set": {"loss_ppm": 5000}},)";
  const std::string restored = R"({"at": "2s", "link": "all", "set": {}},)";
  CHECK(any.judge(crash(1, 1)) == "inside");
  CHECK(any.judge(crash(1, 1), liveness) == "crash: end");
  CHECK(any.judge(crash(1, 1) + restart(11, 1), liveness) == "crash: end");
  CHECK(any.judge(crash(1, 1) + restart(9, 1), liveness) == "inside");
  CHECK(any.judge(at(1, "pause", R"("s1")"), liveness) == "pause: end");
  CHECK(any.judge(at(1, "cut", R"(["s1", "s2"])"), liveness) == "cut: end");
  CHECK(any.judge(lossy, liveness) == "loss: end");
  CHECK(any.judge(lossy + restored, liveness) == "inside");
  CHECK(Case{any.model, crash(1, 1)}.judge(crash(1, 1), liveness) == "inside");
  CHECK(Case{any.model, crash(1, 1) + restart(2, 1)}.judge(crash(1, 1), liveness) == "crash: end");
}

TEST_CASE("fault walk: delays add up, and keep the order of a FIFO link") {
  const std::string delay = R"({"at": "1s", "delay": 7, "by": "600ms"},)";
  const Case bounded{R"({"reorder": {"max_duration": "1s"}})"};
  CHECK(bounded.judge(delay) == "inside");
  CHECK(bounded.judge(delay + delay) == "reorder: duration");
  const Case fifo{bounded.model, "", R"({"fifo": true})"};
  CHECK(fifo.judge(delay) == "reorder: order");
  CHECK(fifo.judge(R"({"at": "1s", "delay": 7, "by": "600ms", "in_order": true},)") == "inside");
}

TEST_CASE("fault walk: a path of the untimed check places the scheduled faults at any time") {
  const Case untimed{"{}", crash(1, 1) + restart(2, 1), "{}", true};
  CHECK(untimed.judge(crash(4, 1) + restart(9, 1)) == "inside");
  CHECK(untimed.judge(crash(4, 2)) == "crash: kind");
  CHECK(untimed.judge(crash(4, 1) + restart(5, 1) + crash(6, 1)) == "crash: kind");
}

TEST_CASE("verify: a violation outside the model is neither a counterexample nor a sampled pass") {
  const Scenario scenario =
      parse_scenario(
          R"({"netsplit": 2, "protocol": "raft", "fault_model": {"crash": true},
              "nodes": [{"name": "s", "role": "server", "count": 3}]})",
          "test")
          .value();
  Setup run = scenario.setup;
  run.script = parse_script(list_of(crash(0, 1) + crash(0, 2)), "test", run).value();
  VerifyReport report;
  VerifiedProperty& property = report.properties.emplace_back();
  property.name = "has_leader";
  property.kind = liveness;
  property.place = check::place_of_property(*make_session(run).value(), property.name);
  property.random_runs = property.random_runs_made = 1'000;
  REQUIRE(property.status() == VerifiedProperty::Status::no_violation);
  const SearchControl control;
  VerifyFindings findings(scenario, report, control, {});
  CHECK_FALSE(findings.offer(property, run, Counterexample::Source::random_run));
  CHECK_FALSE(property.counterexample.has_value());
  CHECK(property.status() == VerifiedProperty::Status::not_tested);
}

}  // namespace netsplit::test::fault_walk_test
