#include "ui/screens/lab/lab_link.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/names.h"
#include "ui/analysis/frame_budget.h"
#include "ui/diagrams/space_time/drawing.h"
#include "ui/workspace/link_view.h"
#include "ui/workspace/playback.h"

namespace netsplit::ui {
namespace {

// A link holds whole numbers, and the logical axis needs fractions of a Lamport number.
double link_units_of(Axis axis) { return axis == Axis::logical ? 1'000 : 1; }

bool has_default_range(const Scene& scene) {
  const TimeView& time = scene.time_view;
  if (!time.has_range) return true;
  if (time.axis == Axis::logical) return time.fitted;
  if (!scene.is_live()) return time.from < 1 && std::abs(time.to - first_look_us(scene)) < 1;
  const auto cursor_us = static_cast<double>(scene.timeline->cursor_us());
  return std::abs(time.width() - time.live_width) < 1 && cursor_us >= time.from &&
         cursor_us <= time.to;
}

bool has_default_lines(const TimeView& time) {
  return !time.hides_some() && std::is_sorted(time.order.begin(), time.order.end());
}

// The entry lists node numbers, each followed by a comma. Unknown and repeated nodes are skipped.
std::vector<NodeId> linked_lines(std::string_view text, std::int32_t node_count) {
  std::vector<NodeId> lines;
  for (std::size_t comma = text.find(','); comma != text.npos; comma = text.find(',')) {
    const Result<std::int64_t> number = parse_integer(text.substr(0, comma), 0, node_count - 1);
    text.remove_prefix(comma + 1);
    if (!number) continue;
    const NodeId node{static_cast<std::int32_t>(number.value())};
    if (std::find(lines.begin(), lines.end(), node) == lines.end()) lines.push_back(node);
  }
  return lines;
}

}  // namespace

// The end of a run decides its liveness properties, and counts as one more step.
void describe_simulated_part(const Scene& scene, LinkView& view) {
  const Session& head = scene.timeline->head();
  const std::uint64_t steps = head.steps() + (head.ending() == Ending::running ? 0 : 1);
  if (!scene.is_live() && steps > scene.timeline->cursor_step())
    view["simulated"] = std::to_string(steps);
}

bool restore_simulated_part(Scene& scene, LinkView& view) {
  const auto wanted = static_cast<std::uint64_t>(take_number(view, "simulated").value_or(0));
  const std::uint64_t steps = std::min(wanted, compared_steps_max);
  const FrameBudget budget(frame_budget_ms);
  for (std::uint64_t done = 1; scene.timeline->head().steps() < steps; ++done) {
    if (!scene.simulate_ahead(1)) break;
    if (done % 8 != 0 || budget.has_time_after(8)) continue;
    view["simulated"] = std::to_string(steps);
    return false;
  }
  return true;
}

void describe_diagram(const Scene& scene, LinkView& view) {
  const TimeView& time = scene.time_view;
  if (time.axis != Axis::real) view["time_axis"] = enumerator_name_of(time.axis);
  if (scene.shows_heartbeats() == scene.scenario.lesson.empty())
    view["heartbeats"] = scene.shows_heartbeats() ? "on" : "off";
  if (time.node_count != scene.session().node_count()) return;  // it is reset when it is next drawn
  if (time.linked_range || !has_default_range(scene)) {
    const auto [from, to] = time.linked_range.value_or(std::pair(time.from, time.to));
    view["zoom_from"] = std::to_string(std::llround(from * link_units_of(time.axis)));
    view["zoom_to"] = std::to_string(std::llround(to * link_units_of(time.axis)));
  }
  if (has_default_lines(time)) return;
  for (const NodeId node : time.order) view["lines"] += std::to_string(node.value) + ",";
}

void restore_diagram(Scene& scene, LinkView& view) {
  TimeView& time = scene.time_view;
  time.reset(scene.session().node_count());
  time.axis = take_text(view, "time_axis") == "logical" ? Axis::logical : Axis::real;
  scene.heartbeats_shown.reset();
  if (const auto heartbeats = take_text(view, "heartbeats"))
    scene.heartbeats_shown = *heartbeats == "on";
  const std::optional<std::int64_t> from = take_number(view, "zoom_from");
  const std::optional<std::int64_t> to = take_number(view, "zoom_to");
  if (from && to && *from < *to) {
    const double units = link_units_of(time.axis);
    time.linked_range = {static_cast<double>(*from) / units, static_cast<double>(*to) / units};
  }
  std::vector<NodeId> lines = linked_lines(take_text(view, "lines").value_or(""), time.node_count);
  if (!lines.empty()) time.order = std::move(lines);
}

}  // namespace netsplit::ui
