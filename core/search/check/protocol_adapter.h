// A protocol's side of the edge (checked_protocol.h): all of a check that is compiled for each.
#pragma once

#include <memory>
#include <utility>
#include <variant>

#include "core/history/linearizability/history_property.h"
#include "core/search/check/checked_protocol.h"
#include "core/sim/dispatch.h"
#include "core/sim/typed_session.h"

namespace netsplit::check {

// Calls the handler as every run does, through a Context.
template <Protocol P>
void call_handler(const HandlerTarget& node, const Happening& happening, Choices& choices,
                  ErasedEffects& asked) {
  using Ctx = typename World<P>::Ctx;
  using EffectList = typename Ctx::EffectList;
  const typename Ctx::Surroundings around{&node.topology, World<P>::role_types(),
                                          static_cast<const typename P::Params*>(node.params)};
  EffectList effects;
  Ctx context(around, node.self, node.monotonic_us, node.wall_us, node.operations, choices,
              effects);
  netsplit::detail::call_handler<P>(*static_cast<typename P::Node*>(node.state), context,
                                    happening);
  asked.read_a_clock = asked.read_a_clock || context.read_a_clock();
  take_effects(effects, asked);
}

template <class P>
concept NeedsTrace = requires {
  P::needs_trace;
};

template <class P>
concept ArgumentIsNode = requires {
  P::argument_is_node;
};

template <Protocol P>
const CheckedProtocol& checked_protocol() {
  using Params [[maybe_unused]] = typename P::Params;
  static const CheckedProtocol made = [] {
    CheckedProtocol protocol{&protocol_info<P>(),
                             &World<P>::own_types,
                             {},
                             NeedsTrace<P>,
                             ArgumentIsNode<P>,
                             {},
                             {},
                             {},
                             {},
                             {}};
    for (const auto& one : properties_of<P>())
      protocol.properties.push_back({one.name, one.sentence, one.kind, one.of_history});
    protocol.session = [](const Setup& setup) {
      return TypedSession<P>::make(setup, properties_of<P>());
    };
    protocol.params = [](const Setup& setup) -> Content {
      return std::make_shared<const Params>(params_of<P>(setup).value());
    };
    protocol.world = [](std::shared_ptr<const Topology> topology, const void* params,
                        const Setup& setup) -> std::unique_ptr<WorldBase> {
      return std::make_unique<World<P>>(std::move(topology), *static_cast<const Params*>(params),
                                        setup);
    };
    protocol.call = call_handler<P>;
    protocol.judge = [](std::size_t property, const Moment& moment) {
      return properties_of<P>()[property].check(View<P>(moment));
    };
    return protocol;
  }();
  return made;
}

}  // namespace netsplit::check
