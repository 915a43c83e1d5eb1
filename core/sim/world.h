// The world of one protocol: the engine (world_base.h) with the protocol's types and handlers. It
// is a value: a copy is a snapshot, and both go on alike.
#pragma once

#include <memory>
#include <utility>
#include <variant>

#include "core/sim/dispatch.h"
#include "core/sim/handler_world.h"
#include "core/sim/protocol.h"

namespace netsplit {

template <Protocol P>
class World final : public HandlerWorld<typename P::Node, typename P::Message, typename P::Timer,
                                        typename P::Params> {
 public:
  using Request = typename P::Request;
  using Node = typename P::Node;
  using Message = typename P::Message;
  using Timer = typename P::Timer;
  using Params = typename P::Params;
  using Base = HandlerWorld<Node, Message, Timer, Params>;
  using typename Base::Ctx;
  using typename Base::Envelope;

  static const WorldTypes own_types;

  // Requires: the setup's nodes are the topology's, its roles the protocol's.
  World(std::shared_ptr<const Topology> topology, const Params& params, const Setup& setup)
      : Base(own_types, std::move(topology), params, setup) {}

  void restart(const Setup& setup) override {
    *this = World(this->topology_, this->params(), setup);
  }

  static std::span<const std::string_view> role_types() {
    return detail::alternatives<Node>::names;
  }

 private:
  // Where there are few kinds of messages an unrecorded step is made in one piece with its
  // handlers: it does little else, and calls and what they save and restore are a fifth of it. With
  // many kinds that piece would grow beyond measure.
  static constexpr bool in_one_piece = std::variant_size_v<Message> <= 3;

  static void forget_memory(const WorldTypes&, void* node) {
    detail::forget_memory(*static_cast<Node*>(node));
  }
  void handle(NodeId id, const Happening& happening, Recorder* recorder) override {
    this->template run<in_one_piece>(
        id, happening, role_types(), recorder,
        [&](Node& node, Ctx& context) { detail::call_handler<P>(node, context, happening); });
  }
  bool step_unrecorded() override;
};

template <Protocol P>
constinit const WorldTypes World<P>::own_types{value_type<Node>,
                                               value_type<Message>,
                                               value_type<Timer>,
                                               value_type<Request>,
                                               World::node_slot(value_type<Node>),
                                               World::message_slot(value_type<Message>),
                                               World::timer_slot(value_type<Timer>),
                                               detail::alternatives<Timer>::leases,
                                               &World::same_timer,
                                               &forget_memory};

template <Protocol P>
[[gnu::flatten]] bool World<P>::step_unrecorded() {
  if constexpr (in_one_piece) {
    return this->advance(
        nullptr, [this](NodeId id, const Happening& happening, Recorder* recorder) {
          this->template run<true>(
              id, happening, role_types(), recorder, [&](Node& node, Ctx& context) {
                const Message& message = *static_cast<const Message*>(happening.content);
                detail::visit_one(node, [&](auto& role) {
                  detail::call_receive(role, context, happening.from, message);
                });
              });
        });
  } else {
    return WorldBase::step_unrecorded();
  }
}

}  // namespace netsplit
