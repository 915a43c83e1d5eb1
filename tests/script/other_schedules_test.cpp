// The library's protocols under schedules that their own lessons do not have.
#include <string>

#include "core/report/compare.h"
#include "core/report/run_report.h"
#include "core/scenario/meters.h"
#include "tests/script/experiments.h"

namespace netsplit::test::other_schedules_test {
namespace {

// An empty schedule keeps the experiment's own.
HeadlessRun run_of(std::string_view id, const std::string& schedule, Time until_us,
                   std::string_view parameters = {}) {
  Scenario scenario;
  scenario.setup = experiment(id).setup;
  if (!parameters.empty()) scenario.setup = with_parameters(scenario.setup, parameters).value();
  if (!schedule.empty())
    scenario.setup.script = parse_script("[" + schedule + "]", "test", scenario.setup).value();
  scenario.setup.until_us = until_us;
  return run_headless(scenario).value();
}

bool is_held(const HeadlessRun& run, std::string_view name) {
  for (const JudgedProperty& property : run.properties) {
    if (property.state.name == name) return property.state.standing == PropertyStatus::holds;
  }
  FAIL("there is no property " << name);
  return false;
}

std::string caption_of(const HeadlessRun& run, std::string_view node) {
  return run.session->node(run.session->find_node(node)).caption;
}

}  // namespace

TEST_CASE("other schedules: a silent general does not block the loyal ones") {
  const std::string order = R"({"at": "500ms", "request": "give_order", "node": "caesar"})";
  const std::string silent = order + R"(, {"at": "1s", "crash": "brutus"})";
  for (const char* id : {"byzantine-four", "byzantine-three-signed"})
    CHECK(caption_of(run_of(id, silent, seconds(4)), "antony") == "decides: attack");
  CHECK_FALSE(
      is_held(run_of("byzantine-four", silent, seconds(60), "timeouts=off"), "loyal_decide"));
  for (const char* cut : {R"("isolate": "caesar")", R"("cut": ["caesar", ["antony", "brutus"]])"}) {
    const HeadlessRun run =
        run_of("byzantine-four", R"({"at": "0", )" + std::string(cut) + "}," + order, seconds(60),
               "traitor=commander");
    for (const char* node : {"antony", "lepidus", "brutus"})
      CHECK(caption_of(run, node) == "decides: retreat");
  }
}

TEST_CASE("other schedules: a snapshot is wrong when a marker overtakes money") {
  const std::string overtaken = R"(
      {"at": "800ms", "request": "send_money", "node": "west", "arguments": {"amount": 30}},
      {"at": "900ms", "delay": {"label": "Money"}, "by": "2s"},
      {"at": "1.2s", "request": "audit", "node": "north"})";
  CHECK_FALSE(is_held(run_of("global-snapshot-markers", overtaken, seconds(8)), "audit_adds_up"));
  const HeadlessRun ordered =
      run_of("global-snapshot-markers", overtaken, seconds(8), "restore_order=on");
  CHECK(caption_of(ordered, "north").ends_with("total 300"));
  std::string held_back = overtaken;
  held_back.insert(held_back.find(R"("by")"), R"("in_order": true, )");
  CHECK(is_held(run_of("global-snapshot-markers", held_back, seconds(8)), "audit_adds_up"));
}

TEST_CASE("other schedules: a session reads its last write, not its highest") {
  const std::string first =
      R"({"at": "500ms", "request": "write", "node": "alice", "arguments": {"draft": 2}},)";
  const std::string second =
      R"({"at": "1.5s", "request": "write", "node": "alice", "arguments": {"draft": 1}},)";
  const auto move = [](const char* at) {
    return R"({"request": "change_server", "node": "alice", "at": ")" + std::string(at) + R"("},)";
  };
  const auto read = [](const char* at) {
    return R"({"request": "read", "node": "alice", "at": ")" + std::string(at) + R"("})";
  };
  for (const std::string& schedule :
       {first + second + read("2.5s"), first + move("1.2s") + second + move("2.2s") + read("4s")}) {
    const HeadlessRun run = run_of("session-guarantees-kept", schedule, seconds(8));
    CHECK(caption_of(run, "alice") == "sees draft 1");
    CHECK(is_held(run, "read_your_writes"));
  }
  const HeadlessRun stale =
      run_of("session-guarantees", first + move("1.2s") + second + move("2.2s") + read("2.3s"),
             seconds(8));
  CHECK(caption_of(stale, "alice") == "sees draft 2");
  CHECK_FALSE(is_held(stale, "read_your_writes"));
}

TEST_CASE("other schedules: a learner that makes progress is added, and giving up is reported") {
  std::string schedule = R"({"at": "300ms", "request": "campaign", "node": "s1"},)";
  for (int i = 0; i < 300; ++i)
    schedule += R"({"at": "500ms", "request": "write_value", "node": "ada"},)";
  schedule +=
      R"({"at": "40s", "request": "add_server", "node": "s1", "arguments": {"server": "s4"}})";
  CHECK(caption_of(run_of("raft-learner", schedule, seconds(100)), "s4") == "follows s1");
  const HeadlessRun cut_off =
      run_of("raft-learner", schedule + R"(, {"at": "41s", "isolate": "s4"})", seconds(100));
  CHECK(caption_of(cut_off, "s1") == "gave up adding s4");
  const std::vector<Reading> readings = read_meters(*cut_off.session, cut_off.trace);
  CHECK(std::any_of(readings.begin(), readings.end(), [](const Reading& one) {
    return one.name == "learners_abandoned" && one.value == 1;
  }));
}

TEST_CASE(
    "other schedules: a cluster whose leader keeps changing has no leader, whenever it ends") {
  const std::string partial = R"({"at": "300ms", "request": "campaign", "node": "s3"},
      {"at": "1s", "cut": ["s4", ["s1", "s3", "s5"]]}, {"at": "1s", "cut": ["s5", ["s1", "s2"]]},
      {"at": "20s", "request": "write_value", "node": "ada"})";
  for (int end_s = 30; end_s <= 60; ++end_s) {
    CAPTURE(end_s);
    CHECK_FALSE(
        is_held(run_of("raft-partition", partial, seconds(end_s), "step_down=on"), "has_leader"));
  }
}

TEST_CASE("other schedules: a one-way cut names its direction") {
  const HeadlessRun run = run_of("raft-step-down", "", seconds(10));
  std::string sentences;
  for (EventIndex i = 0; i < run.trace.size(); ++i) {
    if (run.trace[i].kind == EventKind::network)
      sentences += sentence_of(*run.session, run.trace[i]);
  }
  CHECK_MESSAGE(sentences.find(" to s1 (one direction) is cut") != std::string::npos, sentences);
}

TEST_CASE("other schedules: SWIM needs its helpers, and says that halves do not rejoin") {
  CHECK_FALSE(
      is_held(run_of("failure-suspicion-swim", "", seconds(15), "helpers=0"), "few_false_alarms"));
  const std::string split = R"({"at": "500ms", "partition": [["ann", "ben"], ["cat", "dan"]]},
                               {"at": "8s", "heal": "all"})";
  CHECK_FALSE(is_held(run_of("failure-suspicion-swim", split, seconds(60)), "rejoins"));
  CHECK(is_held(run_of("failure-suspicion-swim", "", seconds(15)), "rejoins"));
}

}  // namespace netsplit::test::other_schedules_test
