// A lesson followed through its run, as by a reader who does what it asks for. What it says and the
// run does not bear out is a flaw: whoever writes a lesson is told of it.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "core/base/phrase.h"
#include "core/base/result.h"
#include "core/run/timeline.h"
#include "core/scenario/scenario.h"

namespace netsplit {

// Goes on to where the step begins: to its moment, and from there to what it names. False when the
// run ends before.
bool seek_begin(Timeline& timeline, const LessonStep& step);

// Does at the cursor what the step asks for. Errors: why it cannot be done.
Status carry_out(const Task& task, Timeline& timeline);

struct RevealedAnswer {
  std::string text;
  std::optional<std::size_t> right;  // among the step's answers
  Phrase why;                        // the witness of the property that decided the question
};
// Requires: the run was simulated up to the time that the step's `reveal` names.
RevealedAnswer reveal_answer(const Timeline& timeline, const LessonStep& step);

// What the run answers at the moment that the step's question is about.
std::string answer_in(Timeline& timeline, const LessonStep& step);

// One sentence for each flaw, which begins with its path in the file: a step that never begins, a
// highlight that is not there, a question that the run does not answer with one of its answers, a
// task that cannot be done, a staging that finds nothing to act on.
// Errors: as make_session. Cost: a run for the lesson, and one for each staging.
Result<std::vector<std::string>> lesson_flaws(const Scenario& scenario);

}  // namespace netsplit
