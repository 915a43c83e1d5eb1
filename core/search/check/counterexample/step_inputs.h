// The schedule entries that make a world take a given step.
#pragma once

#include "core/run/input.h"
#include "core/sim/world_base.h"

namespace netsplit::check {

// Acts on this message of the world. The input names the message by its ends and its kind if that
// selects it, and otherwise by its number.
Input message_input(const WorldBase& world, Action action, const WorldBase::MessageRecord& message);

// Acts on the oldest message with this content. Requires: the world has such a message.
Input message_input(const WorldBase& world, Action action, NodeId from, NodeId to,
                    const void* content);

// Fires a timer. The input gives the timer's fields only if several timers share its name.
Input timer_input(const WorldBase& world, NodeId node, const void* timer);

}  // namespace netsplit::check
