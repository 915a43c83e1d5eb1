// A configuration is the register's value and three sets of operations. It dominates another one
// with the same value if each of its sets is a superset, because it can then do all that the other
// can. A write satisfies every pending write, which may have taken effect unseen just before it.
#include "core/history/linearizability/register_sweep.h"

#include <algorithm>
#include <array>
#include <bit>
#include <tuple>
#include <utility>

#include "core/base/assert.h"

namespace netsplit::check {
namespace {

constexpr std::size_t swept_values_max = 17;
// The cost grows with the square of the number of configurations, so it has a limit of its own.
constexpr std::uint64_t comparisons_max = 3'000'000'000;

struct Configuration {
  std::uint64_t satisfied = 0;  // pending operations that may return now
  std::uint64_t unused = 0;     // pending updates that may still take effect
  std::uint64_t spare = 0;      // indeterminate updates that may still take effect
  std::int32_t value = 0;
  std::int32_t last_update = -1;  // an index into the sweep's updates

  bool dominates(const Configuration& other) const {
    return ((other.satisfied & ~satisfied) | (other.unused & ~unused) | (other.spare & ~spare)) ==
           0;
  }
};

// Configurations that have used fewer updates are expanded first, since they may dominate the rest.
bool has_used_more(const Configuration& a, const Configuration& b) {
  const auto rank = [](const Configuration& one) {
    return std::tuple(std::popcount(one.spare), std::popcount(one.unused), -one.last_update);
  };
  return rank(a) < rank(b);
}

// Configurations of which none dominates another.
class Frontier {
 public:
  // False if the configuration is dominated.
  bool add(const Configuration& added) {
    std::vector<Configuration>& list = by_value_[static_cast<std::size_t>(added.value)];
    comparisons_ += list.size();
    for (auto at = list.rbegin(); at != list.rend(); ++at) {
      if (at->dominates(added)) return false;
    }
    std::erase_if(list, [&](const Configuration& one) { return added.dominates(one); });
    list.push_back(added);
    return true;
  }
  bool contains(const Configuration& wanted) const {
    const std::vector<Configuration>& list = by_value_[static_cast<std::size_t>(wanted.value)];
    return std::any_of(list.rbegin(), list.rend(), [&](const Configuration& one) {
      return one.last_update == wanted.last_update;
    });
  }
  std::uint64_t comparisons() const { return comparisons_; }
  // Leaves the frontier empty.
  std::vector<Configuration> take() {
    std::vector<Configuration> all;
    for (std::vector<Configuration>& list : by_value_) {
      all.insert(all.end(), list.begin(), list.end());
      list.clear();
    }
    return all;
  }

 private:
  std::array<std::vector<Configuration>, swept_values_max> by_value_;
  std::uint64_t comparisons_ = 0;
};

class RegisterSweep {
 public:
  RegisterSweep(const History& history, const std::vector<std::int32_t>& part,
                SequentialObject& object);
  std::optional<PartRuling> run(const JudgeLimits& limits, std::uint64_t& configurations);

 private:
  struct Pending {
    std::int32_t operation;
    std::uint64_t bit;
    bool is_certain;
  };
  // The updates that took effect, as a tree: each path from the root is an order.
  struct Update {
    std::int32_t before;
    std::int32_t operation;
    std::int32_t response;  // before which it took effect
  };

  const HistoryOperation& record(std::int32_t i) const {
    return history_.operations[static_cast<std::size_t>(part_[static_cast<std::size_t>(i)])];
  }
  const StepOperation& step(std::int32_t i) const {
    return object_.operations()[static_cast<std::size_t>(i)];
  }
  bool invoke(std::int32_t operation);
  void expand(const Configuration& from, std::int32_t response, std::vector<Configuration>& queue);
  std::optional<bool> respond(std::int32_t response, std::uint64_t& configurations);
  std::vector<std::int32_t> order(std::int32_t responses, const std::vector<bool>& left_out) const;

  const History& history_;
  const std::vector<std::int32_t>& part_;
  SequentialObject& object_;
  std::vector<std::int32_t> responses_;  // certain operations, by completion
  std::vector<Pending> pending_;         // by completion; the indeterminate ones last
  std::uint64_t pending_bits_ = 0;
  std::uint64_t pending_writes_ = 0;
  std::uint64_t spare_bits_ = 0;
  std::array<std::uint64_t, swept_values_max>
      fitting_{};  // by value: the pending reads it satisfies
  std::vector<Configuration> current_;
  std::vector<Update> updates_;
  Frontier tried_;
  Frontier passed_;
};

RegisterSweep::RegisterSweep(const History& history, const std::vector<std::int32_t>& part,
                             SequentialObject& object)
    : history_(history), part_(part), object_(object), responses_(responses_of(history, part)) {
  current_.push_back({.value = static_cast<std::int32_t>(object.initial())});
}

// False if no bit is free for the operation.
bool RegisterSweep::invoke(std::int32_t operation) {
  const bool is_certain = record(operation).outcome == Outcome::ok;
  const bool only_looks = object_.only_looks(step(operation));
  if (only_looks && !is_certain) return true;
  std::uint64_t& taken = is_certain ? pending_bits_ : spare_bits_;
  const std::uint64_t bit = ~taken & (taken + 1);
  if (bit == 0) return false;
  taken |= bit;
  const auto later = std::find_if(pending_.begin(), pending_.end(), [&](const Pending& other) {
    return is_certain &&
           (!other.is_certain || record(other.operation).completed > record(operation).completed);
  });
  pending_.insert(later, {operation, bit, is_certain});
  if (is_certain && step(operation).kind == StepKind::write) pending_writes_ |= bit;
  for (std::int64_t value = 0; only_looks && value <= object_.largest_value(); ++value) {
    if (object_.step(value, step(operation)) != does_not_fit)
      fitting_[static_cast<std::size_t>(value)] |= bit;
  }
  for (Configuration& one : current_) {
    one.satisfied |= fitting_[static_cast<std::size_t>(one.value)];
    if (!only_looks) (is_certain ? one.unused : one.spare) |= bit;
  }
  return true;
}

// Queues the configurations that one more update leads to.
void RegisterSweep::expand(const Configuration& from, std::int32_t response,
                           std::vector<Configuration>& queue) {
  std::array<std::uint32_t, 2> made{};  // the values that a cas, or a write, has led to
  for (const Pending& one : pending_) {
    if (((one.is_certain ? from.unused : from.spare) & one.bit) == 0) continue;
    const std::int64_t value = object_.step(from.value, step(one.operation));
    if (value == does_not_fit || (value == from.value && !one.is_certain)) continue;
    // Among equal updates, it is enough to try the one that must return first.
    const bool writes = step(one.operation).kind == StepKind::write;
    std::uint32_t& values = made[writes ? 1 : 0];
    if ((values >> value & 1) != 0) continue;
    values |= 1U << value;
    Configuration next = from;
    next.value = static_cast<std::int32_t>(value);
    (one.is_certain ? next.unused : next.spare) &= ~one.bit;
    next.satisfied |= fitting_[static_cast<std::size_t>(value)];
    if (one.is_certain) next.satisfied |= one.bit;
    if (writes) next.satisfied |= pending_writes_;
    next.last_update = static_cast<std::int32_t>(updates_.size());
    if (!tried_.add(next)) continue;
    updates_.push_back({from.last_update, one.operation, response});
    queue.push_back(next);
    std::push_heap(queue.begin(), queue.end(), has_used_more);
  }
}

// Whether some configuration lets the next operation return; nothing if there are too many. Updates
// take effect only when this operation needs them, since any others can wait.
std::optional<bool> RegisterSweep::respond(std::int32_t response, std::uint64_t& configurations) {
  NETSPLIT_ASSERT(pending_.front().operation == responses_[static_cast<std::size_t>(response)]);
  const std::uint64_t bit = pending_.front().bit;
  const auto pass = [&](Configuration one) {
    one.satisfied &= ~bit;
    one.unused &= ~bit;
    passed_.add(one);
  };
  std::vector<Configuration> queue = current_;
  std::make_heap(queue.begin(), queue.end(), has_used_more);
  for (const Configuration& one : queue) tried_.add(one);
  const std::size_t updates = updates_.size();
  while (!queue.empty()) {
    if (tried_.comparisons() > comparisons_max) return std::nullopt;
    std::pop_heap(queue.begin(), queue.end(), has_used_more);
    const Configuration one = queue.back();
    queue.pop_back();
    if (!tried_.contains(one)) continue;
    if ((one.satisfied & bit) != 0) pass(one);
    if ((one.satisfied & bit) == 0 || (one.unused & bit) != 0) expand(one, response, queue);
  }
  configurations += updates_.size() - updates;
  tried_.take();
  std::vector<Configuration> next = passed_.take();
  const bool fits = !next.empty();
  if (fits) current_ = std::move(next);
  for (Configuration& one : current_) one.unused &= ~bit;
  for (std::uint64_t& reads : fitting_) reads &= ~bit;
  pending_bits_ &= ~bit;
  pending_writes_ &= ~bit;
  pending_.erase(pending_.begin());
  return fits;
}

// Replays the updates of one configuration. A read goes where it first fits, and a write that never
// took effect visibly goes just before the first other write.
std::vector<std::int32_t> RegisterSweep::order(std::int32_t responses,
                                               const std::vector<bool>& left_out) const {
  std::vector<Update> path;
  std::vector<bool> is_placed = left_out;
  for (std::int32_t at = current_.front().last_update; at >= 0; at = path.back().before) {
    path.push_back(updates_[static_cast<std::size_t>(at)]);
    is_placed[static_cast<std::size_t>(path.back().operation)] = true;
  }
  std::vector<std::int32_t> order;
  std::vector<std::int32_t> waiting;
  const auto place_if = [&](const auto& fits) {
    std::erase_if(waiting, [&](std::int32_t i) {
      if (!fits(step(i))) return false;
      order.push_back(part_[static_cast<std::size_t>(i)]);
      return true;
    });
  };
  std::int64_t value = object_.initial();
  const auto reads_value = [&](const StepOperation& one) {
    return object_.only_looks(one) && object_.step(value, one) != does_not_fit;
  };
  std::int32_t invoked = 0;
  for (std::int32_t response = 0; response < responses; ++response) {
    const std::int64_t now = record(responses_[static_cast<std::size_t>(response)]).completed;
    for (; invoked < std::ssize(part_) && record(invoked).invoked <= now; ++invoked) {
      if (record(invoked).outcome == Outcome::ok && !is_placed[static_cast<std::size_t>(invoked)])
        waiting.push_back(invoked);
    }
    place_if(reads_value);
    for (; !path.empty() && path.back().response == response; path.pop_back()) {
      const StepOperation& update = step(path.back().operation);
      if (update.kind == StepKind::write)
        place_if([](const StepOperation& one) { return one.kind == StepKind::write; });
      order.push_back(part_[static_cast<std::size_t>(path.back().operation)]);
      value = object_.step(value, update);
      place_if(reads_value);
    }
  }
  return order;
}

std::optional<PartRuling> RegisterSweep::run(const JudgeLimits& limits,
                                             std::uint64_t& configurations) {
  PartRuling ruling;
  std::vector<bool> left_out(part_.size());
  std::int32_t invoked = 0;
  std::int32_t response = 0;
  for (; response < std::ssize(responses_); ++response) {
    const std::int32_t operation = responses_[static_cast<std::size_t>(response)];
    const auto bytes = static_cast<std::int64_t>(3 * updates_.capacity() * sizeof(Update));
    bool has_room = configurations <= limits.configurations_max && bytes <= limits.bytes_max;
    for (; invoked < std::ssize(part_) && record(invoked).invoked <= record(operation).completed;
         ++invoked)
      has_room = has_room && invoke(invoked);
    const std::optional<bool> fits = has_room ? respond(response, configurations) : std::nullopt;
    if (!fits) {
      if (ruling.misfits.empty()) return std::nullopt;
      ruling.stopped_at = part_[static_cast<std::size_t>(operation)];
      break;
    }
    if (*fits) continue;
    left_out[static_cast<std::size_t>(operation)] = true;
    ruling.misfits.push_back(part_[static_cast<std::size_t>(operation)]);
    if (limits.stop_at_violation) break;
  }
  ruling.order = order(response, left_out);
  ruling.ruling = ruling.misfits.empty() ? Ruling::linearizable : Ruling::not_linearizable;
  return ruling;
}

}  // namespace

bool suits_sweep(const SequentialObject& object) {
  return object.largest_value() >= 0 &&
         static_cast<std::size_t>(object.largest_value()) < swept_values_max;
}

std::optional<PartRuling> sweep_register(const History& history,
                                         const std::vector<std::int32_t>& part,
                                         SequentialObject& object, const JudgeLimits& limits,
                                         std::uint64_t& configurations) {
  return RegisterSweep(history, part, object).run(limits, configurations);
}

}  // namespace netsplit::check
