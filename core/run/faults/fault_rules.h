// What a fault model allows in one scenario. Every search asks this class, so a key or a bound of
// the model means the same to all of them. docs/formats.md describes the keys.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "core/run/counters.h"
#include "core/run/fault_model.h"
#include "core/run/property.h"
#include "core/run/setup.h"

namespace netsplit::check {

// A set of kinds of fault, with one bit for each.
using FaultSet = std::uint32_t;
// The default, which leaves out the disk faults.
inline constexpr FaultSet all_faults = (FaultSet{1} << default_fault_kinds) - 1;
inline constexpr FaultSet disk_faults = (FaultSet{1} << fault_kinds) - 1 - all_faults;
constexpr FaultSet set_of(FaultKind kind) {
  return FaultSet{1} << static_cast<std::uint32_t>(kind);
}
template <class... Kinds>
constexpr FaultSet set_of(FaultKind first, Kinds... more) {
  return (set_of(first) | ... | set_of(more));
}

FaultSet kinds_allowed_by(const FaultModel& model);
// The model of a scenario that has none: any number of faults of every kind, except disk faults.
FaultModel default_fault_model();
// The kind of a crash, a pause, a clock step or a fault of a single message; otherwise nothing.
std::optional<FaultKind> counted_kind(Action action);
// How many faults of such a kind the schedule has.
std::uint32_t count_in_schedule(const std::vector<Input>& schedule, FaultKind kind);

// The longest delay that may be added to a message with this latency; 0 if none may. The
// `max_duration` of `reorder` bounds a message's whole latency, not only the added delay.
Time longest_delay_us(const FaultBounds& reorder, Time latency_us);

// The faults of one kind that a search may add to the scenario's schedule.
struct FaultAllowance {
  std::optional<std::uint32_t> count;  // absent if unlimited
  std::optional<std::uint32_t> at_once;
  Time longest_us = never_us;  // for `reorder`, the whole latency; see longest_delay_us()
  std::optional<std::int64_t> max_ppm;
  std::set<NodeId> spared;  // the nodes that the fault cannot strike
};

// A rule of the fault model that a run breaks. docs/faults.md lists the rules.
struct ModelBreach {
  enum class Rule : std::uint8_t {
    kind,        // the model does not allow this kind of fault
    node,        // `nodes`
    count,       // `max_count`
    at_once,     // `max_at_once`
    duration,    // `max_duration`
    rate,        // `max_ppm`
    permanence,  // a crashed node restarts although crashes are permanent
    end,         // the fault has not ended when liveness is judged
    order,       // a message overtakes another one on a FIFO link
  };
  FaultKind kind{};
  Rule rule{};
  friend bool operator==(const ModelBreach&, const ModelBreach&) = default;
};

class FaultRules {
 public:
  // `own` is the scenario's setup, whose schedule and network always belong to the model.
  FaultRules(FaultModel model, const Setup& own);

  const FaultModel& model() const { return model_; }
  FaultAllowance allowance(FaultKind kind) const;
  bool may_strike(FaultKind kind, NodeId node) const;
  bool crashes_are_permanent() const { return model_.bounds(FaultKind::crash).permanent; }
  // Whether the scenario's own links lose or duplicate messages at random.
  bool happens_by_chance(FaultKind kind) const { return (by_chance_ & set_of(kind)) != 0; }

  // The first rule that `run` breaks as evidence about a property of this kind. This is the only
  // test of a run against the model. It reads the schedule and the model, and trusts no generator.
  // Requires: `run` has the nodes and the links of the scenario's own setup.
  // `counters` are those at the end of the run.
  std::optional<ModelBreach> breach_in(const Setup& run, PropertyKind judged,
                                       const Counters& counters = {}) const;
  // The same for a run that may yet continue, so that its faults need not have ended.
  std::optional<FaultKind> exceeded_by(const Setup& run, const Counters& counters = {}) const;
  // The kinds of fault that `run` adds to the scenario. Requires: the run is inside the model.
  FaultSet injected_in(const Setup& run) const;
  // A shrinker that may also change the scenario's nodes and own faults must stay inside this
  // model. It lets no outages last longer or overlap more than both this model and `run` do.
  FaultModel model_for_shrinking(const Setup& run) const;
  // Whether a `delay` entry only selects one of the latencies that the scenario's links have. The
  // timed check writes such entries for links that it has fixed at their minimum latency.
  bool is_normal_latency(const Setup& run, const Input& entry) const;

 private:
  class Walk;  // see fault_walk.cpp

  FaultModel model_;
  std::array<std::vector<bool>, fault_kinds> nodes_;
  std::vector<Input> own_faults_;
  std::vector<LinkSpec> own_links_;  // the network's settings, then those of each exception
  Time own_end_us_ = 0;
  FaultSet by_chance_ = 0;
};

}  // namespace netsplit::check
