// One block of memory that holds a whole QuickJS runtime, including the state of its allocator.
// Copying the block back to the same address therefore restores the runtime exactly.
#pragma once

#include <quickjs.h>

#include <cstddef>
#include <memory>
#include <string>

namespace netsplit::script {

class Arena {
 public:
  static constexpr std::size_t bytes_max = std::size_t{128} << 20;

  Arena();

  // The runtime ends with the arena, and must not be freed. Null if the system has no memory.
  JSRuntime* new_runtime();

  std::size_t bytes_used() const;
  std::string snapshot() const;
  // Requires: the snapshot is of this arena, and no JavaScript is running in it.
  void restore(const std::string& snapshot);

  // Whether an allocation has failed since the state that was last restored.
  bool is_exhausted() const;

 private:
  struct State;
  struct Freer {
    void operator()(State* state) const;
  };

  static void* allocate(JSMallocState* counts, std::size_t size);
  static void release(JSMallocState* counts, void* block);
  static void* resize(JSMallocState* counts, void* block, std::size_t size);

  std::unique_ptr<State, Freer> state_;  // at the start of the block
};

}  // namespace netsplit::script
