#include "core/search/needed_faults.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "core/activity/activity.h"
#include "core/activity/recovery.h"
#include "core/faults/fault_entries.h"
#include "core/fuzz/shrink_finding.h"
#include "core/scenario/registry.h"
#include "core/search/fault_address.h"
#include "core/search/message_fates.h"
#include "core/sweep/shrink.h"

namespace netsplit {
namespace {

constexpr std::uint64_t needed_faults_steps_max = 600'000;
// Moving the faults costs one run for each of them.
constexpr std::size_t moved_faults_max = 12;

bool is_request(const Input& entry) { return entry.action == Action::request; }

bool begins_injected_fault(const Input& entry, const Setup& own) {
  const bool is_fault = check::counted_kind(entry.action) || check::cuts_links(entry.action) ||
                        entry.action == Action::buffer_writes ||
                        (entry.action == Action::clock_drift && entry.ppm != 0);
  return is_fault && is_injected_entry(entry, own);
}

std::int64_t faults_in(const Setup& run, const Setup& own) {
  return std::count_if(run.script.begin(), run.script.end(),
                       [&](const Input& entry) { return begins_injected_fault(entry, own); });
}

// Calls `try_without(begin, end)` for ever smaller ranges of the `count()` items, down to single
// ones. A call that returns true has removed its range.
template <class Count, class TryWithout>
bool remove_in_chunks(Count count, TryWithout try_without) {
  bool has_removed = false;
  for (std::size_t size = count(); size > 0; size = size == 1 ? 0 : (size + 1) / 2) {
    for (std::size_t end = count(); end > 0;) {
      const std::size_t begin = end - std::min(size, end);
      if (try_without(begin, end)) has_removed = true;
      end = std::min(begin, count());
    }
  }
  return has_removed;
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

class FaultReducer {
 public:
  FaultReducer(const Setup& own, const check::FaultRules* rules, const fuzz::Finding& finding,
               check::Patience patience, const SearchControl& control)
      : own_(own),
        rules_(rules),
        finding_(finding),
        patience_(patience),
        control_(control),
        session_(make_session(finding.setup).value()),
        best_(finding.setup) {}

  NeededFaults reduce() {
    if (!finish_run(*session_, control_)) return {best_, false};
    const std::vector<PropertyState>& states = session_->properties();
    while (states[place_].name != finding_.property) ++place_;
    error_place_ = check::error_place(states[place_]);
    search_steps_ = 2 * session_->steps() + 1'000;
    // A short run makes every attempt cheaper, and the wait for a recovery covers the rest.
    if (finding_.kind == PropertyKind::finally) {
      Setup shorter = best_;
      shorter.until_us = std::min(best_.until_us, end_of_faults_us(best_) + own_.until_us);
      attempt(shorter);
    }
    drop_prescribed_steps();
    if (has_worse_links(best_, own_) || faults_in(best_, own_) > std::int64_t{moved_faults_max})
      strike_single_messages(false);
    remove_all_unneeded();
    replace_cuts();
    replace_delays();
    round_lengths();
    remove_all_unneeded();
    // The reader must see the last chance to recover, such as a redelivery.
    if (finding_.kind == PropertyKind::finally)
      best_.until_us = std::max(best_.until_us, finding_.setup.until_us);
    return {best_, !is_stopped()};
  }

 private:
  bool is_stopped() const { return steps_ >= needed_faults_steps_max || control_.should_stop(); }

  // A safety counterexample ends at its violation, which a change may postpone.
  Setup continued(Setup run) const {
    if (finding_.kind != PropertyKind::always) return run;
    run = with_ended_outages(std::move(run), own_, rules_ && rules_->crashes_are_permanent());
    run.until_us = std::min(std::max(run.until_us, end_of_faults_us(run)) + own_.until_us,
                            check::search_end_max_us);
    return run;
  }

  // Makes the candidate the best run if it still has the violation.
  bool attempt(Setup candidate) {
    if (is_stopped()) return false;
    const bool is_safety = finding_.kind == PropertyKind::always;
    sort_by_time(candidate.script);
    if (finding_.kind == PropertyKind::finally && end_of_faults_us(candidate) > candidate.until_us)
      candidate.until_us = end_of_faults_us(candidate) + own_.until_us;
    if (!is_safety && rules_ && rules_->exceeded_by(candidate)) return false;
    if (!make_session(candidate)) return false;
    session_->restart(std::make_shared<const Setup>(candidate));
    const auto state = [&]() -> const PropertyState& { return session_->properties()[place_]; };
    while (!(is_safety && state().standing == PropertyStatus::violated) &&
           session_->step_unrecorded()) {
      if (control_.should_stop_at(session_->steps())) return false;
    }
    bool fails =
        state().standing == PropertyStatus::violated && check::error_place(state()) == error_place_;
    if (fails && is_safety) {
      candidate.until_us = std::max<Time>(session_->now_us(), 1);
      candidate = check::without_late_entries(std::move(candidate));
    }
    if (fails && rules_) fails = !rules_->exceeded_by(candidate, session_->counters());
    if (fails && finding_.kind == PropertyKind::finally) {
      fails = check::await_recovery(*session_, place_, patience_, [&] {
                return control_.should_stop();
              }) == check::Recovery::stalled;
    }
    steps_ += session_->steps() + candidate.script.size();
    if (fails) best_ = std::move(candidate);
    return fails;
  }

  // The model checkers order simultaneous events, which pins every step of the run. A slightly
  // longer fault usually has the same effect.
  void drop_prescribed_steps() {
    if (!prescribes_steps(best_, own_)) return;
    const Setup plain = continued(without_prescribed_steps(best_, own_));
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
    if (prescribes_steps(best_, own_)) return false;
    std::vector<MessageFate> fates = fates_in(best_, own_, replaces_cuts);
    Setup base = best_;
    if (replaces_cuts) {
      std::erase_if(base.script, [&](const Input& entry) {
        return (check::cuts_links(entry.action) || entry.action == Action::heal) &&
               is_injected_entry(entry, own_);
      });
    }
    base = continued(std::move(base));
    const auto attempt_with = [&](const std::vector<MessageFate>& some) {
      if (is_stopped()) return false;
      steps_ += session_->steps();
      return attempt(with_fates(base, own_, some, control_));
    };
    if (!attempt_with(fates)) return false;
    remove_in_chunks([&] { return fates.size(); },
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
    const Setup before = best_;
    const bool has_cut = std::any_of(
        before.script.begin(), before.script.end(),
        [&](const Input& e) { return check::cuts_links(e.action) && is_injected_entry(e, own_); });
    if (has_cut && strike_single_messages(true) && faults_in(best_, own_) > faults_in(before, own_))
      best_ = before;
  }

  void replace_delays() {
    for (std::size_t i = 0; i < best_.script.size(); ++i) {
      const Input& entry = best_.script[i];
      if (entry.action != Action::delay || !is_injected_entry(entry, own_) ||
          (rules_ && rules_->is_normal_latency(best_, entry)))
        continue;
      Setup lossy = continued(best_);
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
    if (finding_.kind == PropertyKind::always)
      run.until_us = std::max(run.until_us, end_of_faults_us(run) + own_.until_us);
    return run;
  }

  void round_lengths() {
    if (prescribes_steps(best_, own_)) return;
    for (std::size_t i = 0; i < best_.script.size(); ++i) {
      const std::optional<Time> length_us = length_of_fault_us(best_, i);
      if (!length_us) continue;
      for (const Time round_us : round_lengths_us(*length_us)) {
        if (round_us == *length_us || attempt(with_length(continued(best_), i, round_us))) break;
      }
    }
  }

  void remove_all_unneeded() {
    const auto is_fault = [&](const Input& entry) { return begins_injected_fault(entry, own_); };
    // A budget is stated for all requests.
    const bool keeps_requests = finding_.kind == PropertyKind::budget;
    remove_unneeded(is_fault);
    while (((!keeps_requests && remove_unneeded(is_request)) || faults_in(best_, own_) > 1) &&
           remove_unneeded(is_fault)) {
    }
  }

  template <class Selects>
  bool remove_unneeded(Selects selects) {
    const auto selected = [&] {
      std::vector<std::size_t> indexes;
      for (std::size_t i = 0; i < best_.script.size(); ++i) {
        if (selects(best_.script[i])) indexes.push_back(i);
      }
      return indexes;
    };
    return remove_in_chunks(
        [&] { return selected().size(); },
        [&](std::size_t begin, std::size_t end) {
          const std::vector<std::size_t> all = selected();
          return remove_entries({all.begin() + static_cast<std::ptrdiff_t>(begin),
                                 all.begin() + static_cast<std::ptrdiff_t>(end)});
        });
  }

  // Tries the other faults at their times, and then at their messages.
  bool remove_entries(const std::vector<std::size_t>& indexes) {
    if (is_stopped()) return false;
    const Setup before = best_;
    const Setup whole = continued(best_);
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
          !may_lack_requests(own_, {finding_.property, finding_.kind, best_}, control_))
        return true;
      best_ = before;
      return false;
    };
    if (attempt(rest)) return is_fair();

    const std::int64_t faults = faults_in(rest, own_);
    if (faults == 0 || faults > std::int64_t{moved_faults_max}) return false;
    std::vector<FaultAddress> addresses = addresses_of_faults(best_, own_);
    std::erase_if(addresses, [&](const FaultAddress& one) { return goes[one.entry]; });
    for (FaultAddress& address : addresses) address.entry = new_index[address.entry];
    steps_ += (addresses.size() + 1) * session_->steps();
    return attempt(place_faults(rest, own_, addresses, 0, search_steps_).run) && is_fair();
  }

  const Setup& own_;
  const check::FaultRules* rules_;
  const fuzz::Finding& finding_;
  check::Patience patience_;
  const SearchControl& control_;
  std::unique_ptr<Session> session_;
  Setup best_;
  std::size_t place_ = 0;  // of the property
  std::string error_place_;
  std::uint64_t search_steps_ = 0;
  std::uint64_t steps_ = 0;
};

}  // namespace

NeededFaults with_needed_faults(const Setup& own, const check::FaultRules* rules,
                                const fuzz::Finding& finding, const SearchControl& control) {
  // Little patience is fast, but can turn a run that is stuck into one that is only slow.
  for (const check::Patience patience : {check::Patience::shrinking, check::Patience::verdict}) {
    NeededFaults needed = FaultReducer(own, rules, finding, patience, control).reduce();
    if (finding.kind != PropertyKind::finally || needed.run == finding.setup ||
        fuzz::is_confirmed({finding.property, finding.kind, needed.run}, make_session, control))
      return needed;
  }
  return {finding.setup, false};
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
