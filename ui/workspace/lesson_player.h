// The lesson in the lab. The reader moves the run, and the lesson's page (lesson_state.h) follows.
#pragma once

#include <cstddef>

#include "ui/workspace/lesson_state.h"

namespace netsplit::ui {

struct Playback;
struct Scene;
struct Workspace;

// Whether the step is to stop playing: it asks or waits, and the reader has not gone on.
bool holds_up(const Scene& scene, std::size_t index);
// Whether an open question comes before the step, whose title might give the answer away.
bool follows_open_question(const Scene& scene, std::size_t index);

// Looks at the run anew, and stops playing where the lesson waits for the reader.
void follow_lesson(Playback& playback);
// Playing goes no further than this at once.
Time lesson_stop_us(const Scene& scene, Time target_us);
// And not on when the step of the run just made is what the next such step of the lesson waits for.
bool lesson_stops_here(const Scene& scene);
// Whether the text of the step told cannot have been read yet.
bool is_being_read(const Scene& scene);
// Whether the step of the run just made begins the lesson's next step.
bool begins_next_step(const Scene& scene);
// The moment at which the next step begins, where it names one; never_us otherwise.
Time next_step_us(const Scene& scene);
// The reader goes on, though the step asks or waits.
void pass_step(Scene& scene);

void go_to_step(Workspace& workspace, std::size_t index);
void pick_answer(Workspace& workspace, std::size_t answer);
// Does what the step told asks for.
void show_task(Workspace& workspace);
void restart_lesson(Workspace& workspace);
// From a changed run to the one that the lesson is about, where one looked in this one.
void back_to_lesson(Workspace& workspace);
// Jumps to a staging's moment and does there what it does.
void stage(Workspace& workspace, std::size_t index);

}  // namespace netsplit::ui
