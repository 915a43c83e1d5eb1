// States one behind the other, in pieces that stay where they are: while the list grows nothing is
// copied, and what is new is first touched by who writes it, on a thread of its own perhaps.
#pragma once

#include <cstddef>
#include <memory>
#include <type_traits>
#include <vector>

#include "core/base/large_array.h"

namespace netsplit::check {

template <class State>
class StateList {
  static_assert(std::is_trivially_copyable_v<State>);

 public:
  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  State& operator[](std::size_t at) { return pieces_[at / in_piece].get()[at % in_piece]; }
  const State& operator[](std::size_t at) const {
    return pieces_[at / in_piece].get()[at % in_piece];
  }

  // What is new is to be written before it is read.
  void resize(std::size_t size) {
    while (pieces_.size() * in_piece < size)
      pieces_.emplace_back(static_cast<State*>(allocate_large(bytes, alignof(State))));
    size_ = size;
  }
  void push_back(const State& state) {
    resize(size_ + 1);
    (*this)[size_ - 1] = state;
  }
  void clear() { size_ = 0; }  // keeps the memory for what comes next

 private:
  static constexpr std::size_t in_piece = std::size_t{1} << 15;
  static constexpr std::size_t bytes = in_piece * sizeof(State);
  struct Free {
    void operator()(State* piece) const { free_large(piece, bytes, alignof(State)); }
  };

  std::vector<std::unique_ptr<State, Free>> pieces_;
  std::size_t size_ = 0;
};

}  // namespace netsplit::check
