#include "core/search/fuzz/corpus.h"

#include <algorithm>

namespace netsplit::fuzz {
namespace {

// A snapshot's size in bytes. Unlike Session::bytes_held, this estimate is the same in every build,
// so all builds drop the same snapshots.
std::int64_t weight_of(const Snapshot& snapshot) {
  const Session& session = *snapshot.session;
  return 4'096 + 1'024 * std::int64_t{session.node_count()} +
         128 * static_cast<std::int64_t>(session.setup().script.size()) +
         4 * static_cast<std::int64_t>(session.steps());
}

}  // namespace

void Corpus::limit_memory(std::int64_t bytes) {
  constexpr std::int64_t state_bytes = 48;
  weight_max_ = std::min(weight_max_, bytes / 2);
  states_max_ = std::min(states_max_, static_cast<std::uint64_t>(bytes / 2 / state_bytes));
}

bool Corpus::wants(std::uint64_t state, Cost cost) const {
  const State* known = states_.find(state);
  if (known == nullptr) return states_.size() < states_max_;
  return cost.time < known->lowest.time || cost.faults < known->lowest.faults;
}

void Corpus::count_visit(std::uint64_t state) {
  State* known = states_.find(state);
  if (known == nullptr && states_.size() < states_max_) known = &states_.add(state, {});
  if (known != nullptr) ++known->visits;
}

void Corpus::add(std::uint64_t state, Snapshot snapshot) {
  State* known = states_.find(state);
  const Cost cost = snapshot.cost;
  if (known == nullptr || !wants(state, cost)) return;
  Cost& lowest = known->lowest;
  lowest = {std::min(lowest.time, cost.time), std::min(lowest.faults, cost.faults)};
  weight_ += weight_of(snapshot);
  groups_[std::size_t{cost.time} * Cost::fault_levels + cost.faults].push_back(
      {std::move(snapshot), known});
  while (weight_ > weight_max_) halve_largest_group();
}

const Snapshot& Corpus::choose(Rng& rng) {
  std::vector<Entry>* group = nullptr;
  while (group == nullptr) {
    const auto count = static_cast<std::uint32_t>(groups_.size());
    const std::uint32_t first_draw = rng.below(count);
    group = &groups_[std::min(first_draw, rng.below(count))];  // favours early snapshots
    if (rng.below(16) >= group->size()) group = nullptr;       // a tiny group is soon exhausted
  }
  const auto size = static_cast<std::uint32_t>(group->size());
  Entry* best = &(*group)[rng.below(size)];
  for (std::uint32_t rivals = 1u << rng.below(6); rivals > 0; --rivals) {
    Entry& rival = (*group)[rng.below(size)];
    if (rival.uses() < best->uses()) best = &rival;
  }
  ++best->branches;
  return best->snapshot;
}

void Corpus::halve_largest_group() {
  std::vector<Entry>& group =
      *std::max_element(groups_.begin(), groups_.end(),
                        [](const auto& a, const auto& b) { return a.size() < b.size(); });
  std::stable_sort(group.begin(), group.end(),
                   [](const Entry& a, const Entry& b) { return a.uses() < b.uses(); });
  for (const std::size_t kept = group.size() / 2; group.size() > kept; group.pop_back())
    weight_ -= weight_of(group.back().snapshot);
}

}  // namespace netsplit::fuzz
