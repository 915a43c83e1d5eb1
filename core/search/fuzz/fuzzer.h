// The fuzzer: a coverage-guided search for a run that violates a property.
// docs/checker-internals.md describes the strategies.
//
// Runs are planned in rounds from what the earlier rounds found, and merged in order. The result
// therefore depends on the seed and the number of runs, and not on the number of threads.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/search/explorer/search_control.h"
#include "core/search/fuzz/run_judge.h"
#include "core/search/sweep/sweep.h"
#include "core/sim/activity/activity.h"

namespace netsplit::fuzz {

struct Options {
  std::vector<std::string> properties;  // a violation of one of these ends the search
  std::optional<check::FaultModel> fault_model;
  std::uint64_t seed = 1;
  std::uint64_t runs_max = UINT64_MAX;
  // This share of the steps goes to runs like those of a sweep: random faults without feedback.
  std::uint32_t sweep_percent = 0;
};

struct Handler {
  enum class Kind : std::uint8_t { message, timer, request };
  Kind kind{};
  std::string name;
};

// The protocol's own handlers that the coverage lacks.
std::vector<Handler> handlers_not_in(const ScriptCoverage& coverage, const ProtocolInfo& protocol);

struct Report {
  std::uint64_t runs = 0;
  std::uint64_t steps = 0;
  std::uint64_t states = 0;  // distinct abstract states
  // Runs that went on to their end after all faults were healed. Only these check liveness.
  std::uint64_t complete_runs = 0;
  bool checks_liveness = false;  // a liveness or budget property is among those searched
  // Runs that took far more steps than the scenario's own run, or reached the step limit.
  std::uint64_t runaway_runs = 0;
  // The properties that some run left undecided, because of a limit.
  std::vector<std::string> undecided;
  std::vector<Handler> handlers_not_run;
  std::vector<std::string> not_reached;  // reachability properties that no run satisfied
  std::optional<Finding> finding;
};

using OnRound = std::function<void(const Report&)>;

// A search that the caller advances round by round.
class Search {
 public:
  // The arguments must outlive the search.
  // Errors: the setup is invalid or in manual mode; a property is unknown or a reachability
  // property.
  static Result<std::unique_ptr<Search>> make(const Setup& setup, const Options& options,
                                              const check::MakeSession& make_session,
                                              const SearchControl& control);
  virtual ~Search() = default;

  // Returns false if the search was stopped or has made all its runs.
  // Requires: the report has no finding.
  virtual bool run_round() = 0;
  // Stops searching for violations of this property, and discards a finding about it.
  virtual void exclude(std::string_view property) = 0;
  virtual const Report& report() const = 0;
  virtual const RunTally& tally() const = 0;
  virtual const RunJudge& judge() const = 0;
  virtual const Session& initial() const = 0;
  virtual const check::Activity& activity() const = 0;
};

// Searches until the first finding. Errors: those of Search::make.
Result<Report> search(const Setup& setup, const Options& options,
                      const check::MakeSession& make_session, const SearchControl& control = {},
                      const OnRound& on_round = {});

}  // namespace netsplit::fuzz
