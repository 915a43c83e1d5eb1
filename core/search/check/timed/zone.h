// A zone is a set of assignments of times to variables, described by an upper bound on the
// difference of each pair: a difference-bound matrix (Dill, "Timing assumptions and verification of
// finite-state concurrent systems", 1989). Times are whole microseconds.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/time.h"
#include "core/search/check/timed/state_bytes.h"

namespace netsplit::check {

using Variable = std::int32_t;
inline constexpr Variable time_zero = 0;  // the start of the run; every zone has it
inline constexpr Variable no_variable = -1;

// a - b <= most_us
struct Difference {
  Variable a;
  Variable b;
  Time most_us;
};

// Most variables are a fixed time after another one. Such variables share an anchor, and only the
// anchors have a matrix.
// Invariant: the zone is not empty, and every bound is tight. never_us stands for no bound.
class Zone {
 public:
  struct Point {
    std::size_t anchor = 0;
    Time offset_us = 0;
  };

  Variable size() const { return static_cast<Variable>(points_.size()); }
  // The greatest possible value of a - b.
  Time bound(Variable a, Variable b) const {
    return sum(anchor_bound(point(a).anchor, point(b).anchor),
               point(a).offset_us - point(b).offset_us);
  }
  Time earliest(Variable a) const { return -bound(time_zero, a); }
  Time latest(Variable a) const { return bound(a, time_zero); }

  // A new variable that lies between base + low_us and base + high_us.
  Variable add(Variable base, Time low_us, Time high_us);
  // Requires a - b <= most_us. Returns false, and changes nothing, if that is impossible.
  bool constrain(Variable a, Variable b, Time most_us);

  // Becomes the zone of time_zero and `kept`, which become the variables 1, 2, and so on. Equal
  // zones then have equal points and anchors, and time_zero has the anchor 0 to itself.
  void project(const Zone& other, std::span<const Variable> kept);
  const Point& point(Variable a) const { return points_[static_cast<std::size_t>(a)]; }
  std::size_t anchors() const { return anchors_; }
  Time anchor_bound(std::size_t a, std::size_t b) const { return bounds_[a * anchors_ + b]; }
  static Time sum(Time a, Time b) { return a == never_us || b == never_us ? never_us : a + b; }

  void write(StateWriter& writer) const;
  void read(StateReader& reader);

  // From now on, every new variable equals time_zero, so any event can be the next one.
  void stop_time() { is_time_stopped_ = true; }

  // From now on, log() collects every constraint that narrows the zone.
  void start_log() { is_logging_ = true; }
  bool is_logging() const { return is_logging_; }
  const std::vector<Difference>& log() const { return log_; }

 private:
  Time implied_bound(std::size_t a, std::size_t b) const;

  std::vector<Point> points_{Point{}};
  std::size_t anchors_ = 1;
  std::vector<Time> bounds_{0};
  bool is_time_stopped_ = false;
  bool is_logging_ = false;
  std::vector<Difference> log_;
};

}  // namespace netsplit::check
