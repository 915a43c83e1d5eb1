// What a run's trace does not say directly: which faults were injected and by whom, and how the
// nodes' states changed. The window draws its bands and writes its feed from this.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/run/session.h"

namespace netsplit {

enum class InputOrigin : std::uint8_t { schedule, user, chaos };

struct AppliedInput {
  std::uint64_t step = 0;
  InputOrigin origin{};
  Input input;
};

struct StateChange {
  std::uint64_t step = 0;
  Time at_us = 0;
  NodeId node;
  std::string state;  // as Session::node_state_name; empty while the node is down
};

class RunJournal {
 public:
  // Larger runs have no state changes, and a long run loses the older half of them.
  static constexpr std::int32_t nodes_max = 60;
  static constexpr std::size_t state_changes_max = 100'000;

  // Requires: `session` has just made a step into `trace`, and had applied `applied_before` entries
  // of its schedule before that step.
  void note_step(const Session& session, const Trace& trace, std::int64_t applied_before);
  // Forgets everything after the session's last step.
  void rewind_to(const Session& session);
  // Forgets what Chaos did before this step.
  void forget_chaos_before(std::uint64_t step);

  // In order. The only requests among them are those that the user made.
  const std::vector<AppliedInput>& inputs() const { return inputs_; }
  const std::vector<StateChange>& state_changes() const { return state_changes_; }

 private:
  void note_state(const Session& session, NodeId node);

  std::vector<AppliedInput> inputs_;
  std::vector<StateChange> state_changes_;
  std::vector<std::string> states_;  // by node
};

}  // namespace netsplit
