#include "core/history/history_warnings.h"

namespace netsplit::check {

void HistoryWarnings::add(Phrase warning) {
  for (auto& [first, count] : cases_) {
    if (first.text() != warning.text()) continue;
    ++count;
    return;
  }
  cases_.emplace_back(std::move(warning), 1);
}

void HistoryWarnings::add_damage(Phrase warning) {
  damaged_ = true;
  add(std::move(warning));
}

void HistoryWarnings::append_to(std::vector<Phrase>& list) const {
  for (const auto& [first, count] : cases_)
    list.push_back(count == 1 ? first : first + " " + phrase("({} cases, one shown)", {count}));
}

}  // namespace netsplit::check
