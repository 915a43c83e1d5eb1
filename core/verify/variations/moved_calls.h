// The one rule by which `verify` varies time. Every deadline of a run, such as a timer, a ttl or a
// round of a periodic task, is a place where a call can race. The call is moved so that the
// deadline falls before, between and after its steps.
#pragma once

#include <cstddef>
#include <functional>
#include <set>
#include <vector>

#include "core/verify/variations/background_activity.h"

namespace netsplit {

// The two lengths of time by which calls are placed.
struct RaceScale {
  Time margin_us = 0;  // decides the order of two steps that would otherwise be simultaneous
  Time fault_us = 0;   // the longest fault, with which a call can reach a deadline from far before
};

class MovedCalls {
 public:
  // Returns the setup in which the calls are late by this much.
  using Move = std::function<Setup(Time delay_us)>;

  // Without a delay, the calls take these steps. The first step is the first request.
  MovedCalls(Move move, std::vector<Time> steps_us, RaceScale scale);

  Setup delayed_by(Time delay_us) const { return move_(delay_us); }
  // The setup in which the calls never come.
  const Setup& background() const { return background_; }

  // A call that meets a deadline may run other code, with other steps. This makes the calls just
  // after each deadline, and remembers those steps. `initial` is at the beginning of its run.
  void find_other_paths(const Session& initial, const std::vector<Deadline>& deadlines,
                        const SearchControl& control);

  // The delays that begin the calls once each timer has fired, while a fault can still hold up the
  // call that has set it.
  std::vector<Time> delays_after_us(const std::vector<Deadline>& deadlines) const;
  // Every prefix of the result has the most promising delays of each deadline.
  std::vector<Time> racing_delays_us(const std::vector<Deadline>& deadlines) const;

 private:
  struct CallPath {
    Time from_us = 0;            // when a call was first seen to take it
    std::vector<Time> steps_us;  // as if that call had no delay
  };

  std::vector<Time> racing_delays_us(const Deadline& deadline) const;

  Move move_;
  Setup background_;
  RaceScale scale_;
  std::vector<CallPath> paths_;
};

// The delays that put one of the `moved` steps right after one of the `fixed` steps.
std::set<Time> aligning_delays_us(const std::vector<Time>& fixed_us,
                                  const std::vector<Time>& moved_us, Time margin_us);

// Appends values in an order in which every prefix is spread over the whole range, until `to` is
// full.
void append_spread(const std::set<Time>& values, std::size_t size_max, std::vector<Time>& to);

}  // namespace netsplit
