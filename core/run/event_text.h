// The sentences that describe the events of a run.
#pragma once

#include <vector>

#include "core/base/phrase.h"
#include "core/run/session.h"

namespace netsplit {

// "bob sends Write(value=34) to storage", "alice is paused". sentence_of() gives its English.
Phrase event_phrase(const Session& session, const Event& event);

// "the link is cut", "bob is down".
Phrase loss_reason(LossReason reason, const Phrase& receiver);

// A cut, heal, partition or other change of links. `groups` holds each group's node names, and
// `names_all` says whether they cover every node.
Phrase link_change_phrase(Action action, const std::vector<Phrase>& groups, bool one_way,
                          bool names_all);

}  // namespace netsplit
