// The lab as a figure: the run or the runs that it is compared with, or else its sequence diagram.
#pragma once

#include <array>
#include <optional>
#include <span>

#include "ui/diagrams/network/picker.h"
#include "ui/diagrams/sequence/sequence_view.h"
#include "ui/diagrams/space_time/drawing.h"
#include "ui/panels/figure_frame.h"

namespace netsplit::ui {

class LabFigure {
 public:
  // Draws the whole window, and carries out what the reader does.
  void draw(Workspace& workspace, const TopBar& bar, std::span<Scene* const> variants,
            const Rect& window);

 private:
  struct Pane {
    NetworkDrawing network;
    SpaceTimeDrawing diagram;
  };

  // Draws the network and the picture of its data. Returns where the network is.
  // The runs of a comparison share a time axis, which ends at `compared_end_us`.
  static Rect draw_run(Scene& scene, Pane& pane, const Rect& rect,
                       std::optional<Time> compared_end_us);
  Rect draw_comparison(Workspace& workspace, std::span<Scene* const> variants, const Rect& stage);

  std::array<Pane, compared_runs_max + 1> panes_;
  NetworkPicker picker_;
  SequenceView sequence_;
};

}  // namespace netsplit::ui
