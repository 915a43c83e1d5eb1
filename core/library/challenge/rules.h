// Compares a player's attempt with the challenge's own copy of the scenario, and replays it there.
// Nothing here searches; core/verify/grading/challenge_grade.h adds the searches.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/phrase.h"
#include "core/run/session.h"
#include "core/scenario/challenges/challenge.h"
#include "core/search/explorer/search_control.h"

namespace netsplit::challenge {

inline constexpr std::int32_t challenge_nodes_max = 13;  // as many as the model checker takes
// A run with more steps or more traffic counts as endless.
inline constexpr std::uint64_t run_bytes_max = 32 << 20;
inline constexpr std::uint64_t run_steps_max = 100'000;

// Errors: the scenario has no challenge, or its challenge cannot be played.
Status validate(const Scenario& scenario);

// The challenge as it was set, without the moves, edits and answer that `attempt` may contain.
// Requires: the attempt has a challenge.
Scenario as_it_was_set(const Scenario& attempt);
// The same, but the id of a built-in challenge always stands for the library's copy.
Scenario reference_of(const Scenario& attempt);

// The scenario that a player submits: the inverse of reference_of.
Scenario attempt_at(const Scenario& reference, Setup setup, bool answers_impossible);

// Why the attempt's setup is not allowed; empty if it is. A break-it attempt may only add entries
// to the schedule, which `replay` examines.
Phrase forbidden_change(const Scenario& reference, const Setup& attempt);

// The challenge with one of its workloads in place of its own run.
Scenario with_workload(const Scenario& reference, const Setup& workload);

struct PlayedMove {
  Input input;
  std::size_t index = 0;  // in the attempt's schedule
  Phrase text;
};

struct Replay {
  Phrase rejection;  // why the attempt breaks the rules; the rest then means nothing
  std::vector<PlayedMove> moves;
  // Break it: the goal was reached. Fix it: a property fails in the scenario's own run.
  std::optional<PropertyState> finding;
  Time finding_us = 0;
  bool is_endless = false;
  bool was_stopped = false;  // by the control
  std::int64_t score = 0;    // the number of moves that are not free, or the cost of a fix
  MeterUnit unit = MeterUnit::count;
  bool cost_is_parameter = false;  // otherwise a meter measures the cost
};

// Runs the attempt under the reference's rules. Requires: the reference is valid.
Replay replay(const Scenario& reference, const Setup& attempt, const SearchControl& control = {});

// Whether a state of the property reaches a break-it goal, or fails a fix.
bool is_finding(const PropertyState& state, ChallengeKind kind);

// The reference's setup with the solution applied. Requires: the reference is valid.
Setup with_solution(const Scenario& reference, const ChallengeSolution& solution);

// The score of the challenge's own solution, if it has one.
std::optional<std::int64_t> par_of(const Scenario& reference);

// "2 moves", or a cost such as "4" or "1.5 s".
Phrase score_text(ChallengeKind kind, MeterUnit unit, std::int64_t score);

// Requires: the setup's protocol has the parameter.
void set_parameter_value(Setup& setup, const std::string& name, std::int64_t value);

}  // namespace netsplit::challenge
