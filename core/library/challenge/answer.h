// Turns a candidate's answer to an interview problem into an ordinary design. The problem's script
// is a template, whose markers docs/interview.md describes.
#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/explain/explanation.h"
#include "core/scenario/challenges/challenge.h"

namespace netsplit::challenge {

// These pointers refer to the problem.
struct PlacedStep {
  const InterviewLane* lane = nullptr;
  const InterviewStep* step = nullptr;
  const StepOption* option = nullptr;

  // As an answer lists it.
  std::string entry() const { return step->id + (option->id.empty() ? "" : ":" + option->id); }
};

// A step's sentence, with the chosen option in place of its "{}".
std::string step_sentence(std::string_view step_text, std::string_view option_text);

// The answer's steps, lane by lane. The candidate sees them numbered from 1, in this order.
// Errors: the answer names something that its round does not offer, or repeats a step in a lane.
Result<std::vector<PlacedStep>> placed_steps(const Interview& problem, const Answer& answer);

// The steps that the round offers for the lane, each with its first option.
std::vector<PlacedStep> offered_steps(const Interview& problem, const InterviewLane& lane,
                                      std::size_t round);

// Why an order of steps makes no sense. `why` is empty if it does make sense.
struct OrderProblem {
  std::size_t number = 0;  // of the step
  Phrase why;
};
OrderProblem order_problem(const Interview& problem, std::span<const PlacedStep> steps);

struct AnswerDesign {
  Scenario scenario;
  StepNumbers step_numbers;
  std::shared_ptr<const Session> initial;
};

// Requires: the reference is an interview problem.
// Errors: as placed_steps; the order makes no sense; the problem's code is invalid.
Result<AnswerDesign> design_of_answer(const Scenario& reference, const Answer& answer);

// The scenario that a candidate submits.
Scenario with_answer(Scenario reference, Answer answer);

std::size_t step_count(const AnswerSteps& steps);

// The round's sentences that are true of these steps.
std::vector<std::string> talking_points(const InterviewRound& round,
                                        std::span<const PlacedStep> steps);

// What the interviewer asks to lead the candidate to this run, which violates a requirement.
Phrase follow_up_question(const Explanation& run);

// Errors: the problem names something that it does not have, or its template lacks a property.
Status validate_interview(const Scenario& reference);

}  // namespace netsplit::challenge
