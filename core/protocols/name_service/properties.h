// How often a call goes where nobody is.
#pragma once

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "core/protocols/name_service/client.h"
#include "core/protocols/name_service/instance.h"
#include "core/protocols/name_service/name_service.h"
#include "core/sim/view.h"

namespace netsplit::name_service {

inline constexpr std::int64_t errors_limit_ppm = 100'000;

// Whether a client may wait for a call that came too late.
template <class P>
bool waits_in_vain(const View<P>& view) {
  using Calls = std::set<std::pair<NodeId, std::int64_t>>;
  return view.template suspects<Calls>([&](Calls& late) {
    bool found = false;
    const auto look_at = [&](NodeId id, const Client& client) {
      found |= client.waiting && late.contains({id, client.disk.number});
    };
    view.template for_each_changed<Instance>([&](NodeId, const Instance& instance) {
      if (instance.too_late == 0) return;
      const NodeId caller = instance.last_late.client;
      late.insert({caller, instance.last_late.number});
      if (const Client* client = view.template as<Client>(caller)) look_at(caller, *client);
    });
    view.template for_each_changed<Client>(look_at);
    return found;
  });
}

// A call that its client has given up meanwhile does no harm, however late it comes.
template <class P>
Verdict none_too_late(const View<P>& view) {
  if (!waits_in_vain(view)) return holds();
  Verdict verdict = holds();
  view.template for_each<Instance>([&](NodeId id, const Instance& instance) {
    const Client* client =
        instance.too_late == 0 ? nullptr : view.template as<Client>(instance.last_late.client);
    if (client == nullptr || !verdict.holds) return;
    if (client->waiting && client->disk.number == instance.last_late.number)
      verdict =
          violated(phrase("{} has been retired, but a client is still waiting for its response.",
                          {view.name(id)}),
                   {id});
  });
  return verdict;
}

template <class P>
std::int64_t errors(const View<P>& view) {
  std::int64_t sum = 0;
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i)
    sum += view.history()[i].outcome == Outcome::unknown ? 1 : 0;
  return sum;
}

template <class P>
Verdict few_errors(const View<P>& view) {
  const std::int64_t failed = errors(view);
  const std::int64_t calls = std::max<std::int64_t>(1, view.history().size());
  return measured(failed * 1'000'000 / calls, errors_limit_ppm,
                  phrase("{} of {} calls failed.", {failed, calls}));
}

template <class P>
bool is_stale_address(const View<P>& view, NodeId address) {
  const Instance* server = view.template as<Instance>(address);
  const Condition condition = view.condition(address);
  return condition == Condition::down || condition == Condition::absent ||
         (server != nullptr && server->disk.state == Instance::State::retired);
}

template <class P>
Verdict nobody_stale(const View<P>& view) {
  Verdict verdict = holds();
  view.template for_each<Client>([&](NodeId id, const Client& client) {
    for (const NodeId address : client.cache) {
      if (is_stale_address(view, address) && verdict.holds)
        verdict = violated(phrase("{} still caches the address of {}, which is retired or down.",
                                  {view.name(id), view.name(address)}),
                           {id, address});
    }
  });
  return verdict;
}

}  // namespace netsplit::name_service
