// In which order the versions of each key came, and who wrote them.
#pragma once

#include <cstdint>
#include <vector>

#include "core/history/finding.h"
#include "core/history/transactions/transaction_history.h"

namespace netsplit::check {

// Who wrote which value to which key: open addressing over all writes.
class WriteTable {
 public:
  explicit WriteTable(const TransactionHistory& history);

  // The part that wrote it, as a place in the history's parts; -1 when nobody did.
  std::int32_t find(std::int32_t key, ValueCode value) const;
  // A part whose value had been written to its key before; -1 when there is none.
  std::int32_t repeated() const { return repeated_; }
  std::int32_t first_of_repeated() const { return first_of_repeated_; }
  // The transaction of each part.
  std::int32_t transaction_of(std::int32_t part) const {
    return transactions_[static_cast<std::size_t>(part)];
  }

 private:
  std::size_t slot_of(std::int32_t key, ValueCode value) const;

  const TransactionHistory& history_;
  std::vector<std::int32_t> slots_;
  std::vector<std::int32_t> transactions_;
  std::int32_t repeated_ = -1;
  std::int32_t first_of_repeated_ = -1;
};

// Of each list the longest that was read: the part that read it, or -1.
std::vector<std::int32_t> longest_reads(const TransactionHistory& history);

}  // namespace netsplit::check
