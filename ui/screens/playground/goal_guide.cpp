#include "ui/screens/playground/goal_guide.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/run/fault_end.h"
#include "core/scenario/playgrounds/remedy.h"
#include "core/scenario/registry.h"
#include "ui/analysis/frame_budget.h"
#include "ui/screens/playground/goals.h"
#include "ui/screens/playground/remedy_comparison.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

// The remedy can stop only harm that would happen without it.
bool needs_run_without_remedy(const Scene& scene, const Goal& goal) {
  return goal.status == LiveStatus::prevented && is_remedy_on(scene.scenario, scene.session());
}

Scenario rehearsed_scenario(const Scene& scene, const Goal& goal) {
  if (needs_run_without_remedy(scene, goal)) {
    if (Result<Scenario> without = run_with_remedy(scene, false)) return std::move(without).value();
  }
  Scenario present = scene.scenario;
  present.setup = scene.timeline->setup();
  return present;
}

// Some faults do harm only if they last and then end, and others only after earlier ones have
// ended.
std::vector<std::vector<PlannedMove>> with_delays(const Scene& scene,
                                                  const std::vector<PlannedMove>& moves,
                                                  Time interval_s) {
  constexpr Time delay_max_s = 16;
  std::vector<std::vector<PlannedMove>> delayed;
  for (Time delay_s = 0; delay_s <= delay_max_s; delay_s += interval_s)
    delayed.emplace_back(moves).front().wait_us += delay_s * playback_second_us(scene.scenario);
  return delayed;
}

// The playground's own repairs come first.
std::vector<PlannedMove> candidate_repairs(const Scene& scene) {
  std::vector<PlannedMove> repairs;
  if (scene.live.plan.size() > 0 || !standing_faults(scene.session()).needs_repair) return repairs;
  const auto is_repair = [](const Input& input) {
    return ends_a_fault(input.action) || input.action == Action::clock_ntp;
  };
  const Playground& playground = *scene.scenario.playground;
  for (std::size_t i = 0; i < playground.suggestions.size(); ++i) {
    const std::vector<Input>& inputs = playground.suggestions[i].then;
    if (!inputs.empty() && std::all_of(inputs.begin(), inputs.end(), is_repair))
      repairs.push_back(listed_move(playground, i));
  }
  for (const std::vector<PlannedMove>& moves : with_delays(scene, {healing_move(scene)}, 4))
    repairs.push_back(moves.front());
  return repairs;
}

// Returns false if the fault has no duration to stretch.
bool stretch_fault(GuidedFault& fault, std::int64_t factor) {
  const std::vector<PlannedMove> before = fault.moves;
  for (PlannedMove& move : fault.moves) {
    move.suggestion.for_us *= factor;
    for (Input& input : move.suggestion.then) input.duration_us *= factor;
  }
  fault.stretch = factor;
  return fault.moves != before;
}

// The goal's solution comes first, then the suggestions and the other solutions, and then longer
// faults.
std::vector<GuidedFault> candidate_faults(const Playground& playground, const Goal& goal) {
  std::vector<GuidedFault> faults;
  if (goal.solution && goal.solution->moves.empty()) return faults;
  const auto add = [&](const std::vector<PlannedMove>& moves, const std::string& title) {
    const auto is_known = [&](const GuidedFault& fault) { return fault.moves == moves; };
    if (moves.empty() || std::any_of(faults.begin(), faults.end(), is_known)) return;
    faults.push_back({title.empty() ? moves.front().suggestion.title : title, 1, moves});
  };
  if (goal.solution) add(goal.solution->moves, goal.solution->title);
  for (std::size_t i = 0; i < playground.suggestions.size(); ++i)
    add({listed_move(playground, i)}, {});
  for (const Goal& other : playground.goals) {
    if (other.solution) add(other.solution->moves, other.solution->title);
  }
  const std::size_t plain_count = faults.size();
  for (const std::int64_t factor : {2, 4}) {
    for (std::size_t i = 0; i < plain_count; ++i) {
      GuidedFault longer = faults[i];
      if (stretch_fault(longer, factor)) faults.push_back(std::move(longer));
    }
  }
  return faults;
}

std::vector<std::string_view> names_in(const netsplit::Settings& settings) {
  std::vector<std::string_view> names;
  names.reserve(settings.size());
  for (const auto& [name, value] : settings) names.emplace_back(name);
  return names;
}

std::optional<SettingChange> first_difference(const Session& session, const Setup& wanted,
                                              const std::vector<std::string_view>& names) {
  for (const std::string_view name : names) {
    const ParameterInfo* info = find_setting(session.protocol(), name);
    if (info != nullptr && setting_value(session.setup(), *info) != setting_value(wanted, *info))
      return SettingChange{info, setting_value(wanted, *info)};
  }
  return std::nullopt;
}

}  // namespace

bool has_other_settings(const Setup& setup, const Setup& other) {
  return setup.network != other.network ||
         !std::is_permutation(setup.parameters.begin(), setup.parameters.end(),
                              other.parameters.begin(), other.parameters.end());
}

bool is_untouched(const Scene& scene) {
  const Setup& setup = scene.timeline->head().setup();
  const Setup& original = original_playground(scene).setup;
  const auto is_users = [](const Input& input) { return input.by_hand; };
  return scene.live.plan.size() == 0 && !has_other_settings(setup, original) &&
         std::none_of(setup.script.begin(), setup.script.end(), is_users);
}

PlannedMove healing_move(const Scene& scene) {
  PlannedMove move;
  move.suggestion.then = repairs_of_standing_faults(scene.session());
  return move;
}

Scenario solution_start(const Scene& scene, const Goal& goal) {
  Scenario start = original_playground(scene);
  std::erase_if(start.setup.script, [](const Input& input) { return input.by_hand; });
  if (remedy_of(start) != nullptr) {
    if (auto switched = with_remedy_switched(start, goal.remedy.value_or(false), start.setup))
      start = std::move(switched).value();
  }
  const Result<std::unique_ptr<Session>> made = make_session(start.setup);
  if (!made) return start;
  const ProtocolInfo& protocol = made.value()->protocol();
  if (!has_settings(start.setup, protocol, goal.with))
    apply_settings(start.setup, protocol, goal.with);
  if (goal.solution) apply_settings(start.setup, protocol, goal.solution->with);
  return start;
}

void GoalGuide::follow(const Scene& scene, const Goal* goal, const GoalEvidence& evidence) {
  constexpr int budget_ms = 4;
  if (goal == nullptr) {
    if (goal_) *this = {};
    return;
  }
  evidence_ = evidence;
  if (!goal_ || *goal_ != *goal || generation_ != scene.generation()) {
    goal_ = *goal;
    generation_ = scene.generation();
    tried_us_ = never_us;
    forecast_from_us_ = never_us;
    begin_search(scene);
  }
  const std::tuple run{scene.run_key(), scene.live.plan.size()};
  if (std::exchange(forecast_of_, run) != run || scene.timeline->cursor_us() < forecast_from_us_)
    begin_forecast(scene);
  const FrameBudget budget(budget_ms);
  while (is_busy() && budget.has_time_after(Rehearsal::slice_steps))
    (is_timing() ? timing_ : is_forecasting() ? forecast_ : search_)->advance();
}

// A solution needs no rehearsal with its own settings.
void GoalGuide::begin_search(const Scene& scene) {
  search_.reset();
  faults_.clear();
  solution_setup_ = solution_start(scene, *goal_).setup;
  if (goal_->pair || required_change(scene)) return;
  faults_ = candidate_faults(*scene.scenario.playground, *goal_);
  Scenario fresh = rehearsed_scenario(scene, *goal_);
  fresh.setup.script = solution_setup_.script;
  if (goal_->solution && !has_other_settings(fresh.setup, solution_setup_)) return;
  Result<Timeline> run = open_timeline(fresh);
  if (!run) return faults_.clear();
  const Time start_us = fresh.playground->start_us;
  std::vector<MovePlan> plans;
  plans.reserve(faults_.size());
  for (const GuidedFault& fault : faults_) plans.emplace_back(fault.moves, start_us);
  search_.emplace(std::move(fresh), std::move(run).value(), start_us, std::move(plans), *goal_,
                  evidence_);
}

// No goal of the library is met by waiting alone, so its untouched runs need no forecast.
void GoalGuide::begin_forecast(const Scene& scene) {
  forecast_.reset();
  timing_.reset();
  delayed_.clear();
  const Time now_us = forecast_from_us_ = scene.timeline->cursor_us();
  const bool is_listed = &original_playground(scene) != &scene.scenario;
  if ((is_listed && is_untouched(scene)) || goal_->pair ||
      rate_at_cursor(scene, Action::chaos).is_on() || required_change(scene))
    return;
  repairs_ = candidate_repairs(scene);
  std::vector<MovePlan> plans{scene.live.plan};
  for (const PlannedMove& repair : repairs_) plans.emplace_back(std::vector{repair}, now_us);
  forecast_ = rehearse_from_cursor(scene, std::move(plans));
}

std::optional<Rehearsal> GoalGuide::rehearse_from_cursor(const Scene& scene,
                                                         std::vector<MovePlan> plans) const {
  Scenario scenario = rehearsed_scenario(scene, *goal_);
  Result<Timeline> run = needs_run_without_remedy(scene, *goal_)
                             ? open_timeline(scenario)
                             : Result<Timeline>(scene.timeline->copy_up_to_cursor());
  if (!run) return std::nullopt;
  return Rehearsal(std::move(scenario), std::move(run).value(), scene.timeline->cursor_us(),
                   std::move(plans), *goal_, evidence_);
}

void GoalGuide::begin_timing(const Scene& scene, const std::vector<PlannedMove>& moves) {
  delayed_ = with_delays(scene, moves, 2);
  std::vector<MovePlan> plans;
  plans.reserve(delayed_.size());
  for (const std::vector<PlannedMove>& one : delayed_)
    plans.emplace_back(one, scene.timeline->cursor_us());
  timing_ = rehearse_from_cursor(scene, std::move(plans));
}

std::optional<TimedMoves> GoalGuide::take_timed_moves() {
  if (delayed_.empty() || is_timing()) return std::nullopt;
  const bool has_succeeded = timing_ && timing_->success();
  const std::size_t chosen = has_succeeded ? timing_->success()->plan : 0;
  timing_.reset();
  return TimedMoves{std::exchange(delayed_, {})[chosen], has_succeeded};
}

// The window checks its goals at other instants than a rehearsal, so it gets a little longer.
bool GoalGuide::is_on_course(const Scene& scene) const {
  if (!forecast_ || !forecast_->success()) return false;
  const auto [plan, met_us] = *forecast_->success();
  return plan == 0 && scene.timeline->cursor_us() <= met_us + playback_second_us(scene.scenario);
}

const PlannedMove* GoalGuide::repair() const {
  if (!forecast_ || !forecast_->success() || forecast_->success()->plan == 0) return nullptr;
  return &repairs_[forecast_->success()->plan - 1];
}

const GuidedFault* GoalGuide::fault() const {
  if (!search_) return faults_.empty() ? nullptr : &faults_.front();
  return search_->success() ? &faults_[search_->success()->plan] : nullptr;
}

// A fault that was cancelled, or that lies beyond the cursor, has not been tried.
bool GoalGuide::has_tried(const Scene& scene) const {
  if (scene.timeline->cursor_us() < tried_us_) return false;
  const AppliedInput* latest = latest_user_input(scene);
  return scene.live.plan.size() > 0 || (latest != nullptr && latest->input.at_us >= tried_us_);
}

void GoalGuide::note_tried(const Scene& scene) {
  tried_us_ = scene.timeline->cursor_us();
  generation_ = scene.generation();  // a closing stage may have restarted for the fault
}

std::optional<SettingChange> GoalGuide::required_change(const Scene& scene) const {
  const Session& session = scene.session();
  if (const Remedy* remedy = remedy_of(scene.scenario)) {
    const bool is_on = is_remedy_on(scene.scenario, session);
    const bool is_wanted = goal_->remedy.value_or(is_on && goal_->status != remedy->against);
    // A remedy with alternatives has no one switch, so the button names the user's own setting.
    if (is_on && !is_wanted && remedy->settings.size() > 1) {
      for (const netsplit::Settings& settings : remedy->settings) {
        if (!has_settings(session.setup(), session.protocol(), settings)) continue;
        if (const auto change = first_difference(session, solution_setup_, names_in(settings)))
          return change;
      }
    }
    if (is_on != is_wanted) return SettingChange{nullptr, is_wanted ? 1 : 0};
  }
  if (has_settings(session.setup(), session.protocol(), goal_->with)) return std::nullopt;
  return first_difference(session, solution_setup_, names_in(goal_->with));
}

std::optional<SettingChange> GoalGuide::change_towards_solution(const Scene& scene) const {
  const Session& session = scene.session();
  if (solution_setup_.protocol != session.setup().protocol) return std::nullopt;
  std::vector<std::string_view> names{"network.latency", "network.loss"};
  for (const ParameterInfo& info : session.protocol().parameters) names.emplace_back(info.name);
  return first_difference(session, solution_setup_, names);
}

}  // namespace netsplit::ui
