// The window's job that shrinks a run with a violation.
#include <utility>

#include "core/base/names.h"
#include "core/jobs/job_kinds.h"
#include "core/report/shrink_report.h"
#include "core/run/property_text.h"
#include "core/scenario/registry.h"
#include "core/search/found_scenario.h"
#include "core/sweep/shrink.h"

namespace netsplit::jobs {

Result<JobResult> shrink(const JobRequest& request, Teller& teller) {
  std::string property = request.property;
  if (property.empty()) {
    Result<std::string> first = first_violated(request.scenario);
    if (!first) return first.failure();
    property = std::move(first).value();
  }
  const Result<check::Shrunk> made =
      check::shrink(request.scenario.setup, property, make_session, {},
                    [&](std::int64_t runs, const Setup& smallest) {
                      JobProgress at;
                      at.done = static_cast<std::uint64_t>(runs);
                      at.left = smallest.script.size();
                      return teller.go_on(at);
                    });
  if (!made) return made.failure();
  const check::Shrunk& shrunk = made.value();
  const auto found =
      found_scenario(request.scenario, shrunk.setup, shrunk_title(request.scenario, property),
                     shrunk.setup.until_us < request.scenario.setup.until_us);
  if (!found) return found.failure();
  JobResult result;
  result.standing = PropertyStatus::violated;
  result.headline =
      plural(shrunk.setup.script.size(), "{} schedule entry is enough to violate \"{}\"",
             "{} schedule entries are enough to violate \"{}\"", {supplied(words(property))});
  result.coverage.push_back(
      {phrase("Tried"), plural(static_cast<std::uint64_t>(shrunk.runs), "{} run", "{} runs") +
                            ", " + taken_text(teller.elapsed_ms(), teller.out_of_time())});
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
  for (const PropertyState& state : found.value().properties) {
    if (state.name != property) continue;
    finding.kind = kind_phrase(state.kind);
    finding.sentence = supplied(state.sentence);
    finding.why = state.witness.why_phrase();
    finding.verdict = phrase("violated at {}", {format_time_for_people(state.first_us)});
  }
  show(finding, found.value().scenario, found.value().link);
  result.findings.push_back(std::move(finding));
  return result;
}

}  // namespace netsplit::jobs
