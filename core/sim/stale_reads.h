// Reads that miss a write which was over before they began: what a register that is at least
// "regular" never shows (Lamport, "On interprocess communication", 1986, here for several writers).
// It asks less than linearizability: reads beside a write may still disagree about it. For
// protocols whose clients `read` and `write` (core/run/operation.h), by key.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/sim/protocol.h"
#include "core/sim/view.h"

namespace netsplit {

// visit(const OperationRecord&) for each of the clients' operations of this name, in order.
template <class P, class Visit>
void each_operation(const View<P>& view, std::string_view name, Visit visit,
                    std::int64_t from = 0) {
  const auto& history = view.history();
  for (std::int64_t i = std::max(from, history.first()); i < history.size(); ++i)
    if (history[i].operation.name == name) visit(history[i]);
}

// The writes of a history, so that each read is judged in a blink.
class KnownWrites {
 public:
  // Operations before the index `from` are ignored.
  template <class P>
  explicit KnownWrites(const View<P>& view, std::int64_t from = 0) {
    const auto add = [&](const OperationRecord& one) {
      if (one.outcome == Outcome::failed) return;
      Key& key = keys_[one.operation.key];
      const Time over_us = one.outcome == Outcome::ok ? one.completed_us : never_us;
      Time& last_us = key.over_us.try_emplace(one.operation.argument, over_us).first->second;
      last_us = std::max(last_us, over_us);
      if (one.outcome == Outcome::ok) key.done.emplace_back(one.completed_us, one.invoked_us);
    };
    each_operation(view, "write", add, from);
    for (auto& [number, key] : keys_) {
      std::sort(key.done.begin(), key.done.end());
      for (std::size_t i = 1; i < key.done.size(); ++i)
        key.done[i].second = std::max(key.done[i].second, key.done[i - 1].second);
    }
  }

  // What the read answers must have been written by a write that was not over before the last of
  // those began that were over before the read.
  bool miss(const OperationRecord& read) const {
    if (read.outcome != Outcome::ok || read.operation.name != "read") return false;
    const auto known = keys_.find(read.operation.key);
    if (known == keys_.end()) return false;
    const Key& key = known->second;
    const auto after = std::partition_point(key.done.begin(), key.done.end(), [&](const auto& one) {
      return one.first < read.invoked_us;
    });
    if (after == key.done.begin()) return false;
    const auto written = key.over_us.find(read.result);
    return written == key.over_us.end() || written->second < (after - 1)->second;
  }

 private:
  struct Key {
    // Of the writes that are done: when each was over, and when the last of all so far began.
    std::vector<std::pair<Time, Time>> done;
    std::map<std::int64_t, Time> over_us;  // of each value, when its last write was over, if ever
  };
  std::map<std::int64_t, Key> keys_;
};

template <class P>
bool is_stale(const View<P>& view, const OperationRecord& read) {
  return KnownWrites(view).miss(read);
}

// Always, of history: a read misses no write that was over before it began.
template <class P>
Verdict fresh_reads(const View<P>& view) {
  const KnownWrites writes(view);
  const auto& history = view.history();
  for (std::int64_t i = history.first(); i < history.size(); ++i) {
    const OperationRecord& read = history[i];
    if (!writes.miss(read)) continue;

    return violated(
        read.result == nothing
            ? phrase("{} read no value, although a write had completed before the read began.",
                     {view.name(read.client)})
            : phrase("{} read {}, although a later write had completed before the read began.",
                     {view.name(read.client), read.result}),
        {read.client}, {read.invoked_event, read.completed_event});
  }
  return holds();
}

template <class P>
std::int64_t stale_reads(const View<P>& view) {
  const KnownWrites writes(view);
  std::int64_t count = 0;
  each_operation(view, "read",
                 [&](const OperationRecord& read) { count += writes.miss(read) ? 1 : 0; });
  return count;
}

}  // namespace netsplit
