// Why an operation does not fit, in sentences: what the object could have held, and which
// operations decide it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/phrase.h"
#include "core/history/linearizability/linearizability.h"

namespace netsplit::check {

// "line 7, process 2: read 3"; of a run "operation 7, alice: read 3".
Phrase named_by_line(const History& history, std::int32_t i);

// A sentence that lists the values which a read or a compare-and-set could have found in the
// register, given the history up to its completion. Empty for any other operation, and when there
// are too many values to try.
Phrase possible_values_sentence(const History& history, const PartRuling& part,
                                std::int32_t operation);

// Requires: the operation is one of the part's misfits.
std::vector<Phrase> explain(const History& history, const PartRuling& part, std::int32_t misfit);

// A first value with which the whole history would be linearizable, as the file would write it;
// empty when there is none, or when it is known to be another one.
std::string first_value_that_fits(const History& history, const Judgement& judgement,
                                  const JudgeLimits& limits);

}  // namespace netsplit::check
