#include "ui/screens/playground/remedy_comparison.h"

#include <algorithm>
#include <utility>

#include "core/scenario/playgrounds/remedy.h"
#include "ui/analysis/frame_budget.h"
#include "ui/screens/playground/goals.h"
#include "ui/workspace/link_view.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr double replay_speedup = 2;
constexpr Time replay_reach_s = 20;  // past the harm, within which it must recur

// Where the user's latest series of faults begins. Without one, the last half minute counts.
Time latest_faults_start_us(const Scene& scene) {
  const Time gap_us = 30 * playback_second_us(scene.scenario);
  const Time now_us = scene.timeline->cursor_us();
  const std::vector<Input>& script = scene.timeline->head().setup().script;
  std::optional<Time> start_us;
  for (auto input = script.rbegin(); input != script.rend(); ++input) {
    if (!is_users_fault(*input) || input->at_us > now_us) continue;
    if (start_us && input->at_us < *start_us - gap_us) break;
    start_us = input->at_us;
  }
  return start_us.value_or(now_us - gap_us);
}

}  // namespace

Status open_beside(RunDocument& other, const Scenario& scenario, const Scene& scene) {
  Result<Timeline> timeline = open_timeline(scenario);
  if (!timeline) return timeline.failure();
  other.load(scenario, std::move(timeline).value());
  other.stage = scene.stage;
  other.stage.are_tokens_checked = unused_remedy(other) == nullptr;
  return Done{};
}

bool keep_in_step(RunDocument& other, const Scene& scene) {
  other.now_s = scene.now_s;
  other.touch = scene.touch;
  other.reduced_motion = scene.reduced_motion;
  other.speed = scene.speed;
  other.seek_time(scene.timeline->cursor_us());
  return !other.pending_seek;
}

const Remedy* unused_remedy(const Scene& scene) {
  const Remedy* remedy = remedy_of(scene.scenario);
  const bool is_unused = remedy != nullptr && remedy->is_replayed && !scene.has_exercise() &&
                         !is_remedy_on(scene.scenario, scene.session());
  return is_unused ? remedy : nullptr;
}

// A run that the remedy leaves unchanged keeps its exact inputs.
Result<Scenario> run_with_remedy(const Scene& scene, bool on) {
  const Setup& original = original_playground(scene).setup;
  Scenario present = scene.scenario;
  present.setup = scene.timeline->setup();
  Result<Scenario> switched = with_remedy_switched(present, on, original);
  if (!switched || switched.value().setup == present.setup) return switched;
  present.setup = portable_setup(*scene.timeline);
  return with_remedy_switched(std::move(present), on, original);
}

Status switch_remedy(RunDocument& document, bool on) {
  if (is_remedy_on(document.scenario, document.session()) == on) return Done{};
  Result<Scenario> switched = run_with_remedy(document, on);
  if (!switched) return switched.failure();
  if (remedy_of(document.scenario)->changes.empty()) return document.vary(switched.value().setup);
  const bool was_playing = document.is_playing();
  Status edited = document.edit(std::move(switched).value());
  if (was_playing) document.resume_playback();
  return edited;
}

void RemedyComparison::follow(RunDocument& document, const Incident* harm) {
  is_busy_ = false;
  if (run_ != document.run_key()) note_changed_run(document);
  // A trial simulates the whole run, so playback begins only one for each move of the user's.
  if (harm != nullptr && since_us_ != harm->from_us) {
    const AppliedInput* latest = latest_user_input(document);
    const bool follows_move = latest != nullptr && since_us_ < latest->input.at_us;
    if (follows_move || !document.is_playing()) trial_.reset();
  }
  if (harm != nullptr && !trial_ && !is_trial_refused_) {
    since_us_ = harm->from_us;
    open_trial(document);
    is_trial_refused_ = !trial_;
  }
  follow_trial(document);
  follow_outcomes(document);
  if (rerun_)
    follow_rerun(document);
  else
    follow_replay(document);
}

// Another setting may undo earlier harm, so the trial then looks at the latest faults again. A move
// begins a new case, unless the verdict on the present case is still to come.
void RemedyComparison::note_changed_run(RunDocument& document) {
  const bool has_other_settings = std::get<0>(run_) != document.generation();
  run_ = document.run_key();
  shared_harm_us_ = 0;
  if (has_other_settings) {
    end_replay(document);
    since_us_ = latest_faults_start_us(document);
    has_prevented_harm_ = false;
  } else if (!is_replaying_) {
    const Time now_us = document.timeline->cursor_us();
    const bool is_pending = outcomes_ && outcomes_->trial.verdict == TrialVerdict::pending;
    since_us_ = is_pending ? std::min(since_us_, now_us) : now_us;
  }
  trial_.reset();
  is_trial_refused_ = false;
  if (!is_replaying_) outcomes_.reset();
  if (is_remedy_on(document.scenario, document.session())) open_trial(document);
}

void RemedyComparison::open_trial(const Scene& scene) {
  trial_.reset();
  is_case_shown_ = false;
  if (!remedy_of(scene.scenario)->is_replayed) return;
  Result<Scenario> without = run_with_remedy(scene, false);
  Result<Scenario> with = run_with_remedy(scene, true);
  if (!without || !with || without.value() == with.value()) return;
  Result<RemedyTrial> trial =
      RemedyTrial::open(std::move(without).value(), std::move(with).value(), since_us_);
  if (trial) trial_ = std::move(trial).value();
}

// A replay needs the whole case before it can rewind to its beginning.
void RemedyComparison::follow_trial(const Scene& scene) {
  const int budget_ms =
      scene.is_playing() ? 2 : 40;  // a paused run has no animation to keep smooth
  constexpr std::uint64_t slice_steps = 64;
  if (!trial_) return;
  const Time reach_us = since_us_ + replay_reach_s * playback_second_us(scene.scenario);
  const Time goal_us =
      std::max({scene.timeline->cursor_us(), shared_harm_us_, is_replaying_ ? reach_us : 0});
  const FrameBudget budget(budget_ms);
  do is_busy_ = !trial_->follow(goal_us, slice_steps);
  while (is_busy_ && budget.has_time_after(slice_steps));
  if (!is_busy_ && trial_->found() && !is_case_shown_ &&
      is_remedy_on(scene.scenario, scene.session()))
    show_case(scene);
}

void RemedyComparison::show_case(const Scene& scene) {
  outcomes_ = std::make_unique<Outcomes>();
  outcomes_->revealed_us = std::exchange(shared_revealed_us_, never_us);
  is_case_shown_ = true;
  const Status opened = open_beside(outcomes_->without, trial_->without(), scene);
  NETSPLIT_ASSERT(opened.ok());  // the trial has opened the same scenario
}

void RemedyComparison::follow_outcomes(const Scene& scene) {
  if (!outcomes_ || !is_case_shown_) return;
  const Time now_us = scene.timeline->cursor_us();
  const bool awaits_rewind = is_replaying_ && !has_rewound_;
  TrialCase& shown = outcomes_->trial = *trial_->found();
  if (awaits_rewind || now_us < shown.decisive_us()) shown.verdict = TrialVerdict::pending;
  const bool is_pending = shown.verdict == TrialVerdict::pending;
  outcomes_->revealed_us = is_pending ? never_us : std::min(outcomes_->revealed_us, now_us);
  has_prevented_harm_ = has_prevented_harm_ || shown.verdict == TrialVerdict::held;
  if (outcomes(scene) != nullptr && !keep_in_step(outcomes_->without, scene)) is_busy_ = true;
}

Outcomes* RemedyComparison::outcomes(const Scene& scene) const {
  constexpr Time verdict_shown_s = 6;
  if (!outcomes_ || (run_ != scene.run_key() && !is_replaying_)) return nullptr;
  const Time now_us = scene.timeline->cursor_us();
  const bool is_over =
      now_us - verdict_shown_s * playback_second_us(scene.scenario) > outcomes_->revealed_us;
  return is_over || now_us < outcomes_->trial.from_us ? nullptr : outcomes_.get();
}

std::optional<TrialVerdict> RemedyComparison::verdict() const {
  if (trial_ && trial_->found()) return trial_->found()->verdict;
  return is_busy_ ? std::optional(TrialVerdict::pending) : std::nullopt;
}

void RemedyComparison::describe(const Scene& scene, LinkView& view) const {
  if (rerun_) view["rerun"] = std::to_string(rerun_->end_us);
  if (!trial_ || !is_remedy_on(scene.scenario, scene.session())) return;
  const Outcomes* shown = outcomes(scene);
  view["trial"] = std::to_string(shown != nullptr ? since_us_ : scene.timeline->cursor_us());
  if (shown == nullptr) return;
  view["trial_end"] = std::to_string(shown->trial.to_us);
  if (shown->revealed_us != never_us) view["revealed"] = std::to_string(shown->revealed_us);
  if (is_replaying_remedy()) view["replay"] = "";
}

void RemedyComparison::restore(RunDocument& document, LinkView& view) {
  if (const std::optional<Time> end_us = take_number(view, "rerun")) {
    rerun_ = Rerun{*end_us, false};
    begin_replay(document);
    has_rewound_ = true;
  }
  const std::optional<Time> since_us = take_number(view, "trial");
  if (!since_us || !is_remedy_on(document.scenario, document.session())) return;
  const Time latest_us =
      document.timeline->cursor_us() + 2 * replay_reach_s * playback_second_us(document.scenario);
  since_us_ = std::min(*since_us, latest_us);
  shared_harm_us_ = std::min(take_number(view, "trial_end").value_or(0), latest_us);
  shared_revealed_us_ = take_number(view, "revealed").value_or(never_us);
  outcomes_.reset();
  has_prevented_harm_ = false;
  open_trial(document);
  is_busy_ = true;
  if (!take_text(view, "replay") || !trial_ || is_replaying_) return;
  begin_replay(document);
  has_rewound_ = true;
}

void RemedyComparison::begin_replay(RunDocument& document) {
  document.set_speed(document.speed * replay_speedup);
  document.live.is_replaying = is_replaying_ = true;
}

Status RemedyComparison::replay(RunDocument& document, const Incident& harm) {
  end_replay(document);
  const bool is_tried = trial_ && since_us_ == harm.from_us && run_ == document.run_key();
  since_us_ = harm.from_us;
  if (!is_tried) open_trial(document);
  if (Status switched = switch_remedy(document, true); !switched) return switched;
  run_ = document.run_key();
  outcomes_.reset();
  document.stop();
  document.live.plan = {};
  begin_replay(document);
  has_rewound_ = false;
  return Done{};
}

void RemedyComparison::follow_replay(RunDocument& document) {
  if (!is_replaying_ || is_busy_) return;
  if (!is_case_shown_) {
    outcomes_.reset();
    document.say_toast(
        phrase("After your move, that failure does not happen even without the remedy, which "
               "stays on."));
    return end_replay(document);
  }
  const TrialCase& trial = outcomes_->trial;
  const Time decisive_us = trial_->found()->decisive_us();
  document.live.stop_us = decisive_us;
  if (!std::exchange(has_rewound_, true)) {
    document.seek_time(document.reduced_motion ? decisive_us : trial.from_us);
    document.autoplay();
    is_busy_ = true;
  } else if (trial.verdict != TrialVerdict::pending) {
    end_replay(document);
    document.play(false);
  } else if (is_paused_at_violation(document)) {
    document.play(true);
  }
}

void RemedyComparison::replay_faults(RunDocument& document) {
  constexpr Time lead_in_s = 1;
  const Time second_us = playback_second_us(document.scenario);
  const Time now_us = document.timeline->cursor_us();
  const std::vector<Input>& script = document.timeline->head().setup().script;
  const auto last = std::find_if(script.rbegin(), script.rend(), [&](const Input& input) {
    return is_users_fault(input) && input.at_us <= now_us;
  });
  if (last == script.rend() || document.reduced_motion) return;
  const Rerun rerun{std::min(now_us, last->at_us + replay_reach_s * second_us),
                    document.is_playing()};
  note_changed_run(document);
  rerun_ = rerun;
  begin_replay(document);
  has_rewound_ = true;
  document.seek_time(since_us_ - lead_in_s * second_us);
  document.autoplay();
}

// The replay pauses at whatever the new setting leads to: a violation, or the remedy's verdict.
void RemedyComparison::follow_rerun(RunDocument& document) {
  if (is_busy_) return;
  const Rerun rerun = *rerun_;
  const bool has_case = is_case_shown_ && trial_;
  if (has_case) document.live.stop_us = trial_->found()->decisive_us();
  const bool has_result = is_paused_at_violation(document) ||
                          (has_case && outcomes_->trial.verdict != TrialVerdict::pending);
  if (!has_result && (has_case || document.timeline->cursor_us() < rerun.end_us)) return;
  end_replay(document);
  if (has_result || !rerun.was_playing) document.play(false);
}

void RemedyComparison::end_replay(RunDocument& document) {
  if (!std::exchange(is_replaying_, false)) return;
  document.set_speed(document.speed / replay_speedup);
  rerun_.reset();
  document.live.is_replaying = false;
  document.live.stop_us = never_us;
}

}  // namespace netsplit::ui
