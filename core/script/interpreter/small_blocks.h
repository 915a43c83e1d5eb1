// QuickJS's memory. Each handler builds a state and lets go of it, so the small blocks that one
// gives back are kept for the next.
#pragma once

#include <quickjs.h>

#include <array>
#include <cstddef>
#include <cstdint>

namespace netsplit::script {

class SmallBlocks {
 public:
  SmallBlocks() = default;
  ~SmallBlocks();
  SmallBlocks(const SmallBlocks&) = delete;

  // Requires: it is freed before this is.
  JSRuntime* new_runtime();

 private:
  // Stands before what QuickJS is given.
  union Header {
    std::uint64_t size;
    Header* next;  // while it is kept
  };
  static constexpr std::size_t size_step = 16;

  bool allows(const JSMallocState& state, std::size_t size);
  static void* take(JSMallocState* state, std::size_t size);
  static void give_back(JSMallocState* state, void* block);
  static void* resize(JSMallocState* state, void* block, std::size_t size);
  static std::size_t size_of(const void* block);

  std::array<Header*, 32> kept_{};  // by size
  std::size_t bytes_kept_ = 0;
  bool has_refused_ = false;  // and is still near its limit
};

}  // namespace netsplit::script
