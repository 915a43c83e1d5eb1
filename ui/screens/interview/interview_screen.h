// The screen of an interview problem: the candidate's steps, and beside them the run that breaks
// them, or their proof. A phone has one tab for each.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "ui/diagrams/sequence/sequence_view.h"
#include "ui/panels/explained_storyline.h"
#include "ui/screens/interview/interview_play.h"
#include "ui/workspace/screen.h"

namespace netsplit::ui {

class InterviewScreen : public Screen {
 public:
  explicit InterviewScreen(to::Challenge opened);

  // Requires: the problem is valid.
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

  bool is_moving(const Workspace& workspace) const override;
  bool is_working() const override { return play_.is_working(); }
  int figure_height_css() const override { return 720; }
  bool has_own_keys() const override { return true; }

 private:
  void draw_answer(Workspace& workspace, const Rect& rect);
  void draw_result(Workspace& workspace, const Rect& rect);
  void draw_pass(Workspace& workspace, const Rect& rect);
  float draw_heading(Workspace& workspace, const Rect& rect);
  void draw_tabs(Workspace& workspace, const Rect& rect);
  void draw_footer(Workspace& workspace, const Rect& rect);

  to::Challenge opened_;
  InterviewPlay play_;
  ExplainedStoryline storyline_{ExplainedStoryline::Nodes::all};
  SequenceView diagram_;
  bool prefers_diagram_ = false;
  bool shows_result_tab_ = false;

  // What the screen last reacted to, by playing or by scrolling.
  InterviewState::Phase phase_{};
  std::pair<std::size_t, std::int64_t> scrolled_for_;  // the round and the attempt
  std::size_t hints_shown_ = 0;
};

}  // namespace netsplit::ui
