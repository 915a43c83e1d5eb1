// Places the columns, bars and texts of a sequence diagram. Coordinates are relative to the top
// left corner of the rows.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "core/explain/explanation.h"
#include "ui/toolkit/draw.h"

namespace netsplit::ui {

struct SequenceText {
  struct Line {
    std::string tag;  // "line 14", in front of the text
    std::string text;
    float indent = 0;
  };
  Rect rect;
  Type type = Type::body;
  std::vector<Line> lines;
};

struct SequenceRow {
  float top = 0;
  float height = 0;
  float line_y = 0;  // of the arrow, or the middle of the label
  float from_x = 0;  // the ends of the arrow
  float to_x = 0;
  std::optional<std::size_t> rail;  // of a late message, among those beside the step numbers
  SequenceText skipped, label, fate, changes, sender_changes, output;
};

struct SequenceBar {
  Rect rect;
  std::size_t lane = 0;  // bars that overlap in time lie side by side
  bool overlaps = false;
  SequenceText name;
};

class SequenceLayout {
 public:
  // The layout becomes wider than `width` if its columns need that. `explanation` must outlive it.
  SequenceLayout(const Explanation& explanation, float width);

  float width() const { return width_; }
  float height() const { return height_; }
  float gutter() const { return gutter_; }
  bool has_times() const { return has_times_; }
  float column_width() const { return column_width_; }
  float column_x(std::size_t node) const { return columns_x_[node]; }
  float rail_x(std::size_t rail) const;
  // The names alternate between two rows if they do not fit side by side.
  bool staggers_names() const { return staggers_names_; }
  // One for each step, and then one for the violation, if there is one.
  const std::vector<SequenceRow>& rows() const { return rows_; }
  const std::vector<SequenceBar>& bars() const { return bars_; }  // one for each handler

 private:
  void place_columns();
  std::size_t assign_rails();
  void assign_lanes();
  float text_room() const;
  float right_of_bars(std::size_t node, std::size_t step) const;
  float arrow_end(std::size_t node, std::optional<std::size_t> handler, std::size_t step,
                  float side) const;
  std::string tag_of(const ExplainedStep& step) const;
  void place(SequenceText& text, float left, float y) const;
  float lay_out_arrow(std::size_t index, float y);
  float lay_out_note(std::size_t index, float y);
  float lay_out_remarks(std::size_t index, float y);
  void lay_out_step(std::size_t index);
  void lay_out_violation();

  const Explanation& explanation_;
  float visible_width_ = 0;  // no text is wider
  bool has_times_ = false;
  bool staggers_names_ = false;
  float gutter_ = 0;
  float column_width_ = 0;
  std::vector<float> columns_x_;
  float width_ = 0;
  float height_ = 0;
  std::vector<SequenceRow> rows_;
  std::vector<SequenceBar> bars_;
};

}  // namespace netsplit::ui
