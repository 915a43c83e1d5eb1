#include "core/verify/findings/finding_replay.h"

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/lists.h"
#include "core/base/node_semantics.h"
#include "core/run/design_info.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/faulty_property.h"
#include "core/scenario/registry.h"
#include "core/scenario/unhandled_failures.h"
#include "core/search/fuzz/shrink_finding.h"
#include "core/sim/activity/activity.h"
#include "core/sim/activity/recovery.h"
#include "core/verify/drivers/check_search.h"
#include "core/verify/findings/edited_finding.h"
#include "core/verify/variations/run_differences.h"
#include "core/verify/verify.h"

namespace netsplit {
namespace {

// A replay may take this many steps beyond a multiple of those of the finding.
constexpr std::uint64_t replay_spare_steps = 20'000;
constexpr std::uint64_t replay_steps_factor = 4;
constexpr std::uint64_t finding_replay_seeds = 8;
// A redelivery or an expiry can do its harm long after the last fault. A round lasts until all
// pending timers have been due.
constexpr int aftermath_rounds = 4;
constexpr std::uint64_t aftermath_steps_max = 3'000;

std::int64_t requests_in(const Setup& run) {
  return std::count_if(run.script.begin(), run.script.end(),
                       [](const Input& entry) { return entry.action == Action::request; });
}

std::uint64_t trace_hash_of(const Setup& setup) {
  const std::unique_ptr<Session> run = make_session(setup).value();
  while (run->step(nullptr)) {
  }
  return run->trace_hash();
}

Phrase sentence_about_missing(const MessageAddress& message) {
  const bool is_response = message.text.starts_with(response_prefix);
  const std::string text = message.text.substr(is_response ? response_prefix.size() : 0);
  const Phrase lost =
      is_response ? phrase("{} no longer answers {} from {}", {message.from, text, message.to})
                  : phrase("{} no longer sends {} to {}", {message.from, text, message.to});
  if (message.text_number == 1) return phrase("A fault has nothing to strike: {}.", {lost});
  return phrase("A fault has nothing to strike: {} as often as before.", {lost});
}

// How many of the design's clients, or the design itself, leave the option to its default.
std::int64_t count_unstated(const Session& run, std::string_view option) {
  const DesignInfo* design = run.protocol().design;
  if (design == nullptr) return 0;
  return (leaves_unstated(*design, option) ? 1 : 0) +
         std::count_if(design->parts.begin(), design->parts.end(),
                       [&](const DesignInfo::Part& part) { return leaves_unstated(part, option); });
}

// An option that the finding may have varied, and that the edit has stated; otherwise empty.
std::string_view newly_stated_option(const SavedFinding& finding, const Session& before,
                                     const Session& after) {
  std::vector<std::string_view> options;
  if (has_other_requests(finding.saved.setup, finding.design.setup))
    options = {"at", "calls", "every"};
  if (finding.is_outside_model) options.insert(options.end(), {"longestFault", "clockSkew"});
  for (const std::string_view option : options) {
    if (count_unstated(after, option) < count_unstated(before, option)) return option;
  }
  return {};
}

// What one run of the edited design has shown.
struct ReplayedRun {
  std::optional<fuzz::Finding> violation;
  bool is_decided = true;
  Time shown_until_us = 0;  // of a run without a violation
};

// Simulates runs of one design, judges its claimed properties, and collects what the runs did.
class ReplayJudge {
 public:
  // The arguments must outlive the judge.
  ReplayJudge(const Scenario& design, const std::string& property, std::uint64_t steps_limit,
              const SearchControl& control)
      : design_(design), property_(property), steps_limit_(steps_limit), control_(control) {}

  // With `to_its_end`, the run continues after its end, and liveness is judged.
  ReplayedRun judge(const Setup& setup, bool to_its_end) {
    const std::unique_ptr<Session> session = make_session(setup).value();
    Session& run = *session;
    const std::vector<std::size_t> judged = judged_in(run);
    const fuzz::RunProbe probe(run, coverage_);
    ReplayedRun result{{}, true, setup.until_us};
    result.is_decided = advance(run, judged, steps_limit_);
    result.violation = first_violation(run, judged, PropertyKind::budget);
    if (result.violation || !result.is_decided || setup.manual) return result;

    const bool is_behind = first_violation(run, judged, PropertyKind::finally).has_value();
    if (to_its_end) await_aftermath(run, judged);
    for (const std::size_t place : judged) {
      const PropertyState& state = run.properties()[place];
      if (state.standing == PropertyStatus::open) result.is_decided = false;
      if (state.kind != PropertyKind::finally || state.standing != PropertyStatus::violated ||
          first_violation(run, judged, PropertyKind::always))
        continue;
      Setup stuck = run.setup();
      const check::RunOutcome outcome =
          check::judge_run(run, place, [&] { return control_.should_stop(); });
      if (outcome == check::RunOutcome::violated) {
        result.violation = {std::string(state.name), state.kind, std::move(stuck)};
        return result;
      }
      if (outcome != check::RunOutcome::satisfied) result.is_decided = false;
    }
    result.violation = first_violation(run, judged, PropertyKind::always);
    if (is_behind || run.ending() == Ending::quiet) result.shown_until_us = run.now_us();
    return result;
  }

  const fuzz::ScriptCoverage& coverage() const { return coverage_; }
  // The names of the node groups that have received a message.
  const std::set<std::string>& receivers() const { return receivers_; }

 private:
  // The indexes of the properties that count in this run, beginning with the finding's.
  std::vector<std::size_t> judged_in(const Session& run) const {
    const Setup& setup = run.setup();
    // Other liveness properties may count on every request, and on clocks that return to normal.
    const bool is_fair =
        requests_in(setup) >= requests_in(design_.setup) &&
        std::none_of(setup.script.begin(), setup.script.end(), [&](const Input& entry) {
          return entry.action == Action::clock_drift && is_injected_entry(entry, design_.setup);
        });
    std::vector<std::size_t> judged;
    for (std::size_t i = 0; i < run.properties().size(); ++i) {
      const PropertyState& state = run.properties()[i];
      const bool is_excused = expected_of(design_, state.name) == PropertyStatus::violated ||
                              (holds_in_time(design_, state.name) && !design_.fault_model);
      const bool applies =
          state.kind == PropertyKind::always || (state.kind == PropertyKind::finally && is_fair);
      if (state.name == property_) {
        judged.insert(judged.begin(), i);
      } else if (state.name == "no_fault" ||
                 (applies && is_verified_by_default(design_, state) && !is_excused &&
                  is_inside_model(design_, std::string(state.name), setup))) {
        judged.push_back(i);
      }
    }
    return judged;
  }

  // The first violated property that is a safety property or of the given kind.
  static std::optional<fuzz::Finding> first_violation(const Session& run,
                                                      const std::vector<std::size_t>& judged,
                                                      PropertyKind kind) {
    for (const std::size_t place : judged) {
      const PropertyState& state = run.properties()[place];
      const bool is_safety = state.kind == PropertyKind::always;
      if (state.standing != PropertyStatus::violated || !(is_safety || state.kind == kind))
        continue;
      Setup setup = run.setup();
      if (is_safety && !setup.manual) setup.until_us = std::max<Time>(state.first_us, 1);
      return {{std::string(state.name), state.kind, check::without_late_entries(std::move(setup))}};
    }
    return std::nullopt;
  }

  // Returns whether the run has reached its end. A handler that fails may be very slow.
  bool advance(Session& run, const std::vector<std::size_t>& judged, std::uint64_t last_step) {
    while (run.steps() < last_step && !control_.should_stop_at(run.steps()) &&
           run.step_unrecorded()) {
      note_receivers(run);
      const std::optional<fuzz::Finding> found = first_violation(run, judged, PropertyKind::always);
      if (found && (found->property == property_ || handler_error(run.properties()))) break;
    }
    return run.ending() == Ending::quiet || run.ending() == Ending::end_of_time;
  }

  void await_aftermath(Session& run, const std::vector<std::size_t>& judged) {
    const std::uint64_t last_step = run.steps() + aftermath_steps_max;
    for (int round = 0; round < aftermath_rounds && run.ending() == Ending::end_of_time; ++round) {
      const Time end_us = std::min(check::end_of_round_us(run), check::search_end_max_us);
      run.set_until(std::max(end_us, run.setup().until_us));
      if (advance(run, judged, last_step)) continue;
      run.set_until(run.now_us());
      advance(run, judged, last_step + aftermath_steps_max);
      return;
    }
  }

  void note_receivers(const Session& run) {
    for (const MessageView& message : run.messages()) {
      std::int32_t end = 0;
      for (const NodeGroup& group : run.setup().nodes) {
        end += group.count;
        if (message.to.value >= end) continue;
        receivers_.insert(group.name);
        break;
      }
    }
  }

  const Scenario& design_;
  const std::string& property_;
  std::uint64_t steps_limit_;
  const SearchControl& control_;
  fuzz::ScriptCoverage coverage_;
  std::set<std::string> receivers_;
};

class FindingReplayer {
 public:
  // `before` is the finding's run at its end, and `after` is the edited design at its beginning.
  FindingReplayer(SavedFinding finding, const Session& before, const Scenario& edited,
                  const Session& after, const SearchControl& control)
      : finding_(std::move(finding)),
        before_(before),
        edited_(edited),
        after_(after),
        control_(control),
        kind_(find_named(before.properties(), finding_.property)->kind),
        limits_{finding_replay_seeds, replay_spare_steps + replay_steps_factor * before.steps()},
        judge_(edited, finding_.property, limits_.steps, control) {}

  FindingReplay decide() {
    if (const auto option = newly_stated_option(finding_, before_, after_); !option.empty()) {
      return {
          FindingReplay::Outcome::no_longer_applies,
          edited_,
          {},
          phrase("The design now states the option {}, which the finding had varied.", {option})};
    }
    const EditedFinding carried = carry_over(finding_, before_, edited_, after_, false);
    const FaultReplay replayed = replay(carried.finding);
    Setup shown = replayed.placed.run;
    if (first_pass_) shown.until_us = std::max<Time>(first_pass_->shown_until_us, 1);
    // The finding may have fewer requests than the design, and the fix must survive all of them.
    if (!violation_ && requests_in(carried.finding.saved.setup) < requests_in(edited_.setup))
      replay(carry_over(finding_, before_, edited_, after_, true).finding);
    if (!violation_) try_longer_faults(carried.finding, replayed.placed.run);
    if (!violation_ && !edited_.setup.manual) fails(edited_.setup, true);
    if (violation_) {
      return {FindingReplay::Outcome::still_fails,
              with_setup(fuzz::with_early_end(*violation_, make_session, control_)),
              violation_->property,
              {}};
    }
    if (Phrase reason = why_not_placed(carried, replayed); !reason.empty())
      return {FindingReplay::Outcome::no_longer_applies, edited_, {}, std::move(reason)};
    Phrase reason = why_not_tested();
    return {reason.empty() ? FindingReplay::Outcome::now_passes
                           : FindingReplay::Outcome::no_longer_applies,
            with_setup(check::without_late_entries(std::move(shown))),
            {},
            std::move(reason)};
  }

 private:
  Scenario with_setup(Setup setup) const {
    Scenario scenario = edited_;
    scenario.setup = std::move(setup);
    scenario.lesson.clear();  // it describes another run
    return scenario;
  }

  bool fails(const Setup& run, bool to_its_end) {
    ReplayedRun judged = judge_.judge(run, to_its_end);
    violation_ = std::move(judged.violation);
    if (to_its_end && !violation_ && !first_pass_) first_pass_ = judged;
    return violation_.has_value();
  }

  FaultReplay replay(const SavedFinding& carried) {
    const Setup& saved = carried.saved.setup;
    if (!make_session(saved)) return {{edited_.setup, {}, {}}, false, true, true};
    // In any other run, a prescribed step could deliver a message or fire a timer too early.
    const bool is_valid = !prescribes_steps(saved, edited_.setup) || saved.manual ||
                          trace_hash_of(saved) == trace_hash_of(finding_.saved.setup);
    if (saved.manual && kind_ != PropertyKind::always &&
        trace_hash_of(saved) == trace_hash_of(finding_.saved.setup)) {
      const std::unique_ptr<Session> run = make_session(saved).value();
      const PropertyState* state = find_named(run->properties(), finding_.property);
      if (state && finish_run(*run, control_) && state->standing == PropertyStatus::violated) {
        violation_ = {finding_.property, kind_, saved};
        return {{saved, {}, {}}, true, false};
      }
    }
    bool is_saved_run_next = true;
    return replay_faults(carried, kind_, limits_, [&](const Setup& run) {
      if (!std::exchange(is_saved_run_next, false) || run != saved) return fails(run, true);
      // The saved run may end during an outage, so it says nothing about other liveness properties.
      if (!is_valid || !fails(run, false)) return false;
      if (violation_->kind != PropertyKind::always && violation_->property != finding_.property)
        violation_.reset();
      return violation_.has_value();
    });
  }

  // A shrunk delay or outage is barely long enough, so even a longer timeout would pass for a fix.
  void try_longer_faults(const SavedFinding& carried, const Setup& placed) {
    for (const Time factor : {2, 3, 8}) {
      Setup longer = placed;
      for (std::size_t i = 0; i < placed.script.size(); ++i) {
        const std::optional<Time> length_us = fault_length_us(placed.script, i);
        if (length_us && is_injected_entry(placed.script[i], edited_.setup))
          set_fault_length(longer.script, i, factor * *length_us);
      }
      if (longer == placed || kind_ == PropertyKind::budget) return;
      check::sort_by_time(longer.script);
      longer.until_us += end_of_faults_us(longer) - end_of_faults_us(placed);
      if (longer.until_us > check::search_end_max_us || !make_session(longer) ||
          !is_inside_model(edited_, carried.property, longer) || fails(longer, true))
        return;
    }
  }

  Phrase why_not_placed(const EditedFinding& carried, const FaultReplay& replayed) const {
    const Setup& found = finding_.saved.setup;
    if (find_named(after_.properties(), finding_.property) == nullptr)
      return phrase("The design no longer has the property {}.", {supplied(finding_.property)});
    if (!carried.loss.empty()) return carried.loss;
    if (found.manual || edited_.setup.manual)
      return phrase(
          "The finding prescribes every step in manual mode, so it cannot show that an edit "
          "passes.");
    if (replayed.has_left_model)
      return phrase("The fault model no longer allows the faults of the finding.");
    const PlacedFaults& placed = replayed.placed;
    if (!placed.missing.empty()) return sentence_about_missing(placed.missing.front());
    if (!placed.guessed.empty()) return sentence_about_missing(placed.guessed.front());
    if (has_worse_links(found, finding_.design.setup))
      return phrase(
          "The faults of the finding strike at random, so they cannot be repeated after an edit.");
    if (prescribes_steps(found, finding_.design.setup) && !fails_without_prescribed_steps())
      return phrase(
          "The finding needs an exact order of events, which the edited design does not repeat.");
    return {};
  }

  // The replay drops the prescribed steps. Its pass says nothing if the old code passes as well.
  bool fails_without_prescribed_steps() const {
    ReplayJudge judge(finding_.design, finding_.property, limits_.steps, control_);
    const auto fails_when_moved = [&](const Setup& run) {
      return run != finding_.saved.setup && judge.judge(run, true).violation.has_value();
    };
    return replay_faults(finding_, kind_, limits_, fails_when_moved).fails;
  }

  Phrase why_not_tested() const {
    if (!first_pass_ || !first_pass_->is_decided)
      return phrase("The run takes too many steps to decide whether the property holds.");
    ReplayJudge old(finding_.design, finding_.property, limits_.steps, control_);
    old.judge(finding_.saved.setup, false);
    for (const NodeGroup& group : edited_.setup.nodes) {
      if (old.receivers().contains(group.name) && !judge_.receivers().contains(group.name))
        return phrase("The design does less than before: {} receives no message.", {group.name});
    }
    const check::FaultRules rules(edited_.fault_model.value_or(check::default_fault_model()),
                                  edited_.setup);
    const auto place =
        find_named(after_.properties(), finding_.property) - after_.properties().data();
    const Phrase why =
        why_vacuous({edited_, after_, rules, judge_.coverage()}, static_cast<std::size_t>(place));
    return why.empty() ? why : phrase("The property was not tested: {}.", {why});
  }

  SavedFinding finding_;
  const Session& before_;
  const Scenario& edited_;
  const Session& after_;
  const SearchControl& control_;
  PropertyKind kind_;
  ReplayLimits limits_;
  ReplayJudge judge_;
  std::optional<fuzz::Finding> violation_;
  std::optional<ReplayedRun> first_pass_;  // of the moved faults
};

// Whether the replay has found a violation that Node.js would not have.
bool depends_on_sorted_keys(const FindingReplay& replay, const Session& edited,
                            const SearchControl& control) {
  Setup run = replay.run.setup;
  if (replay.outcome != FindingReplay::Outcome::still_fails || run.code.text == nullptr ||
      has_node_semantics(run.defaults))
    return false;
  add_node_semantics(run.defaults);
  const PropertyKind kind = find_named(edited.properties(), replay.property)->kind;
  return !fuzz::is_confirmed({replay.property, kind, run}, make_session, control);
}

}  // namespace

Result<FindingReplay> replay_finding(const Scenario& design, const Scenario& found,
                                     const std::string& property, const Scenario& edited,
                                     const SearchControl& control) {
  const Error stopped{phrase("the search stopped early")};
  if (const auto valid = make_session(design.setup); !valid) return valid.failure();
  const Result<std::unique_ptr<Session>> before = make_session(found.setup);
  if (!before) return before.failure();
  const Result<std::unique_ptr<Session>> after = make_session(edited.setup);
  if (!after) return after.failure();
  if (find_named(before.value()->properties(), property) == nullptr)
    return Error{phrase("The design no longer has the property {}.", {supplied(property)})};
  if (!finish_run(*before.value(), control)) return stopped;

  const auto as_verified = [](Scenario scenario) {
    scenario.setup = check::without_late_entries(verified_setup(std::move(scenario.setup)));
    return with_crashing_failures(std::move(scenario));
  };
  const Scenario verified = as_verified(edited);
  FindingReplay replay = FindingReplayer(saved_finding_of(as_verified(design), found, property),
                                         *before.value(), verified, *after.value(), control)
                             .decide();
  if (control.should_stop()) return stopped;
  if (depends_on_sorted_keys(replay, *after.value(), control)) {
    std::array scenarios{design, found, edited};
    for (Scenario& scenario : scenarios) add_node_semantics(scenario.setup.defaults);
    return replay_finding(scenarios[0], scenarios[1], property, scenarios[2], control);
  }
  return replay;
}

}  // namespace netsplit
