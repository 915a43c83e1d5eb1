// What some runs have exercised in a script: its calls, handlers, timers and selectors.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "core/run/session.h"
#include "core/search/explorer/exploration.h"
#include "core/search/threads/probe.h"

namespace netsplit::fuzz {

enum class CallOutcome : std::uint8_t {
  succeeded,
  refused,  // the callee answered with a Failure
  request_lost,
  response_lost,
  took_effect_late,  // the callee handled the request after the caller's timeout
  crash_after,       // the caller crashed while it waited, or before it made another call
};

// Timers whose lengths differ by a quarter or more have different classes.
std::int64_t timer_size_class(Time length_us);

struct ScriptCoverage {
  // The offset in the source, and the request's name. A transaction sends several requests.
  using CallSite = std::pair<std::int64_t, std::string>;
  struct Call {
    std::set<CallOutcome> outcomes;
    std::set<std::pair<NodeId, NodeId>> routes;  // each caller with its callee
    Time timeout_us = never_us;                  // the shortest
    Time default_timeout_us = 0;                 // 0 if the call always states its timeout
  };

  std::map<CallSite, Call> calls;
  // The furthest that each selector got, by the property's index and the selector's name.
  std::map<std::pair<std::int64_t, std::string>, Observation::Kind> selectors;
  std::set<std::int64_t> handlers;
  std::set<std::int64_t> other_calls;  // the offsets of those that ran, but did not call a part
  bool saving_may_matter = false;
  bool constant_saved = false;
  bool constant_compared = false;
  // The offset and the warning of each thing that Netsplit cannot run as Node.js would.
  std::set<std::pair<std::int64_t, std::string>> node_differences;
  std::map<std::pair<NodeId, std::int64_t>, Time> longest_timers_us;  // by node and size class
  // For a liveness property, the length and the node of the longest timer that it had to wait for.
  std::map<std::size_t, std::pair<Time, NodeId>> awaited_timers;
  std::set<NodeId> wall_clock_readers;
  std::set<NodeId> successful_clients;
  // The simplifications that a run has relied on, each with the node at which it did.
  std::set<std::pair<std::string, NodeId>> simplifications;
  std::set<std::pair<Remark, std::string>> remarks;

  // Records what one observation shows by itself. The outcomes of calls need a RunProbe.
  void add(NodeId node, const Observation& observation);
  void merge(const ScriptCoverage& other);
};

// Collects the coverage of a model check, whose handler calls form no single run.
class CheckProbe final : public Probe {
 public:
  void observe(NodeId node, const Observation& observation) override;
  // An executor that gives each task a probe of its own, and merges them into this one.
  check::Executor watching(check::Executor execute);
  const ScriptCoverage& coverage() const { return coverage_; }

 private:
  ScriptCoverage coverage_;
};

// Follows the calls of one run, which the constructing thread simulates.
class RunProbe final : public Probe {
 public:
  // The arguments must outlive the probe.
  RunProbe(const Session& session, ScriptCoverage& coverage)
      : session_(session), coverage_(coverage) {}

  void observe(NodeId node, const Observation& observation) override;
  // Call this after every step.
  void note_crashes();
  // Call this after the last step.
  void finish();

 private:
  using CallId = std::tuple<NodeId, NodeId, std::int64_t>;  // caller, callee and number
  struct OpenCall {
    ScriptCoverage::Call* site = nullptr;
    bool was_handled = false;
    bool was_answered = false;
    bool timed_out = false;
  };

  void follow(const CallId& id, Observation::Kind stage);

  const Session& session_;
  ScriptCoverage& coverage_;
  std::map<CallId, OpenCall> open_;
  std::map<NodeId, ScriptCoverage::Call*> latest_;  // each node's latest call
  ScriptCoverage::Call* awaits_timer_ = nullptr;    // the next timer is this call's timeout
  Time latest_timeout_us_ = 0;
  ProbeScope scope_{this};
};

}  // namespace netsplit::fuzz
