#include "core/check/found_way.h"

#include <algorithm>
#include <optional>

#include "core/base/time.h"
#include "core/check/counterexample.h"
#include "core/check/way_timing.h"
#include "core/run/event_text.h"
#include "core/trace/trace.h"

namespace netsplit::check {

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
                                 std::string_view property, PropertyStatus wanted) {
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
    model.for_each_transition(states[i - 1], memory,
                              [&](const WorldModel::Transition& one, const State& successor) {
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
  way.timing = timing.what_is_late();
  // Some time between the steps makes them easier to see. A protocol that looks at its clock may
  // then do something else: its steps happen at one moment, as in the check.
  for (const Time apart_us : {milliseconds(100), Time{0}}) {
    way.setup = replay.setup(apart_us);
    auto session = protocol.session(way.setup);
    NETSPLIT_ASSERT(session.ok());
    while (session.value()->step(nullptr)) {
    }
    for (const PropertyState& one : session.value()->properties()) {
      if (one.name != property || one.standing != wanted) continue;
      if (apart_us == 0) {
        way.timing = phrase(
            "These steps must all happen at the same instant: the protocol reads its clock, and "
            "behaves differently when time passes between them.");
      }
      return way;
    }
  }
  return std::nullopt;
}

Path path_of_run(const CheckedProtocol& protocol, const Setup& setup, std::string_view property) {
  Path way;
  way.kind = WayKind::own_run;
  way.setup = setup;
  const auto session = protocol.session(setup);
  Trace trace(session.value()->node_count());
  while (session.value()->step(&trace)) {
  }
  Time end_us = setup.until_us;
  for (const PropertyState& state : session.value()->properties()) {
    if (state.name != property || state.kind != PropertyKind::always) continue;
    end_us = state.first_us;
    way.setup.until_us = std::max<Time>(end_us, 1);  // a run cannot end at time 0
  }
  for (EventIndex i = trace.first(); i < trace.size() && trace[i].at_us <= end_us; ++i) {
    const Event& event = trace[i];
    const bool from_outside = event.kind == EventKind::request ||
                              event.kind == EventKind::tampered ||
                              (!is_local(event.kind) && event.kind >= EventKind::pause) ||
                              event.kind == EventKind::restart || event.kind == EventKind::join;
    if (from_outside)
      way.steps.push_back(format_time_for_people(event.at_us) + ": " +
                          event_phrase(*session.value(), event));
  }
  return way;
}

}  // namespace netsplit::check
