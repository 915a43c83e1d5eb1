#include "core/search/check/timed/transitions.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

#include "core/search/check/timed/clock_grid.h"
#include "core/search/check/timed/idle_pollers.h"
#include "core/search/check/timed/open_calls.h"
#include "core/search/check/timed/step_order.h"

namespace netsplit::check {
namespace {

using PendingKind = PendingEvent::Kind;
using Branch = TimedTransition;
using Copy = SpareTransitions::Copy;

bool has_event(const std::vector<PendingEvent>& events, PendingKind kind, NodeId node) {
  return std::any_of(events.begin(), events.end(), [&](const PendingEvent& event) {
    return event.kind == kind && event.node == node;
  });
}

bool share_link(const PendingEvent& message, const PendingEvent& other) {
  return other.kind == PendingKind::message && other.from == message.from &&
         other.node == message.node && !other.is_unordered;
}

void erase_event(TimedState& state, PendingKind kind, NodeId node) {
  std::erase_if(state.pending, [&](const PendingEvent& event) {
    return event.kind == kind && event.node == node;
  });
}

PendingEvent take(std::vector<PendingEvent>& events, std::size_t index) {
  const PendingEvent event = events[index];
  events.erase(events.begin() + static_cast<std::ptrdiff_t>(index));
  return event;
}

// Adds an event that happens between low_us and high_us after the branch's step.
void add_event(Branch& branch, PendingKind kind, NodeId node, Time low_us, Time high_us) {
  branch.state.pending.push_back(
      {kind, node, nobody, {}, branch.zone.add(branch.step.at, low_us, high_us)});
}

void postpone(Zone& zone, PendingEvent& event, Time by_us) {
  if (event.at != no_variable) event.at = zone.add(event.at, by_us, by_us);
}

// A node that an unhandled failure has crashed does not count towards the limits on faults.
std::uint32_t count_nodes(const TimedState& state, Condition condition) {
  return static_cast<std::uint32_t>(std::count_if(
      state.nodes.begin(), state.nodes.end(),
      [&](const TimedNode& node) { return node.condition == condition && !node.has_failed; }));
}

bool is_running(const TimedNode& node) {
  return node.condition == Condition::up || node.condition == Condition::paused;
}

// Each function takes a branch one stage further, and copies it where there are several
// possibilities. Every branch ends in finish().
class Expansion {
 public:
  Expansion(const TimedSystem& system, HandlerCache::Tables& tables, SpareTransitions& spare,
            const std::function<bool(Branch&)>& emit)
      : system_(system),
        timetable_(system.timetable),
        bounds_(*system.options.timed),
        tables_(tables),
        spare_(spare),
        emit_(emit) {}

  void expand(const Branch& from) {
    const TimedState& state = from.state;
    if (state.has_ended) return;
    if (state.started < std::ssize(state.nodes)) return start_next_node(from);
    const auto& entries = timetable_.entries();
    const Timetable::Entry* entry =
        state.position < entries.size() ? &entries[state.position] : nullptr;
    const Time end_us = bounds_.is_endless ? never_us : timetable_.until_us();
    const Time limit_us = entry != nullptr ? entry->input.at_us : end_us;
    const bool continues = entry != nullptr && entry->continues;
    old_variables_ = from.zone.size();
    ties_.rank_nodes(from, system_.plan.uncoupled);
    for (std::size_t i = 0; !continues && i < state.pending.size(); ++i) {
      const PendingEvent& event = state.pending[i];
      if (can_be_next(from, i, limit_us) && !ties_.gives_way(from, event.node, event.at))
        take_event(*spare_.copy(from), i, limit_us);
    }
    if (limit_us == never_us) return end_if_quiescent(from);
    // As in the simulator, a schedule entry comes after everything that is due at its time.
    const auto is_due = [&](const PendingEvent& event) {
      return event.at != no_variable && from.zone.latest(event.at) <= limit_us;
    };
    const bool waits = !continues && !bounds_.ignores_time;
    if (waits && std::any_of(state.pending.begin(), state.pending.end(), is_due)) return;
    const Copy branch = spare_.copy(from);
    for (const PendingEvent& event : state.pending) {
      // An injected crash is never due, so it can also follow the entry at the same instant.
      const Time gap_us = event.kind == PendingKind::crash ? 0 : 1;
      if (waits && event.at != no_variable)
        branch->zone.constrain(time_zero, event.at, -limit_us - gap_us);
    }
    branch->step.at = branch->zone.add(time_zero, limit_us, limit_us);
    if (entry != nullptr) return apply_entry(*branch, *entry);
    branch->state.has_ended = true;
    is_stopped_ = is_stopped_ || !emit_(*branch);
  }

 private:
  void end_if_quiescent(const Branch& from) {
    if (!from.state.is_quiescent()) return;
    const Copy branch = spare_.copy(from);
    branch->step.at = branch->zone.add(time_zero, timetable_.until_us(), timetable_.until_us());
    branch->state.has_ended = true;
    is_stopped_ = is_stopped_ || !emit_(*branch);
  }

  // Pending events.

  bool can_be_next(const Branch& from, std::size_t index, Time limit_us) const {
    const std::vector<PendingEvent>& pending = from.state.pending;
    const PendingEvent& event = pending[index];
    if (event.at == no_variable || from.zone.earliest(event.at) > limit_us) return false;
    const bool keeps_order = is_on_fifo_link(from.state, event);
    for (std::size_t i = 0; i < pending.size(); ++i) {
      const PendingEvent& other = pending[i];
      if (other.at != no_variable && from.zone.bound(other.at, event.at) < 0) return false;
      if (!keeps_order || i >= index || !share_link(event, other)) continue;
      // The message can only become due before a delayed predecessor, and then waits for it.
      if (!other.is_delayed ||
          (other.at != no_variable && from.zone.bound(other.at, event.at) <= 0))
        return false;
    }
    return true;
  }

  bool is_on_fifo_link(const TimedState& state, const PendingEvent& event) const {
    return event.kind == PendingKind::message && event.from != event.node && !event.is_unordered &&
           timetable_.links(state.position).link(event.from, event.node).fifo;
  }

  // If the message has a predecessor on its FIFO link, it gets the same time as the predecessor.
  bool hold_back(Branch& branch, std::size_t index, PendingEvent message) {
    std::vector<PendingEvent>& pending = branch.state.pending;
    const auto place = pending.begin() + static_cast<std::ptrdiff_t>(index);
    const auto predecessor =
        std::find_if(std::make_reverse_iterator(place), pending.rend(),
                     [&](const PendingEvent& other) { return share_link(message, other); });
    if (predecessor == pending.rend()) return false;
    message.is_delayed = true;
    message.at = predecessor->at;
    postpone(branch.zone, message, 0);
    pending.insert(place, message);
    finish(branch);
    return true;
  }

  // The constraints are all upper bounds on one variable, so they are consistent if each one is.
  void take_event(Branch& branch, std::size_t index, Time limit_us) {
    PendingEvent event = take(branch.state.pending, index);
    branch.step.at = event.at;
    branch.step.node = event.node;
    branch.zone.constrain(event.at, time_zero, limit_us);
    for (const PendingEvent& other : branch.state.pending) {
      const bool is_possible =
          other.at == no_variable || branch.zone.constrain(event.at, other.at, 0);
      NETSPLIT_ASSERT(is_possible);
    }
    if (is_on_fifo_link(branch.state, event) && hold_back(branch, index, event)) return;
    dispatch(branch, event);
  }

  void take_ahead(Branch& branch, std::size_t index) {
    if (branch.zone.is_logging()) branch.earlier_steps.push_back(branch.step);
    ++branch.further_steps;
    const PendingEvent event = take(branch.state.pending, index);
    if (event.kind == PendingKind::timer)
      branch.first_after_timer = std::min(branch.first_after_timer, branch.zone.size());
    branch.step = {};
    branch.step.at = event.at;
    branch.step.node = event.node;
    dispatch(branch, event);
  }

  void dispatch(Branch& branch, PendingEvent event) {
    event.at = no_variable;
    event.work_after_us = -1;
    event.is_delayed = event.is_unordered = false;
    switch (event.kind) {
      case PendingKind::wake:
        return wake(branch, event.node);
      case PendingKind::resume:
        branch.step.kind = TimedStep::Kind::resume;
        return resume(branch, event.node);
      case PendingKind::restart:
        branch.step.kind = TimedStep::Kind::restart;
        return come_up(branch, event.node);
      case PendingKind::crash:
        return inject_crash(branch);
      default:
        return arrive(branch, event);
    }
  }

  void arrive(Branch& branch, const PendingEvent& event) {
    branch.step.event = event;
    const TimedNode& node = branch.state.node(event.node);
    if (!is_running(node)) return finish(branch);
    if (node.condition == Condition::paused ||
        has_event(branch.state.pending, PendingKind::wake, event.node)) {
      branch.state.inbox.push_back(event);
      return finish(branch);
    }
    if (may_pause(branch.state, event.node)) {
      const Copy paused = spare_.copy(branch);
      paused->state.inbox.push_back(event);
      inject_pause(*paused, event.node);
    }
    handle(branch, event);
  }

  void wake(Branch& branch, NodeId node) {
    TimedState& state = branch.state;
    for (PendingEvent& event : state.pending) {
      if (event.from == node) event.work_after_us = -1;
    }
    const auto first = std::find_if(state.inbox.begin(), state.inbox.end(),
                                    [&](const PendingEvent& event) { return event.node == node; });
    if (first == state.inbox.end() || state.node(node).condition != Condition::up)
      return finish(branch);
    if (may_pause(state, node)) {
      const Copy paused = spare_.copy(branch);
      inject_pause(*paused, node);
    }
    handle(branch, take(state.inbox, static_cast<std::size_t>(first - state.inbox.begin())));
  }

  // Pauses and crashes. A pause that begins before the node has anything to handle is no different
  // from a shorter pause, so an injected pause begins only when a handler is about to run.

  std::uint32_t faults_left(const TimedState& state) const {
    return system_.options.faults_in_total - state.faults.total();
  }

  bool may_pause(const TimedState& state, NodeId node) const {
    return !bounds_.ignores_time && faults_left(state) > 0 &&
           state.faults.pauses < bounds_.pauses && !bounds_.never_pause.contains(node) &&
           count_nodes(state, Condition::paused) < bounds_.paused_at_once;
  }

  void inject_pause(Branch& branch, NodeId node) {
    branch.step.pauses = true;
    ++branch.state.faults.pauses;
    branch.state.node(node).condition = Condition::paused;
    add_event(branch, PendingKind::resume, node, 0, bounds_.max_pause_us);
    finish(branch);
  }

  void resume(Branch& branch, NodeId node) {
    erase_event(branch.state, PendingKind::resume, node);
    branch.state.node(node).condition = Condition::up;
    finish(branch);
  }

  // Such an entry would end an injected crash that has to be permanent.
  bool has_scheduled_restart(const TimedState& state, NodeId node) const {
    const auto& entries = timetable_.entries();
    return std::any_of(entries.begin() + state.position, entries.end(), [&](const auto& entry) {
      return entry.input.action == Action::restart && entry.input.groups[0][0] == node;
    });
  }

  void inject_crash(const Branch& from) {
    const CheckOptions& options = system_.options;
    if (count_nodes(from.state, Condition::down) >= options.down_at_once) return;
    for (NodeId node{0}; node.value < std::ssize(from.state.nodes); ++node.value) {
      if (!is_running(from.state.node(node)) || options.never_crash.contains(node)) continue;
      if (options.never_restart.contains(node) && has_scheduled_restart(from.state, node)) continue;
      // Without time, a crash that only ends tasks is the same as tasks that never continue.
      if (bounds_.ignores_time && has_bit(system_.plan.stateless, node)) {
        if (!restarts_quietly(system_, from.state.node(node), node, tables_))
          tables_.refuted |= Reduction::atomic_calls;
        continue;
      }
      if (!can_postpone_crash(system_, from.state, node, tables_)) {
        crash(*spare_.copy(from), node, from.step.at);
        continue;
      }
      for (const PendingEvent& event : from.state.pending) {
        if (event.node == node && from.zone.bound(from.step.at, event.at) >= 0)
          crash(*spare_.copy(from), node, event.at);
      }
    }
  }

  void crash(Branch& branch, NodeId node, Variable not_before) {
    const CheckOptions& options = system_.options;
    branch.zone.constrain(not_before, branch.step.at, 0);
    if (ties_.gives_way(branch, node, branch.step.at)) return;
    branch.step.kind = TimedStep::Kind::crash;
    branch.step.node = node;
    if (bounds_.ignores_time || ++branch.state.faults.crashes < options.faults.crashes)
      add_event(branch, PendingKind::crash, nobody, 0, never_us);
    if (!options.never_restart.contains(node))
      add_event(branch, PendingKind::restart, node, 0, bounds_.max_downtime_us);
    go_down(branch, node, Condition::down);
  }

  void crash_by_failure(Branch& branch, NodeId node, Time downtime_us) {
    if (downtime_us != never_us)
      add_event(branch, PendingKind::restart, node, downtime_us, downtime_us);
    go_down(branch, node, Condition::down, true);
  }

  void go_down(Branch& branch, NodeId id, Condition condition, bool has_failed = false) {
    TimedState& state = branch.state;
    TimedNode& node = state.node(id);
    node.condition = condition;
    node.has_failed = has_failed;
    node.state = system_.handlers.state_after_crash(id, node.state, tables_);
    std::erase_if(state.tasks, [&](const Task& task) { return task.node == id; });
    const HistoryEffect crash{HistoryEffect::Kind::crash, 0, {}, Outcome::unknown, 0};
    state.history = system_.handlers.history_after(state.history, id, 0, {&crash, 1}, tables_);
    std::erase_if(state.inbox, [&](const PendingEvent& event) { return event.node == id; });
    Variable work_ends = no_variable;
    for (const PendingEvent& event : state.pending) {
      if (event.kind == PendingKind::wake && event.node == id) work_ends = event.at;
    }
    for (const PendingKind kind : {PendingKind::timer, PendingKind::wake, PendingKind::resume})
      erase_event(state, kind, id);
    lose_unsent(branch, id, work_ends);
  }

  // The messages that were to leave later in the node's work are lost.
  void lose_unsent(Branch& branch, NodeId node, Variable work_ends) {
    std::vector<PendingEvent>& pending = branch.state.pending;
    const auto unsent = std::find_if(
        pending.begin(), pending.end(),
        [&](const PendingEvent& event) { return event.from == node && event.work_after_us >= 0; });
    if (unsent == pending.end()) return finish(branch);
    const Time work_after_us = std::exchange(unsent->work_after_us, -1);
    const Copy sent = spare_.copy(branch);
    if (sent->zone.constrain(work_ends, sent->step.at, work_after_us))
      lose_unsent(*sent, node, work_ends);
    pending.erase(unsent);
    if (branch.zone.constrain(branch.step.at, work_ends, -work_after_us - 1))
      lose_unsent(branch, node, work_ends);
  }

  void come_up(Branch& branch, NodeId id) {
    erase_event(branch.state, PendingKind::restart, id);
    TimedNode& node = branch.state.node(id);
    node.condition = Condition::up;
    node.has_failed = false;
    const bool restarts = std::exchange(node.has_run, true);
    run_handler(branch, {id, restarts ? Happening::Kind::restart : Happening::Kind::start, nobody});
  }

  void start_next_node(const Branch& from) {
    const NodeId id{from.state.started};
    std::vector<std::int64_t> rates{timetable_.drift_ppm(id)};
    for (const std::int64_t rate : {bounds_.drift_ppm, -bounds_.drift_ppm}) {
      if (rate != 0 && rate != rates[0] && !bounds_.never_drift.contains(id) &&
          faults_left(from.state) > 0)
        rates.push_back(rate);
    }
    for (const std::int64_t rate : rates) {
      const Copy branch = spare_.copy(from);
      branch->step.kind = TimedStep::Kind::start;
      branch->step.node = id;
      branch->state.node(id).drift_ppm = rate;
      if (rate != rates[0]) ++branch->state.faults.drifts;
      if (++branch->state.started == 1 && system_.options.faults.crashes > 0)
        add_event(*branch, PendingKind::crash, nobody, 0, never_us);
      timetable_.joins_later(id) ? finish(*branch) : come_up(*branch, id);
    }
  }

  // The schedule.

  // The schedule's faults count towards the limits on overlaps, once such a fault is injected too.
  bool overlaps_too_many(const TimedState& state, Action action, const TimedNode& node) const {
    if (action == Action::crash && is_running(node) && state.faults.crashes > 0)
      return count_nodes(state, Condition::down) >= system_.options.down_at_once;
    if (action == Action::pause && node.condition == Condition::up && state.faults.pauses > 0)
      return count_nodes(state, Condition::paused) >= bounds_.paused_at_once;
    return false;
  }

  void apply_entry(Branch& branch, const Timetable::Entry& entry) {
    const std::uint32_t position = branch.state.position++;
    const Action action = entry.input.action;
    if (action != Action::request) branch.step.kind = TimedStep::Kind::schedule;
    if (reconfigures_links(action)) return change_links(branch, entry.input.at_us);
    if (targets_message(action)) return act_on_message(branch, position);
    const NodeId id = branch.step.node = entry.input.groups[0][0];
    TimedNode& node = branch.state.node(id);
    const Condition condition = node.condition;
    if (overlaps_too_many(branch.state, action, node)) {
      branch.exceeds_bounds = true;
      is_stopped_ = is_stopped_ || !emit_(branch);
      return;
    }
    if (action == Action::request)
      return arrive(branch, {PendingKind::request, id, nobody, {position}});
    if (action == Action::resume && condition == Condition::paused) return resume(branch, id);
    if (action == Action::crash && is_running(node)) return go_down(branch, id, Condition::down);
    if (action == Action::leave && condition != Condition::absent) {
      erase_event(branch.state, PendingKind::restart, id);
      return go_down(branch, id, Condition::absent);
    }
    const bool may_restart =
        condition == Condition::down && (!node.has_failed || entry.input.by_hand);
    if ((action == Action::restart && may_restart) ||
        (action == Action::join && condition == Condition::absent))
      return come_up(branch, id);
    if (action == Action::pause && condition == Condition::up) node.condition = Condition::paused;
    finish(branch);
  }

  void change_links(Branch& branch, Time now_us) {
    const std::uint32_t position = branch.state.position;
    const LinkTable& links = timetable_.links(position);
    const auto is_newly_cut = [&](const PendingEvent& event) {
      return event.kind == PendingKind::message && event.from != event.node &&
             links.is_cut(event.from, event.node) &&
             !timetable_.links(position - 1).is_cut(event.from, event.node);
    };
    if (links.spec().on_cut == OnCut::lose) std::erase_if(branch.state.pending, is_newly_cut);
    for (PendingEvent& event : branch.state.pending) {
      if (!is_newly_cut(event)) continue;
      postpone(branch.zone, event, timetable_.healed_at(position, event.from, event.node) - now_us);
    }
    finish(branch);
  }

  bool matches(const Input& input, const PendingEvent& event) const {
    const MessageChoice& choice = input.message;
    if (event.kind != PendingKind::message ||
        (choice.from != nobody && choice.from != event.from) ||
        (choice.to != nobody && choice.to != event.node))
      return false;
    const Schema& schema = *system_.types.message.schema;
    const void* content = system_.handlers.value(event.content, tables_).content.get();
    return choice.label.empty() ||
           schema.alternatives[schema.holder->size(content)]->name == choice.label;
  }

  // An entry acts on the oldest message that matches. States record the order of sending only for
  // the messages that a later entry matches, so that the order splits no other states.
  void number_messages(TimedState& state) const {
    const std::span<const std::uint32_t> entries = timetable_.message_entries(state.position);
    std::vector<PendingEvent*> numbered;
    for (std::vector<PendingEvent>* events : {&state.inbox, &state.pending}) {
      for (PendingEvent& event : *events) {
        const auto is_match = [&](std::uint32_t entry) {
          return matches(timetable_.entries()[entry].input, event);
        };
        if (std::any_of(entries.begin(), entries.end(), is_match)) {
          numbered.push_back(&event);
        } else {
          event.send_order = 0;
        }
      }
    }
    // The messages without a number are those that this step has appended.
    std::stable_sort(numbered.begin(), numbered.end(), [](const auto* a, const auto* b) {
      return a->send_order != 0 && (b->send_order == 0 || a->send_order < b->send_order);
    });
    for (std::uint32_t i = 0; i < numbered.size(); ++i) numbered[i]->send_order = i + 1;
  }

  void act_on_message(Branch& branch, std::uint32_t entry) {
    const Input& input = timetable_.entries()[entry].input;
    TimedState& state = branch.state;
    std::vector<PendingEvent>* list = nullptr;
    std::size_t index = 0;
    for (std::vector<PendingEvent>* events : {&state.inbox, &state.pending}) {
      for (std::size_t i = 0; i < events->size(); ++i) {
        const PendingEvent& event = (*events)[i];
        if (!matches(input, event)) continue;
        if (list != nullptr && (*list)[index].send_order < event.send_order) continue;
        list = events;
        index = i;
      }
    }
    if (list == nullptr) {
      state.armed.push_back(entry);
      return finish(branch);
    }
    PendingEvent message = branch.step.event = (*list)[index];
    if (list == &state.inbox) message.at = branch.step.at;
    if (input.action != Action::duplicate) take(*list, index);
    // With `in_order` the message keeps its place, and a duplicate directly follows it.
    const std::size_t after_copy = index + (input.action == Action::duplicate ? 1 : 0);
    const std::size_t place = !input.in_order || !is_on_fifo_link(state, message)
                                  ? state.pending.size()
                              : list == &state.inbox ? 0
                                                     : after_copy;
    if (input.action != Action::drop) add_changed(branch, input, message, place);
    finish(branch);
  }

  // Adds the delayed message or the duplicate that a schedule entry makes of `message`.
  static void add_changed(Branch& branch, const Input& input, PendingEvent message,
                          std::size_t place) {
    message.is_delayed = true;
    message.is_unordered = message.is_unordered || !input.in_order;
    if (input.action == Action::duplicate) message.send_order = 0;
    postpone(branch.zone, message, input.action == Action::delay ? input.duration_us : 0);
    std::vector<PendingEvent>& pending = branch.state.pending;
    pending.insert(pending.begin() + static_cast<std::ptrdiff_t>(place), message);
  }

  // Handlers.

  void handle(Branch& branch, const PendingEvent& event) {
    branch.step.kind = TimedStep::Kind::handle;
    branch.step.event = event;
    const bool is_request = event.kind == PendingKind::request;
    const auto entry = static_cast<std::size_t>(event.content.key);
    const void* request = is_request ? timetable_.entries()[entry].request.get() : nullptr;
    const Happening::Kind kind = is_request                         ? Happening::Kind::request
                                 : event.kind == PendingKind::timer ? Happening::Kind::timer
                                                                    : Happening::Kind::message;
    run_handler(branch, {event.node, kind, event.from, event.content, request});
  }

  const HandlerResult& result_at(const TimedState& state, const HandlerCall& call,
                                 const TimedNode& node, Time now_us, Time clock_step_us) const {
    const Clock clock = timetable_.clock(call.node, node.drift_ppm, state.position);
    return system_.handlers.call(call, node, clock.monotonic(now_us),
                                 clock.wall(now_us) + node.wall_step_us + clock_step_us, tables_);
  }

  // A handler whose effects do not depend on the time runs once for the whole zone. Otherwise the
  // step is pinned to each time of the grid.
  void run_handler(Branch& from, const HandlerCall& call) {
    if (is_stopped_) return;
    const TimedState& state = from.state;
    TimedNode node = state.node(call.node);
    if (call.has_value()) node.state = take_task(system_, from.state, call, tables_);
    const LocalNames names(node.state.names, call.content.names);
    from.step.handler = call.kind;
    const Time first_us = from.zone.earliest(from.step.at);
    const Time last_us = from.zone.latest(from.step.at);
    const HandlerResult& first = result_at(state, call, node, first_us, 0);
    const bool timers_drift =
        first.sets_timer && timetable_.changes_rate(call.node, state.position);
    if (!first.reads_clock && !timers_drift) return apply_outcomes(from, call.node, first, names);
    if (bounds_.is_endless) return;  // the search gives up, because time shifts are unsound
    // A clock step matters only once a handler reads the clock, so it is injected just before that.
    const bool may_step = first.reads_clock && state.faults.clock_steps < bounds_.clock_steps &&
                          !bounds_.never_step.contains(call.node) &&
                          from.step.kind != TimedStep::Kind::start;
    const Time size_us = bounds_.clock_step_size_us(timetable_.until_us());
    const std::int64_t most =
        may_step ? std::min(bounds_.clock_steps - state.faults.clock_steps, faults_left(state)) : 0;
    for (std::int64_t i = 0; i <= 2 * most; ++i) {
      const std::int64_t steps = (i + 1) / 2;
      const Time step_us = (i % 2 == 0 ? -steps : steps) * size_us;
      const auto effects_at = [&](Time at_us) {
        const HandlerResult& result = result_at(state, call, node, at_us, step_us);
        return ClockEffects{result.shape, result.hash};
      };
      for (const Time now_us : clock_grid(first_us, last_us, bounds_.grid_us, effects_at)) {
        const HandlerResult& result = result_at(state, call, node, now_us, step_us);
        if (step_us != 0 && result.hash == result_at(state, call, node, now_us, 0).hash) continue;
        const Copy branch = spare_.copy(from);
        branch->step.is_on_grid = first_us < last_us;
        branch->zone.constrain(branch->step.at, time_zero, now_us);
        branch->zone.constrain(time_zero, branch->step.at, -now_us);
        branch->step.clock_step_us = step_us;
        branch->state.node(call.node).wall_step_us += step_us;
        branch->state.faults.clock_steps += static_cast<std::uint32_t>(steps);
        apply_outcomes(*branch, call.node, result, names);
      }
    }
  }

  void apply_outcomes(Branch& from, NodeId node, const HandlerResult& result,
                      const LocalNames& names) {
    for (std::size_t i = 0; i + 1 < result.outcomes.size(); ++i) {
      const Copy branch = spare_.copy(from);
      apply_outcome(*branch, node, result.outcomes[i], names);
    }
    apply_outcome(from, node, result.outcomes.back(), names);
  }

  void apply_outcome(Branch& branch, NodeId id, const HandlerOutcome& outcome, LocalNames names) {
    TimedState& state = branch.state;
    if (!names.extend(outcome.name_count, state)) {
      tables_.refuted |= Reduction::renamed_calls;
      return;
    }
    if (!has_bit(system_.plan.stateless, id)) {
      state.node(id).state = names.global(outcome.state);
    } else if (outcome.is_suspended) {
      state.tasks.push_back({id, names.global(outcome.state)});
    }
    state.node(id).operations = outcome.operations;
    state.history =
        system_.handlers.history_after(state.history, id, outcome.hash, outcome.history, tables_);
    if (branch.zone.is_logging()) branch.step.choices = outcome.choices;
    if (outcome.work_us > 0) branch.step.event.instant_causes = 0;
    for (std::size_t i = 0; i < outcome.timers.size(); ++i) {
      HandlerOutcome::TimerChange timer = outcome.timers[i];
      timer.content = names.global(timer.content);
      change_timer(branch, id, timer, i);
    }
    if (outcome.work_us > 0)
      add_event(branch, PendingKind::wake, id, outcome.work_us, outcome.work_us);
    send(branch, id, outcome, names, 0);
  }

  void change_timer(Branch& branch, NodeId id, const HandlerOutcome::TimerChange& timer,
                    std::size_t effect) {
    TimedState& state = branch.state;
    const auto content_of = [&](const NamedValue& value) {
      return system_.handlers.value(value, tables_).content.get();
    };
    const auto is_same = [&](const PendingEvent& event) {
      return event.kind == PendingKind::timer && event.node == id &&
             event.content.has_names_of(timer.content) &&
             system_.types.same_timer(content_of(event.content), content_of(timer.content));
    };
    std::erase_if(state.pending, is_same);
    std::erase_if(state.inbox, is_same);
    if (!timer.is_set) return;
    const std::int64_t drift_ppm = state.node(id).drift_ppm;
    Time low_us = timer.low_us;
    Time high_us = timer.high_us;
    const Time now_us = branch.zone.earliest(branch.step.at);
    const Clock clock = timetable_.clock(id, drift_ppm, state.position);
    if (now_us == branch.zone.latest(branch.step.at)) {
      for (Time* after_us : {&low_us, &high_us}) {
        const Time due_us = timetable_.true_time_of(id, drift_ppm, state.position,
                                                    clock.monotonic(now_us) + *after_us);
        *after_us = std::max<Time>(0, due_us - now_us);
      }
    } else if (clock.spec().drift_ppm != 0) {
      // The rate is constant, or run_handler() would have pinned the time. The clock's reading is
      // rounded down, so the timer may lack up to one microsecond.
      const Clock from_zero(clock.spec());
      low_us = from_zero.true_time_of(std::max<Time>(0, low_us - 1));
      high_us = from_zero.true_time_of(high_us);
    }
    const Variable at = branch.zone.add(branch.step.at, low_us, high_us);
    state.pending.push_back({PendingKind::timer, id, nobody, timer.content, at});
    if (high_us == 0) state.pending.back().instant_causes = branch.step.event.instant_causes + 1;
    if (branch.zone.is_logging()) branch.step.timers.push_back({timer.content, effect, at});
  }

  // Messages. A message's fault is decided when it is sent.

  // Sends the outcome's messages from `index` on.
  void send(Branch& branch, NodeId from, const HandlerOutcome& outcome, const LocalNames& names,
            std::size_t index) {
    if (is_stopped_) return;
    if (index == outcome.sends.size())
      return outcome.downtime_us ? crash_by_failure(branch, from, *outcome.downtime_us)
                                 : finish(branch);
    using Fate = TimedStep::Fate;
    const HandlerOutcome::Send& sent = outcome.sends[index];
    const auto send_rest = [&](Branch& rest) { send(rest, from, outcome, names, index + 1); };
    const std::uint32_t position = branch.state.position;
    const LinkTable& links = timetable_.links(position);
    const bool is_local = sent.to == from;
    const bool is_cut = !is_local && links.is_cut(from, sent.to);
    if (is_cut && links.spec().on_cut == OnCut::lose) return send_rest(branch);
    if (!is_local && !is_cut && links.link(from, sent.to).loss_ppm == 1'000'000)
      return send_rest(branch);
    PendingEvent message{PendingKind::message, sent.to, from, names.global(sent.content)};
    if (sent.work_before_us > 0) message.work_after_us = outcome.work_us - sent.work_before_us;
    const std::optional<std::uint32_t> entry = take_armed(branch.state, message);
    const Input* armed = entry ? &timetable_.entries()[*entry].input : nullptr;

    const Latency latency = is_local ? Latency{{}, 0, 0} : links.link(from, sent.to).latency;
    const Time longest_us = latency_bound(latency);
    const Variable base = is_cut ? time_zero : branch.step.at;
    const Time leaves_us =
        is_cut ? timetable_.healed_at(position, from, sent.to) : sent.work_before_us;
    if (!is_cut && leaves_us + longest_us == 0)
      message.instant_causes = branch.step.event.instant_causes + 1;
    const auto launch = [&](Branch& into, Fate fate, Time low_us, Time high_us) {
      PendingEvent copy = message;
      copy.is_delayed = low_us > longest_us;
      if (fate != Fate::dropped) {
        copy.at = into.zone.add(base, leaves_us + low_us,
                                high_us == never_us ? never_us : leaves_us + high_us);
        const bool applies = armed != nullptr && fate != Fate::duplicate;
        if (!applies || armed->action == Action::duplicate) into.state.pending.push_back(copy);
        if (applies) add_changed(into, *armed, copy, into.state.pending.size());
      }
      if (!into.zone.is_logging()) return;
      into.step.sends.push_back({sent.to, message.content, index, fate, base,
                                 leaves_us + latency.base_us, copy.at,
                                 fate == Fate::duplicate ? std::nullopt : entry});
    };

    const InjectedFaults used = branch.state.faults;
    const FaultBudget& budget = system_.options.faults;
    const bool is_dropped = armed != nullptr && armed->action == Action::drop;
    const bool may_fail =
        !bounds_.ignores_time && !is_local && !is_dropped && faults_left(branch.state) > 0;
    if (may_fail && used.drops < budget.drops) {
      const Copy faulty = spare_.copy(branch);
      ++faulty->state.faults.drops;
      launch(*faulty, Fate::dropped, 0, 0);
      if (entry) {  // if the network loses the message, the entry waits for the next one
        const Copy waits = spare_.copy(*faulty);
        std::vector<std::uint32_t>& entries = waits->state.armed;
        entries.insert(std::lower_bound(entries.begin(), entries.end(), *entry), *entry);
        if (waits->zone.is_logging()) waits->step.sends.back().armed_entry.reset();
        send_rest(*waits);
      }
      send_rest(*faulty);
    }
    const auto may_delay = [&](const TimedState& state) {
      return faults_left(state) > 0 && state.faults.delays < bounds_.delays &&
             bounds_.max_latency_us > longest_us;
    };
    // Adds every possible number of duplicates. A late copy of a punctual message is the same as a
    // punctual copy of a late message, unless the link keeps their order.
    const auto add_copies = [&](const auto& self, Branch& into, bool may_be_late) -> void {
      if (!is_local && faults_left(into.state) > 0 &&
          into.state.faults.duplicates < budget.duplicates) {
        const Copy faulty = spare_.copy(into);
        ++faulty->state.faults.duplicates;
        if (may_be_late && may_delay(faulty->state)) {
          const Copy late = spare_.copy(*faulty);
          ++late->state.faults.delays;
          launch(*late, Fate::duplicate, longest_us + 1, bounds_.max_latency_us);
          self(self, *late, true);
        }
        launch(*faulty, Fate::duplicate, latency.base_us, longest_us);
        self(self, *faulty, is_on_fifo_link(into.state, message));
      }
      send_rest(into);
    };
    if (may_fail && may_delay(branch.state)) {
      const Copy faulty = spare_.copy(branch);
      ++faulty->state.faults.delays;
      launch(*faulty, Fate::delayed, longest_us + 1, bounds_.max_latency_us);
      add_copies(add_copies, *faulty, true);
    }
    launch(branch, is_dropped ? Fate::dropped : Fate::normal, latency.base_us, longest_us);
    add_copies(add_copies, branch, is_on_fifo_link(branch.state, message));
  }

  // Removes and returns the first schedule entry that waits for such a message, if there is one.
  std::optional<std::uint32_t> take_armed(TimedState& state, const PendingEvent& message) const {
    for (const std::uint32_t entry : state.armed) {
      if (!matches(timetable_.entries()[entry].input, message)) continue;
      std::erase(state.armed, entry);
      return entry;
    }
    return std::nullopt;
  }

  void finish(Branch& branch) {
    const TimedState& state = branch.state;
    if (faults_left(state) == 0) erase_event(branch.state, PendingKind::crash, nobody);
    number_messages(branch.state);
    drop_needless_events(system_, branch, tables_);
    update_idle_pollers(system_, branch, tables_);
    for (const PendingEvent& event : state.inbox) {
      if (state.node(event.node).condition == Condition::up &&
          !has_event(state.pending, PendingKind::wake, event.node))
        add_event(branch, PendingKind::wake, event.node, 0, 0);
    }
    if (const auto index = independent_event(system_, branch, old_variables_, tables_))
      return take_ahead(branch, *index);
    is_stopped_ = is_stopped_ || !emit_(branch);
  }

  const TimedSystem& system_;
  const Timetable& timetable_;
  const TimedBounds& bounds_;
  HandlerCache::Tables& tables_;
  SpareTransitions& spare_;
  const std::function<bool(Branch&)>& emit_;
  Variable old_variables_ = 0;
  TieOrder ties_;
  bool is_stopped_ = false;
};

}  // namespace

void for_each_timed_transition(const TimedSystem& system, const TimedTransition& from,
                               HandlerCache::Tables& tables, SpareTransitions& spare,
                               const std::function<bool(TimedTransition&)>& emit) {
  Expansion(system, tables, spare, emit).expand(from);
}

}  // namespace netsplit::check
