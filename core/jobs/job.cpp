#include "core/jobs/job.h"

#include <utility>

#include "core/jobs/history_job.h"
#include "core/jobs/job_kinds.h"
#include "core/recording/recording.h"

namespace netsplit {
namespace {

Result<JobResult> carry_out(const JobRequest& request, const JobHelp& help, jobs::Teller& teller) {
  if (is_recording(request.scenario.setup)) return recording_is_fixed();
  switch (request.kind) {
    case JobKind::explore:
      return jobs::explore(request, help, teller);
    case JobKind::sweep:
      return jobs::sweep(request, help, teller);
    case JobKind::shrink:
      return jobs::shrink(request, teller);
    case JobKind::fuzz:
      return jobs::find_bug(request, help, teller);
    case JobKind::verify:
      return jobs::verify(request, help, teller);
    case JobKind::challenge:
      return jobs::grade_attempt(request, teller);
    case JobKind::judge:
      return jobs::judge(request, teller);
  }
  return Error{"there is no such job"};
}

}  // namespace

std::string run_job(std::string_view text, const JobHelp& help) {
  if (is_history_job(text)) return run_history_job(text);
  JobNews news;
  const Result<JobRequest> request = parse_job(text);
  if (!request) {
    news.error = request.error();
    return write_news(news);
  }
  jobs::Teller teller(request.value(), help);
  Result<JobResult> result = carry_out(request.value(), help, teller);
  if (!result) {
    news.error = result.error();
    news.error_phrase = result.error_phrase();
  } else {
    news.result = std::move(result).value();
    news.result->kind = request.value().kind;
    news.result->elapsed_ms = teller.elapsed_ms();
  }
  return write_news(news);
}

}  // namespace netsplit
