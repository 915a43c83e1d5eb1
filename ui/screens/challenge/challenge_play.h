// The state of the challenge screen, and the way it moves through a run: from one gap between two
// events to the next, so that the player can act in each. challenge_commands.h changes the state.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/explain/explanation.h"
#include "core/jobs/job.h"
#include "core/library/challenge/rules.h"
#include "ui/analysis/job_handle.h"

namespace netsplit::ui {

struct Scene;

// What a wrong answer "impossible" adds to the score.
inline constexpr std::int64_t penalty_moves = 2;

struct ChallengePlay {
  enum class Shown : std::uint8_t { attempt, solution, counterexample };
  enum class Pane : std::uint8_t { network, messages, rules };

  // An animated step. It reaches the next event halfway through.
  struct Hop {
    Time from_us = 0;
    Time event_us = 0;
    Time to_us = 0;
    double progress = 0;
  };

  Scenario reference;  // the challenge as it was set
  std::optional<std::int64_t> par;
  Setup attempt;
  bool answers_impossible = false;
  bool has_penalty = false;           // for a wrong answer "impossible"
  std::optional<std::size_t> reason;  // the player's latest answer to "Why is it impossible?"
  bool earns_credit = false;          // the attempt is the player's own, and not yet accepted
  Phrase rejection;                   // of the link or file that was opened
  std::size_t hints_shown = 0;
  Phrase code_error;  // why the editor's text is not the attempt's script
  bool shows_code_error = false;

  Shown shown = Shown::attempt;
  bool is_of_solution = false;  // `replay` and the searches are about the challenge's solution
  challenge::Replay replay;
  std::optional<Action> tool;

  Pane pane = Pane::network;
  // The steps of the last test's counterexample. They stay while the player edits the fix.
  std::shared_ptr<const Explanation> counterexample;
  // The messages so far, and the generation and the step of the run that they were taken from.
  std::shared_ptr<const Explanation> messages;
  std::pair<std::uint64_t, std::uint64_t> messages_at;

  JobHandle job;  // of the running searches
  std::uint64_t percent_graded = 0;
  std::optional<JobResult> searched;

  std::optional<Hop> hop;
  bool keeps_playing = false;

  const Challenge& rules() const { return *reference.challenge; }
  bool breaks() const { return rules().kind == ChallengeKind::break_it; }
  bool has_changes() const { return attempt != reference.setup || !code_error.empty(); }
  std::int64_t score() const { return replay.score + (has_penalty ? penalty_moves : 0); }
};

// The player's moves up to the cursor.
std::vector<Input> moves_made(const Scene& scene, const ChallengePlay& play);
// The moves that the player can make at the cursor.
std::vector<Input> possible_moves(const Scene& scene, const ChallengePlay& play);
// The goal is reached at the cursor, or the searches have accepted the answer or the fix.
bool is_solved(const Scene& scene, const ChallengePlay& play);
bool is_at_end(const Scene& scene);
// The player has rightly answered "impossible", but has not chosen the right reason yet. A link to
// somebody's answer does not ask.
bool asks_for_reason(const Scene& scene, const ChallengePlay& play);

// Animates one step, or all steps. A step that is being animated is finished first.
void hop_forward(Scene& scene, ChallengePlay& play, bool keep_playing);
void hop_back(Scene& scene, ChallengePlay& play);
// Stops the animation and moves the cursor.
void stop_at(Scene& scene, ChallengePlay& play, Time time_us);
// One frame of the animation.
void advance_hop(Scene& scene, ChallengePlay& play, double dt_s);

}  // namespace netsplit::ui
