// A lesson of one's own as a value: steps come, go and change places, and a question finds its
// answers in the run. Nothing here draws.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/run/timeline.h"
#include "core/scenario/scenario.h"
#include "ui/workspace/open_run.h"

namespace netsplit::ui {

inline constexpr std::size_t answers_most = 4;
// How long what is written may be, in bytes: less than a file may hold.
inline constexpr std::size_t title_most = 120;
inline constexpr std::size_t text_most = 1000;

// Whoever writes the lesson has an experiment of their own, about the run as it stands.
void make_own(Scenario& scenario);

// Puts a step where its moment belongs, behind those of the same moment; returns its place.
std::size_t insert_step(std::vector<LessonStep>& lesson, LessonStep step);
// One place up or down. The moments stay where they are, and what is told there changes places.
// Returns the step's place.
std::size_t move_step(std::vector<LessonStep>& lesson, std::size_t index, bool up);

// The paths of all that a node shows: "leader", "disk.term".
std::vector<std::string> field_paths(const Session& session, const std::string& node);

// What the run says to the step's question. Errors: it is too long to look so far ahead.
Result<std::string> ask_run(OpenRun& run, const LessonStep& step);

// When the field that the question is about has become another and stays so for a while; `usual_us`
// when it does not soon.
Time change_after(OpenRun& run, const LessonStep& step, Time usual_us);

// Gives the question answers: what the field shows at the moment that the step names, and what it
// shows before and at other nodes. Errors: as ask_run; the field is not there then.
Status find_answers(OpenRun& run, LessonStep& step);

}  // namespace netsplit::ui
