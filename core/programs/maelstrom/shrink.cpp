#include "core/programs/maelstrom/shrink.h"

#include <algorithm>

#include "core/search/sweep/shrinker.h"

namespace netsplit::maelstrom {
namespace {

class PlanShrinker {
 public:
  PlanShrinker(const CheckedRun& failing, const RunCandidate& run)
      : failing_(failing), run_(run), anomaly_(failing.results.anomalies.front().name) {}

  std::optional<CheckedRun> shrink() && {
    keep_witnesses();
    remove_parts(&Plan::faults);
    remove_parts(&Plan::operations);
    remove_parts(&Plan::faults);
    tighten_times();
    return std::move(smallest_);
  }

 private:
  const CheckedRun& best() const { return smallest_ ? *smallest_ : failing_; }
  const Plan& plan() const { return best().journal.plan; }

  bool still_fails(const Plan& candidate) {
    if (stopped_) return false;
    std::optional<CheckedRun> run = run_(candidate);
    stopped_ = !run;
    if (!run || run->results.find(anomaly_) == nullptr) return false;
    smallest_ = std::move(run);
    return true;
  }

  // The operations that the checker names are often all that is needed. If they are not, the
  // operations after them rarely matter.
  void keep_witnesses() {
    std::vector<std::size_t> witnesses = best().results.find(anomaly_)->operations;
    std::erase_if(witnesses, [&](std::size_t i) { return i >= plan().operations.size(); });
    if (witnesses.empty()) return;
    std::sort(witnesses.begin(), witnesses.end());
    witnesses.erase(std::unique(witnesses.begin(), witnesses.end()), witnesses.end());
    Plan candidate = plan();
    candidate.operations.clear();
    for (const std::size_t i : witnesses) candidate.operations.push_back(plan().operations[i]);
    if (still_fails(candidate)) return;
    candidate = plan();
    candidate.operations.resize(witnesses.back() + 1);
    still_fails(candidate);
  }

  template <class Part>
  void remove_parts(std::vector<Part> Plan::*parts) {
    const auto count = [&] { return stopped_ ? 0 : (plan().*parts).size(); };
    check::remove_in_chunks(count, [&](std::size_t begin, std::size_t end) {
      Plan candidate = plan();
      const auto first = (candidate.*parts).begin();
      (candidate.*parts)
          .erase(first + static_cast<std::ptrdiff_t>(begin),
                 first + static_cast<std::ptrdiff_t>(end));
      return still_fails(candidate);
    });
  }

  // Moves the faults close to the operations, and ends the test soon after the last operation.
  void tighten_times() {
    if (plan().operations.empty()) return;
    const Time first_us = plan().operations.front().at_us;
    const Time last_us = plan().operations.back().at_us;
    for (const Time margin_us : {milliseconds(100), seconds(1), seconds(5)}) {
      Plan candidate = plan();
      candidate.time_limit_us = std::min(candidate.time_limit_us, last_us + margin_us);
      for (PlannedFault& fault : candidate.faults) {
        fault.from_us = std::max(fault.from_us, first_us - margin_us);
        fault.until_us = std::min(fault.until_us, candidate.time_limit_us);
      }
      std::erase_if(candidate.faults,
                    [](const PlannedFault& fault) { return fault.from_us >= fault.until_us; });
      if (still_fails(candidate)) return;
    }
  }

  const CheckedRun& failing_;
  const RunCandidate& run_;
  std::string anomaly_;
  std::optional<CheckedRun> smallest_;
  bool stopped_ = false;
};

}  // namespace

bool is_worth_shrinking(const CheckedRun& run) {
  // In a run of one operation, "no cas succeeded" would be true of a correct program too.
  return !run.results.anomalies.empty() && !run.journal.error.hit_limit &&
         run.results.anomalies.front().check != Anomaly::Check::stats &&
         !run.journal.operations.empty();
}

std::optional<CheckedRun> shrink_run(const CheckedRun& failing, const RunCandidate& run) {
  return PlanShrinker(failing, run).shrink();
}

}  // namespace netsplit::maelstrom
