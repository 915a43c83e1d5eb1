#include "ui/analysis/what_if.h"

#include <algorithm>

#include "core/run/input_words.h"
#include "core/run/random_requests.h"
#include "ui/analysis/frame_budget.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr std::size_t inputs_most = 24;
constexpr std::uint64_t seeds_tried = 24;
// A changed run may be longer than the one that was asked of, but not without end.
constexpr std::uint64_t steps_least = 200'000;

Phrase added_faults(const Session& run, const Setup& own, const Setup& found) {
  constexpr std::size_t named_max = 3;
  std::vector<Phrase> faults;
  for (const Input& entry : found.script) {
    const bool ends_fault = entry.action == Action::restart || entry.action == Action::resume ||
                            entry.action == Action::heal;
    if (entry.action != Action::request && !ends_fault &&
        std::find(own.script.begin(), own.script.end(), entry) == own.script.end())
      faults.push_back(describe_input(entry, run));
  }
  if (faults.empty()) return phrase("with another timing");
  if (faults.size() > named_max) return phrase("with {} faults", {faults.size()});
  return phrase("with: {}", {joined(faults, ", ")});
}

}  // namespace

std::vector<std::int64_t> other_values(const ParameterInfo& info, std::int64_t value) {
  std::vector<std::int64_t> found;
  const auto add = [&](std::int64_t other) {
    other = std::clamp(other, info.low, info.high);
    if (other != value && std::find(found.begin(), found.end(), other) == found.end())
      found.push_back(other);
  };
  if (info.unit == Unit::flag || info.unit == Unit::choice) {
    const auto count = static_cast<std::int64_t>(info.choices.size());
    const std::int64_t last = info.unit == Unit::flag ? 1 : std::max<std::int64_t>(count - 1, 0);
    for (std::int64_t other = 0; other <= last; ++other) {
      if (other != value) found.push_back(other);
    }
    return found;
  }
  add(info.usual);
  add(value / 2);
  if (value <= info.high / 2) add(value * 2);
  add(value / 10);
  if (value <= info.high / 10) add(value * 10);
  add(info.low);
  add(info.high);
  return found;
}

void WhatIf::start(const Session& run, std::size_t property, std::uint64_t generation,
                   BranchId branch) {
  clear();
  property_ = property;
  generation_ = generation;
  branch_ = branch;
  asked_of_ = run.setup();
  changes_.push_back({Change::Kind::none, {}, asked_of_});
  steps_most_ = std::max(steps_least, 4 * run.steps());
  const auto& infos = run.protocol().parameters;
  for (std::size_t i = 0; i < infos.size(); ++i) {
    const ParameterInfo& info = infos[i];
    for (const std::int64_t value :
         other_values(info, run.parameter(static_cast<std::int64_t>(i)))) {
      Setup setup = asked_of_;
      std::erase_if(setup.parameters, [&](const auto& each) { return each.first == info.name; });
      if (value != info.usual) setup.parameters.emplace_back(info.name, value);
      changes_.push_back(
          {Change::Kind::parameter,
           translated_name(info.name) + " = " + translated_name(format_parameter(info, value)),
           std::move(setup)});
    }
  }
  for (std::size_t i = 0; i < std::min(asked_of_.script.size(), inputs_most); ++i) {
    Setup setup = asked_of_;
    setup.script.erase(setup.script.begin() + static_cast<std::ptrdiff_t>(i));
    // What comes after so many steps of one run comes by time alone in another.
    for (Input& input : setup.script) input.after_step = -1;
    changes_.push_back({Change::Kind::input,
                        t("without: {}", {describe_input(asked_of_.script[i], run)}),
                        std::move(setup)});
  }
  for (std::uint64_t seed = 1; seed <= seeds_tried; ++seed) {
    if (seed == asked_of_.seed) continue;
    Setup setup = asked_of_;
    set_seed(setup, seed);
    changes_.push_back({Change::Kind::seed, t("seed {}", {seed}), std::move(setup)});
  }
  trials_ = changes_.size();
}

bool WhatIf::fits(const Session& run, std::uint64_t generation, BranchId branch) const {
  return generation == generation_ && branch == branch_ &&
         run.setup().script.size() == asked_of_.script.size();
}

void WhatIf::advance(const MakeSession& make, int budget_ms) {
  constexpr int slice = 64;
  const FrameBudget budget(budget_ms);
  do {
    if (!running()) return;
    if (!run_) {
      Result<std::unique_ptr<Session>> made = make(changes_[at_].setup);
      if (!made) {
        ++undecided_;
        ++at_;
        continue;
      }
      run_ = std::move(made).value();
    }
    bool more = true;
    for (int i = 0; more && i < slice; ++i) more = run_->step(nullptr);
    const bool decided = run_->properties()[property_].standing == PropertyStatus::violated;
    if (!more || decided || run_->steps() > steps_most_) {
      // A run that is cut short has not held to its end.
      if (more && !decided)
        ++undecided_;
      else
        finish_trial();
      run_.reset();
      ++at_;
    }
  } while (budget.has_time_after(slice));
}

void WhatIf::finish_trial() {
  const PropertyState& state = run_->properties()[property_];
  if (at_ == 0) {
    unchanged_ = state;
    saves_ = state.standing == PropertyStatus::violated;
    if (!saves_ && state.kind != PropertyKind::sometimes) unverified_.push_back({0, 0, {}});
    return;
  }
  const PropertyStatus wanted = saves_ ? PropertyStatus::holds : PropertyStatus::violated;
  const bool is_fix = saves_ && changes_[at_].kind == Change::Kind::parameter &&
                      state.kind != PropertyKind::sometimes;
  if (state.standing == wanted)
    (is_fix ? unverified_ : findings_).push_back({at_, state.first_us, state.witness.why_phrase()});
}

const Setup* WhatIf::to_verify() const {
  return unverified_.empty() ? nullptr : &changes_[unverified_.front().change].setup;
}

void WhatIf::skip_verification() {
  unverified_.erase(unverified_.begin());
  ++undecided_;
}

void WhatIf::note_verified(const JobFinding& verdict, const Session& run) {
  if (verdict.standing == PropertyStatus::open) return skip_verification();
  Finding finding = std::move(unverified_.front());
  unverified_.erase(unverified_.begin());
  const bool is_violated = verdict.standing == PropertyStatus::violated;
  if (saves_ && is_violated) return refuted_.push_back(changes_[finding.change].words);
  if (saves_) {
    finding.why = verdict.verdict;
    const auto later = std::find_if(findings_.begin(), findings_.end(), [&](const Finding& other) {
      return other.change > finding.change;
    });
    findings_.insert(later, std::move(finding));
    return;
  }
  if (!is_violated) return;
  Result<Scenario> found = parse_scenario(verdict.scenario, "counterexample");
  if (!found) return;
  Setup& setup = found.value().setup;
  findings_.insert(findings_.begin(), {changes_.size(), setup.until_us, verdict.why});
  std::string words = translated(added_faults(run, asked_of_, setup));
  changes_.push_back({Change::Kind::faults, std::move(words), std::move(setup)});
}

}  // namespace netsplit::ui
