// A path of the timed model, with one concrete time for each step.
#pragma once

#include <vector>

#include "core/search/check/timed/timed_model.h"
#include "core/search/explorer/exploration.h"

namespace netsplit::check {

struct TimerDeadline {
  Time at_us = 0;
  bool is_reached = false;  // otherwise the path cancels the timer or ends first
};

// In `step` and in `before.inbox`, the key of a message or timer is the hash of its content in the
// simulator, which numbers calls and transactions otherwise than the model.
struct ConcreteStep {
  TimedStep step;
  TimedState before;
  TimedState after;
  Time at_us = 0;
  Time target_due_us = never_us;  // if a schedule entry acts on a message in flight: its arrival
  std::vector<Time> extra_latency_us;    // for each of step.sends: beyond the link's minimum
  std::vector<TimerDeadline> deadlines;  // for each of step.timers
};

// Chooses the earliest times that the path allows. Where it can, it also keeps the events of a node
// apart, so that their order does not depend on how the simulator breaks ties.
std::vector<ConcreteStep> concrete_run(const TimedModel& model, const Finding& finding);

}  // namespace netsplit::check
