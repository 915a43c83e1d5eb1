// Transactions on many lists, or on many registers, as arrays: who read what, and wrote what.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/phrase.h"
#include "core/base/result.h"
#include "core/history/history_reader.h"

namespace netsplit::check {

// A value is a whole number, or stands for one of the history's texts.
using ValueCode = std::int64_t;

struct TransactionPart {
  bool writes = false;   // appends, or sets the register
  bool is_list = false;  // a read that returned a list
  std::int32_t key = 0;
  ValueCode value = nothing;  // written, or a register's when it was read
  // What a list held when it was read: so many of the history's elements from here on.
  std::uint32_t from = 0;
  std::uint32_t count = 0;
};

struct Transaction {
  std::int32_t client = 0;
  Outcome outcome = Outcome::unknown;
  std::int64_t invoked = 0;
  std::int64_t completed = 0;
  std::int64_t line = 0;
  std::uint32_t from = 0;  // so many of the history's parts from here on
  std::uint32_t count = 0;
};

struct TransactionHistory {
  bool lists = false;         // otherwise registers
  bool starts_empty = false;  // a register has no initial value
  HistoryWarnings warnings;
  std::vector<Transaction> transactions;
  std::vector<TransactionPart> parts;
  std::vector<ValueCode> elements;
  std::vector<std::string> keys;
  std::vector<std::string> texts;
  std::vector<std::string> clients;

  const TransactionPart* begin_of(const Transaction& one) const { return parts.data() + one.from; }
  const TransactionPart* end_of(const Transaction& one) const { return begin_of(one) + one.count; }
  // By their places.
  const Transaction& transaction(std::int32_t i) const {
    return transactions[static_cast<std::size_t>(i)];
  }
  const TransactionPart& part(std::int32_t i) const { return parts[static_cast<std::size_t>(i)]; }
  bool failed(std::int32_t i) const { return transaction(i).outcome == Outcome::failed; }
  bool happened(std::int32_t i) const { return transaction(i).outcome == Outcome::ok; }
  const std::string& key_name(std::int32_t key) const {
    return keys[static_cast<std::size_t>(key)];
  }
  // What was read of a list.
  const ValueCode* list(const TransactionPart& read) const { return elements.data() + read.from; }
  std::string name_of(ValueCode value) const;
  std::string describe(const TransactionPart& part) const;
  // "append 1 to x, read y [1 2]"
  std::string describe(const Transaction& transaction) const;
  // "line 7, process 2: append 1 to x"
  Phrase named(std::int32_t transaction) const;
};

// Of a transaction that was not answered with :ok only what it writes is known. Errors: what is no
// transaction, with its line.
Result<TransactionHistory> transactions_of(const RecordedHistory& recorded);

}  // namespace netsplit::check
