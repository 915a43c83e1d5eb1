#include "ui/analysis/job_handle.h"

#include <utility>

#include "core/jobs/job.h"

namespace netsplit::ui {

JobHandle& JobHandle::operator=(JobHandle&& other) noexcept {
  cancel();
  jobs_ = std::move(other.jobs_);
  id_ = other.id_;
  return *this;
}

void JobHandle::cancel() {
  if (is_running()) std::exchange(jobs_, nullptr)->cancel(id_);
}

std::optional<Result<JobNews>> JobHandle::take_news() {
  const std::string text = is_running() ? jobs_->take_news(id_) : "";
  if (text.empty()) return std::nullopt;
  Result<JobNews> news = parse_news(text);
  if (!news) cancel();
  if (news && news.value().over()) jobs_.reset();
  return news;
}

std::string JobHandle::take_response() {
  std::string text = is_running() ? jobs_->take_news(id_) : "";
  if (!text.empty()) jobs_.reset();
  return text;
}

}  // namespace netsplit::ui
