// What would break a property that holds, or save one that does not: the same seed and the same
// script again with one thing changed at a time, each run to its end, a slice a frame. What is
// reported was run; nothing is guessed. One run proves little, so a parameter that saves the run
// counts as a fix only after `verify` has found no other violation, and `verify` also searches for
// the faults that break a property.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/phrase.h"
#include "core/jobs/job.h"
#include "core/run/timeline.h"
#include "ui/analysis/job_handle.h"

namespace netsplit::ui {

class WhatIf {
 public:
  struct Change {
    enum class Kind : std::uint8_t { none, parameter, input, seed, faults } kind{};
    std::string words;  // "fencing = off", "without: pause alice", "seed 12"
    Setup setup;
  };
  struct Finding {
    std::size_t change;
    Time at_us = 0;  // when it was decided
    Phrase why;      // the witness of a violation
  };

  // Asks of a property of a run. The first thing tried is the run as it is, to its end: what is
  // violated there may be saved, what holds broken.
  void start(const Session& run, std::size_t property, std::uint64_t generation, BranchId branch);
  void clear() { *this = {}; }
  // Goes on for about `budget_ms`, or makes at least one step.
  void advance(const MakeSession& make, int budget_ms);

  // The setup that `verify` has to search next, or null. The caller runs that search.
  const Setup* to_verify() const;
  void note_verified(const JobFinding& verdict, const Session& run);
  // Takes the next setup off the list if it cannot be verified.
  void skip_verification();
  JobHandle job;  // of that search

  bool asked() const { return !changes_.empty(); }
  bool running() const { return at_ < trials_; }
  bool is_about(std::size_t property) const { return asked() && property == property_; }
  bool saves() const { return saves_; }
  // How the property came out unchanged; open until that is known.
  const PropertyState& unchanged() const { return unchanged_; }
  // Whether it was asked of this very run.
  bool fits(const Session& run, std::uint64_t generation, BranchId branch) const;
  std::size_t property() const { return property_; }
  // The parameter changes that save this run, but for which `verify` found another violation.
  const std::vector<std::string>& refuted() const { return refuted_; }
  std::size_t tried() const { return at_ == 0 ? 0 : at_ - 1; }
  std::size_t count() const { return trials_ - 1; }
  std::size_t undecided() const { return undecided_; }
  const Change& change(std::size_t index) const { return changes_[index]; }
  const std::vector<Finding>& findings() const { return findings_; }

 private:
  void finish_trial();

  std::vector<Change> changes_;
  std::size_t trials_ = 0;  // the first so many changes are simulated
  std::vector<Finding> findings_;
  std::vector<Finding> unverified_;
  std::vector<std::string> refuted_;
  std::size_t at_ = 0;
  std::size_t property_ = 0;
  bool saves_ = false;
  PropertyState unchanged_;
  std::size_t undecided_ = 0;     // runs that were too long, or could not be made
  std::uint64_t steps_most_ = 0;  // of one run
  std::unique_ptr<Session> run_;
  Setup asked_of_;
  std::uint64_t generation_ = 0;
  BranchId branch_ = -1;
};

// The other values of a parameter that are worth trying: all of a flag and of a choice; of a number
// its usual value, its limits, and what is twice, half, ten times and a tenth of it.
std::vector<std::int64_t> other_values(const ParameterInfo& info, std::int64_t value);

}  // namespace netsplit::ui
