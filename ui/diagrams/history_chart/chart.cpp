#include "ui/diagrams/history_chart/chart.h"

#include <algorithm>
#include <limits>
#include <numeric>
#include <utility>

namespace netsplit::ui {
namespace {

// With more clients than this, those that end before others begin share a row.
constexpr std::size_t own_rows_max = 24;
// Offsets within one step of the axis.
constexpr double fault_offset = -0.15;
constexpr double linearization_offset = 0.25;
constexpr double response_offset = 0.7;
constexpr double chart_length_min = 4;

// An operation takes effect as soon as it has begun and all before it in the order have. The order
// respects real time, so that point lies before its response.
void find_linearization_points(HistoryChart& chart, std::size_t parts) {
  chart.orders.assign(parts, {});
  for (std::size_t i = 0; i < chart.bars.size(); ++i) {
    const auto part = static_cast<std::size_t>(chart.bars[i].part);
    if (chart.bars[i].number > 0 && part < parts) chart.orders[part].push_back({i, 0});
  }
  for (auto& order : chart.orders) {
    std::sort(order.begin(), order.end(), [&](const auto& a, const auto& b) {
      return chart.bars[a.bar].number < chart.bars[b.bar].number;
    });
    double last = 0;
    for (auto& point : order)
      last = point.at = std::max(last, chart.bars[point.bar].from + linearization_offset);
  }
}

// Jepsen gives a client that crashed another number, so a long test has hundreds of clients.
void share_rows(HistoryChart& chart) {
  struct Life {
    double from = std::numeric_limits<double>::infinity();
    double to = -1;
  };
  std::vector<Life> lives(chart.lanes.size());
  for (const HistoryChart::Bar& bar : chart.bars) {
    Life& life = lives[static_cast<std::size_t>(bar.lane)];
    life = {std::min(life.from, bar.from), std::max(life.to, bar.to)};
  }
  const bool shared = lives.size() > own_rows_max;
  std::vector<std::size_t> order(lives.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  if (!shared) {
    std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
      return is_listed_before(chart.lanes[a], chart.lanes[b]);
    });
  }
  std::vector<std::int32_t> rows(lives.size());
  std::vector<double> busy_until;
  for (const std::size_t i : order) {
    auto free = std::find_if(busy_until.begin(), busy_until.end(),
                             [&](double until) { return shared && until < lives[i].from; });
    if (free == busy_until.end()) free = busy_until.insert(free, -1);
    *free = lives[i].to;
    rows[i] = static_cast<std::int32_t>(free - busy_until.begin());
  }
  for (HistoryChart::Bar& bar : chart.bars) bar.row = rows[static_cast<std::size_t>(bar.lane)];
  chart.row_count = static_cast<std::int32_t>(busy_until.size());
}

}  // namespace

HistoryChart chart_of(const HistoryView& view) {
  std::vector<std::int64_t> times;
  for (const HistoryBar& bar : view.bars) {
    times.push_back(bar.from);
    if (bar.to >= 0) times.push_back(bar.to);
  }
  std::sort(times.begin(), times.end());
  times.erase(std::unique(times.begin(), times.end()), times.end());
  const auto place = [&](std::int64_t time) {
    return static_cast<double>(std::lower_bound(times.begin(), times.end(), time) - times.begin());
  };
  HistoryChart chart;
  chart.lanes = view.lanes;
  chart.end = std::max(chart_length_min, static_cast<double>(times.size()));
  chart.bars.reserve(view.bars.size());
  for (const HistoryBar& given : view.bars) {
    HistoryChart::Bar& bar = chart.bars.emplace_back();
    bar.lane = given.lane;
    bar.part = given.part;
    bar.open = given.to < 0;
    bar.from = place(given.from);
    bar.to = bar.open ? bar.from : place(given.to) + response_offset;
    bar.look = look_of(given.look);
    bar.number = given.number;
    bar.label = given.label;
    chart.lanes.resize(std::max(chart.lanes.size(), static_cast<std::size_t>(bar.lane) + 1));
  }
  for (const check::FaultBand& band : view.faults)
    chart.faults.push_back(
        {band.what, std::max(0.0, place(band.from) + fault_offset), place(band.to)});
  find_linearization_points(chart, view.parts.size());
  share_rows(chart);
  return chart;
}

void stack_rows(HistoryChart& chart, std::size_t rows_per_lane_max) {
  std::vector<std::vector<double>> busy_until(chart.lanes.size());  // by lane and row
  for (HistoryChart::Bar& bar : chart.bars) {
    std::vector<double>& rows = busy_until[static_cast<std::size_t>(bar.lane)];
    std::size_t row = 0;
    while (row < rows.size() && row + 1 < rows_per_lane_max && rows[row] > bar.from) ++row;
    if (row == rows.size()) rows.emplace_back();
    rows[row] = bar.open ? std::numeric_limits<double>::infinity() : bar.to;
    bar.row = static_cast<std::int32_t>(row);
  }
  std::vector<std::int32_t> first_rows;
  chart.row_count = 0;
  for (const std::vector<double>& rows : busy_until) {
    first_rows.push_back(chart.row_count);
    chart.row_count += static_cast<std::int32_t>(rows.size());
  }
  for (HistoryChart::Bar& bar : chart.bars)
    bar.row += first_rows[static_cast<std::size_t>(bar.lane)];
}

bool is_listed_before(std::string_view a, std::string_view b) {
  return std::pair(a.size(), a) < std::pair(b.size(), b);
}

}  // namespace netsplit::ui
