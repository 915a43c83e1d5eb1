// Packs the order of collections and the identity of objects, for a script that runs with the
// semantics of Node.js. core/base/call_fields.h describes the encoding.
#include "core/base/call_fields.h"
#include "core/base/encode.h"
#include "core/script/interpreter/packed_values.h"

namespace netsplit::script {

void PackedValues::forget_labels(std::int64_t first) {
  objects_by_label_.clear();
  written_labels_.clear();
  next_label_ = first;
  read_twice_.clear();
}

bool PackedValues::is_copy_of_constant(JSValueConst object) const {
  return std::any_of(objects_by_label_.begin(), objects_by_label_.lower_bound(0),
                     [&](const auto& copy) {
                       return JS_VALUE_GET_PTR(copy.second.get()) == JS_VALUE_GET_PTR(object);
                     });
}

// The object follows. Every mention contains its whole value, because a crash keeps only some.
void PackedValues::write_label(JSValueConst object, std::string& bytes) {
  std::optional<std::int64_t> label;
  for (const auto& [known, copy] : objects_by_label_) {
    if (known < 0 && JS_VALUE_GET_PTR(copy.get()) == JS_VALUE_GET_PTR(object)) label = known;
  }
  // A change to a plain constant shows when it is saved, so its label only joins its copies.
  constexpr std::int64_t first_plain_constant = 2 * std::int64_t{bytes_max};
  const std::optional<std::uint32_t> constant = constants_.number_of(object);
  if (constant)
    label = quickjs_kind(object) == QUICKJS_OBJECT ? first_plain_constant + *constant
                                                   : -1 - std::int64_t{*constant};
  if (!label && quickjs_is_shared(object) == 0) return;
  if (!label) {
    const auto next = next_label_ + std::ssize(written_labels_);
    label = written_labels_.try_emplace(JS_VALUE_GET_PTR(object), next).first->second;
  }
  ByteWriter header;
  header.integer(static_cast<std::uint64_t>(PackedKind::group));
  header.integer(2);
  header.text(call_fields::shared);
  header.integer(static_cast<std::uint64_t>(PackedKind::integer));
  header.integer(zigzag(*label));
  header.text("value");
  bytes += header.bytes;
}

std::string PackedValues::ordered_header(bool is_set, std::uint32_t count) {
  ByteWriter header;
  header.integer(static_cast<std::uint64_t>(PackedKind::group));
  header.integer(1);
  header.text(is_set ? call_fields::ordered_set : call_fields::ordered_map);
  header.integer(static_cast<std::uint64_t>(PackedKind::list));
  header.integer(is_set ? count : 2 * std::uint64_t{count});
  return std::move(header.bytes);
}

std::optional<JSValue> PackedValues::read_kept(ByteReader& from, int depth) {
  ByteReader ahead = from;
  if (ahead.integer() == 0) return std::nullopt;
  const std::string_view name = ahead.text();
  const bool is_set = name == call_fields::ordered_set;
  if (!is_set && name != call_fields::ordered_map && name != call_fields::shared)
    return std::nullopt;
  from = ahead;
  from.integer();  // the kind of the list or of the label
  const std::uint64_t number = from.integer();
  if (name != call_fields::shared)
    return read_entries(from, is_set ? number : number / 2, depth, is_set);
  from.text();
  Owned value(context_, read_value(from, depth + 1, false));
  if (value.failed()) return JS_EXCEPTION;
  const auto [first, is_new] = objects_by_label_.try_emplace(unzigzag(number), std::move(value));
  if (!is_new) read_twice_.insert(JS_VALUE_GET_PTR(first->second.get()));
  return JS_DupValue(context_, first->second.get());
}

}  // namespace netsplit::script
