#include "core/script/interpreter/arena.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <new>
#include <utility>

namespace netsplit::script {
namespace {

// Precedes each block.
union BlockHeader {
  std::uint64_t size;
  void* next;  // while the block is free
};

struct SizeClass {
  std::size_t index;
  std::size_t size;
};

// Small sizes are multiples of 8. Above them, each power of two is divided into four classes.
SizeClass size_class_of(std::size_t size) {
  constexpr std::size_t small_max = 256;
  if (size <= small_max) return {(size + 7) / 8, (size + 7) / 8 * 8};
  const auto shift = static_cast<std::size_t>(std::bit_width(size - 1)) - 3;
  const std::size_t quarters = ((size - 1) >> shift) + 1;
  return {small_max / 8 + 4 * (shift - 6) + quarters - 4, quarters << shift};
}

std::size_t block_size(const void* block) {
  if (block == nullptr) return 0;
  return static_cast<std::size_t>((static_cast<const BlockHeader*>(block) - 1)->size);
}

}  // namespace

struct Arena::State {
  std::uint64_t used = sizeof(State);
  std::array<void*, 128> free_blocks{};  // by size class
  bool is_exhausted = false;
};

void Arena::Freer::operator()(State* state) const { std::free(state); }

// The system provides the pages only when they are first written.
Arena::Arena() {
  if (void* memory = std::malloc(bytes_max)) state_.reset(new (memory) State);
}

JSRuntime* Arena::new_runtime() {
  static constexpr JSMallocFunctions functions{allocate, release, resize, block_size};
  return state_ != nullptr ? JS_NewRuntime2(&functions, state_.get()) : nullptr;
}

std::size_t Arena::bytes_used() const { return static_cast<std::size_t>(state_->used); }

std::string Arena::snapshot() const {
  return {reinterpret_cast<const char*>(state_.get()), bytes_used()};
}

void Arena::restore(const std::string& snapshot) {
  std::memcpy(static_cast<void*>(state_.get()), snapshot.data(), snapshot.size());
}

bool Arena::is_exhausted() const { return state_->is_exhausted; }

void* Arena::allocate(JSMallocState* counts, std::size_t size) {
  State& state = *static_cast<State*>(counts->opaque);
  const SizeClass chosen = size_class_of(std::min(size, bytes_max));
  auto* header = static_cast<BlockHeader*>(state.free_blocks[chosen.index]);
  if (header != nullptr) {
    state.free_blocks[chosen.index] = header->next;
  } else if (state.used + sizeof(BlockHeader) + chosen.size <= bytes_max) {
    header = new (reinterpret_cast<char*>(&state) + state.used) BlockHeader;
    state.used += sizeof(BlockHeader) + chosen.size;
  } else {
    state.is_exhausted = true;
    return nullptr;
  }
  header->size = chosen.size;
  counts->malloc_size += chosen.size;
  return header + 1;
}

void Arena::release(JSMallocState* counts, void* block) {
  if (block == nullptr) return;
  State& state = *static_cast<State*>(counts->opaque);
  const std::size_t size = block_size(block);
  counts->malloc_size -= size;
  BlockHeader* header = static_cast<BlockHeader*>(block) - 1;
  header->next = std::exchange(state.free_blocks[size_class_of(size).index], header);
}

void* Arena::resize(JSMallocState* counts, void* block, std::size_t size) {
  const std::size_t before = block_size(block);
  if (size > before / 2 && size <= before) return block;
  void* moved = size > 0 ? allocate(counts, size) : nullptr;
  if (size > 0 && moved == nullptr) return nullptr;
  if (size > 0 && before > 0) std::memcpy(moved, block, std::min(size, before));
  release(counts, block);
  return moved;
}

}  // namespace netsplit::script
