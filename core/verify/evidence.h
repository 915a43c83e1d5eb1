// What the searches have done for one property, and the one function that derives its verdict. An
// empty record is "not tested": every pass must name the runs or the proof on which it rests.
#pragma once

#include <cstdint>
#include <optional>
#include <tuple>

#include "core/explain/explanation.h"
#include "core/run/faults/fault_rules.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit {

// A run of the simulator that violates a property, and is inside the fault model.
struct Counterexample {
  enum class Source : std::uint8_t {
    random_run,
    timed_check,
    untimed_check,
    single_fault,
    variation
  };
  Source source{};
  FoundScenario found;
  check::FaultSet injected = 0;
  std::uint64_t faults = 0;  // the number of injected faults
  Explanation explanation;
  Phrase workload;  // how its calls and defaults differ from the design's
  Phrase remark;    // what the steps leave out, and how the run continues
};

// A model checker has explored every run with at most `faults` faults of the `explored` kinds.
struct Proof {
  static constexpr std::uint32_t any_number = UINT32_MAX;
  std::uint32_t faults = 0;
  bool reaches_model_limit = false;  // the model allows no more faults of these kinds
  check::FaultSet explored = 0;
  check::FaultSet unexplored = 0;        // the other kinds that the model allows
  Time until_us = never_us;              // the runs were followed only up to this time
  std::optional<std::uint32_t> repeats;  // no timer fired more often than this
  bool assumes_partial_synchrony = false;
  bool assumes_exact_latencies = false;  // the scenario allows neither jitter nor delays
  bool has_one_workload = false;         // the requests are random, and it covers those of one seed
  bool is_exact = true;                  // false if it tried only some clock readings or latencies

  // Whether no further search can find a violation.
  bool is_complete() const {
    return is_exact && reaches_model_limit && unexplored == 0 && until_us == never_us &&
           !assumes_partial_synchrony && !has_one_workload;
  }
  // Orders the proofs of one property.
  auto strength() const {
    return std::tuple(is_complete(), is_exact && faults > 0, faults, reaches_model_limit,
                      !assumes_partial_synchrony, until_us, !assumes_exact_latencies);
  }
};

// The kinds of fault that a search may inject, or that the links cause at random.
check::FaultSet possible_kinds(const check::FaultRules& rules);

enum class VerifyStop : std::uint8_t { decided, time, runs, cancelled, nothing_new };

struct Evidence {
  PropertyKind kind{};
  // The simulated runs inside the fault model that evaluated the property and satisfied it. The
  // random runs include the scenario's own run.
  std::uint64_t random_runs = 0;
  std::uint64_t single_fault_runs = 0;
  std::uint64_t random_runs_made = 0;  // whether or not they evaluated it
  check::FaultSet allowed = 0;
  check::FaultSet struck = 0;  // in those runs
  bool has_undecided_runs = false;
  bool is_too_costly = false;  // so many runs were undecided that no further one judges it
  std::optional<Counterexample> counterexample;
  std::optional<Proof> proof;
  // What the two model checkers have explored within bounds that are too narrow for a verdict.
  std::optional<Proof> timed_part;
  std::optional<Proof> untimed_part;
  // A model checker violates it, but no timed run inside the fault model has confirmed that.
  bool has_unconfirmed_path = false;
  // A search that should stay inside the fault model has violated it in a run that does not. That
  // search then leaves the property alone, so the samples of the others are not enough for a pass.
  std::optional<check::ModelBreach> breach;
  // A run seems stuck, but the code may only be waiting for a time of day.
  bool may_wait_for_time_of_day = false;
  // A long timer until which the property was false in a run after its fault had ended.
  Phrase awaited_timer;
  Phrase long_deadline;  // that the code stores, and that may explain the undecided runs
  // Why the runs and the proof say nothing, such as an error or a property with nothing to check.
  Phrase obstacle;
  VerifyStop stop = VerifyStop::cancelled;

  std::uint64_t runs() const { return random_runs + single_fault_runs; }
  // The kinds that have struck, and that the proof does and does not include.
  check::FaultSet covered() const { return proof ? proof->explored & struck : 0; }
  check::FaultSet sampled() const { return allowed & struck & ~covered(); }
  // Whether a search can still change the verdict.
  bool is_open() const;
  // Whether a pass would rest on simulated runs for some kind of fault.
  bool needs_single_faults() const;
};

struct EvidenceVerdict {
  // `holds` is exhaustive within the proof's bounds, and `no_violation` is sampled.
  enum class Status : std::uint8_t { violated, holds, no_violation, reached, not_tested };
  Status status = Status::not_tested;
  Phrase why_not_tested = {};
};

// A sampled pass needs this many runs, unless the user has chosen their number.
inline constexpr std::uint64_t sampled_runs_min = 50;

EvidenceVerdict verdict_from(const Evidence& evidence);

}  // namespace netsplit
