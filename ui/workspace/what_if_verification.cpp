#include "ui/workspace/what_if_verification.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

// A wrong fix is usually refuted at once, so only a right one takes the whole time.
constexpr std::int64_t what_if_ms_max = 3'000;

}  // namespace

void verify_what_if(Workspace& workspace) {
  WhatIf& what_if = workspace.what_if;
  const std::optional<Result<JobNews>> taken = what_if.job.take_news();
  if (what_if.job.is_running()) return;
  if (taken) {
    const Result<JobNews>& news = *taken;
    if (news && news.value().result && !news.value().result->findings.empty()) {
      what_if.note_verified(news.value().result->findings.front(), workspace.session());
    } else {
      what_if.skip_verification();
    }
  }
  const Setup* setup = what_if.to_verify();
  if (setup == nullptr) return;
  JobRequest request = request_for(workspace, JobKind::verify);
  // On a counterexample, the request is about the scenario that the counterexample came from.
  request.scenario.setup.parameters = setup->parameters;
  request.verify.properties = {
      std::string(workspace.session().properties()[what_if.property()].name)};
  request.verify.varied = Varied::nothing;
  request.time_ms_max =
      std::min(request.time_ms_max == 0 ? what_if_ms_max : request.time_ms_max, what_if_ms_max);
  what_if.job = workspace.start_job(request);
}

}  // namespace netsplit::ui
