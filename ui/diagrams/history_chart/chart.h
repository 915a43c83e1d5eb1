// A history of operations, laid out in rows along an axis and ready to be drawn (drawing.h). A
// recorded history, its saved picture and the clients of a run all become a chart.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/jobs/history_job.h"

namespace netsplit::ui {

// The first five are those of BarLook. The others are what a client of a run has been told.
enum class OperationLook : std::uint8_t {
  ordered,
  misfit,
  unknown,
  failed,
  not_reached,
  acknowledged,
  refused,
  pending
};
inline OperationLook look_of(BarLook look) { return static_cast<OperationLook>(look); }

struct HistoryChart {
  struct Bar {
    std::int32_t lane = 0;
    std::int32_t row = 0;
    std::int32_t part = 0;
    double from = 0;
    double to = 0;      // equals `from` while it is open
    bool open = false;  // it has no response
    OperationLook look{};
    bool underlined = false;  // a violated property names it
    std::int64_t number = 0;  // in the linearization of its part, from 1; 0: not in it
    std::string label;
    std::int64_t operation = 0;  // with the tooltip, identifies the bar in a saved picture
    std::string tooltip;
  };
  // Something that happened to an operation, drawn on its bar's row.
  struct Mark {
    enum class Kind : std::uint8_t { retry, effect, wrong_effect, repeated_effect };
    Kind kind{};
    std::size_t bar = 0;
    double at = 0;
  };
  struct Band {
    std::string name;
    double from = 0;
    double to = 0;
  };
  struct LinearizationPoint {
    std::size_t bar = 0;
    double at = 0;
  };

  std::vector<std::string> lanes;  // the clients' names
  std::vector<Bar> bars;           // by `from`
  std::vector<Mark> marks;
  std::vector<Band> faults;
  std::vector<std::vector<LinearizationPoint>> orders;  // of each part
  std::int32_t row_count = 0;
  double end = 0;  // of the axis, which begins at 0
};

// The axis counts the distinct times of the history, because files may count lines or nanoseconds.
// With many clients, those whose lives do not overlap share a row.
HistoryChart chart_of(const HistoryView& view);

// Gives each lane rows of its own, in the order of the lanes. Overlapping operations of one client
// get up to `rows_per_lane_max` rows.
void stack_rows(HistoryChart& chart, std::size_t rows_per_lane_max);

// The order of clients' names: "process 2" comes before "process 10".
bool is_listed_before(std::string_view a, std::string_view b);

}  // namespace netsplit::ui
