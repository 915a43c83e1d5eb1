// Turns a finding of the timed check into a run of the simulator.
#pragma once

#include "core/search/check/check.h"
#include "core/search/check/timed/timed_model.h"

namespace netsplit::check {

// Sets the property's path and witness. The path is an ordinary timed run whose links have their
// minimum latency, and whose schedule delays single messages and sets the durations of timers. At
// instants at which the finding depends on a choose() or on the order of simultaneous events, the
// schedule also lists each handler call.
//
// Returns false if that run does not confirm the finding, for example because the property reads
// values that the model does not track.
bool add_timed_path(const TimedModel& model, const Setup& scenario, const Finding& finding,
                    CheckedProperty& property);

}  // namespace netsplit::check
