#include "core/report/fuzz_report.h"

#include "core/base/hash.h"
#include "core/report/check_text.h"
#include "core/report/disk_fault_caveat.h"
#include "core/report/report_json.h"
#include "core/scenario/fault_model_json.h"
#include "core/scenario/scenario_json.h"

namespace netsplit {

Phrase handlers_phrase(const std::vector<fuzz::Handler>& handlers) {
  std::vector<Phrase> parts;
  parts.reserve(handlers.size());
  for (const fuzz::Handler& handler : handlers) {
    parts.push_back(
        handler.kind == fuzz::Handler::Kind::message ? phrase("message {}", {handler.name})
        : handler.kind == fuzz::Handler::Kind::timer ? phrase("timer {}", {handler.name})
                                                     : phrase("request {}", {handler.name}));
  }
  return parts.empty() ? phrase("none") : joined(parts, ", ");
}

Phrase fuzz_headline(const FuzzOutcome& outcome) {
  const Phrase runs = plural(outcome.report.runs, "{} run", "{} runs");
  if (outcome.counterexample) return phrase("Violation found after {}", {runs});
  using Gap = FuzzOutcome::Gap;
  if (outcome.gap == Gap::runaway_runs) {
    return phrase("Undecided: {} of {} took too many steps, which suggests a livelock",
                  {count_phrase(outcome.report.runaway_runs), runs});
  }
  if (outcome.gap == Gap::no_complete_run)
    return phrase("Undecided: a limit stopped every run before its end");
  if (outcome.gap == Gap::undecided_property) {
    return phrase("Undecided: in some runs, a limit left {} undecided",
                  {names_phrase(outcome.report.undecided)});
  }
  if (outcome.gap == Gap::unreached_claim)
    return phrase("Undecided: none of {} reached {}", {runs, names_phrase(outcome.unreached)});
  const fuzz::Report& report = outcome.report;
  Phrase headline = outcome.already_violated.empty()
                        ? plural(report.runs, "No violation in {} run", "No violation in {} runs")
                        : phrase("No unexpected violation in {}", {runs});
  if (report.checks_liveness && report.complete_runs < report.runs)
    headline +=
        phrase("; liveness was checked in {} of them", {count_phrase(report.complete_runs)});
  return headline;
}

std::vector<CoverageLine> fuzz_coverage(const FuzzOutcome& outcome, std::int64_t elapsed_ms) {
  const fuzz::Report& report = outcome.report;
  const fuzz::Options& options = outcome.options;
  std::vector<CoverageLine> lines{{phrase("Checked"), names_phrase(options.properties)}};
  if (!outcome.already_violated.empty()) {
    lines.push_back(
        {phrase("Skipped"), phrase("{} (already violated without added faults, as expected)",
                                   {names_phrase(outcome.already_violated)})});
  }
  lines.push_back({phrase("Fault model"),
                   options.fault_model
                       ? Phrase(fault_model_text(*options.fault_model))
                       : phrase("any number of faults of any kind, except disk faults")});
  lines.push_back(
      {phrase("Covered"), plural(report.runs, "{} run", "{} runs") + ", " +
                              plural(report.steps, "{} step", "{} steps") + ", " +
                              plural(report.states, "{} abstract state", "{} abstract states") +
                              ", " + elapsed_phrase(elapsed_ms)});
  lines.push_back({phrase("Note"),
                   phrase("The fuzzer measures coverage in abstract states. An abstract state "
                          "records each node's mode (such as leader or follower) and the relative "
                          "order of numeric fields (such as terms), but not their exact values.")});
  if (outcome.counterexample || report.runs == 0) return lines;
  if (options.fault_model &&
      (check::kinds_allowed_by(*options.fault_model) & check::disk_faults) != 0)
    lines.push_back({phrase("Note"), disk_fault_caveat()});
  if (report.checks_liveness) {
    lines.push_back(
        {phrase("Liveness"),
         report.complete_runs == report.runs
             ? phrase("checked in every run")
             : phrase("checked in {} of {} runs. To save time, the fuzzer stopped the other runs "
                      "early and checked only safety",
                      {count_phrase(report.complete_runs), count_phrase(report.runs)})});
  }
  lines.push_back({phrase("Not exercised"), handlers_phrase(report.handlers_not_run)});
  if (!report.not_reached.empty())
    lines.push_back({phrase("Never reached"), names_phrase(report.not_reached)});
  lines.push_back({phrase("Limitation"),
                   phrase("Fuzzing can find a violation, but cannot prove that there is none.")});
  return lines;
}

std::string fuzz_json(const FuzzOutcome& outcome) {
  const fuzz::Report& report = outcome.report;
  Json json = Json::object();
  json["result"] = outcome.counterexample                       ? "violation"
                   : outcome.verdict() == RunVerdict::undecided ? "undecided"
                                                                : "no_violation";
  json["as_expected"] = outcome.verdict() == RunVerdict::as_expected;
  json["seed"] = outcome.options.seed;
  json["properties"] = outcome.options.properties;
  json["skipped"] = outcome.already_violated;
  json["runs"] = report.runs;
  json["complete_runs"] = report.complete_runs;
  json["runaway_runs"] = report.runaway_runs;
  json["steps"] = report.steps;
  json["states"] = report.states;
  json["handlers_not_run"] = handlers_json(report.handlers_not_run);
  json["not_reached"] = report.not_reached;
  if (!outcome.counterexample) return pretty_json(json);
  const FuzzCounterexample& counterexample = *outcome.counterexample;
  json["property"] = counterexample.violation.name;
  json["why"] = counterexample.violation.witness.why;
  json["fully_shrunk"] = counterexample.fully_shrunk;
  json["scenario"] = scenario_json(counterexample.found.scenario);
  json["trace_hash"] = format_hash(counterexample.found.trace_hash);
  if (!counterexample.found.link.empty()) json["link"] = counterexample.found.link;
  return pretty_json(json);
}

}  // namespace netsplit
