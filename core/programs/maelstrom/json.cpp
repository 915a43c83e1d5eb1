#include "core/programs/maelstrom/json.h"

#include <nlohmann/json.hpp>

#include "core/base/escape.h"

namespace netsplit::maelstrom {
namespace {

Value of_kind(Value::Kind kind, std::int64_t number = 0, std::string content = {}) {
  Value value;
  value.kind = kind;
  value.integer = number;
  value.text = std::move(content);
  return value;
}

// Receives the parser's events; see nlohmann::json_sax.
class ValueBuilder {
 public:
  using Json = nlohmann::json;

  bool null() { return add({}); }
  bool boolean(bool flag) { return add(of_kind(Value::Kind::boolean, flag ? 1 : 0)); }
  bool number_integer(std::int64_t number) { return add(integer(number)); }
  bool number_unsigned(std::uint64_t number) {
    return add(number <= INT64_MAX ? integer(static_cast<std::int64_t>(number))
                                   : of_kind(Value::Kind::word, 0, std::to_string(number)));
  }
  bool number_float(Json::number_float_t, const std::string& spelling) {
    return add(of_kind(Value::Kind::word, 0, spelling));
  }
  bool string(std::string& content) { return add(text(content)); }
  bool key(std::string& name) { return string(name); }
  bool binary(Json::binary_t&) { return false; }
  bool start_object(std::size_t) { return open(Value::Kind::map); }
  bool start_array(std::size_t) { return open(Value::Kind::list); }
  bool end_object() { return end_array(); }
  bool end_array() {
    Value done = std::move(open_.back());
    open_.pop_back();
    return add(std::move(done));
  }
  bool parse_error(std::size_t column, const std::string&, const Json::exception& error) {
    // The library's message is "… - REASON; last read: …".
    std::string_view reason = error.what();
    if (const std::size_t dash = reason.find(" - "); dash != std::string_view::npos)
      reason.remove_prefix(dash + 3);
    error_ = "column " + std::to_string(column) + ": " +
             abbreviated(reason.substr(0, reason.find("; last read")), 120);
    return false;
  }

  Result<Value> take() {
    if (!error_.empty()) return Error{error_};
    return std::move(open_.front().items.front());
  }

 private:
  static constexpr std::size_t depth_max = 200;

  bool add(Value value) {
    open_.back().items.push_back(std::move(value));
    return true;
  }
  bool open(Value::Kind kind) {
    open_.push_back(of_kind(kind));
    if (open_.size() > depth_max) error_ = "values are nested more than 200 levels deep";
    return error_.empty();
  }

  std::vector<Value> open_{1};  // the first holds the result
  std::string error_;
};

void append_quoted(std::string& json, std::string_view content) {
  json += '"';
  for (const char c : content) {
    if (c == '\n') {
      json += "\\n";
    } else if (static_cast<unsigned char>(c) < 0x20) {
      json += std::string("\\u00") + "01"[c >> 4] + "0123456789abcdef"[c & 15];
    } else {
      if (c == '"' || c == '\\') json += '\\';
      json += c;
    }
  }
  json += '"';
}

void append_json(std::string& json, const Value& value) {
  const bool is_map = value.kind == Value::Kind::map;
  if (value.is_name()) return append_quoted(json, value.text);
  if (!is_map && value.kind != Value::Kind::list) {
    json += value.kind == Value::Kind::nil ? "null" : check::written(value);
    return;
  }
  json += is_map ? '{' : '[';
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    if (i > 0) json += is_map && i % 2 == 1 ? ':' : ',';
    append_json(json, value.items[i]);
  }
  json += is_map ? '}' : ']';
}

}  // namespace

Value integer(std::int64_t number) { return of_kind(Value::Kind::integer, number); }
Value text(std::string_view content) { return of_kind(Value::Kind::text, 0, std::string(content)); }
Value keyword(std::string_view name) { return of_kind(Value::Kind::keyword, 0, std::string(name)); }

Value list(std::vector<Value> items) {
  Value value = of_kind(Value::Kind::list);
  value.items = std::move(items);
  return value;
}

Value object(Fields fields) {
  Value value = of_kind(Value::Kind::map);
  for (auto& field : fields) add_field(value, field.first, std::move(field.second));
  return value;
}

Value body(std::string_view type, Fields fields) {
  fields.insert(fields.begin(), {"type", text(type)});
  return object(std::move(fields));
}

void add_field(Value& map, std::string_view key, Value value) {
  map.items.push_back(text(key));
  map.items.push_back(std::move(value));
}

const Value* field_of(const Value& map, std::string_view key, Value::Kind kind) {
  const Value* const field = map.find(key);
  return field != nullptr && field->kind == kind ? field : nullptr;
}

std::string type_of(const Value& message_body) {
  const Value* const type = field_of(message_body, "type", Value::Kind::text);
  return type != nullptr ? type->text : std::string();
}

Result<Value> parse_value(std::string_view json) {
  ValueBuilder builder;
  nlohmann::json::sax_parse(json.begin(), json.end(), &builder);
  return builder.take();
}

std::string json_text(const Value& value) {
  std::string json;
  append_json(json, value);
  return json;
}

std::string abbreviated(std::string_view content, std::size_t bytes_max) {
  std::string kept;
  while (!content.empty() && kept.size() < bytes_max) {
    const std::size_t size = first_character_size(content);
    const bool invalid = size == 1 && static_cast<unsigned char>(content.front()) >= 0x80;
    kept += invalid ? "?" : content.substr(0, size);
    content.remove_prefix(size);
  }
  return content.empty() ? kept : kept + "…";
}

}  // namespace netsplit::maelstrom
