// The window's job that sweeps a range of seeds.
#include <algorithm>
#include <utility>

#include "core/base/names.h"
#include "core/jobs/job_kinds.h"
#include "core/report/sweep_report.h"
#include "core/scenario/registry.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit::jobs {
namespace {

// "one way, clock step"
Phrase listed_words(const std::vector<std::string>& names) {
  std::vector<Phrase> parts;
  parts.reserve(names.size());
  for (const std::string& name : names) parts.push_back(supplied(words(name)));
  return parts.empty() ? phrase("none") : joined(parts, ", ");
}

// What one run can violate: also what the scenario expects to be violated, since how often it is
// says more than that it was expected.
struct SweptNames {
  std::vector<std::string> judged;
  std::vector<std::string> expected;
};

Result<SweptNames> swept_names(const Scenario& scenario) {
  Result<std::vector<std::string>> judged = judged_properties(scenario);
  if (!judged) return judged.failure();
  SweptNames names{std::move(judged).value(), {}};
  const auto session = make_session(scenario.setup);
  for (const PropertyState& state : session.value()->properties()) {
    const bool known = std::ranges::contains(names.judged, state.name);
    const bool is_ignored = !is_claimed(scenario, state.name) &&
                            expected_of(scenario, state.name) != PropertyStatus::violated;
    if (known || is_ignored || state.kind == PropertyKind::sometimes) continue;
    names.expected.emplace_back(state.name);
  }
  names.judged.insert(names.judged.end(), names.expected.begin(), names.expected.end());
  return names;
}

JobFinding finding_of_seed(const check::Sweep& sweep, const FoundSeed& found, bool expected) {
  JobFinding finding;
  finding.name = "Seed " + std::to_string(found.failing.seed);
  finding.standing = PropertyStatus::violated;
  finding.expected = expected;
  std::vector<std::string> violated;
  violated.reserve(found.failing.violations.size());
  for (const check::Violation& one : found.failing.violations)
    violated.emplace_back(sweep.properties()[static_cast<std::size_t>(one.property)].name);
  const check::Violation& first = found.failing.violations.front();
  finding.verdict =
      phrase("{} violated at {}", {listed_words(violated), format_time_for_people(first.at_us)});
  finding.sentence = phrase("Faults added to the scenario: {}", {listed_words(found.faults)});
  finding.why = found.why;
  show(finding, found.scenario, found.link);
  return finding;
}

// 2845 of 10000 seeds violate "no stale write", as expected: the one that most do.
Phrase expected_headline(const SweptNames& names, const SweepHeader& header,
                         const SweepTotals& totals) {
  std::size_t most = 0;
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    const auto& expected = names.expected;
    const bool counts = std::ranges::contains(expected, header.properties[i]);
    if (counts && (most == 0 || totals.violated[i] > totals.violated[most - 1])) most = i + 1;
  }
  return plural(
      totals.violated[most - 1], "{} of {} violates \"{}\", as expected",
      "{} of {} violate \"{}\", as expected",
      {plural(totals.runs, "{} seed", "{} seeds"), supplied(words(header.properties[most - 1]))});
}

void describe_sweep(JobResult& result, const SweptNames& swept, const SweepDriver& driver,
                    const SearchControl& control) {
  const SweepHeader& header = driver.plan().header;
  const SweepTotals& totals = driver.totals();
  const std::uint64_t wanted = driver.seeds_in_shard();
  const std::uint64_t unexpected = driver.unexpected_failures().count;
  result.standing = totals.failing > 0 ? PropertyStatus::violated : PropertyStatus::open;
  const Phrase seeds = plural(totals.runs, "{} seed", "{} seeds");
  const Phrase undecided = why_undecided(header, totals);
  if (totals.failing == 0 && !undecided.empty())
    result.headline = phrase("Undecided: {}", {undecided});
  else if (totals.failing == 0)
    result.headline = phrase("No violation in {}", {seeds});
  else if (unexpected == 0)
    result.headline = expected_headline(swept, header, totals);
  else
    result.headline = phrase("Violation in {} of {}", {count_phrase(unexpected), seeds});
  result.coverage.push_back(
      {phrase("Seeds"), phrase("{} of {}", {count_phrase(totals.runs), count_phrase(wanted)}) +
                            ", " + plural(totals.steps, "{} step", "{} steps") + ", " +
                            taken_text(control.elapsed_ms(), !driver.is_complete())});
  result.coverage.push_back({phrase("Injected"), listed_words(header.faults)});
  if (!header.fault_model.empty()) {
    result.coverage.push_back({phrase("Fault model"), header.fault_model});
    result.coverage.push_back(
        {phrase("Outside the model"), plural(totals.outside, "{} seed", "{} seeds")});
  }
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    const std::string& name = header.properties[i];
    Phrase text = property_total_text(header, totals, i);
    if (std::ranges::contains(swept.expected, name)) text += phrase(", as expected");
    if (std::ranges::contains(header.unclaimed, name) &&
        !std::ranges::contains(header.sometimes, name))
      text += phrase(", not claimed");
    result.coverage.push_back({supplied(words(name)), text});
  }
  result.coverage.push_back(
      {phrase("Limitation"),
       phrase("A sweep can find a violation, but cannot prove that there is none.")});
}

}  // namespace

Result<JobResult> sweep(const JobRequest& request, const SearchControl& control, Teller& teller) {
  const Result<SweptNames> names = swept_names(request.scenario);
  if (!names) return names.failure();
  SweepRequest swept_request = request.sweep;
  swept_request.properties = names.value().judged;
  Result<SweepPlan> plan = plan_sweep(request.scenario, swept_request, {}, control);
  if (!plan) return plan.failure();
  SweepDriver driver(std::move(plan).value(), names.value().expected);
  const auto on_progress = [&] {
    JobProgress at;
    at.total = driver.seeds_in_shard();
    at.done = driver.totals().runs;
    at.steps = driver.totals().steps;
    at.failing = driver.totals().failing;
    teller.report(at);
  };
  on_progress();
  if (const Status swept = driver.run(control, 2, {}, on_progress); !swept) return swept.failure();
  JobResult result;
  const bool expected = driver.unexpected_failures().count == 0;
  const SweepFailures& shown = expected ? driver.expected_failures() : driver.unexpected_failures();
  for (const FoundSeed& found : shown.first)
    result.findings.push_back(finding_of_seed(driver.plan().sweep, found, expected));
  describe_sweep(result, names.value(), driver, control);
  return result;
}

}  // namespace netsplit::jobs
