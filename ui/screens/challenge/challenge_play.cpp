#include "ui/screens/challenge/challenge_play.h"

#include <algorithm>

#include "core/library/challenge/moves.h"
#include "ui/screens/challenge/rules_and_reasons.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {
namespace {

constexpr double single_hop_s = 0.6;
constexpr double whole_run_s = 20;  // playing is faster if the run has many steps

// The middle of the gap after the session's last step, where messages are visibly in flight.
Time stop_after(const Session& session) {
  const Time end_us = std::min(session.next_due_us(), session.setup().until_us);
  const Time gap_us = end_us - session.now_us();
  return session.now_us() +
         (session.next_due_us() == never_us ? std::min(gap_us / 2, seconds(1)) : gap_us / 2);
}

double hop_duration_s(const Scene& scene, const ChallengePlay& play) {
  if (!play.keeps_playing) return single_hop_s;
  const auto steps = static_cast<double>(scene.timeline->head().steps());
  return std::clamp(whole_run_s / (steps + 1), 0.1, single_hop_s);
}

// A counterexample and a solution have made their point at the violation.
bool has_reached_finding(const ChallengePlay& play) {
  return play.replay.finding && play.hop->from_us < play.replay.finding_us &&
         play.replay.finding_us <= play.hop->to_us;
}

}  // namespace

std::vector<Input> moves_made(const Scene& scene, const ChallengePlay& play) {
  std::vector<Input> made;
  for (const challenge::PlayedMove& move : play.replay.moves) {
    if (static_cast<std::int64_t>(move.index) < scene.session().script_applied())
      made.push_back(move.input);
  }
  return made;
}

std::vector<Input> possible_moves(const Scene& scene, const ChallengePlay& play) {
  if (play.shown != ChallengePlay::Shown::attempt || is_solved(scene, play) || is_at_end(scene))
    return {};
  return challenge::legal_moves(play.rules(), scene.session(), moves_made(scene, play));
}

bool is_solved(const Scene& scene, const ChallengePlay& play) {
  if (play.searched && play.searched->standing == PropertyStatus::holds) return true;
  return play.breaks() && play.replay.finding &&
         scene.timeline->cursor_us() >= play.replay.finding_us;
}

bool asks_for_reason(const Scene& scene, const ChallengePlay& play) {
  if (!play.answers_impossible || !play.earns_credit || play.is_of_solution ||
      !is_solved(scene, play))
    return false;
  const std::span<const ImpossibilityReason> reasons = impossibility_reasons(play.reference.id);
  return !reasons.empty() && (!play.reason || !reasons[*play.reason].rebuttal.empty());
}

bool is_at_end(const Scene& scene) {
  return scene.timeline->cursor_us() >= scene.session().setup().until_us;
}

void hop_forward(Scene& scene, ChallengePlay& play, bool keep_playing) {
  const Timeline& timeline = *scene.timeline;
  if (play.hop && !play.keeps_playing) scene.jump_to_time(play.hop->to_us);
  stop_at(scene, play, timeline.cursor_us());
  const Time until_us = scene.session().setup().until_us;
  const Time event_us = std::min(scene.session().next_due_us(), until_us);
  if (is_at_end(scene) || !scene.simulate_to(event_us, challenge::run_steps_max)) return;
  play.hop = {timeline.cursor_us(), event_us, until_us, 0};
  if (event_us < until_us) play.hop->to_us = stop_after(*timeline.at(event_us));
  play.keeps_playing = keep_playing;
}

void hop_back(Scene& scene, ChallengePlay& play) {
  const Time last_step_us = scene.session().now_us();
  Time stop_us = stop_after(scene.session());
  if (stop_us >= scene.timeline->cursor_us())
    stop_us = last_step_us == 0 ? 0 : stop_after(*scene.timeline->at(last_step_us - 1));
  stop_at(scene, play, stop_us);
}

void stop_at(Scene& scene, ChallengePlay& play, Time time_us) {
  play.hop.reset();
  play.keeps_playing = false;
  if (time_us == scene.timeline->cursor_us()) return;
  if (scene.simulate_to(time_us, challenge::run_steps_max)) scene.jump_to_time(time_us);
}

void advance_hop(Scene& scene, ChallengePlay& play, double dt_s) {
  if (!play.hop) return;
  ChallengePlay::Hop& hop = *play.hop;
  hop.progress += std::min(dt_s, 0.1) / hop_duration_s(scene, play);
  if (hop.progress < 1 && !scene.reduced_motion) {
    const bool before_event = hop.progress < 0.5;
    const Time from_us = before_event ? hop.from_us : hop.event_us;
    const auto span_us = static_cast<double>((before_event ? hop.event_us : hop.to_us) - from_us);
    const double part = 2 * hop.progress - (before_event ? 0 : 1);
    scene.jump_to_time(from_us + static_cast<Time>(part * span_us));
  } else if (hop.progress >= 1 || !play.keeps_playing) {
    const bool continues = play.keeps_playing && !has_reached_finding(play);
    stop_at(scene, play, hop.to_us);
    if (continues) hop_forward(scene, play, true);
  }
}

}  // namespace netsplit::ui
