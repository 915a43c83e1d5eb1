#include "core/programs/maelstrom/schema.h"

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace netsplit::maelstrom {
namespace {

using ValueKind = Value::Kind;

enum class FieldShape : std::uint8_t { any, integer, list, offsets, messages, transaction };

// A response has at most one field besides its type and its ids.
struct ResponseField {
  std::string_view type;
  std::string_view workload;  // empty where the type is enough
  std::string_view name;
  FieldShape shape;
};

constexpr ResponseField response_fields[] = {
    {"echo_ok", "", "echo", FieldShape::any},
    {"generate_ok", "", "id", FieldShape::any},
    {"read_ok", "broadcast", "messages", FieldShape::list},
    {"read_ok", "g-set", "value", FieldShape::list},
    {"read_ok", "g-counter", "value", FieldShape::integer},
    {"read_ok", "pn-counter", "value", FieldShape::integer},
    {"read_ok", "lin-kv", "value", FieldShape::any},
    {"send_ok", "", "offset", FieldShape::integer},
    {"poll_ok", "", "msgs", FieldShape::messages},
    {"list_committed_offsets_ok", "", "offsets", FieldShape::offsets},
    {"txn_ok", "", "txn", FieldShape::transaction},
};

// Go writes an empty slice or map as null.
bool is_kind_or_null(const Value& value, ValueKind kind) {
  return value.kind == kind || value.kind == ValueKind::nil;
}

template <class Predicate>
bool all_map_values(const Value& map, Predicate holds) {
  for (std::size_t i = 1; i < map.items.size(); i += 2) {
    if (!holds(map.items[i])) return false;
  }
  return is_kind_or_null(map, ValueKind::map);
}

bool is_list_of_offset_pairs(const Value& pairs) {
  return is_kind_or_null(pairs, ValueKind::list) &&
         std::all_of(pairs.items.begin(), pairs.items.end(), [](const Value& pair) {
           return pair.is_list_of(2) && pair.items[0].kind == ValueKind::integer &&
                  pair.items[0].integer < INT64_MAX;
         });
}

bool completes_transaction(const Value& steps, const Value& requested, bool reads_lists) {
  if (!steps.is_list_of(requested.items.size())) return false;
  for (std::size_t i = 0; i < steps.items.size(); ++i) {
    if (!steps.items[i].is_list_of(3)) return false;
    Value step = steps.items[i];
    if (step.items[0].text == "r") {
      if (reads_lists && !is_kind_or_null(step.items[2], ValueKind::list)) return false;
      step.items[2] = {};
    }
    if (json_text(step) != json_text(requested.items[i])) return false;
  }
  return true;
}

// Empty if the field has the shape.
std::string expectation_of(const ResponseField& field, const Value* value,
                           const std::string& workload, const Invocation& invocation) {
  const std::string name = "field \"" + std::string(field.name) + "\"";
  const auto is_offset = [](const Value& one) { return is_kind_or_null(one, ValueKind::integer); };
  const bool reads_lists = workload == "txn-list-append";
  const bool exists = value != nullptr;
  switch (field.shape) {
    case FieldShape::any:
      return exists ? "" : "a " + name;
    case FieldShape::integer:
      return exists && value->kind == ValueKind::integer ? "" : "an integer in the " + name;
    case FieldShape::list:
      return exists && is_kind_or_null(*value, ValueKind::list) ? "" : "a list in the " + name;
    case FieldShape::offsets:
      if (exists && all_map_values(*value, is_offset)) return {};
      return "the " + name + " to map keys to integers";
    case FieldShape::messages:
      if (exists && all_map_values(*value, is_list_of_offset_pairs)) return {};
      return "the " + name + " to map keys to lists of [offset, message] pairs";
    case FieldShape::transaction:
      break;
  }
  if (exists && completes_transaction(*value, invocation.value, reads_lists)) return {};
  return "the " + name + " to repeat " + json_text(invocation.value) +
         (reads_lists ? " with a list or null as the result of each read"
                      : " with the results of the reads filled in");
}

std::string objection_to_other_fields(const Value& map,
                                      std::initializer_list<std::string_view> allowed,
                                      const char* id_name) {
  const Value* const id = map.find(id_name);
  if (id != nullptr && id->kind != ValueKind::integer)
    return std::string("\"") + id_name + "\" is not an integer";
  for (std::size_t i = 0; i < map.items.size(); i += 2) {
    const std::string& name = map.items[i].text;
    if (name != id_name && std::find(allowed.begin(), allowed.end(), name) == allowed.end())
      return "it has the extra field \"" + abbreviated(name, 40) + "\"";
  }
  return {};
}

// Maelstrom takes null for a list, but not for a map or an offset.
bool has_null_that_maelstrom_refuses(const ResponseField& field, const Value& value) {
  if (field.shape != FieldShape::offsets && field.shape != FieldShape::messages) return false;
  const auto is_not_null = [](const Value& one) { return one.kind != ValueKind::nil; };
  return !is_not_null(value) ||
         (field.shape == FieldShape::offsets && !all_map_values(value, is_not_null));
}

}  // namespace

Conformance check_response(const std::string& workload, const Invocation& invocation,
                           const Value& response) {
  const std::string type = type_of(response);
  if (type == "init_ok") return {};  // Maelstrom checks only its type
  for (const ResponseField& field : response_fields) {
    if (field.type != type || (!field.workload.empty() && field.workload != workload)) continue;
    const Value* const value = response.find(field.name);
    std::string expected = expectation_of(field, value, workload, invocation);
    if (!expected.empty()) return {std::move(expected), {}};
    if (has_null_that_maelstrom_refuses(field, *value))
      return {{}, "the field \"" + std::string(field.name) + "\" is or contains null"};
    return {{}, objection_to_other_fields(response, {"type", "in_reply_to", field.name}, "msg_id")};
  }
  return {{}, objection_to_other_fields(response, {"type", "in_reply_to"}, "msg_id")};
}

std::string objection_to_envelope(const Value& message) {
  return objection_to_other_fields(message, {"src", "dest", "body"}, "id");
}

}  // namespace netsplit::maelstrom
