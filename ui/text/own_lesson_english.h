// The texts of the editor's lesson in English.
#pragma once

#include "ui/text/own_lesson_strings.h"

namespace netsplit::ui {

inline constexpr OwnLessonStrings own_lesson_in_english{
    .about =
        "Write your own lesson: pause the run and add a step that explains what happens there. "
        "The lesson is included in share links and saved files.",
    .add_step = "Add a step here, at {}",
    .title_hint = "What happens",
    .text_hint = "Why, in a sentence or two",
    .points_at = "Highlights",
    .points_at_hint = "nodes: a, b",
    .ask = "Ask a question",
    .question_hint = "Who will lead next?",
    .usual_question = "What value will {} have in its field \"{}\"?",
    .node = "Answer node",
    .field = "Answer field",
    .told_at = "Revealed at",
    .says_nothing = "{} has no such field at {}.",
    .right_answer = "Correct",
    .answer = "Wrong",
    .another_answer = "another answer",
    .none_right = "No answer is correct: the value in the run is {}.",
    .take_it = "Add it as an answer",
    .stop_asking = "Remove the question",
    .something_else = "something else",
    .needs_title = "The step needs a title.",
    .too_long = "Expected at most {} characters.",
    .two_answers = "A question needs at least two answers.",
    .same_answer = "This answer is already in the list.",
    .same_moment = "This step is never shown, because the next step starts at the same time.",
    .too_far = "Simulating that far ahead takes too many steps. Choose an earlier time.",
    .other_run = "The run has changed since this lesson was written.",
    .keep = "The lesson still applies",
};

}  // namespace netsplit::ui
