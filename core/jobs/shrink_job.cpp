// The window's job that shrinks a run with a violation.
#include <utility>

#include "core/base/names.h"
#include "core/jobs/job_kinds.h"
#include "core/report/shrink_report.h"
#include "core/run/property_text.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit::jobs {

Result<JobResult> shrink(const JobRequest& request, const SearchControl& control, Teller& teller) {
  const Result<ShrunkScenario> made = shrink_scenario(
      request.scenario, request.property, control, [&](std::int64_t runs, const Setup& smallest) {
        JobProgress at;
        at.done = static_cast<std::uint64_t>(runs);
        at.left = smallest.script.size();
        teller.report(at);
      });
  if (!made) return made.failure();
  const auto& [property, shrunk, found] = made.value();
  JobResult result;
  result.standing = PropertyStatus::violated;
  result.headline =
      plural(shrunk.setup.script.size(), "{} schedule entry is enough to violate \"{}\"",
             "{} schedule entries are enough to violate \"{}\"", {supplied(words(property))});
  result.coverage.push_back(
      {phrase("Tried"),
       plural(static_cast<std::uint64_t>(shrunk.runs), "{} run", "{} runs") + ", " +
           taken_text(control.elapsed_ms(), !shrunk.finished && control.is_out_of_time())});
  result.coverage.push_back(
      {phrase("Minimality"), shrunk.finished
                                 ? phrase("No single schedule entry can be removed. Several "
                                          "changes at once might still give a smaller run.")
                                 : phrase("Shrinking stopped early, so a smaller run may exist.")});
  for (CoverageLine& line : shrink_changes(request.scenario.setup, shrunk.setup))
    result.coverage.push_back(std::move(line));
  JobFinding finding;
  finding.name = supplied(property);
  finding.standing = PropertyStatus::violated;
  finding.verdict = phrase("violated");
  for (const PropertyState& state : found.properties) {
    if (state.name != property) continue;
    finding.kind = kind_phrase(state.kind);
    finding.sentence = supplied(state.sentence);
    finding.why = state.witness.why_phrase();
    finding.verdict = phrase("violated at {}", {format_time_for_people(state.first_us)});
  }
  show(finding, found.scenario, found.link);
  result.findings.push_back(std::move(finding));
  return result;
}

}  // namespace netsplit::jobs
