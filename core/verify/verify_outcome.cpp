// What a verification's report amounts to: its exit status, and whether any work remains.
#include <algorithm>

#include "core/verify/verify.h"

namespace netsplit {
namespace {

bool fails_with_workload(const TriedVariation& variation) {
  return variation.violated && variation.consequence == Variation::Consequence::workload;
}

}  // namespace

RunVerdict VerifyReport::verdict() const {
  RunVerdict verdict = RunVerdict::as_expected;
  for (const VerifiedProperty& property : properties) {
    if (property.fails()) return RunVerdict::not_as_expected;
    if (property.status() == VerifiedProperty::Status::not_tested) verdict = RunVerdict::undecided;
  }
  return verdict;
}

RunVerdict VerifyReport::verdict(const VerifyRequest& request) const {
  if (request.is_robust && std::any_of(variations.begin(), variations.end(), fails_with_workload))
    return RunVerdict::not_as_expected;
  if (outcome() == VerifyOutcome::broken) return RunVerdict::not_as_expected;
  const bool is_done = outcome() == VerifyOutcome::sampled || outcome() == VerifyOutcome::proved;
  return is_done ? RunVerdict::as_expected : RunVerdict::undecided;
}

bool VerifyReport::lacks_single_faults() const {
  return !single_faults.is_complete() &&
         std::any_of(properties.begin(), properties.end(),
                     [](const VerifiedProperty& one) { return one.needs_single_faults(); });
}

VerifyOutcome VerifyReport::outcome() const {
  if (verdict() == RunVerdict::not_as_expected) return VerifyOutcome::broken;
  const auto is_own = [](const VerifiedProperty& one) {
    return !one.is_error_check() || one.counterexample;
  };
  if (verdict() == RunVerdict::undecided ||
      std::none_of(properties.begin(), properties.end(), is_own))
    return VerifyOutcome::not_tested;
  if (std::any_of(variations.begin(), variations.end(), fails_with_workload))
    return VerifyOutcome::only_as_written;
  const auto is_pending = [](const TriedVariation& one) {
    return one.is_pending || one.is_out_of_reach();
  };
  if (lacks_single_faults() || !unreached_code.empty() ||
      std::any_of(variations.begin(), variations.end(), is_pending))
    return VerifyOutcome::unfinished;
  const auto is_sampled = [](const VerifiedProperty& one) {
    return one.status() == VerifiedProperty::Status::no_violation;
  };
  return std::any_of(properties.begin(), properties.end(), is_sampled) ? VerifyOutcome::sampled
                                                                       : VerifyOutcome::proved;
}

}  // namespace netsplit
