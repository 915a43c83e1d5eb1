// The first screen: a live Raft cluster to break, one sentence, and the ways into everything else.
#pragma once

#include <memory>

#include "ui/panels/home_demo.h"
#include "ui/toolkit/json_builder.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

class Home {
 public:
  void frame(Workspace& workspace, const Rect& window, double dt_s);
  // Discards the cluster.
  void close() { demo_.reset(); }
  bool moving() const { return demo_ != nullptr && demo_->moving(); }
  void write_state(JsonBuilder& out) const;

 private:
  void navigation(Workspace& workspace, Column& column, bool stacked);
  void wide_hero(Workspace& workspace, Column& column, float height);
  void narrow_hero(Workspace& workspace, Column& column);

  std::unique_ptr<HomeDemo> demo_;  // a run of its own, so that the user's run is left alone
  bool scrolls_to_cards_ = false;
};

}  // namespace netsplit::ui
