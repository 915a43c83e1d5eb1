// What the window shows: the provider's ledger, and the idempotency keys that are remembered.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/protocols/idempotency/client.h"
#include "core/protocols/idempotency/server.h"
#include "core/protocols/parts/attempt_views.h"
#include "core/sim/data_views.h"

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

// Names an order that was answered again with the receipt of its only charge.
template <class P>
void explain_deduplication(const View<P>& world, const PaymentProvider& provider,
                           const viz::Views& views, viz::DataView& table) {
  std::map<std::pair<NodeId, std::int64_t>, std::int64_t> charges;
  for (const PaymentProvider::Entry& charge : viz::recent_items(provider.disk.charges))
    ++charges[{charge.intent.value.client, charge.intent.value.order}];
  std::set<std::pair<NodeId, std::int64_t>> answered;  // by sender and receipt
  const auto visit = [&](const Event& event, const auto& m) {
    const Intent& intent = m.intent.value;
    if (answered.emplace(event.node, m.receipt).second ||
        charges[{intent.client, intent.order}] != 1)
      return;
    const std::string order = world.name(intent.client) + " #" + std::to_string(intent.order);
    table.say(world.params().method == Method::put
                  ? "The repeated PUT of " + order + " changed nothing."
                  : "The retry of " + order + " was deduplicated.",
              viz::Status::good);
  };
  viz::for_each_event<Charged>(world, views, EventKind::send, visit);
  viz::for_each_event<Placed>(world, views, EventKind::send, visit);
}

// A hexagon would stand for a fencing token.
inline viz::Cell key_cell(Token key) {
  return key == Token{} ? viz::muted("–") : viz::Cell("k" + std::to_string(key.value));
}

template <class P>
void add_ledger(const View<P>& world, NodeId id, const PaymentProvider& provider,
                viz::Views& views) {
  const Params& params = world.params();
  const bool by_id = params.method == Method::put;
  const bool keeps_keys = by_id || (params.store == Store::atomic && params.key != KeyPer::none);
  const char* title = keeps_keys ? "Charges and idempotency keys" : "Charges";
  viz::DataView& table =
      views.table(by_id ? "Charges: PUT /orders/id" : title, {"order", "amount"});
  table.owner = id;
  if (keeps_keys) table.columns.emplace_back(by_id ? "order id" : "key");
  std::map<Token, viz::Cell> time_to_live;
  viz::for_each_timer<KeyExpires>(world, id, [&](KeyExpires timer, viz::Cell left) {
    time_to_live[timer.key] = std::move(left);
  });
  std::set<std::pair<NodeId, std::int64_t>> charged;
  for (const PaymentProvider::Entry& charge : viz::recent_items(provider.disk.charges)) {
    const Intent& intent = charge.intent.value;
    const bool again = !charged.emplace(intent.client, intent.order).second;
    const std::string order = world.name(intent.client) + " #" + std::to_string(intent.order);
    viz::Row& row = table.row(order, {dollars(charge.amount) + (again ? " again" : "")});
    if (again) row.status = viz::Status::bad;
    if (!keeps_keys) continue;
    // A short table keeps its warnings, so the keys of finished orders must not crowd out the rest.
    const Client* client = world.template as<Client>(intent.client);
    const bool is_latest = client != nullptr && client->disk.orders == intent.order;
    const viz::Cell expired = is_latest ? viz::warning("expired") : viz::muted("expired");
    row.add(charge.key == Token{} ? expired : key_cell(charge.key));
    if (time_to_live.contains(charge.key)) row.add(time_to_live[charge.key]);
  }
  const std::int64_t ordered = ordered_total(world);
  const std::string taken = dollars(provider.disk.taken);
  table.row("charged", {provider.disk.taken > ordered ? viz::bad(taken) : taken}).total = true;
  table.row("ordered", {dollars(ordered)}).total = true;
  explain_deduplication(world, provider, views, table);
}

inline viz::Cell outcome_of(const Client& client) {
  switch (client.told) {
    case Client::Told::waiting:
      return "attempt " + std::to_string(client.attempt);
    case Client::Told::ok:
      return viz::good("receipt " + std::to_string(client.receipt));
    case Client::Told::failed:
      return viz::warning("refused");
    case Client::Told::unknown:
      return viz::warning("outcome unknown");
    case Client::Told::nothing:
      break;
  }
  return viz::muted("no order");
}

template <class P>
void add_retry_windows(const View<P>& world, viz::Views& views) {
  const Time window_us = world.params().retry_window_us;
  viz::DataView& table = views.table("Retry window left");
  world.template for_each<Client>([&](NodeId id, const Client& client) {
    if (client.disk.orders == 0) return;
    const Time left_us = client.disk.ordered_us.value + window_us - world.monotonic(id);
    table.row(id, {viz::countdown(left_us, window_us)});
  });
}

template <class P>
void add_attempts(const View<P>& world, viz::Views& views) {
  AttemptPicture picture(world, views, true);
  viz::for_each_event<PlaceOrder>(world, views, EventKind::send,
                                  [&](const Event& event, const PlaceOrder& m) {
                                    picture.orders[event.index] = m.intent.value.order;
                                  });
  const auto note_receipt = [&](const Event& event, const auto& m) {
    picture.receipts[event.index] = m.receipt;
  };
  viz::for_each_event<Charged>(world, views, EventKind::send, note_receipt);
  viz::for_each_event<Placed>(world, views, EventKind::send, note_receipt);
  picture.add();
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  if (wants_picture(views, "attempts") || wants_cards(views)) add_attempts(world, views);
  if (!views.wants("tables")) return;
  std::set<std::pair<NodeId, std::int64_t>> charged;
  world.template for_each<PaymentProvider>([&](NodeId id, const PaymentProvider& provider) {
    add_ledger(world, id, provider, views);
    for (const PaymentProvider::Entry& charge : provider.disk.charges) {
      const Intent& intent = charge.intent.value;
      const Client* client = world.template as<Client>(intent.client);
      if (client != nullptr && client->disk.orders == intent.order)
        charged.emplace(intent.client, intent.order);
    }
  });
  if (OrderService::looks_up(world.params(), Token{1})) {
    world.template for_each<OrderService>([&](NodeId id, const OrderService& service) {
      viz::DataView& keys = views.table("Idempotency keys");
      keys.owner = id;
      for (const auto& [key, first] : service.disk.results)
        keys.row("", {key_cell(key), "receipt " + std::to_string(first.receipt)});
      for (const PlaceOrder& call : service.calls)
        keys.row("", {key_cell(call.key), viz::warning("in progress, not stored")});
    });
  }
  viz::DataView& clients = views.table("Latest order of each client");
  world.template for_each<Client>([&](NodeId id, const Client& client) {
    if (client.disk.orders == 0) return;
    viz::Row& row = clients.row(id, {dollars(client.disk.amount)});
    if (client.key != Token{}) row.add(key_cell(client.key));
    if (client.told != Client::Told::ok || charged.contains({id, client.disk.orders})) {
      row.add(outcome_of(client));
      return;
    }
    row.add("never charged").status = viz::Status::bad;
    clients.say(world.name(id) + " got the receipt of an earlier order.", row.status);
  });
  if (world.params().retry_window_us > 0) add_retry_windows(world, views);
}

}  // namespace netsplit::idempotency
