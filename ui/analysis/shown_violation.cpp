#include "ui/analysis/shown_violation.h"

#include <algorithm>

#include "core/search/check_search.h"

namespace netsplit::ui {

bool is_watched(const Scenario& scenario, const PropertyState& property) {
  if (scenario.playground) return is_claimed(scenario, property.name);
  return !scenario.id.empty() || property.kind == PropertyKind::always ||
         expected_of(scenario, property.name) != PropertyStatus::open;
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
  const std::vector<PropertyState>& properties = timeline.session().properties();
  for (std::size_t i = 0; i < properties.size(); ++i) {
    const PropertyState& state = properties[i];
    if (state.standing != PropertyStatus::violated || state.kind == PropertyKind::sometimes ||
        withheld.covers(i, state) || !is_watched(scenario, state))
      continue;
    if (age == ViolationAge::recent && !judged_at_end(state) && state.first_us < oldest_us)
      continue;
    if (shown == nullptr || rank(state) < rank(*shown)) shown = &state;
  }
  return shown;
}

}  // namespace netsplit::ui
