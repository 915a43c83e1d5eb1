// How each kind of data view is laid out and drawn. stage.cpp stacks the results.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "ui/workspace/scene.h"

namespace netsplit::ui::views {

// A run that is compared with the scene's. Its plots are drawn dashed, over the scene's.
struct Overlaid {
  std::string_view name;
  const RunViews* views;
  // If set, the run is not drawn, but the axes reach as far as its values do up to this time.
  Time scales_until_us = 0;
};

struct Subject {
  const Scene& scene;
  const viz::DataView& data;  // a plot must be one of scene.views.shown().all
  std::size_t rows_max;       // more rows are left out
  std::span<const Overlaid> overlaid;

  const viz::DataView& view() const { return data; }
  Time elapsed_us() const;  // since the step at which the view was computed
  std::string text(const viz::Cell& cell) const { return cell_text(cell, elapsed_us()); }
  // The rows that are drawn. Totals and rows with a status are kept first, then the latest.
  std::vector<const viz::Row*> rows() const;
  std::size_t row_count() const;                   // rows().size(), without building the list
  float label_width() const;                       // of the widest label
  Condition condition(const viz::Row& row) const;  // `up` for a row without a node
  // A row's label, with a sign if its node is paused or down.
  void draw_label(Surface surface, const Rect& rect, const viz::Row& row) const;
};

struct Size {
  float width;  // the least at which no text is shortened
  float height;
};

// `width` is what is available; draw gets a rectangle of that width and at least that height.
struct Painter {
  Size (*measure)(const Subject& subject, float width);
  void (*draw)(const Subject& subject, Surface surface, const Rect& rect);
  float stretch_max = 1;     // as a picture, the view may be this many times as high as measured
  bool limits_rows = false;  // it draws only the subject's first `row_count()` rows
};

extern const Painter table_painter, clocks_painter;  // tables.cpp
extern const Painter log_painter, queue_painter;     // sequences.cpp
extern const Painter tree_painter, ring_painter;     // graphs.cpp
extern const Painter plot_painter;                   // plot.cpp
extern const Painter steps_painter;                  // steps.cpp
extern const Painter sets_painter;                   // sets.cpp

inline constexpr float row_height_css = 26;

}  // namespace netsplit::ui::views
