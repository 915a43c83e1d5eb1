// The threads and the limits that every search obeys. The command line and the job runner each
// build one SearchControl, and pass it to all phases of the work.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "core/run/session.h"
#include "core/search/explorer/exploration.h"

namespace netsplit {

struct SearchControl {
  check::Executor execute = check::run_in_order;
  // The memory that a search may hold, by its own estimate.
  std::int64_t bytes_max = std::int64_t{3} << 30;
  std::optional<std::int64_t> deadline_ms;  // a reading of `elapsed_ms`
  // Any thread may call these two functions. A cancelled search must stay cancelled.
  std::function<std::int64_t()> elapsed_ms = [] { return std::int64_t{0}; };
  std::function<bool()> is_cancelled = [] { return false; };

  bool is_out_of_time() const { return deadline_ms && elapsed_ms() >= *deadline_ms; }
  bool should_stop() const { return is_cancelled() || is_out_of_time(); }
  // For an inner loop, which cannot afford to read the clock in every step.
  bool should_stop_at(std::uint64_t step) const {
    constexpr std::uint64_t steps_per_check = 16;
    return step % steps_per_check == 0 && should_stop();
  }

  // A violation that is found just before the deadline still has time to be confirmed and shrunk.
  SearchControl with_grace_period() const {
    constexpr std::int64_t grace_ms = 2'000;
    SearchControl later = *this;
    if (later.deadline_ms) *later.deadline_ms += grace_ms;
    return later;
  }
};

// Continues the run without recording it. Returns false if the control stopped the run.
[[nodiscard]] inline bool finish_run(Session& run, const SearchControl& control) {
  for (std::uint64_t step = 1; run.step_unrecorded(); ++step) {
    if (control.should_stop_at(step)) return false;
  }
  return true;
}

// A search that its caller can suspend between batches of work.
template <class Outcome>
class StepwiseSearch {
 public:
  virtual ~StepwiseSearch() = default;
  // Does one batch. Returns false if the search has ended, and must not be called again.
  virtual bool step() = 0;
  // Requires: the search has ended, and this is the first call.
  virtual Outcome finish() = 0;

  Outcome run() {
    while (step()) {
    }
    return finish();
  }
};

namespace check {
using ReportProgress = std::function<void(const Progress&)>;  // of a model check
}

}  // namespace netsplit
