// A message in a few words: "Write(value=alice, token=1)".
#pragma once

#include <string>
#include <vector>

#include "core/run/session.h"

namespace netsplit::ui {

struct MessageLabel {
  static constexpr std::size_t parts_max = 3;

  std::string name;
  std::vector<std::string> parts;  // "term=2", the most important first
  std::size_t important = 0;       // leaving out one of the first so many adds an ellipsis
  std::int64_t token = 0;          // the first token that the message carries; 0 if none

  // With at most `count` parts, and fewer if the text would be long.
  std::string text(std::size_t count = parts_max) const;
};

// Idempotency keys and nonces are stored as tokens too, but only a fencing token gets a hexagon.
bool is_fencing_token(const Row& field);

// Fields that are zero or empty are left out.
MessageLabel describe_message(std::string_view type, const Row& content);

// "1.5 s" instead of "1.500 s".
std::string without_zeros(std::string text);

// "entry" of "entries", "address" of "addresses", "slot" of "slots".
std::string singular(std::string name);

// A field's value as `assign` reads it: "true", "conditional_write", "alice", a number.
std::string text_to_assign(const Row& field);

// The leaves of a message's content by their path, for a card that shows and changes them.
struct FieldShown {
  std::string path;  // "entry.term"
  std::string text;  // for people
  std::string raw;   // as `assign` reads it; empty when it cannot be set as one value
  Hint hint = Hint::none;
};
std::vector<FieldShown> fields_of(const Row& content);

}  // namespace netsplit::ui
