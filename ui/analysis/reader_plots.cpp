#include "ui/analysis/reader_plots.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "core/scenario/lessons/lesson.h"
#include "core/scenario/meters.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

// Larger numbers are hashes or stand for "never"; they would flatten the rest of the line.
constexpr std::int64_t plotted_value_max = std::int64_t{1} << 53;

struct Measured {
  std::int64_t value = 0;
  MeterUnit unit{};
};

// A field that is absent for now, such as an entry of a map, counts as 0.
Measured measure_field(const Session& session, const PlottedValue& plotted) {
  const std::optional<Row> field = find_field(session, plotted.node, plotted.name);
  const bool is_time = plotted.name.ends_with("_us") || (field && field->hint == Hint::time);
  const bool known = field && is_plottable(*field) && field->number >= -plotted_value_max &&
                     field->number <= plotted_value_max;
  return {known ? field->number : 0, is_time ? MeterUnit::time_us : MeterUnit::count};
}

std::optional<Measured> measure_meter(std::span<const Reading> readings, std::string_view name) {
  for (const Reading& reading : readings) {
    if (reading.name == name) return Measured{reading.value, reading.unit};
  }
  return std::nullopt;
}

}  // namespace

std::string PlottedValue::title() const {
  if (node.empty()) return meter_name(name);
  std::string_view path = name;
  if (path.starts_with("disk.")) path.remove_prefix(path.find('.') + 1);
  std::string text = field_name(path);
  if (text.ends_with(" us")) text.resize(text.rfind(' '));  // the axis has the unit
  return text;
}

bool is_plottable(const Row& field) {
  const Hint hint = field.hint;
  return hint == Hint::number || hint == Hint::time || hint == Hint::token || hint == Hint::epoch ||
         hint == Hint::log_index || hint == Hint::list;
}

Result<PlottedValue> parse_plotted_value(const Session& session, std::string_view text) {
  const std::size_t comma = text.find(',');
  if (comma == std::string_view::npos) {
    const std::vector<std::string> meters = meter_names(session);
    if (std::find(meters.begin(), meters.end(), text) == meters.end())
      return Error{phrase("This run has no meter \"{}\".", {text.substr(0, 60)})};
    return PlottedValue{{}, std::string(text)};
  }
  PlottedValue value{std::string(text.substr(0, comma)), std::string(text.substr(comma + 1))};
  const std::optional<Row> field = find_field(session, value.node, value.name);
  if (!field || !is_plottable(*field))
    return Error{phrase("There is no numeric field \"{}\" at \"{}\".",
                        {value.name.substr(0, 60), value.node.substr(0, 60)})};
  return value;
}

void add_reader_plots(const Session& session, const Trace& trace,
                      std::span<const PlottedValue> values, viz::Views& views) {
  std::vector<Reading> readings;
  for (const PlottedValue& value : values) {
    const bool is_meter = value.node.empty();
    const NodeId node = is_meter ? nobody : session.find_node(value.node);
    if (!is_meter && node == nobody) continue;
    if (is_meter && readings.empty()) readings = read_meters(session, trace);
    const std::optional<Measured> now =
        is_meter ? measure_meter(readings, value.name) : measure_field(session, value);
    if (!now) continue;
    const std::string key = value.plot_key();
    const auto shared = std::find_if(views.all.begin(), views.all.end(),
                                     [&](const viz::DataView& view) { return view.title == key; });
    viz::DataView& plot = shared != views.all.end() ? *shared : views.all.emplace_front();
    plot.kind = viz::Kind::plot;
    plot.title = key;
    plot.unit = now->unit;
    plot.series(value.node, now->value).node = node;
  }
}

}  // namespace netsplit::ui
