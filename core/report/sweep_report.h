// What a sweep tells people and other programs.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/phrase.h"
#include "core/report/sweep_file.h"
#include "core/verify/drivers/headless_run.h"
#include "core/verify/drivers/sweep_driver.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit {

// Why a sweep without failing seeds is no pass: it left seeds or properties untested. Empty when
// it is one.
Phrase why_undecided(const SweepHeader& header, const SweepTotals& totals);
RunVerdict verdict_on(const SweepHeader& header, const SweepTotals& totals);
// "violated in 12 of 200 seeds", "reached in 7 of 200 seeds".
Phrase property_total_text(const SweepHeader& header, const SweepTotals& totals,
                           std::size_t property);

// The parts of a report, in order. Each ends with a line break.
std::string header_for_people(const SweepHeader& header);
// The "Result:" line, then the properties. `described` supplies their kinds, descriptions and
// expectations, which a sweep file does not record. `preface` goes before the verdict.
std::string totals_text(const SweepHeader& header, const SweepTotals& totals,
                        const std::vector<JudgedProperty>& described = {},
                        const std::string& preface = {});
std::string found_seed_text(const SweepHeader& header, const FoundSeed& found);
// The short form, for a seed whose violations do not fail the sweep.
std::string example_seed_text(const SweepHeader& header, const check::FailingSeed& failing,
                              const std::string& command);
// Labelled lines: which properties fail a seed, the faults, the fault model, and the work done.
std::string sweep_summary_text(const SweepHeader& header, const SweepTotals& totals);

std::string failing_seeds_text(const SweepFile& file);  // the first ones

// One JSON document. docs/output-formats.md.
std::string sweep_json(const SweepHeader& header, const SweepTotals& totals,
                       const std::vector<FoundSeed>& first);

}  // namespace netsplit
