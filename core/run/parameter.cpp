#include "core/run/parameter.h"

#include "core/base/error_text.h"
#include "core/base/inspect.h"

namespace netsplit {

std::string format_parameter(const ParameterInfo& info, std::int64_t value) {
  switch (info.unit) {
    case Unit::flag:
      return value != 0 ? "on" : "off";
    case Unit::choice:
      if (value >= info.low && value <= info.high)
        return info.choices[static_cast<std::size_t>(value)];
      break;
    case Unit::time:
      return format_duration(value);
    case Unit::count:
    case Unit::ppm:
      break;
  }
  return std::to_string(value);
}

Status check_parameter(const ParameterInfo& info, std::int64_t value) {
  if (value >= info.low && value <= info.high) return Done{};
  return Error{phrase("parameter \"{}\" is {}; expected {} to {}",
                      {info.name, format_parameter(info, value), format_parameter(info, info.low),
                       format_parameter(info, info.high)})};
}

Result<std::int64_t> parse_parameter(const ParameterInfo& info, std::string_view text) {
  const Phrase parameter = phrase("parameter \"{}\"", {info.name}) + ": ";
  Result<std::int64_t> value = Error{};
  switch (info.unit) {
    case Unit::flag:
      if (text == "on" || text == "true" || text == "1") return std::int64_t{1};
      if (text == "off" || text == "false" || text == "0") return std::int64_t{0};
      return Error{parameter + phrase("expected on or off, found {}", {quoted_phrase(text)})};
    case Unit::choice:
      for (std::size_t i = 0; i < info.choices.size(); ++i) {
        if (info.choices[i] == text) return static_cast<std::int64_t>(i);
      }
      return Error{parameter + unknown_name(phrase("choice"), text, info.choices)};
    case Unit::time:
      value = parse_duration(text);
      break;
    case Unit::count:
    case Unit::ppm:
      value = parse_integer(text, INT64_MIN, INT64_MAX);
      break;
  }
  if (!value) return Error{parameter + value.error_phrase()};
  const Status in_range = check_parameter(info, value.value());
  if (!in_range) return in_range.failure();
  return value;
}

Result<std::size_t> find_parameter(const std::vector<ParameterInfo>& all, std::string_view name,
                                   std::int64_t value) {
  std::vector<std::string> known;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i].name == name) {
      const Status in_range = check_parameter(all[i], value);
      return in_range.ok() ? Result<std::size_t>(i) : in_range.failure();
    }
    known.emplace_back(all[i].name);
  }
  return Error{unknown_name(phrase("parameter"), name, known)};
}

}  // namespace netsplit
