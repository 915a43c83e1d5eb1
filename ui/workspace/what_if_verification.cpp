#include "ui/workspace/what_if_verification.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

// A wrong fix is usually refuted at once, so only a right one takes the whole time.
constexpr std::int64_t what_if_ms_max = 3'000;

}  // namespace

void verify_what_if(Workspace& workspace) {
  WhatIf& what_if = workspace.what_if;
  std::int64_t& job = workspace.checker.what_if_job;
  if (job != 0 && job != what_if.job) workspace.host.jobs->cancel(std::exchange(job, 0));
  if (job != 0) {
    const std::string text = workspace.host.jobs->take_news(job);
    if (text.empty()) return;
    const Result<JobNews> news = parse_news(text);
    if (news && !news.value().over()) return;
    job = what_if.job = 0;
    if (news && news.value().result && !news.value().result->findings.empty()) {
      what_if.note_verified(news.value().result->findings.front(), workspace.session());
    } else {
      what_if.skip_verification();
    }
  }
  const Setup* setup = what_if.to_verify();
  if (setup == nullptr) return;
  if (!workspace.host.jobs) return what_if.skip_verification();
  JobRequest request = request_for(workspace, JobKind::verify);
  // On a counterexample, the request is about the scenario that the counterexample came from.
  request.scenario.setup.parameters = setup->parameters;
  request.verify.properties = {
      std::string(workspace.session().properties()[what_if.property()].name)};
  request.time_ms_max =
      std::min(request.time_ms_max == 0 ? what_if_ms_max : request.time_ms_max, what_if_ms_max);
  job = what_if.job = workspace.host.jobs->start(write_job(request));
}

}  // namespace netsplit::ui
