// The report of a verification, for the command line, the window and other programs.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/report/check_report.h"
#include "core/verify/verify.h"

namespace netsplit {

// "no violation found", "x is violated"
Phrase verify_headline(const VerifyReport& report);

// One sentence for a beginner, which says whether any work remains. Empty unless all have passed.
Phrase verify_summary(const VerifyReport& report);

// "holds in every run with up to 2 faults"
Phrase verdict_phrase(const VerifiedProperty& property);
// What that verdict covers and what it leaves out, in sentences. May be empty.
std::vector<Phrase> verdict_details(const VerifiedProperty& property);

// The lines that apply to all properties.
std::vector<CoverageLine> verify_coverage(const Scenario& scenario, const VerifyReport& report,
                                          std::int64_t elapsed_ms);

// A violated property with its numbered steps and its share link.
std::string violation_text(const VerifiedProperty& property);
// The same for a variation. Requires: it has failed.
std::string variation_text(const TriedVariation& variation);
// All properties, and the variations that fail. Properties with the same verdict share a line.
std::string verified_properties_text(const VerifyReport& report, bool explains_assumptions = false);

// One JSON document, described in docs/output-formats.md.
std::string verify_json(const Scenario& scenario, const VerifyRequest& request,
                        const VerifyReport& report);

// The verdicts as a table, and each counterexample with its sequence diagram.
std::string verify_markdown(const Scenario& scenario, const VerifyReport& report,
                            std::int64_t elapsed_ms);

}  // namespace netsplit
