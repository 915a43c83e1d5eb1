#include "core/sim/activity/activity.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "core/run/faults/fault_entries.h"
#include "core/run/faulty_property.h"
#include "core/sim/activity/repetition.h"
#include "core/sim/world_base.h"

namespace netsplit::check {
namespace {

// A run that takes this many further steps is taken to go on forever.
constexpr std::uint64_t probe_steps = 2'000;
constexpr std::uint64_t first_firing_steps = 20'000;  // spent on reaching a distant timer
constexpr std::uint64_t probed_steps_max = 100'000;   // larger runs are too costly to repeat
constexpr std::int64_t near_wait_steps = 300;
constexpr std::size_t outage_probes = 6;
constexpr std::uint64_t steps_per_stop_check = 64;

// Notes each timer that is the first of its kind, or much longer than the earlier ones.
class TimerWatch {
 public:
  explicit TimerWatch(const Session& run) : kinds_(run.protocol().timers.size()) {}

  void observe(const WorldBase& world) {
    for (const NodeId node : world.changes().nodes) {
      world.each_timer(node, [&](const WorldBase::TimerRecord& timer, const void*) {
        if (timer.set_us != world.now_us()) return;  // a skip may have moved an older timer
        Kind& kind = kinds_[timer.label];
        const Time length_us = timer.due_us - timer.set_us;
        if (kind.increases == increases_max || length_us <= 2 * kind.longest_us) return;
        kind = {length_us, kind.increases + 1};
        lengths_us_.insert(length_us);
        latest_due_us_ = std::max(latest_due_us_, timer.due_us);
      });
    }
  }

  Time longest_us(Time limit_us = never_us) const {
    return *std::prev(lengths_us_.upper_bound(limit_us));
  }
  Time latest_due_us() const { return latest_due_us_; }

 private:
  static constexpr int increases_max = 3;  // an exponential backoff grows without end
  struct Kind {
    Time longest_us = 0;
    int increases = 0;
  };

  std::vector<Kind> kinds_;
  std::set<Time> lengths_us_{0};
  Time latest_due_us_ = 0;
};

class ActivityMeter {
 public:
  ActivityMeter(const Session& initial, const std::function<bool()>& should_stop)
      : should_stop_(should_stop),
        own_end_us_(initial.setup().until_us),
        endless_(without_late_entries(initial.setup())),
        run_(initial.clone()),
        timers_(initial) {
    endless_.until_us = std::max(own_end_us_, search_end_max_us);
  }

  void follow_own_run(bool may_skip) {
    run_->restart(std::make_shared<const Setup>(endless_));
    while (run_->next_due_us() <= own_end_us_ && step()) note_time();
    own_steps_ = run_->steps();
    const auto may_continue = [&] {
      const std::uint64_t more = run_->steps() - own_steps_;
      return more < probe_steps ||
             (run_->now_us() < timers_.latest_due_us() && more < first_firing_steps);
    };
    Repetition repetition;
    bool repeats = false;
    while (!repeats && may_continue() && step()) {
      repeats = may_skip && run_->steps() > own_steps_ + probe_steps && repetition.observe(*run_);
    }
    activity_.goes_idle = run_->ending() == Ending::quiet;
    const std::vector<OperationRecord> history = run_->history();
    activity_.is_fruitless =
        activity_.goes_idle && !history.empty() &&
        std::none_of(history.begin(), history.end(),
                     [](const OperationRecord& one) { return one.outcome == Outcome::ok; });
    activity_.end_us = activity_.goes_idle ? run_->now_us() : own_end_us_;
    if (!times_us_.empty()) activity_.begin_us = times_us_.front();
    note_rate(0, 0);
    if (repeats) visit_distant_timers(repetition);
  }

  // Cuts every link at several times, and restarts every node, to see which timers that sets.
  void probe_with_faults() {
    if (own_steps_ > probed_steps_max) return;
    std::vector<NodeId> nodes;
    for (NodeId node{0}; node.value < run_->node_count(); ++node.value) nodes.push_back(node);
    const std::size_t count = std::min(times_us_.size(), outage_probes);
    for (std::size_t i = 0; i < count; ++i) {
      Input outage;
      outage.action = Action::cut_random;
      outage.at_us = times_us_[i * times_us_.size() / count];
      outage.ppm = 1'000'000;
      probe({outage});
    }
    const Time middle_us = times_us_.empty() ? 0 : times_us_[times_us_.size() / 2];
    probe(entries_of({FaultKind::crash, nodes, middle_us, middle_us}, endless_.nodes));
  }

  Activity result() {
    activity_.longest_wait_us = timers_.longest_us();
    const Time near_us = std::max(own_end_us_, activity_.affordable_us(near_wait_steps));
    activity_.near_wait_us = timers_.longest_us(activity_.goes_idle ? never_us : near_us);
    return activity_;
  }

  // A timer that the own run cancels can fire in another run.
  Time end_of_pending_work_us() const {
    const Time last_us = activity_.goes_idle ? std::max(activity_.end_us, timers_.latest_due_us())
                                             : std::min(timers_.latest_due_us(), run_->now_us());
    return last_us <= own_end_us_ ? own_end_us_
                                  : std::min(last_us + last_us / 4, endless_.until_us);
  }

 private:
  bool step() {
    if (++activity_.steps % steps_per_stop_check == 0 && should_stop_ && should_stop_())
      is_stopped_ = true;
    if (is_stopped_ || handler_error(run_->properties()) != nullptr || !run_->step_unrecorded())
      return false;
    timers_.observe(run_->current_world());
    return true;
  }

  // Skips to the pending timers, to see which further timers their handlers set.
  void visit_distant_timers(Repetition& repetition) {
    const std::uint64_t last_step = run_->steps() + probe_steps;
    while (repetition.next_change_us(*run_) <= timers_.latest_due_us()) {
      repetition.skip_to(*run_, repetition.next_change_us(*run_));
      do {
        if (run_->steps() >= last_step || !step()) return;
      } while (!repetition.observe(*run_));
    }
  }

  // Collects the times of the steps, from the first one that leaves something to happen.
  void note_time() {
    const Time now_us = run_->now_us();
    const bool has_begun = now_us > 0 || run_->counters().sent > 0 || timers_.longest_us() > 0;
    if (has_begun && times_us_.size() < probed_steps_max &&
        (times_us_.empty() || times_us_.back() != now_us))
      times_us_.push_back(now_us);
  }

  void note_rate(Time from_us, std::uint64_t from_step) {
    // A stopped probe may not have reached its fault, so its rate could be negative.
    if (is_stopped_ || run_->ending() != Ending::running) return;
    const auto steps = static_cast<Time>(run_->steps() - from_step) + 1;
    activity_.us_per_step = std::min(activity_.us_per_step, (run_->now_us() - from_us) / steps + 1);
  }

  void probe(const std::vector<Input>& faults) {
    Setup setup = endless_;
    for (const Input& entry : faults) insert_by_time(setup.script, entry);
    run_->restart(std::make_shared<const Setup>(std::move(setup)));
    const Time from_us = faults.front().at_us;
    while (run_->next_due_us() < from_us && step()) {
    }
    // Once some run is known to go on forever, a short probe is enough to see the timers.
    const std::uint64_t from_step = run_->steps();
    const std::uint64_t more = activity_.us_per_step == never_us ? probe_steps : probe_steps / 10;
    while (run_->steps() < from_step + more && step()) {
    }
    note_rate(from_us, from_step);
  }

  const std::function<bool()>& should_stop_;
  Time own_end_us_;
  Setup endless_;
  std::unique_ptr<Session> run_;
  TimerWatch timers_;
  std::vector<Time> times_us_;
  std::uint64_t own_steps_ = 0;
  bool is_stopped_ = false;
  Activity activity_;
};

}  // namespace

Time Activity::affordable_us(std::int64_t step_count) const {
  return us_per_step > fault_length_max_us / step_count ? fault_length_max_us
                                                        : us_per_step * step_count;
}

Activity measure_activity(const Session& initial, const std::function<bool()>& should_stop) {
  ActivityMeter meter(initial, should_stop);
  meter.follow_own_run(initial.setup().protocol == script_protocol);
  meter.probe_with_faults();
  return meter.result();
}

Time end_of_pending_work_us(const Session& initial) {
  const std::function<bool()> never_stop;
  ActivityMeter meter(initial, never_stop);
  meter.follow_own_run(false);
  return meter.end_of_pending_work_us();
}

}  // namespace netsplit::check
