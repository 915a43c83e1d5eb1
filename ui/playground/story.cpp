#include "ui/playground/story.h"

#include <algorithm>
#include <utility>

#include "core/library/library.h"
#include "ui/analysis/frame_budget.h"
#include "ui/text/strings.h"
#include "ui/workspace/knobs.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr double replay_speedup = 2;
constexpr double notice_life_s = 10;
// In seconds of playback.
constexpr Time harm_age_max_s = 30;  // older harm is not tried unless the user asks
constexpr Time replay_reach_s = 20;  // past the harm, within which it must recur

const Remedy* remedy_of(const Scene& scene) {
  const std::optional<Remedy>& remedy = scene.scenario.playground->remedy;
  return remedy ? &*remedy : nullptr;
}

bool has_remedy_on(const Scene& scene) {
  const Remedy* remedy = remedy_of(scene);
  return remedy != nullptr &&
         is_remedy_on(*remedy, scene.session().setup(), scene.session().protocol());
}

Scenario with_setup(Scenario scenario, Setup setup) {
  scenario.setup = std::move(setup);
  return scenario;
}

Time latest_user_input_us(const Scene& scene) {
  Time latest_us = -1;
  for (const AppliedInput& applied : scene.timeline->journal().inputs()) {
    if (applied.input.by_hand && applied.step <= scene.timeline->cursor_step())
      latest_us = applied.input.at_us;
  }
  return latest_us;
}

}  // namespace

Story::RunKey Story::key_of(const Scene& scene) {
  return {scene.generation(), scene.timeline->branch(),
          scene.timeline->head().setup().script.size()};
}

void Story::follow(Workspace& workspace) {
  is_busy_ = false;
  if (workspace.pending_seek) return;
  if (opened_ != workspace.opened) {
    end_replay(workspace);
    *this = {};
    opened_ = workspace.opened;
  }
  if (run_ != key_of(workspace)) note_changed_run(workspace);
  workspace.stage.are_tokens_checked = remedy_of(workspace) == nullptr || has_remedy_on(workspace);
  follow_trial(workspace);
  follow_replay(workspace);
  if (!workspace.pending_seek) assess_run(workspace);
}

// Another setting may undo the last harm, so the new trial looks at that harm again.
void Story::note_changed_run(Workspace& workspace) {
  const Time now_us = workspace.timeline->cursor_us();
  const Time oldest_us = now_us - harm_age_max_s * playback_second_us(workspace.scenario);
  const bool is_other_past = std::get<0>(run_) != workspace.generation();
  const Remedy* remedy = remedy_of(workspace);
  const Incident* harm = remedy != nullptr ? report_.latest(remedy->against) : nullptr;
  if (outcomes_ && outcomes_->trial.verdict != TrialVerdict::pending)
    since_us_ = outcomes_->trial.to_us;
  since_us_ = std::min(std::max(since_us_, oldest_us), now_us);
  if (is_other_past) since_us_ = harm != nullptr ? harm->from_us : oldest_us;
  note_changed_setting(workspace);
  end_replay(workspace);
  run_ = key_of(workspace);
  assessed_ = {};
  if (is_other_past) assessed_us_ = now_us;
  if (is_other_past || now_us < replayed_until_us_) replayed_until_us_ = -1;
  trial_.reset();
  outcomes_.reset();
  if (remedy == nullptr) return;

  const ProtocolInfo& protocol = workspace.session().protocol();
  if (!has_remedy_on(workspace)) {
    without_remedy_ = settings_changed_by(*remedy, workspace.session().setup(), protocol);
    return;
  }
  const Scenario* listed = find_scenario(workspace.scenario.id);
  if (without_remedy_.empty() && listed != nullptr)
    without_remedy_ = settings_changed_by(*remedy, listed->setup, protocol);
  Setup without = portable_setup(*workspace.timeline);
  apply_settings(without, protocol, without_remedy_);
  if (!is_remedy_on(*remedy, without, protocol)) (void)open_trial(workspace, without);
}

void Story::note_changed_setting(const Scene& scene) {
  const Setup& setup = scene.session().setup();
  const std::optional<Setup> before = std::exchange(settings_, setup);
  if (!before) return;
  for (const Knob& knob : scene.scenario.playground->knobs) {
    const ParameterInfo* info = find_setting(scene.session().protocol(), knob.name);
    if (info == nullptr || setting_value(*before, *info) == setting_value(setup, *info)) continue;
    changed_setting_ = knob.name;
    changed_s_ = scene.now_s;
  }
}

std::string Story::notice(const Scene& scene) const {
  if (scene.now_s - changed_s_ > notice_life_s) return {};
  for (const Knob& knob : scene.scenario.playground->knobs) {
    if (knob.name != changed_setting_) continue;
    return t("You changed \"{}\", so the run was replayed from its start with the same faults.",
             {knob_title(scene.scenario, knob)});
  }
  return {};
}

Status Story::open_trial(const Scene& scene, const Setup& without) {
  const Setup own =
      has_remedy_on(scene) ? scene.timeline->setup() : portable_setup(*scene.timeline);
  Result<Scenario> with = with_remedy(with_setup(scene.scenario, own));
  if (!with) return with.failure();
  Result<RemedyTrial> trial =
      RemedyTrial::open(with_setup(scene.scenario, without), std::move(with).value(), since_us_);
  if (!trial) return trial.failure();
  trial_ = std::move(trial).value();
  return Done{};
}

const Incident* Story::replayable_harm(const Scene& scene) const {
  const Remedy* remedy = remedy_of(scene);
  if (remedy == nullptr || replay_ || has_remedy_on(scene)) return nullptr;
  const Incident* harm = report_.latest(remedy->against);
  return harm != nullptr && harm->from_us > replayed_until_us_ ? harm : nullptr;
}

Status Story::replay(Workspace& workspace) {
  const Incident* harm = replayable_harm(workspace);
  if (harm == nullptr) return Error{phrase("This run has no failure to replay with a remedy.")};
  since_us_ = harm->from_us;
  outcomes_.reset();
  if (const Status opened = open_trial(workspace, workspace.timeline->setup()); !opened)
    return opened;
  if (remedy_of(workspace)->changes.empty()) {
    if (const Status varied = workspace.vary(trial_->with().setup); !varied) return varied;
    settings_ = workspace.session().setup();
    run_ = key_of(workspace);
  }
  workspace.stop();
  workspace.live.waiting.reset();
  replay_ = {since_us_, workspace.speed, false};
  return Done{};
}

// A replay needs the whole case before it can rewind to its beginning.
void Story::follow_trial(Workspace& workspace) {
  constexpr int budget_ms = 2;
  constexpr std::uint64_t slice_steps = 64;
  if (!trial_) return;
  const Time now_us = workspace.timeline->cursor_us();
  const Time second_us = playback_second_us(workspace.scenario);
  const Time goal_us = replay_ ? replay_->harm_us + replay_reach_s * second_us : now_us;
  const FrameBudget budget(budget_ms);
  do is_busy_ = !trial_->follow(goal_us, slice_steps);
  while (is_busy_ && budget.has_time_after(slice_steps));
  if (is_busy_ || !trial_->found()) return;
  if (!outcomes_ && since_us_ <= trial_->found()->harm.from_us) show_case(workspace);
  if (!outcomes_) return;

  TrialCase& shown = outcomes_->trial;
  const bool awaits_rewind = replay_ && !replay_->has_rewound;
  shown = *trial_->found();
  if (awaits_rewind || now_us < shown.to_us) shown.verdict = TrialVerdict::pending;
  for (Outcomes::Side& side : outcomes_->sides) {
    const bool is_complete = replay_ && &side == &outcomes_->sides.front();
    const Time side_us = is_complete     ? shown.to_us
                         : awaits_rewind ? shown.from_us
                                         : std::clamp(now_us, shown.from_us, shown.to_us);
    side.run.now_s = workspace.now_s;
    if (side.run.timeline->cursor_us() != side_us && !side.run.pending_seek)
      side.run.seek_time(side_us);
    else
      side.run.advance_run(0);
    is_busy_ = is_busy_ || side.run.pending_seek.has_value();
  }
}

void Story::show_case(const Scene& scene) {
  outcomes_ = std::make_unique<Outcomes>();
  since_us_ = trial_->found()->to_us;
  for (Outcomes::Side& side : outcomes_->sides) {
    const bool has_remedy = &side == &outcomes_->sides.back();
    const Scenario& scenario = has_remedy ? trial_->with() : trial_->without();
    side.run.load(scenario, open_timeline(scenario).value());
    side.run.stage = scene.stage;
    side.run.stage.are_tokens_checked = has_remedy;
  }
}

Outcomes* Story::outcomes(const Scene& scene) const {
  const bool is_before = outcomes_ && scene.timeline->cursor_us() < outcomes_->trial.from_us;
  return is_before || run_ != key_of(scene) ? nullptr : outcomes_.get();
}

void Story::follow_replay(Workspace& workspace) {
  if (!replay_ || is_busy_) return;
  if (!outcomes_) return end_replay(workspace);
  const TrialCase& trial = outcomes_->trial;
  if (!std::exchange(replay_->has_rewound, true)) {
    workspace.set_speed(replay_->speed * replay_speedup);
    workspace.seek_time(workspace.reduced_motion ? trial.to_us : trial.from_us);
    workspace.autoplay();
    is_busy_ = true;
  } else if (trial.verdict != TrialVerdict::pending) {
    replayed_until_us_ = trial.to_us;
    end_replay(workspace);
    workspace.play(false);
  } else if (is_paused_at_violation(workspace)) {
    workspace.play(true);
  }
}

void Story::end_replay(Workspace& workspace) {
  if (replay_) workspace.set_speed(replay_->speed);
  replay_.reset();
}

void Story::assess_run(Workspace& workspace) {
  const Timeline& timeline = *workspace.timeline;
  const Time now_us = timeline.cursor_us();
  const bool is_prevented = outcomes_ && outcomes_->trial.verdict == TrialVerdict::held;
  const Time quarter_second_us = std::max<Time>(1, playback_second_us(workspace.scenario) / 4);
  const std::tuple state{timeline.cursor_step(), now_us / quarter_second_us, is_prevented,
                         static_cast<int>(language())};
  if (std::exchange(assessed_, state) == state) return;
  const RunMoment moment{workspace.scenario, workspace.session(), timeline.trace(),
                         workspace.views.shown(), now_us};
  report_ = assess(moment);
  pause_at_new_violation(workspace, std::exchange(assessed_us_, now_us));
  goals_.check(workspace, moment, report_, is_prevented);
}

// The run pauses once for each thing that the user does, however many violations follow.
void Story::pause_at_new_violation(Workspace& workspace, Time since_us) const {
  if (!workspace.is_playing() || replay_) return;
  const Time input_us = latest_user_input_us(workspace);
  const auto first =
      std::find_if(report_.incidents.begin(), report_.incidents.end(), [&](const Incident& one) {
        return one.kind == LiveStatus::violated && one.from_us >= input_us;
      });
  if (first != report_.incidents.end() && first->from_us > since_us) pause_at_violation(workspace);
}

}  // namespace netsplit::ui
