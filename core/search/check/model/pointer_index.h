// A hash table from 64-bit hashes to values that are stored elsewhere. It uses open addressing with
// linear probing, and takes the low bits of a key as they are.
#pragma once

#include <algorithm>
#include <cstdint>

#include "core/base/large_array.h"

namespace netsplit::check {

template <class Value>
class PointerIndex {
 public:
  std::size_t size() const { return size_; }
  std::int64_t bytes_held() const {
    return static_cast<std::int64_t>(slots_.size() * sizeof(Slot));
  }

  // Null if the key is unknown.
  Value* find(std::uint64_t key) const {
    if (size_ == 0) return nullptr;
    for (std::size_t at = key & (slots_.size() - 1);; at = (at + 1) & (slots_.size() - 1)) {
      if (slots_[at].value == nullptr || slots_[at].key == key) return slots_[at].value;
    }
  }

  // Stage 0 prefetches the key's first slot, and stage 1 prefetches the value in that slot.
  void fetch(std::uint64_t key, int stage) const {
    if (slots_.empty()) return;
    const Slot& slot = slots_[key & (slots_.size() - 1)];
    if (stage == 0)
      prefetch(&slot);
    else if (slot.value != nullptr)
      prefetch(slot.value);
  }

  // Requires: the key is unknown.
  void add(std::uint64_t key, Value* value) {
    if (++size_ * 2 > slots_.size()) grow();
    put({key, value});
  }

  void clear() {
    size_ = 0;
    slots_.assign(std::min<std::size_t>(slots_.size(), 1024), Slot{});
  }

 private:
  struct Slot {
    std::uint64_t key = 0;
    Value* value = nullptr;  // null in a free slot
  };

  void put(Slot slot) {
    std::size_t at = slot.key & (slots_.size() - 1);
    while (slots_[at].value != nullptr) at = (at + 1) & (slots_.size() - 1);
    slots_[at] = slot;
  }
  void grow() {
    LargeArray<Slot> old(slots_.empty() ? 64 : slots_.size() * 2);
    old.swap(slots_);
    for (const Slot& slot : old) {
      if (slot.value != nullptr) put(slot);
    }
  }

  LargeArray<Slot> slots_;
  std::size_t size_ = 0;
};

}  // namespace netsplit::check
