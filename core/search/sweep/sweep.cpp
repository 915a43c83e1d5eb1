#include "core/search/sweep/sweep.h"

#include <algorithm>

#include "core/base/error_text.h"
#include "core/base/hash.h"
#include "core/base/lists.h"
#include "core/base/names.h"
#include "core/programs/recording/recording.h"
#include "core/search/sweep/varied_script.h"
#include "core/sim/activity/recovery.h"

namespace netsplit::check {
namespace {

// So many seeds tell how a protocol behaves, or fewer that have so many steps together.
constexpr std::uint64_t telling_seeds = 100;
constexpr std::uint64_t telling_steps = 100'000;

// The others are seen in some run of many, or never.
bool is_judged_in_each_run(PropertyKind kind) { return kind != PropertyKind::sometimes; }

// A run that is still busy at its end may only be slow, so it gets more time.
PropertyStatus status_after_recovery(const Session& run, std::size_t property,
                                     const SearchControl& control) {
  const PropertyState& state = run.properties()[property];
  if (state.kind != PropertyKind::finally || state.standing != PropertyStatus::violated ||
      run.ending() != Ending::end_of_time)
    return state.standing;
  const Recovery recovery = await_recovery(*run.clone(), property, Patience::sweep,
                                           [&] { return control.should_stop(); });
  if (recovery == Recovery::too_many_steps) return PropertyStatus::open;
  const bool is_stuck = recovery == Recovery::stalled || recovery == Recovery::failed;
  return is_stuck ? PropertyStatus::violated : PropertyStatus::holds;
}

}  // namespace

Result<std::vector<SweptProperty>> swept_properties(const std::vector<PropertyState>& states,
                                                    const std::vector<std::string>& judged,
                                                    const std::optional<FaultModel>& model) {
  std::vector<SweptProperty> properties;
  std::vector<std::string> known;
  for (const PropertyState& state : states) {
    const bool named = std::ranges::contains(judged, state.name);
    if (named && !is_judged_in_each_run(state.kind)) {
      return Error{
          phrase("\"{}\" is a reachability property, which a single run cannot violate; choose a "
                 "safety, liveness or budget property",
                 {supplied(state.name)})};
    }
    properties.push_back(
        {state.name, state.kind, named, properties.size(), model && model->covers(state.name)});
    known.emplace_back(state.name);
  }
  for (const std::string& name : judged) {
    if (std::ranges::contains(known, name)) continue;
    return Error{unknown_name(phrase("property"), name, known)};
  }
  return properties;
}

Result<Sweep> Sweep::make(const Setup& setup, const std::vector<std::string>& judged,
                          FaultSet faults, const MakeSession& make_session, bool vary_script,
                          const std::optional<FaultModel>& model, const SearchControl& control) {
  if (is_recording(setup)) return recording_is_fixed();
  if (setup.manual) {
    return Error{
        phrase("a scenario in manual mode cannot be swept, because only its schedule delivers "
               "messages and fires timers")};
  }
  Result<std::unique_ptr<Session>> made = make_session(setup);
  if (!made) return made.failure();
  Sweep sweep;
  Result<std::vector<SweptProperty>> properties =
      swept_properties(made.value()->properties(), judged, model);
  if (!properties) return properties.failure();
  sweep.setup_ = setup;
  sweep.make_session_ = make_session;
  sweep.properties_ = std::move(properties).value();
  sweep.session_ = made.value()->clone();
  if (model && faults == all_faults) faults |= kinds_allowed_by(*model) & disk_faults;
  if (!finish_run(*made.value(), control)) return Error{phrase("the search stopped early")};
  sweep.plan_ = plan_faults(*made.value(), faults);
  sweep.plan_.vary_script = vary_script;
  if (!model) return sweep;
  sweep.model_.emplace(*model, setup);
  sweep.plan_.permanent_crashes = sweep.model_->crashes_are_permanent();
  return sweep;
}

std::optional<Sweep> Sweep::told_by(const std::vector<std::string>& properties,
                                    const std::vector<std::string>& judged) const {
  Sweep told = *this;
  told.properties_.clear();
  for (const std::string& name : properties) {
    const SweptProperty* found = find_named(properties_, name);
    if (found == nullptr) return std::nullopt;
    told.properties_.push_back(*found);
    told.properties_.back().judged = std::ranges::contains(judged, name);
  }
  return told;
}

Setup Sweep::setup_of(std::uint64_t seed, FaultSet* drawn) const {
  return with_faults(setup_, plan_, seed, drawn);
}

std::uint64_t Sweep::behaviour() const {
  Hasher hasher;
  std::uint64_t steps = 0;
  for (std::uint64_t seed = 1; seed <= telling_seeds && steps < telling_steps; ++seed) {
    const Result<std::unique_ptr<Session>> session = make_session_(setup_of(seed));
    NETSPLIT_ASSERT(session.ok());
    while (session.value()->step(nullptr)) {
    }
    steps += session.value()->steps();
    hasher.integer(session.value()->trace_hash());
    for (const PropertyState& state : session.value()->properties()) {
      hasher.integer(static_cast<std::uint64_t>(state.standing));
      hasher.integer(state.first_step);
    }
  }
  return hasher.digest();
}

bool Sweep::leaves_model(std::uint64_t seed, const Setup& run, const Counters& counters) const {
  // Every run of a sweep is judged for liveness too.
  constexpr PropertyKind judged = PropertyKind::finally;
  if (!plan_.vary_script) return model_ && model_->breach_in(run, judged, counters);
  // The script's faults remain the scenario's own when they are moved.
  Setup own = setup_;
  own.script = varied_script(setup_, plan_, seed);
  return FaultRules(*model(), own).breach_in(run, judged, counters).has_value();
}

SweptBlock Sweep::run_block(const SeedRange& seeds, std::uint64_t block,
                            const SearchControl& control) const {
  SweptBlock result;
  result.index = block;
  result.runs = seeds.runs_of(block);
  result.violated.resize(properties_.size());
  result.violated_outside.resize(properties_.size());
  const std::unique_ptr<Session> session = session_->clone();
  for (std::uint64_t i = 0; i < result.runs; ++i) {
    const std::uint64_t seed = seeds.first_of(block) + i;
    auto setup = std::make_shared<const Setup>(setup_of(seed));
    session->restart(setup);
    if (control.should_stop() || !finish_run(*session, control)) return {};
    const bool is_outside = model_ && leaves_model(seed, *setup, session->counters());
    result.outside += is_outside ? 1 : 0;
    result.steps += session->steps();
    FailingSeed failing{seed, {}};
    bool is_cut_off = session->ending() == Ending::too_many_steps;
    for (std::size_t p = 0; p < properties_.size(); ++p) {
      const PropertyState& state = session->properties()[properties_[p].place];
      if (state.standing != PropertyStatus::violated) continue;
      const PropertyStatus status = status_after_recovery(*session, properties_[p].place, control);
      if (control.should_stop()) return {};
      is_cut_off = is_cut_off || (status == PropertyStatus::open && properties_[p].judged);
      if (status != PropertyStatus::violated) continue;
      ++result.violated[p];
      result.violated_outside[p] += is_outside ? 1 : 0;
      if (!properties_[p].judged || (is_outside && properties_[p].needs_model)) continue;
      failing.violations.push_back(
          {static_cast<std::int32_t>(p), state.first_step, state.first_us});
    }
    if (!failing.violations.empty()) {
      result.failing.push_back(std::move(failing));
    } else if (is_cut_off && !(is_outside && model()->applies_to.empty())) {
      ++result.undecided;
    }
  }
  return result;
}

}  // namespace netsplit::check
