// The time of a line in a recorded history: a number in any unit, or a date and time in ISO 8601.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string_view>

namespace netsplit::check {

struct RecordedTime {
  // Only times in the same notation can be compared.
  enum class Notation : std::uint8_t { none, number, local_date, zoned_date };
  Notation notation = Notation::none;
  std::int64_t whole = 0;     // seconds since 1970 for a date
  std::int64_t fraction = 0;  // in units of 10^-18, and never negative

  auto operator<=>(const RecordedTime&) const = default;
};

// `text` is a value in EDN or JSON, such as 12, "12.5" or #inst "2031-05-06T10:00:01.5+02:00".
std::optional<RecordedTime> read_time(std::string_view text);

}  // namespace netsplit::check
