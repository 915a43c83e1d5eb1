// Runs the blocks of a sweep and collects the results. The command line and the window both use
// this driver, and supply the threads, the clock and the output file.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/verify/drivers/sweep_plan.h"

namespace netsplit {

inline constexpr std::size_t shown_seeds_max = 3;

// All blocks so far, together.
struct SweepTotals {
  explicit SweepTotals(std::size_t properties)
      : violated(properties), violated_outside(properties) {}
  void add(const check::SweptBlock& block);

  std::uint64_t runs = 0;
  std::uint64_t steps = 0;
  std::uint64_t failing = 0;
  std::uint64_t undecided = 0;
  std::vector<std::uint64_t> violated;  // by property, in so many runs
  std::uint64_t outside = 0;            // the fault model
  std::vector<std::uint64_t> violated_outside;
};

// The properties that are not judged and that some seed violates.
std::vector<std::string> unjudged_violated(const SweepHeader& header, const SweepTotals& totals);

// One that failed, with all that one needs to see it.
struct FoundSeed {
  check::FailingSeed failing;
  std::vector<std::string> faults;  // the kinds that were drawn
  Phrase why;                       // of the first violation
  std::string command;              // that finds it again
  Scenario scenario;
  std::string link;  // empty when the run is too long for one
  std::uint64_t trace_hash = 0;
};

FoundSeed found_seed(const Scenario& scenario, const check::Sweep& sweep,
                     const check::FailingSeed& failing, const std::string& command);

// Receives the blocks of each batch, in order, before they count towards the results.
using OnSweptBatch = std::function<Status(const std::vector<check::SweptBlock>&)>;

// A count of failing seeds, and the first `shown_seeds_max` of them.
struct SweepFailures {
  std::uint64_t count = 0;
  std::vector<FoundSeed> first;
};

// The results always cover a prefix of the shard's blocks, so they do not depend on the number of
// threads or on the sizes of the batches.
class SweepDriver {
 public:
  using CommandOfSeed = std::function<std::string(std::uint64_t)>;

  // Seeds that violate only `expected` properties are collected separately.
  explicit SweepDriver(SweepPlan plan, std::vector<std::string> expected = {},
                       CommandOfSeed command_of = {});

  // Adds the blocks that an earlier run saved. Errors: a block is not the shard's next block.
  Status resume(const std::vector<check::SweptBlock>& saved);
  // Runs the remaining blocks, until `control` stops the sweep. Errors: those of `save`.
  // The first batch has `batch_size` blocks. Both callbacks may be empty.
  Status run(const SearchControl& control, std::uint64_t batch_size, const OnSweptBatch& save,
             const std::function<void()>& on_progress = {});

  const SweepPlan& plan() const { return plan_; }
  std::uint64_t seeds_in_shard() const;
  bool is_complete() const { return next_block_ >= plan_.header.seeds.blocks(); }
  const SweepTotals& totals() const { return totals_; }
  const SweepFailures& expected_failures() const { return expected_; }
  const SweepFailures& unexpected_failures() const { return unexpected_; }
  // The first seed that violates an unjudged property. Blocks only count those violations, so this
  // function runs one block again.
  std::optional<FoundSeed> find_unjudged_violation() const;

 private:
  std::vector<check::SweptBlock> run_batch(const SearchControl& control, std::uint64_t size) const;
  std::string command_of(std::uint64_t seed) const { return command_of_ ? command_of_(seed) : ""; }
  void add(const check::SweptBlock& block);
  bool is_expected(const check::FailingSeed& failing) const;

  SweepPlan plan_;
  std::vector<std::string> expected_names_;
  CommandOfSeed command_of_;
  std::uint64_t next_block_;
  SweepTotals totals_;
  SweepFailures expected_;
  SweepFailures unexpected_;
  std::optional<std::uint64_t> violating_block_;  // the first to violate an unjudged property
};

}  // namespace netsplit
