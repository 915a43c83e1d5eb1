#include "core/search/fuzz/proof_audit.h"

#include <algorithm>
#include <bit>
#include <map>
#include <memory>
#include <utility>

#include "core/base/rng.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/faulty_property.h"
#include "core/search/fuzz/single_faults.h"
#include "core/sim/activity/repetition.h"

namespace netsplit::fuzz {
namespace {

using check::FaultKind;

constexpr std::uint64_t audit_round_runs = 12;
constexpr std::uint64_t audit_steps_min = 1'000;
constexpr std::uint64_t audit_runs_max = 600;
constexpr std::uint64_t audited_steps_max = 1'000;  // of one run
constexpr std::int64_t audited_fault_steps = 200;

// The check counts each loss and duplicate as a fault, so the links must add none at random.
Setup without_random_faults(Setup setup) {
  const auto calm = [](LinkSpec& link) {
    if (link.loss_ppm < 1'000'000) link.loss_ppm = 0;
    link.duplicate_ppm = 0;
  };
  calm(setup.network.link);
  for (LinkException& exception : setup.links) calm(exception.link);
  for (Input& entry : setup.script) calm(entry.link);
  return setup;
}

// Adds faults to a run as it goes, so that each strikes one message or node as the check would.
class BoundedInjector {
 public:
  // The faults are spread over about `steps` steps.
  BoundedInjector(const AuditedCheck& check, const check::Activity& activity, std::uint32_t faults,
                  std::uint64_t steps, Rng rng)
      : check_(check),
        activity_(activity),
        rng_(rng),
        left_(faults),
        spread_(steps / std::max(faults, 1U)) {
    next_step_ = draw_gap();
  }

  // Call this after every step.
  void react(Session& run) {
    if (left_ == 0 || run.next_due_us() == run.now_us()) return;  // entries follow a whole instant
    const std::vector<SingleFault> messages = losses_of_new_messages(run, latest_);
    if (run.steps() < next_step_) return;
    std::vector<SingleFault> candidates;
    for (const SingleFault& message : messages) add_faults_of_message(message, candidates);
    for (NodeId node{0}; node.value < run.node_count(); ++node.value)
      add_faults_of_node(run, node, candidates);
    if (candidates.empty()) return;
    const SingleFault& fault =
        candidates[rng_.below(static_cast<std::uint32_t>(candidates.size()))];
    Setup faulty = run.setup();
    for (Input& entry : entries_of(fault, faulty, check_.rules))
      check::insert_by_time(faulty.script, std::move(entry));
    if (check_.rules.exceeded_by(faulty)) return;
    run.set_script(std::move(faulty.script), run.script_applied());
    --left_;
    next_step_ = run.steps() + draw_gap();
  }

 private:
  std::uint64_t draw_gap() { return rng_.below(static_cast<std::uint32_t>(spread_ + 1)); }
  bool allows(FaultKind kind) const { return (check_.kinds & set_of(kind)) != 0; }

  // Half of the faults are long enough to outlast most timeouts. For the others, each power of two
  // is about as likely as any other, from a millisecond on.
  Time draw_length_us(Time allowed_us) {
    const Time longest_us = std::min(
        {allowed_us, check::fault_length_max_us, activity_.affordable_us(audited_fault_steps)});
    const auto doublings = std::bit_width(static_cast<std::uint64_t>(longest_us / milliseconds(1)));
    const std::uint32_t halvings =
        rng_.below(2) == 0 ? 0 : rng_.below(static_cast<std::uint32_t>(doublings) + 1);
    const Time scale_us = longest_us >> halvings;
    return scale_us - scale_us * rng_.below(128) / 256;
  }

  void add_faults_of_message(SingleFault fault, std::vector<SingleFault>& faults) {
    for (const FaultKind kind : {FaultKind::loss, FaultKind::duplicate, FaultKind::reorder}) {
      if (!allows(kind)) continue;
      fault.kind = kind;
      if (kind == FaultKind::reorder) {
        fault.length_us = draw_length_us(check::longest_delay_us(check_.rules.model().bounds(kind),
                                                                 fault.begin_us - fault.at_us));
      }
      if (kind != FaultKind::reorder || fault.length_us > 0) faults.push_back(fault);
    }
  }

  // The end of an injected outage could otherwise end an outage of the scenario's own.
  void add_faults_of_node(const Session& run, NodeId node, std::vector<SingleFault>& faults) {
    const auto strikes_node = [&](const Input& entry) {
      return entry.action != Action::request && !entry.groups.empty() &&
             std::count(entry.groups[0].begin(), entry.groups[0].end(), node) != 0;
    };
    const std::vector<Input>& own = check_.setup.script;
    if (run.node_condition(node) != Condition::up ||
        std::any_of(own.begin(), own.end(), strikes_node))
      return;
    for (const FaultKind kind : {FaultKind::crash, FaultKind::pause}) {
      if (!allows(kind) || !check_.rules.may_strike(kind, node)) continue;
      SingleFault& fault = faults.emplace_back(SingleFault{kind, node});
      fault.at_us = fault.begin_us = run.now_us();
      fault.length_us = draw_length_us(check_.rules.allowance(kind).longest_us);
    }
  }

  const AuditedCheck& check_;
  const check::Activity& activity_;
  Rng rng_;
  std::uint32_t left_;
  std::uint64_t spread_;
  std::uint64_t next_step_ = 0;
  MessageId latest_ = 0;
};

// Follows one run, and looks its data up among the check's.
class AuditedRun {
 public:
  AuditedRun(const AuditedCheck& check, Session& run)
      : check_(check), run_(run), nodes_(static_cast<std::size_t>(run.node_count())) {}

  Audit follow(BoundedInjector injector, const SearchControl& control) {
    check::Repetition repetition;
    bool repeats_forever = false;
    std::optional<std::size_t> missed;
    while (!missed && !repeats_forever && run_.steps() < audited_steps_max &&
           run_.step_unrecorded()) {
      if (control.should_stop_at(run_.steps())) return {0, run_.steps(), false, {}};
      if (handler_error(run_.properties()) != nullptr || exceeds_repeats())
        return {1, run_.steps(), true, {}};
      // The check evaluates no property before all nodes have started.
      if (run_.next_due_us() > 0) missed = first_missed(PropertyKind::always);
      injector.react(run_);
      repeats_forever = repetition.observe(run_) && repetition.repeats_forever(run_);
    }
    const bool is_final =
        repeats_forever ? check_.has_judged_loops : run_.ending() == Ending::quiet;
    if (!missed && is_final) missed = first_missed(PropertyKind::finally);
    return {1, run_.steps(), true, missed};
  }

 private:
  bool exceeds_repeats() {
    const WorldBase& world = run_.current_world();
    if (!check_.repeats || world.last_handled().kind != Happening::Kind::timer) return false;
    const std::vector<NodeId>& nodes = world.changes().nodes;
    return std::any_of(nodes.begin(), nodes.end(), [&](NodeId node) {
      return ++firings_[{node, world.last_handled().label}] > *check_.repeats;
    });
  }

  std::optional<std::size_t> first_missed(PropertyKind kind) {
    const WorldBase& world = run_.current_world();
    for (NodeId node{0}; node.value < run_.node_count(); ++node.value) {
      const void* state = world.state(node);
      const auto [known, is_new] =
          data_by_state_.try_emplace(hash_of(*world.types().node.schema, state));
      if (is_new) known->second = check_.reached.hash_of_node(state);
      nodes_[static_cast<std::size_t>(node.value)] = known->second;
    }
    for (const std::size_t property : check_.properties) {
      if (run_.properties()[property].kind == kind &&
          !check_.reached.contains(property, nodes_, world))
        return property;
    }
    return std::nullopt;
  }

  const AuditedCheck& check_;
  Session& run_;
  std::vector<std::uint64_t> nodes_;
  std::map<std::uint64_t, std::uint64_t> data_by_state_;
  std::map<std::pair<NodeId, std::uint16_t>, std::uint32_t> firings_;
};

}  // namespace

Audit audit_check(const AuditedCheck& check, const Session& initial,
                  const check::Activity& activity, std::uint64_t steps,
                  const SearchControl& control) {
  Setup calm = check::without_late_entries(without_random_faults(check.setup));
  calm.until_us = std::min(check.until_us, check::search_end_max_us);
  std::uint64_t own_steps = 0;
  const auto simulate = [&](std::uint64_t index) {
    Setup setup = calm;
    setup.seed += index;
    const std::unique_ptr<Session> run = initial.clone();
    run->restart(std::make_shared<const Setup>(std::move(setup)));
    const std::uint32_t faults = index == 0 ? 0 : check.faults;
    return AuditedRun(check, *run)
        .follow(
            {check, activity, faults, own_steps, Rng(mix64(calm.seed) + index, 10, check.kinds)},
            control);
  };
  Audit audit = simulate(0);
  own_steps = audit.steps;
  while (audit.is_finished && !audit.missed && audit.runs < audit_runs_max &&
         (audit.runs == 1 || audit.steps < std::max(steps, audit_steps_min))) {
    std::vector<Audit> round(audit_round_runs);
    control.execute(audit_round_runs, [&](std::int32_t i) {
      round[static_cast<std::size_t>(i)] = simulate(audit.runs + static_cast<std::uint64_t>(i));
    });
    for (const Audit& one : round) {
      audit = {audit.runs + one.runs, audit.steps + one.steps, audit.is_finished && one.is_finished,
               audit.missed ? audit.missed : one.missed};
    }
  }
  return audit;
}

}  // namespace netsplit::fuzz
