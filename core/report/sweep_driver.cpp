#include "core/report/sweep_driver.h"

#include <algorithm>
#include <utility>

namespace netsplit {

SweepDriver::SweepDriver(SweepRequest request)
    : request_(std::move(request)),
      next_block_(request_.header.shard.index - 1),
      totals_(request_.header.properties.size()) {}

Status SweepDriver::resume(const std::vector<check::SweptBlock>& saved) {
  for (const check::SweptBlock& block : saved) {
    if (block.index != next_block_) {
      return Error{"found block " + std::to_string(block.index) + "; expected block " +
                   std::to_string(next_block_)};
    }
    add(block);
  }
  return Done{};
}

Status SweepDriver::run(const SearchControl& control, std::uint64_t batch_size,
                        const OnSweptBatch& on_batch) {
  // Batches grow until they keep the threads busy, but stay short enough for progress reports.
  constexpr std::int64_t short_batch_ms = 50;
  constexpr std::uint64_t large_batch_size = 4096;
  while (!control.should_stop() && !is_complete()) {
    const std::int64_t from_ms = control.elapsed_ms();
    const std::vector<check::SweptBlock> blocks = run_batch(control, batch_size);
    if (control.elapsed_ms() - from_ms < short_batch_ms && batch_size < large_batch_size)
      batch_size *= 2;
    for (const check::SweptBlock& block : blocks) add(block);
    if (const Status saved = on_batch(blocks); !saved) return saved;
  }
  return Done{};
}

std::uint64_t SweepDriver::seeds_in_shard() const {
  const check::SeedRange& seeds = request_.header.seeds;
  const Shard& shard = request_.header.shard;
  if (seeds.blocks() < shard.index) return 0;
  const std::uint64_t own = (seeds.blocks() - shard.index) / shard.count + 1;
  const std::uint64_t last = (own - 1) * shard.count + shard.index - 1;
  return (own - 1) * check::seeds_per_block + seeds.runs_of(last);
}

std::optional<FoundSeed> SweepDriver::find_unjudged_violation() const {
  if (!violating_block_) return std::nullopt;
  const SweepHeader& header = request_.header;
  const auto judging =
      request_.sweep.told_by(header.properties, unjudged_violated(header, totals_));
  if (!judging) return std::nullopt;
  const check::SweptBlock block = judging->run_block(header.seeds, *violating_block_);
  if (block.failing.empty()) return std::nullopt;
  const check::FailingSeed& first = block.failing.front();
  return found_seed(request_.scenario, *judging, first, request_.command_of(first.seed));
}

// After an interrupt, returns only the blocks before the first block that did not run.
std::vector<check::SweptBlock> SweepDriver::run_batch(const SearchControl& control,
                                                      std::uint64_t size) const {
  const check::SeedRange& seeds = request_.header.seeds;
  const std::uint64_t stride = request_.header.shard.count;
  const std::uint64_t remaining = (seeds.blocks() - next_block_ - 1) / stride + 1;
  std::vector<check::SweptBlock> blocks(static_cast<std::size_t>(std::min(size, remaining)));
  control.execute(static_cast<std::int32_t>(blocks.size()), [&](std::int32_t i) {
    if (control.should_stop()) return;
    const auto at = static_cast<std::size_t>(i);
    blocks[at] = request_.sweep.run_block(seeds, next_block_ + at * stride, control);
  });
  const auto is_skipped = [](const check::SweptBlock& block) { return block.runs == 0; };
  blocks.erase(std::find_if(blocks.begin(), blocks.end(), is_skipped), blocks.end());
  return blocks;
}

void SweepDriver::add(const check::SweptBlock& block) {
  const SweepHeader& header = request_.header;
  next_block_ += header.shard.count;
  totals_.add(block);
  if (!violating_block_) {
    SweepTotals own(header.properties.size());
    own.add(block);
    if (!unjudged_violated(header, own).empty()) violating_block_ = block.index;
  }
  for (const check::FailingSeed& failing : block.failing) {
    SweepFailures& failures = is_expected(failing) ? expected_ : unexpected_;
    ++failures.count;
    if (failures.first.size() >= shown_seeds_max) continue;
    failures.first.push_back(
        found_seed(request_.scenario, request_.sweep, failing, request_.command_of(failing.seed)));
  }
}

bool SweepDriver::is_expected(const check::FailingSeed& failing) const {
  const std::vector<std::string>& expected = request_.expected;
  return std::all_of(failing.violations.begin(), failing.violations.end(), [&](const auto& one) {
    const std::string& name = request_.header.properties[static_cast<std::size_t>(one.property)];
    return std::find(expected.begin(), expected.end(), name) != expected.end();
  });
}

}  // namespace netsplit
