// The window's job that runs the fuzzer.
#include <algorithm>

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

Result<JobResult> find_bug(const JobRequest& request, const JobHelp& help, Teller& teller) {
  JobProgress at;
  bool stop = false;
  fuzz::Control control;
  // Only this thread may use the teller, so it is asked between slices of a round.
  control.execute = [&](std::int32_t count, const std::function<void(std::int32_t)>& work) {
    constexpr std::int32_t slice = 16;
    for (std::int32_t first = 0; first < count && !stop; first += slice) {
      help.execute(std::min(slice, count - first), [&](std::int32_t i) { work(first + i); });
      stop = !teller.go_on(at);
    }
  };
  control.on_progress = [&](const fuzz::Report& report) {
    at.done = report.runs;
    at.states = report.states;
  };
  const Result<FuzzOutcome> outcome =
      fuzz_scenario(request.scenario, {}, control, [&](std::int64_t, const Setup& smallest) {
        at.failing = 1;
        at.left = smallest.script.size();
        return teller.go_on(at);
      });
  if (!outcome) return outcome.failure();
  JobResult result;
  result.headline = fuzz_headline(outcome.value());
  result.coverage = fuzz_coverage(outcome.value(), teller.elapsed_ms());
  if (!outcome.value().counterexample) return result;
  result.standing = PropertyStatus::violated;
  result.findings.push_back(finding_of_fuzzer(*outcome.value().counterexample));
  return result;
}

}  // namespace netsplit::jobs
