#include "core/verify/variations/variation_stage.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/run/design_info.h"
#include "core/run/faulty_property.h"
#include "core/scenario/registry.h"
#include "core/search/fuzz/shrink_finding.h"
#include "core/verify/findings/model_gate.h"
#include "core/verify/variations/assumption_variations.h"
#include "core/verify/variations/run_differences.h"

namespace netsplit {
namespace {

// The stage's share of the time. Code that stores deadlines reads a clock, which rules out a proof.
constexpr std::int64_t usual_time_divisor = 5;
constexpr std::int64_t stored_deadline_time_divisor = 2;
constexpr std::uint64_t graded_variation_runs = 400;

bool counts_as_written(const VariationSearch& search) {
  return search.result.consequence == Variation::Consequence::violation;
}

// A failure that calls for a change of the code is worth more than one that names an assumption.
// Each run of a long wait takes many steps, and the first few faults are the most telling.
std::uint64_t weighted_steps(const VariationSearch& search) {
  if (search.result.kind == Variation::Kind::long_wait && search.result.runs < sampled_runs_min)
    return 0;
  const bool is_assumption = search.result.consequence == Variation::Consequence::assumption;
  return (search.steps() + 1) * (is_assumption ? 2 : 1);
}

// Whether the failure of `first` leaves nothing to say about `second`. If any further call fails,
// the time of that call is no assumption. An assumption about a timer covers the longer timers.
bool explains(const TriedVariation& first, const TriedVariation& second) {
  using Consequence = Variation::Consequence;
  if (!first.violated) return false;
  if (first.kind == Variation::Kind::second_call) return second.kind == Variation::Kind::late_call;
  if (first.kind != second.kind || first.consequence != Consequence::assumption ||
      first.deadline_us == 0 || second.consequence == Consequence::violation)
    return false;
  return first.deadline_us < second.deadline_us ||
         (first.deadline_us == second.deadline_us && second.consequence == Consequence::workload);
}

}  // namespace

VariationStage::VariationStage(VerifyFindings& findings, VerifyReport& report,
                               const VerifyRequest& request, const fuzz::Search& own,
                               const SearchControl& control)
    : findings_(findings),
      report_(report),
      request_(request),
      own_(own),
      control_(control),
      share_(control),
      time_divisor_(stored_deadlines(findings.scenario().setup).empty()
                        ? usual_time_divisor
                        : stored_deadline_time_divisor) {}

template <class Work>
void VariationStage::spend_time(Work work) {
  if (!control_.deadline_ms) return work();
  const std::int64_t begin_ms = control_.elapsed_ms();
  const std::int64_t left_ms = *control_.deadline_ms / time_divisor_ - report_.varying_ms;
  share_.deadline_ms = control_.deadline_ms;
  if (!is_finishing_) share_.deadline_ms = std::min(*control_.deadline_ms, begin_ms + left_ms);
  work();
  report_.varying_ms += control_.elapsed_ms() - begin_ms;
}

void VariationStage::add(std::vector<Variation> variations) {
  for (Variation& variation : variations) {
    const auto is_same = [&](const auto& known) { return known->result.what == variation.what; };
    if (std::any_of(searches_.begin(), searches_.end(), is_same)) continue;
    searches_.push_back(std::make_unique<VariationSearch>(
        std::move(variation), findings_.scenario(), own_, request_.seed, share_));
  }
}

void VariationStage::try_start_times() {
  spend_time([&] {
    workload_.emplace(findings_.scenario(), request_.varied, own_.initial(), own_.activity(),
                      control_);
    if (report_.verdict() != RunVerdict::not_as_expected) add(workload_->start_times());
    for (const std::unique_ptr<VariationSearch>& search : searches_) {
      while (counts_as_written(*search) && search->has_plain_runs() && !share_.should_stop() &&
             !open_properties(*search).empty())
        take_turn(*search);
    }
  });
}

void VariationStage::plan(const Exercised& exercised) {
  spend_time([&] { add(workload_->others(exercised)); });
  add_assumptions(exercised);
}

void VariationStage::add_assumptions(const Exercised& exercised) {
  if (request_.varied == Varied::unstated) add(assumption_variations(exercised));
}

// A violation of the design as written makes every other failure unimportant. Another start time
// may still show that violation with fewer faults.
std::vector<std::string> VariationStage::open_properties(const VariationSearch& search) const {
  std::vector<std::string> names;
  const Variation::Kind kind = search.result.kind;
  const bool has_only_own_runs =
      counts_as_written(search) &&
      (kind == Variation::Kind::start_time || kind == Variation::Kind::long_wait);
  if (!has_only_own_runs &&
      (search.result.violated || report_.verdict() == RunVerdict::not_as_expected))
    return names;
  for (const VerifiedProperty& property : report_.properties) {
    if (property.name == "no_fault" && property.counterexample) return {};
    const bool may_simplify = property.fails() && property.counterexample->faults > 1 &&
                              search.result.kind == Variation::Kind::start_time &&
                              !search.has_found(property.name);
    const bool is_open = !property.counterexample && property.obstacle.empty() &&
                         (property.proof || !property.has_undecided_runs) &&
                         !property.is_violation_expected && !search.has_found(property.name);
    // A budget is stated for the scenario's own workload.
    const bool applies =
        property.kind == PropertyKind::always || property.kind == PropertyKind::finally;
    if (applies && (has_only_own_runs || !property.is_error_check()) && (is_open || may_simplify))
      names.push_back(property.name);
  }
  return names;
}

VariationSearch* VariationStage::next_search() const {
  std::uint64_t runs = 0;
  for (const std::unique_ptr<VariationSearch>& search : searches_) runs += search->result.runs;
  const std::uint64_t runs_max =
      std::max(request_.runs_max, request_.varied == Varied::requests ? graded_variation_runs : 0);
  VariationSearch* next = nullptr;
  for (const std::unique_ptr<VariationSearch>& search : searches_) {
    const bool is_allowed =
        is_finishing_ ? !search->has_sample() : search->has_plain_runs() || runs < runs_max;
    if (is_allowed && search->has_work() && !open_properties(*search).empty() &&
        (next == nullptr || weighted_steps(*search) < weighted_steps(*next)))
      next = search.get();
  }
  return next;
}

bool VariationStage::has_work() const {
  const bool has_time = is_finishing_ || !control_.deadline_ms ||
                        report_.varying_ms < *control_.deadline_ms / time_divisor_;
  return has_time && !control_.should_stop() && next_search() != nullptr;
}

std::uint64_t VariationStage::advance() {
  VariationSearch& search = *next_search();
  const std::uint64_t before = search.steps();
  spend_time([&] { take_turn(search); });
  return search.steps() - before;
}

void VariationStage::take_turn(VariationSearch& search) {
  if (std::optional<fuzz::Finding> finding = search.advance(open_properties(search)))
    examine(search, *finding);
  coverage_.merge(std::exchange(search.coverage, {}));
  for (const auto& [property, why] : search.obstacles) findings_.find(property)->obstacle = why;
}

bool VariationStage::offer_as_written(VerifiedProperty& property, Setup run) {
  const Setup& own = findings_.scenario().setup;
  const bool has_other_defaults = std::exchange(run.defaults, own.defaults) != own.defaults;
  if (has_other_requests(run, own) ||
      breach_in_counterexample(findings_.rules_of(property), run, property.kind) ||
      (has_other_defaults && !fuzz::is_confirmed({property.name, property.kind, run}, make_session,
                                                 control_.with_grace_period())))
    return false;
  findings_.offer(property, std::move(run), Counterexample::Source::variation);
  return property.counterexample.has_value();
}

// The case takes the place of the scenario, so shrinking keeps the times of its requests.
std::optional<VerifiedProperty> VariationStage::shrink_in_case(VariationSearch& search,
                                                               fuzz::Finding finding) {
  const Scenario varied = search.latest_case();
  VerifyReport scratch;
  VerifiedProperty& property = scratch.properties.emplace_back(*findings_.find(finding.property));
  property.counterexample.reset();
  property.proof.reset();
  findings_.for_variation(varied, scratch)
      .offer(property, std::move(finding.setup), Counterexample::Source::variation);
  if (property.may_wait_for_time_of_day) {
    findings_.find(finding.property)->obstacle = property.obstacle;
    return std::nullopt;
  }
  if (!property.obstacle.empty() ||
      (property.fails() && !property.is_error_check() &&
       handler_error(property.counterexample->found.properties) != nullptr)) {
    search.note_exception();
    return std::nullopt;
  }
  if (property.breach) findings_.find(property.name)->breach = property.breach;
  if (!property.fails()) return std::nullopt;
  property.counterexample->workload =
      run_differences(findings_.scenario(), property.counterexample->found.scenario.setup);
  return std::move(property);
}

// Shrinking may remove all that the variation has changed.
void VariationStage::examine(VariationSearch& search, const fuzz::Finding& finding) {
  TriedVariation& result = search.result;
  result.found_ms = control_.deadline_ms ? control_.elapsed_ms() : 0;
  VerifiedProperty& own = *findings_.find(finding.property);
  if (!offer_as_written(own, finding.setup)) {
    std::optional<VerifiedProperty> varied = shrink_in_case(search, finding);
    if (!varied) return;
    if (counts_as_written(search)) {
      if (!findings_.adopt(own, *varied->counterexample)) return;
    } else if (!offer_as_written(own, varied->counterexample->found.scenario.setup)) {
      result.violated = std::move(varied);
      return;
    }
  }
  result.consequence = Variation::Consequence::violation;
  result.violated = own;
}

bool VariationStage::has_failed_workload() const {
  return std::any_of(searches_.begin(), searches_.end(), [](const auto& search) {
    return search->result.violated && search->result.deadline_us == 0 &&
           search->result.consequence == Variation::Consequence::workload;
  });
}

void VariationStage::conclude(const Exercised& exercised) {
  add_assumptions(exercised);
  const DesignInfo* design = exercised.initial.protocol().design;
  report_.has_clients = design != nullptr && request_.varied == Varied::unstated &&
                        std::any_of(design->parts.begin(), design->parts.end(),
                                    [](const DesignInfo::Part& part) { return part.is_client; });
  for (const std::unique_ptr<VariationSearch>& search : searches_) {
    report_.variations.emplace_back(search->conclusion()).is_pending =
        search->has_work() && !search->has_sample() && !open_properties(*search).empty();
  }
  const std::vector<TriedVariation> all = report_.variations;
  std::erase_if(report_.variations, [&](const TriedVariation& one) {
    return std::any_of(all.begin(), all.end(),
                       [&](const TriedVariation& other) { return explains(other, one); });
  });
}

}  // namespace netsplit
