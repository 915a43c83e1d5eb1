// The cards: the addresses that each node knows, and which servers still serve.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "core/protocols/name_service/properties.h"
#include "core/protocols/parts/cards.h"

namespace netsplit::name_service {

template <class P>
void add_client_card(const View<P>& world, NodeId id, const Client& client, viz::Views& views) {
  viz::CardWriter card(views, id, 3);
  std::vector<Phrase> cached;
  viz::Status status = viz::Status::plain;
  for (const NodeId address : client.cache) {
    cached.emplace_back(world.name(address));
    if (is_stale_address(world, address)) status = viz::Status::bad;
  }
  if (!cached.empty()) card.item(phrase("Cached: {}", {joined(cached, ", ")}), status);
  if (world.params().ttl_us == 0 && !client.cache.empty())
    card.item(phrase("Never expires"),
              status == viz::Status::bad ? viz::Status::warning : viz::Status::muted);
  viz::for_each_timer<Expires>(world, id, [&](Expires, viz::Cell left) {
    card.item(phrase("Expires in"), std::move(left));
  });
  std::uint64_t failed = 0;
  for (std::int64_t i = world.history().first(); i < world.history().size(); ++i) {
    const OperationRecord& call = world.history()[i];
    if (call.client == id && call.outcome == Outcome::unknown) ++failed;
  }
  card.item(plural(failed, "{} failed call", "{} failed calls"),
            failed > 0 ? viz::Status::bad : viz::Status::good);
}

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  world.template for_each<Client>(
      [&](NodeId id, const Client& client) { add_client_card(world, id, client, views); });
  world.template for_each<NameService>([&](NodeId id, const NameService& registry) {
    std::vector<Phrase> listed;
    for (const auto& [server, entry] : registry.disk.entries) {
      if (entry.serving) listed.emplace_back(world.name(server));
    }
    viz::CardWriter card(views, id, 1);
    if (listed.empty()) return card.note(phrase("Lists no server"));
    card.item(phrase("Lists {}", {joined(listed, ", ")}));
  });
  world.template for_each<Instance>([&](NodeId id, const Instance& server) {
    viz::CardWriter card(views, id, 1);
    if (world.condition(id) == Condition::down || world.condition(id) == Condition::absent) return;
    if (server.disk.state == Instance::State::serving) return card.item(phrase("Serving"));
    if (server.disk.state != Instance::State::retired)
      return card.item(phrase("Draining"), viz::Status::warning);
    card.note(phrase("Retired"));
    card.switch_off();
  });
}

}  // namespace netsplit::name_service
