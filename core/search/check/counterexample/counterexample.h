// A way through the model, taken again by a world in manual mode: the same actions as inputs of a
// script. So what a check finds is an ordinary scenario.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "core/run/setup.h"
#include "core/search/check/model/world_model.h"
#include "core/sim/world_base.h"

namespace netsplit::check {

class Replay {
 public:
  using State = WorldModel::State;
  using Transition = WorldModel::Transition;

  // At an initial state; `choices` are those of each node's start. The model must outlive it.
  Replay(const WorldModel& model, const Setup& setup,
         const std::vector<std::vector<std::uint32_t>>& choices);

  // Takes the action that leads on from `state`. Requires: the world is there.
  void take(const State& state, const Transition& act);
  bool is_at(const State& state) const;
  const WorldBase& world() const { return *world_; }
  struct Schedule {
    Setup setup;
    std::vector<std::size_t> order;  // the numbers of the steps, as the setup has them
  };
  // The inputs so far as a setup that can be run. The steps are at least `apart_us` apart, and no
  // timer fires early. With `may_reorder`, a step does not wait for steps that it is independent
  // of.
  Schedule schedule(Time apart_us, bool may_reorder) const;

 private:
  struct Step {
    NodeId node;                       // nobody if the step concerns every node
    std::optional<std::size_t> cause;  // the step that sent its message or set its timer
    Time timer_us = 0;                 // the least duration of its timer
    std::size_t first_input = 0;
    std::int64_t first_event = 0;
  };

  Step describe(const State& state, const Transition& act) const;
  void apply(Input input);
  Input input_of(const State& state, const Transition& act) const;

  const WorldModel& model_;
  Setup setup_;
  std::unique_ptr<WorldBase> world_;
  std::vector<Step> steps_;
};

// Clocks are perfect, and nothing happens but what the script says. Nodes that choose as they start
// join by the script instead, which can say what they choose; `choices` are those of each node.
Setup by_hand(const Setup& setup, const std::vector<std::vector<std::uint32_t>>& choices);

// Is the world in this state of the model? Times, numbers of messages and counters are no part of a
// state, and a node that is paused is one to which nothing happens for a while.
// Requires: what the state is made of is absorbed.
bool is_at(const WorldBase& world, const WorldModel& model, const WorldModel::State& state);

}  // namespace netsplit::check
