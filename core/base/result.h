// The outcome of work on input from outside: a value, or one sentence that says what was found,
// where, and what was expected. No exception crosses a module's edge.
#pragma once

#include <expected>
#include <string>
#include <utility>

#include "core/base/assert.h"
#include "core/base/phrase.h"

namespace netsplit {

struct Error {
  Error() = default;
  explicit Error(Phrase what) : message(what.english()), text(std::move(what)) {}

  std::string message;  // in English
  Phrase text;          // the same message, which the window translates
};

// Unlike a plain std::expected, it converts from an Error, and it asserts instead of throwing.
template <class T>
class [[nodiscard]] Result {
 public:
  Result(T value) : outcome_(std::in_place, std::move(value)) {}
  Result(Error error) : outcome_(std::unexpect, std::move(error)) {}

  bool ok() const { return outcome_.has_value(); }
  explicit operator bool() const { return ok(); }

  // Requires: ok().
  const T& value() const& {
    NETSPLIT_ASSERT(ok());
    return *outcome_;
  }
  T& value() & {
    NETSPLIT_ASSERT(ok());
    return *outcome_;
  }
  T&& value() && {
    NETSPLIT_ASSERT(ok());
    return *std::move(outcome_);
  }

  // Requires: !ok().
  const std::string& error() const { return failure().message; }
  const Phrase& error_phrase() const { return failure().text; }
  const Error& failure() const {
    NETSPLIT_ASSERT(!ok());
    return outcome_.error();
  }

 private:
  std::expected<T, Error> outcome_;
};

// Work that yields nothing but may fail.
struct Done {};
using Status = Result<Done>;

}  // namespace netsplit
