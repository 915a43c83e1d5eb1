// Background jobs for tests that press arbitrary controls.
#pragma once

#include <cstdint>
#include <string>

#include "ui/workspace/jobs_at_once.h"

namespace netsplit::ui {

// A press may start any search, so each search gets only a moment.
class BriefJobs : public JobsAtOnce {
 public:
  std::int64_t start(const std::string& text) override {
    Result<JobRequest> request = parse_job(text);
    if (!request) return JobsAtOnce::start(text);  // the job is about a history
    request.value().time_ms_max = 100;
    return JobsAtOnce::start(write_job(request.value()));
  }
};

}  // namespace netsplit::ui
