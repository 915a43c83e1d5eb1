#include "cli/maelstrom/plots.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "core/programs/maelstrom/results.h"
#include "core/programs/maelstrom/set_statistics.h"
#include "core/report/picture/picture.h"

namespace netsplit::cli {
namespace {

using maelstrom::ClientOperation;
using maelstrom::Journal;
using picture::Anchor;
using picture::Color;
using picture::Point;

// Points are (seconds, value), by the name of their series.
using Series = std::map<std::string, std::vector<Point>>;

constexpr picture::Box plot_area{70, 44, 660, 300};
constexpr Color plot_ink{0x1f2328}, plot_grid{0xd8dee4};
constexpr std::uint32_t series_colors[] = {0x0072b2, 0xd55e00, 0x009e73, 0xcc79a7,
                                           0xe69f00, 0x56b4e9, 0x555555};

float in_seconds(Time time_us) { return static_cast<float>(time_us) / 1e6f; }
float in_milliseconds(Time time_us) { return std::max(static_cast<float>(time_us) / 1e3f, 0.1f); }

// 1, 2 or 5 times a power of ten, such that about six steps cover the range.
float tick_step(float range) {
  const float power = std::pow(10.f, std::floor(std::log10(range / 6)));
  const float steps = range / power;
  return power * (steps > 40 ? 10.f : steps > 16 ? 5.f : steps > 8 ? 2.f : 1.f);
}

class TimePlot {
 public:
  TimePlot(const Journal& journal, const std::string& title, const Series& series, bool logarithmic)
      : end_s_(std::max(in_seconds(journal.end_us), 0.01f)), logarithmic_(logarithmic) {
    picture_.width = 900;
    picture_.height = 400;
    picture_.ground = {0xffffff};
    picture_.title = title;
    for (const auto& [name, points] : series) {
      for (const Point point : points) top_ = std::max(top_, point.y);
    }
    top_ = logarithmic ? std::pow(10.f, std::ceil(std::log10(top_))) : top_ * 1.1f;
    picture_.text({plot_area.x, 26}, title, picture::Font::strong, 15, plot_ink);
    for (const maelstrom::PlannedFault& fault : journal.plan.faults) {
      const float left = x_of(in_seconds(journal.origin_us + fault.from_us));
      const float right = x_of(in_seconds(journal.origin_us + fault.until_us));
      picture_.box({left, plot_area.y, right - left, plot_area.h}, 0, {.fill = {0x808080, 0.15f}});
    }
    draw_axes(!journal.plan.faults.empty());
  }

  // Each series has a colour and a marker with its own number of corners.
  std::string svg(const Series& series, bool joined) {
    int index = 0;
    for (const auto& [name, points] : series) {
      const Color color{series_colors[static_cast<std::size_t>(index) % std::size(series_colors)]};
      std::vector<Point> line;
      for (const Point point : points) line.push_back({x_of(point.x), y_of(point.y)});
      if (joined) picture_.path(line, {.stroke = color}, false);
      const std::size_t stride = line.size() / 2000 + 1;
      for (std::size_t i = 0; i < line.size(); i += stride) mark(line[i], index, color);
      const Point key{plot_area.right() + 20, plot_area.y + 8 + 18 * static_cast<float>(index)};
      mark(key, index++, color);
      label(key + Point{10, 4}, name, Anchor::start);
    }
    return picture::to_svg(picture_);
  }

 private:
  float x_of(float time_s) const {
    return plot_area.x + plot_area.w * std::min(time_s / end_s_, 1.f);
  }
  float y_of(float value) const {
    const float part = logarithmic_ ? std::log10(value * 10) / std::log10(top_ * 10) : value / top_;
    return plot_area.bottom() - plot_area.h * part;
  }
  void label(Point at, const std::string& words, Anchor anchor) {
    picture_.text(at, words, picture::Font::regular, 12, plot_ink, anchor);
  }
  static std::string number(float value) {
    return maelstrom::ratio_text(std::llround(value * 1000.0), 1000, 3);
  }

  void mark(Point at, int index, Color color) {
    const int corners = 3 + index % 3;
    std::vector<Point> outline;
    for (int i = 0; i < corners; ++i) {
      const float angle = 2 * picture::pi * static_cast<float>(i) / static_cast<float>(corners);
      outline.push_back(at + Point{std::sin(angle), -std::cos(angle)} * 3.5f);
    }
    picture_.path(outline, {.fill = color.faded(0.8f)}, true);
  }

  void draw_axes(bool has_faults) {
    for (int i = 0;; ++i) {
      const auto step = static_cast<float>(i);
      const float value = logarithmic_ ? std::pow(10.f, step - 1) : step * tick_step(top_);
      if (value > top_ * 1.001f) break;
      const float y = y_of(value);
      picture_.line({plot_area.x, y}, {plot_area.right(), y}, {.stroke = plot_grid});
      label({plot_area.x - 8, y + 4}, number(value), Anchor::end);
    }
    for (int i = 0; static_cast<float>(i) * tick_step(end_s_) <= end_s_; ++i) {
      const float time_s = static_cast<float>(i) * tick_step(end_s_);
      label({x_of(time_s), plot_area.bottom() + 18}, number(time_s), Anchor::middle);
    }
    label({plot_area.center().x, plot_area.bottom() + 40},
          has_faults ? "Time (s); faults are shaded" : "Time (s)", Anchor::middle);
  }

  picture::Picture picture_;
  float end_s_;
  float top_ = 1;
  bool logarithmic_;
};

std::string series_name(const ClientOperation& operation) {
  return operation.invocation.function + (operation.outcome == Outcome::ok       ? " ok"
                                          : operation.outcome == Outcome::failed ? " fail"
                                                                                 : " info");
}

constexpr Time plot_buckets = 30;

Time bucket_us(const Journal& journal) { return journal.end_us / plot_buckets + 1; }
float middle_of(const Journal& journal, Time bucket) {
  return in_seconds(bucket * bucket_us(journal) + bucket_us(journal) / 2);
}

}  // namespace

std::string raw_latency_plot(const Journal& journal) {
  Series series;
  for (const ClientOperation& one : journal.operations) {
    if (one.outcome == Outcome::pending) continue;
    series[series_name(one)].push_back(
        {in_seconds(one.invoked_us), in_milliseconds(one.completed_us - one.invoked_us)});
  }
  return TimePlot(journal, "Latency (ms)", series, true).svg(series, false);
}

std::string latency_quantiles_plot(const Journal& journal) {
  std::map<std::pair<std::string, Time>, std::vector<Time>> latencies;
  for (const ClientOperation& one : journal.operations) {
    if (one.outcome == Outcome::pending) continue;
    latencies[{one.invocation.function, one.invoked_us / bucket_us(journal)}].push_back(
        one.completed_us - one.invoked_us);
  }
  Series series;
  for (auto& [key, all] : latencies) {
    std::sort(all.begin(), all.end());
    for (const std::int64_t percent : {50, 95, 100}) {
      series[key.first + " " + maelstrom::ratio_text(percent, 100, 2)].push_back(
          {middle_of(journal, key.second), in_milliseconds(maelstrom::quantile_of(all, percent))});
    }
  }
  return TimePlot(journal, "Latency quantiles (ms)", series, true).svg(series, true);
}

std::string rate_plot(const Journal& journal) {
  Series series;
  for (const ClientOperation& one : journal.operations) {
    if (one.outcome == Outcome::pending) continue;
    std::vector<Point>& points = series[series_name(one)];
    while (std::ssize(points) < plot_buckets)
      points.push_back({middle_of(journal, std::ssize(points)), 0});
    points[static_cast<std::size_t>(one.completed_us / bucket_us(journal))].y +=
        1 / in_seconds(bucket_us(journal));
  }
  return TimePlot(journal, "Operations per second", series, false).svg(series, true);
}

}  // namespace netsplit::cli
