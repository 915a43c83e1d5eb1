// Numbers that clients give to what they begin: no two clients use the same, and no client one
// twice. Each tells the operation in its client's history.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/sim/protocol.h"

namespace netsplit {

inline constexpr std::int64_t own_numbers = 1'000'000;  // of each client

// The number of what the client `Own` at ctx.self() has begun as `operation`.
template <class Own, class Ctx>
std::int64_t own_number(Ctx& ctx, std::uint32_t operation) {
  const std::vector<NodeId> all = ctx.template all<Own>();
  const auto place = std::find(all.begin(), all.end(), ctx.self()) - all.begin();
  return static_cast<std::int64_t>(place) * own_numbers + operation;
}

// The client `Own` that has begun it: whoever must answer need not remember.
template <class Own, class Ctx>
NodeId client_of(Ctx& ctx, std::int64_t number) {
  const std::vector<NodeId> all = ctx.template all<Own>();
  const auto place = static_cast<std::size_t>(number / own_numbers);
  return place < all.size() ? all[place] : nobody;
}

inline std::uint32_t operation_of(std::int64_t number) {
  return static_cast<std::uint32_t>(number % own_numbers);
}

// The number before each client's first.
template <class Own, class View>
std::map<NodeId, std::int64_t> numbers_of_clients(const View& view) {
  std::map<NodeId, std::int64_t> before_first;
  view.template for_each<Own>([&](NodeId id, const Own&) {
    before_first.emplace(id, std::ssize(before_first) * own_numbers);
  });
  return before_first;
}
// The name of the client that the number belongs to, for a witness.
template <class Own, class View>
std::string client_name_of(const View& view, std::int64_t number) {
  std::int64_t clients = number / own_numbers;
  std::string name = "?";
  view.template for_each<Own>([&](NodeId id, const Own&) {
    if (clients-- == 0) name = view.name(id);
  });
  return name;
}

}  // namespace netsplit
