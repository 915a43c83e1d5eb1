// Reduces a search's finding to a short run of the same scenario.
#pragma once

#include "core/base/result.h"
#include "core/run/faults/fault_rules.h"
#include "core/search/fuzz/fuzzer.h"
#include "core/search/sweep/shrink.h"

namespace netsplit::fuzz {

// The nodes, parameters and own faults stay those of `own`, and the added faults stay inside the
// rules, if there are any. Requests are removed only for a safety property, because a run without
// requests violates many liveness properties. The work is bounded.
// Returns whether the run has changed.
bool tidy_finding(check::Shrinker& shrinker, const Setup& own, const check::FaultRules* rules,
                  const check::MakeSession& make_session, const SearchControl& control);

// Lets `reduce` apply its plans, and confirms the result. Requires: the finding is confirmed.
check::Shrunk shrink_finding(const Finding& finding,
                             const std::function<void(check::Shrinker&)>& reduce,
                             const check::MakeSession& make_session, const SearchControl& control,
                             const check::OnShrink& on_shrink);

// The same with tidy_finding() alone.
check::Shrunk shrink_finding(const Setup& setup, const check::FaultRules* rules,
                             const Finding& finding, const check::MakeSession& make_session,
                             const SearchControl& control = {},
                             const check::OnShrink& on_shrink = {});

// Whether the run violates the property. A liveness property must also stay violated when the run
// continues. Returns false if the control stops the run.
bool is_confirmed(const Finding& finding, const check::MakeSession& make_session,
                  const SearchControl& control = {});

// A run that violates a liveness property, ended soon after its last schedule entry. Other findings
// stay as they are. Requires: the finding is confirmed.
Setup with_early_end(const Finding& finding, const check::MakeSession& make_session,
                     const SearchControl& control = {});

// Extends a busy run that ends with this liveness property violated, until the property holds or
// the reason for its violation no longer changes. Requires: the setup is valid.
Setup with_lasting_result(Setup setup, const std::string& property,
                          const check::MakeSession& make_session, const SearchControl& control);

}  // namespace netsplit::fuzz
