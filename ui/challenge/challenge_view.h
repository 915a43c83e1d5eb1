// The challenge view: the lesson view's stage, with the goal and the player's tools beside it.
#pragma once

#include <cstddef>
#include <string>

#include "ui/lesson/lesson_frame.h"
#include "ui/lesson/lesson_stage.h"
#include "ui/sequence/sequence_rows.h"
#include "ui/workspace/challenge_page.h"

namespace netsplit::ui {

struct ChallengePlaces;

class ChallengeView {
 public:
  // Draws into the whole window, and returns the command that the player gave, or nothing.
  // Requires: the workspace's challenge is open.
  std::string frame(Workspace& workspace, const Rect& window);

 private:
  std::string draw_pane(Workspace& workspace, const ChallengePage& page, const Rect& rect);
  std::string draw_text(Workspace& workspace, const ChallengePage& page, const ChallengePlaces& at);
  std::string draw_parameters(Workspace& workspace, const ChallengePage& page,
                              const ChallengePlaces& at);

  LessonStage stage_;
  SequenceRows diagram_;
  float parameters_height_ = 0;  // in the previous frame
  // What the text showed at its last automatic scroll.
  std::string scrolled_for_;
  std::size_t hints_shown_ = 0;
  double unsolved_s_ = -1e9;  // when the challenge was last seen unsolved
};

}  // namespace netsplit::ui
