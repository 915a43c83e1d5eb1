// A timed state as bytes. This is the timed check's inner loop, so the walk over the fields is
// compiled instead of following the schema.
#pragma once

#include <bit>
#include <cstdint>
#include <cstring>
#include <string_view>
#include <type_traits>
#include <vector>

#include "core/base/bytes.h"
#include "core/base/encode.h"

namespace netsplit::check {

// A small number takes one byte. Any other has a byte for its length, and then its own bytes. Both
// classes copy whole words, so the bytes end with padding.
static_assert(std::endian::native == std::endian::little);
inline constexpr std::uint64_t small_number_max = UINT8_MAX - sizeof(std::uint64_t);

class StateWriter {
 public:
  void clear() { size_ = 0; }
  void integer(std::uint64_t value) {
    if (room_.size() < size_ + 3 * sizeof value) room_.resize(2 * size_ + 3 * sizeof value);
    char* next = &room_[size_];
    const auto length =
        static_cast<std::size_t>(value <= small_number_max ? 0 : 8 - std::countl_zero(value) / 8);
    size_ += 1 + length;
    *next = static_cast<char>(length == 0 ? value : small_number_max + length);
    std::memcpy(next + 1, &value, sizeof value);
  }
  // Requires: something was written.
  std::string_view padded() {
    std::memset(&room_[size_], 0, sizeof(std::uint64_t));
    return {room_.data(), size_ + sizeof(std::uint64_t)};
  }

 private:
  std::vector<char> room_;
  std::size_t size_ = 0;
};

class StateReader {
 public:
  // Requires: the bytes come from StateWriter::padded().
  explicit StateReader(std::string_view bytes) : next_(bytes.data()) {}
  std::uint64_t integer() {
    std::uint64_t value = static_cast<unsigned char>(*next_++);
    if (value <= small_number_max) return value;
    const std::uint64_t length = value - small_number_max;
    std::memcpy(&value, next_, sizeof value);
    next_ += length;
    return value & (UINT64_MAX >> (64 - 8 * length));
  }

 private:
  const char* next_;
};

// The sink is a writer or a Hasher.
template <class Sink, class Value>
void write_fields(Sink& writer, const Value& value) {
  if constexpr (netsplit::detail::is_vector<Value>::value) {
    writer.integer(value.size());
    for (const auto& item : value) write_fields(writer, item);
  } else if constexpr (Described<Value>) {
    value.apply_fields([&](const auto&... field) { (write_fields(writer, field), ...); });
  } else {
    encode(writer, value);
  }
}

// Requires: the bytes come from write_fields.
template <class Value>
void read_fields(StateReader& reader, Value& value) {
  if constexpr (netsplit::detail::is_vector<Value>::value) {
    value.resize(static_cast<std::size_t>(reader.integer()));
    for (auto& item : value) read_fields(reader, item);
  } else if constexpr (Described<Value>) {
    value.apply_fields([&](auto&... field) { (read_fields(reader, field), ...); });
  } else if constexpr (std::is_same_v<Value, NodeId>) {
    read_fields(reader, value.value);
  } else if constexpr (std::is_signed_v<Value>) {
    value = static_cast<Value>(unzigzag(reader.integer()));
  } else {
    value = static_cast<Value>(reader.integer());
  }
}

}  // namespace netsplit::check
