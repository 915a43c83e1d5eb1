#include "core/library/challenge/handout.h"

#include <utility>

#include "core/library/challenge/rules.h"
#include "core/library/library.h"

namespace netsplit::challenge {
namespace {

void remove_answers(Scenario& scenario) {
  if (!scenario.challenge) return;
  Challenge challenge = *scenario.challenge;
  challenge.solution.reset();
  challenge.explanation.clear();
  for (InterviewRound& round : challenge.interview.rounds) {
    round.solution.clear();
    round.tempting.clear();
    round.say.clear();
  }
  scenario.challenge = share_challenge(std::move(challenge));
}

}  // namespace

Scenario without_solution(Scenario scenario) {
  if (!scenario.challenge) return scenario;
  const Scenario* built_in = find_scenario(scenario.id);
  if (built_in != nullptr && built_in->challenge == as_it_was_set(scenario).challenge)
    return scenario;
  remove_answers(scenario);
  for (Scenario& original : scenario.original) remove_answers(original);
  return scenario;
}

}  // namespace netsplit::challenge
