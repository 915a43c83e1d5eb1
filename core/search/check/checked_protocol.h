// What a check takes from a protocol: the one edge between its types and all of core/search/check.
#pragma once

#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/run/property.h"
#include "core/run/session.h"
#include "core/sim/context.h"
#include "core/sim/view.h"
#include "core/sim/world_base.h"

namespace netsplit::check {

// A value of one of a protocol's types, which nobody changes any more.
using Content = std::shared_ptr<const void>;

// What a step does to the history: of the clients' operations, and of what has once been so.
struct HistoryEffect {
  enum class Kind : std::uint8_t { invoke, complete, crash, establish };
  Kind kind{};
  std::uint32_t number = 0;
  Operation operation;
  Outcome outcome{};
  std::int64_t result = 0;
  Fact fact = {};
};

// What a handler asked for, types aside.
struct ErasedEffects {
  struct Send {
    NodeId to;
    Content message;
    Time work_before_us = 0;  // the message leaves after this much of the handler's work
  };
  struct Timer {
    Content timer;
    bool is_set = false;  // else cancelled
    Time low_us = 0;
    Time high_us = 0;
  };
  std::vector<Send> sends;
  std::vector<Timer> timers;  // in order
  std::vector<HistoryEffect> history;
  Time work_us = 0;
  std::optional<Time> downtime_us;  // see Effects
  bool read_a_clock = false;
  bool sends_after_work = false;
};

// What a handler asked for, types aside.
template <class Message, class Timer>
void take_effects(Effects<Message, Timer>& effects, ErasedEffects& asked) {
  for (auto& sent : effects.sends) {
    asked.sends_after_work = asked.sends_after_work || sent.work_before_us > 0;
    asked.sends.push_back(
        {sent.to, std::make_shared<const Message>(std::move(sent.message)), sent.work_before_us});
  }
  asked.work_us += effects.work_us;
  asked.downtime_us = effects.downtime_us;
  const auto shared = [](const Timer& timer) { return std::make_shared<const Timer>(timer); };
  for (const auto& effect : effects.others) {
    if (const auto* set = std::get_if<typename Effects<Message, Timer>::SetTimer>(&effect)) {
      asked.timers.push_back({shared(set->timer), true, set->low_us, set->high_us});
    } else if (const auto* off =
                   std::get_if<typename Effects<Message, Timer>::CancelTimer>(&effect)) {
      asked.timers.push_back({shared(off->timer)});
    } else if (const auto* begun = std::get_if<Invoke>(&effect)) {
      asked.history.push_back(
          {HistoryEffect::Kind::invoke, begun->number, begun->operation, Outcome::pending, 0});
    } else if (const auto* ended = std::get_if<Complete>(&effect)) {
      asked.history.push_back(
          {HistoryEffect::Kind::complete, ended->number, {}, ended->outcome, ended->result});
    } else if (const auto* fact = std::get_if<Fact>(&effect)) {
      asked.history.push_back({HistoryEffect::Kind::establish, 0, {}, Outcome::pending, 0, *fact});
    }
  }
}

// A node for which a handler is called; its state and its number of operations change.
struct HandlerTarget {
  NodeId self;
  void* state;
  std::uint32_t& operations;
  const Topology& topology;
  const void* params;
  Time monotonic_us = 0;  // the node's clocks, which only the timed check advances
  Time wall_us = 0;
};

struct PropertyEntry {
  std::string_view name;
  std::string_view sentence;
  PropertyKind kind{};
  bool of_history = false;  // it looks at the clients' history alone
};

class ReachedData;
struct HandlerResults;

// Setups are those that `session` accepts.
struct CheckedProtocol {
  const ProtocolInfo* info;
  const WorldTypes* types;
  std::vector<PropertyEntry> properties;
  bool needs_trace;       // the properties look at the trace of one run
  bool argument_is_node;  // of a client's operation
  Result<std::unique_ptr<Session>> (*session)(const Setup& setup);  // judged by all properties
  Content (*params)(const Setup& setup);
  std::unique_ptr<WorldBase> (*world)(std::shared_ptr<const Topology> topology, const void* params,
                                      const Setup& setup);
  void (*call)(const HandlerTarget& node, const Happening& happening, Choices& choices,
               ErasedEffects& asked);
  Verdict (*judge)(std::size_t property, const Moment& moment);
  ReachedData* reached = nullptr;  // if set, a search adds the data of each state that it judges
  // If set, a timed search starts with the results of the previous one, and leaves its own here.
  // Requires: the searches have the same script, nodes, parameters and schedule.
  std::shared_ptr<HandlerResults>* handler_results = nullptr;
};

}  // namespace netsplit::check
