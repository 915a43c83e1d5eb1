// Makes a run smaller while it still violates one property. A plan lists the passes that propose
// smaller runs; this class judges the proposals, and keeps the best run.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/search/sweep/sweep.h"
#include "core/sim/activity/recovery.h"

namespace netsplit::check {

class Shrinker;

// Called after each run.
using OnShrink = std::function<void(std::int64_t runs, const Setup& smallest)>;

struct ShrinkPlan {
  std::vector<std::function<void(Shrinker&)>> passes;
  // Whether the passes know which entries end a fault, and change only the links and the schedule.
  // A safety counterexample then ends exactly at its violation. Other passes are repeated until
  // nothing changes, and their runs must end with everything healed that was healed before.
  bool knows_faults = false;
  std::function<bool(const Setup&, const Counters&)> allows = {};  // empty allows every run
  std::int64_t runs_max = 1'000'000;
  std::uint64_t work_max = UINT64_MAX;  // the steps and schedule entries of all runs
  SearchControl control = {};
};

struct Shrunk {
  Setup setup;
  std::int64_t runs = 0;  // that it took, the first included
  bool finished = true;   // false if a limit or the control has ended the last plan
};

class Shrinker {
 public:
  // Without a patience, a liveness property is judged where the run ends.
  // Requires: the setup violates the property.
  Shrinker(Setup setup, std::string property, MakeSession make_session,
           std::optional<Patience> patience, OnShrink on_shrink)
      : result_{std::move(setup)},
        property_(std::move(property)),
        make_session_(std::move(make_session)),
        patience_(patience),
        on_shrink_(std::move(on_shrink)) {}

  // Returns whether the best run has changed.
  bool apply(const ShrinkPlan& plan);
  const Shrunk& result() const { return result_; }
  const Setup& best() const { return result_.setup; }

  // The rest is for the passes of the current plan.

  // Makes the candidate the best run if it still has the violation.
  bool attempt(Setup candidate);
  template <class Change>
  bool attempt_change(Change change) {
    if (is_stopped()) return false;
    Setup candidate = best();
    change(candidate);
    return candidate != best() && attempt(std::move(candidate));
  }
  // Requires: the run violates the property.
  void revert_to(Setup run) { result_.setup = std::move(run); }

  bool is_stopped() const;
  void add_work(std::uint64_t steps) { work_ += steps; }
  const std::string& property() const { return property_; }
  PropertyKind kind() const { return first_->properties()[place_].kind; }
  const Session& first_run() const { return *first_; }  // the best run before the plan
  std::uint64_t latest_steps() const { return latest_steps_; }
  Time violated_us() const { return violated_us_; }  // in the best run

 private:
  bool violates(Session& run, Setup& candidate);
  bool ends_as_well(const Session& session) const;

  Shrunk result_;
  std::string property_;
  MakeSession make_session_;
  std::optional<Patience> patience_;
  OnShrink on_shrink_;
  const ShrinkPlan* plan_ = nullptr;
  std::unique_ptr<Session> first_;
  std::unique_ptr<Session> reused_;  // keeps a script's cached handler calls
  std::size_t place_ = 0;
  std::int64_t plan_runs_ = 0;
  std::uint64_t work_ = 0;
  std::uint64_t latest_steps_ = 0;
  Time violated_us_ = 0;
};

// Delta debugging (Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input",
// 2002). Calls `try_without(begin, end)` for ever smaller ranges of the `count()` items, down to
// single ones. A call that returns true has removed its range.
template <class Count, class TryWithout>
bool remove_in_chunks(Count count, TryWithout try_without) {
  bool has_removed = false;
  for (std::size_t size = count(); size > 0; size = size == 1 ? 0 : (size + 1) / 2) {
    for (std::size_t end = count(); end > 0;) {
      const std::size_t begin = end - std::min(size, end);
      if (try_without(begin, end)) has_removed = true;
      end = std::min(begin, count());
    }
  }
  return has_removed;
}

}  // namespace netsplit::check
