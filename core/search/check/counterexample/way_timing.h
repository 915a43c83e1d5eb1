// Could a way happen in time? A check lets every message and every timer take as long as it likes.
// Here a way is held against the latencies and timers that the scenario has: each step gets a
// moment, no earlier than the one before it; every message arrives within the latencies of its
// link, and every timer runs out in its window. Where no moments fit, something has to be late, and
// the sentence says what. Requests, crashes and restarts come when they like.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/run/setup.h"
#include "core/search/check/model/world_model.h"
#include "core/sim/link_table.h"
#include "core/sim/world_base.h"

namespace netsplit::check {

class WayTiming {
 public:
  using State = WorldModel::State;
  using Transition = WorldModel::Transition;

  // `world` is where the way begins, in `state`. The model must outlive this.
  WayTiming(const WorldModel& model, const Setup& scenario, const WorldBase& world,
            const State& state);

  // The next step has been taken, and led to where `world` is.
  void note(const WorldBase& world, const State& from, const Transition& act, const State& to);

  // Empty when nothing has to be late.
  std::optional<Phrase> what_is_late() const;

 private:
  // A message or a timer, from the step that sent or set it.
  struct Pending {
    std::size_t since = 0;
    NodeId node;      // that it comes to
    Content content;  // of a timer
    Time low_us = 0;
    Time high_us = never_us;
    Phrase name;
  };
  struct Span {
    Pending of;
    std::size_t until = 0;
    bool over = false;  // then; else it was still to come
  };
  // Step `to` comes at most `most_us` after step `from`: that is negative where it comes earlier.
  struct Bound {
    std::size_t from = 0;
    std::size_t to = 0;
    Time most_us = 0;
    const Span* span = nullptr;  // null: the steps are in this order
  };

  void look_for_new(const WorldBase& world, const State& state);
  Pending timer_of(NodeId id, const void* content, const State& state) const;
  Pending message_of(const WorldBase::MessageRecord& record, const void* content) const;
  std::vector<Bound> bounds_of(const std::vector<Span>& spans) const;
  Phrase latest_delivery() const;
  static Phrase sentence_of(const std::vector<Bound>& circle);

  const WorldModel& model_;
  LinkTable links_;
  bool links_change_ = false;  // so that nothing is known of how long a message takes
  std::int64_t drift_ppm_ = 0;
  std::size_t steps_ = 0;
  Time work_us_ = 0;  // of all nodes so far: whatever waits for it is late by no more
  std::map<std::uint64_t, Pending> timers_;  // by the sequence in which they were set
  std::map<MessageId, Pending> messages_;
  std::vector<Span> spans_;
  struct StepPlace {
    NodeId node;
    Time scheduled_us = 0;  // of a request
  };
  std::vector<StepPlace> places_{{}};  // by step; the first is the start of all nodes
};

}  // namespace netsplit::check
