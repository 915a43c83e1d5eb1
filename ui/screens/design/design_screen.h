// The design screen: the user's code, the button Verify, and the result. On request, the lab takes
// the place of the result, so that the user can break the design by hand.
#pragma once

#include <memory>
#include <string>

#include "ui/panels/explained_storyline.h"
#include "ui/screens/design/code_marks.h"
#include "ui/screens/design/comparison_page.h"
#include "ui/screens/design/design_loop.h"
#include "ui/screens/lab/lab_screen.h"

namespace netsplit::ui {

// Requires: the open run's protocol is a script.
class DesignScreen : public LabScreen {
 public:
  DesignScreen(LabState& lab, DesignState& state)
      : LabScreen(lab, ScreenKind::design), state_(state), loop_(state) {}

  void enter(Workspace& workspace) override;
  void leave(Workspace& workspace) override;
  void advance(Workspace& workspace, double dt_s) override;
  void draw(Workspace& workspace, const Rect& window) override;
  std::optional<Status> command(Workspace& workspace, std::string_view name,
                                std::string_view argument) override;
  void write_mirror(JsonBuilder& out, Workspace& workspace) override;
  ShareLink link(const Workspace& workspace) const override;
  bool restore(Workspace& workspace, LinkView& view) override;
  bool is_pictured_as_run() const override {
    return state_.shows_run || state_.page == ResultPage::steps;
  }
  Status change_code(Workspace& workspace, const std::string& source, CodeChange change) override;
  void show_editor(Workspace& workspace, bool is_shown) override;
  bool shows_panel(const Workspace& workspace, Panel panel) const override;
  bool is_moving(const Workspace& workspace) const override;
  bool is_working() const override { return loop_.has_job(); }

 private:
  TopBar location(const Workspace& workspace) const override;
  float own_controls(Workspace& workspace, const Rect& room) override;

  bool has_result() const { return state_.finding || state_.verdict; }
  bool shows_failing_run() const;
  bool shows_cards() const;
  Status show(Workspace& workspace, std::string_view what);
  void show_run(Workspace& workspace);
  std::optional<Status> result_command(Workspace& workspace, std::string_view name,
                                       std::string_view argument);

  void draw_result(Workspace& workspace, const Rect& rect);
  void draw_steps(Workspace& workspace, const Rect& rect);
  void draw_code(Workspace& workspace, const Rect& rect);
  void verify_button(Workspace& workspace, const Rect& rect);
  void draw_columns(Workspace& workspace, const Rect& rect);
  void draw_tabs(Workspace& workspace, const Rect& rect);

  DesignState& state_;
  DesignLoop loop_;
  std::shared_ptr<const Explanation> explanation_;  // in the previous frame
  ExplainedStoryline storyline_;
  bool plays_next_finding_ = true;
  SequenceView steps_;
  ComparisonPage comparison_;
  CodeListing listing_;
  bool shows_code_tab_ = true;  // on a phone
};

}  // namespace netsplit::ui
