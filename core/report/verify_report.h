// The report of a verification, for the command line, the window and other programs.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/report/check_report.h"
#include "core/verify/verify.h"

namespace netsplit {

// "every run with up to 2 faults", with the proof's other bounds. Requires: the property holds.
Phrase proof_scope(const VerifiedProperty& property);
// "holds in every run with up to 2 faults"
Phrase verdict_phrase(const VerifiedProperty& property);
// What that verdict covers and what it leaves out, in sentences. May be empty.
std::vector<Phrase> verdict_details(const VerifiedProperty& property);

// The lines that apply to all properties.
std::vector<CoverageLine> verify_coverage(const Scenario& scenario, const VerifyReport& report,
                                          std::int64_t elapsed_ms);
// Those of these lines without which a pass could mislead.
std::vector<CoverageLine> verify_caveats(const Scenario& scenario, const VerifyReport& report);

struct VerifyDetail {
  bool is_verbose = false;  // otherwise the properties that pass share one line
  bool explains_assumptions = false;
  // Returns the text to print in place of a share link. If it is null, links are printed in full.
  std::string (*link_text)(const std::string& link) = nullptr;
};

// A violated property with its numbered steps and its share link.
std::string violation_text(const VerifiedProperty& property, VerifyDetail detail = {});
// The same for a variation. Requires: it has failed.
std::string variation_text(const TriedVariation& variation, VerifyDetail detail = {});

// Each property once, with one mark. Properties with the same verdict share a line.
std::string verified_properties_text(const VerifyReport& report, VerifyDetail detail);

// One JSON document, described in docs/output-formats.md.
std::string verify_json(const Scenario& scenario, const VerifyRequest& request,
                        const VerifyReport& report);

// The verdicts as a table, and each counterexample with its sequence diagram.
std::string verify_markdown(const Scenario& scenario, const VerifyReport& report,
                            std::int64_t elapsed_ms);

}  // namespace netsplit
