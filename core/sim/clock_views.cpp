#include "core/sim/clock_views.h"

#include <algorithm>

namespace netsplit {
namespace {

constexpr std::int32_t clocks_shown_max = 8;

bool has_imperfect_clocks(const Setup& setup) {
  const auto starts_imperfect = [](const NodeGroup& group) {
    return group.clock.drift_ppm != 0 || group.clock.offset_us != 0 || group.clock.ntp;
  };
  const auto changes_clock = [](const Input& input) {
    return input.action == Action::clock_step || input.action == Action::clock_drift ||
           input.action == Action::clock_ntp;
  };
  return std::any_of(setup.nodes.begin(), setup.nodes.end(), starts_imperfect) ||
         std::any_of(setup.script.begin(), setup.script.end(), changes_clock);
}

}  // namespace

void add_clock_views(const Setup& setup, const WorldBase& world, viz::Views& views) {
  const std::int32_t count = world.topology().node_count();
  const bool wants_clocks = views.wants("wall_clocks");
  // Beside a protocol's own views there is room for the plot only if the scenario asks for it.
  const bool wants_offsets =
      views.wants("clock_offsets") && (views.all.empty() || !views.chosen.empty());
  if (count > clocks_shown_max || !has_imperfect_clocks(setup)) return;
  const auto offset_of = [&](NodeId id) {
    return viz::offset(world.wall(id) - world.now_us(), world.wall_drift_ppm(id));
  };
  if (wants_clocks) {
    viz::DataView& clocks = views.add(viz::Kind::clocks, "Wall clocks");
    for (NodeId id{0}; id.value < count; ++id.value) {
      const viz::Cell time =
          viz::clock(world.wall(id), viz::real_time_ppm + world.wall_drift_ppm(id));
      clocks.row(id, {time, offset_of(id)}).note = world.clock_spec(id).ntp ? "NTP" : "";
    }
  }
  if (wants_offsets) {
    viz::DataView& plot = views.plot("Offset from true time", MeterUnit::time_us);
    for (NodeId id{0}; id.value < count; ++id.value) plot.row(id, {offset_of(id)});
  }
}

}  // namespace netsplit
