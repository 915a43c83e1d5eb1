// The cards: the posts at each replica, with those that were lost, and each client's latest post.
#pragma once

#include <cstdint>

#include "core/protocols/parts/cards.h"
#include "core/protocols/replicated_store/views.h"

namespace netsplit::replicated_store {

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  const Posts lost = expected_feed(world).lost;
  world.template for_each<Replica>([&](NodeId id, const Replica& replica) {
    viz::CardWriter card(views, id, 3);
    const State& state = replica.disk.state;
    for (const std::int64_t post : lost)
      card.item(phrase("Post {}", {post}), viz::bad(viz::removed()));
    for (const std::int64_t post : state.shown()) card.item(phrase("Post {}", {post}));
    if (state.versions.size() > 1)
      card.item(phrase("{} versions kept", {state.versions.size()}), viz::Status::good);
    else if (state.shown().empty())
      card.note(phrase("No posts"));
    else if (!lost.empty())
      card.note(phrase("The later write won"));
  });
  world.template for_each<Client>([&](NodeId id, const Client&) {
    viz::CardWriter card(views, id, 1);
    const OperationRecord* post = latest_operation(
        world, id, [](const OperationRecord& one) { return one.operation.name == "add"; });
    if (post == nullptr) return;
    if (post->outcome == Outcome::ok) return card.item(phrase("Posted"), viz::Status::good);
    if (post->outcome == Outcome::pending) return card.item(phrase("Posting"));
    card.item(phrase("No answer"), viz::Status::warning);
  });
}

}  // namespace netsplit::replicated_store
