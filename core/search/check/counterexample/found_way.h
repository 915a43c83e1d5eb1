// From what a search found to a way that can be shown: a setup that was run and ends as the check
// says, with its steps in words.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "core/search/check/check.h"
#include "core/search/check/model/world_model.h"

namespace netsplit::check {

// The property at the end of a simulated run. Empty if the protocol rejects the setup.
std::optional<PropertyState> property_after_run(const CheckedProtocol& protocol, const Setup& setup,
                                                std::string_view property);

// The states on the way to what was found, as they are in one run.
std::vector<WorldModel::State> states_of(const WorldModel& model, const Finding& finding);

// A way from state to state, by hand. Requires: in the last the property stands as wanted.
// Nothing when a run of these steps is judged otherwise: the property then makes more of the times
// of operations than the order that a check has. `transitions` selects each step by its number, for
// a path on which several transitions lead to the same state.
std::optional<Path> path_through(const CheckedProtocol& protocol, const WorldModel& model,
                                 const Setup& setup, const std::vector<WorldModel::State>& states,
                                 std::string_view property, PropertyStatus wanted,
                                 std::span<const std::uint32_t> transitions = {});

// A timed run up to where it decides the property, with the steps of its explanation.
Path path_of_run(const CheckedProtocol& protocol, const Setup& setup, std::string_view property,
                 WayKind kind = WayKind::own_run);

}  // namespace netsplit::check
