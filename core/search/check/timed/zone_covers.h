// Subsumption for the timed model. A state covers another one if it has the same nodes and pending
// events, has no fewer faults left, and has a zone that includes the other's. Every run
// from the covered state is then also a run from the covering state, so the search can skip it.
//
// Once the schedule is over, absolute time only limits how long a run lasts, provided that no
// handler reads a clock. A zone then also covers the zones that are the same but later.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/search/check/check.h"
#include "core/search/check/model/intern_table.h"
#include "core/search/check/timed/timed_state.h"

namespace netsplit::check {

// Which bounds on absolute times matter.
enum class AbsoluteTimes : std::uint8_t { both, earliest, none };

// What the comparison needs of a state. Covers are stored back to back in arrays of words.
class ZoneCover {
 public:
  // `group` is the hash of the state without its faults and its zone. Requires: a projected zone.
  static ZoneCover append(std::vector<Time>& words, std::uint64_t group, const Zone& zone,
                          AbsoluteTimes absolute, const InjectedFaults& used,
                          const CheckOptions& options);
  explicit ZoneCover(const Time* words) : words_(words) {}

  std::span<const Time> words() const { return {words_, count(size_word)}; }
  std::uint64_t group() const { return static_cast<std::uint64_t>(words_[group_word]); }
  // A hash of all the rest, which serves as the state's key.
  std::uint64_t state() const { return static_cast<std::uint64_t>(words_[state_word]); }
  // Requires: both are of the same group.
  bool covers(ZoneCover other) const;

 private:
  // The header is followed by each point's anchor and offset, the matrix, and the faults left.
  enum : std::uint8_t { size_word, state_word, group_word, points_word, anchors_word, header_size };
  std::size_t count(std::size_t word) const { return static_cast<std::size_t>(words_[word]); }
  std::size_t anchor(std::size_t point) const { return count(header_size + 2 * point); }
  Time offset_us(std::size_t point) const { return words_[header_size + 2 * point + 1]; }
  const Time* matrix() const { return words_ + header_size + 2 * count(points_word); }
  const Time* faults_left() const { return matrix() + count(anchors_word) * count(anchors_word); }
  Time bound(std::size_t a, std::size_t b) const {
    return Zone::sum(matrix()[anchor(a) * count(anchors_word) + anchor(b)],
                     offset_us(a) - offset_us(b));
  }

  const Time* words_;
};

// Threads may call the const functions, while no thread calls add().
class ZoneCovers {
 public:
  // Comparing larger zones costs more than it saves.
  static constexpr std::size_t anchors_max = 17;

  // The key of a known state that covers the candidate.
  std::optional<std::uint64_t> covering(ZoneCover candidate) const;
  // The key of the state that has covered a state after it was added, or null.
  const std::uint64_t* covered_by(std::uint64_t state) const { return covered_.find(state); }
  void add(std::span<const Time> covers);
  std::int64_t bytes_held() const { return bytes_ + groups_.bytes_held() + covered_.bytes_held(); }

 private:
  void add(ZoneCover cover);

  InternTable<std::vector<Time>> groups_;  // no member covers another member
  InternTable<std::uint64_t> covered_;
  std::int64_t bytes_ = 0;
};

}  // namespace netsplit::check
