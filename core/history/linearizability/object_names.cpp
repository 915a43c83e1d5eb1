#include "core/history/linearizability/object_names.h"

#include <algorithm>
#include <array>
#include <initializer_list>

#include "core/base/names.h"

namespace netsplit::check {

std::string name_of_object(ObjectKind object) {
  constexpr std::array<std::string_view, 7> names{
      "register", "cas-register", "key-value", "lock", "set", "queue", "multi-register"};
  return std::string(names[static_cast<std::size_t>(object)]);
}

std::string object_in_words(const History& history) {
  if (history.object != ObjectKind::key_value) return name_of_object(history.object);
  return history.keys.empty() ? "text register" : "key-value store";
}

const std::vector<std::pair<std::string, Verb>>& verbs() {
  static const std::vector<std::pair<std::string, Verb>> known{
      {"read", Verb::read},       {"get", Verb::read},          {"write", Verb::write},
      {"put", Verb::write},       {"append", Verb::append},     {"cas", Verb::cas},
      {"acquire", Verb::acquire}, {"lock", Verb::acquire},      {"release", Verb::release},
      {"unlock", Verb::release},  {"delete", Verb::remove},     {"add", Verb::add},
      {"remove", Verb::remove},   {"contains", Verb::contains}, {"enqueue", Verb::enqueue},
      {"dequeue", Verb::dequeue}, {"drain", Verb::dequeue}};
  return known;
}

ObjectKind guessed_object(const History& history, bool keyed) {
  const auto uses = [&](std::initializer_list<Verb> some) {
    for (const HistoryOperation& operation : history.operations) {
      if (std::find(some.begin(), some.end(), operation.verb) != some.end()) return true;
    }
    return false;
  };
  if (keyed || uses({Verb::append})) return ObjectKind::key_value;
  if (uses({Verb::acquire, Verb::release})) return ObjectKind::lock;
  if (uses({Verb::enqueue, Verb::dequeue})) return ObjectKind::queue;
  if (uses({Verb::add, Verb::contains})) return ObjectKind::set;
  if (uses({Verb::remove}) && !uses({Verb::read, Verb::write, Verb::cas})) return ObjectKind::set;
  return uses({Verb::cas}) ? ObjectKind::cas_register : ObjectKind::reg;
}

bool has_keys(const History& history) {
  const bool may = history.object == ObjectKind::lock || history.object == ObjectKind::queue;
  return history.object == ObjectKind::key_value || (may && !history.keys.empty());
}

std::int64_t part_of(const History& history, const HistoryOperation& operation) {
  if (history.object == ObjectKind::set) return operation.argument;
  return has_keys(history) ? operation.key : 0;
}

const HistoryOperation* first_foreign(const History& history) {
  constexpr std::array<std::array<Verb, 4>, 7> understood{
      {{Verb::read, Verb::write, Verb::write, Verb::write},
       {Verb::read, Verb::write, Verb::cas, Verb::cas},
       {Verb::read, Verb::write, Verb::append, Verb::cas},
       {Verb::acquire, Verb::release, Verb::release, Verb::release},
       {Verb::add, Verb::remove, Verb::contains, Verb::contains},
       {Verb::enqueue, Verb::dequeue, Verb::dequeue, Verb::dequeue},
       {Verb::transact, Verb::transact, Verb::transact, Verb::transact}}};
  const auto& verbs = understood[static_cast<std::size_t>(history.object)];
  for (const HistoryOperation& operation : history.operations) {
    if (std::find(verbs.begin(), verbs.end(), operation.verb) == verbs.end()) return &operation;
  }
  return nullptr;
}

std::string foreign_sentence(const History& history, const HistoryOperation& operation) {
  return "a " + object_in_words(history) + " does not support the operation \"" +
         std::string(enumerator_name_of(operation.verb)) + "\"";
}

}  // namespace netsplit::check
