// The window's job that replays a finding on the edited design.
#include "core/jobs/job_kinds.h"
#include "core/verify/findings/finding_replay.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit::jobs {

Result<JobResult> replay(const JobRequest& request, const SearchControl& control) {
  using Outcome = FindingReplay::Outcome;
  if (!request.finding) return Error{"job: expected a finding"};
  Result<FindingReplay> replayed = replay_finding(request.finding->design, request.finding->run,
                                                  request.property, request.scenario, control);
  if (!replayed) return replayed.failure();
  FindingReplay& outcome = replayed.value();
  // The run may lack requests of the design, which the title tells whoever verifies its link.
  outcome.run.title = shrunk_title(request.scenario, request.property);
  if (outcome.outcome == Outcome::still_fails)
    outcome.run.expect = {{outcome.property, PropertyStatus::violated}};
  JobResult result;
  result.standing = outcome.outcome == Outcome::still_fails  ? PropertyStatus::violated
                    : outcome.outcome == Outcome::now_passes ? PropertyStatus::holds
                                                             : PropertyStatus::open;
  JobFinding& finding = result.findings.emplace_back();
  finding.standing = result.standing;
  finding.name = supplied(outcome.property);
  finding.why = outcome.reason;
  show(finding, outcome.run, "");
  return result;
}

}  // namespace netsplit::jobs
