#include "core/jobs/job.h"

#include <utility>

#include "core/jobs/history_job.h"
#include "core/jobs/job_kinds.h"
#include "core/programs/recording/recording.h"

namespace netsplit {
namespace {

SearchControl control_of_job(const JobRequest& request, const JobHelp& help) {
  SearchControl control;
  control.execute = help.execute;
  control.bytes_max = request.bytes_max;
  if (request.time_ms_max > 0) control.deadline_ms = request.time_ms_max;
  control.elapsed_ms = [&help, begun_ms = help.now_ms()] { return help.now_ms() - begun_ms; };
  control.is_cancelled = help.is_cancelled;
  return control;
}

Result<JobResult> carry_out(const JobRequest& request, const SearchControl& control,
                            jobs::Teller& teller) {
  if (is_recording(request.scenario.setup)) return recording_is_fixed();
  switch (request.kind) {
    case JobKind::explore:
      return jobs::explore(request, control, teller);
    case JobKind::sweep:
      return jobs::sweep(request, control, teller);
    case JobKind::shrink:
      return jobs::shrink(request, control, teller);
    case JobKind::fuzz:
      return jobs::find_bug(request, control, teller);
    case JobKind::verify:
      return jobs::verify(request, control, teller);
    case JobKind::challenge:
      return jobs::grade_attempt(request, control, teller);
    case JobKind::replay:
      return jobs::replay(request, control);
    case JobKind::judge:
      return jobs::judge(request, control, teller);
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
  const SearchControl control = control_of_job(request.value(), help);
  jobs::Teller teller(help, control);
  Result<JobResult> result = carry_out(request.value(), control, teller);
  if (!result) {
    news.error = result.error();
    news.error_phrase = result.error_phrase();
  } else {
    news.result = std::move(result).value();
    news.result->kind = request.value().kind;
    news.result->elapsed_ms = control.elapsed_ms();
  }
  return write_news(news);
}

}  // namespace netsplit
