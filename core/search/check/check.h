// Every run of a setup, instead of one: what is asked of a check, and what it answers. The types of
// the protocol do not show here. docs/checking.md says what is explored.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/phrase.h"
#include "core/base/result.h"
#include "core/run/faults/fault_rules.h"
#include "core/run/property.h"
#include "core/run/setup.h"
#include "core/search/explorer/exploration.h"
#include "core/search/threads/probe.h"

namespace netsplit::check {

// How many faults of each kind one run may see; at any moment, to any message or node.
struct FaultBudget {
  std::uint32_t drops = 0;
  std::uint32_t duplicates = 0;
  std::uint32_t crashes = 0;  // each node that is down may restart at any later moment
  friend bool operator==(const FaultBudget&, const FaultBudget&) = default;
};
inline constexpr std::uint32_t faults_max = 1000;  // of each kind
inline constexpr std::uint32_t repeats_unbounded = UINT32_MAX;

// As many of each kind as the script makes.
FaultBudget faults_of(const std::vector<Input>& script);

// The nodes that the script crashes and never restarts.
std::set<NodeId> left_down(const std::vector<Input>& script);

struct CheckedProperty;

// Something in a design that has turned off some of the timed check's reductions.
struct FailedPrecondition {
  Precondition precondition{};
  NodeId node = nobody;
  std::int64_t offset = 0;  // in the source; 0 if no line is the cause
  friend auto operator<=>(const FailedPrecondition&, const FailedPrecondition&) = default;
};

// The reductions that the timed check may use. It turns off each one whose precondition fails; see
// timed/reductions.h. docs/checker-internals.md describes them.
struct TimedReductions {
  enum Kind : std::uint32_t {
    zone_inclusion = 1 << 0,
    time_shifts = 1 << 1,
    renamed_calls = 1 << 2,
    renamed_transactions = 1 << 3,
    late_responses = 1 << 4,
    needless_timeouts = 1 << 5,
    abandoned_reads = 1 << 6,
    unread_history = 1 << 7,
    finished_clients = 1 << 8,
    separate_tasks = 1 << 9,
    symmetry = 1 << 10,
    ordered_ties = 1 << 11,
    postponed_crashes = 1 << 12,
    atomic_calls = 1 << 13,
    invisible_steps = 1 << 14,
    idle_pollers = 1 << 15,
    all = (1 << 16) - 1,
  };
  // What a search has found out about the nodes, with a bit for each.
  struct Nodes {
    std::uint64_t read = 0;       // by a property
    std::uint64_t coupled = 0;    // a safety or reachability property reads it with another node
    std::uint64_t stateful = 0;   // its handlers can affect each other
    std::uint64_t addressed = 0;  // it receives other messages than responses

    void add(const Nodes& more) {
      *this = {read | more.read, coupled | more.coupled, stateful | more.stateful,
               addressed | more.addressed};
    }
    friend bool operator==(const Nodes&, const Nodes&) = default;
  };
  std::uint32_t kinds = all;
  std::uint32_t forced = 0;  // for tests: these kinds ignore their preconditions
  Nodes nodes = {};

  bool has(Kind kind) const { return (kinds & kind) != 0; }
  friend bool operator==(const TimedReductions&, const TimedReductions&) = default;
};

// The bounds that only a timed check has. Its faults, including those of CheckOptions::faults, are
// injected in addition to the schedule's own.
struct TimedBounds {
  std::uint32_t delays = 0;  // messages that exceed their link's latency
  std::uint32_t pauses = 0;
  std::uint32_t clock_steps = 0;
  std::uint32_t paused_at_once = faults_max;
  Time max_latency_us = never_us;  // of a delayed message
  Time max_pause_us = never_us;
  Time max_downtime_us = never_us;
  Time clock_step_us = never_us;  // never_us stands for the length of the run
  std::int64_t drift_ppm = 0;
  Time grid_us = 0;  // if positive, handlers that read a clock also run at each multiple of this
  // Also looks at the runs without injected faults first, and at the scenario's own run.
  bool starts_without_faults = true;
  // Otherwise the search only reports runs that go idle without satisfying a liveness property,
  // and can merge more states.
  bool proves_liveness = true;
  // Follows the runs for all time, until each goes idle or reaches a known state. The search gives
  // up if it still finds new states after the scenario's end, or if a handler reads a clock.
  bool is_endless = false;
  // Lets the events happen in any order, which covers any number of delays, pauses and losses. A
  // violation may then be impossible in time, so it only leaves its property undecided.
  // It also covers any number of crashes, and gives up unless it can use atomic calls.
  // Requires: is_endless, no duplicates, and no liveness property.
  bool ignores_time = false;
  TimedReductions reductions;
  std::set<NodeId> never_pause;
  std::set<NodeId> never_step;
  std::set<NodeId> never_drift;

  Time clock_step_size_us(Time until_us) const {
    return clock_step_us == never_us ? until_us : clock_step_us;
  }
};

struct CheckOptions {
  FaultBudget faults;
  std::optional<TimedBounds> timed;            // absent: any timing is possible
  std::uint32_t faults_in_total = faults_max;  // of all kinds together
  std::set<NodeId> never_crash;
  std::set<NodeId> never_restart;  // after an injected crash
  std::uint32_t down_at_once = faults_max;
  // How often the same timer of a node may run out. One that is always set again would make the
  // states endless.
  std::uint32_t repeats = 2;
  std::uint32_t expiries = repeats_unbounded;  // of all timers together
  // One that has run out as often as it may does so again while nothing is under way, where that
  // leaves its node as it was: as a question is asked again and again.
  bool timers_repeat = false;
  // A timer that has reached `repeats` keeps firing, but only while no message can be delivered.
  bool timers_fire_when_idle = false;
  ExploreLimits limits;
  // Of states that differ only by which of some interchangeable nodes is which, explore one.
  bool symmetry = false;
  // Properties whose violation is known: it is found and shown, but does not end the exploration.
  std::vector<std::string> expected_violations;
  std::vector<std::string> skipped;  // properties that are not evaluated, and stay undecided
  // Properties that are said to hold with the scenario's times. Its other seeds test that.
  std::vector<std::string> hold_in_time;
  // Begin with the scenario's own run, and where every run within the bounds is too much, look at
  // runs near it and explore smaller bounds whole.
  bool widening = false;
  // Told of every way as soon as it is found; a later one of the same property is better.
  std::function<void(const CheckedProperty&)> on_found;
  // The timed check calls this before it continues with fewer reductions.
  std::function<void(const FailedPrecondition&)> on_failed_precondition;
  // Where what was explored is kept, if it is; and whether to go on from what was kept before.
  CheckpointStore* keeper = nullptr;
  bool resume = false;
  // Of setup and options, as far as an exploration depends on them: what was kept of another is
  // refused. Given by explore_setup.
  std::uint64_t identity = 0;
};

bool is_skipped(const CheckOptions& options, std::string_view property);

// How short a way is.
enum class WayKind : std::uint8_t {
  shortest,   // none within the bounds has fewer steps
  shortened,  // none of its steps can be left out
  own_run,    // the scenario's own run, or one near it: in time, not in manual mode
  timed,      // found by the timed check
  lasso,      // a prefix, and then a loop that can repeat forever
};

// A way to a violation, or to what a *sometimes* property waits for.
struct Path {
  WayKind kind{};
  // Run to its end, the property stands there as the check says.
  Setup setup;
  std::vector<Phrase> steps;  // each action in words
  // For each step, the fields of its node that changed.
  std::vector<Phrase> changes;
  std::optional<std::size_t> loop_start;  // of a lasso: the index of the loop's first step
  // Present if the steps cannot happen with the scenario's latencies and timers. The sentence says
  // which delay they need.
  std::optional<Phrase> unusual_delay;
  // A sentence: what of all that may still happen could undo what it leads to; or empty.
  Phrase afterwards;
};

struct CheckedProperty {
  std::string name;
  std::string sentence;
  PropertyKind kind{};
  PropertyStatus standing = PropertyStatus::open;
  Phrase not_judged;             // why not; empty when it was judged
  std::vector<Phrase> provided;  // the assumptions behind a verdict without a counterexample
  // Of a *finally* that holds in all that was explored: why that does not prove it. May be empty.
  Phrase unproven;
  bool violated_in_own_run = false;  // or in the same run with another seed
  std::uint32_t depth = 0;
  Verdict witness;
  std::optional<Path> way;
};

struct CheckReport {
  Exploration exploration;  // its findings are told in `properties`
  std::vector<CheckedProperty> properties;
  std::vector<Phrase> limits;  // what was left out, a sentence each
  // Where the bounds asked for were too much: the largest that were explored whole, and what was
  // run near the scenario's own run; in words, each a part of a sentence.
  std::vector<Phrase> whole;
  Phrase near;
  Phrase handlers;  // the kinds of message and timer that the search handled
  Phrase liveness;  // what the search for cycles covered; empty if it did not run
  bool timed = false;
  bool time_stops = false;         // the timed check abandoned a run in which time does not advance
  bool uses_grid = false;          // the timed check ran some handler at selected times only
  bool reads_clock = false;        // some handler does
  bool passes_end = false;         // the timed check left an event pending at the end of a run
  bool uses_all_faults = false;    // some run of the timed check has `faults_in_total` faults
  bool runs_no_handler = false;    // of a message or a timer
  bool choices_cut_short = false;  // some handler had more outcomes than were explored
  // How many distinct ones there were: states of single nodes, messages, sets of messages in flight
  // and client histories.
  std::uint64_t local_states = 0;
  std::uint64_t messages = 0;
  std::uint64_t networks = 0;
  std::uint64_t histories = 0;
  std::uint64_t local_steps = 0;  // handlers were called for; all other steps were looked up
  // With symmetry: who can change places with whom, by name, and in how many ways in all.
  std::vector<std::vector<std::string>> interchangeable;
  std::uint64_t renamings = 1;
  TimedReductions reductions;  // that the timed check used in the end
  bool needs_end = false;      // an endless timed check gave up
};

// Reasons that the timed and the untimed check share.
Phrase budgets_are_not_checked();
Phrase reads_untracked_values();
Phrase too_many_choices();

// What of the setup a check leaves out, a sentence each.
std::vector<Phrase> left_out(const Setup& setup, const FaultBudget& faults);

}  // namespace netsplit::check
