// The host's background jobs, and the handle that owns one of them.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "core/base/result.h"

namespace netsplit {
struct JobNews;
}

namespace netsplit::ui {

// Work that takes longer than a frame, done beside the window: in threads, or in a Worker of the
// page. Requests and news are the texts of core/jobs/job.h. Called from the window alone.
class Jobs : public std::enable_shared_from_this<Jobs> {
 public:
  virtual ~Jobs() = default;
  // A number for the job, never 0. The host draws a frame whenever there is news.
  virtual std::int64_t start(const std::string& request) = 0;
  // What the job has said last; empty when that was taken before. The last news is that it is over.
  virtual std::string take_news(std::int64_t job) = 0;
  // Nothing more is heard of it.
  virtual void cancel(std::int64_t job) = 0;
  // How much one job may keep in memory.
  virtual std::int64_t bytes_max() const = 0;
};

// Cancels its job when it is destroyed or replaced.
class JobHandle {
 public:
  JobHandle() = default;
  // Starts the job. Requires: a shared_ptr owns `jobs`.
  JobHandle(Jobs& jobs, const std::string& request)
      : jobs_(jobs.shared_from_this()), id_(jobs.start(request)) {}
  JobHandle(JobHandle&&) noexcept = default;
  JobHandle& operator=(JobHandle&& other) noexcept;
  ~JobHandle() { cancel(); }

  bool is_running() const { return jobs_ != nullptr; }
  void cancel();
  // The latest news since the previous call, if any. After its last news, the job is not running.
  std::optional<Result<JobNews>> take_news();
  // The response of a job that sends only one; empty until it has arrived.
  std::string take_response();

 private:
  std::shared_ptr<Jobs> jobs_;
  std::int64_t id_ = 0;
};

}  // namespace netsplit::ui
