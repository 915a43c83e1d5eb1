// The window's job that verifies a scenario.
#include <cstdint>
#include <utility>

#include "core/jobs/job_kinds.h"
#include "core/report/variation_report.h"
#include "core/report/verify_gaps_report.h"
#include "core/report/verify_report.h"
#include "core/report/verify_summary.h"
#include "core/run/property_text.h"

namespace netsplit::jobs {
namespace {

JobFinding finding_of_verified(const VerifiedProperty& property) {
  using Status = VerifiedProperty::Status;
  JobFinding finding;
  finding.name = supplied(property.name);
  finding.kind = kind_phrase(property.kind);
  finding.sentence = supplied(property.sentence);
  finding.standing = property.status() == Status::violated     ? PropertyStatus::violated
                     : property.status() == Status::not_tested ? PropertyStatus::open
                                                               : PropertyStatus::holds;
  finding.is_sampled = property.status() == Status::no_violation;
  finding.expected = !property.fails();
  finding.verdict = verdict_phrase(property);
  finding.remark = joined(verdict_details(property), " ");
  if (const std::optional<Counterexample>& counterexample = property.counterexample) {
    finding.why = counterexample->explanation.why;
    finding.steps = timed_sentences(counterexample->explanation);
    finding.changes = joined_changes(counterexample->explanation);
    show(finding, counterexample->found.scenario, counterexample->found.link);
  }
  return finding;
}

JobFinding finding_of_variation(const TriedVariation& variation) {
  JobFinding finding = finding_of_verified(*variation.violated);
  finding.expected = true;
  finding.verdict = variation_verdict(variation);
  finding.consequence = variation.consequence;
  finding.advice = variation_advice(variation);
  return finding;
}

std::vector<JobCall> calls_of_verified(const VerifyReport& report) {
  std::vector<JobCall> calls;
  for (const TriedCall& tried : report.calls) {
    if (is_implicit_rollback(tried)) continue;
    JobCall call{tried.file, tried.line, tried.code, !tried.request.empty(), {}, {}};
    // A transaction sends several requests from one place.
    if (call.has_run && tried.code.ends_with(".transaction")) call.code += ": " + tried.request;
    for (const auto& [outcome, has_happened] : tried.outcomes)
      (has_happened ? call.happened : call.missing).push_back(outcome);
    calls.push_back(std::move(call));
  }
  return calls;
}

// While the search runs, only the violations are known.
JobResult result_of_verified(const VerifyReport& report, bool is_final) {
  JobResult result;
  result.kind = JobKind::verify;
  result.headline = verify_headline(report);
  result.outcome = report.outcome();
  if (report.verdict() == RunVerdict::as_expected) result.standing = PropertyStatus::holds;
  for (const VerifiedProperty& property : report.properties) {
    if (property.counterexample) result.standing = PropertyStatus::violated;
    if (!is_final && !property.counterexample) continue;
    result.findings.push_back(finding_of_verified(property));
    result.findings.back().verdict = verdict_below_headline(report, property);
  }
  return result;
}

}  // namespace

Result<JobResult> verify(const JobRequest& request, const SearchControl& control, Teller& teller) {
  std::uint64_t reported = 0;
  const auto on_progress = [&](const VerifyReport& report) {
    JobProgress at;
    at.done = report.single_faults.runs + report.random.runs;
    at.states = report.states;
    at.left = report.single_faults.pending;
    for (const VerifiedProperty& property : report.properties)
      at.failing += property.counterexample ? 1 : 0;
    if (std::exchange(reported, at.failing) != at.failing)
      teller.found(result_of_verified(report, false));
    teller.report(at);
  };
  const Result<VerifyReport> report =
      verify_scenario(request.scenario, request.verify, control, on_progress);
  if (!report) return report.failure();
  JobResult result = result_of_verified(report.value(), true);
  result.coverage = verify_coverage(request.scenario, report.value(), control.elapsed_ms());
  for (const auto consequence :
       {Variation::Consequence::workload, Variation::Consequence::assumption}) {
    for (const TriedVariation* one : failed_variations(report.value(), consequence))
      result.findings.push_back(finding_of_variation(*one));
  }
  result.start_times = start_times_phrase(report.value());
  result.gaps = gaps_of(report.value());
  if (result.standing != PropertyStatus::violated) result.calls = calls_of_verified(report.value());
  return result;
}

}  // namespace netsplit::jobs
