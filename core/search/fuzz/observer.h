// Follows one run step by step, and reports its handler calls and the abstract states it reaches.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/run/session.h"
#include "core/search/check/model/intern_table.h"
#include "core/search/fuzz/abstract_state.h"
#include "core/search/fuzz/nemesis.h"

namespace netsplit::fuzz {

// Handlers are numbered: the protocol's messages first, then its timers, then its requests.
std::size_t handler_count(const ProtocolInfo& protocol);

// Abstract states come in three levels of detail. Small systems need the finest, while in large
// systems nearly every cluster state is new, and only the coarser levels give guidance.
enum class Scope : std::uint8_t { node, pair, cluster };
inline constexpr std::size_t scope_count = 3;

struct AbstractState {
  std::uint64_t hash = 0;
  Scope scope{};
};

class Observer {
 public:
  explicit Observer(const Session& session);

  // Call this after every step. Returns the step's handler call, if it had one.
  std::optional<Trigger> observe();

  // The abstract states that the run has reached, in order and without repetitions.
  const std::vector<AbstractState>& states() const { return states_; }
  const std::vector<bool>& handlers_run() const { return handlers_run_; }

 private:
  // Returns the node's previous summary.
  const NodeSummary& update(NodeId node);
  void reach(Scope scope, std::uint64_t hash);
  void note_handler();

  const Session& session_;
  const WorldBase& world_;
  std::vector<NodeSummary> nodes_;
  std::vector<Condition> conditions_;
  NodeSummary previous_;
  std::uint64_t messages_sent_;
  check::InternTable<bool> seen_;
  std::vector<AbstractState> states_;
  std::vector<bool> handlers_run_;
};

}  // namespace netsplit::fuzz
