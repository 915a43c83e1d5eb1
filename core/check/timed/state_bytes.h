// A timed state as bytes. This is the timed check's inner loop, so the walk over the fields is
// compiled instead of following the schema.
#pragma once

#include <cstdint>
#include <type_traits>

#include "core/base/bytes.h"
#include "core/base/encode.h"

namespace netsplit::check {

// The sink is a ByteWriter or a Hasher.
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
void read_fields(ByteReader& reader, Value& value) {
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
