// Repeats the scenario's own run once for each single fault. The runs are planned in rounds and
// merged in order, so the number of threads cannot change a result.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "core/search/fuzz/run_judge.h"
#include "core/search/fuzz/single_faults.h"

namespace netsplit::fuzz {

struct SingleFaultReport {
  std::uint64_t runs = 0;
  std::uint64_t steps = 0;
  // The number of faults grows as the runs reveal shorter variants.
  std::uint64_t faults = 0;
  std::uint64_t faults_tried = 0;
  std::uint64_t pending = 0;  // the other untried faults have runs that are too long
  bool is_truncated = false;
  Time longest_us = 0;  // the longest crash, pause or delay in the list

  bool is_complete() const { return faults_tried == faults && !is_truncated; }
};

// A copy of `initial` that continues with this setup. Requires: the setups agree so far.
std::unique_ptr<Session> continued_with(const Session& initial, Setup setup);

class SingleFaultStage {
 public:
  // Faults strike only after the steps that `initial` has taken. The references other than `judge`
  // must outlive this.
  SingleFaultStage(const Session& initial, const check::FaultRules& rules,
                   const check::Activity& activity, const RunJudge& judge,
                   const SearchControl& control);

  bool has_work() const { return !queue_.empty() && !judge_.judged().empty(); }
  // Makes up to this many runs, and returns the first finding. Requires: has_work().
  std::optional<Finding> run_round(std::uint64_t runs_max);
  // An outage consists of many losses, so it cannot simplify a known counterexample.
  void exclude_from_outages(std::string_view property) { outage_judge_.exclude(property); }
  void exclude(std::string_view property);
  // A run also depends on random choices, such as which worker gets a message. This adds the faults
  // of a few runs whose choices differ. Requires: `initial` is at the beginning of its run.
  void add_other_choices();
  // From now on, each run is left alone for weeks after its fault; see forecast_violation().
  void enable_forecasts() { makes_forecasts_ = true; }
  std::vector<Finding> take_forecasts() { return std::exchange(forecasts_, {}); }

  const SingleFaultReport& report() const { return report_; }
  const RunTally& tally() const { return tally_; }

 private:
  struct Trial {
    SingleFault fault;
    Setup setup;
    JudgedRun run = {};
    std::vector<SingleFault> shorter = {};
    std::optional<Finding> forecast = {};
  };

  Setup setup_with(const SingleFault& fault) const;
  void simulate(Trial& trial) const;
  void enqueue(std::vector<SingleFault> faults);

  const Session& initial_;
  const check::FaultRules& rules_;
  const check::Activity& activity_;
  const SearchControl& control_;
  RunJudge judge_;
  RunJudge outage_judge_;
  check::FaultPlan calm_;  // without faults; it ends those of the scenario's own schedule
  std::uint64_t own_steps_ = 0;
  std::set<std::uint64_t> courses_;                  // of the runs whose faults have been listed
  std::multimap<std::uint32_t, SingleFault> queue_;  // by priority
  bool makes_forecasts_ = false;
  std::vector<Finding> forecasts_;
  SingleFaultReport report_;
  RunTally tally_;
};

}  // namespace netsplit::fuzz
