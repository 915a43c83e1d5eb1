// The function that runs each kind of job, and what those functions share. Each function is defined
// in KIND_job.cpp. Other code calls run_job (job.h) instead.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "core/jobs/job.h"
#include "core/report/check_text.h"

namespace netsplit::jobs {

inline constexpr std::int64_t tell_every_ms = 100;

// "in 0.3 s", and what cut it short.
inline Phrase taken_text(std::int64_t ms, bool out_of_time) {
  return elapsed_phrase(ms) + (out_of_time ? "; " + phrase("time limit reached") : Phrase());
}

// Sends a job's progress and partial results to the host.
class Teller {
 public:
  Teller(const JobHelp& help, const SearchControl& control) : help_(help), control_(control) {}

  void report(JobProgress progress) {
    progress.elapsed_ms = control_.elapsed_ms();
    if (progress.elapsed_ms < next_ms_) return;
    last_ = progress;
    tell();
  }
  // Told at once, and again with all that follows: news that nobody has taken yet are replaced.
  void found(JobResult so_far) {
    so_far_ = std::move(so_far);
    so_far_->elapsed_ms = last_.elapsed_ms = control_.elapsed_ms();
    tell();
  }

 private:
  void tell() {
    next_ms_ = last_.elapsed_ms + tell_every_ms;
    if (!control_.is_cancelled()) help_.tell(write_news({last_, so_far_, {}, {}, true}));
  }

  const JobHelp& help_;
  const SearchControl& control_;
  JobProgress last_;
  std::optional<JobResult> so_far_;
  std::int64_t next_ms_ = 0;
};

inline void show(JobFinding& finding, const Scenario& scenario, const std::string& link) {
  finding.scenario = write_scenario(scenario);
  finding.link = link;
}

Result<JobResult> explore(const JobRequest& request, const SearchControl& control, Teller& teller);
Result<JobResult> sweep(const JobRequest& request, const SearchControl& control, Teller& teller);
Result<JobResult> find_bug(const JobRequest& request, const SearchControl& control, Teller& teller);
Result<JobResult> verify(const JobRequest& request, const SearchControl& control, Teller& teller);
Result<JobResult> shrink(const JobRequest& request, const SearchControl& control, Teller& teller);
Result<JobResult> grade_attempt(const JobRequest& request, const SearchControl& control,
                                Teller& teller);
Result<JobResult> replay(const JobRequest& request, const SearchControl& control);
Result<JobResult> judge(const JobRequest& request, const SearchControl& control, Teller& teller);

}  // namespace netsplit::jobs
