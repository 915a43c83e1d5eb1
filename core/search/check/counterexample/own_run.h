// The scenario's own run as a way through the model: what was violated in it, and as few of its
// steps as still come to that. It finds at once what lies too deep for a search of every run.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "core/run/setup.h"
#include "core/search/check/model/world_model.h"

namespace netsplit::check {

// An action as another run took it: it is looked for again in a state of the model.
struct Move {
  WorldModel::Transition::Kind kind{};
  NodeId node;
  std::uint64_t letter = 0;  // of a message that arrives or is copied
  Content timer;             // of one that runs out
  std::vector<std::uint32_t> choices;
};

struct Trail {
  WorldModel::State start;
  std::vector<Move> moves;
};

// The run of the setup, step by step in the model. Messages that were lost are under way for ever.
// Nothing where the model has no such run: handlers looked at clocks, or messages were altered.
// Also nothing if the control stops the search.
// Requires: nobody explores the model; its bounds leave nothing out.
std::optional<Trail> follow_run(const WorldModel& model, const Setup& setup,
                                const SearchControl& control);

// What a way is to come to.
struct Destination {
  std::function<bool(const WorldModel::State& state)> is_at;
  bool lasts = false;  // whoever is there stays there
};

// The states on a short way there, by steps of the trail in their order, none of which can be left
// out. Empty when the trail does not come to that. `go_on` is asked after each attempt; once it
// says false, the way is as short as it was by then.
std::vector<WorldModel::State> short_way(const WorldModel& model, const Trail& trail,
                                         const Destination& destination,
                                         const std::function<bool()>& go_on);

}  // namespace netsplit::check
