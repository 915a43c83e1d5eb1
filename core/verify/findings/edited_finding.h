// Carries a finding over to the scenario of an edited design, whose nodes, requests and links may
// differ. The faults keep their addresses, and replay_faults moves them.
#pragma once

#include "core/run/session.h"
#include "core/verify/findings/saved_finding.h"

namespace netsplit {

struct EditedFinding {
  SavedFinding finding;
  Phrase loss;  // a sentence about a node or request that the edit has removed; may be empty
};

// `before` is any session of the finding, and `after` is any session of `edited`. The run gets the
// requests that the edit has added. It gets those that the finding did not need only on request.
EditedFinding carry_over(const SavedFinding& finding, const Session& before, const Scenario& edited,
                         const Session& after, bool with_all_requests);

}  // namespace netsplit
