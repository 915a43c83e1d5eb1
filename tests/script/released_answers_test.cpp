// Answers to the built-in interview problems, as a release stored them (tests/released/README.md).
// The problems have been corrected since.
#include <doctest/doctest.h>

#include <cstddef>
#include <fstream>
#include <memory>
#include <sstream>
#include <string>

#include <nlohmann/json.hpp>

#include "core/library/share_link.h"
#include "core/library/share_link_check.h"
#include "core/scenario/registry.h"
#include "core/verify/grading/challenge_grade.h"
#include "tests/script/experiments.h"

namespace netsplit::test::released_answers_test {
namespace {

std::string released(const std::string& name) {
  const std::ifstream file("tests/released/" + name, std::ios::binary);
  REQUIRE_MESSAGE(file.good(), name);
  std::stringstream text;
  text << file.rdbuf();
  return text.str();
}

// The search is cancelled, because tests/challenges/interview_test.mjs proves these solutions.
bool is_rejected(const std::string& id, const Scenario& attempt) {
  SearchControl cancelled;
  cancelled.is_cancelled = [] { return true; };
  const challenge::Grade grade =
      challenge::grade_submission(experiment(id), attempt, cancelled, {});
  return grade.outcome == challenge::Outcome::rejected;
}

}  // namespace

TEST_CASE("released answers: a link opens with its steps, and is not rejected") {
  std::istringstream lines(released("interview_links.txt"));
  std::string id;
  std::size_t round = 0;
  std::string steps;
  std::string text;
  int count = 0;
  for (; lines >> id >> round >> steps >> text; ++count) {
    CAPTURE(id);
    experiment(id);
    const Result<ShareLink> link = decode_share_link(text);
    REQUIRE_MESSAGE(link, link.error());
    const Scenario& attempt = link.value().scenario;
    CHECK(attempt.challenge->interview.answer ==
          Answer{round, nlohmann::json::parse(steps).get<AnswerSteps>()});
    CHECK_FALSE(is_rejected(id, attempt));
  }
  CHECK(count == 12);
}

TEST_CASE("released answers: a file with an earlier script is graded, but only for its problem") {
  const Scenario& problem = experiment("payment-retries");
  const Scenario attempt = parse_scenario(released("interview_answer.json"), "answer").value();
  REQUIRE(attempt.setup != problem.setup);
  CHECK_FALSE(is_rejected("payment-retries", attempt));
  CHECK(is_rejected("seat-booking", attempt));
}

TEST_CASE("released answers: a design that was shared from the lab reproduces its run") {
  experiment("cache-fill");
  const Result<ShareLink> link = decode_share_link(released("interview_lab_link.txt"));
  REQUIRE_MESSAGE(link, link.error());
  const std::unique_ptr<Session> run = make_session(link.value().scenario.setup).value();
  while (run->step(nullptr)) {
  }
  CHECK(compare_with_link(link.value(), *run).outcome == Reproduction::reproduced);
}

}  // namespace netsplit::test::released_answers_test
