// The question "Why is it impossible?", which completes a built-in challenge that has no solution.
#pragma once

#include <span>
#include <string_view>

#include "core/base/phrase.h"

namespace netsplit::ui {

struct Scene;

struct ImpossibilityReason {
  Phrase text;
  Phrase rebuttal;  // empty for the right reason, which the challenge's `explanation` explains
};

// Empty if the challenge has no such question.
std::span<const ImpossibilityReason> impossibility_reasons(std::string_view challenge_id);

// The player has rightly answered "impossible", but has not chosen the right reason yet. A link to
// somebody's answer does not ask.
bool asks_for_reason(const Scene& scene);

}  // namespace netsplit::ui
