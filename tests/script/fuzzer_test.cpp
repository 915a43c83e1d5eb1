// The fuzzer finds bugs that no schedule points to, stays inside the fault model, and is
// reproducible.
#include "core/search/fuzz/fuzzer.h"

#include <algorithm>
#include <string>
#include <vector>

#include "core/report/fuzz_report.h"
#include "tests/scenarios/hidden_bugs.h"
#include "tests/script/experiments.h"

namespace netsplit::test::fuzzer_test {
namespace {

fuzz::Report search(const HiddenBug& bug, std::uint64_t runs, const SearchControl& control = {},
                    const std::optional<check::FaultModel>& model = std::nullopt) {
  return fuzz::search(bug.setup, {bug.properties, model, 1, runs}, make_session, control).value();
}

// Replays the setup from the start, with a recorder, as `netsplit run` does.
bool violates(const Setup& setup, const std::string& property) {
  const std::unique_ptr<Session> session = make_session(setup).value();
  while (session->step(nullptr)) {
  }
  const std::vector<PropertyState>& states = session->properties();
  return std::any_of(states.begin(), states.end(), [&](const PropertyState& state) {
    return state.name == property && state.standing == PropertyStatus::violated;
  });
}

void check_found(const HiddenBug& bug, std::uint64_t runs) {
  CAPTURE(bug.name);
  const fuzz::Report report = search(bug, runs);
  REQUIRE(report.finding);
  CHECK(report.runs > 1);  // the first run has no faults
  CHECK(violates(report.finding->setup, report.finding->property));
}

check::FaultModel only_pauses(Time longest_us) {
  check::FaultModel model;
  check::FaultBounds& pauses =
      model.kinds[static_cast<std::size_t>(check::FaultKind::pause)].emplace();
  pauses.max_duration_us = longest_us;
  pauses.max_count = 1;
  return model;
}

}  // namespace

TEST_CASE("fuzzer: it finds bugs without their faults, and each finding replays") {
  for (const char* id : {"lock-gc-pause", "idem-expiry", "3pc-partition", "deleted-comes-back"})
    check_found(without_faults(experiment(id)), 2'000);
}

TEST_CASE("fuzzer: many runs find the deep bugs") {
  for (const char* id : {"2pc-broken-log", "paxos-forgets", "raft-vote-twice"})
    check_found(without_faults(experiment(id)), 20'000);
  check_found(five_raft_servers("forgotten vote", {{"save_vote", 0}}), 20'000);
}

TEST_CASE("fuzzer: many runs find nothing in a remedy inside its fault model") {
  for (const char* id : {"lock-fenced", "2pc-recovery", "raft-vote-saved", "raft-lease-margin"}) {
    CAPTURE(id);
    const FuzzOutcome outcome = fuzz_scenario(experiment(id), {{}, 1, 500}, {}, {}).value();
    CHECK_FALSE(outcome.counterexample);
    CHECK(outcome.report.complete_runs > 1);
  }
}

TEST_CASE("fuzzer: the order in which a round's runs execute does not matter") {
  const HiddenBug bug = without_faults(experiment("raft-stale-read"));
  SearchControl backwards;
  backwards.execute = [](std::int32_t count, const std::function<void(std::int32_t)>& work) {
    while (count > 0) work(--count);
  };
  const fuzz::Report one = search(bug, 100);
  const fuzz::Report other = search(bug, 100, backwards);
  CHECK(one.states > 100);
  CHECK(one.states == other.states);
  CHECK(one.steps == other.steps);
}

TEST_CASE("fuzzer: a pause breaks the lease lock only if the fault model allows a long one") {
  const HiddenBug bug = without_faults(experiment("lock-gc-pause"));
  CHECK_FALSE(search(bug, 2'000, {}, only_pauses(milliseconds(500))).finding);

  const fuzz::Options options{bug.properties, only_pauses(seconds(30)), 1, 2'000};
  const fuzz::Report report = fuzz::search(bug.setup, options, make_session).value();
  REQUIRE(report.finding);
  const Setup shrunk =
      fuzz::shrink_finding(bug.setup, nullptr, *report.finding, make_session).setup;
  CHECK(violates(shrunk, report.finding->property));
  CHECK(shrunk.parameters == bug.setup.parameters);
  for (const Setup* setup : {&report.finding->setup, &shrunk}) {
    const auto count = [&](Action action) {
      return std::count_if(setup->script.begin(), setup->script.end(),
                           [&](const Input& input) { return input.action == action; });
    };
    CHECK(count(Action::pause) == 1);
    // Every run ends with a heal and a restart of all nodes. They are not needed here, so
    // shrinking removes them.
    const int recovery = setup == &shrunk ? 0 : 1;
    CHECK(count(Action::heal) == recovery);
    CHECK(count(Action::restart) == recovery);
    CHECK(count(Action::pause) + count(Action::resume) + count(Action::request) + 2 * recovery ==
          std::ssize(setup->script));
  }
}

TEST_CASE("fuzzer: the report lists the handlers that never ran") {
  const FuzzOutcome outcome =
      fuzz_scenario(experiment("raft-election"), {{}, 1, 20}, {}, {}).value();
  const auto is_listed = [&](const char* name) {
    const std::vector<fuzz::Handler>& handlers = outcome.report.handlers_not_run;
    return std::any_of(handlers.begin(), handlers.end(),
                       [&](const fuzz::Handler& handler) { return handler.name == name; });
  };
  CHECK(is_listed("InstallSnapshot"));
  CHECK(is_listed("add_server"));
  CHECK_FALSE(is_listed("RequestVote"));
  CHECK_FALSE(is_listed("election_timeout"));
}

TEST_CASE("fuzzer: a run that is merely slow does not violate liveness") {
  // The network keeps losing a quarter of all messages. In run 2,032, Ada needs over 20 rounds.
  const HiddenBug unlucky{
      "paxos", experiment("paxos-basic").setup, {"agreement", "validity", "all_answered"}};
  CHECK_FALSE(search(unlucky, 2'100).finding);
}

TEST_CASE("fuzzer: a search that is stopped before any run ends is undecided") {
  SearchControl control;
  control.is_cancelled = [] { return true; };
  const FuzzOutcome outcome = fuzz_scenario(experiment("lock-fenced"), {}, control, {}).value();
  CHECK(outcome.report.runs == 0);
  CHECK(outcome.verdict() == RunVerdict::undecided);
}

}  // namespace netsplit::test::fuzzer_test
