// What the thesis adds to Raft: reads without the log, servers that come and go, leaders that step
// down or hand over. The rules that no experiment shows, seeds of faults, and small setups whole.
#include "tests/protocols/trial.h"

#include <algorithm>

#include "core/scenario/lessons/lesson.h"
#include "tests/protocols/raft_churn.h"

namespace netsplit::test::raft_thesis_test {
namespace {

using namespace raft_churn;

const std::vector<std::string> safety = {"election_safety", "log_matching", "leader_completeness",
                                         "state_machine_safety", "linearizable"};

std::string shown(const Session& session, const char* node, const char* field) {
  const std::optional<Row> row = find_field(session, node, field);
  REQUIRE(row);
  return brief(*row);
}

std::unique_ptr<Session> run(int servers, const std::string& parameters, const Lines& script,
                             int until_ms) {
  return finished(cluster(servers, parameters, script, until_ms).setup);
}

Time took_ms(const Session& session, std::int64_t operation) {
  const OperationRecord record = session.history()[operation];
  REQUIRE(record.outcome == Outcome::ok);
  return (record.completed_us - record.invoked_us) / milliseconds(1);
}

// No timer runs out.
check::CheckReport whole(int servers, const std::string& parameters, const Lines& script) {
  check::CheckOptions options;
  options.repeats = 0;
  options.limits.states_max = 300'000;
  return explore(cluster(servers, parameters, script, 100).setup, options);
}

void check_safe(const check::CheckReport& report, std::uint64_t states) {
  CHECK(report.exploration.stop == check::Stop::complete);
  CHECK(report.exploration.distinct == states);
  for (const std::string& name : safety)
    CHECK(explored(report, name).standing == PropertyStatus::holds);
}

}  // namespace

TEST_CASE("raft thesis: the lessons' times are those of their runs") {
  struct Told {
    const char* id;
    std::int64_t operation;
    Time ms;
  };
  for (const Told& told : {Told{"raft-step-down", 0, 2'604}, Told{"raft-read-index", 4, 240},
                           Told{"raft-lease-read", 3, 80}, Told{"raft-lease-margin", 3, 580},
                           Told{"raft-add-server", 0, 3'930}, Told{"raft-empty-voter", 7, 1'268},
                           Told{"raft-learner", 7, 124}, Told{"raft-learner", 8, 464},
                           Told{"raft-leader-leaves", 1, 1'384}, Told{"raft-hand-over", 1, 364}}) {
    CAPTURE(told.id);
    CHECK(took_ms(*finished(setup_with(told.id)), told.operation) == told.ms);
  }
  CHECK(meter(*finished(setup_with("raft-read-index")), "log_entries") == 4);
  CHECK(meter(*finished(setup_with("raft-partition")), "log_entries") == 5);
}

TEST_CASE("raft thesis: a lease breaks by clocks alone, and a read index does not") {
  Setup sound = setup_with("raft-lease-read");
  std::erase_if(sound.script, [](const Input& one) { return one.action == Action::clock_drift; });
  CHECK(standing(*finished(sound), "linearizable") == PropertyStatus::holds);
  Setup worse = setup_with("raft-lease-margin");
  Input slow = on_nodes(Action::clock_drift, milliseconds(300), {NodeId{0}});
  slow.ppm = -500'000;
  worse.script.insert(worse.script.begin(), slow);
  CHECK(standing(*finished(worse), "linearizable") == PropertyStatus::violated);
  worse.parameters.emplace_back("reads", 2);
  CHECK(standing(*finished(worse), "linearizable") == PropertyStatus::holds);
}

TEST_CASE("raft thesis: neither a restart nor a late invitation gets around a lease") {
  const std::string leases = R"("reads": "lease", "election_low": "1s", "lease": "900ms")";
  const auto restarted =
      run(3, leases,
          {at(0, R"("cut": ["s1", "s3"])"), at(300, R"("cut": ["s1", "s2"])"),
           at(300, R"("crash": "s2")"), at(310, R"("restart": "s2")"), ask(320, "s3", "campaign"),
           ask(330, "s3", "campaign"), ask(340, "s2", "campaign")},
          600);
  CHECK(shown(*restarted, "s2", "disk.term") == "1");
  const auto late = run(3, leases + R"(, "pre_vote": true)",
                        {at(200, R"("link": ["s1", "s2"], "set": {"latency": "1.5s"})"),
                         ask(250, "s1", "resign"), at(1'700, R"("cut": ["s1", "s3"])"),
                         write(1'850, "ben", "s2"), ask(1'950, "ada", "read_value", "s1")},
                        3'000);
  CHECK(late->history()[1].result == 1'850);
}

TEST_CASE("raft thesis: the correction of 2015 keeps the write that is lost without it") {
  const auto corrected = finished(setup_with("raft-add-server-broken", {{"changes", 1}}));
  for (const std::string& name : safety) CHECK(standing(*corrected, name) == PropertyStatus::holds);
  CHECK(corrected->history()[1].result == 1);
}

TEST_CASE("raft thesis: a change outlasts snapshots and crashes") {
  const auto done = run(4, R"("spares": 1, "snapshot_after": 1)",
                        {ask(100, "s1", "remove_server", "s2"), ask(300, "s1", "add_server"),
                         at(700, R"("crash": "s")"), at(710, R"("restart": "s")")},
                        720);
  for (const char* server : {"s1", "s3", "s4"})
    CHECK(shown(*done, server, "configuration.outside") == "[s2]");
}

TEST_CASE("raft thesis: who was removed deposes nobody, and a leader that was steps down") {
  const auto other = run(3, "", {ask(100, "s1", "remove_server", "s3")}, 3'000);
  CHECK(shown(*other, "s3", "state") == "candidate");
  CHECK(shown(*other, "s1", "disk.term") == "1");
  const auto itself = run(2, "", {ask(100, "s1", "remove_server", "s1")}, 3'000);
  CHECK(shown(*itself, "s1", "state") == "follower");
  CHECK(standing(*itself, "has_leader") == PropertyStatus::holds);
}

TEST_CASE("raft thesis: requests that make no sense change nothing") {
  const auto done =
      run(2, R"("spares": 9)",
          {ask(100, "s1", "remove_server", "s1"), ask(110, "s1", "remove_server", "ada"),
           ask(120, "s1", "add_server", "s1"), ask(130, "s2", "add_server", "s2"),
           ask(140, "s2", "campaign"), ask(150, "s1", "resign")},
          1'000);
  CHECK(meter(*done, "log_entries") == 1);
  CHECK(meter(*done, "terms") == 1);
}

TEST_CASE("raft thesis: a leader gives up a learner and a successor that do not answer") {
  const auto learner = run(3, R"("spares": 2)",
                           {at(50, R"("crash": "s3")"), ask(100, "s1", "add_server", "s3"),
                            ask(3'200, "s1", "add_server", "s2")},
                           3'500);
  CHECK(shown(*learner, "s1", "configuration.outside") == "[s3]");
  const auto successor = run(3, "",
                             {at(100, R"("crash": "s2")"), ask(110, "s1", "resign"),
                              write(120, "ben", "s1"), write(420, "ada", "s1")},
                             500);
  CHECK(successor->history()[0].outcome == Outcome::pending);
  CHECK(took_ms(*successor, 1) == 44);
}

TEST_CASE("raft thesis: all at once is safe under seeds of faults, and reading at once is not") {
  for (const char* parameters : mixtures) {
    CAPTURE(parameters);
    const Swept swept = sweep(churn(parameters), safety, 200);
    CHECK_MESSAGE(swept.failing == 0, swept.first);
  }
  CHECK(sweep(scenario_with("raft-read-index", {{"reads", 1}}), safety, 100).failing > 0);
}

TEST_CASE("raft thesis: in every order a read index is fresh, and a read at once is not") {
  const Lines script = {ask(0, "s2", "campaign"), write(0, "ben", "s2"),
                        ask(0, "ada", "read_value", "s1")};
  check_safe(whole(2, R"("reads": "read_index")", script), 31'740);
  const auto twin = whole(2, R"("reads": "at_once")", script);
  CHECK(explored(twin, "linearizable").standing == PropertyStatus::violated);
}

TEST_CASE("raft thesis: in every order two leaders' changes are safe, unless made at once") {
  const Lines script = {ask(0, "s1", "remove_server", "s2"), ask(0, "s2", "campaign"),
                        ask(0, "s2", "remove_server", "s1")};
  check_safe(whole(2, R"("changes": "joint")", script), 1'515);
  check_safe(whole(2, R"("changes": "single")", script), 399);
  // The mistake takes four servers, too many for all orders: it is found from the experiment's run.
  check::CheckOptions options;
  options.widening = true;
  options.limits.states_max = 1;
  const auto twin = explore(setup_with("raft-add-server-broken"), options);
  CHECK(explored(twin, "leader_completeness").standing == PropertyStatus::violated);
}

TEST_CASE("raft thesis: in every order a learner joins and a leader hands over safely") {
  check_safe(whole(2, R"("spares": 1)", {ask(0, "s1", "add_server"), write(0, "ada", "s1")}), 405);
  check_safe(
      whole(2, "",
            {ask(0, "s1", "resign"), write(0, "ada", "s1"), ask(0, "ada", "read_value", "s2")}),
      1'546);
}

}  // namespace netsplit::test::raft_thesis_test
