// Values over time, with the schedule's faults as bands and compared runs as dashed lines.
#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <string>

#include "ui/analysis/fault_spans.h"
#include "ui/diagrams/views/view_drawing.h"
#include "ui/text/strings.h"
#include "ui/toolkit/cells.h"

namespace netsplit::ui::views {
namespace {

constexpr float plot_height_css = 104;
constexpr float legend_line_css = 17;
constexpr std::size_t plot_series_max = 8;
constexpr double rate_windows = 12;  // a rate is the mean over this fraction of the time axis

struct Point {
  double at_us, value;
};

struct Line {
  std::string label;  // empty for a compared run
  ImU32 color;
  bool dashed;
  std::vector<Point> points;
  bool hidden = false;  // it only widens the axis
};

using Samples = std::span<const PlotHistory::Sample>;

double value_at(Samples samples, double at_us) {
  const auto after = std::partition_point(samples.begin(), samples.end(), [&](const auto& sample) {
    return static_cast<double>(sample.at_us) <= at_us;
  });
  if (after == samples.begin()) return samples.empty() ? 0 : static_cast<double>(after->value);
  const PlotHistory::Sample& sample = *(after - 1);
  return static_cast<double>(sample.value) +
         (at_us - static_cast<double>(sample.at_us)) * static_cast<double>(sample.rate_ppm) / 1e6;
}

std::vector<Point> value_points(Samples samples, double now_us, double value_now) {
  std::vector<Point> points;
  for (const PlotHistory::Sample& sample : samples) {
    const auto at_us = static_cast<double>(sample.at_us);
    if (at_us > now_us) break;
    if (!points.empty()) points.push_back({at_us, value_at(samples, at_us - 0.5)});
    points.push_back({at_us, static_cast<double>(sample.value)});
  }
  if (!points.empty()) points.push_back({now_us, value_at(samples, now_us)});
  points.push_back({now_us, value_now});
  return points;
}

// Averaging several overlapping windows smooths the steps of a counter.
std::vector<Point> rate_points(Samples samples, double now_us, double window_us) {
  constexpr int parts = 8;
  const auto rate_at = [&](double at_us) {
    double sum = 0;
    for (int i = 0; i < parts; ++i) {
      const double end_us = at_us - window_us * i / (2 * parts);
      sum += value_at(samples, end_us) - value_at(samples, end_us - window_us);
    }
    return Point{at_us, sum / parts / window_us * 1e6};
  };
  std::vector<Point> points;
  const double step_us = std::max(window_us / parts, now_us / 400);
  for (int i = 0; i * step_us < now_us; ++i) points.push_back(rate_at(i * step_us));
  points.push_back(rate_at(now_us));
  return points;
}

struct TimeRange {
  double from_us, to_us;
};

// The time line's range, when that shows this run on the real axis.
TimeRange time_range(const Scene& scene) {
  if (scene.is_live()) {
    constexpr Time stage_window_s = 30;  // of playback
    const Time window_us =
        scene.stage.is_simplified
            ? std::min(live_plot_window_us, stage_window_s * scene.scenario.speed_ppm)
            : live_plot_window_us;
    const Time to_us = std::max(scene.timeline->cursor_us(), window_us);
    return {static_cast<double>(to_us - window_us), static_cast<double>(to_us)};
  }
  if (scene.stage.follows_lesson()) return {0, static_cast<double>(lesson_length_us(scene))};
  const TimeView& view = scene.time_view;
  const auto until_us = static_cast<double>(std::max<Time>(scene.session().setup().until_us, 1000));
  const bool follows = !scene.stage.is_simplified && view.axis == Axis::real &&
                       view.end == until_us && view.node_count > 0;
  return follows ? TimeRange{view.from, view.to} : TimeRange{0, until_us};
}

// A lesson's axis may be short, but its rates must be those that the lab shows for the whole run.
double rate_window_us(const Scene& scene) {
  const TimeRange range = time_range(scene);
  const auto until_us = static_cast<double>(std::max<Time>(scene.session().setup().until_us, 1000));
  return (scene.stage.follows_lesson() && !scene.is_live() ? until_us
                                                           : range.to_us - range.from_us) /
         rate_windows;
}

bool shows_rates(const viz::DataView& view) {
  return std::any_of(view.rows.begin(), view.rows.end(),
                     [](const viz::Row& row) { return row.per_second; });
}

std::vector<Line> lines_of(const Subject& subject) {
  const viz::DataView& view = subject.view();
  const TimeRange range = time_range(subject.scene);
  const auto& shown = subject.scene.views.shown().all;
  const auto is_subject = [&](const viz::DataView& one) { return &one == &view; };
  const auto index = static_cast<std::size_t>(std::find_if(shown.begin(), shown.end(), is_subject) -
                                              shown.begin());
  const Time cursor_us = subject.scene.timeline->cursor_us();
  const auto points_of = [&](const RunViews& run, std::size_t plot, std::size_t series,
                             Time until_us) {
    const bool own = &run == &subject.scene.views;
    const viz::Row& row = run.shown().all[plot].rows[series];
    const Samples samples = run.samples(plot, series);
    const auto now_us = static_cast<double>(std::min(until_us, run.plotted_us()));
    const bool exact = own && (row.limit || !run.catching_up());
    if (row.per_second) return rate_points(samples, now_us, rate_window_us(subject.scene));
    const double now = exact ? static_cast<double>(row.cells[0].value_after(subject.elapsed_us()))
                             : value_at(samples, now_us);
    if (row.limit) return std::vector<Point>{{range.from_us, now}, {range.to_us, now}};
    return value_points(samples, now_us, now);
  };
  std::vector<Line> lines;
  for (std::size_t i = 0; i < std::min(view.rows.size(), plot_series_max); ++i) {
    const viz::Row& row = view.rows[i];
    if (row.cells.empty()) continue;
    const std::size_t hue = row.node != nobody ? static_cast<std::size_t>(row.node.value) : i;
    const ImU32 color =
        cells::ink(row.status, row.limit ? palette().muted : cells::node_color(hue));
    Line line{{}, color, row.limit, points_of(subject.scene.views, index, i, cursor_us)};
    line.label = (row.label.empty() ? "" : row.label + ": ") +
                 plot_value_text(view.unit, line.points.back().value, shows_rates(view));
    lines.push_back(std::move(line));
    for (const Overlaid& other : subject.overlaid) {
      const auto& all = other.views->shown().all;
      const auto same = std::find_if(all.begin(), all.end(), [&](const viz::DataView& candidate) {
        return candidate.kind == viz::Kind::plot && candidate.title == view.title;
      });
      if (row.limit || same == all.end() || i >= same->rows.size()) continue;
      if (same->rows[i].label != row.label || same->rows[i].cells.empty()) continue;
      const auto plot = static_cast<std::size_t>(same - all.begin());
      const bool hidden = other.scales_until_us > 0;
      const Time until_us = hidden ? other.scales_until_us : cursor_us;
      lines.push_back({{}, color, true, points_of(*other.views, plot, i, until_us), hidden});
    }
  }
  return lines;
}

// The next round number, for the end of an axis.
double rounded_up(double value) {
  if (value <= 0) return 0;
  const double power = std::pow(10, std::floor(std::log10(value)));
  for (const double factor : {1., 1.5, 2., 3., 4., 5., 6., 8.}) {
    if (value <= factor * power * 1.0001) return factor * power;
  }
  return 10 * power;
}

struct Chart {
  Rect rect;
  TimeRange range;
  double low = 0, high = 0;

  float x(double at_us) const {
    const double part = (at_us - range.from_us) / (range.to_us - range.from_us);
    return rect.x + rect.w * static_cast<float>(std::clamp(part, -1.0, 2.0));
  }
  float y(double value) const {
    return rect.bottom() - rect.h * static_cast<float>((value - low) / (high - low));
  }
};

void draw_fault_bands(const Scene& scene, const Chart& chart, Surface surface) {
  const Time now_us = scene.timeline->cursor_us();
  float covered_x = chart.rect.x;
  float written_x = chart.rect.x;
  for (const FaultSpan& span : scene.views.faults()) {
    if (span.from_us > now_us) break;
    const float left = std::max(covered_x, chart.x(static_cast<double>(span.from_us)));
    const float right =
        std::min(chart.rect.right(), chart.x(static_cast<double>(std::min(span.to_us, now_us))));
    if (right <= left) continue;
    draw::fill(surface, {left, chart.rect.y, right - left, chart.rect.h},
               with_alpha(palette().muted, 0.16f));
    covered_x = right;
    const std::string name = fault_span_label(scene.session(), span);
    const float width = draw::text_width(Type::small, name);
    if (left < written_x || left + width > chart.rect.right() + px(30)) continue;
    draw::text(surface, left, chart.rect.y - px(4), Type::small, palette().muted, name);
    written_x = left + width + px(6);
  }
}

void draw_line(const Line& line, const Chart& chart, Surface surface) {
  std::vector<ImVec2> path;
  for (const Point& point : line.points) {
    const ImVec2 at{chart.x(point.at_us), chart.y(point.value)};
    const bool level = path.size() > 1 && at.y == path.back().y && at.y == path[path.size() - 2].y;
    if (level) path.pop_back();
    if (path.empty() || length(at - path.back()) > 0.5f) path.push_back(at);
  }
  float travelled = 0;
  for (std::size_t i = 1; i < path.size(); ++i) {
    const float step = length(path[i] - path[i - 1]);
    if (line.dashed && step > px(8)) {
      draw::dashed(surface, path[i - 1], path[i], line.color, px(1.4f), px(4), px(4));
    } else if (!line.dashed || std::fmod(travelled, px(8)) < px(4)) {
      draw::line(surface, path[i - 1], path[i], line.color, px(line.dashed ? 1.4f : 2));
    }
    travelled += step;
  }
  if (!line.dashed) surface.disc(path.back(), px(3), line.color);
}

// Each label stands at the height of its line's end, as far as the others leave room.
void draw_line_labels(std::vector<const Line*> lines, const Chart& chart, const Rect& column,
                      Surface surface) {
  std::stable_sort(lines.begin(), lines.end(), [](const Line* a, const Line* b) {
    return a->points.back().value > b->points.back().value;
  });
  const float height = px(legend_line_css - 2);
  float top = column.y;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const float lowest = column.bottom() - static_cast<float>(lines.size() - i) * height;
    top = std::max(top, std::min(chart.y(lines[i]->points.back().value) - height / 2, lowest));
    draw::text_in(surface, {column.x, top, column.w, height}, Type::caption, lines[i]->color,
                  lines[i]->label);
    top += height;
  }
}

// Room for the longest label and a typical value, so that the chart keeps its width.
float line_label_width(const Subject& subject) {
  float widest = 0;
  for (const viz::Row& row : subject.view().rows)
    widest = std::max(widest, draw::text_width(Type::caption, row.label));
  return widest + px(subject.view().unit == MeterUnit::count ? 40 : 60);
}

Size measure_plot(const Subject& subject, float) {
  const auto series = static_cast<float>(std::min(subject.view().rows.size(), plot_series_max));
  float legend = 0;
  for (const Overlaid& other : subject.overlaid)
    legend += other.scales_until_us > 0 ? 0 : px(legend_line_css);
  return {line_label_width(subject) + px(150),
          std::max(px(plot_height_css), series * px(legend_line_css - 2)) + legend};
}

void draw_plot(const Subject& subject, Surface surface, const Rect& whole) {
  const Palette& p = palette();
  const viz::DataView& view = subject.view();
  Rect rect = whole;
  for (const Overlaid& other : subject.overlaid) {
    if (other.scales_until_us > 0) continue;
    rect.h -= px(legend_line_css);
    const float y = rect.bottom() + px(legend_line_css / 2);
    draw::dashed(surface, {rect.x, y}, {rect.x + px(20), y}, p.muted, px(1.4f), px(4), px(4));
    draw::text_in(surface, {rect.x + px(26), rect.bottom(), rect.w - px(26), px(legend_line_css)},
                  Type::caption, p.muted, other.name);
  }
  const std::vector<Line> lines = lines_of(subject);
  Chart chart{{}, time_range(subject.scene)};
  chart.high = static_cast<double>(view.axis_reach);
  std::vector<const Line*> labelled;
  for (const Line& line : lines) {
    if (!line.label.empty()) labelled.push_back(&line);
    for (const Point& point : line.points) {
      chart.low = std::min(chart.low, point.value);
      chart.high = std::max(chart.high, point.value);
    }
  }
  chart.low = -rounded_up(-chart.low);
  chart.high = chart.low == 0 && chart.high == 0 ? 1 : rounded_up(chart.high);
  const auto axis_text = [&](double value) {
    return plot_value_text(view.unit, value, shows_rates(view) && value != 0);
  };
  const float axis = std::max(draw::text_width(Type::small, axis_text(chart.low)),
                              draw::text_width(Type::small, axis_text(chart.high)));
  const float labels = std::min(line_label_width(subject), rect.w * 0.45f);
  const float left = rect.x + axis + px(6);
  chart.rect = {left, rect.y + px(14), rect.right() - labels - px(8) - left, rect.h - px(32)};

  draw_fault_bands(subject.scene, chart, surface);
  for (const double value : std::set{0.0, chart.low, chart.high}) {
    const float y = chart.y(value);
    if (value != 0 && std::abs(y - chart.y(0)) < px(12)) continue;
    draw::line(surface, {chart.rect.x, y}, {chart.rect.right(), y},
               value == 0 ? p.strong_line : with_alpha(p.line, 0.6f), px(1));
    draw::text(surface, left - px(5), y + px(4), Type::small, p.muted, axis_text(value),
               Align::right);
  }
  const double tick_us = tick_step(Axis::real, (chart.range.to_us - chart.range.from_us) / 20);
  const auto time_text = [&](double at_us) { return tick_text(Axis::real, at_us, tick_us); };
  const float baseline = rect.bottom() - px(3);
  draw::text(surface, left, baseline, Type::small, p.muted, time_text(chart.range.from_us));
  draw::text(surface, chart.rect.right(), baseline, Type::small, p.muted,
             time_text(chart.range.to_us), Align::right);
  surface.clip(chart.rect.grown(px(4)));
  for (const Line& line : lines) {
    if (!line.hidden) draw_line(line, chart, surface);
  }
  surface.unclip();
  draw_line_labels(labelled, chart, {rect.right() - labels, rect.y, labels + px(6), rect.h},
                   surface);
}

}  // namespace

const Painter plot_painter{measure_plot, draw_plot};

}  // namespace netsplit::ui::views
