#include "ui/diagrams/history_chart/picture.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <span>
#include <utility>

#include "core/base/assert.h"
#include "core/history/linearizability/object_names.h"
#include "core/history/linearizability/operation_text.h"
#include "ui/diagrams/history_chart/drawing.h"

namespace netsplit::ui {
namespace {

constexpr float history_margin_css = 24;
constexpr float history_width_min_css = 1'000;
constexpr float history_row_css = 38;
constexpr float history_step_css = 16;  // the least distance between two times
constexpr float history_bar_max_css = 260;

const check::PartRuling& part_to_show(const check::Judgement& judgement) {
  NETSPLIT_ASSERT(!judgement.parts.empty());
  const auto rank = [](const check::PartRuling& part) {
    if (part.ruling == check::Ruling::linearizable) return std::pair(0, part.order.size());
    return std::pair(part.ruling == check::Ruling::unknown ? 1 : 2, std::size_t{0});
  };
  return *std::max_element(judgement.parts.begin(), judgement.parts.end(),
                           [&](const auto& a, const auto& b) { return rank(a) < rank(b); });
}

// The indexes of the part's operations, in the order of their invocations.
std::vector<std::size_t> operations_in(const check::History& history,
                                       const check::PartRuling& part) {
  std::vector<std::size_t> indexes;
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    if (part_of(history, history.operations[i]) == part.key) indexes.push_back(i);
  }
  std::stable_sort(indexes.begin(), indexes.end(), [&](std::size_t a, std::size_t b) {
    return history.operations[a].invoked < history.operations[b].invoked;
  });
  return indexes;
}

// Where the excerpt of `count` operations begins. Most of it leads up to the first violation.
std::size_t excerpt_start(std::span<const std::size_t> indexes, const check::PartRuling& part,
                          std::size_t count) {
  const std::int32_t focus = part.misfits.empty() ? part.stopped_at : part.misfits.front();
  const auto found = std::find(indexes.begin(), indexes.end(), static_cast<std::size_t>(focus));
  const auto at = found == indexes.end() ? 0 : static_cast<std::size_t>(found - indexes.begin());
  return std::min(at - std::min(at, count * 3 / 4), indexes.size() - count);
}

HistoryChart chart_of_operations(const check::History& history, const check::PartRuling& part,
                                 std::span<const std::size_t> indexes,
                                 const std::vector<check::FaultBand>& faults) {
  std::vector<std::int64_t> numbers(history.operations.size());
  for (std::size_t i = 0; i < part.order.size(); ++i)
    numbers[static_cast<std::size_t>(part.order[i])] = static_cast<std::int64_t>(i) + 1;
  std::vector<bool> misfits(history.operations.size());
  for (const std::int32_t i : part.misfits) misfits[static_cast<std::size_t>(i)] = true;
  std::map<std::string, std::int32_t, decltype(&is_listed_before)> lanes(&is_listed_before);
  for (const std::size_t i : indexes)
    lanes[check::client_name(history, history.operations[i].client)];

  HistoryView view;
  view.parts.resize(1);
  for (auto& [name, lane] : lanes) {
    lane = static_cast<std::int32_t>(view.lanes.size());
    view.lanes.push_back(name);
  }
  std::int64_t last = INT64_MIN;
  for (const std::size_t i : indexes) {
    HistoryBar& bar =
        view.bars.emplace_back(history_bar(history, history.operations[i], numbers[i]));
    bar.lane = lanes[check::client_name(history, bar.lane)];
    if (misfits[i]) bar.look = BarLook::misfit;
    last = std::max({last, bar.from, bar.to});
  }
  for (const check::FaultBand& band : faults) {
    if (!view.bars.empty() && band.to >= view.bars.front().from && band.from <= last)
      view.faults.push_back(band);
  }
  HistoryChart chart = chart_of(view);
  for (std::size_t i = 0; i < indexes.size(); ++i) {
    HistoryChart::Bar& bar = chart.bars[i];
    bar.operation = static_cast<std::int64_t>(indexes[i]);
    bar.tooltip = chart.lanes[static_cast<std::size_t>(bar.lane)] + ": " + bar.label;
    if (view.bars[i].line > 0) bar.tooltip += " (line " + std::to_string(view.bars[i].line) + ")";
  }
  return chart;
}

// Turns the axis into pixels, and widens its steps until every label fits into its bar.
void stretch_to_labels(HistoryChart& chart) {
  const auto steps = static_cast<std::size_t>(chart.end);
  std::vector<std::vector<const HistoryChart::Bar*>> ending(steps);
  for (const HistoryChart::Bar& bar : chart.bars)
    ending[bar.open ? steps - 1 : static_cast<std::size_t>(bar.to)].push_back(&bar);
  std::vector<double> xs{0};
  for (std::size_t i = 0; i < steps; ++i) {
    auto step = static_cast<double>(px(history_step_css));
    for (const HistoryChart::Bar* bar : ending[i]) {
      const auto width =
          static_cast<double>(std::min(full_bar_width(*bar), px(history_bar_max_css)));
      const double lacking = xs[std::min(static_cast<std::size_t>(bar->from), i)] + width - xs[i];
      step = std::max(step, lacking / (bar->open ? 1 : bar->to - static_cast<double>(i)));
    }
    xs.push_back(xs[i] + step);
  }
  const auto stretch = [&](double& at) {
    const std::size_t i = std::min(static_cast<std::size_t>(at), steps - 1);
    at = xs[i] + (xs[i + 1] - xs[i]) * (at - static_cast<double>(i));
  };
  for (HistoryChart::Bar& bar : chart.bars) {
    stretch(bar.from);
    stretch(bar.to);
  }
  for (HistoryChart::Band& band : chart.faults) {
    stretch(band.from);
    stretch(band.to);
  }
  for (auto& point : chart.orders.front()) stretch(point.at);
  chart.end = xs.back();
}

std::string verdict_caption(const check::History& history, const check::PartRuling& part,
                            std::size_t left_out) {
  std::string text =
      part.ruling == check::Ruling::linearizable ? "Linearizable" : "Not linearizable";
  if (part.ruling == check::Ruling::unknown) text = "Unknown: the search reached its limit";
  const auto key = static_cast<std::size_t>(part.key);
  if (check::has_keys(history) && key < history.keys.size()) text += ", key " + history.keys[key];
  if (history.object == ObjectKind::set)
    text += ", element " + check::value_name(history, part.key);
  if (left_out > 0) text += "; " + std::to_string(left_out) + " more operations are not shown";
  return text;
}

}  // namespace

picture::Picture history_picture(const check::History& history, const check::Judgement& judgement,
                                 const HistoryPictureOptions& options) {
  const check::PartRuling& part = part_to_show(judgement);
  const std::vector<std::size_t> all = operations_in(history, part);
  const std::size_t count = std::min(all.size(), std::max<std::size_t>(options.operations_max, 1));
  const std::size_t first = excerpt_start(all, part, count);
  HistoryChart chart =
      chart_of_operations(history, part, std::span(all).subspan(first, count), options.faults);
  stack_rows(chart, count);
  stretch_to_labels(chart);

  picture::Picture picture;
  const Surface surface(picture);
  const std::string caption = verdict_caption(history, part, all.size() - count);
  picture.ground = written(palette().ground);
  picture.title = options.title.empty() ? caption : options.title;
  const float margin = px(history_margin_css);
  Rect line{margin, px(14), px(history_width_min_css) - 2 * margin, px(24)};
  draw::text_in(surface, line, Type::title, palette().text, picture.title);
  line.y = line.bottom();
  if (!options.title.empty()) {
    draw::text_in(surface, line, Type::body, palette().text, caption);
    line.y = line.bottom();
  }
  line.y += draw_history_legend(surface, line.min(), chart, true) + px(12);
  if (count < all.size()) {
    const HistoryChart whole = chart_of_operations(history, part, all, options.faults);
    draw_history_overview(surface, line, whole, whole.bars[first].from,
                          whole.bars[first + count - 1].to);
    line.y = line.bottom() + px(10);
  }

  HistoryDrawing drawing;
  drawing.names_width = lane_names_width(chart, px(160));
  drawing.row_height = px(history_row_css);
  drawing.plot = {margin + drawing.names_width, line.y + px(16), static_cast<float>(chart.end),
                  drawing.row_height * static_cast<float>(chart.row_count)};
  drawing.to = chart.end;
  drawing.order_points_max = count;
  drawing.draw(chart, surface);
  picture.width =
      std::ceil(std::max(history_width_min_css, (drawing.plot.right() + margin) / px(1)));
  picture.height = std::ceil((drawing.plot.bottom() + margin) / px(1));
  return picture;
}

}  // namespace netsplit::ui
