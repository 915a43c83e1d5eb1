#include "ui/text/plain_names.h"

#include <array>
#include <utility>

#include "ui/text/strings.h"

namespace netsplit::ui {

std::string plain_name(std::string_view identifier) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 10> labels{{
      {"cheap", "cost limit"},
      {"few_errors", "error limit"},
      {"few_failed", "failure limit"},
      {"few_false_alarms", "false alarm limit"},
      {"few_retries", "retry limit"},
      {"few_terms", "term limit"},
      {"in_few_rounds", "round limit"},
      {"prompt", "latency limit"},
      {"short_log", "log size limit"},
      {"wishes", "pending requests"},
  }};
  for (const auto& [name, label] : labels) {
    if (name == identifier) return std::string(label);
  }
  return words(identifier);
}

}  // namespace netsplit::ui
