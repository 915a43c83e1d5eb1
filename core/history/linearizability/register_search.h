// Registers whose values repeat, with many clients: the search for an order that costs least there.
//
// A write that another one follows at once is seen by nobody, so a write need not be put before
// another has been put since it began: it stood right before that one. Only what some answer needs
// is put, and of what overlaps little is left to try. A value that is read when nobody writes it
// must have been there since the last one who wrote it was over; whoever has another value then is
// given up at once.
//
// Such values follow from answers yet to come. So the first operation that does not fit is found by
// halving: the history up to an answer has an order, or has none.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/history/linearizability/linearizability.h"
#include "core/history/linearizability/sequential_object.h"

namespace netsplit::check {

// The same ruling, to the last misfit, as the search's; none when the part is of another kind or a
// limit was met before there was an answer. `part` is sorted by invocation, and `object` made from
// it. `configurations` counts on.
std::optional<PartRuling> judge_repeated_values(const History& history,
                                                const std::vector<std::int32_t>& part,
                                                SequentialObject& object, const JudgeLimits& limits,
                                                std::uint64_t& configurations);

}  // namespace netsplit::check
