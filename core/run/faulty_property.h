// A property that is wrong in itself, such as a script's that throws. It counts as violated, so
// that no run, sweep or check passes on it, and each of them shows the way there.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/run/property.h"

namespace netsplit {

inline constexpr std::string_view faulty_words = "The property itself fails: ";

inline Verdict faulty(const std::string& why, std::int32_t line = 0, std::int32_t column = 0) {
  Verdict verdict = violated(std::string(faulty_words) + why);
  verdict.error = {ScriptError::Kind::in_property, line, column};
  return verdict;
}
inline bool is_faulty(const Verdict& verdict) {
  return verdict.error.kind == ScriptError::Kind::in_property;
}

// A script's property `no_fault`, if a handler has thrown an error or exceeded a limit; else null.
inline const PropertyState* handler_error(const std::vector<PropertyState>& properties) {
  for (const PropertyState& state : properties) {
    if (state.standing == PropertyStatus::violated &&
        state.witness.error.kind == ScriptError::Kind::in_handler)
      return &state;
  }
  return nullptr;
}

}  // namespace netsplit
