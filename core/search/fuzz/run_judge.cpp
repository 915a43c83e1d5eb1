#include "core/search/fuzz/run_judge.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/run/faults/fault_entries.h"
#include "core/run/faulty_property.h"
#include "core/sim/activity/recovery.h"

namespace netsplit::fuzz {
namespace {

check::FaultModel model_without_limits() {
  check::FaultModel model;
  model.kinds.fill(check::FaultBounds{});
  return model;
}

}  // namespace

void RunTally::add(const JudgedRun& run) {
  NETSPLIT_ASSERT(run.finished && run.results.size() == properties.size());
  for (std::size_t i = 0; i < properties.size(); ++i) {
    if (run.results[i] == JudgedRun::Result::undecided) ++properties[i].undecided_runs;
    if (run.results[i] != JudgedRun::Result::satisfied) continue;
    ++properties[i].runs;
    properties[i].struck |= run.struck;
  }
  coverage.merge(run.coverage);
}

RunJudge::RunJudge(const Setup& own, const std::optional<check::FaultModel>& model,
                   std::vector<check::SweptProperty> properties, const SearchControl& control)
    : control_(control), any_fault_(model_without_limits(), own), judged_(std::move(properties)) {
  if (model) model_.emplace(*model, own);
  std::erase_if(judged_, [](const check::SweptProperty& one) { return !one.judged; });
}

void RunJudge::exclude(std::string_view property) {
  std::erase_if(judged_, [&](const check::SweptProperty& one) { return one.name == property; });
}

// A handler that exceeds its limit is very slow, and would do so again and again.
bool RunJudge::must_end(const Session& session, JudgedRun& run) const {
  return look_for_violation(session, run) || handler_error(session.properties()) != nullptr;
}

void RunJudge::finish(const Session& session, JudgedRun& run) const {
  using Judged = JudgedRun::Result;
  run.finished = true;
  run.ran_away = run.ran_away || session.ending() == Ending::too_many_steps;
  run.complete = session.ending() == Ending::quiet || session.ending() == Ending::end_of_time;
  const bool has_failed = handler_error(session.properties()) != nullptr;
  for (const PropertyState& state : session.properties()) {
    Judged& result = run.results.emplace_back(Judged::not_judged);
    if (state.standing == PropertyStatus::holds) result = Judged::satisfied;
    if (run.complete ? state.standing == PropertyStatus::open
                     : has_failed && state.kind == PropertyKind::finally)
      result = Judged::undecided;
  }
  if (!run.finding) look_for_violation(session, run);
  // A run outside the model is no evidence for a pass, whatever its generator has intended.
  if (model_ && run.is_inside_model)
    run.is_inside_model = !model_->exceeded_by(session.setup(), session.counters());
  for (const check::SweptProperty& property : judged_) {
    Judged& result = run.results[property.place];
    if (property.needs_model && !run.is_inside_model && result == Judged::satisfied)
      result = Judged::not_judged;
  }
}

check::FaultSet RunJudge::struck_in(const Session& session) const {
  using Kind = check::FaultKind;
  Setup applied = session.setup();
  applied.script.resize(static_cast<std::size_t>(session.script_applied()));
  check::FaultSet kinds = any_fault_.injected_in(applied);
  for (const Kind kind : {Kind::loss, Kind::duplicate}) {
    if (any_fault_.happens_by_chance(kind)) kinds |= set_of(kind);
  }
  const Counters& counters = session.counters();
  if (counters.lost == 0) kinds &= ~set_of(Kind::loss);
  if (counters.duplicated == 0) kinds &= ~set_of(Kind::duplicate);
  if (counters.sent == 0)
    kinds &= ~set_of(Kind::reorder, Kind::partition, Kind::one_way, Kind::isolate, Kind::cut);
  return kinds;
}

// Continues a copy of the run, which has ended without satisfying this liveness property.
bool RunJudge::is_stuck(const Session& session, std::size_t property, JudgedRun& run) const {
  using check::RunOutcome;
  const std::unique_ptr<Session> continued = session.clone();
  const RunOutcome outcome =
      check::judge_run(*continued, property, [this] { return control_.should_stop(); });
  run.steps += continued->steps() - session.steps();
  run.steps_in_calm += continued->steps() - session.steps();
  // must_end() can see a run that has just ended, before finish() has created the results.
  if (!run.results.empty()) {
    if (outcome == RunOutcome::satisfied) run.results[property] = JudgedRun::Result::satisfied;
    if (outcome == RunOutcome::undecided) run.results[property] = JudgedRun::Result::undecided;
  }
  if (outcome == RunOutcome::unfinished) run.complete = false;
  return outcome == RunOutcome::violated;
}

// Sets the run's finding. Liveness properties have a status only after the run has ended.
bool RunJudge::look_for_violation(const Session& session, JudgedRun& run) const {
  for (const check::SweptProperty& property : judged_) {
    const PropertyState& state = session.properties()[property.place];
    if (state.standing != PropertyStatus::violated) continue;
    const check::FaultRules& rules = property.needs_model ? *model_ : any_fault_;
    if (rules.breach_in(session.setup(), property.kind, session.counters())) continue;
    if (property.kind == PropertyKind::finally && !is_stuck(session, property.place, run)) continue;
    Setup setup = session.setup();
    if (property.kind == PropertyKind::always)
      setup.until_us = std::max<Time>({session.now_us(), state.first_us, 1});
    run.finding = {std::string(property.name), property.kind,
                   check::without_late_entries(std::move(setup))};
    return true;
  }
  return false;
}

}  // namespace netsplit::fuzz
