// Searches the cases of one variation, with the single faults and random runs of a verification.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/verify/verify.h"

namespace netsplit {

class VariationSearch {
 public:
  // The references must outlive this. `own` is the search of the scenario as it is written.
  VariationSearch(Variation variation, const Scenario& scenario, const fuzz::Search& own,
                  std::uint64_t seed, const SearchControl& control);

  bool has_plain_runs() const { return plain_runs_ < cases_.size() && !has_thrown_always(); }
  bool has_work() const;
  // Whether enough runs have been made to say that the variation was tried.
  bool has_sample() const;
  // Makes one round of runs. A property that has had a finding is not searched again.
  std::optional<fuzz::Finding> advance(const std::vector<std::string>& properties);
  bool has_found(const std::string& property) const { return found_.contains(property); }
  // The scenario with the case of the latest round.
  Scenario latest_case() const;
  // The script has thrown in that case, which therefore does not apply.
  void note_exception() { throwing_.insert(latest_); }

  std::uint64_t steps() const { return plain_steps_ + single_steps_ + random_steps_; }
  TriedVariation conclusion() const;

  TriedVariation result;
  fuzz::ScriptCoverage coverage;
  std::map<std::string, Phrase> obstacles;  // for each property that only a forecast violates

 private:
  // The single faults of one case.
  struct CaseSearch {
    std::size_t index = 0;
    std::unique_ptr<Session> start;
    check::Activity activity;
    std::optional<check::FaultRules> rules;
    std::optional<fuzz::SingleFaultStage> stage;
  };

  bool has_thrown_always() const { return throwing_.size() == cases_.size(); }
  bool is_beside_the_point(const fuzz::Finding& finding) const;
  bool has_single_faults() const;
  bool has_random_runs() const;
  const std::optional<check::FaultModel>& fault_model() const;
  fuzz::RunJudge judge_for(const Setup& setup, const std::vector<std::string>& properties) const;
  const Session& before(const Setup& setup);
  fuzz::JudgedRun run_plain(const Session& start, Setup setup, const fuzz::RunJudge& judge) const;
  std::optional<fuzz::Finding> take_plain_turn(const std::vector<std::string>& properties);
  void begin_next_case(const std::vector<std::string>& properties);
  std::optional<fuzz::Finding> take_single_fault_turn(const std::vector<std::string>& properties);
  std::optional<fuzz::Finding> test_forecasts(const std::vector<std::string>& properties);
  std::optional<fuzz::Finding> take_random_turn(const std::vector<std::string>& properties);

  const Scenario& scenario_;
  const fuzz::Search& own_;
  const SearchControl& control_;
  std::vector<Setup> cases_;
  std::unique_ptr<Session> initial_;  // with the changed defaults
  std::map<std::size_t, std::map<Time, std::unique_ptr<Session>>> prefixes_;  // by background
  std::uint64_t first_prefix_steps_ = 0;
  std::size_t latest_ = 0;
  std::set<std::size_t> throwing_;
  std::set<std::string> found_;
  std::size_t plain_runs_ = 0;
  std::size_t next_case_ = 0;
  std::unique_ptr<CaseSearch> single_;
  std::uint64_t tested_forecasts_ = 0;
  fuzz::Options options_;
  std::size_t random_case_ = 0;
  std::unique_ptr<fuzz::Search> random_;
  std::uint64_t plain_steps_ = 0;
  std::uint64_t single_steps_ = 0;
  std::uint64_t random_steps_ = 0;
};

}  // namespace netsplit
