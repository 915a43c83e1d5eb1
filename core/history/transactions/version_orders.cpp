#include "core/history/transactions/version_orders.h"

#include "core/base/hash.h"

namespace netsplit::check {

WriteTable::WriteTable(const TransactionHistory& history) : history_(history) {
  transactions_.resize(history.parts.size());
  std::size_t writes = 0;
  for (std::size_t i = 0; i < history.transactions.size(); ++i) {
    const Transaction& one = history.transactions[i];
    for (std::uint32_t part = one.from; part < one.from + one.count; ++part) {
      transactions_[part] = static_cast<std::int32_t>(i);
      writes += history.parts[part].writes ? 1 : 0;
    }
  }
  std::size_t size = 16;
  while (size < writes * 2) size *= 2;
  slots_.assign(size, -1);
  for (std::size_t part = 0; part < history.parts.size(); ++part) {
    const TransactionPart& one = history.parts[part];
    if (!one.writes) continue;
    std::int32_t& slot = slots_[slot_of(one.key, one.value)];
    if (slot < 0) {
      slot = static_cast<std::int32_t>(part);
    } else if (repeated_ < 0) {
      repeated_ = static_cast<std::int32_t>(part);
      first_of_repeated_ = slot;
    }
  }
}

std::size_t WriteTable::slot_of(std::int32_t key, ValueCode value) const {
  const std::size_t mask = slots_.size() - 1;
  auto at = static_cast<std::size_t>(
                mix64(static_cast<std::uint64_t>(value) ^ mix64(static_cast<std::uint64_t>(key)))) &
            mask;
  for (; slots_[at] >= 0; at = (at + 1) & mask) {
    const TransactionPart& one = history_.parts[static_cast<std::size_t>(slots_[at])];
    if (one.key == key && one.value == value) break;
  }
  return at;
}

std::int32_t WriteTable::find(std::int32_t key, ValueCode value) const {
  return slots_[slot_of(key, value)];
}

std::vector<std::int32_t> longest_reads(const TransactionHistory& history) {
  std::vector<std::int32_t> longest(history.keys.size(), -1);
  for (std::size_t part = 0; part < history.parts.size(); ++part) {
    const TransactionPart& one = history.parts[part];
    if (one.writes || one.count == 0) continue;
    std::int32_t& best = longest[static_cast<std::size_t>(one.key)];
    if (best < 0 || history.parts[static_cast<std::size_t>(best)].count < one.count)
      best = static_cast<std::int32_t>(part);
  }
  return longest;
}

}  // namespace netsplit::check
