// The window's job that runs the fuzzer.
#include "core/base/names.h"
#include "core/jobs/job_kinds.h"
#include "core/report/fuzz_report.h"
#include "core/run/property_text.h"

namespace netsplit::jobs {
namespace {

JobFinding finding_of_fuzzer(const FuzzCounterexample& counterexample) {
  const PropertyState& violation = counterexample.violation;
  JobFinding finding;
  finding.name = supplied(words(violation.name));
  finding.kind = kind_phrase(violation.kind);
  finding.standing = PropertyStatus::violated;
  finding.expected = false;
  finding.verdict =
      plural(counterexample.found.scenario.setup.script.size(),
             "Violated by a schedule with {} entry", "Violated by a schedule with {} entries");
  finding.sentence = supplied(violation.sentence);
  finding.why = violation.witness.why_phrase();
  show(finding, counterexample.found.scenario, counterexample.found.link);
  return finding;
}

}  // namespace

Result<JobResult> find_bug(const JobRequest& request, const SearchControl& control,
                           Teller& teller) {
  JobProgress at;
  const auto on_round = [&](const fuzz::Report& report) {
    at.done = report.runs;
    at.states = report.states;
    teller.report(at);
  };
  const Result<FuzzOutcome> outcome = fuzz_scenario(request.scenario, {}, control, on_round,
                                                    [&](std::int64_t, const Setup& smallest) {
                                                      at.failing = 1;
                                                      at.left = smallest.script.size();
                                                      teller.report(at);
                                                    });
  if (!outcome) return outcome.failure();
  JobResult result;
  result.headline = fuzz_headline(outcome.value());
  result.coverage = fuzz_coverage(outcome.value(), control.elapsed_ms());
  if (!outcome.value().counterexample) return result;
  result.standing = PropertyStatus::violated;
  result.findings.push_back(finding_of_fuzzer(*outcome.value().counterexample));
  return result;
}

}  // namespace netsplit::jobs
