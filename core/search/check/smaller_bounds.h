// Where every run within the bounds asked for is too much, smaller bounds are explored one after
// the other: first without a fault, then with all faults, and each time one more timer may run out.
// So something has always been explored whole, and can be said in words.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/search/check/model/world_explorer.h"

namespace netsplit::check {

struct WholeBound {
  FaultBudget faults;
  bool changes_links = false;  // as the script does
  std::uint32_t expiries = 0;  // in all of a run, unless …
  bool any_expiries = false;   // … one more would make no difference
  bool same_timer = false;     // but the same timer ran out only as often as the check allows
  std::uint64_t states = 0;
  HandlerCoverage handlers;
  std::vector<std::string> reached;  // reachability properties
};

class SmallerBounds {
 public:
  using OnFinding = std::function<void(const WorldModel& within, const Finding& finding)>;

  SmallerBounds(const WorldModel& model, const FaultBudget& faults, const ExploreLimits& limits,
                SearchControl control = {});

  // Explores further bounds, in which there are so many states together. False when that ends the
  // check: `violated`, or cancelled.
  bool explore(std::uint64_t states, const Executor& execute, const OnProgress& on_progress,
               const OnFinding& on_finding, bool& violated);

  // The largest that were explored whole.
  std::vector<WholeBound> whole() const;

 private:
  // The search of one bound. If it runs out of states, the next turn continues it.
  struct Search {
    Search(WorldModel within, const ExploreLimits& limits)
        : model(std::move(within)), explorer(model, limits) {}
    const WorldModel model;
    Explorer<WorldModel> explorer;
    HandlerCoverage handlers;
  };
  // Bounds that differ by the number of timers alone.
  struct Series {
    WholeBound whole;
    bool any = false;  // is there a whole one?
    bool over = false;
    std::uint32_t next = 0;
    std::uint64_t last_states = 0;
    std::unique_ptr<Search> search;  // of the bound `next`; null if it has to start afresh
  };

  Exploration advance(Series& series, std::uint64_t states_max, const Executor& execute,
                      const OnProgress& on_progress) const;

  const WorldModel& model_;
  SearchControl control_;
  ExploreLimits limits_;
  std::vector<Series> series_;
};

// "every run without a fault in which at most 3 timers run out"
Phrase in_words(const WholeBound& bound, std::uint32_t repeats);

}  // namespace netsplit::check
