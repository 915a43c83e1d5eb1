#include "core/search/check/timed/zone_covers.h"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

namespace netsplit::check {
namespace {

constexpr std::size_t group_size_max = 256;  // older members are forgotten

// A kind's own limit matters only if it is lower than the limit on all kinds together.
void append_faults_left(std::vector<Time>& words, const InjectedFaults& used,
                        const CheckOptions& options) {
  const std::uint32_t in_total = options.faults_in_total - used.total();
  words.push_back(in_total);
  for (const auto& [count, limit] : {std::pair{used.drops, options.faults.drops},
                                     {used.duplicates, options.faults.duplicates},
                                     {used.crashes, options.faults.crashes},
                                     {used.delays, options.timed->delays},
                                     {used.pauses, options.timed->pauses},
                                     {used.clock_steps, options.timed->clock_steps}}) {
    if (limit > 0 && limit < options.faults_in_total)
      words.push_back(std::min(limit - count, in_total));
  }
}

}  // namespace

ZoneCover ZoneCover::append(std::vector<Time>& words, std::uint64_t group, const Zone& zone,
                            AbsoluteTimes absolute, const InjectedFaults& used,
                            const CheckOptions& options) {
  const std::size_t first = words.size();
  words.insert(words.end(),
               {0, 0, static_cast<Time>(group), zone.size(), static_cast<Time>(zone.anchors())});
  for (Variable a = 0; a < zone.size(); ++a) {
    words.push_back(static_cast<Time>(zone.point(a).anchor));
    words.push_back(zone.point(a).offset_us);
  }
  for (std::size_t a = 0; a < zone.anchors(); ++a) {
    for (std::size_t b = 0; b < zone.anchors(); ++b) {
      const bool is_ignored = (a == 0 && absolute == AbsoluteTimes::none) ||
                              (b == 0 && absolute != AbsoluteTimes::both);
      words.push_back(is_ignored ? never_us : zone.anchor_bound(a, b));
    }
  }
  append_faults_left(words, used, options);
  Hasher hasher;
  for (std::size_t i = first; i < words.size(); ++i)
    hasher.integer(static_cast<std::uint64_t>(words[i]));
  words[first + size_word] = static_cast<Time>(words.size() - first);
  words[first + state_word] = static_cast<Time>(hasher.digest());
  return ZoneCover(&words[first]);
}

// The other zone must tie the same variables together, and respect the bounds between the anchors.
bool ZoneCover::covers(ZoneCover other) const {
  if (count(anchors_word) < other.count(anchors_word)) return false;
  std::array<std::size_t, ZoneCovers::anchors_max> firsts;  // the first point of each anchor
  firsts[0] = 0;
  std::size_t anchors = 1;
  for (std::size_t a = 1; a < count(points_word); ++a) {
    if (anchor(a) < anchors) {
      const std::size_t first = firsts[anchor(a)];
      if (other.anchor(a) != other.anchor(first) ||
          other.offset_us(a) - other.offset_us(first) != offset_us(a))
        return false;
      continue;
    }
    for (const std::size_t b : std::span(firsts).first(anchors)) {
      if (bound(a, b) < other.bound(a, b) || bound(b, a) < other.bound(b, a)) return false;
    }
    firsts[anchors++] = a;
  }
  return std::equal(faults_left(), words_ + count(size_word), other.faults_left(),
                    std::greater_equal<>());
}

std::optional<std::uint64_t> ZoneCovers::covering(ZoneCover candidate) const {
  const std::vector<Time>* group = groups_.find(candidate.group());
  for (std::size_t at = 0; group != nullptr && at < group->size();) {
    const ZoneCover known(&(*group)[at]);
    if (known.covers(candidate)) return known.state();
    at += known.words().size();
  }
  return std::nullopt;
}

void ZoneCovers::add(std::span<const Time> covers) {
  for (std::size_t at = 0; at < covers.size(); at += ZoneCover(&covers[at]).words().size())
    add(ZoneCover(&covers[at]));
}

void ZoneCovers::add(ZoneCover cover) {
  if (covered_by(cover.state()) != nullptr) return;
  std::vector<Time>* found = groups_.find(cover.group());
  std::vector<Time>& group = found != nullptr ? *found : groups_.add(cover.group(), {});
  std::size_t members = 0;
  for (auto at = group.begin(); at != group.end();) {
    const ZoneCover known(&*at);
    if (known.covers(cover)) {
      if (known.state() != cover.state()) covered_.add(cover.state(), known.state());
      return;
    }
    const auto next = at + std::ssize(known.words());
    if (cover.covers(known)) {
      covered_.add(known.state(), cover.state());
      at = group.erase(at, next);
    } else {
      at = next;
      ++members;
    }
  }
  if (members == group_size_max)
    group.erase(group.begin(), group.begin() + std::ssize(ZoneCover(group.data()).words()));
  const std::size_t capacity = group.capacity();
  group.insert(group.end(), cover.words().begin(), cover.words().end());
  bytes_ += static_cast<std::int64_t>((group.capacity() - capacity) * sizeof(Time));
}

}  // namespace netsplit::check
