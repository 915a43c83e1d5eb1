// Runs the same faults twice, without a playground's remedy and with it. The remedy has held only
// if the first run comes to harm and the second does not, even when the faults last longer.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/run/timeline.h"
#include "core/scenario/playgrounds/live_status.h"

namespace netsplit {

// Opens a timeline that is open-ended if the scenario is a playground.
Result<Timeline> open_timeline(const Scenario& scenario);

// The branch's setup, in a form that injects the same faults when a parameter differs.
Setup portable_setup(const Timeline& timeline);

// A remedy is `untested` if the faults missed its run or were too short to break it, or if that run
// could not be judged.
enum class TrialVerdict : std::uint8_t { pending, held, failed, untested };

// The good mark with which the remedy has stopped a harm.
struct Defence {
  NodeId node;
  Time at_us = 0;
  Phrase label;
};

// One harm in the run without the remedy, and what the run with the remedy does meanwhile.
struct TrialCase {
  Incident harm;
  Time from_us = 0;  // shortly before the faults that led to the harm
  Time to_us = 0;    // shortly after the harm, or after the remedy has failed
  Time seen_us = 0;  // when the harm shows, which for a block is later than its beginning
  std::optional<Defence> defence;
  TrialVerdict verdict = TrialVerdict::pending;
  Phrase sentence;  // how the remedy held or failed; may be empty

  // The remedy's price: requests that succeed only without it, and the mean latency in both runs.
  std::int64_t failed_requests = 0;
  Time paid_us = 0;  // when the last of them has failed
  Time latency_without_us = 0;
  Time latency_with_us = 0;

  // When both runs have shown what the verdict rests on.
  Time decisive_us() const;
};

class RemedyTrial {
 public:
  // The trial looks for harm that begins, or a block that lasts, at or after `since_us`.
  // Requires: `without` is a playground with a remedy. Errors: a setup does not fit its protocol.
  static Result<RemedyTrial> open(Scenario without, Scenario with, Time since_us);

  // Simulates both runs towards `now_us`, for at most `steps_max` steps each, and stops at a
  // verdict. A remedy might only postpone the harm, so the runs continue a minute past it. Returns
  // false if there is more to do.
  bool follow(Time now_us, std::uint64_t steps_max);
  const std::optional<TrialCase>& found() const { return found_; }

  const Scenario& without() const { return without_.scenario; }
  const Scenario& with() const { return with_.scenario; }

 private:
  struct Run {
    Scenario scenario;
    Timeline timeline;
  };

  RemedyTrial(Run without, Run with, Time since_us);
  void find_harm();
  void watch_remedy();
  void judge();
  void begin_longer_run();
  void follow_longer_run(std::uint64_t steps_max);

  Run without_;
  Run with_;
  Time since_us_;
  Time judged_us_;                  // both runs have been simulated and assessed up to here
  std::uint64_t judged_steps_ = 0;  // of the run without the remedy
  std::optional<TrialCase> found_;
  std::optional<Timeline> longer_;  // with the remedy, and with longer faults
  Time longer_end_us_ = 0;
};

}  // namespace netsplit
