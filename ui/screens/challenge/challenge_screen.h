// The challenge screen: the lesson's stage, with the goal and the player's tools beside it.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ui/diagrams/sequence/sequence_rows.h"
#include "ui/screens/challenge/challenge_page.h"
#include "ui/screens/challenge/challenge_play.h"
#include "ui/screens/lesson/lesson_stage.h"
#include "ui/workspace/screen.h"

namespace netsplit::ui {

struct ChallengePlaces;

class ChallengeScreen : public Screen {
 public:
  explicit ChallengeScreen(to::Challenge opened);

  // Requires: the challenge is valid, and its staged scenario is the open run.
  void enter(Workspace& workspace) override;
  void leave(Workspace& workspace) override;
  void advance(Workspace& workspace, double dt_s) override;
  void draw(Workspace& workspace, const Rect& window) override;
  std::optional<Status> command(Workspace& workspace, std::string_view name,
                                std::string_view argument) override;
  void write_mirror(JsonBuilder& out, Workspace& workspace) override;

  std::string short_address(const Workspace& workspace) const override;
  ShareLink link(const Workspace& workspace) const override;
  bool restore(Workspace& workspace, LinkView& view) override;
  Status change_code(Workspace& workspace, const std::string& source, CodeChange change) override;
  void show_editor(Workspace& workspace, bool is_shown) override;

  bool is_moving(const Workspace& /*workspace*/) const override { return play_.hop.has_value(); }
  bool is_working() const override { return play_.job.is_running(); }
  int figure_height_css() const override { return 720; }
  bool has_own_keys() const override { return true; }

 private:
  void draw_pane(Workspace& workspace, const ChallengePage& page, const Rect& rect);
  void draw_text(Workspace& workspace, const ChallengePage& page, const ChallengePlaces& at);
  void draw_parameters(Workspace& workspace, const ChallengePage& page, const ChallengePlaces& at);
  void draw_buttons(Workspace& workspace, const ChallengePage& page, const ChallengePlaces& at);

  to::Challenge opened_;
  ChallengePlay play_;

  LessonStage stage_;
  SequenceRows diagram_;
  bool is_first_frame_ = true;
  float parameters_height_ = 0;  // in the previous frame
  // What the text showed at its last automatic scroll.
  std::string scrolled_for_;
  std::size_t hints_shown_ = 0;
  double unsolved_s_ = -1e9;  // when the challenge was last seen unsolved
};

}  // namespace netsplit::ui
