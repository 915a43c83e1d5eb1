#include "core/check/timed/zone_covers.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace netsplit::check {
namespace {

constexpr std::size_t group_size_max = 64;  // older members are forgotten

bool covers(const ZoneCover& a, const ZoneCover& b) {
  const InjectedFaults& used = a.faults;
  const InjectedFaults& other = b.faults;
  return used.drops <= other.drops && used.duplicates <= other.duplicates &&
         used.delays <= other.delays && used.crashes <= other.crashes &&
         used.pauses <= other.pauses && used.clock_steps <= other.clock_steps &&
         std::equal(a.bounds.begin(), a.bounds.end(), b.bounds.begin(), b.bounds.end(),
                    std::greater_equal<>());
}

std::int64_t bytes_of_cover(const ZoneCover& cover) {
  return static_cast<std::int64_t>(sizeof(ZoneCover) + cover.bounds.size() * sizeof(Time));
}

}  // namespace

void ZoneCover::set_bounds(const Zone& zone, std::span<const Variable> kept, bool ignores_shift) {
  bounds.clear();
  for (const Variable a : kept) {
    bounds.push_back(zone.bound(time_zero, a));
    if (!ignores_shift) bounds.push_back(zone.latest(a));
    for (const Variable b : kept) {
      if (a != b) bounds.push_back(zone.bound(a, b));
    }
  }
}

std::optional<std::uint64_t> ZoneCovers::covering(const ZoneCover& candidate) const {
  const std::uint32_t* number = numbers_.find(candidate.group);
  if (number == nullptr) return std::nullopt;
  for (const ZoneCover& known : groups_[*number]) {
    if (covers(known, candidate)) return known.state;
  }
  return std::nullopt;
}

void ZoneCovers::add(ZoneCover cover) {
  if (const std::optional<std::uint64_t> other = covering(cover)) {
    if (*other != cover.state && !is_covered(cover.state)) covered_.add(cover.state, true);
    return;
  }
  const std::uint32_t* number = numbers_.find(cover.group);
  if (number == nullptr) {
    number = &numbers_.add(cover.group, static_cast<std::uint32_t>(groups_.size()));
    groups_.emplace_back();
  }
  std::vector<ZoneCover>& group = groups_[*number];
  std::erase_if(group, [&](const ZoneCover& known) {
    if (!covers(cover, known)) return false;
    covered_.add(known.state, true);
    bytes_ -= bytes_of_cover(known);
    return true;
  });
  if (group.size() == group_size_max) {
    bytes_ -= bytes_of_cover(group.front());
    group.erase(group.begin());
  }
  bytes_ += bytes_of_cover(cover);
  group.push_back(std::move(cover));
}

}  // namespace netsplit::check
