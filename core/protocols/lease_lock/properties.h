// What a lease promises, and what fencing adds.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/lease_lock/client.h"
#include "core/protocols/lease_lock/lock_service.h"
#include "core/protocols/lease_lock/storage.h"
#include "core/sim/view.h"

namespace netsplit::lease_lock {

template <class P>
std::int64_t leases(const View<P>& view) {
  return view.template sum<LockService>(
      [](const LockService& service) { return service.disk.next.value - 1; });
}

template <class P>
std::int64_t writes(const View<P>& view) {
  return view.template sum<Storage>([](const Storage& storage) { return storage.disk.version; });
}

// Always: what storage holds was written with the highest token it has ever taken.
template <class P>
Verdict no_stale_write(const View<P>& view) {
  Verdict verdict = holds();
  view.template for_each_changed<Storage>([&](NodeId id, const Storage& storage) {
    const auto& disk = storage.disk;
    if (disk.token >= disk.highest) return;
    verdict = violated(
        phrase("{} accepted {}'s write with token {} after a write with token {}.",
               {view.name(id), view.name(disk.value), disk.token.value, disk.highest.value}),
        {id, disk.value});
  });
  return verdict;
}

// Always: what was read before a write is what the write has replaced.
template <class P>
Verdict no_lost_update(const View<P>& view) {
  Verdict verdict = holds();
  view.template for_each_changed<Storage>([&](NodeId id, const Storage& storage) {
    const NodeId lost = storage.disk.unread.value;
    if (lost == nobody) return;
    verdict = violated(
        phrase("{} accepted {}'s write, which overwrote {}'s update without having read it.",
               {view.name(id), view.name(storage.disk.value), view.name(lost)}),
        {id, storage.disk.value, lost});
  });
  return verdict;
}

// Always: what a client was told of its write is what became of it.
template <class P>
Verdict answers_true(const View<P>& view) {
  const Facts::Contradiction* lie = view.facts().contradiction("written");
  if (lie == nullptr) return holds();
  return violated(
      phrase("The write with token {} was reported as failed, but storage had applied it.",
             {lie->first.key}));
}

// Always: at most one client believes that it holds the lock. No lease can promise this.
template <class P>
Verdict one_believer(const View<P>& view) {
  const auto believes = [](const Client& client) {
    return client.state == Client::State::holding || client.state == Client::State::writing;
  };
  bool one_more = false;
  view.template for_each_changed<Client>(
      [&](NodeId, const Client& client) { one_more |= believes(client); });
  if (!one_more) return holds();
  std::vector<NodeId> believers;
  view.template for_each<Client>([&](NodeId id, const Client& client) {
    if (believes(client)) believers.push_back(id);
  });
  if (believers.size() < 2) return holds();
  return violated(phrase("{} and {} both believe that they hold the lock.",
                         {view.name(believers[0]), view.name(believers[1])}),
                  believers);
}

// Finally: every client has an answer, if only "unknown".
template <class P>
Verdict all_answered(const View<P>& view) {
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& record = view.history()[i];
    if (record.outcome != Outcome::pending) continue;
    return violated(
        phrase("{} is still waiting for a response to its write.", {view.name(record.client)}),
        {record.client});
  }
  return holds();
}

}  // namespace netsplit::lease_lock
