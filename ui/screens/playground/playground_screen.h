// The playground screen: a live system to break by hand, with few controls. A playground that has
// an exercise, as the closing stage of a lesson does, shows its question in place of the status.
#pragma once

#include <optional>
#include <string>

#include "ui/screens/lesson/lesson_frame.h"
#include "ui/screens/lesson/lesson_stage.h"
#include "ui/screens/playground/closing_stage.h"
#include "ui/screens/playground/figure_storyline.h"
#include "ui/screens/playground/playground_stage.h"
#include "ui/workspace/screen.h"

namespace netsplit::ui {

// Requires: the open scenario is a playground.
class PlaygroundScreen : public Screen {
 public:
  PlaygroundScreen() : Screen(ScreenKind::playground) {}

  void enter(Workspace& workspace) override;
  void leave(Workspace& workspace) override { state_.comparison.end_replay(workspace); }
  void advance(Workspace& workspace, double dt_s) override;
  void draw(Workspace& workspace, const Rect& window) override;
  std::optional<Status> command(Workspace& workspace, std::string_view name,
                                std::string_view argument) override;
  void write_mirror(JsonBuilder& out, Workspace& workspace) override;
  std::string short_address(const Workspace& workspace) const override;
  ShareLink link(const Workspace& workspace) const override;
  bool restore(Workspace& workspace, LinkView& view) override;
  bool is_moving(const Workspace& /*workspace*/) const override {
    return state_.is_busy() || storyline_.is_busy();
  }
  bool has_own_keys() const override { return exercise_.has_value(); }
  const PlaygroundState& state() const { return state_; }
  const FigureStoryline& storyline() const { return storyline_; }

 private:
  std::optional<Status> storyline_command(Workspace& workspace, std::string_view name,
                                          std::string_view argument);
  void draw_side(Workspace& workspace, const ClosingStagePage& page, const Rect& rect,
                 bool compact);
  void draw_stage(Workspace& workspace, const ClosingStagePage& page, Rect rect);
  void draw_transport(Workspace& workspace, const ClosingStagePage& page, const Rect& rect) const;

  PlaygroundState state_;
  PlaygroundStage stage_;
  FigureStoryline storyline_;
  LessonStage exercise_stage_;
  std::optional<ExerciseState> exercise_;
  std::optional<DiagramEditor> board_;  // of a drawing board
  bool scrolls_to_top_ = true;
  // How far an exercise's controls reach below the side panel when it is not scrolled.
  float hidden_controls_height_ = 0;
};

}  // namespace netsplit::ui
