#include "core/history/linearizability/level_search.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace netsplit::check {

LevelSearch::LevelSearch(const History& history, const std::vector<std::int32_t>& part,
                         SequentialObject& object, std::vector<std::int32_t> answers,
                         const std::vector<bool>& left_out)
    : object_(object), answers_(std::move(answers)) {
  std::map<std::array<std::int64_t, 3>, std::int32_t> known;
  for (const StepOperation& step : object.operations()) {
    // An indeterminate exchange that takes effect does the same as a successful one.
    const StepKind kind = step.kind == StepKind::try_write ? StepKind::exchange : step.kind;
    const std::array<std::int64_t, 3> effect{static_cast<std::int64_t>(kind), step.a, step.b};
    Operation& one = operations_.emplace_back();
    one.step = step;
    one.alike = known.try_emplace(effect, static_cast<std::int32_t>(known.size())).first->second;
    one.only_looks = object.only_looks(step);
  }
  alike_listed_.resize(known.size());
  for (std::size_t level = 0; level < answers_.size(); ++level)
    operations_[static_cast<std::size_t>(answers_[level])].level = static_cast<std::int32_t>(level);

  const auto record = [&](std::size_t i) -> const HistoryOperation& {
    return history.operations[static_cast<std::size_t>(part[i])];
  };
  std::vector<std::int32_t> unused_bits;  // an operation gives up its bit at its response
  std::int32_t bits = 0;
  std::int32_t free_bits = 0;
  std::size_t begun = 0;
  for (const std::int32_t answering : answers_) {
    // At one instant, invocations come first, so operations that touch are concurrent.
    const std::int64_t now = record(static_cast<std::size_t>(answering)).completed;
    for (; begun < part.size() && record(begun).invoked <= now; ++begun) {
      if (left_out[begun]) continue;
      Operation& one = operations_[begun];
      one.begun = operation(answering).level;
      if (one.level < 0) {
        if (!one.only_looks) one.bit = free_bits++;
        continue;
      }
      if (unused_bits.empty()) unused_bits.push_back(bits++);
      one.bit = unused_bits.back();
      unused_bits.pop_back();
    }
    begun_until_.push_back(static_cast<std::int32_t>(begun));
    unused_bits.push_back(operation(answering).bit);
  }
  put_.resize(static_cast<std::size_t>((bits + 63) / 64));
  free_put_.resize(static_cast<std::size_t>((free_bits + 63) / 64));
  tried_ = VisitedConfigurations(free_put_.size());
}

void LevelSearch::open_level() {
  if (level_ >= levels()) return;
  const auto later = [&](std::int32_t a, std::int32_t b) {
    return operation(a).level > operation(b).level;
  };
  const auto level = static_cast<std::size_t>(level_);
  for (std::int32_t i = begun_until_[level]; i < begun_until_[level + 1]; ++i) {
    if (operation(i).level >= 0) {
      open_.insert(std::upper_bound(open_.begin(), open_.end(), i, later), i);
    } else if (operation(i).begun >= 0 && !operation(i).only_looks) {
      open_free_.push_back(i);
    }
  }
}

void LevelSearch::close_level() {
  if (level_ >= levels()) return;
  const std::int32_t from = begun_until_[static_cast<std::size_t>(level_)];
  std::erase_if(open_, [&](std::int32_t i) { return i >= from; });
  while (!open_free_.empty() && open_free_.back() >= from) open_free_.pop_back();
}

bool LevelSearch::visit(std::int64_t state, std::uint64_t place) {
  std::uint64_t high = mix64(static_cast<std::uint64_t>(state) + 0x9e3779b97f4a7c15u);
  std::uint64_t low = mix64(static_cast<std::uint64_t>(state) ^ 0xd1b54a32d192ed03u);
  high = mix64(high ^ place);
  low = mix64(low + place);
  for (const std::uint64_t word : put_) {
    high = mix64(high ^ word);
    low = mix64(low + word);
  }
  return tried_.insert(high, low, free_put_);
}

}  // namespace netsplit::check
