// Calls a protocol's handlers for the timed model, and caches their results.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/check/call_numbers.h"
#include "core/check/model/client_history.h"
#include "core/check/model/intern_table.h"
#include "core/check/timed/timed_state.h"
#include "core/explorer/search_control.h"

namespace netsplit::check {

// A node state, a message or a timer.
struct StoredValue {
  Content content;
  std::uint64_t content_hash = 0;
  std::int64_t bytes = 0;
  std::uint64_t blanked_key = 0;  // the value's key, as it would be without its call numbers
  std::vector<CallReference> calls;
  bool is_response = false;  // to calls.front()
  std::int64_t bytes_elsewhere() const { return bytes; }
};

struct HandlerCall {
  NodeId node;
  Happening::Kind kind{};
  NodeId from;
  std::uint64_t content_key = 0;
  const void* content = nullptr;
};

// What a handler does for one combination of its choices.
struct HandlerOutcome {
  struct Send {
    NodeId to;
    std::uint64_t content;
    Time work_before_us;
  };
  struct TimerChange {
    std::uint64_t content;
    bool is_set;
    Time low_us;
    Time high_us;
  };
  std::vector<std::uint32_t> choices;
  std::uint64_t state = 0;
  std::uint32_t operations = 0;
  Time work_us = 0;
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
  bool reads_call_number = false;  // of a request, other than to reply to it
  bool sets_timer = false;
  bool is_cut_short = false;  // the handler has more than outcomes_max outcomes
  std::uint64_t hash = 0;
  // A hash of the kinds of effects, without their values. If two calls differ only in the clock and
  // have different shapes, the handler has compared the clock with a deadline between the two.
  std::uint64_t shape = 0;

  std::int64_t bytes_elsewhere() const;
};

// Threads read the shared tables and add to their own, which absorb() merges later.
class HandlerCache {
 public:
  struct Tables {
    InternTable<StoredValue> values;
    InternTable<HandlerResult> results;
    InternTable<ClientHistory> histories;
    InternTable<std::uint64_t> histories_after;
    const SearchControl* control = nullptr;  // may cut a handler's outcomes short
    bool has_copied_calls = false;  // some value holds a copy of a node's call tables
  };

  // The protocol and the topology must outlive the cache.
  HandlerCache(const CheckedProtocol& protocol, const Topology& topology, Content params)
      : protocol_(protocol), topology_(topology), params_(std::move(params)) {}

  const HandlerResult& call(const HandlerCall& call, const TimedNode& node, Time monotonic_us,
                            Time wall_us, Tables& own) const;
  std::uint64_t initial_state(NodeId node, Tables& own) const;
  std::uint64_t state_after_crash(std::uint64_t state, Tables& own) const;
  std::uint64_t empty_history(Tables& own) const { return store({}, own); }
  // `effects_key` identifies the effects.
  std::uint64_t history_after(std::uint64_t history, NodeId client, std::uint64_t effects_key,
                              std::span<const HistoryEffect> effects, Tables& own) const;

  const StoredValue& value(std::uint64_t key, const Tables& own) const {
    return *find(&Tables::values, key, own);
  }
  const ClientHistory& history(std::uint64_t key, const Tables& own) const {
    return *find(&Tables::histories, key, own);
  }
  const void* params() const { return params_.get(); }
  const Tables& shared() const { return shared_; }
  void absorb(Tables& own);
  // These two see only the results that were absorbed.
  bool has_read_clock() const { return has_read_clock_; }
  bool has_read_call_number() const { return has_read_call_number_; }

 private:
  template <class Value>
  const Value* find(InternTable<Value> Tables::*table, std::uint64_t key, const Tables& own) const {
    const Value* known = (shared_.*table).find(key);
    return known != nullptr ? known : (own.*table).find(key);
  }
  std::uint64_t store(const ValueType& type, Content content, Tables& own) const;
  std::uint64_t store(ClientHistory history, Tables& own) const;
  HandlerOutcome outcome_of(Content state, std::uint32_t operations, ErasedEffects effects,
                            Tables& own) const;
  HandlerResult compute(const HandlerCall& call, const TimedNode& node, const void* before,
                        Time monotonic_us, Time wall_us, Tables& own) const;
  std::uint64_t blanked_hash(const HandlerResult& result, const Tables& own) const;

  const CheckedProtocol& protocol_;
  const Topology& topology_;
  Content params_;
  Tables shared_;
  bool has_read_clock_ = false;
  bool has_read_call_number_ = false;
};

}  // namespace netsplit::check
