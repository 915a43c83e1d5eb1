// What has once been so, whoever forgets it: a server led a term, a value was decided, an entry was
// applied. Handlers establish facts; they stand outside the nodes' state, so that no crash, restart
// or snapshot takes them away, and only properties read them ("history variables": Abadi and
// Lamport, "The existence of refinement mappings", 1991).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/append_log.h"
#include "core/base/encode.h"
#include "core/base/ids.h"
#include "core/base/time.h"

namespace netsplit {

// `name` must point to a string literal. A fact is about its key (a term, an index, a transaction),
// and says a number, a node or both.
struct Fact {
  std::string_view name;
  std::int64_t key = 0;
  std::int64_t value = 0;
  NodeId node = nobody;
  friend bool operator==(const Fact&, const Fact&) = default;
};

template <class Sink>
void encode_fact(Sink& sink, const Fact& fact) {
  sink.text(fact.name);
  encode(sink, fact.key);
  encode(sink, fact.value);
  encode(sink, fact.node);
}

struct EstablishedFact : Fact {
  NodeId by = nobody;           // who established it first; a check does not know
  EventIndex event = no_event;  // at which
  Time at_us = 0;               // and when
};

class Facts {
 public:
  using List = AppendLog<EstablishedFact, 64>;

  // A fact that is known stays as it was established first. Cost: a binary search, and a move of
  // all with a higher key.
  void add(const Fact& fact, NodeId by, EventIndex event, Time at_us = 0);

  // Those of a name, by key, value and node.
  const List& of(std::string_view name) const;

  // How many of those come before this key and value. Cost: a binary search.
  std::int64_t before(std::string_view name, std::int64_t key,
                      std::int64_t value = INT64_MIN) const;
  // How many have the name, key and value of this one, whatever their node. Cost: two.
  std::int64_t count_like(const Fact& fact) const;

  // Cost: a binary search.
  bool has(const Fact& fact) const;

  // The first two that have the same key and differ, in the order in which they were established;
  // null while there are none. Cost: does not depend on how many facts there are.
  using Contradiction = std::pair<EstablishedFact, EstablishedFact>;
  const Contradiction* contradiction(std::string_view name) const;

  // visit(const EstablishedFact&) for all, by name, key, value and node.
  template <class Visit>
  void for_each(Visit visit) const {
    for (const Named& one : named_)
      for (std::int64_t i = 0; i < one.list.size(); ++i) visit(one.list[i]);
  }
  std::int64_t bytes_of_copy() const;
  std::int64_t bytes() const;

 private:
  struct Named {
    std::string_view name;
    List list;
    std::optional<Contradiction> contradiction;
  };
  const Named* find(std::string_view name) const;

  std::vector<Named> named_;  // by name
};

}  // namespace netsplit
