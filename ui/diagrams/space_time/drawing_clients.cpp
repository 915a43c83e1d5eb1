// The clients' view of a run: a bar for each operation at the time when it ended, as high as its
// latency and coloured by its outcome. Operations that would share a place share a bar.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <string>
#include <vector>

#include "ui/diagrams/space_time/drawing.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr float operation_slot_css = 9;

struct OperationBar {
  std::array<std::int64_t, 4> counts{};  // by outcome
  Time longest_us = 0;
};

struct OperationChart {
  std::map<std::int64_t, OperationBar> bars;  // by slot
  std::vector<Time> latencies;                // of the successes in view, in ascending order
  std::int64_t completed = 0;
  Time longest_us = 1;
};

// An operation that its client lost in a crash has no time of completion.
Time abandoned_at_us(const OperationRecord& record, const std::vector<FaultSpan>& faults) {
  for (const FaultSpan& span : faults) {
    if (span.kind == FaultSpan::Kind::crash && span.from_us >= record.invoked_us &&
        std::find(span.nodes.begin(), span.nodes.end(), record.client) != span.nodes.end())
      return span.from_us;
  }
  return record.invoked_us;
}

// A pending operation is drawn at `known_us`, and grows. Only operations that have ended by
// `now_us` are counted.
OperationChart chart_operations(const Scene& scene, Time from_us, Time to_us, Time known_us,
                                Time now_us, Time slot_us) {
  const Session& head = scene.timeline->head();
  OperationChart chart;
  for (const OperationRecord& record : head.history_since(from_us - 3 * (to_us - from_us))) {
    const bool has_ended = record.completed_us <= known_us;
    const bool is_abandoned = record.outcome == Outcome::unknown && record.completed_us == never_us;
    const Time end_us = has_ended      ? record.completed_us
                        : is_abandoned ? abandoned_at_us(record, scene.views.faults())
                                       : known_us;
    if (record.invoked_us > known_us || end_us < from_us || end_us > to_us) continue;
    const Outcome outcome = has_ended || is_abandoned ? record.outcome : Outcome::pending;
    const Time latency_us = end_us - record.invoked_us;
    OperationBar& bar = chart.bars[end_us / slot_us + (outcome == Outcome::pending ? 1 : 0)];
    ++bar.counts[static_cast<std::size_t>(outcome)];
    bar.longest_us = std::max(bar.longest_us, latency_us);
    chart.longest_us = std::max(chart.longest_us, latency_us);
    if (end_us > now_us) continue;
    if (outcome != Outcome::pending) ++chart.completed;
    if (outcome == Outcome::ok) chart.latencies.push_back(latency_us);
  }
  std::sort(chart.latencies.begin(), chart.latencies.end());
  return chart;
}

std::string summary_of_operations(const OperationChart& chart) {
  if (chart.completed == 0) return {};
  const std::int64_t succeeded = std::ssize(chart.latencies);
  Phrase summary = phrase("{} of {} succeeded", {succeeded, chart.completed});
  if (succeeded > 0) {
    const Time median_us = chart.latencies[chart.latencies.size() / 2];
    const Time unit_us = median_us > seconds(1)         ? milliseconds(100)
                         : median_us > milliseconds(10) ? milliseconds(1)
                                                        : 1;
    summary +=
        " · " + phrase("median {}",
                       {format_time_for_people((median_us + unit_us / 2) / unit_us * unit_us)});
  }
  return translated(summary);
}

// From the bottom: successes, unknown outcomes, failures. A sign above the bar repeats the colour.
void draw_operation_bar(Surface surface, const OperationBar& bar, Rect rect, float strength) {
  const Palette& p = palette();
  const auto count = [&](Outcome outcome) { return bar.counts[static_cast<std::size_t>(outcome)]; };
  const std::int64_t ended = count(Outcome::ok) + count(Outcome::failed) + count(Outcome::unknown);
  if (ended == 0) return draw::frame(surface, rect, p.muted, px(1.5f), px(1));
  float bottom = rect.bottom();
  for (const auto& [outcome, color] : {std::pair{Outcome::ok, p.green},
                                       {Outcome::unknown, p.orange},
                                       {Outcome::failed, p.vermilion}}) {
    const float height = rect.h * static_cast<float>(count(outcome)) / static_cast<float>(ended);
    bottom -= height;
    if (height > 0)
      draw::fill(surface, {rect.x, bottom, rect.w, height}, with_alpha(color, strength), px(1.5f));
  }
  if (count(Outcome::ok) == ended) return;
  const bool failed = count(Outcome::failed) > 0;
  draw_icon(surface, failed ? Icon::cross : Icon::question, {rect.center().x, rect.y - px(7)},
            px(9), with_alpha(failed ? p.vermilion : p.orange, strength));
}

}  // namespace

void SpaceTimeDrawing::draw_clients(const Scene& scene) {
  const Palette& p = palette();
  words_end_x_ = plot_.right();
  draw_fault_bands(scene, true);
  const auto known_us = static_cast<Time>(std::max(known_at(scene), cursor_at(scene)));
  const double slot_us = view_->width() * static_cast<double>(px(operation_slot_css) / plot_.w);
  // Rounding keeps the slots in place while the axis scrolls.
  const Time slot =
      std::max<Time>(1, static_cast<Time>(std::pow(2.0, std::round(std::log2(slot_us) * 8) / 8)));
  const OperationChart chart = chart_operations(
      scene, static_cast<Time>(view_->from), static_cast<Time>(view_->to), known_us, now_us_, slot);
  clients_summary_ = summary_of_operations(chart);
  draw::line(surface_, {plot_.x, plot_.bottom()}, {plot_.right(), plot_.bottom()}, p.strong_line,
             px(1));
  if (chart.bars.empty()) {
    const Phrase advice = scene.is_live() || scene.is_recording()
                              ? phrase("No client operations in this period.")
                              : phrase("No client operations yet. Turn Traffic on.");
    return draw::text_in(surface_, plot_, Type::caption, p.muted, translated(advice),
                         Align::center);
  }
  const double top_us = tick_step(Axis::real, static_cast<double>(chart.longest_us));
  const float height = plot_.h - px(26);
  const float top = plot_.bottom() - height;
  draw::line(surface_, {plot_.x, top}, {plot_.right(), top}, with_alpha(p.line, 0.6f), px(1));
  const float label_x = plot_.x - px(8);
  draw::text(surface_, label_x, top + px(4), Type::small, p.muted,
             tick_text(Axis::real, top_us, top_us), Align::right);
  draw::text(surface_, label_x, top + height / 2 + px(6), Type::small, p.muted, t("latency"),
             Align::right);
  surface_.clip(plot_.grown(px(2)));
  for (const auto& [index, bar] : chart.bars) {
    const auto part = static_cast<float>(static_cast<double>(bar.longest_us) / top_us);
    const float bar_height = std::max(px(3), height * part);
    const Rect rect{x_of(static_cast<double>(index * slot)), plot_.bottom() - bar_height,
                    px(operation_slot_css - 2), bar_height};
    draw_operation_bar(surface_, bar, rect, index * slot > now_us_ ? 0.35f : 1);
  }
  surface_.unclip();
}

}  // namespace netsplit::ui
