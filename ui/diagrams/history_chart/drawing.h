// The one drawing of a history: a row for each client, a bar from each request to its response, a
// dot at each linearization point, and faults as bands. The window draws recorded histories and the
// clients of a run with it, and `netsplit judge --picture` saves it.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "ui/diagrams/history_chart/chart.h"
#include "ui/toolkit/draw.h"
#include "ui/toolkit/icons.h"

namespace netsplit::ui {

struct OperationStyle {
  std::string_view word;
  ImU32 ink;
  Icon sign;
};
OperationStyle style_of(OperationLook look);

// The width of the widest client's name, but at most `most`.
float lane_names_width(const HistoryChart& chart, float most);
// The width at which a bar shows its number, its label and its sign in full.
float full_bar_width(const HistoryChart::Bar& bar);

// The whole chart in a strip: how many operations were in progress, the faults, and the
// non-linearizable operations. The range from `from` to `to` is framed.
void draw_history_overview(Surface surface, const Rect& rect, const HistoryChart& chart,
                           double from, double to);
// A line for each look that occurs, and one for faults. With `in_a_row` they stand side by side.
// Returns the height used.
float draw_history_legend(Surface surface, ImVec2 at, const HistoryChart& chart, bool in_a_row);

// The caller fills in the members. The names of faults stand just above `plot`.
struct HistoryDrawing {
  Rect plot;
  float names_width = 0;  // to the left of `plot`
  float row_height = 0;
  float scroll = 0;           // of the rows, in pixels
  double from = 0, to = 1;    // the part of the axis that `plot` shows
  std::optional<double> now;  // a cursor; open bars end there, and otherwise at the right edge
  std::int64_t chosen = -1;   // bars
  std::int64_t hovered = -1;
  std::size_t order_points_max = 160;  // with more in view, the linearization is not drawn

  void draw(const HistoryChart& chart, Surface surface) const;
  float x_of(double at) const;
  Rect rect_of(const HistoryChart::Bar& bar) const;
  // The bar at a point, or -1. A non-linearizable operation lies above the others.
  std::int64_t bar_at(const HistoryChart& chart, ImVec2 point, float reach) const;
};

}  // namespace netsplit::ui
