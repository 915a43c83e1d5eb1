// What the challenge screen's sequence diagram shows: a fix's counterexample, or the messages so
// far.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/explain/explanation.h"
#include "core/scenario/challenges/challenge.h"

namespace netsplit::ui {

struct ChallengePlay;
struct Scene;

// A message as the stage names it, without the fields that the challenge hides.
std::string stage_label(const Scene& scene, std::size_t message_kind, Row content);

// Explains the violation of `property`, or else the first violation of a requirement.
// Requires: the setup is valid.
Explanation explain_counterexample(const Challenge& rules, const Setup& setup,
                                   std::string_view property);

// Updates ChallengePlay::messages while they are shown. Call this once in each frame.
void follow_messages(Scene& scene, ChallengePlay& play);

// The number of the counterexample's steps that the cursor has passed. Nothing unless the run that
// is shown is the counterexample.
std::optional<std::size_t> counterexample_position(const Scene& scene, const ChallengePlay& play);

// The pairs of nodes that exchange a message in the run. Requires: the setup is valid.
std::vector<std::pair<NodeId, NodeId>> links_used_by(const Setup& setup);

}  // namespace netsplit::ui
