// The timed model knows only the templates of messages and timers. This runs the handlers of a path
// again on whole node states, as the simulator does, to find their contents.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <tuple>
#include <vector>

#include "core/search/check/counterexample/timed_run.h"

namespace netsplit::check {

class SimulatorValues {
 public:
  explicit SimulatorValues(const TimedModel& model);

  // Links the step's event to the step that created it. Call this for all steps, in the path's
  // order.
  void trace(ConcreteStep& one);
  // Then call this for all steps, in the order of their times.
  void fill_in(ConcreteStep& one);

 private:
  using EventKey = std::tuple<NodeId, NodeId, std::uint64_t, std::uint64_t, std::uint64_t>;
  struct Value {
    Content content;
    std::uint64_t hash = 0;
  };
  ErasedEffects run_handler(const ConcreteStep& one);
  Value& value_of(const NamedValue& traced) {
    return values_[static_cast<std::size_t>(traced.key)];
  }

  const TimedModel& model_;
  std::vector<std::shared_ptr<void>> states_;
  std::vector<std::uint32_t> operations_;
  std::map<EventKey, std::uint64_t> latest_;  // an index into values_
  std::vector<Value> values_;
};

}  // namespace netsplit::check
