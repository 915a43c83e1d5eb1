#include "ui/analysis/shown_violation.h"

#include <algorithm>

#include "core/verify/drivers/check_search.h"

namespace netsplit::ui {

bool is_watched(const Scenario& scenario, const PropertyState& property) {
  if (scenario.playground) return is_claimed(scenario, property.name);
  return !scenario.id.empty() || property.kind == PropertyKind::always ||
         expected_of(scenario, property.name) != PropertyStatus::open;
}

std::vector<ShownVerdict> disclosed_violations(const Timeline& timeline, const Withheld& withheld,
                                               VerdictReach reach) {
  const bool is_ahead = reach == VerdictReach::simulated;
  const std::vector<PropertyState>& properties =
      is_ahead ? timeline.head().properties() : timeline.session().properties();
  std::vector<ShownVerdict> violations;
  for (std::size_t i = 0; i < properties.size(); ++i) {
    const PropertyState& state = properties[i];
    if (state.standing != PropertyStatus::violated) continue;
    const bool is_withheld = is_ahead ? withheld.covers_ahead(i, state) : withheld.covers(i, state);
    if (!is_withheld) violations.push_back({i, state});
  }
  return violations;
}

const PropertyState* shown_violation(const Scenario& scenario, const Timeline& timeline,
                                     const Withheld& withheld, ViolationAge age) {
  const auto rank = [&](const PropertyState& state) {
    return std::find_if(scenario.expect.begin(), scenario.expect.end(),
                        [&](const Expectation& one) { return one.property == state.name; });
  };
  const Time oldest_us = timeline.cursor_us() -
                         std::min(timeline.session().setup().until_us / 8, 3 * scenario.speed_ppm);
  const PropertyState* shown = nullptr;
  for (const auto& [index, state] :
       disclosed_violations(timeline, withheld, VerdictReach::cursor)) {
    if (state.kind == PropertyKind::sometimes || !is_watched(scenario, state)) continue;
    if (age == ViolationAge::recent && !judged_at_end(state) && state.first_us < oldest_us)
      continue;
    if (shown == nullptr || rank(state) < rank(*shown)) shown = &state;
  }
  return shown;
}

}  // namespace netsplit::ui
