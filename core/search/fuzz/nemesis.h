// The nemesis injects faults into a running simulation in reaction to what the nodes do.
//
// Every handler call belongs to a trigger class, such as "a server handled a vote and changed its
// role". A policy assigns random rules to some classes: "isolate that node 20 ms later, for about
// 300 ms". One rule fires again and again in a run, which builds the repeated patterns that deep
// bugs need. The faults are ordinary entries of the run's schedule, so the run can be replayed.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/rng.h"
#include "core/run/faults/fault_rules.h"
#include "core/run/session.h"
#include "core/search/check/model/intern_table.h"
#include "core/search/sweep/fault_injection.h"

namespace netsplit::fuzz {

// One handler call.
struct Trigger {
  std::uint64_t trigger_class = 0;
  NodeId node;
  bool changed_mode = false;
  bool wrote_disk = false;
  bool is_novel = false;  // the run reached an abstract state for the first time
  std::uint64_t messages_sent = 0;
};

// What the nemesis may do in one run.
struct Arena {
  const Setup* scenario = nullptr;
  const check::FaultPlan* plan = nullptr;    // every fault ends by plan->storm_us
  const check::FaultRules* model = nullptr;  // null if all faults are allowed
  Time latency_us = 0;                       // the typical latency of the slowest link
};

class Nemesis {
 public:
  // Equal `policy` seeds give equal rules; `rng` decides when the rules fire.
  Nemesis(const Arena& arena, std::uint64_t policy, Rng rng);

  // May add faults to the schedule of `session`, which has just called the handler.
  void react(Session& session, const Trigger& trigger);
  // Replaces the rules with a few random faults during the next few handler calls. The first of
  // them may hit `node` now.
  void begin_burst(Session& session, NodeId node);
  // Makes several clocks drift from now on.
  void skew_clocks(Session& session);

 private:
  struct Rule {
    bool active = false;
    bool recovers = false;  // ends the current outages instead of injecting a fault
    check::FaultKind kind{};
    bool hits_other_node = false;
    bool waits_for_work = false;  // lets the node send its messages first
    std::uint32_t one_in = 1;
    std::uint32_t patience = 0;  // after this many triggers, the rule fires ever more rarely
    Time delay_us = 0;
    Time duration_us = 0;
    std::uint32_t triggers = 0;
    std::int32_t Nemesis::*budget = &Nemesis::faults_left_;
  };

  Rule rule_for(const Trigger& trigger) const;
  Rule draw_rule(Rng& rng, bool sent_messages) const;
  void strike(Session& session, NodeId node, std::uint64_t messages_sent);
  void apply(Session& session, const Rule& rule, NodeId node, std::uint64_t messages_sent);
  std::vector<Input> node_fault(const Session& session, const Rule& rule, NodeId node);
  Input cut_among_peers(const Session& session, NodeId node, bool alone);
  Input network_fault(check::FaultKind kind, const Session& session, NodeId node);
  std::vector<Input> message_faults(const Session& session, const Rule& rule,
                                    std::uint64_t messages_sent);
  bool allows(check::FaultKind kind) const;
  const check::FaultBounds& bounds(check::FaultKind kind) const;
  Time draw_duration(const Rule& rule);
  bool is_pending_recovery(const Input& input) const;
  NodeId other_node(const Session& session);
  NodeId any_node(const Session& session);

  Arena arena_;
  std::uint64_t policy_;
  Rng rng_;
  std::vector<check::FaultKind> kinds_;  // of this policy, with repetitions as weights
  std::uint32_t rule_density_ = 0;
  std::uint32_t strike_one_in_ = 0;  // handler calls per unprovoked fault; 0 for none
  // Two strategies that are too useful to be left to chance. Each has its own budget of faults.
  std::int32_t rapid_restarts_left_ = 0;  // restart a node right after it writes its disk
  std::int32_t depositions_left_ = 0;     // take a node out soon after it changes its mode
  std::int32_t faults_left_ = 0;
  std::int64_t outages_max_ = 0;
  bool replaces_outages_ = false;   // at outages_max_, a new outage ends the oldest one
  check::InternTable<Rule> rules_;  // by trigger class
};

}  // namespace netsplit::fuzz
