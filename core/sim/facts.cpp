#include "core/sim/facts.h"

#include <algorithm>
#include <tuple>

namespace netsplit {
namespace {

auto order_of(const Fact& fact) { return std::tuple(fact.key, fact.value, fact.node); }

// Requires: those that are so come first.
template <class IsSo>
std::int64_t count_first(const Facts::List& list, IsSo is_so) {
  std::int64_t low = 0, high = list.size();
  while (low < high) {
    const std::int64_t middle = low + (high - low) / 2;
    if (is_so(list[middle])) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

}  // namespace

const Facts::Named* Facts::find(std::string_view name) const {
  for (const Named& one : named_)
    if (one.name == name) return &one;
  return nullptr;
}

bool Facts::has(const Fact& fact) const {
  const List& list = of(fact.name);
  const std::int64_t at =
      count_first(list, [&](const Fact& one) { return order_of(one) < order_of(fact); });
  return at < list.size() && list[at] == fact;
}

void Facts::add(const Fact& fact, NodeId by, EventIndex event, Time at_us) {
  auto own = std::find_if(named_.begin(), named_.end(),
                          [&](const Named& one) { return one.name >= fact.name; });
  if (own == named_.end() || own->name != fact.name)
    own = named_.insert(own, {fact.name, {}, std::nullopt});
  List& list = own->list;
  // Most facts are about something newer than all before.
  const auto is_earlier = [&](const Fact& one) { return order_of(one) < order_of(fact); };
  const std::int64_t low =
      list.size() > 0 && is_earlier(list.back()) ? list.size() : count_first(list, is_earlier);
  if (low < list.size() && list[low] == fact) return;
  const EstablishedFact fresh{fact, by, event, at_us};
  if (!own->contradiction) {
    for (const std::int64_t beside : {low - 1, low}) {
      if (beside < 0 || beside >= list.size() || list[beside].key != fact.key) continue;
      own->contradiction.emplace(list[beside], fresh);
      break;
    }
  }
  list.push_back(fresh);
  for (std::int64_t at = list.size() - 1; at > low; --at) list.edit(at) = list[at - 1];
  if (low + 1 < list.size()) list.edit(low) = fresh;
}

const Facts::List& Facts::of(std::string_view name) const {
  static const List none;
  const Named* known = find(name);
  return known == nullptr ? none : known->list;
}

std::int64_t Facts::before(std::string_view name, std::int64_t key, std::int64_t value) const {
  return count_first(of(name), [&](const Fact& one) {
    return std::pair(one.key, one.value) < std::pair(key, value);
  });
}

std::int64_t Facts::count_like(const Fact& fact) const {
  const std::int64_t up_to = count_first(of(fact.name), [&](const Fact& one) {
    return std::pair(one.key, one.value) <= std::pair(fact.key, fact.value);
  });
  return up_to - before(fact.name, fact.key, fact.value);
}

const Facts::Contradiction* Facts::contradiction(std::string_view name) const {
  const Named* known = find(name);
  return known == nullptr || !known->contradiction ? nullptr : &*known->contradiction;
}

std::int64_t Facts::bytes_of_copy() const {
  auto bytes = static_cast<std::int64_t>(named_.capacity() * sizeof(Named));
  for (const Named& one : named_) bytes += one.list.bytes_of_copy();
  return bytes;
}

std::int64_t Facts::bytes() const {
  std::int64_t bytes = 0;
  for (const Named& one : named_) bytes += one.list.bytes();
  return bytes;
}

}  // namespace netsplit
