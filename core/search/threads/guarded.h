// Lets the threads of a search add to one result.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <vector>

namespace netsplit {

template <class Value>
class Guarded {
 public:
  template <class Change>
  void change(Change change) {
    const std::lock_guard lock(guard_);
    change(value_);
  }
  // Requires: no thread changes the value any more.
  const Value& settled() const { return value_; }

 private:
  std::mutex guard_;
  Value value_;
};

// Recognizes most repetitions of a recent hash, without a lock.
class RecentHashes {
 public:
  // Remembers the hash, and returns whether it was already known.
  bool repeats(std::uint64_t hash) {
    std::atomic<std::uint64_t>& slot = slots_[hash % slot_count];
    if (slot.load(std::memory_order_relaxed) == hash) return true;
    slot.store(hash, std::memory_order_relaxed);
    return false;
  }
  void clear() {
    for (std::atomic<std::uint64_t>& slot : slots_) slot.store(0, std::memory_order_relaxed);
  }

 private:
  static constexpr std::size_t slot_count = 1 << 14;
  std::vector<std::atomic<std::uint64_t>> slots_ =
      std::vector<std::atomic<std::uint64_t>>(slot_count);
};

}  // namespace netsplit
