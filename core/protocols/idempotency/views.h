// What the window shows: the provider's ledger, and the idempotency keys that are remembered.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/protocols/idempotency/client.h"
#include "core/protocols/idempotency/server.h"
#include "core/sim/data_views.h"

namespace netsplit::idempotency {

inline std::string dollars(std::int64_t amount) { return "$" + std::to_string(amount); }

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
void add_ledger(const View<P>& world, NodeId id, const PaymentProvider& provider,
                viz::Views& views) {
  const Params& params = world.params();
  const bool keeps_keys =
      params.method == Method::put || (params.store == Store::atomic && params.key != KeyPer::none);
  viz::DataView& table =
      views.table(keeps_keys ? "Charges and idempotency keys" : "Charges", {"order", "amount"});
  table.owner = id;
  if (keeps_keys) table.columns.emplace_back("key");
  std::map<Token, viz::Cell> time_to_live;
  viz::for_each_timer<KeyExpires>(world, id, [&](KeyExpires timer, viz::Cell left) {
    time_to_live[timer.key] = std::move(left);
  });
  std::set<std::pair<NodeId, std::int64_t>> charged;
  for (const PaymentProvider::Entry& charge : provider.disk.charges) {
    const Intent& intent = charge.intent.value;
    const bool again = !charged.emplace(intent.client, intent.order).second;
    const std::string order = world.name(intent.client) + " #" + std::to_string(intent.order);
    viz::Row& row = table.row(order, {dollars(charge.amount) + (again ? " again" : "")});
    if (again) row.status = viz::Status::bad;
    if (!keeps_keys) continue;
    row.add(charge.key == Token{} ? viz::warning("expired") : viz::token(charge.key));
    if (time_to_live.contains(charge.key)) row.add(time_to_live[charge.key]);
  }
  const std::int64_t ordered = ordered_total(world);
  const std::string taken = dollars(provider.disk.taken);
  table.row("charged", {provider.disk.taken > ordered ? viz::bad(taken) : taken}).total = true;
  table.row("ordered", {dollars(ordered)}).total = true;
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
void add_views(const View<P>& world, viz::Views& views) {
  world.template for_each<PaymentProvider>(
      [&](NodeId id, const PaymentProvider& provider) { add_ledger(world, id, provider, views); });
  if (OrderService::looks_up(world.params(), Token{1})) {
    world.template for_each<OrderService>([&](NodeId id, const OrderService& service) {
      viz::DataView& keys = views.table("Idempotency keys");
      keys.owner = id;
      for (const auto& [key, first] : service.disk.results)
        keys.row("", {viz::token(key), "receipt " + std::to_string(first.receipt)});
      for (const PlaceOrder& call : service.calls)
        keys.row("", {viz::token(call.key), viz::warning("in progress, not stored")});
    });
  }
  viz::DataView& clients = views.table("Latest order of each client");
  world.template for_each<Client>([&](NodeId id, const Client& client) {
    if (client.disk.orders == 0) return;
    viz::Row& row = clients.row(id, {dollars(client.disk.amount)});
    if (client.key != Token{}) row.add(viz::token(client.key));
    row.add(outcome_of(client));
  });
}

}  // namespace netsplit::idempotency
