#include "core/search/check/run_check.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>

#include "core/base/names.h"
#include "core/run/faults/latency_bound.h"
#include "core/search/check/counterexample/doomed_states.h"
#include "core/search/check/counterexample/found_way.h"
#include "core/search/check/counterexample/frozen_clocks.h"
#include "core/search/check/counterexample/own_run.h"
#include "core/search/check/endless_runs.h"
#include "core/search/check/liveness.h"
#include "core/search/check/near_runs.h"
#include "core/search/check/smaller_bounds.h"
#include "core/search/check/timed/timed_check.h"

namespace netsplit::check {
namespace {

// Which handlers looked at a clock, by role: "client (granted, value ready), lock service (…)".
std::string clock_readers(const ProtocolInfo& info, const WorldModel& model) {
  std::map<std::int32_t, std::set<std::string>> by_role;
  model.memory().steps.for_each([&](std::uint64_t, const auto& steps) {
    if (!steps.read_a_clock) return;
    by_role[model.topology().role(steps.event.node)].insert(
        model.name_of_event(steps.event, model.memory()));
  });
  std::string text;
  for (const auto& [role, events] : by_role) {
    text += (text.empty() ? "" : ", ") +
            std::string(info.roles[static_cast<std::size_t>(role)].name) + " (" +
            listed(std::vector(events.begin(), events.end())) + ")";
  }
  return text;
}

// Errors: what was kept is something else, or damaged.
template <class M>
Status go_on(Explorer<M>& explorer, const CheckOptions& options) {
  CheckpointReader reader(*options.keeper);
  const std::string begins = reader.text(checkpoint_heading.size());
  const auto fault = [&](const char* what) { return Error{options.keeper->where() + ": " + what}; };
  if (begins != checkpoint_heading)
    return fault("not a checkpoint; expected a file that --save wrote with this version");
  if (reader.word() != options.identity)
    return fault(
        "the checkpoint belongs to another check; expected the same scenario, parameters and "
        "bounds");
  if (!explorer.restore(reader))
    return fault(
        "the checkpoint is damaged or truncated, or the protocol has changed; delete it to "
        "restart");
  return Done{};
}

// One check: what is found on the way, and in the end the report.
class Check final : public ModelCheck {
 public:
  Check(const CheckInputs& inputs, WorldModel model)
      : ModelCheck(inputs),
        model_(std::move(model)),
        found_(model_.properties().size()),
        explorer_(model_, options_.limits),
        smaller_(model_, options_.faults, options_.limits, control_) {}

  Status start() {
    if (options_.keeper == nullptr) explorer_.stop_within_batches(control_);
    if (options_.keeper != nullptr && options_.resume) {
      const Status gone_on = go_on(explorer_, options_);
      if (!gone_on) return gone_on.failure();
    }
    if (widens()) look_at_own_run();
    // Of such a protocol only runs in time are judged.
    if (widens() && model_.needs_trace()) look_near(first_round, {});
    return Done{};
  }

  bool step() override {
    if (lasso_search_) {
      if (lasso_search_->step()) return true;
      const LivenessResult result = finish_lasso_search();
      if (!is_last_lasso_search_) return start_last_lasso_search();
      liveness_ = result;
      misled_ |= result.needs_frozen_clock;
      return false;
    }
    const auto watched = [&](const Progress& progress) {
      if (!model_.memory().asymmetry.empty()) return false;
      if (options_.on_found) tell_of(model_, explorer_.findings(), WayKind::shortest);
      if (widens() && progress.distinct >= next_round_ && !widen(progress)) return false;
      return may_continue(progress);
    };
    if (explorer_.step(control_.execute, watched, options_.keeper, options_.identity)) return true;
    report_.exploration = explorer_.conclude(options_.keeper, options_.identity);
    if (!model_.memory().asymmetry.empty()) return false;
    if (stopped_early_) report_.exploration.stop = Stop::violation;
    describe();
    tell_of(model_, report_.exploration.findings, WayKind::shortest);
    return start_liveness_check();
  }

  Result<CheckReport> finish() override {
    if (!model_.memory().asymmetry.empty()) return Error{model_.memory().asymmetry};
    judge();
    report_.exploration.findings.clear();  // they are told in `properties`
    return std::move(report_);
  }

 private:
  // After so many states, and each time four times as many, smaller bounds and runs near the
  // scenario's own get their turn, in proportion. It is a number of states and no time, so that the
  // answer does not depend on the machine.
  static constexpr std::uint64_t first_round = 25'000;
  static constexpr std::uint64_t last_full_round = 100'000;
  static constexpr std::uint64_t side_share = 12;  // later rounds get this fraction of the states
  static constexpr std::uint64_t near_steps_for_a_state = 12;
  static constexpr std::uint64_t lasso_states_for_a_state = 4;
  static constexpr int other_seeds = 200;
  static constexpr std::uint64_t other_seeds_steps = 100'000;

  bool widens() const { return options_.widening && !setup_.manual; }

  CheckedProperty blank(std::size_t property) const {
    const PropertyEntry& entry = model_.properties()[property];
    CheckedProperty made;
    made.name = entry.name;
    made.sentence = entry.sentence;
    made.kind = entry.kind;
    made.violated_in_own_run = (violated_in_own_run_ >> property & 1) != 0;
    return made;
  }

  std::size_t index_of(std::string_view name) const {
    const auto& properties = model_.properties();
    const auto is_meant = [&](const auto& property) { return property.name == name; };
    return static_cast<std::size_t>(std::find_if(properties.begin(), properties.end(), is_meant) -
                                    properties.begin());
  }

  // Is a way known that is as good as one of that kind and length?
  bool is_told(std::size_t property, WayKind kind, std::size_t steps) const {
    if (!found_[property]) return false;
    const Path& known = *found_[property]->way;
    return known.kind < kind || (known.kind == kind && known.steps.size() <= steps);
  }
  void tell(std::size_t property, CheckedProperty found) {
    if (is_told(property, found.way->kind, found.way->steps.size())) return;
    if (options_.on_found) options_.on_found(found);
    found_[property] = std::move(found);
  }

  // The property with a replayed path through these states. Empty if the replay ends otherwise.
  std::optional<CheckedProperty> found_along(const WorldModel& model,
                                             const std::vector<WorldModel::State>& states,
                                             std::size_t property, PropertyStatus standing,
                                             std::span<const std::uint32_t> transitions = {}) {
    CheckedProperty found = blank(property);
    found.standing = standing;
    found.depth = static_cast<std::uint32_t>(states.size()) - 1;
    found.way = path_through(protocol_, model, setup_, states, found.name, standing, transitions);
    if (!found.way) {
      misled_ |= std::uint64_t{1} << property;
      return std::nullopt;
    }
    found.witness = witness_at_end(found.way->setup, found.name);
    return found;
  }

  // A way through the model that ends where the property stands as it says.
  void tell_of_way(const WorldModel& model, const std::vector<WorldModel::State>& states,
                   std::size_t property, PropertyStatus standing, WayKind kind,
                   Phrase afterwards = {}) {
    std::optional<CheckedProperty> found = found_along(model, states, property, standing);
    if (!found) return;
    found->way->kind = kind;
    found->way->afterwards = std::move(afterwards);
    tell(property, std::move(*found));
  }

  Verdict witness_at_end(const Setup& setup, std::string_view name) const {
    return property_after_run(protocol_, setup, name).value().witness;
  }

  void tell_of(const WorldModel& model, const std::vector<Finding>& findings, WayKind kind) {
    for (const Finding& finding : findings) {
      const std::size_t property = index_of(finding.name);
      if (finding.steps.empty() || !can_judge(property)) continue;
      if (is_told(property, kind, finding.depth)) continue;
      const std::vector<WorldModel::State> states = states_of(model, finding);
      if (finding.kind == PropertyKind::finally && reads_clock_later(model, states.back())) {
        misled_ |= std::uint64_t{1} << property;
        continue;
      }
      tell_of_way(model, states, property, finding.standing, kind);
    }
  }
  bool can_judge(std::size_t property) const {
    return ((model_.memory().asked_for_more | model_.memory().uneven | misled_) >> property & 1) ==
           0;
  }

  // What the scenario's own run violates or shows, at once, and as short as it gets.
  void look_at_own_run() {
    const auto session = protocol_.session(setup_);
    if (!finish_run(*session.value(), control_)) return;
    std::optional<Trail> trail;
    if (!model_.needs_trace()) {
      CheckOptions open;
      open.faults = {faults_max, faults_max, faults_max};
      open.repeats = repeats_unbounded;
      unbounded_.emplace(WorldModel::make(protocol_, setup_, open).value());
    }
    for (std::size_t i = 0; i < found_.size(); ++i) {
      const PropertyState& state = session.value()->properties()[i];
      const bool sometimes = state.kind == PropertyKind::sometimes;
      const PropertyStatus wanted = sometimes ? PropertyStatus::holds : PropertyStatus::violated;
      if (state.standing != wanted || may_recover(*session.value(), i)) continue;
      if (!sometimes) violated_in_own_run_ |= std::uint64_t{1} << i;
      if (unbounded_ && !trail) trail = follow_run(*unbounded_, setup_, control_);
      if (trail && tell_of_short_way(*trail, i, wanted)) continue;
      if (!sometimes) tell_of_run(setup_, i);
    }
    if (!options_.hold_in_time.empty()) look_at_other_seeds();
  }

  // Another seed draws other latencies, timeouts and choices, all within the scenario's times.
  void look_at_other_seeds() {
    const auto session = protocol_.session(setup_);
    Setup other = setup_;
    std::uint64_t steps = 0;
    for (int i = 0; i < other_seeds && steps < other_seeds_steps && !control_.should_stop(); ++i) {
      ++other.seed;
      session.value()->run_unrecorded(std::make_shared<const Setup>(other));
      steps += session.value()->steps();
      for (const std::string& name : options_.hold_in_time) {
        const std::size_t property = index_of(name);
        if (property == found_.size() || (violated_in_own_run_ >> property & 1) != 0 ||
            session.value()->properties()[property].standing != PropertyStatus::violated ||
            may_recover(*session.value(), property))
          continue;
        violated_in_own_run_ |= std::uint64_t{1} << property;
        tell_of_run(other, property);
      }
    }
  }

  // What is left of a run when all is left out that need not happen.
  bool tell_of_short_way(const Trail& trail, std::size_t property, PropertyStatus wanted) {
    const WorldModel& model = *unbounded_;
    const PropertyKind kind = model.properties()[property].kind;
    if (kind == PropertyKind::budget) return false;
    const auto go_on = [&] { return may_continue({}); };
    std::vector<WorldModel::State> states;
    if (kind == PropertyKind::finally) {
      DoomedStates doomed(protocol_, setup_, model, property);
      const Destination end{[&](const WorldModel::State& state) { return doomed.has(state); },
                            true};
      states = short_way(model, trail, end, [&] { return !doomed.was_unsure() && go_on(); });
      if (doomed.was_unsure()) return false;
    } else {
      WorldModel::Memory memory;
      const auto is_at = [&](const WorldModel::State& state) {
        const Verdict verdict = model.judge(property, state, memory);
        model.absorb(memory);
        const bool judged = (model.memory().asked_for_more >> property & 1) == 0;
        return judged && verdict.decided && verdict.holds == (wanted == PropertyStatus::holds);
      };
      states = short_way(model, trail, {is_at}, go_on);
    }
    if (states.empty()) return false;
    tell_of_way(model, states, property, wanted, WayKind::shortened,
                kind == PropertyKind::finally ? afterwards() : "");
    return found_[property].has_value();
  }

  Phrase afterwards() const {
    std::vector<std::string> names;
    for (const NodeId id : left_down(setup_.script))
      names.push_back("\"" + model_.topology().name(id) + "\"");
    if (names.empty()) return phrase("No later step can satisfy the property.");
    return phrase(
        "No later step can satisfy the property. The model checker treats a crash of {} as "
        "permanent, because it is permanent in the scenario's schedule.",
        {listed(names)});
  }

  // A run in time that violates the property.
  void tell_of_run(const Setup& setup, std::size_t property) {
    CheckedProperty found = blank(property);
    found.standing = PropertyStatus::violated;
    found.way = path_of_run(protocol_, setup, found.name);
    found.witness = witness_at_end(found.way->setup, found.name);
    tell(property, std::move(found));
  }

  void look_near(std::uint64_t states, const Progress& progress) {
    if (near_.any) return;
    NearRuns near = explore_near_runs(
        protocol_, setup_, near_steps_for_a_state * states, [&] { return may_continue(progress); },
        near_progress_);
    for (const NearRuns::Found& one : near.found) {
      if (found_[one.property]) continue;
      const auto trail = unbounded_ ? follow_run(*unbounded_, one.setup, control_) : std::nullopt;
      if (!trail || !tell_of_short_way(*trail, one.property, PropertyStatus::violated))
        tell_of_run(one.setup, one.property);
    }
    near_progress_ = {near.runs, near.steps};
    // What a limit on time has cut short may say less than the round before.
    if (near.any || near.places > near_.places || !near_.lost) near_ = std::move(near);
  }

  // Smaller bounds whole, and runs near the scenario's own. Whoever goes on from what was kept does
  // the rounds before again, and comes to the same. False ends the check.
  bool widen(const Progress& progress) {
    for (; next_round_ <= progress.distinct; next_round_ *= 4) {
      const std::uint64_t states =
          next_round_ <= last_full_round ? next_round_ : next_round_ / side_share;
      if (next_round_ > last_full_round && states <= last_full_round) continue;
      look_near(states, progress);
      if (model_.needs_trace()) continue;
      if (next_round_ == first_round && look_for_lassos(0, first_round, progress)) {
        while (lasso_search_->step()) {
        }
        finish_lasso_search();
      }
      if (stopped_early_) return false;
      const bool more = smaller_.explore(
          states, control_.execute, [&](const Progress&) { return may_continue(progress); },
          [&](const WorldModel& within, const Finding& finding) {
            tell_of(within, {finding}, WayKind::shortened);
          },
          stopped_early_);
      if (!more) return false;
    }
    return true;
  }

  // Starts a search for lassos, if some liveness property has no counterexample yet. A timer that
  // has fired `repeats` times fires only while no message can be delivered.
  bool look_for_lassos(std::uint32_t repeats, std::uint64_t states_max, const Progress& progress) {
    std::vector<std::size_t> properties = open_liveness_properties();
    // The larger search is too costly for a property whose violation would not fail the check.
    if (states_max > first_round)
      std::erase_if(properties, [&](std::size_t property) { return is_tolerated(property); });
    if (properties.empty()) return false;
    CheckOptions options = options_;
    options.repeats = repeats;
    options.timers_fire_when_idle = true;
    options.symmetry = false;
    options.limits.states_max = std::min(options.limits.states_max, states_max);
    options.limits.bytes_max -= report_.exploration.bytes;
    lasso_model_.emplace(WorldModel::make(protocol_, setup_, options).value());
    lasso_search_ = start_lasso_search(
        *lasso_model_, properties, latency_bound(setup_), options.limits, control_,
        [this, progress](const Progress&) { return may_continue(progress); });
    return true;
  }

  LivenessResult finish_lasso_search() {
    LivenessResult result = lasso_search_->finish();
    lasso_search_.reset();
    for (const Lasso& lasso : result.lassos) tell_of_lasso(*lasso_model_, lasso);
    lasso_model_.reset();
    return result;
  }

  std::vector<std::size_t> open_liveness_properties() const {
    std::vector<std::size_t> properties;
    for (std::size_t i = 0; i < found_.size(); ++i) {
      const PropertyEntry& property = model_.properties()[i];
      if (property.kind == PropertyKind::finally && !found_[i] && can_judge(i) &&
          !is_skipped(options_, property.name))
        properties.push_back(i);
    }
    return properties;
  }

  std::vector<std::string> names_of(std::uint64_t property_bits) const {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < found_.size(); ++i) {
      if ((property_bits >> i & 1) != 0) names.emplace_back(model_.properties()[i].name);
    }
    return names;
  }

  bool is_tolerated(std::size_t property) const {
    const auto& names = options_.expected_violations;
    return std::find(names.begin(), names.end(), model_.properties()[property].name) != names.end();
  }

  void tell_of_lasso(const WorldModel& model, const Lasso& lasso) {
    std::optional<CheckedProperty> found = found_along(model, lasso.states, lasso.property,
                                                       PropertyStatus::violated, lasso.transitions);
    if (!found) return;
    found->way->kind = WayKind::lasso;
    found->way->loop_start = lasso.loop_start;
    found->way->afterwards =
        lasso.loop_start
            ? phrase(
                  "The last step returns to the state before step {}. The loop is fair: it "
                  "postpones no message or timer forever.",
                  {*lasso.loop_start + 1})
            : afterwards();
    if (options_.limits.stop_at_violation && !is_tolerated(lasso.property)) stopped_early_ = true;
    tell(lasso.property, std::move(*found));
  }

  Progress final_progress() const {
    const Exploration& explored = report_.exploration;
    return {explored.distinct, explored.generated, 0, explored.depth};
  }

  // These two functions return whether they have started a search for lassos.
  bool start_liveness_check() {
    if (model_.needs_trace() || report_.exploration.stop != Stop::complete ||
        open_liveness_properties().empty())
      return false;
    checks_liveness_ = true;
    has_cycles_ = report_.exploration.held_back > 0 || may_run_forever(model_);
    if (!has_cycles_) return false;
    // The smaller search comes first because its lassos are shorter.
    if (options_.repeats > 0) return look_for_lassos(0, first_round, final_progress());
    return start_last_lasso_search();
  }
  bool start_last_lasso_search() {
    is_last_lasso_search_ = true;
    const std::uint64_t states =
        lasso_states_for_a_state * report_.exploration.distinct * report_.renamings;
    return look_for_lassos(options_.repeats, std::max(first_round, states), final_progress());
  }

  // After an exhaustive search: returns why it does not prove a liveness property, and sets a bit
  // in `proved` for each property that the search for lassos proves nevertheless.
  Phrase check_liveness(std::uint64_t& proved) {
    proved = liveness_.proved;
    const std::uint64_t searched = liveness_.states;
    // For safety, a lost message is the same as one that is not delivered yet.
    if (sends_after_work_ && options_.faults.crashes > 0) {
      proved = 0;
      return phrase(
          "a node could crash while it is busy and has unsent messages, and the untimed check does "
          "not model the loss of those messages");
    }
    if (!has_cycles_) return {};
    if (proved != 0) {
      report_.liveness = phrase(
          "a second search ({}) let the timers keep firing, and found no infinite loop that "
          "violates {}",
          {plural(searched, "{} state", "{} states"), listed(names_of(proved))});
    }
    if (searched == 0) return phrase("liveness cannot be proved, because some runs may never end");
    return phrase(
        "the search for infinite loops gave up after {}. This happens if a node's state grows "
        "forever, or if the network is never idle",
        {plural(searched, "{} state", "{} states")});
  }

  void describe() {
    const auto& memory = model_.memory();
    report_.limits = left_out(setup_, options_.faults);
    report_.local_states = memory.nodes.size();
    report_.messages = memory.letters.size();
    report_.networks = memory.networks.size();
    report_.histories = memory.pasts.size();
    report_.local_steps = memory.steps.size();
    report_.renamings = model_.renamings().size() + 1;
    for (const auto& nodes : interchangeable(model_.renamings())) {
      auto& names = report_.interchangeable.emplace_back();
      for (const std::int32_t node : nodes) names.push_back(model_.topology().name(NodeId{node}));
    }
    readers_ = clock_readers(*protocol_.info, model_);
    if (!readers_.empty()) {
      report_.limits.push_back(
          phrase("Time is not modelled. Timers can fire at any point, but a node that reads its "
                 "clock always gets the same value. These handlers read the clock: {}. To model "
                 "time, use the timed check (--timed).",
                 {readers_}));
    }
    HandlerCoverage coverage;
    memory.steps.for_each([&](std::uint64_t, const auto& steps) {
      steps.add_to(coverage);
      cut_short_ = cut_short_ || steps.cut_short;
      sends_after_work_ = sends_after_work_ || steps.sends_after_work;
    });
    if (!model_.needs_trace()) report_.handlers = coverage.in_words(*protocol_.info);
    report_.choices_cut_short = cut_short_;
    report_.reads_clock = !readers_.empty();
    report_.runs_no_handler = coverage.is_empty();
    if (sends_after_work_ && options_.faults.crashes > 0 && model_.keeps_order()) {
      report_.limits.push_back(phrase(
          "If a node crashes while it is busy, its unsent messages are lost in a simulation, but "
          "this check delivers them. To model their loss, use the timed check (--timed)."));
    }
    if (cut_short_) report_.limits.push_back(too_many_choices());
    if (report_.exploration.stop == Stop::complete && !model_.needs_trace()) return;
    for (const WholeBound& bound : smaller_.whole()) {
      report_.whole.push_back(with_coverage(in_words(bound, options_.repeats),
                                            bound.handlers.in_words(*protocol_.info),
                                            bound.reached));
    }
    report_.near = in_words(near_);
  }

  void judge() {
    const auto& memory = model_.memory();
    const auto& properties = model_.properties();
    std::uint64_t proved = 0;
    const Phrase gap = checks_liveness_ ? check_liveness(proved) : Phrase();
    for (std::size_t i = 0; i < properties.size(); ++i) {
      CheckedProperty checked = blank(i);
      if (found_[i]) {
        checked = std::move(*found_[i]);
      } else if (model_.needs_trace()) {
        checked.not_judged = phrase("the protocol's properties read the trace of a single run");
      } else if (properties[i].kind == PropertyKind::budget) {
        checked.not_judged = budgets_are_not_checked();
      } else if (((misled_ & ~memory.asked_for_more) >> i & 1) != 0 &&
                 (!readers_.empty() || (liveness_.needs_frozen_clock >> i & 1) != 0)) {
        checked.not_judged = phrase(
            "the untimed check found a counterexample only with clocks that stand still, and it "
            "may disappear when each timer takes its time. Use verify or the timed check");
      } else if (((memory.asked_for_more | misled_) >> i & 1) != 0) {
        checked.not_judged = reads_untracked_values();
      } else if ((memory.uneven >> i & 1) != 0) {
        checked.not_judged = phrase(
            "the property distinguishes nodes that symmetry reduction treats as interchangeable");
      }
      for (const Finding& finding : report_.exploration.findings) {
        if (finding.name != checked.name || !checked.not_judged.empty()) continue;
        if (!checked.way) checked.standing = finding.standing;
        // Nothing is claimed of ways that were not taken.
        const bool for_all = (checked.standing == PropertyStatus::holds) !=
                             (finding.kind == PropertyKind::sometimes);
        const bool given_up = (memory.undecided >> i & 1) != 0;
        if (for_all && (cut_short_ || given_up)) checked.standing = PropertyStatus::open;
        if (for_all && !readers_.empty())
          checked.provided = {phrase(
              "The check does not advance clocks, so it can miss a bug that depends on clock "
              "readings.")};
      }
      if (checked.kind == PropertyKind::finally && checked.standing == PropertyStatus::holds &&
          (proved >> i & 1) == 0)
        checked.unproven = gap;
      if ((proved >> i & 1) != 0 && checked.standing == PropertyStatus::holds &&
          report_.exploration.held_back > 0) {
        checked.provided.push_back(
            phrase("For liveness, the check assumes partial synchrony: eventually, messages arrive "
                   "before timeouts expire."));
      }
      report_.properties.push_back(std::move(checked));
    }
  }

  const WorldModel model_;
  std::optional<WorldModel> unbounded_;                // what the scenario's own run is followed in
  std::vector<std::optional<CheckedProperty>> found_;  // by property: the best way so far
  Explorer<WorldModel> explorer_;
  SmallerBounds smaller_;
  std::optional<WorldModel> lasso_model_;
  std::unique_ptr<StepwiseSearch<LivenessResult>> lasso_search_;
  LivenessResult liveness_;  // of the last search for lassos
  bool is_last_lasso_search_ = false;
  bool checks_liveness_ = false;
  bool has_cycles_ = false;
  NearRuns near_;
  NearProgress near_progress_;
  std::uint64_t next_round_ = first_round;
  bool stopped_early_ = false;  // another search has found an unexpected violation
  CheckReport report_;
  std::string readers_;  // of clocks
  bool cut_short_ = false;
  bool sends_after_work_ = false;
  std::uint64_t violated_in_own_run_ = 0;  // a bit for each property
  std::uint64_t misled_ = 0;  // a bit for each property of which a way did not show what was found
};

}  // namespace

Result<std::unique_ptr<ModelCheck>> start_check(const CheckInputs& inputs) {
  const auto session = inputs.protocol.session(inputs.setup);
  if (!session) return session.failure();
  if (inputs.options.timed) {
    const Status fits = fits_checker(inputs.protocol, session.value()->node_count());
    if (!fits) return fits.failure();
    return start_timed_check(inputs, topology_of(*inputs.protocol.info, inputs.setup));
  }
  auto model = WorldModel::make(inputs.protocol, inputs.setup, inputs.options);
  if (!model) return model.failure();
  auto check = std::make_unique<Check>(inputs, std::move(model).value());
  if (const Status started = check->start(); !started) return started.failure();
  return std::unique_ptr<ModelCheck>(std::move(check));
}

Result<CheckReport> check_world(const CheckedProtocol& protocol, const Setup& setup,
                                CheckOptions options, const SearchControl& control,
                                const ReportProgress& on_progress) {
  options.limits.bytes_max = control.bytes_max;
  const auto check = start_check({protocol, setup, options, control, on_progress});
  return check ? check.value()->run() : check.failure();
}

}  // namespace netsplit::check
