// How often an order is charged, and whether its client was told the truth.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "core/protocols/idempotency/client.h"
#include "core/protocols/idempotency/server.h"
#include "core/protocols/parts/attempt_views.h"
#include "core/sim/view.h"

namespace netsplit::idempotency {

// How often each order was charged, with the amount that was asked for.
class ChargeCounts {
 public:
  // Counts the charges that are new since the last call, or all of them if some may have changed.
  template <class P>
  void update(const View<P>& view) {
    view.template for_each_changed<PaymentProvider>([&](NodeId id,
                                                        const PaymentProvider& provider) {
      std::vector<Order>& counted = counted_[id];
      const auto& charges = provider.disk.charges;
      if (view.params().method == Method::put || charges.size() < counted.size()) {
        for (const Order& order : counted) --counts_[order];
        counted.clear();
      }
      while (counted.size() < charges.size()) {
        const auto& charge = charges[counted.size()];
        counted.emplace_back(charge.intent.value.client, charge.intent.value.order, charge.amount);
        ++counts_[counted.back()];
      }
    });
  }

  std::int64_t of(const OperationRecord& order) const {
    const auto found = counts_.find({order.client, order.operation.key, order.operation.argument});
    return found == counts_.end() ? 0 : found->second;
  }

 private:
  using Order = std::tuple<NodeId, std::int64_t, std::int64_t>;  // client, number and amount
  std::map<NodeId, std::vector<Order>> counted_;                 // by provider
  std::map<Order, std::int64_t> counts_;
};

template <class P>
std::int64_t requests(const View<P>& view) {
  return view.template sum<Client>([](const Client& client) { return client.disk.requests; });
}

template <class P>
std::int64_t keys_kept(const View<P>& view) {
  std::int64_t count = 0;
  view.template for_each<OrderService>([&](NodeId, const OrderService& shop) {
    count += static_cast<std::int64_t>(shop.disk.results.size());
  });
  view.template for_each<PaymentProvider>([&](NodeId, const PaymentProvider& provider) {
    for (const auto& entry : provider.disk.charges) count += entry.key != Token{} ? 1 : 0;
  });
  return count;
}

template <class P>
std::int64_t charged_too_much(const View<P>& view) {
  ChargeCounts charges;
  charges.update(view);
  std::int64_t sum = 0;
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& order = view.history()[i];
    sum += std::max<std::int64_t>(0, charges.of(order) - 1) * order.operation.argument;
  }
  return sum;
}

// wrong(order, how often it was charged) is empty, or what is wrong.
template <class P, class Wrong>
Verdict every_order(const View<P>& view, Wrong wrong) {
  auto& charges = view.template notes<ChargeCounts>();
  charges.update(view);
  // A charge is an order's effect, which changes the order too; but for one that replaces another.
  if (view.only_changes() && view.params().method != Method::put) {
    bool found = false;
    view.for_each_changed_operation(
        [&](const OperationRecord& order) { found |= !wrong(order, charges.of(order)).empty(); });
    if (!found) return holds();
  }
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& order = view.history()[i];
    const Phrase why = wrong(order, charges.of(order));
    if (!why.empty()) return violated(why, {order.client});
  }
  return holds();
}

template <class P>
Verdict at_most_once(const View<P>& view) {
  return every_order(view, [&](const OperationRecord& order, std::int64_t charges) -> Phrase {
    if (charges < 2) return {};
    return phrase("{}'s order for {} was charged {} times.",
                  {view.name(order.client), dollars(order.operation.argument), charges});
  });
}

template <class P>
Verdict answers_true(const View<P>& view) {
  return every_order(view, [&](const OperationRecord& order, std::int64_t charges) -> Phrase {
    if (order.outcome == Outcome::ok && charges == 0)
      return phrase("{}'s order for {} was reported as OK but was never charged.",
                    {view.name(order.client), dollars(order.operation.argument)});
    if (order.outcome == Outcome::failed && charges > 0)
      return phrase("{}'s order for {} was reported as failed but was charged.",
                    {view.name(order.client), dollars(order.operation.argument)});
    return {};
  });
}

// Finally. Whoever crashed before it was told of a refusal was refused all the same.
template <class P>
Verdict at_least_once(const View<P>& view) {
  const auto& refused = view.facts().of("refused");
  return every_order(view, [&](const OperationRecord& order, std::int64_t charges) -> Phrase {
    if (charges > 0 || order.outcome == Outcome::failed) return {};
    for (std::int64_t i = 0; i < refused.size(); ++i) {
      if (refused[i].key == order.operation.key && refused[i].node == order.client) return {};
    }
    return phrase("{}'s order for {} was never charged.",
                  {view.name(order.client), dollars(order.operation.argument)});
  });
}

// Always: nobody is charged for an order so old that its key may be forgotten. Whoever asks that
// late, or whose request took that long, has been lucky at best.
template <class P>
Verdict charged_in_time(const View<P>& view) {
  const Params& p = view.params();
  if (p.key_expiry_us == 0 || p.method == Method::put || p.key == KeyPer::none) return holds();
  return every_order(view, [&](const OperationRecord& order, std::int64_t) -> Phrase {
    if (order.effects == 0 || order.last_effect_us - order.invoked_us <= p.key_expiry_us) return {};
    return phrase(
        "{}'s order for {} was charged {} after it was placed, but idempotency keys expire after "
        "{}.",
        {view.name(order.client), dollars(order.operation.argument),
         format_time_for_people(order.last_effect_us - order.invoked_us),
         format_time_for_people(p.key_expiry_us)});
  });
}

}  // namespace netsplit::idempotency
