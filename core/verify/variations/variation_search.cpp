#include "core/verify/variations/variation_search.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/scenario/registry.h"
#include "core/search/fuzz/long_run.h"
#include "core/sim/activity/recovery.h"

namespace netsplit {
namespace {

constexpr std::size_t plain_runs_per_turn = 16;
// After its last request, a run without faults continues until its tasks have had these rounds.
constexpr int plain_run_rounds = 4;
constexpr std::uint64_t plain_run_steps = 400;
constexpr std::uint64_t faults_per_turn = 16;
constexpr std::uint64_t random_prefix_steps_max = 2'000;  // every random run repeats them
constexpr std::uint64_t faulty_prefix_steps_max = 900;
constexpr std::uint64_t tested_forecasts_max = 3;

// The background that a case agrees with for longest, and the time at which they part.
std::pair<std::size_t, Time> shared_prefix(const Setup& setup, const Variation& variation) {
  std::pair<std::size_t, Time> longest{0, 0};
  for (std::size_t i = 0; i < variation.backgrounds.size(); ++i) {
    const std::vector<Input>& shared = variation.backgrounds[i].script;
    const auto [own, other] =
        std::mismatch(setup.script.begin(), setup.script.end(), shared.begin(), shared.end());
    Time end_us = own == setup.script.end() ? variation.first_fault_us : own->at_us;
    if (other != shared.end()) end_us = std::min(end_us, other->at_us);
    if (end_us > longest.second) longest = {i, end_us};
  }
  return longest;
}

// Another start time or a long wait is a run of the design as written, in which nothing may throw.
bool forbids_errors(const Variation& variation) {
  return variation.consequence == Variation::Consequence::violation &&
         variation.kind != Variation::Kind::spacing;
}

std::vector<std::string> with_error_property(std::vector<std::string> properties,
                                             const Session& run) {
  if (run.setup().code.text != nullptr) properties.emplace_back("no_fault");
  return properties;
}

template <class Search>
void keep_only(const std::vector<std::string>& properties, const Session& run, Search& search) {
  for (const PropertyState& state : run.properties()) {
    if (state.name != "no_fault" && !std::ranges::contains(properties, state.name))
      search.exclude(state.name);
  }
}

}  // namespace

VariationSearch::VariationSearch(Variation variation, const Scenario& scenario,
                                 const fuzz::Search& own, std::uint64_t seed,
                                 const SearchControl& control)
    : scenario_(scenario), own_(own), control_(control), cases_(std::move(variation.cases)) {
  static_cast<Variation&>(result) = std::move(variation);
  options_ = {{}, fault_model(), seed, result.effort.random_runs};
}

const std::optional<check::FaultModel>& VariationSearch::fault_model() const {
  return result.fault_model ? result.fault_model : scenario_.fault_model;
}

Scenario VariationSearch::latest_case() const {
  Scenario varied = scenario_;
  varied.setup = cases_[latest_];
  varied.fault_model = fault_model();
  return varied;
}

bool VariationSearch::is_beside_the_point(const fuzz::Finding& finding) const {
  return finding.property == "no_fault" && (!forbids_errors(result) || has_found("no_fault"));
}

bool VariationSearch::has_sample() const {
  return plain_runs_ == cases_.size() && (result.has_all_faults || result.runs >= sampled_runs_min);
}

bool VariationSearch::has_single_faults() const {
  if (next_case_ < std::min(cases_.size(), result.effort.cases_with_faults)) return true;
  return single_ != nullptr;
}

bool VariationSearch::has_random_runs() const {
  const bool is_far = first_prefix_steps_ > random_prefix_steps_max;
  return result.effort.random_runs > 0 && !is_far &&
         (random_ == nullptr || (random_->report().runs < result.effort.random_runs &&
                                 !throwing_.contains(random_case_)));
}

bool VariationSearch::has_work() const {
  return !has_thrown_always() && (has_plain_runs() || has_single_faults() || has_random_runs());
}

fuzz::RunJudge VariationSearch::judge_for(const Setup& setup,
                                          const std::vector<std::string>& properties) const {
  const std::vector<std::string> judged = with_error_property(properties, *initial_);
  return {setup, fault_model(),
          check::swept_properties(initial_->properties(), judged, fault_model()).value(), control_};
}

// The cases share the steps before their first moved call, which may be thousands of polls.
const Session& VariationSearch::before(const Setup& setup) {
  if (result.backgrounds.empty()) return *initial_;
  const auto [background, from_us] = shared_prefix(setup, result);
  std::map<Time, std::unique_ptr<Session>>& prefixes = prefixes_[background];
  if (prefixes.empty())
    prefixes[0] = fuzz::continued_with(*initial_, result.backgrounds[background]);
  const auto nearest = std::prev(prefixes.upper_bound(from_us));
  if (nearest->second->next_due_us() >= from_us) return *nearest->second;
  std::unique_ptr<Session> run = nearest->second->clone();
  while (run->next_due_us() < from_us && run->step_unrecorded()) ++plain_steps_;
  return *(prefixes[from_us] = std::move(run));
}

fuzz::JudgedRun VariationSearch::run_plain(const Session& start, Setup setup,
                                           const fuzz::RunJudge& judge) const {
  const Time end_us = std::exchange(setup.until_us, check::search_end_max_us);
  const std::unique_ptr<Session> run = fuzz::continued_with(start, std::move(setup));
  fuzz::JudgedRun judged;
  std::uint64_t calm_steps = 0;
  int rounds = 0;
  Time round_end_us = end_us;
  while (run->step_unrecorded()) {
    if (control_.should_stop_at(++judged.steps)) return judged;
    if (judge.must_end(*run, judged)) break;
    if (run->now_us() < end_us || run->setup().until_us != check::search_end_max_us) continue;
    if (run->now_us() >= round_end_us) {
      round_end_us = check::end_of_round_us(*run);
      ++rounds;
    }
    if (rounds > plain_run_rounds || ++calm_steps == plain_run_steps) run->set_until(run->now_us());
  }
  judge.finish(*run, judged);
  if (judged.finding && run->ending() == Ending::quiet &&
      judged.finding->kind == PropertyKind::finally)
    judged.finding->setup.until_us = std::max(run->now_us(), end_us);
  return judged;
}

std::optional<fuzz::Finding> VariationSearch::take_plain_turn(
    const std::vector<std::string>& properties) {
  const std::size_t count = std::min(plain_runs_per_turn, cases_.size() - plain_runs_);
  std::vector<const Session*> starts;
  starts.reserve(count);
  for (std::size_t i = 0; i < count; ++i) starts.push_back(&before(cases_[plain_runs_ + i]));
  if (plain_runs_ == 0) first_prefix_steps_ = starts.front()->steps();
  std::vector<fuzz::JudgedRun> runs(count);
  fuzz::CheckProbe probe;
  probe.watching(control_.execute)(static_cast<std::int32_t>(count), [&](std::int32_t task) {
    const auto i = static_cast<std::size_t>(task);
    const Setup& setup = cases_[plain_runs_ + i];
    runs[i] = run_plain(*starts[i], setup, judge_for(setup, properties));
  });
  coverage.merge(probe.coverage());
  for (fuzz::JudgedRun& run : runs) {
    if (!run.finished) break;
    plain_steps_ += run.steps;
    latest_ = plain_runs_;
    if (run.finding && !is_beside_the_point(*run.finding)) return std::move(run.finding);
    if (run.finding) note_exception();
    ++plain_runs_;
  }
  return std::nullopt;
}

void VariationSearch::begin_next_case(const std::vector<std::string>& properties) {
  const Setup& setup = cases_[next_case_];
  single_ = std::make_unique<CaseSearch>();
  CaseSearch& search = *single_;
  search.index = next_case_++;
  // A fault in an earlier call can matter to a moved call, unless thousands of steps lie between.
  const bool has_earlier_calls =
      result.kind != Variation::Kind::start_time && result.kind != Variation::Kind::long_wait;
  const bool skips_prefix = !has_earlier_calls || before(setup).steps() > faulty_prefix_steps_max;
  search.start = fuzz::continued_with(skips_prefix ? before(setup) : *initial_, setup);
  // A later turn continues this case, so the end of this turn's time must not cut the measurement.
  const auto should_stop = [&] { return control_.is_cancelled(); };
  search.activity = own_.activity();
  if (setup.defaults != scenario_.setup.defaults) {
    search.activity = check::measure_activity(*search.start, should_stop);
    single_steps_ += search.activity.steps;
  }
  if (skips_prefix && !result.backgrounds.empty())
    search.activity.begin_us = shared_prefix(setup, result).second;
  search.activity.end_us += setup.until_us - scenario_.setup.until_us;
  search.rules.emplace(fault_model().value_or(check::default_fault_model()), setup);
  search.stage.emplace(*search.start, *search.rules, search.activity, judge_for(setup, properties),
                       control_);
  if (result.kind == Variation::Kind::long_wait) search.stage->enable_forecasts();
}

std::optional<fuzz::Finding> VariationSearch::test_forecasts(
    const std::vector<std::string>& properties) {
  for (const fuzz::Finding& forecast : single_->stage->take_forecasts()) {
    if (tested_forecasts_ == tested_forecasts_max || has_found(forecast.property)) continue;
    fuzz::JudgedRun run =
        fuzz::test_forecast(*initial_, forecast, judge_for(cases_.front(), properties), control_);
    single_steps_ += run.steps;
    if (run.finding) return std::move(run.finding);
    tested_forecasts_ = run.complete ? tested_forecasts_ + 1 : tested_forecasts_max;
    const std::string wait = format_duration((forecast.setup.until_us / hours(1) + 1) * hours(1));
    if (run.complete) {
      result.gap = phrase("a wait of more than {}, because the loops cannot be skipped", {wait});
    } else {
      obstacles[forecast.property] = phrase(
          "after a fault, it is violated within {} if the polling is skipped, which is too long to "
          "replay; shorten the deadline to see the run",
          {wait});
    }
  }
  return std::nullopt;
}

std::optional<fuzz::Finding> VariationSearch::take_single_fault_turn(
    const std::vector<std::string>& properties) {
  if (single_ == nullptr) begin_next_case(properties);
  fuzz::SingleFaultStage& stage = *single_->stage;
  latest_ = single_->index;
  keep_only(properties, *initial_, stage);
  const fuzz::SingleFaultReport before = stage.report();
  if (!stage.has_work() || throwing_.contains(latest_) ||
      (before.runs >= result.effort.faults_per_case && cases_.size() > 1)) {
    result.has_all_faults = result.has_all_faults || !throwing_.contains(latest_);
    single_.reset();
    return std::nullopt;
  }
  std::optional<fuzz::Finding> finding = stage.run_round(faults_per_turn);
  coverage.merge(stage.tally().coverage);
  result.runs += stage.report().runs - before.runs;
  single_steps_ += stage.report().steps - before.steps;
  return finding ? finding : test_forecasts(properties);
}

std::optional<fuzz::Finding> VariationSearch::take_random_turn(
    const std::vector<std::string>& properties) {
  if (random_ == nullptr) {
    while (throwing_.contains(random_case_)) ++random_case_;
    options_.properties = with_error_property(properties, *initial_);
    random_ = fuzz::Search::make(cases_[random_case_], options_, make_session, control_).value();
    random_steps_ += random_->activity().steps;
  }
  latest_ = random_case_;
  keep_only(properties, *initial_, *random_);
  const fuzz::Report before = random_->report();
  random_->run_round();
  coverage.merge(random_->tally().coverage);
  result.runs += random_->report().runs - before.runs;
  random_steps_ += random_->report().steps - before.steps;
  std::optional<fuzz::Finding> finding = random_->report().finding;
  if (finding) random_->exclude(finding->property);
  return finding;
}

std::optional<fuzz::Finding> VariationSearch::advance(const std::vector<std::string>& properties) {
  if (initial_ == nullptr) {
    Result<std::unique_ptr<Session>> made = make_session(cases_.front());
    if (!made) {
      cases_.clear();
      return std::nullopt;
    }
    initial_ = std::move(made).value();
  }
  // Only the random runs vary the chances that an option such as `errors` introduces.
  const std::uint64_t lead = result.kind == Variation::Kind::server_error ? 0 : 3;
  const bool is_random_due =
      has_random_runs() && (!has_single_faults() || lead * random_steps_ < single_steps_);
  std::optional<fuzz::Finding> finding = has_plain_runs() ? take_plain_turn(properties)
                                         : is_random_due  ? take_random_turn(properties)
                                                          : take_single_fault_turn(properties);
  if (!finding) return std::nullopt;
  if (is_beside_the_point(*finding)) {
    note_exception();
    return std::nullopt;
  }
  found_.insert(finding->property);
  return finding;
}

TriedVariation VariationSearch::conclusion() const {
  using Status = TriedVariation::Status;
  TriedVariation tried = result;
  tried.case_count = plain_runs_ - std::min(plain_runs_, throwing_.size());
  const Status sampled = tried.is_forecast ? Status::forecast : Status::passed;
  tried.status = tried.violated                   ? Status::failed
                 : tried.is_irrelevant            ? Status::irrelevant
                 : cases_.empty()                 ? Status::fixed
                 : throwing_.contains(0)          ? Status::throws
                 : has_sample() && found_.empty() ? sampled
                                                  : Status::not_tried;
  return tried;
}

}  // namespace netsplit
