#include "core/sim/chaos_generator.h"

#include <algorithm>
#include <utility>

#include "core/run/clock.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/faults/fault_rules.h"
#include "core/run/faults/latency_bound.h"

namespace netsplit {
namespace {

using check::FaultKind;

constexpr std::uint32_t chaos_rng_stream = 12;
constexpr std::int64_t chaos_drift_ppm = 100'000;

struct KindWeight {
  FaultKind kind;
  std::uint32_t weight;
};
// The faults that are easiest to see are the most frequent. Unsynced writes cannot be seen at all.
constexpr std::array<KindWeight, 11> kind_weights{{{FaultKind::crash, 8},
                                                   {FaultKind::partition, 6},
                                                   {FaultKind::pause, 6},
                                                   {FaultKind::isolate, 3},
                                                   {FaultKind::cut, 3},
                                                   {FaultKind::lost_disk, 3},
                                                   {FaultKind::one_way, 2},
                                                   {FaultKind::clock_step, 1},
                                                   {FaultKind::loss, 1},
                                                   {FaultKind::duplicate, 1},
                                                   {FaultKind::reorder, 1}}};

// A lost disk is also a crash, and must stay within the bounds of both.
FaultKind outage_kind(FaultKind kind) {
  return kind == FaultKind::lost_disk ? FaultKind::crash : kind;
}

std::int64_t nodes_in_condition(const Session& session, Condition condition) {
  std::int64_t count = 0;
  for (NodeId node{0}; node.value < session.node_count(); ++node.value)
    count += session.node_condition(node) == condition ? 1 : 0;
  return count;
}

NodeId take_random_node(std::vector<NodeId>& nodes, Rng& rng) {
  std::swap(nodes[rng.below(static_cast<std::uint32_t>(nodes.size()))], nodes.back());
  const NodeId taken = nodes.back();
  nodes.pop_back();
  return taken;
}

// The longest latency among the messages that a fault could strike now.
Time slowest_message_us(const Session& session) {
  Time latency_us = check::latency_bound(session.setup());
  for (const MessageView& message : session.messages()) {
    if (message.status == MessageStatus::in_flight)
      latency_us = std::max(latency_us, message.due_us - message.sent_us);
  }
  return latency_us;
}

}  // namespace

void ChaosGenerator::note_scheduled(const Input& input, const Setup& setup) {
  if (check::cuts_links(input.action)) has_scheduled_cuts_ = true;
  if (input.action == Action::heal && input.groups.empty()) has_scheduled_cuts_ = false;
  if (input.action != Action::chaos) return;
  if (spec_ == nullptr) rng_ = Rng(setup.seed, chaos_rng_stream, 0);
  if (input.generated != nullptr) spec_ = input.generated;
  if (spec_ == nullptr) {
    GeneratorSpec all_faults;
    all_faults.faults = check::default_fault_model();
    spec_ = share_spec(std::move(all_faults));
  }
  rate_ = rate_of(input);
  if (end_) end_->at_us = std::min(end_->at_us, input.at_us);
  begin_us_ = rate_.is_on() ? input.at_us + rate_.interval_us() / 10 : never_us;
}

Time ChaosGenerator::next_due_us(Time end_us) const {
  if (end_) return std::min(end_->at_us, end_us);
  return begin_us_ < end_us ? begin_us_ : never_us;
}

Input ChaosGenerator::take_next(const Session& session, Time now_us) {
  if (end_) {
    Input end = *std::exchange(end_, std::nullopt);
    end.at_us = now_us;
    // Healing every link is exact as long as the schedule has cut none.
    if (end.action == Action::heal && !has_scheduled_cuts_) end.groups.clear();
    return end;
  }
  const Time interval_us = rate_.interval_us();
  begin_us_ = now_us + rng_.between(interval_us * 4 / 5, interval_us * 6 / 5);
  for (const FaultKind kind : draw_kind_order()) {
    std::optional<Outage> outage =
        may_inject(kind, session) ? draw_fault(kind, session) : std::nullopt;
    if (!outage) continue;
    ++injected_[static_cast<std::size_t>(kind)];
    if (outage_kind(kind) != kind) ++injected_[static_cast<std::size_t>(outage_kind(kind))];
    const Time length_us = rng_.between(interval_us * 2 / 5, interval_us * 3 / 5);
    const check::FaultBounds& bounds = spec_->faults.bounds(outage_kind(kind));
    end_ = std::move(outage->end);
    if (end_)
      end_->at_us = now_us + std::min(length_us, bounds.max_duration_us.value_or(length_us));
    outage->begin.at_us = now_us;
    return std::move(outage->begin);
  }
  Input nothing = switch_input(Action::chaos, rate_);
  nothing.at_us = now_us;
  return nothing;
}

// A weighted random order of all kinds.
std::vector<FaultKind> ChaosGenerator::draw_kind_order() {
  std::vector<FaultKind> tickets;
  for (const KindWeight& entry : kind_weights)
    tickets.insert(tickets.end(), entry.weight, entry.kind);
  std::vector<FaultKind> order;
  while (!tickets.empty()) {
    order.push_back(tickets[rng_.below(static_cast<std::uint32_t>(tickets.size()))]);
    std::erase(tickets, order.back());
  }
  order.push_back(FaultKind::clock_drift);  // comes last, because its clock error outlasts it
  return order;
}

bool ChaosGenerator::may_inject(FaultKind kind, const Session& session) const {
  // The rules get no schedule, because an entry that is added later must not change earlier faults.
  const check::FaultRules rules(spec_->faults, Setup{});
  for (const FaultKind counted : {kind, outage_kind(kind)}) {
    const std::optional<std::uint32_t> count_max = rules.allowance(counted).count;
    if (count_max && injected_[static_cast<std::size_t>(counted)] >= *count_max) return false;
  }
  // Faults from the schedule count towards the limit on simultaneous faults.
  const std::optional<std::uint32_t> at_once = rules.allowance(outage_kind(kind)).at_once;
  if (!at_once) return true;
  if (outage_kind(kind) == FaultKind::crash)
    return nodes_in_condition(session, Condition::down) < *at_once;
  if (kind == FaultKind::pause) return nodes_in_condition(session, Condition::paused) < *at_once;
  return !has_scheduled_cuts_;
}

std::optional<ChaosGenerator::Outage> ChaosGenerator::draw_fault(FaultKind kind,
                                                                 const Session& session) {
  switch (kind) {
    case FaultKind::partition:
    case FaultKind::one_way:
    case FaultKind::isolate:
    case FaultKind::cut:
      return draw_network_fault(kind, session);
    case FaultKind::loss:
    case FaultKind::duplicate:
      return draw_message_fault(kind);
    case FaultKind::reorder: {
      const Time longest_us =
          check::longest_delay_us(spec_->faults.bounds(kind), slowest_message_us(session));
      std::optional<Outage> delay = longest_us > 0 ? draw_message_fault(kind) : std::nullopt;
      if (delay) delay->begin.duration_us = std::min(rate_.interval_us() / 2, longest_us);
      return delay;
    }
    default:
      return draw_node_fault(kind, session);
  }
}

std::optional<ChaosGenerator::Outage> ChaosGenerator::draw_node_fault(FaultKind kind,
                                                                      const Session& session) {
  const std::vector<NodeGroup>& groups = session.setup().nodes;
  const check::FaultBounds& bounds = spec_->faults.bounds(kind);
  const std::vector<bool> within = check::nodes_within(bounds, groups);
  const std::vector<bool> may_fail =
      check::nodes_within(spec_->faults.bounds(outage_kind(kind)), groups);
  std::vector<NodeId> candidates;
  for (std::size_t i = 0; i < within.size(); ++i) {
    const NodeId node{static_cast<std::int32_t>(i)};
    if (within[i] && may_fail[i] && session.node_condition(node) == Condition::up)
      candidates.push_back(node);
  }
  if (candidates.empty()) return std::nullopt;
  const NodeId node = take_random_node(candidates, rng_);
  const auto outage = [&](std::int64_t amount) {
    std::vector<Input> entries =
        check::entries_of({kind, {node}, 0, 0, amount, bounds.permanent}, groups);
    Outage made{std::move(entries.front()), std::nullopt};
    if (entries.size() > 1) made.end = std::move(entries.back());
    return made;
  };
  if (kind != FaultKind::clock_drift && kind != FaultKind::clock_step) return outage(0);
  const std::int64_t sign = rng_.below(2) == 0 ? 1 : -1;
  if (kind == FaultKind::clock_drift)
    return outage(sign * std::min(chaos_drift_ppm, bounds.max_ppm.value_or(drift_max_ppm)));
  // The step back is a second step, for which the model must also have room.
  std::int64_t& steps = injected_[static_cast<std::size_t>(kind)];
  if (bounds.max_count && steps + 2 > *bounds.max_count) return std::nullopt;
  ++steps;
  const Time size_us = rate_.interval_us() / 5;
  Outage step = outage(sign * std::min(size_us, bounds.max_duration_us.value_or(size_us)));
  step.end = outage(-step.begin.duration_us).begin;
  return step;
}

std::optional<ChaosGenerator::Outage> ChaosGenerator::draw_network_fault(FaultKind kind,
                                                                         const Session& session) {
  std::vector<NodeId> others;
  for (NodeId node{0}; node.value < session.node_count(); ++node.value) {
    if (session.node_condition(node) != Condition::absent) others.push_back(node);
  }
  if (others.size() < 2) return std::nullopt;
  const bool splits = kind == FaultKind::partition || kind == FaultKind::one_way;
  const auto half = static_cast<std::uint32_t>(others.size() / 2);
  std::vector<NodeId> inside(splits ? 1 + rng_.below(half) : 1);
  for (NodeId& node : inside) node = take_random_node(others, rng_);
  std::sort(inside.begin(), inside.end());
  std::sort(others.begin(), others.end());
  Input begin = on_nodes(splits ? Action::partition : Action::isolate, 0, inside);
  begin.one_way = kind == FaultKind::one_way;
  if (kind == FaultKind::cut) {
    std::erase_if(others, [&](NodeId other) { return !session.linked(inside[0], other); });
    if (others.empty()) return std::nullopt;
    others = {take_random_node(others, rng_)};
    begin = on_link(Action::cut, 0, inside[0], others[0]);
  }
  Input end = on_nodes(Action::heal, 0, inside);
  end.groups.push_back(std::move(others));
  return Outage{std::move(begin), std::move(end)};
}

// Strikes the oldest message in flight, or else the next message that is sent.
std::optional<ChaosGenerator::Outage> ChaosGenerator::draw_message_fault(FaultKind kind) {
  Outage outage;
  outage.begin.action = kind == FaultKind::loss        ? Action::drop
                        : kind == FaultKind::duplicate ? Action::duplicate
                                                       : Action::delay;
  outage.begin.in_order = kind != FaultKind::loss;
  return outage;
}

}  // namespace netsplit
