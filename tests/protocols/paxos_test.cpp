// Paxos: the stories of the library, every interleaving of small setups, also with processes that
// are asked again after a crash, seeds under faults, and the twins that are caught.
#include "core/scenario/lessons/lesson.h"
#include "tests/protocols/moved_faults.h"
#include "tests/protocols/trial.h"

namespace netsplit::test::paxos_test {
namespace {

constexpr NodeId ada{0}, ben{1}, x{2}, y{3}, z{4};

// Ada and Ben are asked for the values in turn, at any speed: ada, ben, ada …
Setup asked(int acceptors, const std::vector<int>& values, const std::string& parameters) {
  std::string script;
  for (std::size_t i = 0; i < values.size(); ++i) {
    script += (i == 0 ? "" : ", ") + std::string(R"({"at": 0, "request": "propose", "node": ")") +
              (i % 2 == 0 ? "ada" : "ben") + R"(", "arguments": {"value": )" +
              std::to_string(values[i]) + "}}";
  }
  auto scenario = parse_scenario(
      R"({"protocol": "paxos", "parameters": {"backoff": "none", "rounds": 1)" + parameters +
          R"(}, "nodes": [{"name": "ada", "role": "proposer"}, {"name": "ben", "role": "proposer"},
          {"name": "x", "role": "acceptor", "count": )" +
          std::to_string(acceptors) + R"(}], "script": [)" + script + "]}",
      "asked");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return scenario.value().setup;
}

check::CheckReport explore_by_hand(const Setup& setup, std::uint32_t crashes) {
  check::CheckOptions options;
  options.repeats = 0;  // no proposer runs out of patience
  options.faults.crashes = crashes;
  return explore(setup, options);
}

void check_all_hold(const check::CheckReport& report, std::uint64_t states, std::uint64_t steps) {
  CHECK(report.exploration.stop == check::Stop::complete);
  CHECK(report.exploration.distinct == states);
  CHECK(report.exploration.generated == steps);
  for (const char* name : {"agreement", "validity", "decides"})
    CHECK(explored(report, name).standing == PropertyStatus::holds);
}

void check_disagreement(const check::CheckReport& report, std::uint32_t depth) {
  CHECK(report.exploration.stop == check::Stop::violation);
  const check::CheckedProperty& agreement = explored(report, "agreement");
  REQUIRE(agreement.standing == PropertyStatus::violated);
  CHECK(agreement.depth == depth);
  check_way_replays(agreement);
}

std::string why(const Setup& setup) { return property(*finished(setup), "agreement").witness.why; }

}  // namespace

TEST_CASE(
    "paxos: an acceptor that forgets its vote lets two values be decided, on disk it does not") {
  CHECK(why(setup_with("paxos-forgets")) ==
        "Two values were chosen: a majority accepted the value 1 in ballot 5, and a majority "
        "accepted the value 2 in "
        "ballot 6.");
  const auto saves = finished(setup_with("paxos-forgets", {{"save", 1}}));
  CHECK(standing(*saves, "agreement") == PropertyStatus::holds);
  CHECK(number(*saves, 'b', "value") == 1);
  CHECK(number(*saves, 'b', "wanted") == 2);
}

TEST_CASE("paxos: what was decided stays decided, also when whoever knew crashes") {
  // After Ada was answered; and before, when a majority has accepted and nobody knows.
  for (const Time at_us : {milliseconds(1'400), milliseconds(720)}) {
    Setup setup = setup_with("paxos-forgets");
    add(setup, {on_nodes(Action::crash, at_us, {ada})});
    CHECK(why(setup).starts_with("Two values were chosen"));
  }
}

TEST_CASE("paxos: proposers that try again at once never decide, those that wait at random do") {
  const auto duel = finished(setup_with("paxos-duel"));
  CHECK(standing(*duel, "decides") == PropertyStatus::violated);
  CHECK(number(*duel, 'a', "rounds") > 15);
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    Setup setup = setup_with("paxos-duel", {{"backoff", 1}});
    setup.seed = seed;
    CHECK_MESSAGE(standing(*finished(setup), "decides") == PropertyStatus::holds,
                  reproduce("paxos-duel", setup));
  }
}

TEST_CASE("paxos: two proposers of one round each agree in every interleaving, by exact count") {
  check_all_hold(explore_by_hand(asked(3, {1, 2}, ""), 0), 708'618, 3'645'017);
}

TEST_CASE("paxos: a proposer that ignores earlier votes is caught, by a shortest way") {
  check_disagreement(explore_by_hand(asked(3, {1, 2}, R"(, "adopt": false)"), 0), 14);
}

TEST_CASE("paxos: whoever crashed and is asked again agrees with the others, by exact count") {
  check_all_hold(explore_by_hand(asked(2, {1, 1, 2}, ""), 1), 236'683, 858'508);
}

TEST_CASE("paxos: a ballot, a promise or a vote that was not saved is caught after a crash") {
  check_disagreement(explore_by_hand(asked(1, {1, 1, 2}, R"(, "save_ballot": false)"), 1), 10);
  check_disagreement(explore_by_hand(asked(1, {1, 2}, R"(, "save": false)"), 1), 10);
}

// The remedy of paxos-forgets, with one crash or two at any other moment, of any process.
TEST_CASE("paxos: what is on disk survives crashes at every moment") {
  int caught = 0;
  for (const NodeId who : {ada, ben, x, y, z}) {
    for (Time at_us = milliseconds(500); at_us < seconds(3); at_us += milliseconds(20)) {
      for (const Time again_us : {Time{0}, milliseconds(130), milliseconds(700)}) {
        Setup setup = setup_with("paxos-remembers");
        add_crash(setup, who, at_us, milliseconds(30));
        if (again_us > 0) add_crash(setup, who, at_us + again_us, milliseconds(30));
        for (const NodeId asked : {ada, ben}) {  // once more: who crashed has forgotten
          Input input = on_nodes(Action::request, seconds(4), {asked});
          input.name = "propose";
          input.arguments = {{"value", std::to_string(3 + asked.value)}};
          add(setup, {input});
        }
        CHECK_MESSAGE(standing(*finished(setup), "agreement") == PropertyStatus::holds,
                      reproduce("paxos-remembers", setup));
        setup.parameters = {{"save", 0}};
        caught += standing(*finished(setup), "agreement") == PropertyStatus::violated ? 1 : 0;
      }
    }
  }
  CHECK(caught > 0);
}

TEST_CASE("paxos: agreement holds in 10000 seeds under every fault, and the twins are caught") {
  const Swept swept = sweep(scenario_with("paxos-basic"), {"agreement", "validity"});
  CHECK(swept.runs == 10'000);
  CHECK_MESSAGE(swept.failing == 0, swept.first);
  CHECK(sweep(scenario_with("paxos-basic", {{"save", 0}}), {"agreement"}).failing > 0);
  CHECK(sweep(scenario_with("paxos-basic", {{"adopt", 0}}), {"agreement"}).failing > 0);
}

TEST_CASE("paxos: a copy of a run that is half over goes on as the run does") {
  for (const char* id : {"paxos-basic", "paxos-duel", "paxos-forgets"})
    check_copy_is_replay(setup_with(id));
}

TEST_CASE("paxos: on a link that is slower than its patience a proposer is answered all the same") {
  Setup setup = setup_with("paxos-remembers");
  setup.until_us = seconds(60);
  setup.script = parse_script(R"([{"at": 0, "link": "all", "set": {"latency": "260ms"}},
                                  {"at": "500ms", "request": "propose", "node": "ada"}])",
                              "slow", setup)
                     .value();
  const auto done = finished(setup);
  REQUIRE(done->history().size() == 1);
  CHECK(done->history()[0].outcome == Outcome::ok);
}

}  // namespace netsplit::test::paxos_test
