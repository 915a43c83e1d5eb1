// The objects that histories are about: their names, the names of their operations, and which
// object a history speaks of.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/history/linearizability/linearizability.h"

namespace netsplit::check {

// "register", "cas-register", "key-value", "lock", "set", "queue", "multi-register".
std::string name_of_object(ObjectKind object);
// What the history is about, in a sentence: "key-value store".
std::string object_in_words(const History& history);

// What operations are called in files and in runs; several names may mean the same.
const std::vector<std::pair<std::string, Verb>>& verbs();

// Whether the object is a register, or one for each key. Whoever deletes there writes `nothing`.
constexpr bool is_register(ObjectKind object) {
  return object == ObjectKind::reg || object == ObjectKind::cas_register ||
         object == ObjectKind::key_value;
}

// The object that the operations speak of. `keyed`: they name keys.
ObjectKind guessed_object(const History& history, bool keyed);

// Which independent part of the history an operation belongs to: the key of a store, of one of
// several locks or of several queues; the element of a set; else 0.
std::int64_t part_of(const History& history, const HistoryOperation& operation);
bool has_keys(const History& history);  // parts are keys

// The first operation that the history's object does not have; null when there is none.
const HistoryOperation* first_foreign(const History& history);
std::string foreign_sentence(const History& history, const HistoryOperation& operation);

}  // namespace netsplit::check
