// The cards: each customer's latest order, and the bank's latest charges.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/protocols/idempotency/views.h"
#include "core/protocols/parts/cards.h"

namespace netsplit::idempotency {

inline void add_client_card(NodeId id, const Client& client, viz::Views& views) {
  viz::CardWriter card(views, id, 3);
  if (client.disk.orders == 0) return card.note(phrase("Nothing sent"));
  const std::string amount = dollars(client.disk.amount);
  card.item(client.key == Token{} ? phrase("Order: {}", {amount})
                                  : phrase("Order: {}, key {}", {amount, client.key.value}));
  if (client.attempt > 1) card.item(phrase("Timeout, retry {}", {client.attempt - 1}));
  if (client.told == Client::Told::ok) card.item(phrase("Confirmed"), viz::Status::good);
  if (client.told == Client::Told::waiting) card.note(phrase("Waiting"));
  if (client.told == Client::Told::failed) card.item(phrase("Rejected"), viz::Status::warning);
  if (client.told == Client::Told::unknown) card.item(phrase("No answer"), viz::Status::warning);
}

template <class P>
void add_bank_card(const View<P>& world, NodeId id, const PaymentProvider& bank,
                   viz::Views& views) {
  constexpr std::int32_t charges_shown = 2;
  viz::CardWriter card(views, id, charges_shown);
  const viz::Cell taken = dollars(bank.disk.taken);
  card.value(bank.disk.taken > ordered_total(world) ? viz::bad(taken) : taken);
  std::map<std::int64_t, std::int64_t> responses;  // by receipt
  viz::for_each_event<Charged>(world, views, EventKind::send,
                               [&](const Event&, const Charged& m) { ++responses[m.receipt]; });
  const auto charges = viz::recent_items(bank.disk.charges);
  const std::ptrdiff_t count = std::min<std::ptrdiff_t>(std::ssize(charges), charges_shown);
  for (auto charge = charges.end() - count; charge != charges.end(); ++charge) {
    const auto is_same_order = [&](const auto& other) { return other.intent == charge->intent; };
    const std::vector<Phrase> values{dollars(charge->amount),
                                     world.name(charge->intent.value.client)};
    if (std::any_of(charges.begin(), charge, is_same_order))
      card.item(phrase("{} from {} again", values), viz::Status::bad);
    else
      card.item(phrase("{} from {}", values));
    if (responses[charge->receipt] > 1 && charge->key != Token{})
      card.item(phrase("Key {} seen before", {charge->key.value}), viz::Status::good);
  }
}

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  world.template for_each<Client>(
      [&](NodeId id, const Client& client) { add_client_card(id, client, views); });
  world.template for_each<PaymentProvider>(
      [&](NodeId id, const PaymentProvider& bank) { add_bank_card(world, id, bank, views); });
}

}  // namespace netsplit::idempotency
