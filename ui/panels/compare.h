// Variants beside the run: each a run of its own, held at the same moment, with its network in a
// pane. What is compared is a list in the workspace; this makes the runs and keeps them in step.
#pragma once

#include <memory>
#include <vector>

#include "core/report/compare.h"
#include "ui/diagrams/network/canvas.h"
#include "ui/diagrams/views/view_drawing.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

class Compare {
 public:
  // Makes the variants that the model asks for and takes them to its moment.
  void follow(Workspace& workspace);
  // Where the model's own network is drawn; nothing of it while another is shown alone.
  Rect own_pane(const Scene& scene, const Rect& rect) const;
  // What a heading takes of the pane's height.
  float heading_room(const Scene& scene) const;
  // The other panes, with a heading over each.
  void frame(Workspace& workspace, const Rect& rect);
  // The button that floats over the network, and its menu.
  void overlay(Workspace& workspace, const Rect& rect, const Rect& view_bar);
  // Where the button was in the last frame, unless it was in the row of tools.
  const Rect& button_place() const { return button_; }
  bool moving() const;
  // The variants, for plots to draw over the run's own.
  std::vector<views::Overlaid> overlaid(const Scene& scene) const;
  // The variants, in the order of their names in Scene::compared_shown, after the first.
  std::vector<Scene*> scenes() const;

 private:
  struct Variant {
    std::string what;  // as the workspace lists it
    bool shares_script = false;
    RunDocument run;
    Canvas canvas;
  };
  // What the variants were made from.
  struct Source {
    std::uint64_t generation = UINT64_MAX;
    BranchId branch = -1;
    std::size_t script_lines = 0;
    std::vector<std::string> compared;
    friend bool operator==(const Source&, const Source&) = default;
  };

  void make(Workspace& workspace);
  void tabulate(Workspace& workspace);
  Rect pane(const Scene& scene, const Rect& rect, std::size_t index) const;
  void heading(Workspace& workspace, const Rect& rect, std::size_t index);
  void hand_over(Workspace& workspace, Variant& variant);
  void menu(Workspace& workspace);

  std::vector<std::unique_ptr<Variant>> variants_;
  Source source_;
  Rect button_;
  std::vector<std::uint64_t> steps_;  // at which the table was made
};

// What a cell of this tone is written with.
ImU32 ink_of_tone(Tone tone);

void compare_panel(const Scene& scene, Controls& controls, Column& column);

}  // namespace netsplit::ui
