#include "core/search/check/smaller_bounds.h"

#include <algorithm>

namespace netsplit::check {

SmallerBounds::SmallerBounds(const WorldModel& model, const FaultBudget& faults,
                             const ExploreLimits& limits, SearchControl control)
    : model_(model), control_(std::move(control)), limits_(limits) {
  series_.emplace_back();
  const bool changes_links = model.links().lines() > 0;
  if (faults == FaultBudget{} && !changes_links) return;
  series_.emplace_back();
  series_.back().whole.faults = faults;
  series_.back().whole.changes_links = changes_links;
}

Exploration SmallerBounds::advance(Series& series, std::uint64_t states_max,
                                   const Executor& execute, const OnProgress& on_progress) const {
  model_.take_coverage();
  Exploration made;
  if (series.search) {
    made = series.search->explorer.resume(states_max, execute, on_progress);
  } else {
    ExploreLimits limits = limits_;
    limits.states_max = states_max;
    limits.depth_max = UINT32_MAX;
    series.search = std::make_unique<Search>(
        model_.within(series.whole.faults, series.whole.changes_links, series.next), limits);
    series.search->explorer.stop_within_batches(control_);
    made = series.search->explorer.run(execute, on_progress);
  }
  series.search->handlers.add(model_.take_coverage());
  return made;
}

bool SmallerBounds::explore(std::uint64_t states, const Executor& execute,
                            const OnProgress& on_progress, const OnFinding& on_finding,
                            bool& violated) {
  for (std::size_t i = 0; i < series_.size(); ++i) {
    Series& series = series_[i];
    std::uint64_t left = states / series_.size();
    while (!series.over) {
      const Exploration made = advance(series, left, execute, on_progress);
      for (const Finding& finding : made.findings) {
        if (!finding.steps.empty()) on_finding(series.search->model, finding);
      }
      const HandlerCoverage handlers = series.search->handlers;
      if (made.stop != Stop::states) series.search.reset();
      violated = made.stop == Stop::violation;
      if (violated || made.stop == Stop::cancelled) return false;
      if (made.stop != Stop::complete) break;
      // One more timer that makes no difference: there are no more.
      series.over = series.any && made.distinct == series.last_states;
      series.any = true;
      series.whole.any_expiries = series.over;
      series.whole.same_timer = series.over && made.held_back > 0;
      series.whole.expiries = series.next++;
      series.whole.states = series.last_states = made.distinct;
      series.whole.handlers = handlers;
      series.whole.reached = reached_properties(made);
      left -= std::min(left, made.distinct);
    }
  }
  return true;
}

std::vector<WholeBound> SmallerBounds::whole() const {
  std::vector<WholeBound> all;
  for (const Series& one : series_) {
    // With faults at least as many timers: that says it all.
    const bool more =
        one.any && !all.empty() &&
        (one.whole.any_expiries || (!all[0].any_expiries && one.whole.expiries >= all[0].expiries));
    if (more) all.clear();
    if (one.any) all.push_back(one.whole);
  }
  return all;
}

Phrase in_words(const WholeBound& bound, std::uint32_t repeats) {
  const FaultBudget& most = bound.faults;
  std::vector<Phrase> limits;
  if (most.crashes > 0)
    limits.push_back(plural(most.crashes, "at most {} crash", "at most {} crashes"));
  if (most.drops > 0)
    limits.push_back(plural(most.drops, "at most {} lost message", "at most {} lost messages"));
  if (most.duplicates > 0)
    limits.push_back(plural(most.duplicates, "at most {} duplicate", "at most {} duplicates"));
  if (bound.changes_links) limits.push_back(phrase("the schedule's link cuts"));
  if (limits.empty()) limits.push_back(phrase("no faults"));
  const Phrase faults = joined(limits, ", ");
  if (bound.same_timer) {
    return plural(repeats, "all runs in which each timer fires at most {} time, with {}",
                  "all runs in which each timer fires at most {} times, with {}", {faults});
  }
  if (bound.any_expiries) return phrase("all runs with {}", {faults});
  if (bound.expiries == 0) return phrase("all runs in which no timer fires, with {}", {faults});
  return plural(bound.expiries, "all runs with at most {} timer firing in total and {}",
                "all runs with at most {} timer firings in total and {}", {faults});
}

}  // namespace netsplit::check
