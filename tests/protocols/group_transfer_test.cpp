// Transfers between groups: half of one is lost without commit on top, and none with it; seeds of
// faults, and every interleaving of a small setup.
#include "core/protocols/group_transfer.h"
#include "core/scenario/lessons/lesson.h"
#include "tests/protocols/moved_faults.h"
#include "tests/protocols/trial.h"

namespace netsplit::test::group_transfer_test {
namespace {

const std::vector<std::string> all_properties = {"agreement", "atomicity", "conserved",
                                                 "locks_released", "all_answered"};

Scenario parsed(const std::string& text) {
  auto scenario = parse_scenario(text, "group_transfer");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return std::move(scenario).value();
}

// Four transfers, one of which is refused; the faults are a sweep's.
Scenario workload(const std::string& parameters) {
  return parsed(R"({"protocol": "group_transfer", "until": "2s", "parameters": {)" + parameters +
                R"("retry": "200ms", "give_up": "1s"}, "nodes": [
      {"name": "r", "role": "replica", "count": 6}, {"name": "ada", "role": "client"},
      {"name": "ben", "role": "client"}], "network": {"latency": {"model": "uniform",
      "base": "10ms", "spread": "20ms"}}, "script": [
      {"at": "100ms", "request": "transfer_amount", "node": "ada", "arguments": {"amount": 30}},
      {"at": "300ms", "request": "transfer_amount", "node": "ben", "arguments": {"amount": 40}},
      {"at": "900ms", "request": "refuse_next", "node": "r4"},
      {"at": "1s", "request": "transfer_amount", "node": "ada", "arguments": {"amount": 5}},
      {"at": "1.5s", "request": "transfer_amount", "node": "ben", "arguments": {"amount": 9}}]})");
}

// A group is one replica: no copies, only the protocol between the groups.
Setup small(const std::string& parameters, const std::string& then = "") {
  return parsed(R"({"protocol": "group_transfer", "parameters": {)" + parameters + R"(}, "nodes": [
      {"name": "a", "role": "replica"}, {"name": "b", "role": "replica"},
      {"name": "ada", "role": "client"}], "script": [
      {"at": 0, "request": "transfer_amount", "node": "ada"},
      {"at": 0, "request": "refuse_next", "node": "b"})" +
                then + "]}")
      .setup;
}

Input transfer(NodeId client, Time at_us, int amount) {
  Input input = on_nodes(Action::request, at_us, {client});
  input.name = "transfer_amount";
  input.arguments = {{"amount", std::to_string(amount)}};
  return input;
}

std::string shown(const Session& session, const char* node, const char* field) {
  const std::optional<Row> row = find_field(session, node, field);
  REQUIRE(row);
  return row->children.empty() ? row->text : brief(*row);
}

}  // namespace

TEST_CASE("group_transfer: two groups that agree lose half a transfer, with commit on top none") {
  const auto naive = finished(setup_with("paxos-is-not-transactions"));
  CHECK(standing(*naive, "agreement") == PropertyStatus::holds);
  CHECK(standing(*naive, "atomicity") == PropertyStatus::violated);
  CHECK(property(*naive, "conserved").witness.why ==
        "The balances are 0 at a1 and 130 at b1, which add up to 130 instead of 200.");
  const auto remedy = finished(setup_with("paxos-with-commit"));
  CHECK(shown(*remedy, "a1", "balance") == "50");
  CHECK(shown(*remedy, "b1", "balance") == "150");
  CHECK(shown(*remedy, "a2", "disk.log") == shown(*remedy, "a1", "disk.log"));
  CHECK(remedy->counters().sent > naive->counters().sent);
}

TEST_CASE("group_transfer: with commit on top all properties hold over 10000 seeds of faults") {
  const Swept swept = sweep(workload(""), all_properties);
  CHECK(swept.runs == 10'000);
  CHECK_MESSAGE(swept.failing == 0, swept.first);
}

TEST_CASE("group_transfer: without it the same sweep finds lost money, and groups that agree") {
  const Scenario scenario = workload(R"("commit": false, )");
  CHECK(sweep(scenario, {"conserved"}, 200).failing > 0);
  CHECK(sweep(scenario, {"agreement"}, 1'000).failing == 0);
}

TEST_CASE("group_transfer: commit on top in every interleaving with a crash, by exact count") {
  check::CheckOptions options;
  options.repeats = 1;
  options.faults.crashes = 1;
  const auto report = explore(small(""), options);
  CHECK(report.exploration.stop == check::Stop::complete);
  CHECK(report.exploration.distinct == 10'837);
  CHECK(report.exploration.generated == 40'245);
  for (const char* name : {"agreement", "atomicity", "conserved", "locks_released"})
    CHECK(explored(report, name).standing == PropertyStatus::holds);
}

TEST_CASE("group_transfer: a client that is asked again after any crash, by exact count") {
  check::CheckOptions options;
  options.repeats = 0;
  options.faults.crashes = 1;
  const auto report =
      explore(small("", R"(, {"at": 0, "request": "transfer_amount", "node": "ada"})"), options);
  CHECK(report.exploration.stop == check::Stop::complete);
  CHECK(report.exploration.distinct == 71'386);
  CHECK(report.exploration.generated == 325'752);
  for (const char* name : {"agreement", "atomicity", "conserved", "locks_released"})
    CHECK(explored(report, name).standing == PropertyStatus::holds);
}

TEST_CASE("group_transfer: half a transfer is done in five steps, and refused in the other group") {
  check::CheckOptions options;
  options.repeats = 1;
  const auto report = explore(small(R"("commit": false)"), options);
  const check::CheckedProperty& atomicity = explored(report, "atomicity");
  REQUIRE(atomicity.standing == PropertyStatus::violated);
  CHECK(atomicity.depth == 5);
  check_way_replays(atomicity);
}

TEST_CASE("group_transfer: money that was lost stays lost when both leaders crash") {
  Setup setup = setup_with("paxos-is-not-transactions");
  setup.script.push_back(on_nodes(Action::crash, seconds(8), {NodeId{0}, NodeId{3}}));
  CHECK(property(*finished(setup), "conserved").witness.why ==
        "The balances are 0 at a1 and 130 at b1, which add up to 130 instead of 200.");
}

TEST_CASE("group_transfer: a client that is told otherwise than the groups agreed is a violation") {
  Scenario scenario = workload("");
  scenario.setup.script.resize(1);
  Input alter;
  alter.action = Action::alter;
  alter.at_us = milliseconds(100);
  alter.message.to = NodeId{6};
  alter.message.label = "Answer";
  alter.name = "done";
  alter.arguments = {{"value", "false"}};
  scenario.setup.script.push_back(alter);
  CHECK(property(*finished(scenario.setup), "atomicity").witness.why ==
        "ada's transfer was reported as rejected, but the group of r1 applied it.");
}

// The remedy of paxos-is-not-transactions: each process crashes at every other moment, twice.
TEST_CASE("group_transfer: commit on top survives crashes at every moment") {
  for (int who = 0; who < 8; ++who) {
    for (Time at_us = milliseconds(500); at_us < seconds(5); at_us += milliseconds(50)) {
      Setup setup = setup_with("paxos-with-commit");
      setup.until_us = seconds(20);
      add_crash(setup, NodeId{who}, at_us, milliseconds(120));
      add_crash(setup, NodeId{who}, at_us + milliseconds(170), milliseconds(120));
      const auto session = finished(setup);
      for (const std::string& name : all_properties)
        CHECK_MESSAGE(standing(*session, name) == PropertyStatus::holds,
                      reproduce("paxos-with-commit", setup));
    }
  }
}

// Of 100 two clients want 90 and 50; in between the leader is away, whether it crashed or left.
TEST_CASE("group_transfer: a leader that was away knows its account again") {
  for (const auto& [away, back] :
       {std::pair{Action::crash, Action::restart}, std::pair{Action::leave, Action::join}}) {
    Setup setup = setup_with("paxos-with-commit");
    setup.script = {transfer(NodeId{6}, seconds(1), 90), on_nodes(away, seconds(2), {NodeId{0}}),
                    on_nodes(back, seconds(3), {NodeId{0}}),
                    transfer(NodeId{7}, milliseconds(3'010), 50)};
    const auto session = finished(setup);
    CHECK(shown(*session, "a1", "balance") == "10");
    CHECK(shown(*session, "b1", "balance") == "190");
  }
}

TEST_CASE("group_transfer: a follower that was down learns its account again, whatever is lost") {
  Setup setup = setup_with("paxos-with-commit");
  setup.script = {transfer(NodeId{6}, seconds(1), 30)};
  add_crash(setup, NodeId{2}, seconds(2), seconds(1));
  add(setup, {on_next(Action::drop, seconds(3), "Copied")});
  CHECK(shown(*finished(setup), "a3", "balance") == "70");
}

// What holds whatever the network loses takes more to break: a leader that never comes back.
TEST_CASE("group_transfer: a leader gone for good leaves a lock and a client behind") {
  Scenario scenario = workload("");
  scenario.setup.script.resize(1);
  scenario.setup.script.push_back(on_nodes(Action::crash, milliseconds(200), {NodeId{0}}));
  scenario.setup.script.push_back(on_nodes(Action::pause, milliseconds(200), {NodeId{6}}));
  const auto session = finished(scenario.setup);
  CHECK(property(*session, "locks_released").witness.why ==
        "r1 still holds its account's lock for ada's transfer 1.");
  CHECK(standing(*session, "all_answered") == PropertyStatus::violated);
}

// Leaders do not change here, so that no run gets there: the property is shown two such replicas.
TEST_CASE("group_transfer: replicas that have committed different entries disagree") {
  using P = group_transfer::Protocol;
  const std::vector<NodeGroup> groups = {{"r", "replica", 4, false, {}}};
  const Topology topology = Topology::make(groups, {"client", "replica"}).value();
  std::vector<P::Node> nodes(4, P::Node(group_transfer::Replica{}));
  for (int i = 0; i < 2; ++i) {
    auto& replica = std::get<group_transfer::Replica>(nodes[static_cast<std::size_t>(i)]);
    replica.disk.log.append({group_transfer::Record::committed, 1, 10 + i, nobody});
    replica.commit = LogIndex{1};
  }
  const P::Params params;
  const Moment::History history;
  Moment moment;
  moment.topology = &topology;
  moment.params = &params;
  for (const P::Node& node : nodes) moment.nodes.push_back(&node);
  moment.conditions.assign(4, Condition::up);
  moment.history = &history;
  const Facts facts;
  moment.facts = &facts;
  CHECK(group_transfer::agreement(View<P>(moment)).why ==
        "r1 and r2 have committed different entries at index 1.");
  std::get<group_transfer::Replica>(nodes[1]).commit = {};
  CHECK(group_transfer::agreement(View<P>(moment)).holds);
}

TEST_CASE("group_transfer: a copy of a run that is half over goes on as the run does") {
  for (const char* id : {"paxos-is-not-transactions", "paxos-with-commit"})
    check_copy_is_replay(setup_with(id));
}

}  // namespace netsplit::test::group_transfer_test
