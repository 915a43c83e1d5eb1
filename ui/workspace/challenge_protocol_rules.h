// The rules of the protocol that a built-in break-it challenge attacks, in short sentences.
#pragma once

#include <vector>

#include "core/base/phrase.h"
#include "core/run/protocol_info.h"
#include "core/scenario/scenario.h"

namespace netsplit::ui {

// Empty for any other challenge, because the sentences are true only of the built-in setups.
std::vector<Phrase> protocol_rules(const Scenario& challenge, const ProtocolInfo& protocol);

}  // namespace netsplit::ui
