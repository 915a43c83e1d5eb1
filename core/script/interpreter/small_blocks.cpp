#include "core/script/interpreter/small_blocks.h"

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <utility>

#ifndef __has_feature
#define __has_feature(feature) 0  // NOLINT: clang's name
#endif

namespace netsplit::script {
namespace {

#if defined(__SANITIZE_ADDRESS__) || __has_feature(address_sanitizer)
constexpr std::size_t bytes_kept_max = 0;  // or a use of what was freed would go unseen
#else
constexpr std::size_t bytes_kept_max = 256 << 10;
#endif

}  // namespace

SmallBlocks::~SmallBlocks() {
  for (Header* header : kept_)
    while (header != nullptr) std::free(std::exchange(header, header->next));
}

JSRuntime* SmallBlocks::new_runtime() {
  static constexpr JSMallocFunctions functions{take, give_back, resize, size_of};
  return JS_NewRuntime2(&functions, this);
}

// The last of it is given only after a refusal, so that there is room for the error.
bool SmallBlocks::allows(const JSMallocState& state, std::size_t size) {
  constexpr std::size_t reserve = 128 << 10;
  if (state.malloc_size < state.malloc_limit - 2 * reserve) has_refused_ = false;
  const std::size_t limit = state.malloc_limit - (has_refused_ ? 0 : reserve);
  if (size <= limit && state.malloc_size <= limit - size) return true;
  has_refused_ = true;
  return false;
}

void* SmallBlocks::take(JSMallocState* state, std::size_t size) {
  auto& self = *static_cast<SmallBlocks*>(state->opaque);
  if (!self.allows(*state, size)) return nullptr;
  const std::size_t steps = (size + size_step - 1) / size_step;
  size = steps * size_step;
  Header* header = steps < self.kept_.size() ? self.kept_[steps] : nullptr;
  if (header != nullptr) {
    self.kept_[steps] = header->next;
    self.bytes_kept_ -= size;
  } else {
    header = static_cast<Header*>(std::malloc(sizeof(Header) + size));
    if (header == nullptr) return nullptr;
  }
  header->size = size;
  state->malloc_size += size + size_step;  // with what each block costs besides
  return header + 1;
}

void SmallBlocks::give_back(JSMallocState* state, void* block) {
  if (block == nullptr) return;
  auto& self = *static_cast<SmallBlocks*>(state->opaque);
  const std::size_t size = size_of(block);
  state->malloc_size -= size + size_step;
  Header* header = static_cast<Header*>(block) - 1;
  if (size / size_step >= self.kept_.size() || self.bytes_kept_ + size > bytes_kept_max)
    return std::free(header);
  header->next = std::exchange(self.kept_[size / size_step], header);
  self.bytes_kept_ += size;
}

void* SmallBlocks::resize(JSMallocState* state, void* block, std::size_t size) {
  if (size == 0) {
    give_back(state, block);
    return nullptr;
  }
  if (block == nullptr) return take(state, size);
  const std::size_t before = size_of(block);
  if (size <= before && size > before / 2) return block;
  state->malloc_size -= before;  // the two do not count together
  void* other = take(state, size);
  state->malloc_size += before;
  if (other == nullptr) return size <= before ? block : nullptr;
  std::memcpy(other, block, std::min(size, before));
  give_back(state, block);
  return other;
}

std::size_t SmallBlocks::size_of(const void* block) {
  return block == nullptr ? 0
                          : static_cast<std::size_t>((static_cast<const Header*>(block) - 1)->size);
}

}  // namespace netsplit::script
