// Answers one question about each claimed property: does it hold under the fault model? Single
// faults, the fuzzer, sweeps and both model checkers share the time. See docs/verify.md.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/fields.h"
#include "core/search/check/check.h"
#include "core/search/fuzz/fuzzer.h"
#include "core/search/fuzz/single_fault_stage.h"
#include "core/verify/drivers/headless_run.h"
#include "core/verify/evidence.h"
#include "core/verify/variations/variation.h"
#include "core/verify/variations/workload_variations.h"
#include "core/verify/verify_gaps.h"

namespace netsplit {

inline constexpr std::int64_t usual_verify_ms = 10'000;
inline constexpr std::int64_t usual_finishing_ms = 60'000;
inline constexpr std::int64_t endless_finishing_ms = 1'000'000'000'000;

struct VerifyRequest {
  std::vector<std::string> properties;  // empty for the claimed ones
  std::uint64_t seed = 1;
  // The number of random runs; the other searches get work in proportion. Without a time limit,
  // the result is then the same on every machine.
  std::uint64_t runs_max = UINT64_MAX;
  std::uint64_t states_max = UINT64_MAX;  // of both model checkers together
  bool explains_every_message = false;
  std::string file = {};                // the name of the script, for explanations
  std::uint32_t forced_reductions = 0;  // for tests; see TimedReductions::forced
  Varied varied = Varied::unstated;
  bool is_robust = false;  // a failure with another workload counts like a violation
  // If this is not 0, the time limit is only a guide. The search ends before it when nothing new
  // turns up, and continues up to this time until every single fault and variation has been tried.
  std::int64_t finishing_ms_max = 0;
  bool must_finish = false;  // the command line then allows any time for finishing
  // After `runs_max` runs, the timed check continues up to this many faults, or to `states_max`.
  std::uint32_t faults_to_prove = 0;
  FIELDS(properties, seed, runs_max, states_max, explains_every_message, file, forced_reductions,
         varied, is_robust, finishing_ms_max, must_finish, faults_to_prove)
};

struct VerifiedProperty : Evidence {
  using Status = EvidenceVerdict::Status;
  std::string name;
  std::string sentence;
  std::size_t place = 0;  // among the protocol's properties
  bool is_violation_expected = false;

  Status status() const { return verdict_from(*this).status; }
  // Every script has this property, which is violated if a handler throws an error.
  bool is_error_check() const { return name == "no_fault"; }
  bool fails() const { return counterexample && !is_violation_expected; }
};

struct TriedVariation : Variation {
  enum class Status : std::uint8_t {
    failed,
    passed,      // in a sample of runs
    forecast,    // no run failed, but the runs have skipped their polling
    irrelevant,  // no run has a deadline that a call could meet
    throws,      // so it does not apply
    not_tried,   // or in too few runs
    fixed,       // by the scenario, or by a part
  };
  Status status{};
  std::optional<VerifiedProperty> violated;
  std::uint64_t case_count = 0;  // of those that have passed without faults
  std::uint64_t runs = 0;        // with faults
  bool has_all_faults = false;   // the single faults of one case have passed
  bool is_pending = false;       // more time would give it enough runs
  std::int64_t found_ms = 0;     // 0 without a time limit

  // No amount of time would let a call meet its stored deadline.
  bool is_out_of_reach() const { return kind == Kind::late_call && status == Status::fixed; }
};

// The answer to "am I done?". The first case that applies is the outcome.
enum class VerifyOutcome : std::uint8_t {
  broken,
  not_tested,
  only_as_written,  // another workload violates a property
  unfinished,       // single faults that no proof covers, or variations, are untried
  sampled,
  proved,
};

struct VerifyReport {
  using Stop = VerifyStop;
  std::vector<VerifiedProperty> properties;
  fuzz::Report random;
  fuzz::SingleFaultReport single_faults;
  std::vector<TriedVariation> variations;
  std::int64_t varying_ms = 0;  // 0 without a time limit
  bool has_clients = false;     // of a design with parts
  // These four describe all searches of the scenario as it is written.
  bool may_depend_on_hour = false;  // the code reads a clock, and not only for a short deadline
  std::vector<TriedCall> calls;
  std::vector<fuzz::Handler> handlers_not_run;
  std::vector<std::string> not_reached;
  std::uint64_t states = 0;   // that the model checkers visited
  std::string unsupported;    // why the timed check cannot explore this scenario; may be empty
  bool is_fruitless = false;  // no client operation succeeds in the scenario's own run
  bool is_refused = false;  // Netsplit cannot test the code, and the properties' obstacle says why
  bool has_node_semantics = false;    // the searches needed those of core/base/node_semantics.h
  bool reached_memory_limit = false;  // a model checker did
  // Why the proofs were withdrawn. After the first time, the checks use no reductions.
  std::vector<Phrase> withdrawals;
  std::uint64_t audit_runs = 0;
  std::int64_t audit_ms = 0;  // 0 without a time limit, so that such a report is reproducible
  std::set<check::FailedPrecondition> failed_preconditions;
  std::set<std::pair<Remark, std::string>> remarks;
  std::vector<std::string> unreached_code;  // see Remark::expected_code
  Stop stop{};

  bool may_have_proofs() const { return withdrawals.size() < 2; }
  RunVerdict verdict() const;
  // For the exit status: only a verification that is done is as expected.
  RunVerdict verdict(const VerifyRequest& request) const;
  bool lacks_single_faults() const;
  VerifyOutcome outcome() const;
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
