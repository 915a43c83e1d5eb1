// The cards: each customer's latest order, the keys that the shop remembers, and the bank's latest
// charges.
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

// The sum of the orders that clients have sent. An order that a client refused at once has no
// number.
template <class P>
std::int64_t ordered_total(const View<P>& world) {
  std::int64_t total = 0;
  const auto& history = world.history();
  for (std::int64_t i = history.first(); i < history.size(); ++i) {
    if (history[i].operation.key != 0) total += history[i].operation.argument;
  }
  return total;
}

template <class P>
bool is_charged(const View<P>& world, NodeId client, std::int64_t order) {
  bool found = false;
  world.template for_each<PaymentProvider>([&](NodeId, const PaymentProvider& bank) {
    const auto is_for_order = [&](const PaymentProvider::Entry& charge) {
      return charge.intent.value.client == client && charge.intent.value.order == order;
    };
    found =
        found || std::any_of(bank.disk.charges.rbegin(), bank.disk.charges.rend(), is_for_order);
  });
  return found;
}

template <class P>
void add_client_card(const View<P>& world, NodeId id, const Client& client, viz::Views& views) {
  const Params& params = world.params();
  viz::CardWriter card(views, id, params.retry_window_us > 0 ? 4 : 3);
  if (client.disk.orders == 0) return card.note(phrase("Nothing sent"));
  const std::vector<Phrase> order{dollars(client.disk.amount), client.key.value};
  if (client.key == Token{})
    card.item(phrase("Order: {}", {order[0]}));
  else if (params.method == Method::put)
    card.item(phrase("Order: {}, id {}", order));
  else
    card.item(phrase("Order: {}, key {}", order));
  if (params.retry_window_us > 0 && client.disk.waiting) {
    const Time left_us =
        client.disk.ordered_us.value + params.retry_window_us - world.monotonic(id);
    card.item(phrase("Retry window:"), viz::countdown(left_us, params.retry_window_us));
  }
  if (client.attempt > 1) card.item(phrase("Timeout, retry {}", {client.attempt - 1}));
  if (client.told == Client::Told::ok) {  // receipts tell the orders of several clients apart
    card.item(world.template count<Client>() > 1 ? phrase("Has receipt {}", {client.receipt})
                                                 : phrase("Confirmed"),
              viz::Status::good);
  }
  if (client.told == Client::Told::ok && !is_charged(world, id, client.disk.orders))
    card.item(phrase("Never charged"), viz::Status::bad);
  if (client.told == Client::Told::waiting) card.note(phrase("Waiting"));
  if (client.told == Client::Told::failed) card.item(phrase("Rejected"), viz::Status::warning);
  if (client.told == Client::Told::unknown) card.item(phrase("No answer"), viz::Status::warning);
}

inline void add_shop_card(NodeId id, const OrderService& shop, viz::Views& views) {
  viz::CardWriter card(views, id, 2);
  if (shop.disk.results.empty() && shop.calls.empty()) card.note(phrase("No key stored"));
  auto stored = shop.disk.results.end();
  std::advance(stored, -std::min<std::ptrdiff_t>(2, std::ssize(shop.disk.results)));
  for (; stored != shop.disk.results.end(); ++stored)
    card.item(phrase("Key {} stored", {stored->first.value}));
  for (const PlaceOrder& call : shop.calls)
    card.item(phrase("Key {} not stored yet", {call.key.value}), viz::Status::warning);
}

template <class P>
void add_bank_card(const View<P>& world, NodeId id, const PaymentProvider& bank,
                   viz::Views& views) {
  const Params& params = world.params();
  const std::int64_t clients = world.template count<Client>();
  const auto charges_shown =
      static_cast<std::int32_t>(std::min<std::int64_t>(clients + 1, 5));  // one may be repeated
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
    if (responses[charge->receipt] <= 1 || charge->key == Token{}) continue;
    card.item(params.method == Method::put ? phrase("Id {} seen before", {charge->key.value})
                                           : phrase("Key {} seen before", {charge->key.value}),
              viz::Status::good);
  }
  if (charges.empty() || params.store != Store::atomic || params.key == KeyPer::none) return;
  if (charges.back().key == Token{}) card.item(phrase("Its key has expired"), viz::Status::warning);
  viz::for_each_timer<KeyExpires>(world, id, [&](KeyExpires timer, viz::Cell left) {
    if (timer.key == charges.back().key && left.total <= minutes(1))
      card.item(phrase("Key {} expires in", {timer.key.value}), std::move(left));
  });
}

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  world.template for_each<Client>(
      [&](NodeId id, const Client& client) { add_client_card(world, id, client, views); });
  world.template for_each<OrderService>([&](NodeId id, const OrderService& shop) {
    if (OrderService::looks_up(world.params(), Token{1})) return add_shop_card(id, shop, views);
    const viz::CardWriter name_only(views, id, 0);  // it only forwards
  });
  world.template for_each<PaymentProvider>(
      [&](NodeId id, const PaymentProvider& bank) { add_bank_card(world, id, bank, views); });
}

}  // namespace netsplit::idempotency
