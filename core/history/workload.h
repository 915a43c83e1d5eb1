// What a recorded history is about, told from the names of its operations and the shape of their
// values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/history/history_reader.h"

namespace netsplit::check {

enum class Workload : std::uint8_t {
  object,       // one that clients share; which one, core/history/linearizability finds out
  list_append,  // transactions that append to lists and read them whole
  rw_register,  // transactions that read and write registers, each value once
  set_full,     // elements are added, and the whole set is read
  broadcast,    // the same, of messages
  counter,      // `add`, `inc` or `dec`, and `read` of the sum
  bank,         // `transfer`, and `read` of all accounts
  unique_ids,   // `generate`
  log,          // `send` and `poll`, as Kafka's
  echo,         // `echo`
  total_queue   // `enqueue` and `dequeue` in any order; only when it is asked for
};

// "list-append"; empty of an object.
std::string name_of_workload(Workload workload);
std::optional<Workload> workload_named(std::string_view name);

Workload guessed_workload(const RecordedHistory& history);

// Whether values are `[key value]`, as Jepsen's jepsen.independent writes them: each is a pair, and
// reads ask for `[key nil]`.
bool values_name_keys(const RecordedHistory& history);

// Of what changes a counter, 1 or -1: `add`, `inc`, `decrement`; else 0.
int direction_of_count(std::string_view function);

// Whether the value is a list of [function key value], and the functions are among a transaction's:
// r, w, append, read, write. Reads may leave out the value.
bool is_transaction(const Datum& value);
// A transaction under an independent key, [7 [[:w :x 1]]], as [[:w [7 :x] 1]]. Any other value
// stays as it is.
Datum unwrapped_transaction(Datum value);
// Of a value that is like a transaction but for one function, such as `inc`: that function.
std::string foreign_to_transactions(const Datum& value);
// Requires: a part of a transaction.
inline Datum value_in(const Datum& part) { return part.items.size() > 2 ? part.items[2] : Datum{}; }

}  // namespace netsplit::check
