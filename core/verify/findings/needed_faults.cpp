#include "core/verify/findings/needed_faults.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "core/run/faults/fault_entries.h"
#include "core/scenario/registry.h"
#include "core/search/fuzz/shrink_finding.h"
#include "core/sim/activity/activity.h"
#include "core/sim/activity/recovery.h"
#include "core/verify/findings/fault_address.h"
#include "core/verify/findings/message_fates.h"

namespace netsplit {
namespace {

constexpr std::uint64_t needed_faults_steps_max = 600'000;
constexpr std::uint64_t tidied_steps_max = 1'000;
// Moving the faults costs one run for each of them.
constexpr std::size_t moved_faults_max = 12;

bool is_request(const Input& entry) { return entry.action == Action::request; }

bool begins_injected_fault(const Input& entry, const Setup& own) {
  return check::begins_fault(entry) && is_injected_entry(entry, own);
}

std::int64_t faults_in(const Setup& run, const Setup& own) {
  return std::count_if(run.script.begin(), run.script.end(),
                       [&](const Input& entry) { return begins_injected_fault(entry, own); });
}

// 10 ms, 20 ms, 50 ms, 100 ms and so on up to the first that is longer, and then the length rounded
// up to one and to two digits.
std::vector<Time> round_lengths_us(Time length_us) {
  std::vector<Time> lengths;
  Time unit_us = milliseconds(10);
  for (;; unit_us *= 10) {
    for (const Time factor : {1, 2, 5}) {
      if (lengths.empty() || lengths.back() < length_us) lengths.push_back(factor * unit_us);
    }
    if (10 * unit_us >= length_us) break;
  }
  if (lengths.back() < length_us) lengths.push_back(10 * unit_us);
  for (const Time step_us : {unit_us, unit_us / 10})
    lengths.push_back((length_us + step_us - 1) / step_us * step_us);
  return lengths;
}

class FaultPasses {
 public:
  FaultPasses(check::Shrinker& shrinker, const Setup& own, const check::FaultRules* rules,
              const SearchControl& control)
      : shrinker_(shrinker), own_(own), rules_(rules), control_(control) {}

  void apply() {
    using Self = FaultPasses;
    check::ShrinkPlan plan{.passes = {},
                           .knows_faults = true,
                           .work_max = needed_faults_steps_max,
                           .control = control_};
    for (void (Self::*pass)() :
         {&Self::shorten, &Self::drop_prescribed_steps, &Self::replace_changed_links,
          &Self::remove_all_unneeded, &Self::replace_cuts, &Self::replace_delays,
          &Self::round_lengths, &Self::remove_all_unneeded, &Self::restore_end})
      plan.passes.emplace_back([this, pass](check::Shrinker&) { (this->*pass)(); });
    plan.allows = [this](const Setup& run, const Counters& counters) {
      return rules_ == nullptr || !rules_->breach_in(run, shrinker_.kind(), counters);
    };
    shrinker_.apply(plan);
  }

 private:
  const Setup& best() const { return shrinker_.best(); }

  // A short run makes every attempt cheaper, and the wait for a recovery covers the rest.
  void shorten() {
    if (shrinker_.kind() != PropertyKind::finally) return;
    Setup shorter = best();
    shorter.until_us = std::min(best().until_us, end_of_faults_us(best()) + own_.until_us);
    attempt(std::move(shorter));
  }

  // The reader must see the last chance to recover, such as a redelivery.
  void restore_end() {
    if (shrinker_.kind() != PropertyKind::finally) return;
    Setup longer = best();
    longer.until_us = std::max(longer.until_us, shrinker_.first_run().setup().until_us);
    shrinker_.revert_to(std::move(longer));
  }

  void replace_changed_links() {
    if (has_worse_links(best(), own_) || faults_in(best(), own_) > std::int64_t{moved_faults_max})
      strike_single_messages(false);
  }

  // A safety counterexample ends at its violation, which a change may postpone.
  Setup continued(Setup run) const {
    if (shrinker_.kind() != PropertyKind::always) return run;
    run = with_ended_outages(std::move(run), own_, rules_ && rules_->crashes_are_permanent());
    run.until_us = std::min(std::max(run.until_us, end_of_faults_us(run)) + own_.until_us,
                            check::search_end_max_us);
    return run;
  }

  bool attempt(Setup candidate) {
    if (shrinker_.kind() == PropertyKind::finally &&
        end_of_faults_us(candidate) > candidate.until_us)
      candidate.until_us = end_of_faults_us(candidate) + own_.until_us;
    return shrinker_.attempt(std::move(candidate));
  }

  // The model checkers order simultaneous events, which pins every step of the run. A slightly
  // longer fault usually has the same effect.
  void drop_prescribed_steps() {
    if (!prescribes_steps(best(), own_)) return;
    const Setup plain = continued(without_prescribed_steps(best(), own_));
    if (attempt(plain)) return;
    for (std::size_t i = 0; i < plain.script.size(); ++i) {
      const std::optional<Time> length_us = length_of_fault_us(plain, i);
      if (!length_us) continue;
      for (const Time more_us : {milliseconds(1), -milliseconds(1), *length_us / 2, *length_us}) {
        if (attempt(with_length(plain, i, std::max<Time>(*length_us + more_us, 1)))) return;
      }
    }
  }

  bool strike_single_messages(bool replaces_cuts) {
    if (prescribes_steps(best(), own_)) return false;
    std::vector<MessageFate> fates = fates_in(best(), own_, replaces_cuts);
    Setup base = best();
    if (replaces_cuts) {
      std::erase_if(base.script, [&](const Input& entry) {
        return (check::cuts_links(entry.action) || entry.action == Action::heal) &&
               is_injected_entry(entry, own_);
      });
    }
    base = continued(std::move(base));
    const auto attempt_with = [&](const std::vector<MessageFate>& some) {
      if (shrinker_.is_stopped()) return false;
      shrinker_.add_work(shrinker_.latest_steps());
      return attempt(with_fates(base, own_, some, control_));
    };
    if (!attempt_with(fates)) return false;
    check::remove_in_chunks([&] { return fates.size(); },
                            [&](std::size_t begin, std::size_t end) {
                              std::vector<MessageFate> fewer = fates;
                              fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(begin),
                                          fewer.begin() + static_cast<std::ptrdiff_t>(end));
                              if (!attempt_with(fewer)) return false;
                              fates = std::move(fewer);
                              return true;
                            });
    return true;
  }

  // One cut is easier to understand than several losses.
  void replace_cuts() {
    const Setup before = best();
    const bool has_cut = std::any_of(
        before.script.begin(), before.script.end(),
        [&](const Input& e) { return check::cuts_links(e.action) && is_injected_entry(e, own_); });
    if (has_cut && strike_single_messages(true) &&
        faults_in(best(), own_) > faults_in(before, own_))
      shrinker_.revert_to(before);
  }

  void replace_delays() {
    for (std::size_t i = 0; i < best().script.size(); ++i) {
      const Input& entry = best().script[i];
      if (entry.action != Action::delay || !is_injected_entry(entry, own_) ||
          (rules_ && rules_->is_normal_latency(best(), entry)))
        continue;
      Setup lossy = continued(best());
      lossy.script[i].action = Action::drop;
      lossy.script[i].duration_us = 0;
      lossy.script[i].in_order = false;
      attempt(std::move(lossy));
    }
  }

  std::optional<Time> length_of_fault_us(const Setup& run, std::size_t index) const {
    const Input& entry = run.script[index];
    if (!begins_injected_fault(entry, own_) || (rules_ && rules_->is_normal_latency(run, entry)))
      return std::nullopt;
    return fault_length_us(run.script, index);
  }

  Setup with_length(Setup run, std::size_t index, Time length_us) const {
    set_fault_length(run.script, index, length_us);
    if (shrinker_.kind() == PropertyKind::always)
      run.until_us = std::max(run.until_us, end_of_faults_us(run) + own_.until_us);
    return run;
  }

  void round_lengths() {
    if (prescribes_steps(best(), own_)) return;
    for (std::size_t i = 0; i < best().script.size(); ++i) {
      const std::optional<Time> length_us = length_of_fault_us(best(), i);
      if (!length_us) continue;
      for (const Time round_us : round_lengths_us(*length_us)) {
        if (round_us == *length_us || attempt(with_length(continued(best()), i, round_us))) break;
      }
    }
  }

  void remove_all_unneeded() {
    const auto is_fault = [&](const Input& entry) { return begins_injected_fault(entry, own_); };
    // A budget is stated for all requests.
    const bool keeps_requests = shrinker_.kind() == PropertyKind::budget;
    remove_unneeded(is_fault);
    while (((!keeps_requests && remove_unneeded(is_request)) || faults_in(best(), own_) > 1) &&
           remove_unneeded(is_fault)) {
    }
  }

  template <class Selects>
  bool remove_unneeded(Selects selects) {
    const auto selected = [&] {
      std::vector<std::size_t> indexes;
      for (std::size_t i = 0; i < best().script.size(); ++i) {
        if (selects(best().script[i])) indexes.push_back(i);
      }
      return indexes;
    };
    return check::remove_in_chunks(
        [&] { return selected().size(); },
        [&](std::size_t begin, std::size_t end) {
          const std::vector<std::size_t> all = selected();
          return remove_entries({all.begin() + static_cast<std::ptrdiff_t>(begin),
                                 all.begin() + static_cast<std::ptrdiff_t>(end)});
        });
  }

  // Tries the other faults at their times, and then at their messages.
  bool remove_entries(const std::vector<std::size_t>& indexes) {
    if (shrinker_.is_stopped()) return false;
    const Setup before = best();
    const Setup whole = continued(best());
    std::vector<bool> goes(whole.script.size() + 1);
    for (const std::size_t i : indexes) goes[i] = true;
    // The end of an outage goes with it, unless another outage shares that end.
    for (const bool is_removed : {true, false}) {
      for (std::size_t i = 0; i < whole.script.size(); ++i) {
        const std::size_t end = index_of_outage_end(whole.script, i);
        if (goes[i] == is_removed && end < whole.script.size())
          goes[end] = is_removed && is_injected_entry(whole.script[end], own_);
      }
    }
    Setup rest = whole;
    rest.script.clear();
    std::vector<std::size_t> new_index;
    for (std::size_t i = 0; i < whole.script.size(); ++i) {
      new_index.push_back(rest.script.size());
      if (goes[i]) continue;
      Input& entry = rest.script.emplace_back(whole.script[i]);
      const auto removed = static_cast<std::int64_t>(i - new_index.back());
      if (entry.after_step >= removed) entry.after_step -= removed;
    }
    const auto is_fair = [&] {
      if (!is_request(whole.script[indexes.front()]) ||
          !may_lack_requests(own_, {shrinker_.property(), shrinker_.kind(), best()}, control_))
        return true;
      shrinker_.revert_to(before);
      return false;
    };
    if (attempt(rest)) return is_fair();

    const std::int64_t faults = faults_in(rest, own_);
    if (faults == 0 || faults > std::int64_t{moved_faults_max}) return false;
    std::vector<FaultAddress> addresses = addresses_of_faults(best(), own_);
    std::erase_if(addresses, [&](const FaultAddress& one) { return goes[one.entry]; });
    for (FaultAddress& address : addresses) address.entry = new_index[address.entry];
    shrinker_.add_work((addresses.size() + 1) * shrinker_.latest_steps());
    const std::uint64_t search_steps = 2 * shrinker_.first_run().steps() + 1'000;
    return attempt(place_faults(rest, own_, addresses, 0, search_steps).run) && is_fair();
  }

  check::Shrinker& shrinker_;
  const Setup& own_;
  const check::FaultRules* rules_;
  const SearchControl& control_;
};

// Random choices may let a periodic task go well for hours. With another seed, the same violation
// often occurs in an earlier round.
fuzz::Finding with_earlier_violation(fuzz::Finding finding, const Setup& own,
                                     const check::FaultRules* rules, const SearchControl& control) {
  constexpr std::uint64_t seeds = 24;
  constexpr std::uint64_t steps_max = 20'000;
  if (finding.kind != PropertyKind::always || own.code.text == nullptr ||
      finding.setup.until_us <= own.until_us || faults_in(finding.setup, own) > 0)
    return finding;
  std::uint64_t steps = 0;
  const auto violation_us = [&](const Setup& setup) {
    const std::unique_ptr<Session> run = make_session(setup).value();
    const std::size_t place = check::place_of_property(*run, finding.property);
    const bool has_ended = check::run_to_verdict(
        *run, place, [&] { return steps + run->steps() > steps_max || control.should_stop(); });
    steps += run->steps();
    const bool is_allowed = rules == nullptr || !rules->exceeded_by(setup, run->counters());
    return has_ended && is_allowed && run->properties()[place].standing == PropertyStatus::violated
               ? run->now_us()
               : 0;
  };
  Time best_us = violation_us(finding.setup);
  for (std::uint64_t seed = 1; seed <= seeds && best_us > own.until_us && steps < steps_max;
       ++seed) {
    Setup other = finding.setup;
    other.seed = seed;
    other.until_us = best_us * 2 / 3;
    if (const Time found_us = violation_us(other); found_us > 0) {
      best_us = found_us;
      finding.setup = std::move(other);
    }
  }
  return finding;
}

}  // namespace

check::Shrunk shrink_counterexample(const Setup& own, const check::FaultRules* rules,
                                    const fuzz::Finding& finding, const SearchControl& control,
                                    const check::OnShrink& on_shrink) {
  // The needed faults matter more to the reader than tidy times, so they come first and get more
  // time.
  const SearchControl longer = control.with_grace_period();
  bool is_minimal = true;
  const auto reduce = [&](check::Shrinker& shrinker) {
    const auto keep_needed_faults = [&] {
      if (own.code.text != nullptr) FaultPasses(shrinker, own, rules, longer).apply();
      is_minimal = shrinker.result().finished;
    };
    keep_needed_faults();
    // Tidying a single fault is not worth hundreds of runs that each last for days.
    const bool is_long_and_simple =
        own.code.text != nullptr && shrinker.best().until_us > hours(6) &&
        faults_in(shrinker.best(), own) <= 1 && shrinker.first_run().steps() > tidied_steps_max;
    if (prescribes_steps(shrinker.best(), own) || is_long_and_simple) return;
    if (fuzz::tidy_finding(shrinker, own, rules, make_session, control) || own.code.text == nullptr)
      keep_needed_faults();
  };
  check::Shrunk shrunk = fuzz::shrink_finding(with_earlier_violation(finding, own, rules, control),
                                              reduce, make_session, longer, on_shrink);
  shrunk.finished = is_minimal;
  return shrunk;
}

// The same requests must satisfy the property without the faults. If the run has no fault, a run
// without any request must satisfy it.
bool may_lack_requests(const Setup& own, const fuzz::Finding& finding,
                       const SearchControl& control) {
  const std::vector<Input>& schedule = finding.setup.script;
  if (finding.kind != PropertyKind::finally ||
      std::count_if(schedule.begin(), schedule.end(), is_request) >=
          std::count_if(own.script.begin(), own.script.end(), is_request))
    return false;
  Setup calm = own;
  std::erase_if(calm.script, is_request);
  if (faults_in(finding.setup, own) > 0) {
    for (Input entry : schedule) {
      entry.after_step = -1;
      if (is_request(entry)) check::insert_by_time(calm.script, std::move(entry));
    }
  }
  calm.until_us = std::max(calm.until_us, finding.setup.until_us);
  return fuzz::is_confirmed({finding.property, finding.kind, calm}, make_session, control) ||
         control.should_stop();
}

}  // namespace netsplit
