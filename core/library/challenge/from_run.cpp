#include "core/library/challenge/from_run.h"

#include <algorithm>

#include "core/library/challenge/moves.h"
#include "core/library/challenge/rules.h"
#include "core/library/challenge/solver.h"
#include "core/scenario/listed_run.h"
#include "core/scenario/registry.h"

namespace netsplit::challenge {
namespace {

// Errors: the setup is invalid or its run is too long.
Result<std::unique_ptr<Session>> finished_run(const Setup& setup) {
  Result<std::unique_ptr<Session>> session = make_session(setup);
  while (session && session.value()->step(nullptr)) {
    if (session.value()->steps() >= run_steps_max)
      return Error{phrase("The run is too long for a challenge.")};
  }
  return session;
}

// Returns false if the input is not a fault that a challenge can offer.
bool allow_as_move(const Input& input, std::vector<AllowedMove>& moves) {
  const Action action = input.action == Action::partition ? Action::cut : input.action;
  if (std::find(std::begin(move_actions), std::end(move_actions), action) ==
          std::end(move_actions) ||
      action == Action::alter || (action == Action::clock_drift && input.ppm == 0) ||
      ((action == Action::delay || action == Action::clock_step) && input.duration_us == 0))
    return false;
  auto move = std::find_if(moves.begin(), moves.end(),
                           [&](const AllowedMove& one) { return one.action == action; });
  if (move == moves.end()) {
    move = moves.emplace(moves.end());
    move->action = action;
    move->count = 0;
  }
  std::size_t count = input.groups.empty() ? 1 : input.groups.front().size();
  if (input.action == Action::partition) count = challenge_nodes_max / 2;
  if (input.action == Action::cut) count *= input.groups.back().size();
  move->count = std::min(move->count + static_cast<std::int32_t>(count), move_count_max);
  move->by_us = std::max({move->by_us, input.duration_us, -input.duration_us});
  move->ppm = std::max({move->ppm, input.ppm, -input.ppm});
  return true;
}

// Returns true if the goal is a liveness property and has this verdict at the end of the run.
bool ends_with_liveness(const Setup& setup, const std::string& goal, PropertyStatus verdict) {
  const Result<std::unique_ptr<Session>> run = finished_run(setup);
  if (!run) return false;
  const auto& properties = run.value()->properties();
  return std::any_of(properties.begin(), properties.end(), [&](const PropertyState& state) {
    return state.name == goal && state.kind == PropertyKind::finally && state.standing == verdict;
  });
}

// A liveness goal is decided only at the end of the run, which in free play is far away. This
// ends the run soon after the author's last fault, if the verdicts with and without the faults stay
// the same. The end is free of requests, so that the last ones can complete.
void shorten_liveness_challenge(Setup& calm, const Setup& played, const std::string& goal) {
  if (!ends_with_liveness(played, goal, PropertyStatus::violated)) return;
  Time last_fault_us = 0;
  for (const Input& input : played.script) {
    if (std::find(calm.script.begin(), calm.script.end(), input) == calm.script.end())
      last_fault_us = std::max(last_fault_us, input.at_us);
  }
  for (Time rest_us = seconds(10); last_fault_us + rest_us < calm.until_us; rest_us *= 2) {
    const auto shortened = [&](Setup setup) {
      setup.until_us = last_fault_us + rest_us;
      std::erase_if(setup.script,
                    [&](const Input& input) { return input.at_us > last_fault_us + rest_us / 4; });
      return setup;
    };
    if (ends_with_liveness(shortened(calm), goal, PropertyStatus::holds) &&
        ends_with_liveness(shortened(played), goal, PropertyStatus::violated)) {
      calm = shortened(calm);
      return;
    }
  }
}

Status fill_break_it(Scenario& scenario, const Session& run, const std::string& property,
                     Challenge& challenge) {
  const Setup played = scenario.setup;
  std::erase_if(scenario.setup.script, [&](const Input& input) {
    return allow_as_move(input, challenge.moves) || is_free(input.action);
  });
  if (challenge.moves.empty()) {
    for (const Action action : {Action::drop, Action::pause, Action::crash})
      allow_as_move(on_message(action, 0, 0), challenge.moves);
  }
  const Result<std::unique_ptr<Session>> calm = finished_run(scenario.setup);
  if (!calm) return calm.failure();
  const PropertyState* goal = nullptr;
  for (std::size_t i = 0; i < run.properties().size(); ++i) {
    const PropertyState& state = run.properties()[i];
    const bool is_wanted =
        property.empty() ? state.standing == PropertyStatus::violated : state.name == property;
    if (!is_wanted || state.kind == PropertyKind::sometimes ||
        calm.value()->properties()[i].standing == PropertyStatus::violated)
      continue;
    if (goal == nullptr ||
        (goal->kind != PropertyKind::always && state.kind == PropertyKind::always))
      goal = &state;
  }
  if (goal == nullptr) {
    return Error{property.empty()
                     ? phrase("The faults of this run violate no property. Choose one as the goal.")
                     : phrase("That property is violated even without faults. Choose another.")};
  }
  challenge.properties = {std::string(goal->name)};
  shorten_liveness_challenge(scenario.setup, played, challenge.properties.front());
  if (challenge.goal.empty())
    challenge.goal = "Violate this property: " + std::string(goal->sentence);
  return Done{};
}

Status fill_fix_it(const Scenario& scenario, const Session& run, Challenge& challenge) {
  for (const PropertyState& state : run.properties()) {
    const bool is_invariant_or_liveness =
        state.kind == PropertyKind::always || state.kind == PropertyKind::finally;
    if (is_invariant_or_liveness && state.name != "no_fault" && is_claimed(scenario, state.name))
      challenge.properties.emplace_back(state.name);
  }
  for (const ParameterInfo& info : run.protocol().parameters) {
    const std::int64_t now = setting_value(scenario.setup, info);
    std::vector<std::int64_t> values{now / 2, now, now * 2, now * 4};
    if (info.high - info.low < 8) {
      values.clear();
      for (std::int64_t value = info.low; value <= info.high; ++value) values.push_back(value);
    }
    for (std::int64_t& value : values) value = std::clamp(value, info.low, info.high);
    values.erase(std::unique(values.begin(), values.end()), values.end());
    if (values.size() > 1) challenge.parameters.push_back({std::string(info.name), values});
  }
  challenge.cost = CostLimit{"sent", false, 2 * static_cast<std::int64_t>(run.counters().sent)};
  challenge.timed = true;
  if (challenge.goal.empty()) challenge.goal = "Change the protocol so that its properties hold.";
  return Done{};
}

}  // namespace

Result<Scenario> challenge_from_run(const Scenario& run, ChallengeKind kind, std::string goal,
                                    const std::string& property) {
  Scenario made;
  made.title = run.title;
  made.summary = run.summary;
  made.setup = run.setup;
  made.positions = run.positions;
  made.zones = run.zones;
  made.views = run.views;
  made.lesson_view = run.lesson_view;
  if (kind == ChallengeKind::fix_it) {
    made.fault_model = run.fault_model;
    made.claims = run.claims;
  }
  // The requests of Traffic become part of the schedule, and the faults of Chaos become moves.
  if (const Status listed = list_generated_inputs(made); !listed) return listed.failure();
  const Result<std::unique_ptr<Session>> finished = finished_run(made.setup);
  if (!finished) return finished.failure();
  for (Input& input : made.setup.script) {
    input.by_hand = false;
    if (kind == ChallengeKind::break_it) input.after_step = -1;
  }
  Challenge challenge;
  challenge.kind = kind;
  challenge.goal = std::move(goal);
  const Status filled = kind == ChallengeKind::break_it
                            ? fill_break_it(made, *finished.value(), property, challenge)
                            : fill_fix_it(made, *finished.value(), challenge);
  if (!filled) return filled.failure();
  made.challenge = share_challenge(challenge);
  if (const Status valid = validate(made); !valid) return valid.failure();
  if (kind == ChallengeKind::fix_it) return made;
  challenge.solution = search_moves(made, solver_steps_max).solution;
  made.challenge = share_challenge(std::move(challenge));
  return made;
}

}  // namespace netsplit::challenge
