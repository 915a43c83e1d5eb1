// The last steps of a script's run, from which its views compute logical timestamps.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "core/run/trace/trace.h"
#include "core/script/engine/script_world.h"
#include "core/script/surroundings.h"

namespace netsplit::script {

class StepLog {
 public:
  // Call after each step. `first_event` is the number of events before that step.
  void add(const ScriptWorld& world, EventIndex first_event);
  // The steps whose events the trace still holds, oldest first. Plots are sampled without a trace;
  // each step then names its first event.
  std::vector<RecentStep> steps(const Trace* trace) const;
  std::int64_t bytes_held() const { return static_cast<std::int64_t>(bytes_); }

 private:
  void drop_oldest();

  // Here `event` is the first event of the step. Snapshots of a run share the entries.
  std::vector<std::shared_ptr<const RecentStep>> entries_;
  std::size_t bytes_ = 0;
};

}  // namespace netsplit::script
