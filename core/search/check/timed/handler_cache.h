// Calls a protocol's handlers for the timed model, and caches their results.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "core/search/check/model/client_history.h"
#include "core/search/check/model/intern_table.h"
#include "core/search/check/timed/reductions.h"
#include "core/search/check/timed/value_template.h"
#include "core/search/explorer/search_control.h"
#include "core/search/threads/shared_cache.h"

namespace netsplit::check {

struct HandlerCall {
  NodeId node;
  Happening::Kind kind{};
  NodeId from;
  NamedValue content = {};  // as in PendingEvent
  const void* request = nullptr;

  bool has_value() const {
    return kind == Happening::Kind::message || kind == Happening::Kind::timer;
  }
};

// What a handler does for one combination of its choices. Its values have local names.
struct HandlerOutcome {
  struct Send {
    NodeId to;
    NamedValue content;
    Time work_before_us;
  };
  struct TimerChange {
    NamedValue content;
    bool is_set;
    Time low_us;
    Time high_us;
  };
  std::vector<std::uint32_t> choices;
  NamedValue state;
  bool is_suspended = false;
  std::size_t name_count = 0;
  std::uint32_t operations = 0;
  Time work_us = 0;
  std::optional<Time> downtime_us;  // if an unhandled failure crashes the node
  std::vector<Send> sends;
  std::vector<TimerChange> timers;
  std::vector<HistoryEffect> history;
  std::uint64_t hash = 0;  // of everything but the choices
};

struct HandlerResult {
  NodeId node;
  Happening::Kind kind{};
  std::size_t label = 0;  // the kind of message, timer or request
  std::vector<HandlerOutcome> outcomes;
  bool reads_clock = false;
  bool reads_hidden_date = false;  // which does not count as reading the clock
  bool sets_timer = false;
  bool is_cut_short = false;  // the handler has more than outcomes_max outcomes
  std::uint64_t hash = 0;
  // A hash of the kinds of effects, without their values. If two calls differ only in the clock and
  // have different shapes, the handler has compared the clock with a deadline between the two.
  std::uint64_t shape = 0;

  // Whether the outcome depends on neither a choice nor the clock.
  bool is_determined() const { return outcomes.size() == 1 && !reads_clock; }
  std::int64_t bytes_elsewhere() const;
};

// A handler's results do not depend on the names. The local names 1, 2, and so on stand for the
// names in the node's state, then for the further ones in the event, and then for new ones.
class LocalNames {
 public:
  LocalNames(const Names& state, const Names& event);
  const Names& of_event() const { return of_event_; }
  std::size_t size() const { return size_; }
  // Takes names that the state does not use, until there are `count`. Returns false if none is
  // left.
  bool extend(std::size_t count, const TimedState& state);
  NamedValue global(const NamedValue& local) const;

  static constexpr std::size_t capacity = 4 * Names::capacity;

 private:
  std::array<Name, capacity> names_{};
  std::size_t size_ = 0;
  Names of_event_;
};

// Threads read the shared tables and add to their own, which absorb() merges later.
class HandlerCache {
 public:
  struct Tables : Refutations {
    InternTable<StoredValue> values;
    InternTable<HandlerResult> results;
    InternTable<ClientHistory> histories;
    InternTable<std::uint64_t> histories_after;
    InternTable<NamedValue> crashed;         // the states after a crash, with local names
    const SearchControl* control = nullptr;  // may cut a handler's outcomes short
  };

  // The protocol, the topology and the plan must outlive the cache.
  HandlerCache(const CheckedProtocol& protocol, const Topology& topology, Content params,
               const ReductionPlan& plan);

  const HandlerResult& call(const HandlerCall& call, const TimedNode& node, Time monotonic_us,
                            Time wall_us, Tables& own) const;
  // The handler's only outcome if it does nothing but send messages, and null otherwise.
  const HandlerOutcome* pure_read(const HandlerCall& read, const TimedNode& node,
                                  Tables& own) const;
  NamedValue initial_state(NodeId node, Tables& own) const;
  NamedValue state_after_crash(NodeId node, const NamedValue& state, Tables& own) const;
  std::uint64_t empty_history(Tables& own) const { return store({}, own); }
  // `effects_key` identifies the effects.
  std::uint64_t history_after(std::uint64_t history, NodeId client, std::uint64_t effects_key,
                              std::span<const HistoryEffect> effects, Tables& own) const;

  const StoredValue& value(const NamedValue& named, const Tables& own) const {
    return *find(&Tables::values, named.key, own);
  }
  const ClientHistory& history(std::uint64_t key, const Tables& own) const {
    return *find(&Tables::histories, key, own);
  }
  const void* params() const { return params_.get(); }
  const Tables& shared() const { return shared_; }
  void absorb(Tables& own);
  // These two see only the results that were absorbed.
  bool has_read_clock() const;
  bool has_hidden_date() const;

 private:
  template <class Value>
  const Value* find(InternTable<Value> Tables::*table, std::uint64_t key, const Tables& own) const {
    const Value* known = (shared_.*table).find(key);
    return known != nullptr ? known : (own.*table).find(key);
  }
  NamedValue store(const ValueType& type, Content content, NodeId holder, Numbering& numbering,
                   Tables& own) const;
  std::uint64_t store(ClientHistory history, Tables& own) const;
  HandlerOutcome outcome_of(NodeId node, Content state, ErasedEffects effects, Numbering numbering,
                            Tables& own) const;
  HandlerResult compute(const HandlerCall& call, const TimedNode& node, bool reverses_numbers,
                        Time monotonic_us, Time wall_us, Tables& own) const;
  const HandlerResult* copy_result(std::uint64_t key, const Tables& from, Tables& to) const;
  void note_stateful(NodeId node, Tables& own) const;
  void check_preconditions(const HandlerResult& result, const TimedNode& node, Tables& own) const;

  const CheckedProtocol& protocol_;
  const Topology& topology_;
  Content params_;
  const ReductionPlan& plan_;
  std::shared_ptr<HandlerResults> results_;
  Tables& shared_;  // of `results_`
  // The results since the last absorb(), so that the slices of a batch need not all compute them.
  mutable SharedCache<Tables> recent_;
};

}  // namespace netsplit::check
