// The space-time diagram as one works with it: the drawing, the scrubber on the same axis, and what
// stands above and below.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ui/diagrams/space_time/drawing.h"
#include "ui/toolkit/inputs.h"
#include "ui/workspace/run_document.h"

namespace netsplit::ui {

class SpaceTime : private SpaceTimeDrawing {
 public:
  void frame(RunDocument& document, const Rect& rect);
  bool moving() const { return dragging_ != Drag::none || (!shows_clients_ && locks_.running()); }

 private:
  enum class Drag : std::uint8_t { none, scrub, pan, press, row };
  // space_time.cpp: what a person does
  void act(RunDocument& document);
  void press_rows(RunDocument& document);
  std::int64_t touched_flag(RunDocument& document);
  void go_to_flag(RunDocument& document, std::size_t index);
  std::int64_t touched_input(RunDocument& document);
  void wheel(RunDocument& document);
  void scrub_to(RunDocument& document, float x) const;
  void click(RunDocument& document);
  EventIndex stamp_at(ImVec2 mouse) const;
  EventIndex event_near(const Scene& scene, ImVec2 mouse) const;
  void explain(const Scene& scene);

  // header.cpp
  void draw_header(RunDocument& document);
  void draw_shades(float x, float right, float baseline) const;
  void rows_menu(RunDocument& document);
  void place_menu() const;

  // branches.cpp
  void draw_branches(RunDocument& document);
  void branches_menu(RunDocument& document);
  void rename_field(RunDocument& document, const Rect& area, const std::string& name);

  Drag dragging_ = Drag::none;
  bool moved_ = false;
  ImVec2 pressed_at_;
  std::vector<Rect> over_;  // controls that lay on the diagram in the last frame
  bool hovered_ = false;
  BranchId renaming_ = -1;
  Inputs name_field_;
};

}  // namespace netsplit::ui
