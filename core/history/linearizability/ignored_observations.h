// Warnings about observations that one checker uses and another ignores.
#pragma once

#include "core/base/phrase.h"
#include "core/history/history_warnings.h"
#include "core/history/linearizability/linearizability.h"

namespace netsplit::check {

// For a history that is not linearizable: a warning if Maelstrom, which ignores some observations,
// would accept it. Empty otherwise.
Phrase difference_from_maelstrom(const History& history, const JudgeLimits& limits);

// Warns about reads of nil that were taken to say nothing, although a write had completed.
void warn_of_ignored_reads(const History& history, HistoryWarnings& warnings);

}  // namespace netsplit::check
