// Answers one question about each claimed property: does it hold under the fault model? The fuzzer,
// sweeps and both model checkers share the time. docs/verify.md describes the verdicts.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/base/fields.h"
#include "core/explain/explanation.h"
#include "core/faults/fault_rules.h"
#include "core/fuzz/fuzzer.h"
#include "core/search/found_scenario.h"
#include "core/search/headless_run.h"

namespace netsplit {

struct VerifyRequest {
  std::vector<std::string> properties;  // empty for the claimed ones
  std::uint64_t seed = 1;
  // The number of random runs; the model checkers get work in proportion. Without a time limit,
  // the result is then the same on every machine.
  std::uint64_t runs_max = UINT64_MAX;
  std::uint64_t states_max = UINT64_MAX;  // of both model checkers together
  FIELDS(properties, seed, runs_max, states_max)
};

// A run of the simulator that violates a property, and is inside the fault model.
struct Counterexample {
  enum class Source : std::uint8_t { random_run, timed_check, untimed_check };
  Source source{};
  FoundScenario found;
  check::FaultSet injected = 0;
  std::uint64_t complexity = 0;  // grows with the steps and the injected faults
  Explanation explanation;
  Phrase remark;                // what the steps leave out, and how the run continues
};

// A model checker has explored every run with at most `faults` faults of the `covered` kinds.
struct Proof {
  static constexpr std::uint32_t any_number = UINT32_MAX;
  std::uint32_t faults = 0;
  bool reaches_model_limit = false;  // the model allows no more faults of these kinds
  check::FaultSet covered = 0;
  check::FaultSet sampled = 0;  // the other kinds that the model allows
  Time until_us = never_us;     // the runs were followed only up to this time
  bool assumes_partial_synchrony = false;
  bool is_exact = true;  // false if it tried only some clock readings or latencies

  // Whether no further search can find a violation.
  bool is_complete() const {
    return is_exact && reaches_model_limit && sampled == 0 && until_us == never_us &&
           !assumes_partial_synchrony;
  }
};

struct VerifiedProperty {
  enum class Status : std::uint8_t { violated, holds, no_violation, reached, not_tested };
  std::string name;
  std::string sentence;
  PropertyKind kind{};
  Status status = Status::no_violation;
  bool is_violation_expected = false;
  std::uint64_t runs = 0;  // the random runs that tested it
  std::optional<Counterexample> counterexample;
  std::optional<Proof> proof;  // `holds` has an exact one
  Phrase why_not_tested;
  // The untimed check violates it, but no timed run inside the fault model followed that path.
  bool depends_on_timing = false;

  bool fails() const { return status == Status::violated && !is_violation_expected; }
};

struct VerifyReport {
  enum class Stop : std::uint8_t { decided, time, runs, cancelled };
  std::vector<VerifiedProperty> properties;
  fuzz::Report random;
  std::uint64_t states = 0;  // that the model checkers visited
  std::string unsupported;   // why the timed check cannot explore this scenario; may be empty
  bool is_fruitless = false;  // no client operation succeeds in the scenario's own run
  bool reached_memory_limit = false;  // a model checker did
  Stop stop{};

  RunVerdict verdict() const;
};

// Called often on the calling thread. Only the counts and the violations are filled in.
using OnVerifyProgress = std::function<void(const VerifyReport&)>;

// Whether a request without properties includes this one. A reachability property counts only if
// `claims` lists it, as in a sweep.
bool is_verified_by_default(const Scenario& scenario, const PropertyState& state);

// The setup with a later end, if its schedule goes beyond the default end of a run.
Setup verified_setup(Setup setup);

// Errors: the scenario is invalid, a recording or in manual mode; a property is unknown; the
// scenario claims no property.
Result<VerifyReport> verify_scenario(const Scenario& scenario, const VerifyRequest& request,
                                     const SearchControl& control,
                                     const OnVerifyProgress& on_progress = {});

}  // namespace netsplit
