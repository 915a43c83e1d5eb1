// Decides what an edit of a design has done to a finding, by replaying the finding's faults.
// docs/counterexamples.md describes how a fault finds its counterpart in the edited code.
#pragma once

#include <cstdint>
#include <string>

#include "core/scenario/scenario.h"
#include "core/search/explorer/search_control.h"

namespace netsplit {

struct FindingReplay {
  enum class Outcome : std::uint8_t { still_fails, now_passes, no_longer_applies };
  Outcome outcome{};
  // The edited design with the finding's faults, which are longer if only that fails. It is the
  // design's own run if the faults cannot be placed, or if only that run fails.
  Scenario run;
  std::string property;  // still_fails: the violated one, which may be another, or no_fault
  Phrase reason;         // no_longer_applies: why, as a sentence
};

// `found` is the counterexample to `property` that a search of `design` gave, and `edited` is the
// design's own scenario after an edit. The work is a few bounded runs, and is deterministic.
// `now_passes` is no verdict. It means that every fault struck, that the design did its work, and
// that no claimed property was violated, even when the run continued.
// Errors: a scenario is invalid; `design` has no such property; the control stopped the replay.
Result<FindingReplay> replay_finding(const Scenario& design, const Scenario& found,
                                     const std::string& property, const Scenario& edited,
                                     const SearchControl& control = {});

}  // namespace netsplit
