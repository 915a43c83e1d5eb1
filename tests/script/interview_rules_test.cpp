// How an answer to an interview problem becomes a design, and what is refused.
#include <doctest/doctest.h>

#include <string>

#include "core/library/challenge/answer.h"
#include "core/library/challenge/handout.h"
#include "core/library/challenge/interview_mistakes.h"
#include "core/library/share_link.h"
#include "core/scenario/registry.h"
#include "core/scenario/scenario_json.h"
#include "core/verify/grading/challenge_grade.h"
#include "tests/script/experiments.h"

namespace netsplit::test::interview_rules_test {
namespace {

// The design's code, or why there is none.
std::string code_of_ride(std::size_t round, const std::vector<std::string>& steps) {
  const auto design =
      challenge::design_of_answer(experiment("ride-dispatch"), {round, {{"request", steps}}});
  return design ? *design.value().scenario.setup.code.text : design.error();
}

// Why the ride problem is invalid once a part of its file is replaced.
std::string error_after(const std::string& from, const std::string& to) {
  std::string text = compact_json(scenario_json(experiment("ride-dispatch")));
  REQUIRE(text.contains(from));
  const Result<Scenario> changed =
      parse_scenario(text.replace(text.find(from), from.size(), to), "mine.json");
  if (!changed) return changed.error();
  const Status valid = challenge::validate(changed.value());
  return valid ? "" : valid.error();
}

}  // namespace

TEST_CASE("interview: each built-in problem is valid, and has three sentences for each solution") {
  for (const std::string& error : library_errors(Collection::interview)) FAIL_CHECK(error);
  CHECK(interview_problems().size() == 12);
  for (const Scenario& listed : interview_problems()) {
    CAPTURE(listed.id);
    const Scenario& scenario = experiment(listed.id);
    const Status valid = challenge::validate(scenario);
    REQUIRE_MESSAGE(valid, valid.error());
    CHECK(parse_scenario(write_scenario(scenario), "copy").value() == scenario);
    const Interview& problem = scenario.challenge->interview;
    for (std::size_t i = 0; i < problem.rounds.size(); ++i) {
      const InterviewRound& round = problem.rounds[i];
      const auto steps = challenge::placed_steps(problem, {i + 1, round.solution});
      CHECK(challenge::talking_points(round, steps.value()).size() == 3);
      CHECK(round.hints.size() >= 2);
    }
  }
}

TEST_CASE("interview: the design has the steps, and only the parts of its round") {
  const std::string plain = code_of_ride(1, {"assign:free"});
  CHECK(
      plain.contains("    // 1. Assign the driver only if she is free, or else refuse\n    if ("));
  for (const char* absent : {"redis", "askToRetry", "refusalIsTrue", "oneTrip", "// with", "round"})
    CHECK_MESSAGE(!plain.contains(absent), absent);
  const std::string full =
      code_of_ride(3, {"lock:10s", "begin:serializable", "assign:mine", "commit"});
  for (const char* present : {"redis: Redis,\n", "oneTrip", "\n      if (!await db.update(",
                              "\n    }, { isolation: \"serializable\" })"})
    CHECK_MESSAGE(full.contains(present), present);
}

TEST_CASE("interview: an order that makes no sense is explained in words") {
  CHECK(code_of_ride(1, {"release", "lock:10s"}) ==
        "Step 1 needs “Take a lock” to come before it.");
  CHECK(code_of_ride(1, {"lock:10s", "release", "check"}).contains("whose effect has ended"));
  CHECK(code_of_ride(1, {"assign:free", "commit"}).starts_with("Step 2 has nothing to finish."));
  CHECK(code_of_ride(1, {"begin:serializable", "assign:free"}) ==
        "Step 1 is never finished. Put “Commit” after it.");
  CHECK(code_of_ride(1, {"begin:serializable", "commit"}).starts_with("There is nothing between"));
}

TEST_CASE("interview: an answer cannot use what its round does not offer") {
  for (const char* step : {"trip:keyed", "assign", "assign:maybe", "teleport"})
    CHECK(code_of_ride(1, {step}).starts_with("Round 1 offers no further step"));
  CHECK(code_of_ride(1, {"assign:free", "assign:mine"}).starts_with("Round 1 offers no further"));
  CHECK(code_of_ride(4, {"assign:free"}) == "The problem has no round 4.");
}

TEST_CASE("interview: a link carries the answer, which is graded by the teacher's copy") {
  const Scenario& problem = experiment("ride-dispatch");
  const auto graded = [&](const Scenario& attempt) {
    ShareLink link;
    link.scenario = attempt;
    const Scenario received = decode_share_link(encode_share_link(link).value()).value().scenario;
    return challenge::grade_submission(problem, received, {}, {});
  };
  const challenge::Grade right =
      graded(challenge::with_answer(problem, {1, {{"request", {"read:taken", "assign:free"}}}}));
  CHECK(right.outcome == challenge::Outcome::solved);
  CHECK(right.reason.english() == "Proved for any number of faults.");
  CHECK(joined(right.costs, " ").english() ==
        "Your answer has 2 steps. The shortest known answer has 1. A server makes up to 2 round "
        "trips for a request. While db is unreachable, the requests of ada and ben fail.");

  Challenge forged = *problem.challenge;
  forged.interview.answer = {1, {{"request", {"lock:10s", "read:taken", "assign:always"}}}};
  for (InterviewStep& step : forged.interview.steps)
    step.options.front().code = step.options.back().code;
  Scenario attempt = problem;
  attempt.challenge = share_challenge(forged);
  const challenge::Grade wrong = graded(attempt);
  CHECK(wrong.outcome == challenge::Outcome::failed);
  CHECK(wrong.reason.english().starts_with("What if "));
  CHECK(wrong.reason.english().ends_with("“lock” expires?"));
  CHECK(graded(experiment("fix-outbox")).outcome == challenge::Outcome::rejected);
}

TEST_CASE("interview: without a fault, the question names the steps or the requirement") {
  const auto question = [](const char* id, const std::vector<std::string>& steps) {
    return challenge::grade(experiment(id), Answer{1, {{"request", steps}}}).reason.english();
  };
  CHECK(question("rate-limiter", {"get", "set:plain"}) ==
        "What if server1 runs step 2 while server2 is between steps 1 and 2?");
  CHECK(question("flash-sale", {"write:subtract"}) == "What if step 1 runs twice?");
  CHECK(question("bank-transfer", {"credit:keyed"}) ==
        "How do your steps meet the requirement “Ada and Ben never both have the money”?");
  CHECK(
      question("flash-sale", {"begin:read-committed", "read:plain", "write:subtract", "commit"}) ==
      "What if server1 commits only after server2 has run step 2?");
  // An uncommitted write is not a read that another commit could outdate.
  CHECK(question("flash-sale", {"begin:read-committed", "write:subtract", "commit"})
            .starts_with("How do your steps meet"));
  const Answer write_skew{
      3, {{"request", {"begin:repeatable-read", "count", "write:guarded", "order:new", "commit"}}}};
  CHECK(challenge::grade(experiment("flash-sale"), write_skew)
            .reason.english()
            .ends_with(" has run step 2?"));
  // The two requests overlap, but this answer also fails if they run one after the other.
  CHECK_FALSE(challenge::grade(experiment("flash-sale"),
                               Answer{2, {{"request", {"write:guarded", "order:new"}}}})
                  .reason.english()
                  .contains("between"));
}

TEST_CASE("interview: a commit has the number of the step Commit") {
  const Answer answer{
      1, {{"request", {"begin:read-committed", "read:plain", "write:subtract", "commit"}}}};
  const challenge::Grade grade = challenge::grade(experiment("flash-sale"), answer);
  const auto design = challenge::design_of_answer(experiment("flash-sale"), answer);
  const Explanation run = explain_run(*make_session(*grade.counterexample).value(), grade.property,
                                      {.step_numbers = design.value().step_numbers});
  std::vector<std::size_t> numbers;
  for (const ExplainedStep& step : run.steps) {
    for (const ExplainedCall& call : step.calls) {
      if (call.is_commit) numbers.push_back(call.step_number);
    }
  }
  CHECK(numbers == std::vector<std::size_t>{4, 4});
}

TEST_CASE("interview: the question about a goal that is never reached blames no event") {
  const Answer never_reads_cache{1, {{"write", {"update"}}, {"read", {"load", "fill:expiring"}}}};
  CHECK(challenge::grade(experiment("cache-fill"), never_reads_cache)
            .reason.english()
            .starts_with("How do your steps meet"));
}

TEST_CASE("interview: the question finds the commit of a transaction that has a catch") {
  Scenario problem = experiment("flash-sale");
  Challenge changed = *problem.challenge;
  for (InterviewStep& step : changed.interview.steps) {
    if (step.id == "begin")
      step.options.front().close = "}).catch((failure) => { throw failure; });";
  }
  problem.challenge = share_challenge(changed);
  const Answer answer{
      1, {{"request", {"begin:read-committed", "read:plain", "write:subtract", "commit"}}}};
  CHECK(challenge::grade(problem, answer).reason.english().contains(" commits only after "));
}

TEST_CASE("interview: a proof claims no more than the problem's script has checked") {
  const auto graded = [](const std::string& from, const std::string& to) {
    Scenario problem = experiment("ride-dispatch");
    std::string code = *problem.setup.code.text;
    problem.setup.code.text =
        std::make_shared<const std::string>(code.replace(code.find(from), from.size(), to));
    return challenge::grade(problem, Answer{1, {{"request", {"assign:free"}}}});
  };
  const std::string one_loss = "faultModel: { loss: { maxCount: 1 } }";
  CHECK(graded(R"(until: "1min")", one_loss).reason.english() == "Proved for 1 fault.");
  const std::string property = "oneRider({ parts: { ada, ben } }) {";
  CHECK(graded(property, property + " // with lock").outcome == challenge::Outcome::rejected);
}

TEST_CASE("interview: a mistake in a problem's file is named") {
  CHECK(error_after(R"("after":["lock"])", R"("after":["lok"])").contains("did you mean \"lock\""));
  CHECK(error_after("// steps of request", "").contains("// steps of request"));
  CHECK(error_after("// with lock", "// with locks").starts_with("code: line "));
  CHECK(error_after("// from round 3", "// from round 2").contains("expected \"one_trip\""));
  CHECK(error_after(R"("one_rider":)", R"("one_ride":)").contains("expected a sentence"));
  CHECK(error_after(R"("seed":)", R"("fault_model":{"loss":true},"seed":)").contains("design()"));
  CHECK(error_after("in Redis for {}", "in Redis").contains("expected {} in \"text\""));
}

TEST_CASE("interview: a repeated id is named, with both of its places") {
  CHECK(error_after(R"("id":"read")", R"("id":"lock")").contains("the id \"lock\" is used twice"));
  CHECK(error_after(R"("id":"read")", R"("id":"request")").contains("and in challenge.lanes[0]"));
  CHECK(error_after(R"("id":"read")", R"("id":"read:all")").contains("only lower-case letters"));
  Interview problem = experiment("rate-limiter").challenge->interview;
  problem.steps[1].options[1].id = problem.steps[1].options[0].id;
  CHECK(challenge::check_distinct_ids(problem).error() ==
        "challenge.steps[1].options[1]: the id \"plain\" is used twice, here and in "
        "challenge.steps[1].options[0]; expected a different id");
  problem.lanes.push_back(problem.lanes.front());
  CHECK(challenge::check_distinct_ids(problem).error().starts_with("challenge.lanes[1]: the id"));
}

TEST_CASE("interview: a step that cannot work is named, and its dependants are not") {
  Interview problem;
  problem.lanes = {{"main", "", ""}, {"other", "", ""}};
  for (const char* id : {"a", "b", "c"})
    problem.steps.push_back({id, id, id, {StepOption{}}, {"main"}, 1, "", ""});
  InterviewStep& a = problem.steps[0];
  InterviewStep& b = problem.steps[1];
  problem.steps[2].options[0].after = {"a"};
  REQUIRE(challenge::step_mistakes(problem).empty());
  std::string expected;
  std::size_t count = 1;
  SUBCASE("a cycle") {
    a.options[0].after = {"b"};
    b.options[0].after = {"a"};
    expected = R"(a cycle, so none of these steps can come first: "a" after "b" after "a")";
    count = 2;
  }
  SUBCASE("after itself") {
    a.options[0].after = {"a"};
    expected = R"("a" after "a")";
  }
  SUBCASE("after a step of another lane") {
    a.options[0].after = {"b"};
    b.lanes = {"other"};
    expected = R"(a: "after" names no step that the lane "main" offers)";
  }
  SUBCASE("closes a step without a block") {
    b.closes = "a";
    expected = R"(b: "closes" names "a", which opens no block)";
  }
  SUBCASE("closed only in another lane") {
    a.options[0].close = "});";
    b.closes = "a";
    b.lanes = {"other"};
    expected = R"(a: no step of the lane "main" closes its block)";
    count = 2;
  }
  SUBCASE("undoes itself") {
    b.undoes = "b";
    expected = "names the step itself";
  }
  SUBCASE("undoes a step of another lane") {
    b.undoes = "a";
    b.lanes = {"other"};
    expected = "none of the step's lanes offers";
  }
  const std::vector<std::string> mistakes = challenge::step_mistakes(problem);
  REQUIRE(mistakes.size() == count);
  CHECK_MESSAGE(mistakes.front().contains(expected), mistakes.front());
}

TEST_CASE("interview: no built-in problem has such a step, and a copy is valid without solutions") {
  for (const Scenario& listed : interview_problems()) {
    CAPTURE(listed.id);
    Scenario copy = *find_scenario(listed.id);
    for (const std::string& mistake : challenge::step_mistakes(copy.challenge->interview))
      FAIL_CHECK(mistake);
    CHECK(challenge::without_solution(copy) == copy);
    copy.id = "mine";
    CHECK(challenge::validate(challenge::without_solution(copy)).ok());
  }
}

}  // namespace netsplit::test::interview_rules_test
