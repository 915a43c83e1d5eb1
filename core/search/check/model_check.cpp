#include "core/search/check/model_check.h"

#include <algorithm>

#include "core/run/faulty_property.h"
#include "core/sim/activity/recovery.h"

namespace netsplit::check {

bool ModelCheck::may_recover(const Session& run, std::size_t property) const {
  const PropertyState& state = run.properties()[property];
  if (state.kind != PropertyKind::finally || state.standing != PropertyStatus::violated)
    return false;
  // A scenario that expects a violation refers to its own end.
  if (std::ranges::contains(options_.expected_violations, state.name) &&
      !std::ranges::contains(options_.hold_in_time, state.name))
    return false;
  const SearchControl control = control_.with_grace_period();
  const std::unique_ptr<Session> continued = run.clone();
  const RunOutcome outcome = judge_run(*continued, property, [&] { return control.should_stop(); });
  return outcome != RunOutcome::violated && handler_error(continued->properties()) == nullptr;
}

}  // namespace netsplit::check
