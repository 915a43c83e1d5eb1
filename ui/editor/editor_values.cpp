// Values as a field of the editor shows and reads them.
#include <algorithm>
#include <charconv>

#include "core/scenario/workload_json.h"
#include "ui/editor/editor.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

std::string_view trimmed(std::string_view text) {
  while (!text.empty() && text.front() == ' ') text.remove_prefix(1);
  while (!text.empty() && text.back() == ' ') text.remove_suffix(1);
  return text;
}

// "5", "5 %", "0.25%", with a point or a comma; at most four decimals. Nothing when it is none.
std::optional<std::int64_t> read_percent(std::string_view text) {
  if (text.ends_with('%')) text = trimmed(text.substr(0, text.size() - 1));
  const std::size_t point = std::min(text.find_first_of(".,"), text.size());
  const auto whole = parse_integer(text.substr(0, point), 0, 100);
  if (!whole) return std::nullopt;
  std::int64_t ppm = whole.value() * ppm_per_percent;
  if (point == text.size()) return ppm;
  std::string digits(text.substr(point + 1));
  if (digits.empty() || digits.size() > 4) return std::nullopt;
  digits.resize(4, '0');
  const auto part = parse_integer(digits, 0, ppm_per_percent - 1);
  if (!part) return std::nullopt;
  return ppm + part.value();
}

}  // namespace

ParameterInfo value_info(Unit unit, std::string_view sentence, std::int64_t low, std::int64_t high,
                         std::int64_t usual) {
  return {{}, sentence, unit, low, high, usual, {}};
}

Result<std::uint64_t> read_seed(std::string_view text) {
  std::uint64_t seed = 0;
  const char* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, seed);
  if (read.ec == std::errc() && read.ptr == end) return seed;
  return Error{phrase("Expected a whole number from 0 to 18446744073709551615.")};
}

std::string told_text(const ParameterInfo& info, std::int64_t value) {
  std::string text = with_grouped_numbers(field_text(info, value));
  for (std::size_t at = text.find(' '); at != text.npos; at = text.find(' ', at + 1))
    text.replace(at, 1, no_break_space);
  return text;
}

Result<std::int64_t> read_field(const ParameterInfo& info, std::string_view text) {
  text = trimmed(text);
  std::optional<std::int64_t> value;
  if (info.unit == Unit::ppm) {
    value = read_percent(text);
  } else if (info.unit == Unit::time) {
    // "1.5 s" and "1,5s" are as good as "1.5s".
    std::string close(text);
    std::erase(close, ' ');
    std::replace(close.begin(), close.end(), ',', '.');
    if (const auto time = parse_duration(close); time && time.value() != never_us)
      value = time.value();
  } else if (info.unit == Unit::count) {
    if (const auto count = parse_integer(text, INT64_MIN, INT64_MAX)) value = count.value();
  } else if (const auto chosen = parse_parameter(info, text)) {
    value = chosen.value();
  }
  if (value && *value >= info.low && *value <= info.high) return *value;
  const std::string low = told_text(info, info.low);
  const std::string high = told_text(info, info.high);
  if (info.unit == Unit::time && !value)
    return Error{phrase("Expected a time with its unit, such as 120ms or 1.5s, from {} to {}.",
                        {low, high})};
  return Error{value ? phrase("Out of range: expected {} to {}.", {low, high})
                     : phrase("Expected a number from {} to {}.", {low, high})};
}

std::string_view action_word(Action action) {
  if (action == Action::traffic) return "Traffic";
  if (action == Action::chaos) return "Chaos";
  const std::array<std::string_view, 25> words{t("Cut"),
                                               t("Heal"),
                                               t("Partition"),
                                               t("Isolate"),
                                               t("Cut at random"),
                                               t("Change links"),
                                               t("Pause"),
                                               t("Resume"),
                                               t("Crash"),
                                               t("Restart"),
                                               t("Join"),
                                               t("Leave"),
                                               t("Step the clock"),
                                               t("Set clock drift"),
                                               t("NTP"),
                                               t("Drop"),
                                               t("Duplicate"),
                                               t("Deliver now"),
                                               t("Delay"),
                                               t("Alter"),
                                               t("Fire timer"),
                                               t("Request"),
                                               t("Wipe disk"),
                                               t("Buffer writes"),
                                               t("Flush writes")};
  return words[static_cast<std::size_t>(action)];
}

std::string input_words(const Input& input, const NodeIndex& index) {
  const ActionForm form = form_of(input.action);
  std::string text(action_word(input.action));
  std::string detail;
  if (form.rate)
    return text + " " +
           (rate_of(input).is_on() ? rate_text(rate_of(input)) : std::string(t("off")));
  if (form.message) {
    if (input.message.id != 0) detail = "#" + std::to_string(input.message.id);
    if (!input.message.label.empty()) detail = message_name(input.message.label);
    if (input.message.from != nobody)
      detail += " " + t("from {}", {index.name(input.message.from)});
    if (input.message.to != nobody) detail += " " + t("to {}", {index.name(input.message.to)});
    if (detail.empty()) detail = t("any message");
  } else {
    for (std::size_t i = 0; i < input.groups.size(); ++i) {
      if (i > 0) detail += form.parts ? " | " : input.one_way ? " \xE2\x86\x92 " : " \xE2\x80\x93 ";
      detail += nodes_text(input.groups[i], index);
    }
    if (detail.empty() && (form.all || input.action == Action::cut_random)) detail = t("all");
  }
  if (input.action == Action::request) {
    text = translated_name(input.name);
  } else if (!input.name.empty()) {
    text += " " + translated_name(input.name);
  }
  for (const auto& [name, value] : input.arguments) detail += ", " + value;
  if (form.duration) detail += ", " + duration_text(input.duration_us);
  if (form.ppm && input.action == Action::cut_random) detail += ", " + percent_text(input.ppm);
  if (input.action == Action::clock_drift) detail += ", " + std::to_string(input.ppm) + " ppm";
  if (form.on_off) detail += std::string(", ") + std::string(input.ppm != 0 ? t("on") : t("off"));
  return detail.empty() ? text : text + " \xC2\xB7 " + detail;
}

}  // namespace netsplit::ui
