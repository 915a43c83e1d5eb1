#include "core/check/timed/timed_check.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/check/counterexample/found_way.h"
#include "core/check/counterexample/timed_replay.h"
#include "core/check/fault_bounds.h"
#include "core/check/handler_coverage.h"
#include "core/check/model/handler_runner.h"
#include "core/explorer/explorer.h"

namespace netsplit::check {
namespace {

constexpr Time grid_points_max = 10'000;  // in a whole run

CheckOptions without_injected_faults(CheckOptions options) {
  options.faults_in_total = 0;
  return options;
}

bool has_unbounded_latency(const Setup& setup) {
  const auto is_unbounded = [](const LinkSpec& link) {
    return link.latency.model > LatencyModel::uniform && link.latency.spread_us > 0;
  };
  return is_unbounded(setup.network.link) ||
         std::any_of(setup.links.begin(), setup.links.end(),
                     [&](const LinkException& one) { return is_unbounded(one.link); }) ||
         std::any_of(setup.script.begin(), setup.script.end(),
                     [&](const Input& input) { return is_unbounded(input.link); });
}

class TimedCheck {
 public:
  TimedCheck(const CheckedProtocol& protocol, const Setup& setup, const Topology& topology,
             const Timetable& timetable)
      : protocol_(protocol), setup_(setup), topology_(topology), timetable_(timetable) {
    report_.timed = true;
    for (const PropertyEntry& entry : protocol.properties) {
      CheckedProperty& property = report_.properties.emplace_back();
      property.name = entry.name;
      property.sentence = entry.sentence;
      property.kind = entry.kind;
      if (entry.kind == PropertyKind::budget) property.not_judged = budgets_are_not_checked();
    }
  }

  // A search without injected faults comes first. It finds the simplest counterexamples, and it
  // leaves a result if the full search does not finish.
  CheckReport run(const CheckOptions& options, const Executor& execute,
                  const OnProgress& on_progress) {
    const bool has_two_searches = options.timed->starts_without_faults &&
                                  options.faults_in_total > 0 && injected_kinds(options) != 0;
    search(has_two_searches ? without_injected_faults(options) : options, !has_two_searches,
           execute, on_progress);
    if (has_two_searches && report_.exploration.stop == Stop::complete) {
      const Phrase covered =
          with_coverage(phrase("all runs without injected faults"), report_.handlers,
                        reached_properties(report_.exploration));
      const bool was_exhaustive = !report_.choices_cut_short && !report_.time_stops;
      search(options, true, execute, on_progress);
      if (was_exhaustive && report_.exploration.stop != Stop::complete)
        report_.whole.push_back(covered);
    }
    if (options.timed->starts_without_faults) add_own_violations();
    if (has_unbounded_latency(setup_)) {
      report_.limits.push_back(
          phrase("A latency distribution has no maximum. Latencies above its base plus {} times "
                 "its spread are not explored.",
                 {latency_tail_spreads}));
    }
    if (report_.time_stops) {
      report_.limits.push_back(
          phrase("In some run, events cause each other without any time passing. That run was not "
                 "followed to its end."));
    }
    if (report_.choices_cut_short) report_.limits.push_back(too_many_choices());
    report_.exploration.findings.clear();
    return std::move(report_);
  }

 private:
  // A reduction may assume something of the handlers. The search starts again if one disproves it.
  void search(const CheckOptions& options, bool is_last, const Executor& execute,
              const OnProgress& on_progress) {
    if (!reductions_) reductions_ = TimedModel::initial_reductions(protocol_, options);
    while (!try_search(options, is_last, execute, on_progress)) {
    }
  }

  // Returns false if the search had to give up a reduction.
  bool try_search(const CheckOptions& options, bool is_last, const Executor& execute,
                  const OnProgress& on_progress) {
    const TimedModel model(protocol_, topology_, timetable_, protocol_.params(setup_), options,
                           *reductions_);
    Explorer<TimedModel> explorer(model, options.limits);
    const auto watch = [&](const Progress& progress) {
      if (!model.is_sound()) return false;
      add_paths(model, explorer.findings(), options);
      return !model.caveats().overflows && (!on_progress || on_progress(progress));
    };
    report_.exploration = explorer.run(execute, watch);
    reductions_ = model.sound_reductions();
    if (!model.is_sound()) return false;
    if (model.caveats().overflows && report_.exploration.stop != Stop::violation)
      report_.exploration.stop = Stop::memory;
    add_paths(model, report_.exploration.findings, options);
    describe(model);
    if (is_last) add_verdicts(model, options);
    return true;
  }

  std::size_t index_of(const Finding& finding) const {
    std::size_t index = 0;
    while (report_.properties[index].name != finding.name) ++index;
    return index;
  }

  void add_paths(const TimedModel& model, const std::vector<Finding>& findings,
                 const CheckOptions& options) {
    for (const Finding& finding : findings) {
      CheckedProperty& property = report_.properties[index_of(finding)];
      const std::uint64_t bit = std::uint64_t{1} << index_of(finding);
      if (finding.steps.empty() || property.way || (unconfirmed_ & bit) != 0) continue;
      property.standing = finding.standing;
      if (!add_timed_path(model, setup_, finding, property)) {
        property.standing = PropertyStatus::open;
        unconfirmed_ |= bit;
        report_.limits.push_back(phrase(
            "The search found a run that decides {}, but the simulator did not reproduce it.",
            {property.name}));
        continue;
      }
      property.violated_in_own_run = property.standing == PropertyStatus::violated;
      if (options.on_found) options.on_found(property);
    }
  }

  void describe(const TimedModel& model) {
    const HandlerCache::Tables& tables = model.handlers().shared();
    tables.results.for_each([&](std::uint64_t, const HandlerResult& result) {
      coverage_.add(result.kind, result.label);
      report_.choices_cut_short = report_.choices_cut_short || result.is_cut_short;
    });
    report_.handlers = coverage_.in_words(*protocol_.info);
    report_.runs_no_handler = coverage_.is_empty();
    report_.reads_clock = report_.reads_clock || model.handlers().has_read_clock();
    report_.passes_end = model.caveats().passes_end;
    report_.uses_all_faults = model.caveats().uses_all_faults;
    report_.uses_grid = report_.uses_grid || model.caveats().uses_grid;
    report_.time_stops = report_.time_stops || model.caveats().time_stops;
    report_.local_steps = tables.results.size();
    report_.histories = tables.histories.size();
  }

  // The scenario's own run also decides the properties that the search cannot.
  void add_own_violations() {
    const auto session = protocol_.session(setup_);
    while (session.value()->step(nullptr)) {
    }
    for (std::size_t i = 0; i < report_.properties.size(); ++i) {
      const PropertyState& state = session.value()->properties()[i];
      CheckedProperty& property = report_.properties[i];
      if (state.standing != PropertyStatus::violated || state.kind == PropertyKind::sometimes ||
          property.way)
        continue;
      property.standing = state.standing;
      property.witness = state.witness;
      property.not_judged = property.unproven = {};
      property.violated_in_own_run = true;
      property.way = path_of_run(protocol_, setup_, property.name);
    }
  }

  // The verdicts of the properties that have no path.
  void add_verdicts(const TimedModel& model, const CheckOptions& options) {
    const TimedBounds& bounds = *options.timed;
    const TimedModel::Caveats& caveats = model.caveats();
    for (const Finding& finding : report_.exploration.findings) {
      const std::size_t index = index_of(finding);
      CheckedProperty& property = report_.properties[index];
      if (property.way || !property.not_judged.empty()) continue;
      if ((caveats.needs_more >> index & 1) != 0) {
        property.not_judged = reads_untracked_values();
      } else if (!report_.choices_cut_short && !report_.time_stops && !caveats.overflows &&
                 ((caveats.undecided | unconfirmed_) >> index & 1) == 0) {
        property.standing = finding.standing;
      }
      if (property.kind == PropertyKind::finally && !bounds.proves_liveness)
        property.standing = PropertyStatus::open;
      if (property.standing == PropertyStatus::holds && (caveats.cut_off >> index & 1) != 0) {
        property.unproven = phrase(
            "the scenario ends at {}, before some runs have satisfied the property. Use the "
            "untimed check instead. Alternatively, limit the length of every pause and delay "
            "(--max-pause, --max-latency), and lengthen the scenario",
            {format_duration(setup_.until_us)});
      }
      if (property.standing == PropertyStatus::open || !property.unproven.empty()) continue;
      if (report_.uses_grid) {
        property.provided.push_back(
            phrase("The check tries only some clock readings, so it can miss a bug that needs one "
                   "particular reading."));
      }
      if (report_.passes_end && property.kind == PropertyKind::always) {
        property.provided.push_back(phrase(
            "Some runs still have a timer or message pending after {}, where the check ends.",
            {format_duration(setup_.until_us)}));
      }
      if (report_.reads_clock && bounds.clock_steps > 0) {
        property.provided.push_back(
            phrase("The check tries only clock steps of exactly ±{}, and no smaller ones.",
                   {format_duration(bounds.clock_step_size_us(setup_.until_us))}));
      }
      if (bounds.drift_ppm > 0) {
        property.provided.push_back(
            phrase("The check tries only drifts of exactly ±{} ppm, and no smaller ones.",
                   {count_phrase(static_cast<std::uint64_t>(bounds.drift_ppm))}));
      }
    }
  }

  const CheckedProtocol& protocol_;
  const Setup& setup_;
  const Topology& topology_;
  const Timetable& timetable_;
  std::uint64_t unconfirmed_ = 0;  // a bit for each property
  std::optional<TimedReductions> reductions_;
  HandlerCoverage coverage_;
  CheckReport report_;
};

}  // namespace

Result<CheckReport> check_timed(const CheckedProtocol& protocol, const Setup& setup,
                                const Topology& topology, const CheckOptions& options,
                                const Executor& execute, const OnProgress& on_progress) {
  const TimedBounds& bounds = *options.timed;
  if (bounds.grid_us > 0 && setup.until_us / bounds.grid_us > grid_points_max) {
    return Error{"grid: " + format_duration(bounds.grid_us) + " is too fine for a run of " +
                 format_duration(setup.until_us) + "; expected at least " +
                 format_duration((setup.until_us + grid_points_max - 1) / grid_points_max)};
  }
  const Result<Timetable> timetable = Timetable::make(protocol, setup, topology);
  if (!timetable) return timetable.failure();
  return TimedCheck(protocol, setup, topology, timetable.value())
      .run(options, execute, on_progress);
}

}  // namespace netsplit::check
