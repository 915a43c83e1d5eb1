// The stage of a verification that tries what the design leaves unsaid. Each variation gets a run
// without faults for each of its cases, and then single faults and random runs.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/verify/variations/variation_search.h"
#include "core/verify/variations/workload_variations.h"
#include "core/verify/verify_findings.h"

namespace netsplit {

class VariationStage {
 public:
  // The arguments must outlive this. `own` is the search of the scenario as it is written.
  VariationStage(VerifyFindings& findings, VerifyReport& report, const VerifyRequest& request,
                 const fuzz::Search& own, const SearchControl& control);

  // A violation that needs another start time should not be blamed on a fault that only shifts the
  // timing, so this comes before the searches that inject faults.
  void try_start_times();
  // Adds the variations that this coverage calls for, unless they are known.
  void plan(const Exercised& exercised);
  void add_assumptions(const Exercised& exercised);
  bool has_work() const;
  // Returns the number of simulated steps. Requires: has_work().
  std::uint64_t advance();
  // From now on, the stage may use all the time, but only until each variation has a sample.
  void begin_finishing() { is_finishing_ = true; }
  bool has_failed_workload() const;
  void conclude(const Exercised& exercised);
  const fuzz::ScriptCoverage& coverage() const { return coverage_; }

 private:
  template <class Work>
  void spend_time(Work work);
  void add(std::vector<Variation> variations);
  std::vector<std::string> open_properties(const VariationSearch& search) const;
  VariationSearch* next_search() const;
  void take_turn(VariationSearch& search);
  void examine(VariationSearch& search, const fuzz::Finding& finding);
  std::optional<VerifiedProperty> shrink_in_case(VariationSearch& search, fuzz::Finding finding);
  bool offer_as_written(VerifiedProperty& property, Setup run);

  VerifyFindings& findings_;
  VerifyReport& report_;
  const VerifyRequest& request_;
  const fuzz::Search& own_;
  const SearchControl& control_;
  SearchControl share_;  // ends when the stage has used its part of the time
  std::int64_t time_divisor_;
  bool is_finishing_ = false;
  std::optional<WorkloadVariations> workload_;
  std::vector<std::unique_ptr<VariationSearch>> searches_;
  fuzz::ScriptCoverage coverage_;
};

}  // namespace netsplit
