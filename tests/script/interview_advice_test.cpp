// The sentences of the built-in interview problems are true of the code that the steps run, and of
// every answer for which they are shown.
#include <doctest/doctest.h>

#include <cstddef>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/lists.h"
#include "core/library/challenge/answer.h"
#include "core/verify/grading/challenge_grade.h"
#include "tests/script/experiments.h"

namespace netsplit::test::interview_advice_test {
namespace {

using Replacements = std::vector<std::pair<std::string, std::string>>;

std::string advice_for(const char* id, const Answer& answer) {
  const Interview& problem = experiment(id).challenge->interview;
  const auto steps = challenge::placed_steps(problem, answer).value();
  const std::vector<std::string> sentences =
      challenge::talking_points(problem.rounds[answer.round - 1], steps);
  CHECK(sentences.size() == 3);
  std::string text;
  for (const std::string& sentence : sentences) text += sentence + "\n";
  return text;
}

// Runs the answer's design without faults, with some of its code replaced. Returns whether the
// condition, a JavaScript expression about `parts`, is true at some time.
bool reaches(const char* id, const Answer& answer, const Replacements& replacements,
             const std::string& condition) {
  Scenario problem = experiment(id);
  std::string code = *problem.setup.code.text;
  for (const auto& [from, to] : replacements) {
    REQUIRE(code.contains(from));
    code.replace(code.find(from), from.size(), to);
  }
  code += "export const sometimes = { expected({ parts }) { if (" + condition +
          ") return \"Reached.\"; } };\n";
  problem.setup.code.text = std::make_shared<const std::string>(code);
  const Result<challenge::AnswerDesign> design = challenge::design_of_answer(problem, answer);
  REQUIRE_MESSAGE(design, design.error());
  const std::unique_ptr<Session> run = design.value().initial->clone();
  while (run->steps() < challenge::run_steps_max && run->step(nullptr)) {
  }
  CHECK(find_named(run->properties(), "no_fault")->standing != PropertyStatus::violated);
  return find_named(run->properties(), "expected")->standing == PropertyStatus::holds;
}

Answer last_solution(const char* id) {
  const std::vector<InterviewRound>& rounds = experiment(id).challenge->interview.rounds;
  return {rounds.size(), rounds.back().solution};
}

// The sentence of one step, as the candidate reads it.
std::string step_text(const char* id, const std::string& lane, const std::string& entry) {
  const Interview& problem = experiment(id).challenge->interview;
  const Answer answer{problem.rounds.size(), {{lane, {entry}}}};
  const challenge::PlacedStep placed = challenge::placed_steps(problem, answer).value().front();
  std::string text = placed.step->text;
  if (!placed.option->id.empty()) text.replace(text.find("{}"), 2, placed.option->text);
  return text;
}

}  // namespace

TEST_CASE("interview advice: the flash sale names what stops the second buyer of this answer") {
  const auto advice = [](const std::string& level, std::vector<std::string> steps) {
    steps.insert(steps.begin(), "begin:" + level);
    steps.insert(steps.end(), {"order:new", "commit"});
    return advice_for("flash-sale", {2, {{"request", steps}}});
  };
  CHECK(advice("read-committed", {"write:guarded"})
            .contains("tests the condition of the waiting update again"));
  CHECK(
      advice("read-committed", {"read:locked", "write:read"}).contains("tests the reduced stock"));
  for (const char* level : {"repeatable-read", "serializable"}) {
    CHECK(advice(level, {"write:guarded"}).contains("serialization failure"));
    CHECK(advice(level, {"read:locked", "write:read"}).contains("serialization failure"));
  }
  const auto first_round = [](const char* begin, const char* read) {
    return advice_for("flash-sale", {1, {{"request", {begin, read, "write:read", "commit"}}}});
  };
  CHECK(first_round("begin:read-committed", "read:locked").contains("returns the reduced stock"));
  CHECK(first_round("begin:repeatable-read", "read:plain").contains("aborts a buyer"));
}

TEST_CASE("interview advice: the rate limiter says which requests skip the expiry") {
  CHECK(step_text("rate-limiter", "request", "expire:always").contains("has not been refused"));
  const std::string atomic = advice_for("rate-limiter", last_solution("rate-limiter"));
  CHECK(atomic.contains("a separate command that refused requests skip"));
  CHECK(atomic.contains("a fixed window"));
  const Answer renewing{2, {{"request", {"increment:atomic", "expire:always"}}}};
  CHECK_FALSE(advice_for("rate-limiter", renewing).contains("a fixed window"));
}

TEST_CASE("interview advice: a cache that readers never fill is not accepted") {
  const std::vector<Answer> answers{
      {1, {{"write", {"update", "put"}}, {"read", {"cached", "load"}}}},
      {2, {{"write", {"update", "put"}}, {"read", {"cached", "load"}}}},
      {2, {{"write", {"update", "put"}}, {"read", {"cached", "lease", "fill:leased", "load"}}}}};
  for (const Answer& answer : answers) {
    const challenge::Grade grade = challenge::grade(experiment("cache-fill"), answer);
    CHECK(grade.outcome == challenge::Outcome::failed);
    CHECK(grade.property == "cache_is_used");
  }
}

TEST_CASE("interview advice: a rider's second request is not taken for a retry") {
  const Replacements both_from_ada{{R"(rider("Ben")", R"(rider("Ada")"}};
  const std::string one_is_refused = "parts.ada.refused.length + parts.ben.refused.length === 1";
  CHECK(reaches("ride-dispatch", last_solution("ride-dispatch"), both_from_ada, one_is_refused));
  const Answer reading{2, {{"request", {"lock:10s", "read:other", "assign:always", "release"}}}};
  CHECK(reaches("ride-dispatch", reading, both_from_ada, one_is_refused));
}

TEST_CASE("interview advice: a trip is keyed by its request, and a lock by its holder") {
  const Replacements other_id{{R"("r1")", R"("r7")"}, {R"("r2")", R"("r7")"}};
  CHECK(reaches("ride-dispatch", last_solution("ride-dispatch"), other_id,
                R"(parts.db.row("trips", "r7"))"));
  // Two attempts of one request share the rider and the id, but must not share the lock.
  const Answer locking{2, {{"request", {"lock:10s", "assign:mine"}}}};
  CHECK(reaches("ride-dispatch", locking, {},
                R"(![null, "Ada", "Ben", "r1", "r2"].includes(parts.redis.value("lock")))"));
}

TEST_CASE("interview advice: an answer that relies on its lock does not claim to be serializable") {
  const std::vector<std::string> steps{"lock:30s",      "read:taken", "begin:read-committed",
                                       "assign:always", "check",      "commit"};
  const std::string advice = advice_for("ride-dispatch", {1, {{"request", steps}}});
  CHECK(advice.contains("only narrows the race"));
  CHECK_FALSE(advice.contains("I read and assign the driver in a serializable transaction"));
}

TEST_CASE("interview advice: a fan whose card was declined can pay with another card") {
  const std::string provider = R"(
export class DeclinesOnce extends Payments {
  hasDeclined = false;
  validate() {
    if (this.hasDeclined) return;
    this.hasDeclined = true;
    throw new Failure("declined");
  }
}
)";
  const Replacements first_card_is_declined{
      {R"(fan("Ben")", R"(fan("Ada")"},
      {"export const scenario", provider + "export const scenario"},
      {"Payments.with({\n    declines: true, // from round 3\n  })", "DeclinesOnce"}};
  CHECK(reaches("seat-booking", last_solution("seat-booking"), first_card_is_declined,
                "parts.ada.refused.length && parts.ben.confirmed.length"));
}

TEST_CASE("interview advice: the ledger shows a second charge for the same order") {
  // Without a lookup in the request, Ada's late retry is charged again.
  using Steps = std::vector<std::string>;
  for (const Steps& webhook : {Steps{"record:keyed"}, Steps{"lookup", "record:keyed"}}) {
    const Answer answer{3, {{"request", {"charge:order"}}, {"webhook", webhook}}};
    CHECK(reaches("payment-retries", answer, {}, R"(parts.db.rows("ledger").length === 2)"));
  }
}

TEST_CASE("interview advice: a step's sentence names the condition or expiry of its code") {
  CHECK(step_text("bank-transfer", "sweep", "refund").contains("still pending"));
  CHECK(step_text("bank-transfer", "sweep", "finish").contains("still pending"));
  CHECK(step_text("seat-booking", "sweep", "free").contains("unless it is sold"));
  CHECK(step_text("ride-dispatch", "request", "release").contains("still mine"));
  CHECK(step_text("cache-fill", "write", "put").contains("30 s"));
  CHECK(step_text("rate-limiter", "request", "increment:atomic").contains("if it has none"));
}

TEST_CASE("interview advice: an answer that prepares does not argue against the prepare phase") {
  Answer answer = last_solution("bank-transfer");
  CHECK(advice_for("bank-transfer", answer).contains("Two-phase commit would"));
  answer.steps["request"] = {"debit:keyed", "prepare", "credit:refund"};
  CHECK_FALSE(advice_for("bank-transfer", answer).contains("Two-phase commit would"));
}

}  // namespace netsplit::test::interview_advice_test
