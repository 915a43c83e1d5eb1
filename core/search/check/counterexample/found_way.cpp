#include "core/search/check/counterexample/found_way.h"

#include <algorithm>
#include <optional>
#include <span>

#include "core/base/time.h"
#include "core/explain/explanation.h"
#include "core/search/check/counterexample/counterexample.h"
#include "core/search/check/counterexample/frozen_clocks.h"
#include "core/search/check/counterexample/way_timing.h"

namespace netsplit::check {

std::optional<PropertyState> property_after_run(const CheckedProtocol& protocol, const Setup& setup,
                                                std::string_view property) {
  const auto session = protocol.session(setup);
  if (!session) return std::nullopt;
  while (session.value()->step(nullptr)) {
  }
  for (const PropertyState& state : session.value()->properties()) {
    if (state.name == property) return state;
  }
  return std::nullopt;
}

// With symmetry the explorer knows only one of all states that differ by names: of each state's
// successors the one is taken that belongs to the next it found.
std::vector<WorldModel::State> states_of(const WorldModel& model, const Finding& finding) {
  using State = WorldModel::State;
  std::vector<State> states;
  State found;  // as the explorer has it
  std::uint32_t number = 0;
  model.for_each_start([&](const State& initial, const auto&) {
    if (number++ == finding.steps[0]) states.push_back(initial);
  });
  WorldModel::Memory memory;
  found = model.canonical(states[0], memory);
  for (std::size_t i = 1; i < finding.steps.size(); ++i) {
    number = 0;
    State next;
    model.for_each_needed(
        found, memory,
        [&](const auto&, const WorldModel::Successor& made, std::uint64_t) {
          if (number++ == finding.steps[i]) next = model.successor(found, made, memory);
        },
        [](const auto&) {});
    std::optional<State> taken;
    model.for_each_transition(states.back(), memory, [&](const auto&, const State& successor) {
      if (!taken && model.canonical(successor, memory) == next) taken = successor;
    });
    NETSPLIT_ASSERT(taken.has_value());
    states.push_back(*taken);
    found = next;
  }
  // It was found in some renaming of the last state; then the whole way is under those names.
  const auto& properties = model.properties();
  const auto is_meant = [&](const auto& property) { return property.name == finding.name; };
  const auto property = static_cast<std::size_t>(
      std::find_if(properties.begin(), properties.end(), is_meant) - properties.begin());
  const bool wanted = finding.standing == PropertyStatus::holds;
  const State end = states.back();
  bool there = model.judge(property, end, memory).holds == wanted;
  for (std::size_t which = 0; !there && which < model.renamings().size(); ++which) {
    there = model.judge(property, model.renamed(end, which, memory), memory).holds == wanted;
    if (!there) continue;
    for (State& state : states) state = model.renamed(state, which, memory);
  }
  NETSPLIT_ASSERT(there);
  model.absorb(memory);
  return states;
}

std::optional<Path> path_through(const CheckedProtocol& protocol, const WorldModel& model,
                                 const Setup& setup, const std::vector<WorldModel::State>& states,
                                 std::string_view property, PropertyStatus wanted,
                                 std::span<const std::uint32_t> transitions) {
  using State = WorldModel::State;
  std::vector<std::vector<std::uint32_t>> choices;
  bool started = false;
  model.for_each_start([&](const State& state, const auto& chosen) {
    if (started || state != states[0]) return;
    choices = chosen;
    started = true;
  });
  Replay replay(model, setup, choices);
  NETSPLIT_ASSERT(started && replay.is_at(states[0]));
  WayTiming timing(model, setup, replay.world(), states[0]);
  Path way;
  for (std::size_t i = 1; i < states.size(); ++i) {
    WorldModel::Memory memory;
    std::optional<WorldModel::Transition> act;
    std::vector<std::uint32_t> chosen;
    std::uint32_t number = 0;
    model.for_each_transition(states[i - 1], memory,
                              [&](const WorldModel::Transition& one, const State& successor) {
                                if (!transitions.empty() && number++ != transitions[i - 1]) return;
                                if (act || successor != states[i]) return;
                                act = one;
                                if (one.choices != nullptr) chosen = *one.choices;
                              });
    NETSPLIT_ASSERT(act.has_value());
    model.absorb(memory);
    act->choices = &chosen;
    way.steps.push_back(model.in_words(states[i - 1], *act, memory));
    way.changes.push_back(model.changes_of(states[i - 1], *act, states[i]));
    replay.take(states[i - 1], *act);
    NETSPLIT_ASSERT(replay.is_at(states[i]));
    timing.note(replay.world(), states[i - 1], *act, states[i]);
  }
  way.unusual_delay = timing.what_is_late();
  // Some time between the steps makes them easier to see. A protocol that reads its clock may then
  // do something else, so the later attempts let each step happen as early as possible.
  for (const auto& [apart_us, may_reorder] :
       {std::pair{milliseconds(100), false}, {Time{0}, false}, {Time{0}, true}}) {
    if (may_reorder && !transitions.empty()) break;  // a loop has a fixed order
    Replay::Schedule schedule = replay.schedule(apart_us, may_reorder);
    const std::optional<PropertyState> end = property_after_run(protocol, schedule.setup, property);
    if (!end || end->standing != wanted) continue;
    if (end->kind == PropertyKind::finally && model.has_read_clock() &&
        !ends_with_same_events(protocol, schedule.setup, replay.world()))
      continue;
    Path ordered = way;
    ordered.setup = std::move(schedule.setup);
    for (std::size_t i = 0; i < schedule.order.size(); ++i) {
      ordered.steps[i] = way.steps[schedule.order[i]];
      ordered.changes[i] = way.changes[schedule.order[i]];
    }
    return ordered;
  }
  return std::nullopt;
}

Path path_of_run(const CheckedProtocol& protocol, const Setup& setup, std::string_view property,
                 WayKind kind) {
  const Explanation explanation = explain_run(*protocol.session(setup).value(), property);
  Path way;
  way.kind = kind;
  way.setup = setup;
  // A run cannot end at time 0.
  if (explanation.decided_us) way.setup.until_us = std::max<Time>(*explanation.decided_us, 1);
  way.steps = timed_sentences(explanation);
  way.changes = joined_changes(explanation);
  way.afterwards = explanation.left_out;
  return way;
}

}  // namespace netsplit::check
