// How the lesson view moves the run to the moment of the lesson's page (lesson_state.h). The page
// turns first, so its text is shown while the run plays there. This needs only a Scene.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/run/setup.h"

namespace netsplit::ui {

struct Scene;

struct LessonGuide {
  struct Moment {
    Time time_us = 0;
    std::optional<std::uint64_t> step;  // set when the moment is that of a step of the run
  };

  using Branches = std::vector<std::pair<std::string, Setup>>;  // name and setup of each

  std::size_t reached = 0;     // the last page whose moment the run has reached
  bool animated = false;       // the run plays to the lesson's page, and does not jump
  Moment shown;                // where the run freezes on the page `reached`
  std::optional<Moment> goal;  // where it freezes next, once that is known
  Time replay_from_us = 0;     // where the transition to this page began
  std::uint64_t first_step = 0;  // of the run, in that transition
  double traffic_s = 0;          // how long messages have been played in this transition
  // The move that the reader chose for a page's task, if several moves achieve that task.
  std::map<std::size_t, Input> moves;
  // The lab's branches have numbers below this one. The guide leaves them alone and works on
  // branches of its own. 0: there is no work of the lab to keep.
  std::int32_t first_own_branch = 0;
  // What the guide left to the lab, and in which opened run.
  Branches branches_at_close;
  std::uint64_t closed_in = 0;
  std::string term;            // the glossary entry that is open
};

// Whether the run is on its way to the page's moment for the first time.
bool is_arriving(const Scene& scene);
// The same, or the transition is being replayed.
bool is_guide_moving(const Scene& scene);
// The end of the lesson's time line: the last moment that it names, or the cursor if that is later.
Time lesson_length_us(const Scene& scene);

// Requires: the scenario has a lesson.
void open_guide(Scene& scene, std::size_t page);
// Leaves the run where it is, for the lab.
void close_guide(Scene& scene);

// Plays to the next page, or skips the rest of the transition. An open task is carried out first.
void guide_next(Scene& scene);
// Goes to the page at once, with the tasks of all earlier steps carried out.
void guide_jump(Scene& scene, std::size_t page);
// Plays the transition to this page again.
void guide_replay(Scene& scene);
// Looks at an earlier time. Later times are withheld, since they would give the lesson away.
void guide_rewind(Scene& scene, Time time_us);
// Answers the page's question and plays on. Ignored when there is no such answer.
void guide_answer(Scene& scene, std::size_t answer);

// One frame's work.
void advance_guide(Scene& scene, double dt_s);

}  // namespace netsplit::ui
