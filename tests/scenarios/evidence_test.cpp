// The verdict that follows from each kind of evidence.
#include "core/verify/evidence.h"

#include <doctest/doctest.h>

namespace netsplit::test::evidence_test {
namespace {

using Is = EvidenceVerdict::Status;
constexpr check::FaultSet losses = set_of(check::FaultKind::loss);

Evidence sampled(std::uint64_t runs, VerifyStop stop) {
  Evidence evidence;
  evidence.random_runs = evidence.random_runs_made = runs;
  evidence.allowed = evidence.struck = losses;
  evidence.stop = stop;
  return evidence;
}

Is status_of(const Evidence& evidence) { return verdict_from(evidence).status; }

}  // namespace

TEST_CASE("evidence: an empty record is never a pass") {
  Evidence evidence;
  for (const PropertyKind kind : {PropertyKind::always, PropertyKind::finally,
                                  PropertyKind::sometimes, PropertyKind::budget}) {
    for (const VerifyStop stop :
         {VerifyStop::decided, VerifyStop::time, VerifyStop::runs, VerifyStop::cancelled}) {
      evidence.kind = kind;
      evidence.stop = stop;
      CHECK(status_of(evidence) == Is::not_tested);
      CHECK_FALSE(verdict_from(evidence).why_not_tested.empty());
    }
  }
}

TEST_CASE("evidence: a handful of runs is enough only if the user asked for that number") {
  CHECK(status_of(sampled(9, VerifyStop::time)) == Is::not_tested);
  CHECK(status_of(sampled(9, VerifyStop::cancelled)) == Is::not_tested);
  CHECK(status_of(sampled(9, VerifyStop::runs)) == Is::no_violation);
  Evidence evidence = sampled(sampled_runs_min, VerifyStop::time);
  CHECK(status_of(evidence) == Is::no_violation);
  evidence.has_undecided_runs = true;
  CHECK(status_of(evidence) == Is::not_tested);
}

TEST_CASE("evidence: a proof needs no runs, but must be exact and have something to check") {
  Evidence evidence = sampled(1, VerifyStop::time);
  evidence.proof = Proof{.faults = 1, .explored = losses, .repeats = {}};
  CHECK(status_of(evidence) == Is::holds);
  SUBCASE("inexact") { evidence.proof->is_exact = false; }
  SUBCASE("without a fault") { evidence.proof->faults = 0; }
  SUBCASE("vacuous") { evidence.obstacle = "nothing happened"; }
  CHECK(status_of(evidence) == Is::not_tested);
}

}  // namespace netsplit::test::evidence_test
