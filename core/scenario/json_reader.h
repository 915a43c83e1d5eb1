// JSON from outside, read with distrust: whole numbers only, no duplicated key, bounded depth and
// size, and each fault named by where it stands. Nothing here throws.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/error_text.h"
#include "core/base/names.h"
#include "core/base/result.h"
#include "core/base/time.h"

namespace netsplit {

// Keys keep the order in which they were written.
using Json = nlohmann::ordered_json;

inline constexpr std::size_t json_bytes_max = 1 << 20;
inline constexpr std::size_t id_bytes_max = 64;
inline constexpr int json_depth_max = 16;
// Keys of one object. The library looks keys up one by one, so this also bounds the time.
inline constexpr std::size_t json_keys_max = 2048;

// Errors: `where`, then line and column of a syntax error, or the path of anything else.
Result<Json> parse_json(std::string_view text, std::string_view where);

// Several lines for people: two spaces a level; what fits into a line stays on one.
std::string pretty_json(const Json& json);
// The same value without any space.
std::string compact_json(const Json& json);

// What is being read, and the first thing that was wrong with it.
struct Fault {
  std::string where;  // a file's name, "link", …
  Phrase message;     // empty while all is well
};

// A value with its path. Reading the wrong thing notes a fault and yields an empty value, so that a
// reader can go on and look at the fault once, at the end. The fault and the JSON must outlive it.
class JsonCursor {
 public:
  JsonCursor(const Json& json, std::string path, Fault& fault)
      : json_(&json), path_(std::move(path)), fault_(&fault) {}

  const Json& json() const { return *json_; }
  // Notes "where: path: sentence", unless something was wrong before.
  void fail(const Phrase& sentence) const;
  bool failed() const { return !fault_->message.empty(); }

  // An object with no other keys than these.
  void only_keys(std::span<const std::string> known) const;
  void only_keys(std::initializer_list<std::string_view> known) const;
  // A member; nothing, without a fault, when it is absent.
  std::optional<JsonCursor> find(const char* key) const;
  // A member that must be there.
  std::optional<JsonCursor> require(const char* key) const;
  std::vector<JsonCursor> items(std::size_t count_max) const;
  // The results of `read(item, context...)` for the items of a list, up to the first fault.
  template <class Read, class... Context>
  auto list(std::size_t count_max, Read read, Context&&... context) const {
    std::vector<decltype(read(*this, context...))> values;
    for (const JsonCursor& item : items(count_max)) {
      values.push_back(read(item, context...));
      if (failed()) break;
    }
    return values;
  }
  std::vector<std::pair<std::string, JsonCursor>> members() const;

  // One line of text; with `lines` it may hold line breaks.
  std::string text(std::size_t bytes_max, bool lines = false) const;
  // A list of such lines.
  std::vector<std::string> texts(std::size_t count_max, std::size_t bytes_max) const;
  // Lower-case letters, digits and hyphens, so that commands can separate ids with punctuation.
  std::string id() const;
  // One of the `known` names. `kind` says what they name, such as "role".
  std::string name_among(const Phrase& kind, std::span<const std::string> known) const;
  std::int64_t integer(std::int64_t low, std::int64_t high) const;
  std::uint64_t natural() const;
  bool flag() const;
  Time duration(Time low_us, Time high_us) const;

  template <class E>
  E choice() const {
    return static_cast<E>(choice_among(enumerator_names<E>()));
  }

 private:
  std::size_t choice_among(std::span<const std::string_view> known) const;
  JsonCursor member(const char* key, const Json& json) const;
  void expected(const Phrase& what) const;

  const Json* json_;
  std::string path_;
  Fault* fault_;
};

}  // namespace netsplit
