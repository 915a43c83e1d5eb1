// What the run has cost so far: the engine's meters and the protocol's.
#include <algorithm>

#include "core/base/names.h"
#include "ui/network/lesson_highlight.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

void take(CostsState& state, const Scene& scene) {
  const Timeline& timeline = *scene.timeline;
  // The last judgement is passed without a step.
  const Session& session = scene.session();
  const std::uint64_t step = session.steps() * 4 + static_cast<std::uint64_t>(session.ending());
  if (state.generation == scene.generation && state.branch == timeline.branch() &&
      state.step == step)
    return;
  state.generation = scene.generation;
  state.branch = timeline.branch();
  state.step = step;
  state.readings = read_meters(scene.session(), timeline.trace());
}

// What is always worth a row; the rest has one when it is not nothing.
bool always_shown(std::string_view name) { return name == "sent" || name == "bytes"; }

}  // namespace

void costs_panel(const Scene& scene, Controls& controls, CostsState& state, Column& column) {
  if (!scene.open()) return;
  take(state, scene);
  const Palette& p = palette();
  panel_heading(scene, column, "price", t().price);
  column.begin_card();
  for (const Reading& reading : state.readings) {
    if (!reading.fault.empty()) {
      column.row(meter_name(reading.name), "?", p.vermilion, Type::mono, 0.56f);
      column.paragraph(Type::caption, p.vermilion, reading.fault);
      continue;
    }
    if (reading.value == 0 && !always_shown(reading.name)) continue;
    const bool bad = reading.name == "lost" || reading.name == "violations" ||
                     reading.name == "unavailable" || reading.name == "operations_failed";
    const Rect r = column.row(meter_name(reading.name),
                              with_decimal_sign(format_reading(reading.unit, reading.value)),
                              bad ? p.vermilion : p.text, Type::mono, 0.56f);
    const Touch touch = touch_area(controls, "price." + std::string(reading.name), r);
    if (touch.hovered) tip(translated(reading.sentence));
  }
  column.end_card();
  column.skip(6);
}

}  // namespace netsplit::ui
