// What a check left out, and its report as a document for other programs.
#pragma once

#include <string>
#include <vector>

#include "core/base/fields.h"
#include "core/verify/drivers/check_search.h"

namespace netsplit {

// The limits of a check besides its bounds: features of the scenario and of its fault model that
// the model checker does not explore. Each is a sentence.
std::vector<Phrase> check_omissions(const Scenario& scenario, const check::CheckOptions& options,
                                    const check::CheckReport& report);

// "loss, crash": the keys of these kinds in a fault model.
Phrase fault_kinds_phrase(check::FaultSet kinds);
Phrase names_phrase(const std::vector<std::string>& names);

// A labelled line of a report: "Explored", then a sentence.
struct CoverageLine {
  Phrase label;
  Phrase text;
  FIELDS(label, text)
};

// Something that a verification has not exercised or tried.
struct Gap {
  Phrase label;
  Phrase what;
  std::string setting;        // the code that would close the gap; may be empty
  bool is_prominent = false;  // even the short form of a report shows it
  FIELDS(label, what, setting, is_prominent)

  CoverageLine line() const { return {label, setting.empty() ? what : what + ": " + setting}; }
};

// The whole report as one JSON document. docs/output-formats.md. `stop` says why it ended, since
// only the caller knows why it cancelled.
std::string check_json(const Scenario& scenario, const check::CheckOptions& options,
                       const check::CheckReport& report, const std::string& stop);

}  // namespace netsplit
