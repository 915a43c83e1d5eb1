// How the lesson screen moves the run to the moment of the lesson's page (lesson_state.h). The page
// turns first, so its text is shown while the run plays there. This needs only a Scene.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ui/workspace/scene.h"

namespace netsplit::ui {

// Where the reader left a lesson, so that it can continue after a visit to another screen.
struct LessonBookmark {
  std::uint64_t opened = 0;  // the scene's value; the rest applies only to that run
  std::size_t page = 0;
  Time time_us = 0;
  std::map<std::size_t, Input> moves;
  BranchId first_own_branch = 0;
  std::vector<std::pair<std::string, Setup>> branches;  // the name and setup of each
};

class LessonGuide {
 public:
  // Requires: the scenario has a lesson.
  LessonGuide(Scene& scene, std::size_t page, const LessonBookmark& earlier = {});
  // Leaves the run where it is, for the lab.
  LessonBookmark close();

  // Plays to the next page, or skips the rest of the transition. An open task is carried out first.
  void next();
  // Goes to the page at once, with the tasks of all earlier steps carried out.
  void jump(std::size_t page);
  // Forgets the reader's answers and moves, and goes to the first page.
  void restart();
  // Plays the transition to this page again.
  void replay();
  // Looks at an earlier time. Later times are withheld, since they would give the lesson away.
  void rewind(Time time_us);
  // Answers the page's question and plays on. Ignored when there is no such answer.
  void answer(std::size_t index);
  // Several moves can achieve a page's task, and the reader has chosen this one.
  void choose_move(const Input& move) { moves_[scene_.lesson.page] = move; }

  // One frame's work. It updates StageOptions::transition.
  void advance(double dt_s);
  bool is_moving() const { return is_arriving() || goal_.has_value(); }
  bool is_animated() const { return is_animated_; }
  void skip_animation() { is_animated_ = false; }

 private:
  struct Moment {
    Time time_us = 0;
    std::optional<std::uint64_t> step;  // set when the moment is that of a step of the run
  };

  bool is_arriving() const { return reached_ != scene_.lesson.page; }
  Moment moment_at_cursor() const;
  void seek_to(const Moment& moment);
  void finish_page();
  Moment moment_of(const LessonStep& step);
  bool play_towards_goal(double dt_s);
  void arrive_at_goal();
  void begin_lesson_run();
  void head_for(std::size_t page, bool animated);

  Scene& scene_;
  std::size_t reached_ = 0;             // the last page whose moment the run has reached
  bool is_animated_ = false;            // the run plays to the lesson's page, and does not jump
  Moment shown_;                        // where the run freezes on the page `reached_`
  std::optional<Moment> goal_;          // where it freezes next, once that is known
  Time replay_from_us_ = 0;             // where the transition to this page began
  std::uint64_t first_step_ = 0;        // of the run, in that transition
  double traffic_s_ = 0;                // how long messages have been played in this transition
  std::map<std::size_t, Input> moves_;  // by page
  // The lab's branches have numbers below this one. The guide leaves them alone and works on
  // branches of its own. 0: there is no work of the lab to keep.
  BranchId first_own_branch_ = 0;
};

}  // namespace netsplit::ui
