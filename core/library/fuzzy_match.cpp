#include "core/library/fuzzy_match.h"

#include <algorithm>

#include "core/base/spelling.h"

namespace netsplit {

int match_rank(std::string_view query, std::string_view title, std::string_view kind) {
  const std::string in_title = lower_case(title);
  const std::string in_kind = lower_case(kind);
  const std::string wanted = lower_case(query);
  int rank = 1;
  for (std::size_t at = 0; at < wanted.size();) {
    const std::size_t end = std::min(wanted.find(' ', at), wanted.size());
    const std::string word = wanted.substr(at, end - at);
    at = end + 1;
    if (word.empty()) continue;
    const std::size_t place = in_title.find(word);
    if (place == 0) {
      rank += 4;
    } else if (place != std::string::npos) {
      rank += in_title.contains(" " + word) ? 3 : 1;
    } else if (!in_kind.contains(word)) {
      return 0;
    }
  }
  return rank;
}

}  // namespace netsplit
