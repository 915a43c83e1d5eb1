#include "core/verify/evidence.h"

#include "core/base/assert.h"
#include "core/verify/findings/model_gate.h"

namespace netsplit {
namespace {

void assert_consistent(const Evidence& evidence) {
  NETSPLIT_ASSERT(evidence.random_runs <= evidence.random_runs_made);
  NETSPLIT_ASSERT(evidence.runs() > 0 || evidence.struck == 0);
  NETSPLIT_ASSERT((evidence.struck & ~evidence.allowed) == 0);
  NETSPLIT_ASSERT(evidence.kind != PropertyKind::sometimes || !evidence.counterexample);
  if (const std::optional<Proof>& proof = evidence.proof) {
    NETSPLIT_ASSERT(!evidence.counterexample && !proof->repeats);
    NETSPLIT_ASSERT(evidence.kind == PropertyKind::always ||
                    evidence.kind == PropertyKind::finally);
    NETSPLIT_ASSERT((proof->explored & proof->unexplored) == 0);
    NETSPLIT_ASSERT((proof->explored | proof->unexplored) == evidence.allowed);
  }
}

// A proof that includes no fault counts only if the model offers no other.
bool is_exhaustive(const Evidence& evidence) {
  const std::optional<Proof>& proof = evidence.proof;
  return proof && proof->is_exact &&
         (proof->faults > 0 || (proof->reaches_model_limit && proof->unexplored == 0));
}

// Empty if the simulated runs are enough for a pass.
Phrase weakness_of_sample(const Evidence& evidence) {
  const bool is_out_of_time = evidence.stop == VerifyStop::time;
  if (evidence.random_runs_made == 0 && is_out_of_time) {
    return phrase(
        "the time ran out during the scenario's own run; if the scenario is small, look for an "
        "endless loop of messages or timers");
  }
  if (evidence.kind == PropertyKind::sometimes) {
    return plural(evidence.random_runs_made, "it was not reached in {} random run",
                  "it was not reached in {} random runs");
  }
  if (evidence.has_undecided_runs && !evidence.long_deadline.empty()) {
    return phrase("some runs took too many steps to decide it; shorten {}, or look for a livelock",
                  {evidence.long_deadline});
  }
  if (evidence.has_undecided_runs)
    return phrase(
        "some runs took too many steps to decide it; look for a livelock, or shorten a long timer "
        "that runs beside a fast loop");
  if (is_out_of_time && evidence.runs() < sampled_runs_min) {
    return plural(evidence.runs(),
                  "the time allowed only {} run; use fewer calls or nodes, or allow more time",
                  "the time allowed only {} runs; use fewer calls or nodes, or allow more time");
  }
  if (evidence.runs() < 2) return phrase("the search stopped before a run with faults had ended");
  if (evidence.stop == VerifyStop::cancelled && evidence.runs() < sampled_runs_min)
    return phrase("the search was interrupted after only {} runs", {evidence.runs()});
  return {};
}

}  // namespace

check::FaultSet possible_kinds(const check::FaultRules& rules) {
  check::FaultSet kinds = 0;
  for (std::uint32_t i = 0; i < check::fault_kinds; ++i) {
    const auto kind = static_cast<check::FaultKind>(i);
    if (rules.allowance(kind).count != 0 || rules.happens_by_chance(kind)) kinds |= set_of(kind);
  }
  return kinds;
}

bool Evidence::is_open() const {
  if (counterexample || !obstacle.empty()) return false;
  return kind == PropertyKind::sometimes ? runs() == 0 : !(proof && proof->is_complete());
}

bool Evidence::needs_single_faults() const {
  return kind != PropertyKind::sometimes && is_open() && !is_too_costly &&
         (!is_exhaustive(*this) || sampled() != 0);
}

EvidenceVerdict verdict_from(const Evidence& evidence) {
  using Is = EvidenceVerdict::Status;
  assert_consistent(evidence);
  if (evidence.counterexample) return {Is::violated};
  if (evidence.kind == PropertyKind::sometimes && evidence.runs() > 0) return {Is::reached};
  if (!evidence.obstacle.empty()) return {Is::not_tested, evidence.obstacle};
  if (is_exhaustive(evidence)) return {Is::holds};
  if (evidence.breach) return {Is::not_tested, outside_model_phrase(*evidence.breach)};
  if (Phrase why = weakness_of_sample(evidence); !why.empty())
    return {Is::not_tested, std::move(why)};
  return {Is::no_violation};
}

}  // namespace netsplit
