// The window's job that runs the model checker.
#include <algorithm>
#include <array>
#include <utility>

#include "core/base/names.h"
#include "core/jobs/job_kinds.h"
#include "core/report/check_text.h"
#include "core/run/property_text.h"
#include "core/scenario/registry.h"
#include "core/verify/drivers/checking_setup.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit::jobs {
namespace {

// "Violated in 11 steps: alice and bob both believe that they hold the lock."
Phrase found_headline(const Scenario& scenario, const check::CheckedProperty& property) {
  if (!property.way) return phrase("\"{}\" is unreachable", {supplied(words(property.name))});
  Phrase text = is_excused_by_timing(scenario, property) ? phrase("Violated with extra delays")
                                                         : phrase("Violated");
  if (property.way->loop_start)
    text += phrase(" in an endless loop");
  else if (property.way->kind != check::WayKind::own_run)
    text += plural(property.way->steps.size(), " in {} step", " in {} steps");
  const Verdict& witness = property.witness;
  return text + ": " +
         (witness.why.empty() ? supplied(words(property.name)) : witness.why_phrase());
}

Phrase explored_headline(const Scenario& scenario, const check::CheckReport& report,
                         const CheckVerdict& verdict, const std::string& stop) {
  if (verdict.unexpected.size() > 1)
    return phrase("{} properties can be violated", {verdict.unexpected.size()});
  if (verdict.worst != nullptr) return found_headline(scenario, *verdict.worst);
  if (verdict.gap == CheckVerdict::Gap::limit) {
    return report.whole.empty() && !report.near.empty()
               ? phrase("Undecided: no violation in variations of this run")
               : phrase("Undecided: no violation so far");
  }
  if (verdict.gap != CheckVerdict::Gap::none)
    return phrase("Undecided: {}", {gap_phrase(verdict, report, stop)});
  if (std::any_of(report.properties.begin(), report.properties.end(),
                  [](const auto& one) { return !one.unproven.empty(); }))
    return phrase("No safety violation within the bounds; liveness was not checked");
  return report.exploration.held_back > 0 || report.timed
             ? phrase("No run within the bounds violates a property")
             : phrase("No run violates a property");
}

JobFinding finding_of(const Scenario& scenario, const check::CheckedProperty& property,
                      PropertyVerdict verdict) {
  JobFinding finding;
  finding.name = supplied(property.name);
  finding.kind = kind_phrase(property.kind);
  finding.sentence = supplied(property.sentence);
  finding.standing = why_not_checked(property).empty() ? property.standing : PropertyStatus::open;
  finding.expected = is_as_expected(scenario, property);
  finding.verdict = std::move(verdict.status);
  finding.why = property.witness.why_phrase();
  finding.remark = joined(property.provided, " ");
  if (property.way) {
    finding.steps = property.way->steps;
    finding.changes = property.way->changes;
    if (const auto& start = property.way->loop_start)
      finding.loop_start = static_cast<std::int64_t>(*start);
    const Phrase delay = property.way->unusual_delay.value_or(Phrase());
    finding.remark = joined(std::array{property.way->afterwards, delay}, " ");
    const Scenario found = scenario_of(scenario, property);
    const Result<std::string> link = link_to(found);
    show(finding, found, link ? link.value() : "");
  }
  if (!verdict.reason.empty())
    finding.remark =
        joined(std::array{phrase("Reason: {}.", {verdict.reason}), finding.remark}, " ");
  return finding;
}

// What is known while the search goes on.
class FoundSoFar {
 public:
  FoundSoFar(const Scenario& scenario, Teller& teller) : scenario_(scenario), teller_(teller) {}

  void add(const check::CheckedProperty& property) {
    if (property.standing != PropertyStatus::violated) return;
    check::CheckReport report;
    JobFinding finding =
        finding_of(scenario_, property, check_verdict(scenario_, property, report));
    std::vector<JobFinding>& all = so_far_.findings;
    std::erase_if(all, [&](const JobFinding& one) { return one.name == finding.name; });
    const bool worst = all.empty() || (all.front().expected && !finding.expected);
    if (worst) so_far_.headline = found_headline(scenario_, property);
    all.insert(worst ? all.begin() : all.end(), std::move(finding));
    so_far_.standing = PropertyStatus::violated;
    teller_.found(so_far_);
  }

 private:
  const Scenario& scenario_;
  Teller& teller_;
  JobResult so_far_;
};

}  // namespace

Result<JobResult> explore(const JobRequest& request, const SearchControl& control, Teller& teller) {
  Result<CheckPlan> plan = plan_check(request.scenario, request.check);
  if (!plan) return plan.failure();
  const Scenario& scenario = plan.value().scenario;
  check::CheckOptions& options = plan.value().options;
  FoundSoFar found(scenario, teller);
  options.on_found = [&](const check::CheckedProperty& property) { found.add(property); };
  const Result<check::CheckReport> made =
      run_check_plan(plan.value(), control, [&](const check::Progress& progress) {
        JobProgress at;
        at.done = progress.distinct;
        at.steps = progress.generated;
        at.frontier = progress.frontier;
        at.depth = progress.depth;
        teller.report(at);
      });
  if (!made) return made.failure();
  const check::CheckReport& report = made.value();
  std::string stop(enumerator_name_of(report.exploration.stop));
  if (report.exploration.stop == check::Stop::cancelled) stop = "time";
  JobResult result;
  const CheckVerdict verdict = check_verdict_of(scenario, report);
  result.headline = explored_headline(scenario, report, verdict, stop);
  if (verdict.outcome == RunVerdict::as_expected) result.standing = PropertyStatus::holds;
  if (verdict.worst != nullptr) result.standing = PropertyStatus::violated;
  result.coverage = check_coverage(scenario, options, report, stop, control.elapsed_ms());
  result.offers_small_setup = should_offer_small_setup(scenario, report);
  if (request.check.small)
    result.coverage.insert(result.coverage.begin(), {phrase("Scenario"), plan.value().small_setup});
  for (const check::CheckedProperty& property : report.properties) {
    result.findings.push_back(
        finding_of(scenario, property, check_verdict(scenario, property, report)));
  }
  return result;
}

}  // namespace netsplit::jobs
