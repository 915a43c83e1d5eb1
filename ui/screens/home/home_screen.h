// The first screen: a live lock to break, and the three ways in.
#pragma once

#include <memory>
#include <string>

#include "ui/screens/home/home_demo.h"
#include "ui/workspace/screen.h"

namespace netsplit::ui {

class HomeScreen : public PageScreen {
 public:
  HomeScreen() : PageScreen(ScreenKind::home) {}

  void enter(Workspace& workspace) override;
  void advance(Workspace& workspace, double dt_s) override { demo_->advance(workspace, dt_s); }
  void draw(Workspace& workspace, const Rect& window) override;
  void write_mirror(JsonBuilder& out, Workspace& /*workspace*/) override {
    demo_->write_state(out);
  }
  std::string short_address(const Workspace& workspace) const override;
  void with_shared_run(Workspace& /*window*/, FunctionRef<void(Workspace&)> use) override {
    demo_->as_playground(use);
  }
  bool is_moving(const Workspace& /*workspace*/) const override { return demo_->is_moving(); }

 private:
  std::unique_ptr<HomeDemo> demo_;  // a run of its own, so that the user's run is left alone
};

}  // namespace netsplit::ui
