#include "ui/screens/lesson/evidence.h"

#include <algorithm>

#include "core/base/names.h"
#include "core/scenario/meters.h"
#include "ui/screens/lesson/lesson_frame.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/knobs.h"

namespace netsplit::ui {
namespace {

constexpr std::size_t evidence_operations_max = 4;

void add_verdict(const Session& session, const std::string& name, std::vector<Evidence>& lines) {
  for (const PropertyState& state : session.properties()) {
    if (state.name != name) continue;
    const std::string sentence(translated(state.sentence));
    if (state.standing == PropertyStatus::violated)
      lines.push_back({std::string(t("Property violated")), sentence, Tone::bad, true});
    else if (state.standing == PropertyStatus::holds)
      lines.push_back({std::string(t("Property holds")), sentence, Tone::good, true});
    else
      lines.push_back({std::string(t("Undecided")), sentence, Tone::plain, true});
  }
}

void add_operations(const Scene& scene, std::vector<Evidence>& lines) {
  const Session& session = scene.session();
  const std::vector<OperationRecord> history = session.history();
  for (std::size_t i = history.size() - std::min(history.size(), evidence_operations_max);
       i < history.size(); ++i) {
    const OperationRecord& record = history[i];
    std::string outcome = translated_operation(session.describe_answer(record));
    if (record.outcome == Outcome::pending) outcome = t("pending");
    if (record.outcome == Outcome::failed) outcome = t("failed");
    if (record.outcome == Outcome::unknown) outcome = t("unknown");
    if (outcome.empty()) outcome = t("ok");
    if (scene.is_live() && record.completed_us != never_us) {
      const Time took_us = record.completed_us - record.invoked_us;
      outcome = t("{}, after {}", {outcome, short_duration_text(took_us)});
    }
    lines.push_back({session.node_name(record.client) + ": " +
                         translated_operation(session.describe_operation(record)),
                     outcome});
  }
}

// The engine's main meters, and all of the protocol's.
void add_costs(const Timeline& timeline, std::vector<Evidence>& lines) {
  const std::vector<Reading> readings = read_meters(timeline.session(), timeline.trace());
  const std::size_t of_engine = readings.size() - timeline.session().protocol().meters.size();
  for (std::size_t i = 0; i < readings.size(); ++i) {
    const Reading& reading = readings[i];
    const bool main = reading.name == "sent" || reading.name == "bytes" ||
                      reading.name == "nanocents" || reading.name == "latency_max" ||
                      reading.name == "message_delays" || reading.name == "unavailable";
    if (reading.value == 0 || !reading.fault.empty() || (i < of_engine && !main)) continue;
    std::string label = meter_name(reading.name);
    if (i >= of_engine &&
        !timeline.session().meter_by_node(static_cast<std::int64_t>(i - of_engine)).empty())
      label = t("{}, summed over nodes", {label});
    lines.push_back({label, with_decimal_sign(format_reading(reading.unit, reading.value))});
  }
}

void draw_verdict_card(const Evidence& line, Column& column) {
  const Palette& p = palette();
  if (line.tone == Tone::plain)
    return draw_titled_card(column, Icon::question, p.orange, line.label, line.value);
  const bool is_bad = line.tone == Tone::bad;
  draw_titled_card(column, is_bad ? Icon::cross : Icon::check, is_bad ? p.vermilion : p.green,
                   line.label, line.value);
}

bool fits_one_line(const Evidence& line, float width) {
  return draw::text_width(Type::body, line.label) + px(12) +
             draw::text_width(Type::strong, line.value) <=
         width;
}

// The value stands at the right, or below its label when both do not fit on one line.
void draw_value_line(const Evidence& line, Column& column) {
  const Palette& p = palette();
  const float top = column.y();
  column.paragraph(Type::body, p.muted, line.label);
  if (!fits_one_line(line, column.width()))
    return column.paragraph(Type::strong, p.text, line.value);
  draw::text_in(ImGui::GetWindowDrawList(), {column.x(), top, column.width(), column.y() - top},
                Type::strong, p.text, line.value, draw::Align::right);
}

}  // namespace

std::vector<Evidence> evidence_of(const Scene& scene) {
  const LessonStep* step = step_told(scene);
  std::vector<Evidence> lines;
  if (step == nullptr) return lines;
  const Session& session = scene.session();
  for (const Highlight& highlight : step->highlight) {
    if (highlight.kind == Highlight::Kind::property) add_verdict(session, highlight.name, lines);
    if (highlight.kind == Highlight::Kind::field) {
      const std::string name = highlight.name.substr(highlight.name.starts_with("disk.") ? 5 : 0);
      if (const std::optional<Row> field = find_field(session, highlight.node, highlight.name))
        lines.push_back({highlight.node + ": " + field_name(name), field_value(*field)});
    }
    if (highlight.kind != Highlight::Kind::panel) continue;
    if (highlight.name == "clients") add_operations(scene, lines);
    if (highlight.name == "price") add_costs(*scene.timeline, lines);
  }
  return lines;
}

float evidence_height(const std::vector<Evidence>& lines, float width) {
  const float card = px(30);  // a Column's padding above and below, and its gap
  const float inner = width - px(24);
  const auto height_of = [&](Type type, const std::string& text) {
    return draw::paragraph(nullptr, 0, 0, inner, type, 0, text);
  };
  float verdicts = 0;
  float values = 0;
  for (const Evidence& line : lines) {
    if (line.verdict) {
      verdicts += card + face(Type::strong).line + height_of(Type::body, line.value);
    } else {
      values += height_of(Type::body, line.label);
      if (!fits_one_line(line, inner)) values += height_of(Type::strong, line.value);
    }
  }
  return verdicts + (values > 0 ? values + card : 0);
}

void draw_evidence(const std::vector<Evidence>& lines, Column& column) {
  bool has_values = false;
  for (const Evidence& line : lines) {
    if (line.verdict) draw_verdict_card(line, column);
    has_values = has_values || !line.verdict;
  }
  if (!has_values) return;
  column.begin_card();
  for (const Evidence& line : lines) {
    if (!line.verdict) draw_value_line(line, column);
  }
  column.end_card();
}

}  // namespace netsplit::ui
