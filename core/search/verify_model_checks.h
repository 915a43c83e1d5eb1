// The model checkers' part of a verification. Both deepen by the number of faults, so that they
// find the simplest counterexamples first and have a result whenever the time runs out.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "core/activity/activity.h"
#include "core/check/check.h"
#include "core/search/verify_findings.h"

namespace netsplit {

class VerifyModelChecks {
 public:
  // Called between slices of a check with the work done, in about microseconds of one core. The
  // other searches take their turns inside this call. Returning false ends the check.
  using Yield = std::function<bool(std::uint64_t work)>;

  // The arguments must outlive this.
  VerifyModelChecks(VerifyFindings& findings, const check::Activity& activity,
                    const VerifyControl& control, VerifyReport& report);

  // Runs the timed check with ever more faults, until there is nothing left for it to decide.
  void run_timed(const Yield& yield);
  // The number of faults that the timed check is exploring.
  std::uint32_t timed_faults() const { return timed_faults_; }

  bool has_untimed_turn() const { return !stages_.empty(); }
  // Runs one untimed check. If that check reaches its state limit, a later turn repeats it with a
  // higher limit. Requires: there is a turn.
  void take_untimed_turn(const Yield& yield);

 private:
  struct Stage {
    std::uint64_t states_max = 0;
    std::uint32_t faults = 0;
    std::uint32_t repeats = 0;
    std::size_t rules = 0;  // an index into all_rules()
  };
  struct Attempt {
    check::CheckOptions options;
    std::vector<VerifiedProperty*> properties;
  };

  bool is_wanted(const VerifiedProperty& property, bool timed) const;
  Attempt prepare(const check::FaultRules& rules, std::uint32_t faults, bool timed) const;
  Result<check::CheckReport> explore(const Setup& setup, Attempt& attempt, const Yield& yield);
  bool run_timed_stage(const check::FaultRules& rules, std::uint32_t faults, const Yield& yield);
  void prove_liveness(const Setup& setup, Attempt attempt, const Proof& proof, const Yield& yield);
  void follow_untimed_path(VerifiedProperty& property, const Setup& path);
  void add_stage(Stage stage);

  VerifyFindings& findings_;
  const check::Activity& activity_;
  const VerifyControl& control_;
  VerifyReport& report_;
  Setup setup_;
  std::uint32_t timed_faults_ = 0;
  std::vector<Stage> stages_;
  std::set<std::tuple<std::uint32_t, std::uint32_t, std::size_t>> known_stages_;
  // The properties that the timed and the untimed check can say nothing more about.
  std::set<std::string> beyond_timed_;
  std::set<std::string> beyond_untimed_;
};

}  // namespace netsplit
