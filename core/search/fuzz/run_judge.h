// Judges the runs of a search, and counts for each property the runs that really tested it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/search/explorer/search_control.h"
#include "core/search/fuzz/script_coverage.h"
#include "core/search/sweep/sweep.h"

namespace netsplit::fuzz {

struct Finding {
  std::string property;
  PropertyKind kind{};
  Setup setup;  // for a safety property, it ends at the violation
};

struct JudgedRun {
  enum class Result : std::uint8_t { not_judged, satisfied, undecided };
  bool is_inside_model = true;
  bool finished = false;  // false if the search was stopped during the run
  bool complete = false;  // it reached its end, so liveness was evaluated
  bool ran_away = false;
  std::uint64_t steps = 0;
  std::uint64_t steps_in_calm = 0;
  std::vector<Result> results;  // by property
  check::FaultSet struck = 0;
  ScriptCoverage coverage;
  std::optional<Finding> finding;
};

struct RunTally {
  struct Property {
    std::uint64_t runs = 0;            // that satisfied it inside its fault model
    check::FaultSet struck = 0;        // in those runs
    std::uint64_t undecided_runs = 0;  // that a limit kept from deciding it
  };
  std::vector<Property> properties;  // in the protocol's order
  ScriptCoverage coverage;

  void add(const JudgedRun& run);
};

class RunJudge {
 public:
  // `own` is the scenario's setup. The control must outlive the judge.
  RunJudge(const Setup& own, const std::optional<check::FaultModel>& model,
           std::vector<check::SweptProperty> properties, const SearchControl& control);

  const std::vector<check::SweptProperty>& judged() const { return judged_; }
  void exclude(std::string_view property);

  // Call this after every step. Returns whether the run has a finding or a script error.
  bool must_end(const Session& session, JudgedRun& run) const;
  // Call this after the last step.
  void finish(const Session& session, JudgedRun& run) const;
  // The kinds of fault that have had something to act on in the run so far.
  check::FaultSet struck_in(const Session& session) const;

 private:
  bool look_for_violation(const Session& session, JudgedRun& run) const;
  bool is_stuck(const Session& session, std::size_t property, JudgedRun& run) const;

  const SearchControl& control_;
  std::optional<check::FaultRules> model_;
  check::FaultRules any_fault_;
  std::vector<check::SweptProperty> judged_;
};

}  // namespace netsplit::fuzz
