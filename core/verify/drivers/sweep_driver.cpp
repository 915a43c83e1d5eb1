#include "core/verify/drivers/sweep_driver.h"

#include <algorithm>
#include <utility>

#include "core/base/assert.h"
#include "core/verify/drivers/headless_run.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit {

void SweepTotals::add(const check::SweptBlock& block) {
  runs += block.runs;
  steps += block.steps;
  failing += block.failing.size();
  undecided += block.undecided;
  outside += block.outside;
  for (std::size_t i = 0; i < violated.size(); ++i) violated[i] += block.violated[i];
  for (std::size_t i = 0; i < block.violated_outside.size(); ++i)
    violated_outside[i] += block.violated_outside[i];
}

std::vector<std::string> unjudged_violated(const SweepHeader& header, const SweepTotals& totals) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    const std::string& name = header.properties[i];
    if (totals.violated[i] > 0 && !std::ranges::contains(header.judged, name) &&
        !std::ranges::contains(header.sometimes, name))
      names.push_back(name);
  }
  return names;
}

FoundSeed found_seed(const Scenario& scenario, const check::Sweep& sweep,
                     const check::FailingSeed& failing, const std::string& command) {
  FoundSeed found;
  found.failing = failing;
  found.command = command;
  check::FaultSet drawn = 0;
  const Setup setup = sweep.setup_of(failing.seed, &drawn);
  found.faults = fault_names(drawn);
  std::string name = scenario.id.empty() ? scenario.title : scenario.id;
  if (name.empty()) name = protocol_label(scenario.setup);
  Result<FoundScenario> run = found_scenario(
      scenario, setup, name + ", seed " + std::to_string(failing.seed) + " of a sweep");
  NETSPLIT_ASSERT(run.ok());  // it ran before
  found.scenario = std::move(run.value().scenario);
  found.link = run.value().link;
  found.trace_hash = run.value().trace_hash;
  const auto first = static_cast<std::size_t>(failing.violations.front().property);
  found.why = run.value().properties[sweep.properties()[first].place].witness.why_phrase();
  return found;
}

SweepDriver::SweepDriver(SweepPlan plan, std::vector<std::string> expected,
                         CommandOfSeed command_of)
    : plan_(std::move(plan)),
      expected_names_(std::move(expected)),
      command_of_(std::move(command_of)),
      next_block_(plan_.header.shard.index - 1),
      totals_(plan_.header.properties.size()) {}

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
                        const OnSweptBatch& save, const std::function<void()>& on_progress) {
  // Batches grow until they keep the threads busy, but stay short enough for progress reports.
  constexpr std::int64_t short_batch_ms = 50;
  constexpr std::uint64_t large_batch_size = 4096;
  while (!control.should_stop() && !is_complete()) {
    const std::int64_t from_ms = control.elapsed_ms();
    const std::vector<check::SweptBlock> blocks = run_batch(control, batch_size);
    if (control.elapsed_ms() - from_ms < short_batch_ms && batch_size < large_batch_size)
      batch_size *= 2;
    if (Status saved = save ? save(blocks) : Status(Done{}); !saved) return saved;
    for (const check::SweptBlock& block : blocks) add(block);
    if (on_progress) on_progress();
  }
  return Done{};
}

std::uint64_t SweepDriver::seeds_in_shard() const {
  const check::SeedRange& seeds = plan_.header.seeds;
  const Shard& shard = plan_.header.shard;
  if (seeds.blocks() < shard.index) return 0;
  const std::uint64_t own = (seeds.blocks() - shard.index) / shard.count + 1;
  const std::uint64_t last = (own - 1) * shard.count + shard.index - 1;
  return (own - 1) * check::seeds_per_block + seeds.runs_of(last);
}

std::optional<FoundSeed> SweepDriver::find_unjudged_violation() const {
  if (!violating_block_) return std::nullopt;
  const SweepHeader& header = plan_.header;
  const auto judging = plan_.sweep.told_by(header.properties, unjudged_violated(header, totals_));
  if (!judging) return std::nullopt;
  const check::SweptBlock block = judging->run_block(header.seeds, *violating_block_);
  if (block.failing.empty()) return std::nullopt;
  const check::FailingSeed& first = block.failing.front();
  return found_seed(plan_.scenario, *judging, first, command_of(first.seed));
}

// After an interrupt, returns only the blocks before the first block that did not run.
std::vector<check::SweptBlock> SweepDriver::run_batch(const SearchControl& control,
                                                      std::uint64_t size) const {
  const check::SeedRange& seeds = plan_.header.seeds;
  const std::uint64_t stride = plan_.header.shard.count;
  const std::uint64_t remaining = (seeds.blocks() - next_block_ - 1) / stride + 1;
  std::vector<check::SweptBlock> blocks(static_cast<std::size_t>(std::min(size, remaining)));
  control.execute(static_cast<std::int32_t>(blocks.size()), [&](std::int32_t i) {
    if (control.should_stop()) return;
    const auto at = static_cast<std::size_t>(i);
    blocks[at] = plan_.sweep.run_block(seeds, next_block_ + at * stride, control);
  });
  const auto is_skipped = [](const check::SweptBlock& block) { return block.runs == 0; };
  blocks.erase(std::find_if(blocks.begin(), blocks.end(), is_skipped), blocks.end());
  return blocks;
}

void SweepDriver::add(const check::SweptBlock& block) {
  const SweepHeader& header = plan_.header;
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
        found_seed(plan_.scenario, plan_.sweep, failing, command_of(failing.seed)));
  }
}

bool SweepDriver::is_expected(const check::FailingSeed& failing) const {
  const std::vector<std::string>& expected = expected_names_;
  return std::all_of(failing.violations.begin(), failing.violations.end(), [&](const auto& one) {
    const std::string& name = plan_.header.properties[static_cast<std::size_t>(one.property)];
    return std::ranges::contains(expected, name);
  });
}

}  // namespace netsplit
