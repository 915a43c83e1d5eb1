// Runs a handler once for every combination of its random choices. Both model checkers use this.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/search/explorer/search_control.h"
#include "core/sim/context.h"

namespace netsplit::check {

inline constexpr std::size_t outcomes_max = 4096;  // combinations tried for one call

// run(Choices&) calls the handler and returns an outcome, whose `choices` this function fills in.
// Of the outcomes with an equal effect_of(outcome), only the first is added to `outcomes`.
// Returns false if there are more than outcomes_max combinations, or if the control, which may be
// null, stops the search.
template <class Outcome, class Run, class EffectOf>
bool enumerate_outcomes(std::vector<Outcome>& outcomes, Run run, EffectOf effect_of,
                        const SearchControl* control) {
  std::vector<std::uint32_t> answers;  // a choice beyond these gets the answer 0
  std::vector<std::uint32_t> ranges;   // of the choices that the handler made
  std::vector<std::invoke_result_t<EffectOf, const Outcome&>> effects;
  for (std::size_t tried = 1;; ++tried) {
    ranges.clear();
    Choices choices{answers, nullptr, &ranges};
    Outcome outcome = run(choices);
    answers.resize(ranges.size());
    outcome.choices = answers;
    if (ranges.empty()) {
      outcomes.push_back(std::move(outcome));
      return true;
    }
    auto effect = effect_of(outcome);
    if (std::find(effects.begin(), effects.end(), effect) == effects.end()) {
      effects.push_back(std::move(effect));
      outcomes.push_back(std::move(outcome));
    }
    // Depth first: the last answer that can be raised is raised.
    while (!answers.empty() && answers.back() + 1 >= ranges[answers.size() - 1]) answers.pop_back();
    if (answers.empty()) return true;
    ++answers.back();
    if (tried == outcomes_max || (control != nullptr && control->should_stop_at(tried)))
      return false;
  }
}

}  // namespace netsplit::check
