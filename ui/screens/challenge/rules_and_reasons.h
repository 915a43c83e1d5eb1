// The English sentences of scenarios/challenges/rules_and_reasons.json. They are true only of the
// built-in setups, so they are not part of a challenge's own file, which a user can copy and
// change.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/run/protocol_info.h"
#include "core/scenario/scenario.h"

namespace netsplit::ui {

// The rules of the protocol that a built-in break-it challenge attacks. Empty for other challenges.
std::vector<std::string> protocol_rules(const Scenario& challenge, const ProtocolInfo& protocol);

struct ImpossibilityReason {
  std::string text;
  std::string rebuttal;  // empty for the right reason, which the challenge's `explanation` explains
};

// The answers to "Why is it impossible?". Empty if the challenge has no such question.
std::span<const ImpossibilityReason> impossibility_reasons(std::string_view challenge_id);

// The embedded file.
std::string_view rules_and_reasons_text();

}  // namespace netsplit::ui
