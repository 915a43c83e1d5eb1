#include "core/report/verify_report.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/explain/design_source.h"
#include "core/report/check_text.h"
#include "core/report/disk_fault_caveat.h"
#include "core/report/explanation_text.h"
#include "core/report/report_json.h"
#include "core/report/run_report.h"
#include "core/report/sweep_file.h"
#include "core/report/variation_report.h"
#include "core/report/verify_gaps_report.h"
#include "core/report/verify_summary.h"
#include "core/run/property_text.h"
#include "core/scenario/fault_model_json.h"

namespace netsplit {
namespace {

using VerifiedStatus = VerifiedProperty::Status;
using Consequence = Variation::Consequence;

Phrase extent_phrase(std::uint32_t faults) {
  if (faults == Proof::any_number) return phrase("with any number of faults");
  if (faults == 0) return phrase("without injected faults");
  return plural(faults, "with up to {} fault", "with up to {} faults");
}

std::vector<Phrase> proof_details(const VerifiedProperty& property, const Proof& proof) {
  std::vector<Phrase> details;
  if (property.covered() != 0) {
    const Phrase kinds = fault_kinds_phrase(property.covered());
    details.push_back(proof.reaches_model_limit && proof.faults != Proof::any_number
                          ? phrase("This covers {}, as often as the fault model allows.", {kinds})
                          : phrase("This covers {}.", {kinds}));
  }
  if (property.sampled() != 0) {
    details.push_back(plural(property.runs(), "These were only sampled, in {} run: {}.",
                             "These were only sampled, in {} runs: {}.",
                             {fault_kinds_phrase(property.sampled())}));
  } else if (!proof.is_complete() && property.random_runs > 0) {
    details.push_back(plural(property.random_runs, "{} random run found no violation either.",
                             "{} random runs found no violation either."));
  }
  if (proof.assumes_partial_synchrony)
    details.push_back(phrase(
        "The model checker assumes that messages eventually arrive before timeouts expire."));
  return details;
}

// The bounded proofs that accompany a sampled pass.
std::vector<Proof> partial_proofs(const VerifiedProperty& property) {
  std::vector<Proof> proofs;
  for (const std::optional<Proof>& part : {property.timed_part, property.untimed_part}) {
    if (part && part->explored != 0 && property.status() == VerifiedStatus::no_violation)
      proofs.push_back(*part);
  }
  return proofs;
}

Phrase partial_proof_phrase(const Proof& proof) {
  Phrase bounds = extent_phrase(proof.faults);
  if (proof.until_us != never_us)
    bounds = phrase("{}, during the first {}", {bounds, format_duration(proof.until_us)});
  if (proof.assumes_exact_latencies) bounds = phrase("{}, if all latencies are exact", {bounds});
  if (proof.repeats) {
    bounds = proof.repeats == 1U
                 ? phrase("{}, until a timer fires for the second time", {bounds})
                 : phrase("{}, until a timer fires more than {} times", {bounds, *proof.repeats});
  }
  return phrase("Proved only for {}: the property holds in every run {}.",
                {fault_kinds_phrase(proof.explored), bounds});
}

Phrase stop_reason(VerifyReport::Stop stop) {
  switch (stop) {
    case VerifyReport::Stop::decided:
      return phrase("stopped early, because the verdicts are known");
    case VerifyReport::Stop::time:
      return phrase("time limit reached");
    case VerifyReport::Stop::runs:
      return phrase("run limit reached");
    case VerifyReport::Stop::nothing_new:
      return phrase(
          "stopped early, because no further proof was within reach and the random runs found "
          "nothing new");
    case VerifyReport::Stop::cancelled:
      break;
  }
  return phrase("interrupted");
}

Phrase fault_model_phrase(const Scenario& scenario) {
  const std::optional<check::FaultModel>& model = scenario.fault_model;
  if (!model)
    return phrase("the default: any number of faults of any kind and length, except disk faults");
  Phrase text = fault_model_text(*model);
  if (model->allows(check::FaultKind::crash) && !model->bounds(check::FaultKind::crash).permanent)
    text += phrase("; a crashed node restarts");
  if (!model->applies_to.empty()) text += phrase("; any fault for the other properties");
  return text;
}

bool has_status(const VerifyReport& report, VerifiedStatus status) {
  return std::any_of(report.properties.begin(), report.properties.end(),
                     [&](const VerifiedProperty& one) { return one.status() == status; });
}

bool any_passes(const VerifyReport& report) {
  return has_status(report, VerifiedStatus::holds) ||
         has_status(report, VerifiedStatus::no_violation);
}

std::vector<CoverageLine> scenario_limitations(const Scenario& scenario,
                                               const VerifyReport& report) {
  std::vector<CoverageLine> lines;
  if (any_passes(report) && report.verdict() != RunVerdict::undecided && report.is_fruitless &&
      scenario.id.empty()) {
    lines.push_back({phrase("Limitation"),
                     phrase("no client operation succeeds in the scenario's own run, so the "
                            "properties may hold only because nothing happens")});
  }
  if (any_passes(report) && is_shrunk_title(scenario.title)) {
    lines.push_back({phrase("Limitation"),
                     phrase("this scenario is a shrunk counterexample, which may lack requests; "
                            "verify the original scenario too")});
  }
  const Setup setup = verified_setup(scenario.setup);
  if (!setup.script.empty() && setup.script.back().at_us > setup.until_us) {
    lines.push_back(
        {phrase("Limitation"), phrase("the schedule's entries after \"until\" ({}) were ignored",
                                      {format_duration(setup.until_us)})});
  }
  return lines;
}

Phrase precondition_phrase(Precondition precondition, const Phrase& place) {
  switch (precondition) {
    case Precondition::no_clock_read:
      return phrase("{} reads a clock", {place});
    case Precondition::no_call_number_read:
      return phrase("{} reads the number of a call", {place});
    case Precondition::no_transaction_id_read:
      return phrase("{} can read the id of a transaction", {place});
    case Precondition::no_node_identified:
      return phrase("{} tells the instances of a service apart", {place});
    case Precondition::no_wait_for_condition:
      return phrase("{} waits for a condition", {place});
    case Precondition::only_states_read:
      return phrase("{} makes a property read more than the states of nodes", {place});
    case Precondition::stateless_service:
      return phrase(
          "{} defines a service that keeps state between its handlers, in a field, a timer or its "
          "count of unique ids",
          {place});
    case Precondition::built_in_part:
      return phrase("{} defines a part of its own", {place});
    case Precondition::plain_schedule:
      break;
  }
  return phrase("the schedule has a fault, or a link is FIFO");
}

// What has turned reductions off, if a design's property is left without a proof.
std::vector<Phrase> proof_obstacles(const Scenario& scenario, const VerifyReport& report) {
  if (!has_status(report, VerifiedStatus::no_violation) ||
      report.verdict() != RunVerdict::as_expected)
    return {};
  std::map<Precondition, std::int64_t> first_offsets;
  for (const check::FailedPrecondition& failed : report.failed_preconditions) {
    std::int64_t& first = first_offsets[failed.precondition];
    if (first == 0 || (failed.offset != 0 && failed.offset < first)) first = failed.offset;
  }
  std::vector<Phrase> causes;
  causes.reserve(first_offsets.size());
  for (const auto& [precondition, offset] : first_offsets)
    causes.push_back(precondition_phrase(precondition, line_phrase(scenario.setup, offset)));
  return causes;
}

const char* verdict_mark(VerifiedStatus status) {
  if (status == VerifiedStatus::not_tested) return "? ";
  return status == VerifiedStatus::no_violation ? "~ " : "✓ ";
}

// The property whose counterexample is printed for this one: the first with the longest version of
// the same run. Requires: the property is violated, and belongs to the report.
const VerifiedProperty& shown_with(const VerifyReport& report, const VerifiedProperty& property) {
  const VerifiedProperty* shown = &property;
  Setup run = property.counterexample->found.scenario.setup;
  Time longest_us = -1;
  for (const VerifiedProperty& other : report.properties) {
    if (!other.counterexample) continue;
    const Setup& other_run = other.counterexample->found.scenario.setup;
    run.until_us = other_run.until_us;
    if (run != other_run || run.until_us <= longest_us) continue;
    shown = &other;
    longest_us = run.until_us;
  }
  return *shown;
}

std::string title_of(const VerifiedProperty& property) {
  return property.is_error_check() ? "the check for errors in the code" : property.name;
}

std::vector<std::string> advice_lines(const Advice& advice) {
  std::vector<std::string> lines;
  if (!advice.fix.empty()) lines.push_back("Fix: " + explain::printable(advice.fix));
  if (!advice.accept.empty())
    lines.push_back("If this is acceptable, write: " + explain::printable(advice.accept));
  return lines;
}

std::string violation_head(const char* mark, const VerifiedProperty& property,
                           const Phrase& verdict) {
  const std::string why = property.counterexample->explanation.why.english();
  if (property.is_error_check()) return mark + ("The code throws an error\n    Why: " + why + "\n");
  std::string text = mark + property_lines(property.name, property.kind, verdict.english(),
                                           property.sentence, why);
  for (const std::string& line : advice_lines(property.counterexample->explanation.advice))
    text += "    " + line + "\n";
  return text;
}

std::string steps_and_link_text(const VerifiedProperty& property, VerifyDetail detail,
                                const Phrase& advice = {}) {
  const Counterexample& counterexample = *property.counterexample;
  const Explanation& explanation = counterexample.explanation;
  std::string text;
  for (const Phrase& line : {counterexample.workload, explanation.faults}) {
    if (!line.empty()) text += "    " + line.english() + "\n";
  }
  text += explained_steps_text(explanation);
  // The sentence about the faults says more than that the search injected none.
  std::vector<Phrase> details = verdict_details(property);
  if (counterexample.injected == 0 && !explanation.faults.empty()) details.erase(details.begin());
  std::erase(details, counterexample.workload);
  for (const Phrase& line : {joined(details, " "), advice}) {
    if (!line.empty()) text += "    " + line.english() + "\n";
  }
  const FoundScenario& found = counterexample.found;
  if (found.link.empty()) return text + "    Link: none: " + found.no_link + "\n";
  return text +
         "    Link: " + (detail.link_text != nullptr ? detail.link_text(found.link) : found.link) +
         "\n";
}

// The workloads that violate the property, with the run of the first one. Empty if there is none.
std::string failing_workloads_text(const VerifyReport& report, const VerifiedProperty& property,
                                   VerifyDetail detail) {
  std::string text;
  for (const TriedVariation* one : failed_variations(report, Consequence::workload)) {
    if (one->violated->name != property.name) continue;
    if (text.empty()) {
      text = variation_text(*one, detail);
      continue;
    }
    text += "    It also fails with " + one->what.english() + ".\n";
    if (detail.is_verbose)
      text += steps_and_link_text(*one->violated, detail, variation_advice(*one));
  }
  if (text.empty() || !detail.is_verbose) return text;
  return text + "    As written: " + verdict_phrase(property).english() + ". " +
         joined(verdict_details(property), " ").english() + "\n";
}

// The verdicts of properties without a counterexample.
std::string grouped_verdicts_text(const VerifyReport& report,
                                  const std::vector<const VerifiedProperty*>& properties,
                                  VerifyDetail detail) {
  struct Group {
    std::string verdict;  // with its details
    VerifiedStatus status;
    std::vector<std::string> names;
  };
  std::vector<Group> groups;
  for (const VerifiedProperty* property : properties) {
    std::string verdict = verdict_below_headline(report, *property).english();
    const Phrase details = joined(verdict_details(*property), " ");
    if (detail.is_verbose && !details.empty()) verdict += "\n    " + details.english();
    auto group = std::find_if(groups.begin(), groups.end(),
                              [&](const Group& one) { return one.verdict == verdict; });
    if (group == groups.end())
      group = groups.insert(group, {std::move(verdict), property->status(), {}});
    group->names.push_back(property->name);
  }
  std::string own_lines;
  std::string passes;
  for (const Group& group : groups) {
    const std::string line =
        verdict_mark(group.status) + names_phrase(group.names).english() + ": " + group.verdict;
    if (detail.is_verbose || group.status == VerifiedStatus::not_tested)
      own_lines += line + "\n";
    else
      passes += (passes.empty() ? "" : "; ") + line;
  }
  return own_lines + (passes.empty() ? "" : passes + "\n");
}

Json proof_json(const VerifiedProperty& property) {
  const Proof& proof = *property.proof;
  return {{"faults", proof.faults == Proof::any_number ? Json() : Json(proof.faults)},
          {"reaches_model_limit", proof.reaches_model_limit},
          {"covered", fault_names(property.covered())},
          {"sampled", fault_names(property.sampled())},
          {"until_us", proof.until_us == never_us ? Json() : Json(proof.until_us)},
          {"partial_synchrony", proof.assumes_partial_synchrony},
          {"exact_latencies", proof.assumes_exact_latencies},
          {"one_workload", proof.has_one_workload},
          {"exact", proof.is_exact}};
}

Json verified_json(const VerifiedProperty& property) {
  Json json = {
      {"name", property.name},
      {"kind", enumerator_name_of(property.kind)},
      {"sentence", property.sentence},
      {"status", enumerator_name_of(property.status())},
      {"as_expected", !property.fails() && property.status() != VerifiedStatus::not_tested},
      {"verdict", verdict_phrase(property).english()},
      {"details", english_list(verdict_details(property))}};
  if (!property.counterexample) {
    json["runs"] = property.random_runs;
    json["single_fault_runs"] = property.single_fault_runs;
    if (!property.awaited_timer.empty()) json["false_until"] = property.awaited_timer.english();
    json["struck"] = fault_names(property.struck);
    if (property.proof && property.status() != VerifiedStatus::not_tested)
      json["exhaustive"] = proof_json(property);
    for (const Proof& part : partial_proofs(property)) {
      json["partial_proofs"].push_back(
          {{"faults", part.faults},
           {"covered", fault_names(part.explored)},
           {"until_us", part.until_us == never_us ? Json() : Json(part.until_us)},
           {"exact_latencies", part.assumes_exact_latencies},
           {"repeats", part.repeats ? Json(*part.repeats) : Json()}});
    }
    return json;
  }
  const Counterexample& counterexample = *property.counterexample;
  json["why"] = counterexample.explanation.why.english();
  const Advice& advice = counterexample.explanation.advice;
  if (!advice.fix.empty()) json["fix"] = advice.fix;
  if (!advice.accept.empty()) json["accept"] = advice.accept;
  json["found_by"] = enumerator_name_of(counterexample.source);
  json["injected"] = fault_names(counterexample.injected);
  json["steps"] = english_list(timed_sentences(counterexample.explanation));
  json["changes"] = english_list(joined_changes(counterexample.explanation));
  json["trace_hash"] = format_hash(counterexample.found.trace_hash);
  if (!counterexample.found.link.empty()) json["link"] = counterexample.found.link;
  return json;
}

}  // namespace

// The assumptions that would be easy to overlook are part of the verdict itself.
Phrase proof_scope(const VerifiedProperty& property) {
  const Proof& proof = *property.proof;
  Phrase text = phrase("every run {}", {extent_phrase(property.covered() != 0 ? proof.faults : 0)});
  if (proof.until_us != never_us)
    text = phrase("{}, during the first {}", {text, format_duration(proof.until_us)});
  if (proof.has_one_workload) text = phrase("{}, for the requests of one seed", {text});
  if (proof.assumes_exact_latencies) text = phrase("{}, if all latencies are exact", {text});
  return text;
}

Phrase verdict_phrase(const VerifiedProperty& property) {
  switch (property.status()) {
    case VerifiedStatus::violated:
      return property.fails() ? phrase("violated") : phrase("violated, as expected");
    case VerifiedStatus::holds:
      return phrase("holds in {}", {proof_scope(property)});
    case VerifiedStatus::no_violation:
      return phrase("no violation in {} runs (sampled, not proved)",
                    {count_phrase(property.runs())});
    case VerifiedStatus::reached:
      return phrase("reached");
    case VerifiedStatus::not_tested:
      break;
  }
  return phrase("not tested: {}", {verdict_from(property).why_not_tested});
}

std::vector<Phrase> verdict_details(const VerifiedProperty& property) {
  std::vector<Phrase> details;
  if (const std::optional<Counterexample>& counterexample = property.counterexample) {
    details.push_back(
        counterexample->injected == 0
            ? phrase("The run needs no injected fault.")
            : phrase("Injected faults: {}.", {fault_kinds_phrase(counterexample->injected)}));
    for (const Phrase& remark :
         {counterexample->workload, counterexample->explanation.left_out, counterexample->remark}) {
      if (!remark.empty()) details.push_back(remark);
    }
    return details;
  }
  if (property.status() == VerifiedStatus::not_tested) return details;
  const std::optional<Proof>& proof = property.proof;
  if (property.status() == VerifiedStatus::holds) {
    details = proof_details(property, *proof);
  } else if (proof && proof->faults > 0) {
    details.push_back(
        phrase("The model checker found none {} either, but tried only some clock readings or "
               "latencies.",
               {extent_phrase(proof->faults)}));
  }
  check::FaultSet unproved = property.allowed;
  for (const Proof& part : partial_proofs(property)) {
    details.push_back(partial_proof_phrase(part));
    unproved &= ~part.explored;
  }
  if (unproved != 0 && unproved != property.allowed)
    details.push_back(phrase("Nothing is proved for {}.", {fault_kinds_phrase(unproved)}));
  if (property.status() == VerifiedStatus::no_violation && property.kind == PropertyKind::finally &&
      property.random_runs < property.random_runs_made) {
    details.push_back(
        phrase("Only {} of the {} random runs decided it; the others stopped early or left the "
               "fault model.",
               {count_phrase(property.random_runs), count_phrase(property.random_runs_made)}));
  }
  const check::FaultSet never_struck = property.allowed & ~property.struck;
  if (never_struck != 0 && property.kind != PropertyKind::sometimes) {
    details.push_back(phrase("The fault model also allows these faults, which never struck: {}.",
                             {fault_kinds_phrase(never_struck)}));
  }
  if (property.has_unconfirmed_path && property.kind == PropertyKind::finally) {
    details.push_back(phrase(
        "A model checker could not rule out a loop in which it is false, but no simulated run "
        "violated it. The property "
        "may depend on timing or chance, or may keep alternating between true and false."));
  } else if (property.has_unconfirmed_path) {
    details.push_back(
        phrase("The property depends on timing: the untimed model checker violates it by moving "
               "requests, messages or timers further than these runs do."));
  }
  if (property.is_violation_expected)
    details.push_back(phrase("The scenario expects a violation, but none was found."));
  return details;
}

std::vector<CoverageLine> verify_coverage(const Scenario& scenario, const VerifyReport& report,
                                          std::int64_t elapsed_ms) {
  std::vector<CoverageLine> lines;
  for (const TriedVariation* one : failed_variations(report, Consequence::assumption)) {
    lines.push_back(
        {phrase("Relies on"),
         phrase("{}; otherwise {} is violated", {one->assumption, supplied(one->violated->name)})});
  }
  for (CoverageLine& line : variation_lines(report)) lines.push_back(std::move(line));
  for (CoverageLine& line : remark_lines(report)) lines.push_back(std::move(line));
  lines.push_back({phrase("Fault model"), fault_model_phrase(scenario)});
  const fuzz::Report& random = report.random;
  for (const Gap& gap : gaps_of(report)) lines.push_back(gap.line());
  for (std::size_t i = 0; i < report.withdrawals.size(); ++i) {
    lines.push_back({phrase("Limitation"),
                     i == 0 ? phrase("{}, so the proofs were withdrawn and the model checkers "
                                     "started again without their reductions",
                                     {report.withdrawals[i]})
                            : phrase("{}, so no proof is reported", {report.withdrawals[i]})});
  }
  if (const std::vector<Phrase> causes = proof_obstacles(scenario, report); !causes.empty()) {
    lines.push_back(
        {phrase("Limitation"), phrase("the model checker has more states to explore, because {}",
                                      {joined(causes, "; ")})});
  }
  if (any_passes(report) && report.stop != VerifyReport::Stop::decided) {
    if (report.reached_memory_limit)
      lines.push_back({phrase("Limitation"), phrase("a model checker reached the memory limit")});
    if (!report.unsupported.empty()) lines.push_back({phrase("Limitation"), report.unsupported});
    if (scenario.fault_model &&
        (check::kinds_allowed_by(*scenario.fault_model) & check::disk_faults) != 0)
      lines.push_back({phrase("Note"), disk_fault_caveat()});
  }
  for (CoverageLine& line : scenario_limitations(scenario, report))
    lines.push_back(std::move(line));
  if (random.runaway_runs > 0) {
    lines.push_back({phrase("Limitation"),
                     plural(random.runaway_runs, "{} run took too many steps and was cut off",
                            "{} runs took too many steps and were cut off")});
  }
  lines.push_back({phrase("Searched"),
                   phrase("{}, {} and {} {}; {}",
                          {plural(report.single_faults.runs, "{} single fault", "{} single faults"),
                           plural(random.runs, "{} random run", "{} random runs"),
                           plural(report.states, "{} state", "{} states"),
                           elapsed_phrase(elapsed_ms), stop_reason(report.stop)})});
  return lines;
}

std::vector<CoverageLine> verify_caveats(const Scenario& scenario, const VerifyReport& report) {
  std::vector<CoverageLine> lines;
  for (const Gap& gap : gaps_of(report)) {
    if (gap.is_prominent) lines.push_back(gap.line());
  }
  for (CoverageLine& line : remark_lines(report)) lines.push_back(std::move(line));
  for (CoverageLine& line : scenario_limitations(scenario, report))
    lines.push_back(std::move(line));
  return lines;
}

std::string violation_text(const VerifiedProperty& property, VerifyDetail detail) {
  return violation_head("✗ ", property, verdict_phrase(property)) +
         steps_and_link_text(property, detail);
}

std::string variation_text(const TriedVariation& variation, VerifyDetail detail) {
  return violation_head(variation.consequence == Consequence::workload ? "! " : "· ",
                        *variation.violated, variation_verdict(variation)) +
         steps_and_link_text(*variation.violated, detail, variation_advice(variation));
}

std::string verified_properties_text(const VerifyReport& report, VerifyDetail detail) {
  std::string text;
  std::vector<const VerifiedProperty*> others;
  for (const VerifiedProperty& property : report.properties) {
    if (property.counterexample) {
      const VerifiedProperty& shown = shown_with(report, property);
      const std::string violation = &shown == &property
                                        ? violation_text(property, detail)
                                        : violation_head("✗ ", property, verdict_phrase(property)) +
                                              "    The same run violates " + title_of(shown) +
                                              ", where its steps are listed.\n";
      text.insert(property.is_error_check() ? 0 : text.size(), "\n" + violation);
    } else if (const std::string failures = failing_workloads_text(report, property, detail);
               !failures.empty()) {
      text += "\n" + failures;
    } else if (!property.is_error_check()) {
      others.push_back(&property);
    }
  }
  for (const TriedVariation* one : failed_variations(report, Consequence::assumption)) {
    if (detail.explains_assumptions) text += "\n" + variation_text(*one, detail);
  }
  if (report.is_refused && text.empty()) return {};  // the headline has the reason
  return text + (text.empty() ? "" : "\n") + grouped_verdicts_text(report, others, detail);
}

std::string verify_markdown(const Scenario& scenario, const VerifyReport& report,
                            std::int64_t elapsed_ms) {
  const auto escaped = [](const Phrase& text) { return markdown_escaped(text.english()); };
  std::string text =
      "## " + escaped(scenario.title.empty() ? protocol_label(scenario.setup) : scenario.title) +
      ": " + escaped(verify_headline(report)) + "\n\n| Property | Verdict |\n|---|---|\n";
  for (const VerifiedProperty& property : report.properties) {
    if (property.is_error_check() && !property.counterexample) continue;
    text += "| " + escaped(title_of(property)) + " | " +
            escaped(verdict_below_headline(report, property)) + ". " +
            escaped(joined(verdict_details(property), " ")) + " |\n";
  }
  text += "\n";
  for (const CoverageLine& line : verify_coverage(scenario, report, elapsed_ms))
    text += "- " + escaped(line.label) + ": " + escaped(line.text) + "\n";
  for (const VerifiedProperty& property : report.properties) {
    const std::optional<Counterexample>& found = property.counterexample;
    if (!found) continue;
    if (const VerifiedProperty& shown = shown_with(report, property); &shown != &property) {
      text += "\nThe run shown for " + escaped(title_of(shown)) + " also violates " +
              escaped(title_of(property)) + ". " + escaped(found->explanation.why) + "\n";
    } else {
      if (!found->workload.empty()) text += "\n" + escaped(found->workload) + "\n";
      text += "\n" + markdown_text(found->explanation, {}, found->found.link);
    }
    for (const std::string& line : advice_lines(found->explanation.advice))
      text += "\n" + markdown_escaped(line) + "\n";
  }
  for (const TriedVariation* one : failed_variations(report, Consequence::workload)) {
    const Counterexample& found = *one->violated->counterexample;
    text += "\n" + escaped(one->violated->name) + " " + escaped(variation_verdict(*one)) + ". " +
            escaped(found.workload) + "\n\n" +
            markdown_text(found.explanation, {}, found.found.link);
  }
  return text;
}

std::string verify_json(const Scenario& scenario, const VerifyRequest& request,
                        const VerifyReport& report) {
  Json json = report_start_json(scenario);
  json["as_expected"] = report.verdict(request) == RunVerdict::as_expected;
  json["verdict"] = enumerator_name_of(report.verdict(request));
  json["outcome"] = enumerator_name_of(report.outcome());
  json["headline"] = verify_headline(report).english();
  json["stop"] = enumerator_name_of(report.stop);
  json["seed"] = request.seed;
  json["fault_model"] = fault_model_phrase(scenario).english();
  json["runs"] = report.random.runs;
  json["states"] = report.states;
  json["audit"] = {{"runs", report.audit_runs},
                   {"ms", report.audit_ms},
                   {"withdrawals", english_list(report.withdrawals)}};
  json["reductions_off"] = english_list(proof_obstacles(scenario, report));
  add_gaps(json, report);
  json["start_times"] = start_times_phrase(report).english();
  json["variations_ms"] = report.varying_ms;
  json["variations"] = Json::array();
  for (const TriedVariation& one : report.variations) {
    json["variations"].push_back(variation_json(one));
    if (one.violated) json["variations"].back()["violated"] = verified_json(*one.violated);
  }
  json["properties"] = Json::array();
  for (const VerifiedProperty& property : report.properties)
    json["properties"].push_back(verified_json(property));
  return pretty_json(json);
}

}  // namespace netsplit
