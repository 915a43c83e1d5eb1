// The moves of a break-it challenge. The window, the grader and the solver all take them from here.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/run/fault_end.h"
#include "core/run/session.h"
#include "core/scenario/challenges/challenge.h"

namespace netsplit::challenge {

// Resuming, restarting and healing end one of the player's own faults and cost nothing.
constexpr bool is_free(Action action) { return ends_a_fault(action); }

// The free move that ends the fault, if there is one.
std::optional<Input> repair_of(const Input& move, const Session& session);

std::int32_t moves_left(const AllowedMove& allowed, std::span<const Input> made);

// Every move that the player can make in the session's state, after the moves `made`.
std::vector<Input> legal_moves(const Challenge& challenge, const Session& session,
                               std::span<const Input> made);

// Compares two moves apart from their times.
bool is_same_move(Input a, Input b);

}  // namespace netsplit::challenge
