#include "core/search/fuzz/nemesis.h"

#include <algorithm>

#include "core/run/clock.h"
#include "core/run/faults/fault_entries.h"
#include "core/sim/world_base.h"

namespace netsplit::fuzz {
namespace {

using check::FaultKind;
using check::log_uniform;

// A kind that is listed several times is drawn more often.
constexpr FaultKind weighted_kinds[] = {FaultKind::crash,
                                        FaultKind::crash,
                                        FaultKind::crash,
                                        FaultKind::isolate,
                                        FaultKind::isolate,
                                        FaultKind::partition,
                                        FaultKind::partition,
                                        FaultKind::pause,
                                        FaultKind::pause,
                                        FaultKind::one_way,
                                        FaultKind::cut,
                                        FaultKind::cut,
                                        FaultKind::clock_step,
                                        FaultKind::clock_drift,
                                        FaultKind::loss,
                                        FaultKind::loss,
                                        FaultKind::duplicate,
                                        FaultKind::reorder,
                                        FaultKind::reorder,
                                        FaultKind::lost_disk,
                                        FaultKind::lost_disk,
                                        FaultKind::unsynced_writes,
                                        FaultKind::unsynced_writes,
                                        FaultKind::unsynced_writes};

constexpr std::uint64_t messages_hit_max = 16;

bool hits_messages(FaultKind kind) {
  return kind == FaultKind::loss || kind == FaultKind::duplicate || kind == FaultKind::reorder;
}

bool is_outage(FaultKind kind) {
  return !hits_messages(kind) && kind != FaultKind::clock_step && kind != FaultKind::clock_drift;
}

template <class Item>
const Item& pick(Rng& rng, const std::vector<Item>& items) {
  return items[rng.below(static_cast<std::uint32_t>(items.size()))];
}

}  // namespace

Nemesis::Nemesis(const Arena& arena, std::uint64_t policy, Rng rng)
    : arena_(arena), policy_(policy), rng_(rng) {
  std::vector<FaultKind> allowed;
  for (const FaultKind kind : weighted_kinds) {
    if (allows(kind)) allowed.push_back(kind);
  }
  if (allowed.empty()) return;
  Rng draw(policy, 6, 0);
  for (std::uint32_t count = 1 + draw.below(5); count > 0; --count)
    kinds_.push_back(pick(draw, allowed));
  rule_density_ = 1 + draw.below(6);
  if (draw.below(2) == 0) strike_one_in_ = 4u << draw.below(5);
  faults_left_ = 1 << draw.below(6);
  if (allows(FaultKind::crash) && draw.below(5) == 0) rapid_restarts_left_ = 4 << draw.below(5);
  if (draw.below(4) == 0) depositions_left_ = 2 << draw.below(4);
  outages_max_ = 1 + draw.below(4);
  replaces_outages_ = draw.below(2) == 0;
}

Nemesis::Rule Nemesis::draw_rule(Rng& rng, bool sent_messages) const {
  const check::FaultPlan& plan = *arena_.plan;
  Rule rule;
  rule.kind = pick(rng, kinds_);
  rule.recovers = rng.below(8) == 0;
  rule.active = rule.recovers || sent_messages || !hits_messages(rule.kind);
  rule.hits_other_node = rng.below(5) == 0;
  rule.one_in = 1u << rng.below(3);
  rule.patience = 1u << rng.below(5);
  rule.waits_for_work = rng.below(4) != 0;
  if (rng.below(3) == 0)
    rule.delay_us = log_uniform(rng, arena_.latency_us / 8 + 1, 4 * arena_.latency_us);
  if (rule.kind == FaultKind::crash && rng.below(3) == 0) {
    rule.duration_us = arena_.latency_us / 32;  // the node loses its memory, but hardly a message
    rule.one_in = 1;
  } else if (rng.below(4) == 0) {
    rule.duration_us = 2 * plan.storm_us;  // until another rule ends it
  } else {
    rule.duration_us =
        log_uniform(rng, std::min(arena_.latency_us, plan.longest_us), plan.longest_us);
  }
  return rule;
}

Nemesis::Rule Nemesis::rule_for(const Trigger& trigger) const {
  Rng draw(policy_ ^ trigger.trigger_class, 7, 0);
  Rule rule = draw_rule(draw, trigger.messages_sent > 0);
  const std::uint32_t weight = trigger.changed_mode ? 4 : trigger.wrote_disk ? 2 : 1;
  rule.active = rule.active && draw.below(32) < weight * rule_density_;
  if (rapid_restarts_left_ > 0 && trigger.wrote_disk && !trigger.changed_mode &&
      draw.below(3) != 0) {
    return {.active = true,
            .kind = FaultKind::crash,
            .waits_for_work = true,
            .patience = 64,
            .duration_us = arena_.latency_us / 32,
            .budget = &Nemesis::rapid_restarts_left_};
  }
  if (depositions_left_ > 0 && trigger.changed_mode && draw.below(3) == 0) {
    constexpr FaultKind kinds[] = {FaultKind::crash, FaultKind::isolate, FaultKind::partition};
    rule.kind = kinds[draw.below(3)];
    rule.active = allows(rule.kind);
    rule.recovers = rule.hits_other_node = false;
    rule.patience = 64;
    rule.budget = &Nemesis::depositions_left_;
  }
  return rule;
}

void Nemesis::react(Session& session, const Trigger& trigger) {
  if (faults_left_ == 0 && rapid_restarts_left_ == 0 && depositions_left_ == 0) return;
  Rule* known = rules_.find(trigger.trigger_class);
  Rule& rule = known != nullptr ? *known : rules_.add(trigger.trigger_class, rule_for(trigger));
  ++rule.triggers;
  if (rule.active && rng_.below(rule.one_in) == 0 && rng_.below(rule.triggers) < rule.patience) {
    apply(session, rule, trigger.node, trigger.messages_sent);
  } else if (strike_one_in_ != 0 && rng_.below(strike_one_in_ * (trigger.is_novel ? 1 : 8)) == 0) {
    strike(session, trigger.node, trigger.messages_sent);
  }
}

void Nemesis::begin_burst(Session& session, NodeId node) {
  if (kinds_.empty()) return;
  rule_density_ = 0;
  faults_left_ = static_cast<std::int32_t>(1 + rng_.below(4));
  strike_one_in_ = 2u << rng_.below(4);
  outages_max_ += 2;
  if (rng_.below(2) == 0) strike(session, node, 1 + rng_.below(8));
}

void Nemesis::strike(Session& session, NodeId node, std::uint64_t messages_sent) {
  const Rule rule = draw_rule(rng_, messages_sent > 0);
  if (rule.active)
    apply(session, rule, rng_.below(3) == 0 ? other_node(session) : node, messages_sent);
}

void Nemesis::skew_clocks(Session& session) {
  if (!allows(FaultKind::clock_drift)) return;
  Rule rule;
  rule.kind = FaultKind::clock_drift;
  const std::int32_t budget = faults_left_;
  for (std::int32_t left = std::min(session.node_count(), 8); left > 0; --left) {
    faults_left_ = 1;
    apply(session, rule, any_node(session), 0);
  }
  faults_left_ = budget;
}

void Nemesis::apply(Session& session, const Rule& rule, NodeId node, std::uint64_t messages_sent) {
  const Time now_us = session.now_us();
  if (this->*rule.budget == 0 || now_us >= arena_.plan->storm_us) return;
  const Setup& current = session.setup();
  const std::int64_t applied = session.script_applied();
  const std::int64_t outages =
      std::count_if(current.script.begin() + applied, current.script.end(),
                    [&](const Input& input) { return is_pending_recovery(input); });
  const bool at_limit =
      is_outage(rule.kind) && rule.duration_us >= arena_.latency_us && outages >= outages_max_;
  if (rule.recovers ? outages == 0 : at_limit && !replaces_outages_) return;

  std::vector<Input> added;
  if (!rule.recovers) {
    added = hits_messages(rule.kind)
                ? message_faults(session, rule, messages_sent)
                : node_fault(session, rule, rule.hits_other_node ? other_node(session) : node);
    if (added.empty()) return;
  }
  Setup changed = current;
  for (std::int64_t left = rule.recovers ? outages : at_limit ? 1 : 0; left > 0; --left) {
    const auto recovery = std::find_if(changed.script.begin() + applied, changed.script.end(),
                                       [&](const Input& one) { return is_pending_recovery(one); });
    added.insert(added.begin(), std::move(*recovery));
    added.front().at_us = now_us;
    changed.script.erase(recovery);
  }
  for (Input& input : added) check::insert_by_time(changed.script, std::move(input));
  if (arena_.model != nullptr && arena_.model->exceeded_by(changed)) return;
  session.set_script(std::move(changed.script), applied);
  --(this->*rule.budget);
}

// The fault and the entry that ends it.
std::vector<Input> Nemesis::node_fault(const Session& session, const Rule& rule, NodeId node) {
  const check::FaultPlan& plan = *arena_.plan;
  const Time idle_us = rule.waits_for_work ? session.current_world().node(node).busy_until_us : 0;
  const Time from_us =
      std::max(idle_us, session.now_us() + rng_.between(rule.delay_us / 2, rule.delay_us));
  if (from_us >= plan.storm_us - 1 || session.node_condition(node) != Condition::up) return {};
  const Time to_us = std::min(from_us + draw_duration(rule), plan.storm_us - 1);
  const std::int64_t sign = rng_.below(2) == 0 ? 1 : -1;
  if (cuts_links(rule.kind)) {
    if (session.node_count() < 2) return {};
    Input cut = network_fault(rule.kind, session, node);
    cut.at_us = from_us;
    return {cut, check::heal_entry(cut, to_us)};
  }
  check::NodeFault fault{rule.kind, {node}, from_us, to_us, 0, plan.permanent_crashes};
  if (rule.kind == FaultKind::unsynced_writes) {
    fault.amount = std::min(log_uniform(rng_, 1, 4 * arena_.latency_us), plan.storm_us - 1 - to_us);
  } else if (rule.kind == FaultKind::clock_step) {
    const Time largest_us =
        std::min(plan.jump_us, bounds(rule.kind).max_duration_us.value_or(plan.jump_us));
    if (largest_us == 0) return {};
    // Twice the limit is drawn, so that a step often has exactly the largest size.
    const Time size_us = log_uniform(rng_, std::min(plan.shortest_us, largest_us), 2 * largest_us);
    fault.amount = sign * std::min(size_us, largest_us);
  } else if (rule.kind == FaultKind::clock_drift) {
    // A drift needs time to add up, so it lasts as long as the model allows.
    const Time longest_us = bounds(rule.kind).max_duration_us.value_or(plan.storm_us);
    fault.to_us = std::min(from_us + longest_us, plan.storm_us);
    const std::int64_t ppm_max =
        std::min(drift_max_ppm, bounds(rule.kind).max_ppm.value_or(drift_max_ppm));
    fault.amount = sign * (rng_.below(2) == 0 ? ppm_max : rng_.between(0, ppm_max));
  }
  return check::entries_of(fault, arena_.scenario->nodes);
}

// Splits the nodes of one role, while all other nodes can still reach both sides. Clients can then
// talk to a leader that has lost its followers. The result has an empty group if the node has no
// peer.
Input Nemesis::cut_among_peers(const Session& session, NodeId node, bool alone) {
  Input cut = on_nodes(Action::cut, 0, {});
  cut.groups.emplace_back();
  for (const NodeId peer : session.current_world().topology().nodes_of(session.node_role(node)))
    cut.groups[peer == node || (!alone && rng_.below(3) == 0) ? 0 : 1].push_back(peer);
  return cut;
}

Input Nemesis::network_fault(FaultKind kind, const Session& session, NodeId node) {
  // A fault model counts a cut as one link, so this needs a model that does not limit cuts.
  const bool may_cut_many =
      allows(FaultKind::cut) && bounds(FaultKind::cut) == check::FaultBounds{};
  if (may_cut_many && (kind == FaultKind::isolate || kind == FaultKind::partition) &&
      rng_.below(3) != 0) {
    Input cut = cut_among_peers(session, node, kind == FaultKind::isolate);
    if (!cut.groups[1].empty()) return cut;
  }
  NodeId other = node;
  while (other == node) other = any_node(session);
  Input cut;
  cut.groups = {{node}};
  if (kind == FaultKind::isolate) {
    cut.action = Action::isolate;
    cut.one_way = rng_.below(4) == 0;
  } else if (kind == FaultKind::cut) {
    cut.action = Action::cut;
    cut.one_way = rng_.below(3) == 0;
    cut.groups.push_back({other});
    if (rng_.below(3) == 0) std::swap(cut.groups[0], cut.groups[1]);
  } else {
    cut.action = Action::partition;
    cut.one_way = kind == FaultKind::one_way;
    cut.groups[0].clear();
    const std::uint32_t one_in = 2 + rng_.below(2);
    for (NodeId id{0}; id.value < session.node_count(); ++id.value) {
      if (id == node || (id != other && rng_.below(one_in) == 0)) cut.groups[0].push_back(id);
    }
  }
  return cut;
}

// Faults for the newest messages in flight. The entries name a message by its sender, receiver and
// type, because its number changes when the run is shrunk.
std::vector<Input> Nemesis::message_faults(const Session& session, const Rule& rule,
                                           std::uint64_t messages_sent) {
  // Hitting chosen messages would not respect a limit on the rate.
  if (bounds(rule.kind).max_ppm) return {};
  const std::vector<MessageView> messages = session.messages();
  const auto count = static_cast<std::size_t>(
      std::min({messages_sent, messages_hit_max, std::uint64_t{messages.size()}}));
  const bool hits_all = rng_.below(3) == 0 || count == 1;
  std::vector<Input> faults;
  for (auto at = messages.end() - static_cast<std::ptrdiff_t>(count); at != messages.end(); ++at) {
    const bool has_older_twin = std::any_of(messages.begin(), at, [&](const MessageView& older) {
      return older.from == at->from && older.to == at->to && older.kind == at->kind &&
             !older.doomed;
    });
    if (at->doomed || at->from == at->to || at->status != MessageStatus::in_flight ||
        at->due_us <= session.now_us() || !(hits_all || rng_.below(2) == 0))
      continue;
    Input fault = on_message(Action::drop, session.now_us(), at->id);
    if (!has_older_twin)
      fault.message = {0, at->from, at->to, session.protocol().messages[at->kind].name};
    fault.in_order = rule.kind != FaultKind::loss && session.link_spec(at->from, at->to).fifo;
    if (rule.kind != FaultKind::reorder) {
      if (rule.kind == FaultKind::duplicate) fault.action = Action::duplicate;
      faults.push_back(fault);
    }
    // A duplicate does most harm when it arrives late.
    if (rule.kind == FaultKind::loss || !allows(FaultKind::reorder)) continue;
    fault.action = Action::delay;
    fault.duration_us =
        std::min({draw_duration(rule), arena_.plan->storm_us - at->due_us,
                  check::longest_delay_us(bounds(FaultKind::reorder), at->due_us - at->sent_us)});
    if (fault.duration_us > 0) faults.push_back(fault);
  }
  return faults;
}

bool Nemesis::allows(FaultKind kind) const {
  return (arena_.plan->kinds & check::set_of(kind)) != 0;
}

const check::FaultBounds& Nemesis::bounds(FaultKind kind) const {
  static const check::FaultBounds unlimited;
  return arena_.model != nullptr ? arena_.model->model().bounds(kind) : unlimited;
}

Time Nemesis::draw_duration(const Rule& rule) {
  const Time duration_us = rng_.between(rule.duration_us / 2 + 1, rule.duration_us * 3 / 2 + 1);
  return std::min(duration_us, bounds(rule.kind).max_duration_us.value_or(duration_us));
}

// The entries at storm_us end every outage and must stay, as must the scenario's own entries.
bool Nemesis::is_pending_recovery(const Input& input) const {
  const bool recovers = input.action == Action::restart || input.action == Action::resume ||
                        input.action == Action::heal;
  const std::vector<Input>& own = arena_.scenario->script;
  return recovers && input.at_us < arena_.plan->storm_us &&
         std::find(own.begin(), own.end(), input) == own.end();
}

// Usually the receiver of a message in flight, since a fault there has an effect soon.
NodeId Nemesis::other_node(const Session& session) {
  NodeId chosen = any_node(session);
  std::uint32_t candidates = 1;
  session.current_world().each_message([&](const WorldBase::MessageRecord& message, const void*) {
    if (rng_.below(++candidates) == 0) chosen = message.to;
  });
  return chosen;
}

NodeId Nemesis::any_node(const Session& session) {
  return NodeId{
      static_cast<std::int32_t>(rng_.below(static_cast<std::uint32_t>(session.node_count())))};
}

}  // namespace netsplit::fuzz
