// An explanation as a sequence diagram: a column for each node, and a row for each step.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "core/explain/explanation.h"
#include "ui/toolkit/draw.h"

namespace netsplit::ui {

// Coordinates are relative to the top left corner of the rows. The names are drawn separately, so
// that they can stay in place while the rows scroll.
class SequenceDrawing {
 public:
  // The diagram becomes wider than `width` if its columns need that. `explanation` must outlive it.
  SequenceDrawing(const Explanation& explanation, float width);

  float width() const { return width_; }
  float height() const { return height_; }
  static float names_height() { return px(44); }
  // One for each step, and then one for the violation, if there is one.
  std::size_t row_count() const { return rows_.size(); }
  Rect row_rect(std::size_t row) const { return {0, rows_[row].top, width_, rows_[row].height}; }
  float focus_x(std::size_t row) const;

  void draw_names(Surface surface, ImVec2 origin) const;
  void draw_rows(Surface surface, ImVec2 origin, std::optional<std::size_t> selected) const;

 private:
  struct TextBlock {
    Rect rect;
    Type type = Type::body;
    std::vector<std::string> lines;
  };
  struct DiagramRow {
    float top = 0;
    float height = 0;
    float line_y = 0;  // of the arrow, or the middle of the label
    TextBlock skipped, label, fate, changes;
  };

  static TextBlock text_block(Type type, const std::vector<std::string>& paragraphs, float width,
                              std::size_t lines_max);
  static void draw_block(Surface surface, ImVec2 origin, const TextBlock& block, ImU32 ink);
  static void draw_card(Surface surface, ImVec2 origin, const TextBlock& block, ImU32 ink,
                        ImU32 border);
  float column_x(std::size_t node) const;
  float place(TextBlock& block, float center_x, float y) const;
  float lay_out_arrow(const ExplainedStep& step, DiagramRow& row, float y) const;
  DiagramRow lay_out(const ExplainedStep& step, float top) const;
  DiagramRow lay_out_violation(float top) const;
  void draw_lifelines(Surface surface, ImVec2 origin) const;
  void draw_arrow(Surface surface, ImVec2 origin, std::size_t index) const;
  void draw_words(Surface surface, ImVec2 origin, std::size_t index) const;

  const Explanation& explanation_;
  float visible_width_ = 0;  // no text is wider
  float gutter_ = 0;
  float column_width_ = 0;
  float width_ = 0;
  float height_ = 0;
  std::vector<DiagramRow> rows_;
};

}  // namespace netsplit::ui
