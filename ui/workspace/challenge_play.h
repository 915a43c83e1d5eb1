// The state of the challenge view, and the way it moves through a run: from one gap between two
// events to the next, so that the player can act in each. challenge_commands.h changes the state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/challenge/rules.h"
#include "core/jobs/job.h"

namespace netsplit::ui {

struct Scene;

struct ChallengePlay {
  enum class Shown : std::uint8_t { attempt, solution, counterexample };

  // An animated step. It reaches the next event halfway through.
  struct Hop {
    Time from_us = 0;
    Time event_us = 0;
    Time to_us = 0;
    double progress = 0;
  };

  bool open = false;
  // The challenge as it was set. It stays while the lab is open, so that the player can return.
  Scenario reference;
  std::optional<std::int64_t> par;
  Setup attempt;
  bool answers_impossible = false;
  bool earns_credit = false;  // the attempt is the player's own work
  Phrase rejection;           // of the link or file that was opened
  std::size_t hints_shown = 0;
  std::string code_error;  // why the editor's text is not the attempt's script
  bool shows_code_error = false;
  std::int64_t resets = 0;  // the editor discards its text when this changes

  Shown shown = Shown::attempt;
  bool is_of_solution = false;  // `replay` and the searches are about the challenge's solution
  challenge::Replay replay;
  std::optional<Action> tool;

  std::int64_t job = 0;  // the host's number of the running searches
  std::optional<JobResult> searched;

  std::optional<Hop> hop;
  bool keeps_playing = false;

  const Challenge& rules() const { return *reference.challenge; }
  bool breaks() const { return rules().kind == ChallengeKind::break_it; }
};

// The player's moves up to the cursor.
std::vector<Input> moves_made(const Scene& scene);
// The moves that the player can make at the cursor.
std::vector<Input> possible_moves(const Scene& scene);
// The goal is reached at the cursor, or the searches have accepted the answer or the fix.
bool is_solved(const Scene& scene);
bool is_at_end(const Scene& scene);

// Animates one step, or all steps. A step that is being animated is finished first.
void hop_forward(Scene& scene, bool keep_playing);
void hop_back(Scene& scene);
// Stops the animation and moves the cursor.
void stop_at(Scene& scene, Time time_us);
// One frame of the animation.
void advance_hop(Scene& scene, double dt_s);

}  // namespace netsplit::ui
