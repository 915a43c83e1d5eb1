#include "ui/diagrams/history_chart/drawing.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <vector>

#include "core/history/history_phrases.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

using ChartBar = HistoryChart::Bar;

constexpr float bar_narrowest_css = 3;
constexpr float bar_padding_css = 5;
constexpr float bar_sign_css = 15;
constexpr float open_end_css = 240;  // of a bar without a response: this much is hatched
constexpr std::size_t look_count = 8;

float number_badge_width(const ChartBar& bar) {
  return bar.number > 0 ? draw::text_width(Type::small, std::to_string(bar.number)) + px(13) : 0;
}

void draw_history_faults(const HistoryDrawing& at, const HistoryChart& chart, Surface surface) {
  const Palette& p = palette();
  const Rect& plot = at.plot;
  float taken = -1e9f;
  for (const HistoryChart::Band& band : chart.faults) {
    if (band.to < at.from || band.from >= at.to) continue;
    const float from = std::max(plot.x, at.x_of(band.from));
    const float to = std::min(plot.right(), std::max(from + px(3), at.x_of(band.to)));
    const Rect zone{from, plot.y - px(16), to - from, plot.h + px(16)};
    draw::fill(surface, zone, with_alpha(p.pink, 0.13f));
    draw::line(surface, {from, zone.y}, {from, zone.bottom()}, with_alpha(p.pink, 0.7f), px(1));
    const float left = std::max(from + px(4), taken);
    const float width = draw::text_width(Type::small, band.name);
    if (left > to + px(30) || left + width > plot.right()) continue;
    draw::text(surface, left, plot.y - px(5), Type::small, p.pink, band.name);
    taken = left + width + px(8);
  }
}

void draw_history_rows(const HistoryDrawing& at, const HistoryChart& chart, Surface surface) {
  const Palette& p = palette();
  const Rect& plot = at.plot;
  // A shared row is named after the client whose operations are in view.
  std::vector<std::int32_t> lanes(static_cast<std::size_t>(chart.row_count), -1);
  for (const ChartBar& bar : chart.bars) {
    std::int32_t& lane = lanes[static_cast<std::size_t>(bar.row)];
    if (lane < 0 || bar.to < at.from) lane = bar.lane;
    if (bar.from > at.to) break;
  }
  const float left = plot.x - at.names_width;
  surface.clip({left, plot.y, plot.w + at.names_width, plot.h});
  for (std::size_t row = 0; row < lanes.size(); ++row) {
    const float y = plot.y - at.scroll + at.row_height * static_cast<float>(row);
    if (y > plot.bottom() || y + at.row_height < plot.y) continue;
    const float middle = y + at.row_height / 2;
    draw::line(surface, {plot.x, middle}, {plot.right(), middle}, p.line, px(1));
    if (lanes[row] < 0 || (row > 0 && lanes[row] == lanes[row - 1])) continue;
    draw::text_in(
        surface, {left, y, at.names_width - px(6), at.row_height}, Type::caption, p.text,
        translated(check::client_phrase(chart.lanes[static_cast<std::size_t>(lanes[row])])));
  }
  surface.unclip();
}

// `room` is the visible part of the bar.
void draw_bar_contents(const ChartBar& bar, const OperationStyle& style, Rect room,
                       Surface surface) {
  const Palette& p = palette();
  if (style.sign != Icon::none && room.w >= px(13)) {
    draw_icon(surface, style.sign, {room.right() - px(8), room.center().y}, px(9), style.ink);
    room.w -= px(bar_sign_css - bar_padding_css);
  }
  room = {room.x + px(bar_padding_css), room.y, room.w - 2 * px(bar_padding_css), room.h};
  if (room.w < px(14) || bar.label.empty()) return;
  const std::string label = translated_operation(bar.label);
  const float badge = number_badge_width(bar);
  if (badge > 0 && badge + draw::text_width(Type::small, label) <= room.w) {
    const Rect pill{room.x, room.center().y - px(7.5f), badge - px(4), px(15)};
    draw::fill(surface, pill, style.ink, px(7));
    draw::text_in(surface, pill, Type::small, p.ground, std::to_string(bar.number), Align::center);
    room = {room.x + badge, room.y, room.w - badge, room.h};
  }
  draw::text_in(surface, room, Type::small, bar.look == OperationLook::failed ? p.muted : p.text,
                label);
}

void draw_history_bar(const HistoryDrawing& at, const ChartBar& bar, bool hovered,
                      Surface surface) {
  const Palette& p = palette();
  const Rect r = at.rect_of(bar);
  const OperationStyle style = style_of(bar.look);
  const bool misfit = bar.look == OperationLook::misfit;
  const bool happened = bar.look != OperationLook::failed;
  if (bar.underlined) {
    const float y = r.bottom() + px(2);
    draw::line(surface, {r.x, y}, {r.right(), y}, p.vermilion, px(2));
  }
  if (r.w < px(6)) return draw::fill(surface, r, with_alpha(style.ink, misfit ? 1.f : 0.75f));
  const float strength = happened ? 0.26f : 0.1f;
  draw::fill(surface, r, mix(p.ground, style.ink, hovered ? 0.42f : strength), px(4));
  const float left = std::max(r.x, at.plot.x);
  const Rect visible{left, r.y, std::min(r.right(), at.plot.right()) - left, r.h};
  if (bar.open) {
    const float hatched = std::min(visible.w, px(open_end_css));
    draw::hatch_rect(surface, {visible.right() - hatched, r.y, hatched, r.h},
                     with_alpha(style.ink, 0.25f));
    draw::line(surface, {r.x, r.y}, {r.x, r.bottom()}, style.ink, px(1.5f));
  } else {
    draw::frame(surface, r, with_alpha(style.ink, happened ? 0.95f : 0.5f), px(4),
                px(misfit ? 2.5f : 1));
  }
  draw_bar_contents(bar, style, visible, surface);
}

// Of bars that would cover each other only one is drawn. Wrong ones are all drawn, and last.
void draw_history_bars(const HistoryDrawing& at, const HistoryChart& chart, Surface surface) {
  std::vector<float> taken(static_cast<std::size_t>(chart.row_count), -1e9f);
  for (const bool wrong : {false, true}) {
    for (std::int64_t i = 0; i < std::ssize(chart.bars); ++i) {
      const ChartBar& bar = chart.bars[static_cast<std::size_t>(i)];
      if ((bar.look == OperationLook::misfit || bar.underlined) != wrong) continue;
      if (bar.from > at.to) break;
      if (!bar.open && bar.to < at.from) continue;
      const Rect r = at.rect_of(bar);
      if (r.bottom() < at.plot.y || r.y > at.plot.bottom()) continue;
      float& right = taken[static_cast<std::size_t>(bar.row)];
      if (!wrong && !bar.open && r.right() < right + px(1)) continue;
      if (!bar.open) right = r.right();
      surface.begin_group(bar.operation, bar.tooltip);
      draw_history_bar(at, bar, i == at.hovered, surface);
      surface.end_group();
    }
  }
}

void draw_history_marks(const HistoryDrawing& at, const HistoryChart& chart, Surface surface) {
  using Kind = HistoryChart::Mark::Kind;
  const Palette& p = palette();
  for (const HistoryChart::Mark& mark : chart.marks) {
    const Rect r = at.rect_of(chart.bars[mark.bar]);
    const ImVec2 center{std::round(at.x_of(mark.at)), r.center().y};
    if (mark.kind == Kind::retry) {
      draw::line(surface, {center.x, r.y - px(1)}, {center.x, r.bottom() + px(1)}, p.text,
                 px(1.5f));
    } else if (mark.kind == Kind::repeated_effect) {
      surface.ring(center, px(3.25f), p.vermilion, px(1.5f));
    } else {
      surface.disc(center, px(4), p.panel);
      surface.disc(center, px(2.75f), mark.kind == Kind::effect ? p.text : p.vermilion);
    }
  }
}

// The linearization of the chosen operation's part, or else of the first part.
void draw_linearization(const HistoryDrawing& at, const HistoryChart& chart, Surface surface) {
  const std::int32_t part =
      at.chosen >= 0 ? chart.bars[static_cast<std::size_t>(at.chosen)].part : 0;
  if (part < 0 || part >= std::ssize(chart.orders)) return;
  std::vector<ImVec2> points;
  for (const auto& point : chart.orders[static_cast<std::size_t>(part)]) {
    if (point.at < 2 * at.from - at.to || point.at > at.to + 8) continue;
    const Rect r = at.rect_of(chart.bars[point.bar]);
    // Operations that take effect at the same time stand side by side.
    float x = at.x_of(point.at);
    if (!points.empty()) x = std::max(x, points.back().x + px(3));
    points.emplace_back(std::min(x, std::max(r.x, r.right() - px(2))), r.bottom() - px(1));
    if (points.size() > at.order_points_max) return;
  }
  // Drawn segment by segment, because a path that turns back on itself has gaps.
  for (std::size_t i = 1; i < points.size(); ++i)
    draw::line(surface, points[i - 1], points[i], with_alpha(palette().text, 0.3f), px(1));
  for (const ImVec2 point : points) surface.disc(point, px(2.5f), palette().text);
}

void draw_concurrency(Surface surface, const Rect& rect, const HistoryChart& chart) {
  std::vector<std::int32_t> busy(static_cast<std::size_t>(std::max(2.f, rect.w / px(2))) + 1);
  const auto column = [&](double at) {
    return std::min(busy.size() - 2, static_cast<std::size_t>(
                                         at / chart.end * static_cast<double>(busy.size() - 1)));
  };
  for (const ChartBar& bar : chart.bars) {
    if (bar.open) continue;
    ++busy[column(bar.from)];
    --busy[column(bar.to) + 1];
  }
  std::int32_t now = 0;
  std::int32_t most = 1;
  for (std::int32_t& count : busy) {
    now += count;
    count = now;
    most = std::max(most, now);
  }
  for (std::size_t i = 0; i + 1 < busy.size(); ++i) {
    const float h = (rect.h - px(6)) * static_cast<float>(busy[i]) / static_cast<float>(most);
    draw::fill(surface, {rect.x + px(2) * static_cast<float>(i), rect.bottom() - h, px(2), h},
               with_alpha(palette().sky, 0.45f));
  }
}

}  // namespace

OperationStyle style_of(OperationLook look) {
  const Palette& p = palette();
  const std::array<OperationStyle, look_count> styles{
      {{t("consistent"), p.sky, Icon::none},
       {t("anomalous"), p.vermilion, Icon::cross},
       {t("outcome unknown"), p.orange, Icon::question},
       {t("failed, no effect"), p.muted, Icon::none},
       {t("not checked"), p.muted, Icon::none},
       {t("ok"), p.green, Icon::check},
       {t("failed"), p.vermilion, Icon::cross},
       {t("pending"), p.sky, Icon::delay}}};
  return styles[static_cast<std::size_t>(look)];
}

float lane_names_width(const HistoryChart& chart, float most) {
  float widest = px(20);
  for (const std::string& lane : chart.lanes) {
    widest = std::max(widest, draw::text_width(Type::caption, lane));
    if (widest > most) break;
  }
  return std::min(widest, most) + px(8);
}

float full_bar_width(const ChartBar& bar) {
  const float sign = style_of(bar.look).sign != Icon::none ? px(bar_sign_css) : 0;
  return number_badge_width(bar) + draw::text_width(Type::small, translated_operation(bar.label)) +
         sign + 2 * px(bar_padding_css) + px(4);
}

void draw_history_overview(Surface surface, const Rect& rect, const HistoryChart& chart,
                           double from, double to) {
  const Palette& p = palette();
  draw::fill(surface, rect, p.raised, px(5));
  const auto x = [&](double at) { return rect.x + rect.w * static_cast<float>(at / chart.end); };
  for (const HistoryChart::Band& band : chart.faults) {
    draw::fill(surface, {x(band.from), rect.y, std::max(px(1), x(band.to) - x(band.from)), rect.h},
               with_alpha(p.pink, 0.25f));
  }
  draw_concurrency(surface, rect, chart);
  float last = -1e9f;
  for (const ChartBar& bar : chart.bars) {
    if (bar.look != OperationLook::misfit || x(bar.from) - last < px(1)) continue;
    last = x(bar.from);
    draw::fill(surface, {last - px(1), rect.y, px(2.5f), rect.h}, p.vermilion);
    draw::triangle(surface, {last - px(4), rect.y - px(5)}, {last + px(4), rect.y - px(5)},
                   {last, rect.y}, p.vermilion);
  }
  draw::frame(surface, {x(from), rect.y - px(1), std::max(px(4), x(to) - x(from)), rect.h + px(2)},
              p.text, px(4), px(1.5f));
}

float draw_history_legend(Surface surface, ImVec2 at, const HistoryChart& chart, bool in_a_row) {
  std::array<bool, look_count> occurs{};
  for (const ChartBar& bar : chart.bars) occurs[static_cast<std::size_t>(bar.look)] = true;
  const float height = px(20);
  ImVec2 next = at;
  const auto entry = [&](const OperationStyle& style) {
    const auto& [word, ink, sign] = style;
    const float width = draw::text_width(Type::caption, word) + 1;
    draw::card(surface, {next.x, next.y + px(3), px(18), px(14)}, ink,
               mix(palette().ground, ink, 0.3f), px(3));
    draw_icon(surface, sign, {next.x + px(9), next.y + px(10)}, px(9), ink);
    draw::text_in(surface, {next.x + px(24), next.y, width, height}, Type::caption, palette().muted,
                  word);
    next = next + (in_a_row ? ImVec2(width + px(48), 0) : ImVec2(0, height));
  };
  for (std::size_t i = 0; i < occurs.size(); ++i) {
    if (occurs[i]) entry(style_of(static_cast<OperationLook>(i)));
  }
  if (!chart.faults.empty()) entry({t("injected fault"), palette().pink, Icon::none});
  return in_a_row ? height : next.y - at.y;
}

float HistoryDrawing::x_of(double at) const {
  return plot.x + plot.w * static_cast<float>((at - from) / (to - from));
}

Rect HistoryDrawing::rect_of(const ChartBar& bar) const {
  const float left = x_of(bar.from);
  const float right = x_of(bar.open ? now.value_or(to) : bar.to);
  const float h = std::min(row_height - px(6), px(30));
  return {left, plot.y - scroll + static_cast<float>(bar.row) * row_height + (row_height - h) / 2,
          std::max(px(bar_narrowest_css), right - left), h};
}

std::int64_t HistoryDrawing::bar_at(const HistoryChart& chart, ImVec2 point, float reach) const {
  if (!plot.contains(point)) return -1;
  std::int64_t best = -1;
  bool best_is_misfit = false;
  float best_distance = reach;
  for (std::int64_t i = 0; i < std::ssize(chart.bars); ++i) {
    const ChartBar& bar = chart.bars[static_cast<std::size_t>(i)];
    const Rect r = rect_of(bar);
    if (point.y < r.y - px(3) || point.y > r.bottom() + px(3)) continue;
    const float distance = std::max({r.x - point.x, point.x - r.right(), 0.f});
    const bool misfit = bar.look == OperationLook::misfit;
    if (distance > best_distance || (distance == best_distance && best_is_misfit && !misfit))
      continue;
    best = i;
    best_is_misfit = misfit;
    best_distance = distance;
  }
  return best;
}

void HistoryDrawing::draw(const HistoryChart& chart, Surface surface) const {
  draw_history_faults(*this, chart, surface);
  draw_history_rows(*this, chart, surface);
  surface.clip({plot.x - px(4), plot.y, plot.w + px(8), plot.h});
  draw_history_bars(*this, chart, surface);
  if (chosen >= 0) {
    draw::frame(surface, rect_of(chart.bars[static_cast<std::size_t>(chosen)]).grown(px(2)),
                palette().text, px(6), px(2));
  }
  draw_history_marks(*this, chart, surface);
  draw_linearization(*this, chart, surface);
  if (now) {
    const float x = std::round(x_of(*now));
    draw::line(surface, {x, plot.y}, {x, plot.bottom()}, with_alpha(palette().text, 0.55f), px(1));
  }
  surface.unclip();
}

}  // namespace netsplit::ui
