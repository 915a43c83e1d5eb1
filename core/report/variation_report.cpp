#include "core/report/variation_report.h"

#include <cstdint>
#include <utility>

#include "core/base/names.h"

namespace netsplit {
namespace {

using VariationStatus = TriedVariation::Status;

Phrase variations_with(const VerifyReport& report, VariationStatus status) {
  std::vector<Phrase> names;
  for (const TriedVariation& one : report.variations) {
    if (one.status != status) continue;
    names.push_back(one.case_count > 1 && status == VariationStatus::passed
                        ? phrase("{} ({} cases)", {one.what, one.case_count})
                        : one.what);
  }
  return joined(names, "; ");
}

Phrase how_to_fix(Variation::Kind kind) {
  switch (kind) {
    case Variation::Kind::second_call:
      return phrase(
          "Make the calls safe to overlap and to repeat, for example with a conditional write, a "
          "fencing token, or an idempotency key that both calls share.");
    case Variation::Kind::timeout:
      return phrase(
          "Make a slow call harmless, for example with a conditional write or a fencing token.");
    default:
      return phrase(
          "Make the outcome independent of when a call arrives, for example by checking and "
          "writing in one atomic step.");
  }
}

}  // namespace

std::vector<const TriedVariation*> failed_variations(const VerifyReport& report,
                                                     Variation::Consequence consequence) {
  std::vector<const TriedVariation*> failed;
  if (report.verdict() != RunVerdict::as_expected) return failed;
  for (const TriedVariation& one : report.variations) {
    if (one.violated && one.consequence == consequence) failed.push_back(&one);
  }
  return failed;
}

Phrase variation_verdict(const TriedVariation& variation) {
  if (variation.consequence == Variation::Consequence::assumption)
    return phrase("holds only if {}", {variation.assumption});
  return phrase("holds as written, but fails with {}", {variation.what});
}

Phrase variation_advice(const TriedVariation& variation) {
  if (variation.consequence == Variation::Consequence::assumption)
    return phrase("If that cannot happen in your system, state it: {}", {variation.statement});
  return phrase("{} Only if this cannot happen in your system, state that: {}",
                {how_to_fix(variation.kind), variation.statement});
}

Phrase start_times_phrase(const VerifyReport& report) {
  if (!report.has_clients || report.verdict() != RunVerdict::as_expected) return {};
  std::uint64_t sampled = 0;
  bool is_stated = true;
  for (const TriedVariation& one : report.variations) {
    if (one.kind != Variation::Kind::start_time) continue;
    is_stated = false;
    sampled += one.case_count;
  }
  if (is_stated) return phrase("the verdict covers only the start times that the design states");
  if (sampled == 0) return phrase("the verdict covers only one start time");
  return plural(sampled, "the verdict covers one start time; {} other was only sampled",
                "the verdict covers one start time; {} others were only sampled");
}

std::vector<CoverageLine> variation_lines(const VerifyReport& report) {
  std::vector<CoverageLine> lines;
  if (report.verdict() != RunVerdict::as_expected) return lines;
  const auto add = [&](Phrase label, Phrase text) {
    if (!text.empty()) lines.push_back({std::move(label), std::move(text)});
  };
  add(phrase("Start times"), start_times_phrase(report));
  add(phrase("Also passed"), variations_with(report, VariationStatus::passed));
  if (const Phrase throwing = variations_with(report, VariationStatus::throws); !throwing.empty())
    add(phrase("Not applicable"), phrase("the script throws with {}", {throwing}));
  return lines;
}

bool is_untried(const TriedVariation& variation) {
  if (variation.status == VariationStatus::fixed && variation.kind != Variation::Kind::start_time)
    return true;
  return variation.status == VariationStatus::not_tried ||
         (!variation.gap.empty() && variation.status != VariationStatus::failed);
}

std::vector<Gap> untried_variations(const VerifyReport& report) {
  std::vector<Gap> gaps;
  std::vector<Phrase> without_time;
  for (const TriedVariation& one : report.variations) {
    // A forecast visits every timer, so only code that reads a clock can hide much from it.
    if (one.status == VariationStatus::forecast && one.gap.empty()) {
      gaps.push_back({phrase("Not simulated"),
                      phrase("{}; only a forecast that skips the polling has passed", {one.what}),
                      {},
                      report.may_depend_on_hour});
    }
    if (!is_untried(one)) continue;
    if (!one.gap.empty()) gaps.push_back({phrase("Not tried"), one.gap, {}, true});
    if (one.status == VariationStatus::not_tried) without_time.push_back(one.what);
    if (one.status == VariationStatus::fixed && one.gap.empty())
      gaps.push_back({phrase("Not modelled"), one.what, one.setting});
  }
  if (!without_time.empty()) {
    gaps.insert(
        gaps.begin(),
        {phrase("Not tried"), phrase("for lack of time: {}", {joined(without_time, "; ")}), {}});
  }
  return gaps;
}

Json variation_json(const TriedVariation& variation) {
  return {{"kind", enumerator_name_of(variation.kind)},
          {"what", variation.what.english()},
          {"consequence", enumerator_name_of(variation.consequence)},
          {"status", enumerator_name_of(variation.status)},
          {"cases", variation.case_count},
          {"runs", variation.runs},
          {"found_ms", variation.found_ms},
          {"statement", variation.statement}};
}

}  // namespace netsplit
