// The model checkers' part of a verification. Both deepen by the number of faults, so that they
// find the simplest counterexamples first and have a result whenever the time runs out.
#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "core/activity/activity.h"
#include "core/check/model_check.h"
#include "core/search/verify_findings.h"

namespace netsplit {

// A series of model checks, of which at most one is in progress.
class CheckSeries {
 public:
  // The arguments must outlive this.
  CheckSeries(bool is_timed, VerifyFindings& findings, const SearchControl& control,
              VerifyReport& report);
  virtual ~CheckSeries() = default;

  bool is_in_check() const { return check_ != nullptr; }
  bool has_work() const { return is_in_check() || has_stage(); }
  // Continues until it has done at least this much work, has finished a check or is stopped.
  // Returns the work done, in about microseconds of one core. Requires: has_work().
  std::uint64_t advance(std::uint64_t work);

 protected:
  struct Attempt {
    const check::FaultRules* rules = nullptr;
    Setup setup;
    check::CheckOptions options;
    std::vector<VerifiedProperty*> properties;
  };

  virtual bool has_stage() const = 0;
  virtual void start_stage() = 0;
  virtual void offer_path(VerifiedProperty& property, const Setup& path) = 0;
  // Draws the conclusions from the check of `attempt_`. It may start another check.
  virtual void conclude(const check::CheckReport& report) = 0;

  Attempt prepare(const check::FaultRules& rules, std::uint32_t faults) const;
  // Does nothing if the attempt has no properties.
  void start(Attempt attempt);

  VerifyFindings& findings_;
  const SearchControl& control_;
  Setup setup_;
  Attempt attempt_;

 private:
  bool is_wanted(const VerifiedProperty& property) const;
  void count(const check::Progress& progress);
  void finish(const Result<check::CheckReport>& made);

  bool is_timed_;
  VerifyReport& report_;
  std::unique_ptr<check::ModelCheck> check_;
  std::set<std::string> beyond_;  // the properties that these checks can say nothing more about
  check::Progress counted_{};
  std::uint64_t work_ = 0;  // of the current call of advance()
};

// Runs the timed check with ever more faults, until there is nothing left for it to decide.
class TimedChecks final : public CheckSeries {
 public:
  TimedChecks(VerifyFindings& findings, const check::Activity& activity,
              const SearchControl& control, VerifyReport& report)
      : CheckSeries(true, findings, control, report), activity_(activity) {}

  // The number of faults that the check is exploring.
  std::uint32_t faults() const { return faults_; }

 private:
  bool has_stage() const override;
  void start_stage() override;
  void offer_path(VerifiedProperty& property, const Setup& path) override;
  void conclude(const check::CheckReport& report) override;
  void derive_proof(const check::CheckReport& report);
  void start_liveness_proof();

  const check::Activity& activity_;
  std::size_t stages_started_ = 0;  // there is one for each number of faults and each set of rules
  std::uint32_t faults_ = 0;
  Proof proof_;                                   // of the latest complete stage
  std::set<const check::FaultRules*> exhausted_;  // more faults would add nothing under these rules
};

// A check that reaches its state limit is repeated later with a higher limit.
class UntimedChecks final : public CheckSeries {
 public:
  UntimedChecks(VerifyFindings& findings, const SearchControl& control, VerifyReport& report);

 private:
  struct Stage {
    std::uint64_t states_max = 0;
    std::uint32_t faults = 0;
    std::uint32_t repeats = 0;
    std::size_t rules = 0;  // an index into all_rules()
  };

  bool has_stage() const override { return !stages_.empty(); }
  void start_stage() override;
  void offer_path(VerifiedProperty& property, const Setup& path) override;
  void conclude(const check::CheckReport& report) override;
  void add_stage(Stage stage);

  Stage stage_;
  std::vector<Stage> stages_;
  std::set<std::tuple<std::uint32_t, std::uint32_t, std::size_t>> known_stages_;
};

}  // namespace netsplit
