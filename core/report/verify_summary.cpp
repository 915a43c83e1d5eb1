#include "core/report/verify_summary.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "core/explain/design_source.h"
#include "core/report/check_text.h"
#include "core/report/variation_report.h"
#include "core/report/verify_gaps_report.h"
#include "core/report/verify_report.h"

namespace netsplit {
namespace {

template <class Test>
std::vector<const VerifiedProperty*> properties_where(const VerifyReport& report, Test test) {
  std::vector<const VerifiedProperty*> found;
  for (const VerifiedProperty& property : report.properties) {
    if (test(property)) found.push_back(&property);
  }
  return found;
}

std::vector<const VerifiedProperty*> properties_with(const VerifyReport& report,
                                                     VerifiedProperty::Status status) {
  return properties_where(report,
                          [&](const VerifiedProperty& one) { return one.status() == status; });
}

Phrase broken_headline(const VerifyReport& report) {
  const auto failed = properties_where(report, [](const auto& one) { return one.fails(); });
  if (std::any_of(failed.begin(), failed.end(),
                  [](const auto* one) { return one->is_error_check(); }))
    return phrase("Broken: the code throws an error");
  if (failed.size() == 1) return phrase("Broken: {} is violated", {supplied(failed.front()->name)});
  return phrase("Broken: {} properties are violated", {failed.size()});
}

Phrase untested_headline(const VerifyReport& report) {
  const auto untested = properties_with(report, VerifiedProperty::Status::not_tested);
  if (untested.empty())
    return phrase("Not tested: the code threw no error, but you need a property of your own");
  const VerifiedProperty& first = *untested.front();
  const Phrase why = verdict_from(first).why_not_tested;
  if (first.is_error_check() || report.is_refused) return phrase("Not tested: {}", {why});
  return phrase("Not tested: {}, because {}", {supplied(first.name), why});
}

Phrase as_written_headline(const VerifyReport& report) {
  const TriedVariation& first =
      *failed_variations(report, Variation::Consequence::workload).front();
  return phrase("Not done: correct only as written, because {} fails with {}",
                {supplied(first.violated->name), first.what});
}

const TriedVariation* out_of_reach(const VerifyReport& report) {
  const auto found = std::find_if(report.variations.begin(), report.variations.end(),
                                  [](const TriedVariation& one) { return one.is_out_of_reach(); });
  return found == report.variations.end() ? nullptr : &*found;
}

Phrase unreached_headline(const VerifyReport& report) {
  const Phrase first = supplied(explain::printable(report.unreached_code.front()));
  const std::size_t others = report.unreached_code.size() - 1;
  const Phrase code = others == 0 ? first : phrase("{} and {} more", {first, others});
  return phrase("Not finished: no run has reached {}", {code});
}

Phrase unfinished_headline(const VerifyReport& report) {
  if (!report.unreached_code.empty() && !report.lacks_single_faults())
    return unreached_headline(report);
  if (const TriedVariation* distant = out_of_reach(report))
    return phrase("Not finished: no run has tried {}", {distant->gap});
  if (!can_finish(report)) {
    return phrase(
        "Not finished: the runs are too long to try every single fault; use fewer calls or nodes");
  }
  if (report.lacks_single_faults()) {
    return plural(report.single_faults.pending, "Not finished: at least {} single fault is untried",
                  "Not finished: at least {} single faults are untried");
  }
  const auto pending = std::find_if(report.variations.begin(), report.variations.end(),
                                    [](const TriedVariation& one) { return one.is_pending; });
  return phrase("Not finished: too few runs have tried {}", {pending->what});
}

Phrase proved_headline(const VerifyReport& report) {
  const auto proved = properties_with(report, VerifiedProperty::Status::holds);
  if (proved.empty()) return phrase("Done: every property behaves as expected");
  const VerifiedProperty& weakest = **std::min_element(
      proved.begin(), proved.end(),
      [](const auto* a, const auto* b) { return a->proof->strength() < b->proof->strength(); });
  const Phrase text = phrase("Done: proved for {}", {proof_scope(weakest)});
  check::FaultSet sampled = 0;
  for (const VerifiedProperty* property : proved) sampled |= property->sampled();
  if (sampled == 0) return text;
  return phrase("{}, except that these faults were only sampled: {}",
                {text, fault_kinds_phrase(sampled)});
}

Phrase with_conditions(Phrase headline, const VerifyReport& report) {
  const std::size_t assumptions =
      failed_variations(report, Variation::Consequence::assumption).size();
  if (assumptions > 0) {
    headline +=
        plural(assumptions, "; this relies on {} assumption", "; this relies on {} assumptions");
  }
  const std::size_t expected = properties_with(report, VerifiedProperty::Status::violated).size();
  if (expected > 0) {
    headline += plural(expected, "; {} property is violated, as expected",
                       "; {} properties are violated, as expected");
  }
  const std::vector<Gap> gaps = gaps_of(report);
  if (std::any_of(gaps.begin(), gaps.end(), [](const Gap& gap) { return gap.is_prominent; }))
    headline += phrase("; but read the gaps below");
  return headline;
}

}  // namespace

bool can_finish(const VerifyReport& report) {
  const fuzz::SingleFaultReport& single = report.single_faults;
  if (!report.unreached_code.empty() && !report.lacks_single_faults()) return false;
  return out_of_reach(report) == nullptr &&
         (!report.lacks_single_faults() || (!single.is_truncated && single.pending > 0));
}

Phrase verify_headline(const VerifyReport& report) {
  switch (report.outcome()) {
    case VerifyOutcome::broken:
      return broken_headline(report);
    case VerifyOutcome::not_tested:
      return untested_headline(report);
    case VerifyOutcome::only_as_written:
      return as_written_headline(report);
    case VerifyOutcome::unfinished:
      return unfinished_headline(report);
    case VerifyOutcome::sampled:
      return with_conditions(
          phrase("Done, without a proof: every single fault was tried, and the rest was sampled"),
          report);
    case VerifyOutcome::proved:
      break;
  }
  Phrase headline = proved_headline(report);
  const auto is_sampled_workload = [](const TriedVariation& one) {
    return one.status == TriedVariation::Status::passed &&
           one.consequence != Variation::Consequence::assumption;
  };
  if (std::any_of(report.variations.begin(), report.variations.end(), is_sampled_workload))
    headline += phrase("; other workloads were only sampled");
  return with_conditions(std::move(headline), report);
}

Phrase verdict_below_headline(const VerifyReport& report, const VerifiedProperty& property) {
  const auto untested = properties_with(report, VerifiedProperty::Status::not_tested);
  const bool repeats_headline = report.outcome() == VerifyOutcome::not_tested &&
                                !untested.empty() &&
                                verdict_phrase(property) == verdict_phrase(*untested.front());
  return repeats_headline ? phrase("not tested, for the reason above") : verdict_phrase(property);
}

std::vector<CoverageLine> brief_coverage(const Scenario& scenario, const VerifyReport& report) {
  std::vector<CoverageLine> lines;
  // These lines matter only once the code needs no further change.
  if (report.outcome() == VerifyOutcome::only_as_written) return lines;
  std::vector<Phrase> assumptions;
  for (const TriedVariation* one : failed_variations(report, Variation::Consequence::assumption))
    assumptions.push_back(one->assumption);
  if (!assumptions.empty()) lines.push_back({phrase("Relies on"), joined(assumptions, "; ")});
  for (CoverageLine& line : verify_caveats(scenario, report)) {
    if (lines.size() < brief_lines_max)
      lines.push_back(std::move(line));
    else
      lines.back().text += ". " + line.label + ": " + line.text;
  }
  return lines;
}

}  // namespace netsplit
