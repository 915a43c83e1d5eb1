// Runs the blocks of a sweep and collects the results. The command line and the window both use
// this driver, and supply the threads, the clock and the output file.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/report/sweep_report.h"

namespace netsplit {

struct SweepRequest {
  Scenario scenario;
  check::Sweep sweep;
  SweepHeader header;  // has the seeds and the shard
  // The judged properties that the scenario expects to be violated. Seeds that violate only these
  // properties are collected separately.
  std::vector<std::string> expected;
  // Returns the command that runs one seed again.
  std::function<std::string(std::uint64_t)> command_of = [](std::uint64_t) {
    return std::string();
  };
};

// Receives the blocks of each batch, in order, once they count towards the results.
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
  explicit SweepDriver(SweepRequest request);

  // Adds the blocks that an earlier run saved. Errors: a block is not the shard's next block.
  Status resume(const std::vector<check::SweptBlock>& saved);
  // Runs the remaining blocks, until `control` stops the sweep. Errors: those of `on_batch`.
  // The first batch has `batch_size` blocks.
  Status run(const SearchControl& control, std::uint64_t batch_size, const OnSweptBatch& on_batch);

  const SweepRequest& request() const { return request_; }
  std::uint64_t seeds_in_shard() const;
  bool is_complete() const { return next_block_ >= request_.header.seeds.blocks(); }
  const SweepTotals& totals() const { return totals_; }
  const SweepFailures& expected_failures() const { return expected_; }
  const SweepFailures& unexpected_failures() const { return unexpected_; }
  // The first seed that violates an unjudged property. Blocks only count those violations, so this
  // function runs one block again.
  std::optional<FoundSeed> find_unjudged_violation() const;

 private:
  std::vector<check::SweptBlock> run_batch(const SearchControl& control, std::uint64_t size) const;
  void add(const check::SweptBlock& block);
  bool is_expected(const check::FailingSeed& failing) const;

  SweepRequest request_;
  std::uint64_t next_block_;
  SweepTotals totals_;
  SweepFailures expected_;
  SweepFailures unexpected_;
  std::optional<std::uint64_t> violating_block_;  // the first to violate an unjudged property
};

}  // namespace netsplit
