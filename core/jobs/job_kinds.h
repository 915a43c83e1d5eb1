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

// What the work looks at the clock with, and talks to its surroundings through.
class Teller {
 public:
  Teller(const JobRequest& request, const JobHelp& help)
      : help_(help), time_ms_max_(request.time_ms_max), begun_ms_(help.now_ms()) {}

  std::int64_t elapsed_ms() const { return help_.now_ms() - begun_ms_; }
  bool out_of_time() const { return out_of_time_; }
  // Nobody wants the result any more.
  bool cancelled() const { return cancelled_; }

  // False: the work is to stop.
  bool go_on(JobProgress progress) {
    progress.elapsed_ms = elapsed_ms();
    if (time_ms_max_ > 0 && progress.elapsed_ms >= time_ms_max_) out_of_time_ = true;
    if (!out_of_time_ && progress.elapsed_ms >= next_ms_) {
      last_ = progress;
      tell();
    }
    return !out_of_time_ && !cancelled_;
  }
  // Told at once, and again with all that follows: news that nobody has taken yet are replaced.
  void found(JobResult so_far) {
    so_far_ = std::move(so_far);
    last_.elapsed_ms = elapsed_ms();
    tell();
  }

 private:
  void tell() {
    next_ms_ = last_.elapsed_ms + tell_every_ms;
    cancelled_ = cancelled_ || !help_.tell(write_news({last_, so_far_, {}, {}, true}));
  }

  const JobHelp& help_;
  JobProgress last_;
  std::optional<JobResult> so_far_;
  std::int64_t time_ms_max_;
  std::int64_t begun_ms_;
  std::int64_t next_ms_ = 0;
  bool out_of_time_ = false;
  bool cancelled_ = false;
};

inline void show(JobFinding& finding, const Scenario& scenario, const std::string& link) {
  finding.scenario = write_scenario(scenario);
  finding.link = link;
}

Result<JobResult> explore(const JobRequest& request, const JobHelp& help, Teller& teller);
Result<JobResult> sweep(const JobRequest& request, const JobHelp& help, Teller& teller);
Result<JobResult> find_bug(const JobRequest& request, const JobHelp& help, Teller& teller);
Result<JobResult> verify(const JobRequest& request, const JobHelp& help, Teller& teller);
Result<JobResult> shrink(const JobRequest& request, Teller& teller);
Result<JobResult> grade_attempt(const JobRequest& request, Teller& teller);
Result<JobResult> judge(const JobRequest& request, Teller& teller);

}  // namespace netsplit::jobs
