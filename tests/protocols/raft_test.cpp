// Raft in time: the stories of the scenarios, seeds of faults, and what each twin that lacks one
// rule does under them. Every interleaving of small setups: raft_check_test.cpp.
#include "tests/protocols/trial.h"

#include <algorithm>
#include <optional>

#include "core/report/run_report.h"
#include "core/scenario/lessons/lesson.h"
#include "core/scenario/registry.h"
#include "tests/protocols/raft_churn.h"

namespace netsplit::test::raft_test {
namespace {

const std::vector<std::string> safety = {"election_safety", "log_matching", "leader_completeness",
                                         "state_machine_safety", "linearizable"};
const std::vector<std::string> all_properties = {
    "election_safety", "log_matching", "leader_completeness", "state_machine_safety",
    "linearizable",    "has_leader",   "leader_is_answered",  "all_answered"};

Scenario parsed(const std::string& text) {
  auto scenario = parse_scenario(text, "raft");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return std::move(scenario).value();
}

// Two clients write and read through the servers; the faults are a sweep's.
Scenario workload(int servers, const std::string& parameters = "") {
  std::string script;
  for (int i = 0; i < 12; ++i) {
    const std::string head = R"({"at": ")" + std::to_string(450 + 130 * i) + R"(ms", "node": ")" +
                             (i % 2 == 0 ? "ada" : "ben") + R"(", )";
    script += i == 0 ? "" : ", ";
    script += i % 3 == 2 ? head + R"("request": "read_value"})"
                         : head + R"("request": "write_value", "arguments": {"value": )" +
                               std::to_string(i + 1) + "}}";
  }
  return parsed(R"({"protocol": "raft", "until": "2s", "parameters": {"election_low": "300ms",
      "election_high": "600ms", "heartbeat": "200ms", "retry": "200ms", "give_up": "600ms")" +
                parameters + R"(}, "nodes": [{"name": "s", "role": "server", "count": )" +
                std::to_string(servers) + R"(}, {"name": "ada", "role": "client"},
      {"name": "ben", "role": "client"}], "network": {"latency": {"model": "uniform",
      "base": "10ms", "spread": "20ms"}}, "script": [)" +
                script + "]}");
}

// An experiment with other lines for its script.
Setup scripted(const std::string& id, const std::vector<std::string>& lines,
               const Parameters& parameters = {}) {
  Setup setup = setup_with(id, parameters);
  std::string text;
  for (const std::string& line : lines) text += (text.empty() ? "[" : ", ") + line;
  auto script = parse_script(text + "]", "script", setup);
  REQUIRE_MESSAGE(script.ok(), (script.ok() ? "" : script.error()));
  setup.script = std::move(script).value();
  return setup;
}
std::string at(int ms, const std::string& what) {
  return R"({"at": ")" + std::to_string(ms) + R"(ms", )" + what + "}";
}
std::string campaign(int ms, const char* server) {
  return at(ms, R"("request": "campaign", "node": ")" + std::string(server) + "\"");
}
std::string crash(int ms, const char* server) {
  return at(ms, R"("crash": ")" + std::string(server) + "\"");
}
std::string restart(int ms, const char* server) {
  return at(ms, R"("restart": ")" + std::string(server) + "\"");
}
std::string write(int ms, const char* client, int value, const char* server) {
  return at(ms, R"("request": "write_value", "node": ")" + std::string(client) +
                    R"(", "arguments": {"value": )" + std::to_string(value) + R"(, "server": ")" +
                    server + "\"}");
}
std::string read(int ms, const char* client, const char* server) {
  return at(ms, R"("request": "read_value", "node": ")" + std::string(client) +
                    R"(", "arguments": {"server": ")" + server + "\"}");
}

// The field of a node, as the inspector shows it.
std::string shown(const Session& session, const char* node, const char* field) {
  const std::optional<Row> row = find_field(session, node, field);
  REQUIRE(row);
  return row->children.empty() ? row->text : brief(*row);
}

OperationRecord operation(const Session& session, std::int64_t index) {
  REQUIRE(index < session.history().size());
  return session.history()[index];
}

}  // namespace

TEST_CASE(
    "raft: an entry is committed by a majority, and the followers learn it a heartbeat later") {
  Setup setup = setup_with("raft-replication");
  setup.until_us =
      milliseconds(1'690);  // s1 has the copies' receipts, and the next heartbeat not sent
  const auto early = finished(setup);
  CHECK(shown(*early, "s1", "commit") == "2");
  CHECK(shown(*early, "s2", "disk.log") == "[1, empty, s1, 0 1, 1, write, ada, 1]");
  CHECK(shown(*early, "s2", "commit") == "1");
  setup.until_us = seconds(2);
  CHECK(shown(*finished(setup), "s2", "commit") == "2");
}

TEST_CASE(
    "raft: equal timeouts split the vote for ever, random ones elect in every one of 500 seeds") {
  const auto split = finished(setup_with("raft-split-vote"));
  CHECK(standing(*split, "has_leader") == PropertyStatus::violated);
  for (const char* server : {"s1", "s2", "s3"}) CHECK(shown(*split, server, "state") != "leader");
  Setup setup = setup_with("raft-election");
  for (setup.seed = 1; setup.seed <= 500; ++setup.seed) {
    const auto elected = finished(setup);
    CHECK_MESSAGE(standing(*elected, "has_leader") == PropertyStatus::holds,
                  reproduce("raft-election", setup));
  }
}

TEST_CASE("raft: a write whose answer was lost is done once with sessions, twice without") {
  const auto once = finished(setup_with("raft-replication"));
  CHECK(operation(*once, 3).result == 2);
  CHECK(standing(*once, "linearizable") == PropertyStatus::holds);
  const auto twice = finished(setup_with("raft-retry-twice"));
  CHECK(operation(*twice, 3).result == 1);
  CHECK(standing(*twice, "linearizable") == PropertyStatus::violated);
}

TEST_CASE(
    "raft: the leader of a minority commits nothing, and its client learns that nobody knows") {
  const auto run = finished(setup_with("raft-partition"));
  CHECK(operation(*run, 1).operation.argument == 2);
  CHECK(operation(*run, 1).outcome == Outcome::unknown);
  CHECK(operation(*run, 2).operation.argument == 3);
  CHECK(operation(*run, 2).outcome == Outcome::ok);
  CHECK(shown(*run, "s1", "machine.value") == "3");
  CHECK(shown(*run, "s1", "disk.log") == shown(*run, "s3", "disk.log"));
}

TEST_CASE("raft: a leader of old that answers reads at once answers with the past") {
  const auto run = finished(setup_with("raft-stale-read"));
  CHECK(operation(*run, 3).outcome == Outcome::ok);
  CHECK(operation(*run, 3).result == 1);
  CHECK(standing(*run, "linearizable") == PropertyStatus::violated);
}

TEST_CASE("raft: figure 8, an entry on a majority is overwritten; who counted it was wrong") {
  const auto right = finished(setup_with("raft-figure-8"));
  CHECK(operation(*right, 0).outcome == Outcome::unknown);
  CHECK(standing(*right, "leader_completeness") == PropertyStatus::holds);
  const auto wrong = finished(setup_with("raft-figure-8-broken"));
  CHECK(operation(*wrong, 0).outcome == Outcome::ok);
  CHECK(property(*wrong, "leader_completeness").witness.why ==
        "s5 was elected in term 4 without the entry at index 2, which s1 committed in term 3.");
  // The entry was on the same three servers in both.
  for (const auto* run : {&right, &wrong})
    CHECK(shown(**run, "s3", "disk.log") == shown(**run, "s5", "disk.log"));
}

TEST_CASE("raft: a vote that is not saved is given twice") {
  const auto twice = finished(setup_with("raft-vote-twice"));
  CHECK(property(*twice, "election_safety").witness.why ==
        "s1 and s3 were both elected leader in term 1.");
  const auto once = finished(setup_with("raft-vote-saved"));
  CHECK(shown(*once, "s3", "state") == "candidate");
  CHECK(standing(*once, "election_safety") == PropertyStatus::holds);
}

TEST_CASE("raft: without the election restriction, an outdated candidate erases a write") {
  for (const int pre_vote : {0, 1}) {
    CAPTURE(pre_vote);
    // After its restart s2 knows no leader, so only its log could make it refuse a pre-vote.
    Setup setup = scripted(
        "raft-stale-candidate",
        {campaign(300, "s1"), crash(1'000, "s3"), write(1'200, "ada", 7, "s1"), crash(2'000, "s1"),
         restart(2'000, "s3"), crash(2'000, "s2"), restart(2'100, "s2")},
        {{"pre_vote", pre_vote}});
    int lost = 0;
    for (setup.seed = 1; setup.seed <= 10; ++setup.seed)
      lost += standing(*finished(setup), "leader_completeness") == PropertyStatus::violated;
    CHECK(lost > 0);
  }
  const auto off = finished(setup_with("raft-stale-candidate"));
  CHECK(property(*off, "leader_completeness").witness.why ==
        "s3 was elected in term 2 without the entry at index 2, which s1 committed in term 1.");
  CHECK(operation(*off, 0).outcome == Outcome::ok);
  CHECK(operation(*off, 1).result == nothing);
  const auto on = finished(setup_with("raft-stale-candidate", {{"election_restriction", 1}}));
  CHECK(shown(*on, "s2", "state") == "leader");
  CHECK(operation(*on, 1).result == 7);
}

TEST_CASE("raft: without the no-op entry, an inherited entry waits for the next write") {
  const auto idle = finished(setup_with("raft-idle-leader"));
  CHECK(standing(*idle, "has_leader") == PropertyStatus::holds);
  CHECK(meter(*idle, "terms") == 2);  // the new leader sends heartbeats although it appends nothing
  CHECK(operation(*idle, 0).outcome == Outcome::unknown);
  const auto busy =
      finished(scripted("raft-idle-leader", {campaign(300, "s1"), write(1'000, "ada", 7, "s1"),
                                             crash(1'150, "s1"), write(6'000, "ben", 8, "s2")}));
  CHECK(operation(*busy, 0).outcome == Outcome::ok);
  CHECK(operation(*busy, 0).completed_us > seconds(6));
  const auto on = finished(setup_with("raft-idle-leader", {{"no_op", 1}}));
  CHECK(operation(*on, 0).outcome == Outcome::ok);
  CHECK(operation(*on, 0).completed_us < seconds(3));
}

TEST_CASE("raft: the no-op entry is not needed for safety") {
  for (const char* parameters : {R"(, "no_op": false)", R"(, "no_op": false, "reads": "lease")",
                                 R"(, "no_op": false, "reads": "read_index")"}) {
    CAPTURE(parameters);
    const Swept swept = sweep(workload(3, parameters), safety, 100);
    CHECK_MESSAGE(swept.failing == 0, swept.first);
  }
}

TEST_CASE("raft: a leader with an empty log adds a server without a catch-up phase") {
  const auto run = finished(raft_churn::first_entry_adds_a_server().setup);
  CHECK(shown(*run, "s2", "commit") == "2");  // the joint configuration and the new one
  CHECK(meter(*run, "learners_abandoned") == 0);
}

TEST_CASE("raft: a partial partition needs Pre-Vote, and a leader without responses CheckQuorum") {
  CHECK(meter(*finished(setup_with("raft-partial-partition")), "terms") == 7);
  CHECK(meter(*finished(setup_with("raft-partial-partition-pre-vote")), "terms") == 1);
  const std::vector<std::string> script = {campaign(300, "s1"), at(1'000, R"("cut": ["s1", "s3"])"),
                                           at(3'000, R"("cut": ["s2", "s1"], "one_way": true)"),
                                           write(8'000, "ada", 7, "s2")};
  for (const int step_down : {0, 1}) {
    const auto run =
        finished(scripted("raft-partial-partition-pre-vote", script, {{"step_down", step_down}}));
    CHECK((operation(*run, 0).outcome == Outcome::ok) == (step_down == 1));
  }
}

// The story of figure 8. s1 crashes again at the given moment, and nobody else has heard that it
// has committed anything.
std::vector<std::string> figure_8(int crash_ms) {
  return {campaign(300, "s1"),
          at(1'400, R"("cut": ["s1", ["s3", "s4", "s5"]])"),
          write(1'500, "ada", 1, "s1"),
          crash(2'200, "s1"),
          campaign(2'500, "s5"),
          at(2'650, R"("cut": ["s5", ["s2", "s3", "s4"]])"),
          crash(3'000, "s5"),
          restart(3'500, "s1"),
          at(3'500, R"("heal": ["s1", "s3"])"),
          campaign(4'000, "s1"),
          campaign(4'300, "s1"),
          at(4'700, R"("cut": ["s1", "s3"])"),
          crash(crash_ms, "s1"),
          at(6'200, R"("heal": ["s5", ["s2", "s3", "s4"]])"),
          restart(6'200, "s5"),
          campaign(6'500, "s5"),
          campaign(6'800, "s5"),
          read(8'000, "ben", "s5")};
}

TEST_CASE("raft: what was committed stays so, though all who knew have crashed") {
  int lost = 0;
  for (int crash_ms = 4'310; crash_ms < 4'900; crash_ms += 10) {
    CAPTURE(crash_ms);
    const auto wrong = finished(scripted("raft-figure-8-broken", figure_8(crash_ms)));
    const bool told = operation(*wrong, 0).outcome == Outcome::ok;
    const OperationRecord read = operation(*wrong, 1);
    if (told && read.outcome == Outcome::ok && read.result != 1) {
      ++lost;
      CHECK(standing(*wrong, "leader_completeness") == PropertyStatus::violated);
      CHECK(standing(*wrong, "state_machine_safety") == PropertyStatus::violated);
    }
    const auto right = finished(scripted("raft-figure-8", figure_8(crash_ms)));
    for (const std::string& name : safety) CHECK(standing(*right, name) == PropertyStatus::holds);
  }
  CHECK(lost > 0);
}

TEST_CASE(
    "raft: what is committed late was missed by a later leader, though that is down by then") {
  const std::vector<std::string> script = {
      campaign(300, "s1"),
      at(1'400, R"("cut": ["s1", ["s3", "s4", "s5"]])"),
      write(1'500, "ada", 1, "s1"),
      crash(2'200, "s1"),
      campaign(2'500, "s5"),
      at(2'650, R"("cut": ["s5", ["s2", "s3", "s4"]])"),
      crash(3'000, "s5"),
      restart(3'500, "s1"),
      restart(3'500, "s5"),
      at(3'500, R"("heal": ["s1", "s3"])"),
      campaign(4'000, "s1"),
      campaign(4'300, "s1"),
      at(4'400, R"("heal": ["s5", ["s3", "s4"]])"),
      at(4'605, R"("delay": {"from": "s3", "to": "s1", "label": "Appended"}, "by": "1s")"),
      at(4'620, R"("cut": ["s1", "s3"], "one_way": true)"),
      campaign(4'700, "s5"),
      campaign(4'900, "s5"),
      crash(5'100, "s5")};
  const auto wrong = finished(scripted("raft-figure-8-broken", script));
  const PropertyState& completeness = property(*wrong, "leader_completeness");
  CHECK(completeness.witness.why ==
        "s5 was elected in term 4 without the entry at index 2, which s1 committed in term 3.");
  CHECK(completeness.first_us > milliseconds(5'100));
  CHECK(standing(*finished(scripted("raft-figure-8", script)), "leader_completeness") ==
        PropertyStatus::holds);
}

TEST_CASE("raft: two leaders of a term are two, though the first is down when the second wins") {
  const std::vector<std::string> script = {at(100, R"("cut": ["s1", "s3"])"),
                                           campaign(1'000, "s1"),
                                           crash(1'130, "s2"),
                                           crash(1'200, "s1"),
                                           restart(1'300, "s2"),
                                           campaign(1'300, "s3")};
  CHECK(property(*finished(scripted("raft-vote-twice", script)), "election_safety").witness.why ==
        "s1 and s3 were both elected leader in term 1.");
  CHECK(standing(*finished(scripted("raft-vote-saved", script)), "election_safety") ==
        PropertyStatus::holds);
}

TEST_CASE("raft: a leader that is heard and hears nobody steps down, or nothing is written") {
  const std::vector<std::string> script = {
      campaign(300, "s1"), at(1'500, R"("cut": [["s2", "s3"], "s1"], "one_way": true)"),
      write(3'000, "ada", 1, "s1"), write(50'000, "ada", 2, "s1")};
  for (const std::int64_t pre_vote : {0, 1}) {
    CAPTURE(pre_vote);
    Setup setup = scripted("raft-election", script, {{"pre_vote", pre_vote}});
    setup.until_us = seconds(60);
    const auto mended = finished(setup);
    for (const std::int64_t i : {0, 1}) CHECK(operation(*mended, i).outcome == Outcome::ok);
    CHECK(standing(*mended, "leader_is_answered") == PropertyStatus::holds);
    // With its terms it goes on deposing others, unless it must ask first.
    CHECK((property(*mended, "few_terms").witness.measured == 2) == (pre_vote == 1));
    setup.parameters.push_back({"step_down", 0});
    const auto deaf = finished(setup);
    for (const std::int64_t i : {0, 1}) CHECK(operation(*deaf, i).outcome == Outcome::unknown);
    CHECK(shown(*deaf, "s1", "state") == "leader");
    CHECK(property(*deaf, "leader_is_answered").witness.why ==
          "s1 is still leader in term 1, although no majority responds to it.");
  }
}

TEST_CASE("raft: a leader that hears and is not heard learns of its successor and stops") {
  const auto run = finished(
      scripted("raft-election",
               {campaign(300, "s1"), at(4'500, R"("cut": ["s1", ["s2", "s3"]], "one_way": true)")},
               {{"step_down", 0}}));
  CHECK(shown(*run, "s1", "state") != "leader");
  CHECK(standing(*run, "has_leader") == PropertyStatus::holds);
}

TEST_CASE("raft: who leads from a snapshot knows what clients were answered") {
  const std::vector<std::string> script = {
      campaign(300, "s1"),
      crash(1'000, "s3"),
      write(1'500, "ada", 1, "s1"),
      at(1'550, R"("drop": {"from": "s1", "to": "ada", "label": "Answer"})"),
      write(2'000, "ben", 2, "s1"),
      restart(2'500, "s3"),
      crash(3'200, "s1"),
      campaign(3'300, "s3"),  // Ada asks again at 3.5 s
      read(5'500, "ben", "s3")};
  for (const std::int64_t sessions : {0, 1}) {
    const auto run = finished(
        scripted("raft-replication", script, {{"snapshot_after", 1}, {"sessions", sessions}}));
    CHECK(operation(*run, 0).outcome == Outcome::ok);
    CHECK(operation(*run, 2).result == (sessions == 1 ? 2 : 1));
  }
}

TEST_CASE("raft: whom a majority follows is no leader when it is down") {
  Setup setup = scripted("raft-election", {campaign(300, "s1"), crash(3'000, "s1")});
  setup.until_us = milliseconds(3'100);
  const auto run = finished(setup);
  CHECK(shown(*run, "s2", "leader") == "s1");
  CHECK(standing(*run, "has_leader") == PropertyStatus::violated);
}

TEST_CASE("raft: to ask before an election costs one round trip") {
  Setup setup = scripted("raft-pre-vote", {campaign(300, "s1"), crash(5'000, "s1")});
  // When somebody leads after s1; or nothing, when the first election had no winner.
  const auto succession = [&](std::int64_t pre_vote) -> std::optional<Time> {
    setup.parameters.push_back({"pre_vote", pre_vote});
    const auto session = make_session(setup).value();
    const auto leads = [&](const char* server) {
      return shown(*session, server, "state") == "leader";
    };
    while (session->step(nullptr) && !leads("s2") && !leads("s3")) {
    }
    return meter(*session, "terms") == 2 ? std::optional(session->now_us()) : std::nullopt;
  };
  int elections = 0;
  for (setup.seed = 1; setup.seed <= 50; ++setup.seed) {
    const std::optional<Time> without = succession(0);
    const std::optional<Time> with = succession(1);
    if (!without || !with) continue;
    ++elections;
    CHECK_MESSAGE(*with - *without == milliseconds(120), setup.seed);
  }
  CHECK(elections > 40);
}

TEST_CASE("raft: the remedies hold wherever their experiment's faults fall, and when they return") {
  for (const char* id : {"raft-election", "raft-replication", "raft-partition", "raft-figure-8",
                         "raft-vote-saved", "raft-pre-vote", "raft-snapshot"}) {
    for (Time moved_us = -seconds(1); moved_us <= seconds(3); moved_us += milliseconds(100)) {
      Setup setup = setup_with(id);
      std::vector<Input> again;
      for (Input& input : setup.script) {
        if (input.action == Action::request) continue;
        input.at_us = std::max<Time>(0, input.at_us + moved_us);
        again.push_back(input);
        again.back().at_us += milliseconds(1'700);
      }
      setup.script.insert(setup.script.end(), again.begin(), again.end());
      std::stable_sort(setup.script.begin(), setup.script.end(),
                       [](const Input& a, const Input& b) { return a.at_us < b.at_us; });
      const auto run = finished(setup);
      for (const std::string& name : safety)
        CHECK_MESSAGE(standing(*run, name) == PropertyStatus::holds, name << reproduce(id, setup));
    }
  }
}

TEST_CASE("raft: what the lessons tell of time is so") {
  const auto took = [](const char* id, std::int64_t index, const Parameters& parameters = {}) {
    const OperationRecord done = operation(*finished(setup_with(id, parameters)), index);
    REQUIRE(done.outcome == Outcome::ok);
    return (done.completed_us - done.invoked_us) / milliseconds(10);
  };
  CHECK(took("raft-stale-read", 3) == 12);  // in hundredths of a second
  CHECK(took("raft-partition", 4) == 24);
  CHECK(took("raft-disruptive", 1) == 136);
  CHECK(took("raft-pre-vote", 1) == 24);
  // "Set election high to 2s, and one of them is first."
  CHECK(standing(*finished(setup_with("raft-split-vote", {{"election_high", seconds(2)}})),
                 "has_leader") == PropertyStatus::holds);
}

TEST_CASE("raft: who was away deposes the leader with its terms, unless it asks first") {
  const auto disturbed = finished(setup_with("raft-disruptive"));
  CHECK(property(*disturbed, "few_terms").witness.measured > 3);
  const auto quiet = finished(setup_with("raft-pre-vote"));
  CHECK(property(*quiet, "few_terms").witness.measured == 1);
  CHECK(shown(*quiet, "s1", "state") == "leader");
}

TEST_CASE("raft: a follower that was away is brought up by one snapshot") {
  const auto whole = finished(setup_with("raft-endless-log"));
  const auto cut = finished(setup_with("raft-snapshot"));
  CHECK(property(*whole, "short_log").witness.measured == 12);
  CHECK(property(*cut, "short_log").witness.measured <= 4);
  CHECK(shown(*cut, "s3", "machine") == shown(*cut, "s1", "machine"));
  CHECK(shown(*cut, "s3", "machine") == shown(*whole, "s3", "machine"));
}

TEST_CASE("raft: a client that is paused to the end waits for its answer") {
  Setup setup = setup_with("raft-replication");
  setup.script.push_back(
      on_nodes(Action::pause, setup.script.back().at_us + milliseconds(1), {NodeId{3}, NodeId{4}}));
  CHECK(standing(*finished(setup), "all_answered") == PropertyStatus::violated);
}

TEST_CASE("raft: all properties hold over 10000 seeds of faults of every kind") {
  const Swept swept = sweep(workload(3), all_properties);
  CHECK(swept.runs == 10'000);
  CHECK_MESSAGE(swept.failing == 0, swept.first);
}

TEST_CASE("raft: they hold with five servers, pre-votes, snapshots and one entry a message") {
  for (const char* parameters :
       {R"(, "pre_vote": true)", R"(, "snapshot_after": 2)", R"(, "batch": 1)",
        R"(, "batch": 2, "snapshot_after": 3, "pre_vote": true)"}) {
    CAPTURE(parameters);
    const Swept swept = sweep(workload(5, parameters), all_properties, 300);
    CHECK_MESSAGE(swept.failing == 0, swept.first);
  }
}

TEST_CASE("raft: sweeps catch what is done twice, read too early and voted twice") {
  const check::FaultSet late = check::set_of(check::FaultKind::pause) |
                               check::set_of(check::FaultKind::partition) |
                               check::set_of(check::FaultKind::loss);
  for (const char* parameters : {R"(, "sessions": false)", R"(, "reads": "at_once")"}) {
    CAPTURE(parameters);
    CHECK(sweep(workload(3, parameters), {"linearizable"}, 1'000, late).failing > 0);
  }
}

TEST_CASE("raft: a sweep catches the leader that counts copies of an older term's entry") {
  // Elections follow each other faster than an entry is replicated.
  const std::string text = R"({"protocol": "raft", "until": "4s", "parameters": {"batch": 1,
      "election_low": "60ms", "election_high": "150ms", "heartbeat": "50ms", "retry": "20ms",
      "give_up": "20ms", "own_term_only": OWN}, "nodes": [{"name": "s", "role": "server",
      "count": 3}], "network": {"latency": {"model": "uniform", "base": "5ms",
      "spread": "60ms"}}})";
  const check::FaultSet faults =
      check::set_of(check::FaultKind::reorder) | check::set_of(check::FaultKind::loss) |
      check::set_of(check::FaultKind::cut) | check::set_of(check::FaultKind::one_way) |
      check::set_of(check::FaultKind::crash) | check::set_of(check::FaultKind::partition);
  const auto with = [&](const char* own) {
    std::string made = text;
    return parsed(made.replace(made.find("OWN"), 3, own));
  };
  const Swept broken = sweep(with("false"), {"leader_completeness"}, 800, faults);
  CHECK(broken.failing > 0);
  CHECK(broken.first.find("which s") != std::string::npos);
  const Swept sound = sweep(with("true"), safety, 800, faults);
  CHECK_MESSAGE(sound.failing == 0, sound.first);
}

TEST_CASE("raft: a copy of a run that is half over goes on as the run does") {
  for (const char* id : {"raft-election", "raft-partition", "raft-figure-8", "raft-snapshot"})
    check_copy_is_replay(setup_with(id));
}

}  // namespace netsplit::test::raft_test
