// A world that knows the types of what it holds, so that handlers can be called with them, and
// carries out what they ask for. Who the handlers are is told by World<P> (world.h), for compiled
// protocols, and by ScriptWorld (core/script).
#pragma once

#include <memory>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>

#include "core/base/encode.h"
#include "core/base/visit.h"
#include "core/sim/context.h"
#include "core/sim/world_base.h"

namespace netsplit {

// Each of a protocol's nodes, messages and timers is one of several kinds, which `index()` tells.
template <class NodeState, class MessageContent, class TimerContent, class Parameters>
class HandlerWorld : public WorldBase {
 public:
  using Message = MessageContent;
  using Timer = TimerContent;
  using Node = NodeState;
  using Params = Parameters;
  using Ctx = Context<Message, Timer, Params>;
  using EffectList = typename Ctx::EffectList;

  // Both are laid out to fill a cache line where the protocol's part is small.
  struct alignas(64) NodeSlot : NodeRecord {
    Node state;
  };
  struct alignas(64) Envelope : MessageRecord {
    Message message;
  };
  struct TimerSlot : TimerRecord {
    Timer timer;
  };

  // How its slots are laid out around values of these types.
  static constexpr SlotType node_slot(const ValueType& type) {
    return {sizeof(NodeSlot), alignof(NodeSlot), offsetof(NodeSlot, state), &type};
  }
  static constexpr SlotType message_slot(const ValueType& type) {
    return {sizeof(Envelope), alignof(Envelope), offsetof(Envelope, message), &type};
  }
  static constexpr SlotType timer_slot(const ValueType& type) {
    return {sizeof(TimerSlot), alignof(TimerSlot), offsetof(TimerSlot, timer), &type};
  }

  const Params& params() const { return params_; }
  // NOLINTNEXTLINE(bugprone-derived-method-shadowing-base-method): it adds only the state's type
  const NodeSlot& node(NodeId id) const {
    return static_cast<const NodeSlot&>(WorldBase::node(id));
  }

 protected:
  HandlerWorld(const WorldTypes& types, std::shared_ptr<const Topology> topology,
               const Params& params, const Setup& setup)
      : WorldBase(types, std::move(topology), setup), params_(params) {}

  static bool same_timer(const void* a, const void* b) {
    return *static_cast<const Timer*>(a) == *static_cast<const Timer*>(b);
  }

  // Runs one handler, call(node, context), and carries out what it asked for. `in_one_piece`: with
  // the way of a message, where the caller is made in one piece with its handlers.
  template <bool in_one_piece, class Call>
  void run(NodeId id, const Happening& happening, std::span<const std::string_view> role_types,
           Recorder* recorder, Call call);

 private:
  template <bool in_one_piece>
  void carry_out(NodeId id, typename EffectList::Send& sent, EventIndex cause, Recorder* recorder);
  template <bool in_one_piece>
  void carry_out(NodeId id, typename EffectList::SetTimer& set, EventIndex cause,
                 Recorder* recorder);
  template <bool in_one_piece>
  void carry_out(NodeId id, const typename EffectList::CancelTimer& cancel, EventIndex cause,
                 Recorder* recorder) {
    cancel_timer(id, &cancel.timer, cause, recorder);
  }
  template <bool in_one_piece>
  void carry_out(NodeId id, const Invoke& asked, EventIndex cause, Recorder* recorder) {
    invoke(id, asked.number, asked.operation, cause, recorder);
  }
  template <bool in_one_piece>
  void carry_out(NodeId id, const Complete& ended, EventIndex cause, Recorder* recorder) {
    complete(id, ended.number, ended.outcome, ended.result, cause, recorder);
  }
  template <bool in_one_piece>
  void carry_out(NodeId, const TookEffect& effect, EventIndex cause, Recorder*) {
    took_effect(effect.client, effect.key, cause);
  }
  template <bool in_one_piece>
  void carry_out(NodeId id, const Fact& fact, EventIndex cause, Recorder*) {
    changes_.facts.push_back(fact);
    facts_.add(fact, id, cause, now_us());
  }

  Params params_;
  EffectList effects_;  // scratch, empty between steps; no part of the value
};

template <class Node, class Message, class Timer, class Params>
template <bool in_one_piece, class Call>
NETSPLIT_FLAT void HandlerWorld<Node, Message, Timer, Params>::run(
    NodeId id, const Happening& happening, std::span<const std::string_view> role_types,
    Recorder* recorder, Call call) {
  changes_.nodes.push_back(id);
  NodeSlot& node = static_cast<NodeSlot&>(nodes_[index(id)]);
  const typename Ctx::Surroundings around{topology_.get(), role_types, &params_};
  Choices choices{given_choices_, &node.choices};
  {
    Ctx context(around, id, monotonic(id), wall(id), node.operations, choices, effects_);
    call(node.state, context);
  }
  given_choices_ = choices.given;  // one input may run several handlers
  if constexpr (!std::is_trivially_destructible_v<Message>) {
    // What a message held is given back; its record is free already.
    if (happening.kind == Happening::Kind::message)
      *static_cast<Message*>(const_cast<void*>(happening.content)) = Message{};
  }
  busy_for(node, effects_.work_us);
  if (effects_.syncs_disk) sync_disk(id);
  effects_.for_each(
      [&](auto& effect) { carry_out<in_one_piece>(id, effect, happening.event, recorder); });
  effects_.clear();
}

template <class Node, class Message, class Timer, class Params>
template <bool in_one_piece>
NETSPLIT_FLAT void HandlerWorld<Node, Message, Timer, Params>::carry_out(
    NodeId id, typename EffectList::Send& sent, EventIndex cause, Recorder* recorder) {
  const std::uint32_t slot = take_message_slot();
  Envelope& envelope = static_cast<Envelope&>(messages_[slot]);
  envelope.message = std::move(sent.message);
  envelope.label = static_cast<std::uint16_t>(envelope.message.index());
  const std::int64_t bytes = header_bytes + size_in_bytes(envelope.message);
  if constexpr (in_one_piece) {
    post(id, sent.to, slot, sent.work_before_us, bytes, cause, recorder);
  } else {
    send(id, sent.to, slot, sent.work_before_us, bytes, cause, recorder);
  }
}

template <class Node, class Message, class Timer, class Params>
template <bool in_one_piece>
void HandlerWorld<Node, Message, Timer, Params>::carry_out(NodeId id,
                                                           typename EffectList::SetTimer& set,
                                                           EventIndex cause, Recorder* recorder) {
  cancel_timer(id, &set.timer, cause, recorder);
  const std::uint32_t slot = take_timer_slot();
  TimerSlot& timer = static_cast<TimerSlot&>(timers_[slot]);
  timer.timer = std::move(set.timer);
  timer.label = static_cast<std::uint16_t>(timer.timer.index());
  set_timer(id, slot, set.low_us, set.high_us, cause, recorder);
}

}  // namespace netsplit
