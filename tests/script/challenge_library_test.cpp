// The built-in challenges: each can be solved, its par is the search's best, and the course leads
// to them.
#include <set>
#include <string>

#include "core/library/challenge/solver.h"
#include "core/library/course.h"
#include "core/verify/grading/challenge_grade.h"
#include "tests/script/experiments.h"

namespace netsplit::test::challenge_library_test {

TEST_CASE("challenge library: the challenges are complete and cover the course") {
  for (const std::string& error : library_errors(Collection::challenges)) FAIL_CHECK(error);
  std::int32_t counts[2] = {};
  std::int32_t impossible = 0;
  std::set<std::string> chapters;
  for (const Scenario& listed : challenges()) {
    CAPTURE(listed.id);
    const Scenario& scenario = experiment(listed.id);
    const Status valid = challenge::validate(scenario);
    REQUIRE_MESSAGE(valid, valid.error());
    const Challenge& rules = *scenario.challenge;
    CHECK(is_fix_it(listed.id) == (rules.kind == ChallengeKind::fix_it));
    CHECK(scenario.order == ++counts[is_fix_it(listed.id) ? 1 : 0]);
    CHECK(rules.hints.size() >= 2);
    CHECK(!rules.explanation.empty());
    CHECK((scenario.next.empty() || find_listed(scenario.next) != nullptr));
    CHECK(parse_scenario(write_scenario(scenario), "copy").value() == scenario);
    impossible += rules.solution ? 0 : 1;
    chapters.insert(scenario.chapter);
  }
  CHECK(counts[0] >= 24);
  CHECK(counts[1] >= 10);
  CHECK(impossible >= 2);
  for (const CourseStep& step : course()) {
    CAPTURE(step.scenario);
    if (step.scenario != "log-partition-order")  // see course.cpp
      CHECK(experiment(step.challenge).challenge != nullptr);
    CHECK(chapters.contains(experiment(step.scenario).chapter));
  }
}

TEST_CASE("challenge library: every stored solution replays") {
  for (const Scenario& listed : challenges()) {
    CAPTURE(listed.id);
    const Scenario& scenario = experiment(listed.id);
    const Challenge& rules = *scenario.challenge;
    if (!rules.solution) continue;
    const challenge::Replay played =
        challenge::replay(scenario, challenge::with_solution(scenario, *rules.solution));
    CHECK_MESSAGE(played.rejection.empty(), played.rejection.english());
    CHECK(played.finding.has_value() == (rules.kind == ChallengeKind::break_it));
  }
}

TEST_CASE("challenge library: an outbox pays for the work that it leaves to a later poll") {
  const Scenario& scenario = experiment("fix-outbox");
  ChallengeSolution solution = *scenario.challenge->solution;
  const auto cost = [&] {
    return challenge::replay(scenario, challenge::with_solution(scenario, solution)).score;
  };
  CHECK(cost() == 13);
  std::string& code = solution.code.front();
  const std::string mark = "await db.update(\"orders\", order, { sent: true });";
  code.erase(code.find(mark), mark.size());
  CHECK(cost() == 18);
  code.replace(code.find("12s"), 3, "1h");
  CHECK(cost() == 18);
}

TEST_CASE("challenge library: the searches agree with every challenge") {
  for (const Scenario& listed : challenges()) {
    CAPTURE(listed.id);
    const Scenario& scenario = experiment(listed.id);
    const Challenge& rules = *scenario.challenge;
    CHECK(challenge::grade(scenario, scenario.setup, false).outcome == challenge::Outcome::failed);
    const Setup solved =
        challenge::with_solution(scenario, rules.solution.value_or(ChallengeSolution{}));
    const challenge::Grade grade = challenge::grade(scenario, solved, !rules.solution);
    CHECK_MESSAGE(grade.outcome == challenge::Outcome::solved, grade.reason.english());
    if (rules.kind == ChallengeKind::fix_it) continue;
    const std::optional<ChallengeSolution> found = challenge::search_moves(scenario).solution;
    REQUIRE(found.has_value() == rules.solution.has_value());
    if (!found) continue;
    CHECK(challenge::replay(scenario, challenge::with_solution(scenario, *found)).score ==
          grade.score);
  }
}

}  // namespace netsplit::test::challenge_library_test
