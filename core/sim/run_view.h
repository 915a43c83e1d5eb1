// The whole system at one moment, as properties and meters look at it, whatever its protocol's
// types are (view.h has them). The moment is one of a world that runs, or a state that a checker
// has reached; who looks does not know which.
#pragma once

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "core/run/counters.h"
#include "core/run/trace/trace.h"
#include "core/sim/looks.h"
#include "core/sim/world_base.h"

namespace netsplit {

// A state that a checker shows to properties. It has no time, no clocks, no counters and no trace:
// a property that asks for them is told zero, and the checker that it asked. What nodes, parameters
// and messages hold is of the protocol's types.
struct Moment {
  using History = AppendLog<OperationRecord, 64>;
  struct InFlight {
    NodeId from;
    NodeId to;
    const void* message;
  };

  const Topology* topology = nullptr;
  const void* params = nullptr;
  std::vector<const void*> nodes;
  std::vector<std::uint64_t> node_hashes;
  std::vector<Condition> conditions;
  std::vector<InFlight> messages;
  // Its times only tell order: an operation was over before another began when its `completed_us`
  // is less than the other's `invoked_us`; likewise its events.
  const History* history = nullptr;
  const Facts* facts = nullptr;
  mutable bool asked_for_more = false;
  mutable bool asked_for_messages = false;
  // What the property may have read. Only a script's properties narrow this down.
  struct Reads {
    std::uint64_t nodes = UINT64_MAX;  // a bit for each node's state
    bool operations = true;
    bool more_than_states = true;  // operations, facts, messages, or whether a node is up
  };
  mutable Reads reads;
};

class RunView {
 public:
  RunView(const WorldBase& world, const void* params, const Trace* trace, Looks* looks = nullptr)
      : world_(&world), params_(params), trace_(trace), looks_(looks) {}
  explicit RunView(const Moment& moment) : moment_(&moment), params_(moment.params) {}

  Time now_us() const { return has_more() ? world_->now_us() : 0; }
  std::int32_t node_count() const { return topology().node_count(); }
  std::string name(NodeId id) const { return topology().name(id); }
  std::int64_t wall_drift_ppm(NodeId id) const {
    return has_more() ? world_->wall_drift_ppm(id) : 0;
  }
  Time wall(NodeId id) const { return has_more() ? world_->wall(id) : 0; }
  Time monotonic(NodeId id) const { return has_more() ? world_->monotonic(id) : 0; }
  Condition condition(NodeId id) const {
    look();
    return world_ != nullptr ? world_->node(id).condition
                             : moment_->conditions[static_cast<std::size_t>(id.value)];
  }

  // How many nodes are down or absent.
  std::int32_t gone() const {
    look();
    if (world_ != nullptr) return world_->gone();
    return static_cast<std::int32_t>(std::count_if(
        moment_->conditions.begin(), moment_->conditions.end(),
        [](Condition one) { return one == Condition::down || one == Condition::absent; }));
  }

  const Topology& topology() const {
    return world_ != nullptr ? world_->topology() : *moment_->topology;
  }
  const void* params() const { return params_; }
  // What the node holds, of the protocol's type.
  const void* state(NodeId id) const {
    look();
    return world_ != nullptr ? world_->state(id)
                             : moment_->nodes[static_cast<std::size_t>(id.value)];
  }
  // visit(from, to, const void*) for every message that has not arrived, in no order that means
  // anything.
  template <class Visit>
  void each_message(Visit visit) const {
    if (looks_ != nullptr) looks_->at_time = true;
    if (world_ == nullptr) {
      moment_->asked_for_messages = true;
      for (const auto& sent : moment_->messages) {
        look();
        visit(sent.from, sent.to, sent.message);
      }
      return;
    }
    world_->each_message([&](const WorldBase::MessageRecord& record, const void* content) {
      look();
      visit(record.from, record.to, content);
    });
  }

  // visit(const TimerRecord&, const void*) for each pending timer of the node; none in a check.
  template <class Visit>
  void each_timer(NodeId id, Visit visit) const {
    if (has_more()) world_->each_timer(id, visit);
  }

  // visit(const OperationRecord&) likewise for the clients' operations.
  template <class Visit>
  void for_each_changed_operation(Visit visit) const {
    const auto& all = history();
    if (only_changes()) {
      for (const std::int64_t i : world_->changes().operations) visit(all[i]);
    } else {
      for (std::int64_t i = all.first(); i < all.size(); ++i, look()) visit(all[i]);
    }
  }
  // visit(const Fact&) likewise for the facts of a name; one may be established again.
  template <class Visit>
  void for_each_new_fact(std::string_view name, Visit visit) const {
    if (only_changes()) {
      for (const Fact& fact : world_->changes().facts)
        if (fact.name == name) visit(fact);
    } else {
      const Facts::List& all = facts().of(name);
      for (std::int64_t i = 0; i < all.size(); ++i, look()) visit(all[i]);
    }
  }
  // Whether operations or facts may be others than then.
  bool operations_changed() const {
    return !only_changes() || !world_->changes().operations.empty();
  }
  bool facts_changed() const { return !only_changes() || !world_->changes().facts.empty(); }
  // Whether all of these leave out anything.
  bool only_changes() const { return looks_ != nullptr && looks_->only_changes; }

  const AppendLog<OperationRecord, 64>& history() const {
    look_at_operations();
    return world_ != nullptr ? world_->history() : *moment_->history;
  }
  // What handlers have established so far, whoever has forgotten it since.
  const Facts& facts() const {
    look_at_operations();
    return world_ != nullptr ? world_->facts() : *moment_->facts;
  }
  const Counters& counters() const {
    static const Counters none{};
    return has_more() ? world_->counters() : none;
  }

  // What was recorded, for protocols that declare `needs_trace`. Requires: the protocol does.
  const Trace& trace() const {
    NETSPLIT_ASSERT(trace_ != nullptr);
    if (looks_ != nullptr) looks_->at_time = true;
    return *trace_;
  }

 protected:
  void look() const {
    if (looks_ != nullptr) ++looks_->count;
  }
  void look_at_operations() const {
    look();
    if (looks_ != nullptr) looks_->at_operations = true;
  }
  bool has_more() const {
    if (world_ == nullptr) moment_->asked_for_more = true;
    if (looks_ != nullptr) looks_->at_time = true;
    return world_ != nullptr;
  }

  const WorldBase* world_ = nullptr;
  const Moment* moment_ = nullptr;
  const void* params_;
  const Trace* trace_ = nullptr;
  Looks* looks_ = nullptr;
};

}  // namespace netsplit
