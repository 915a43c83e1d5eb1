// What the explorer explores: states, and what can happen in each. A model is a plain value; a
// protocol in a world is one, and so is a specification written down by hand.
#pragma once

#include <algorithm>
#include <concepts>
#include <cstdint>
#include <cstring>
#include <functional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "core/base/hash.h"
#include "core/run/property.h"
#include "core/search/explorer/exploration.h"

namespace netsplit::check {

// The new data that one slice of a batch may hold before the search stops for lack of memory.
inline std::int64_t slice_bytes_max(const ExploreLimits& limits) {
  constexpr std::int64_t bytes_min = std::int64_t{8} << 20;
  constexpr std::int64_t slices = 16;
  return std::max(bytes_min, limits.bytes_max / slices);
}

// A model gives
// - `State`, trivially copyable, equal exactly when its bytes are (no padding);
// - `initial(emit)`, which calls emit(state) for each initial state;
// - `next(state, emit)`, which calls emit(successor) for every enabled action, always in the same
//   order: the n-th call is action n of that state;
// - `invariants()`: what must hold in every state (`always`); in some state (`sometimes`); and what
//   must never be out of reach (`finally`): from every state some way, perhaps of no steps, leads
//   to one in which it holds. So it holds wherever nothing leads on;
// - optionally `canonical(state)`: one representative for all states that differ only by a
//   symmetry;
// - optionally `within(state)`: states for which it is false are generated, but neither counted nor
//   looked at (TLC's CONSTRAINT);
// - optionally `fetch(state, stage)`: the state is expanded soon, and what is known of it may be
//   brought near; asked in stages 0, 1 and 2, since each may have to look at what the last brought;
// - optionally a type `Memory`, for what a model computes once and keeps: then it gives
//   `next(state, emit, memory)`, which reads the model and writes to the memory alone, so that
//   several may run at the same time; `absorb(memory)`, which takes what is new into the model and
//   empties the memory, and is called before any new state is judged; `bytes_held()`;
//   `part_pairs_q20()`, how many pairs of what states are made of could share a hash, in 2^20
//   pairs; `keep(writer)` and `restore(reader)`, which write and read what was absorbed, and
//   `knows(state)`: does the state consist of that? (These three only if its searches are saved.)
//   States must not depend on which memory they came from. Such a `next` returns false where the
//   model's own bounds left an action out: what then cannot be reached is not held against it.
//   Invariants are given a memory too.
//   It may give `memory_parts` and `absorb_part(memory, part)`, for what several threads can take,
//   each its own parts; that is then called before `absorb`.
//   Such a model may have a type `Successor`, for what an action changes of a state: then its
//   `next` calls emit(successor, fingerprint), and `successor(state, successor, memory)` makes the
//   state of it, which is asked for the new ones alone, after what led to them was absorbed, and
//   soon after `fetch(successor)`, where the model has that.
//   Such a `next` may also pass over actions whose successors others of the same depth lead to too,
//   and call emit.known(print) instead, where emit has that: print() is the successor's
//   fingerprint. They are not numbered. And it may call emit.perhaps(successor, fingerprint) of an
//   action that need never happen: no `finally` is within reach by it.
namespace detail {

struct NoMemory {};
template <class M>
struct MemoryOf {
  using Type = NoMemory;
};
template <class M>
requires requires { typename M::Memory; }
struct MemoryOf<M> {
  using Type = typename M::Memory;
};

template <class M>
using Memory = typename MemoryOf<M>::Type;

template <class M>
struct SuccessorOf {
  using Type = typename M::State;
};
template <class M>
requires requires { typename M::Successor; }
struct SuccessorOf<M> {
  using Type = typename M::Successor;
};

template <class M>
struct HoldsOf {
  using Type = std::function<bool(const M&, const typename M::State&)>;
};
template <class M>
requires requires { typename M::Memory; }
struct HoldsOf<M> {
  using Type = std::function<bool(const M&, const typename M::State&, typename M::Memory&)>;
};

}  // namespace detail

// May be asked of several states at the same time.
template <class M>
struct Invariant {
  std::string_view name;
  PropertyKind kind{};
  typename detail::HoldsOf<M>::Type holds;
  bool stops = true;  // a violation ends the exploration, where the limits say so
};

// How many pairs there are among `count`, in 2^20 pairs, rounded up.
constexpr std::uint64_t pairs_q20(std::uint64_t count) {
  return ((count >> 10) + 1) * ((count >> 11) + 1);
}

template <class M>
concept Model = requires(const M& model) {
  requires std::is_trivially_copyable_v<typename M::State>;
  requires std::has_unique_object_representations_v<typename M::State>;
  { model.invariants() } -> std::same_as<std::vector<Invariant<M>>>;
};

// A state's 64-bit fingerprint. For states of at most 64 bits it is a bijection: two states never
// share one. Larger states may; `collision_ppb` in the report says how likely that is. A state
// whose parts are hashes already may give its own.
template <class State>
std::uint64_t fingerprint(const State& state) {
  if constexpr (requires { state.fingerprint(); }) {
    return state.fingerprint();
  } else if constexpr (sizeof(State) <= sizeof(std::uint64_t)) {
    std::uint64_t word = 0;
    std::memcpy(&word, &state, sizeof(State));
    return mix64(word);
  } else {
    static_assert(sizeof(State) % sizeof(std::uint64_t) == 0, "a state fills whole words");
    std::uint64_t words[sizeof(State) / sizeof(std::uint64_t)];
    std::memcpy(words, &state, sizeof(State));
    std::uint64_t hash = 0x9e3779b97f4a7c15u;
    for (const std::uint64_t word : words) {
      hash = (hash ^ mix64(word + hash)) * 0xd6e8feb86659fd93u;
      hash ^= hash >> 32;
    }
    return mix64(hash);
  }
}

}  // namespace netsplit::check
