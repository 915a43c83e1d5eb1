#include "ui/text/plain_names.h"

#include <array>
#include <utility>

#include "ui/text/strings.h"

namespace netsplit::ui {

std::string plain_name(std::string_view identifier) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 24> labels{{
      {"adopt", "adopt accepted values"},
      {"answers_true", "truthful responses"},
      {"cheap", "cost limit"},
      {"compare", "compare versions by"},
      {"few_errors", "error limit"},
      {"few_failed", "failure limit"},
      {"few_false_alarms", "false alarm limit"},
      {"few_retries", "retry limit"},
      {"few_terms", "term limit"},
      {"fill_gaps", "fill log gaps"},
      {"in_few_rounds", "round limit"},
      {"keep_ballot", "reuse the ballot"},
      {"no_fault", "no script error"},
      {"one_believer", "mutual exclusion"},
      {"pre_vote", "Pre-Vote"},
      {"prompt", "latency limit"},
      {"re_resolve", "resolve again"},
      {"save", "save to disk"},
      {"short_log", "log size limit"},
      {"silence_high", "maximum timeout"},
      {"silence_low", "minimum timeout"},
      {"ttl", "TTL"},
      {"used", "last version written"},
      {"wishes", "pending requests"},
  }};
  for (const auto& [name, label] : labels) {
    if (name == identifier) return std::string(label);
  }
  return words(identifier);
}

}  // namespace netsplit::ui
