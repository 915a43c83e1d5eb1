// Finds out when a scenario is busy by itself, and which steps its requests add to that.
#pragma once

#include <set>
#include <vector>

#include "core/search/explorer/search_control.h"
#include "core/sim/activity/activity.h"

namespace netsplit {

// A case ends before this time, which leaves room for the faults and the recovery of its runs.
inline constexpr Time start_time_max_us = check::search_end_max_us / 8;

struct BackgroundActivity {
  // The first rounds of each periodic task or timer, the later rounds that do something new, and
  // each entry of the schedule. A round lists the times of its steps. Rare rounds come first.
  std::vector<std::vector<Time>> rounds_us;
  Time unreached_timer_us = 0;  // the length of a timer that fires only after too many steps
};

// Postpones the requests to these nodes beyond any time that a search reaches.
Setup without_requests_to(Setup setup, const std::set<NodeId>& nodes);

// `initial` is at the beginning of its run, and `setup` replaces its setup.
BackgroundActivity background_activity(const Session& initial, const Setup& setup,
                                       const check::Activity& activity,
                                       const SearchControl& control);

// When the run of `initial` sends each kind of message for the first time, if it has no end.
std::set<Time> new_message_times_us(const Session& initial, const SearchControl& control);

// The times of the first steps that the run of `setup` has, and that of `background` lacks.
std::vector<Time> steps_beyond_us(const Session& initial, const Setup& setup,
                                  const Setup& background, Time end_us,
                                  const SearchControl& control);

// Whether nothing happens without a request, not even after a restart of every node.
bool is_passive(const Session& initial, Setup background, const SearchControl& control);

}  // namespace netsplit
