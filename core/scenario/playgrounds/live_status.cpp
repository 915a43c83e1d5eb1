#include "core/scenario/playgrounds/live_status.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/scenario/lessons/event_filter.h"
#include "core/scenario/lessons/lesson.h"
#include "core/scenario/meters.h"
#include "core/scenario/playgrounds/remedy.h"

namespace netsplit {
namespace {

// In seconds of playback.
constexpr Time violation_shown_s = 8;
constexpr Time recovery_shown_s = 15;
constexpr Time patience_min_s = 3;
constexpr Time operations_recent_s = 600;
constexpr Time occurrence_recent_s = 60;
constexpr Time sequence_recent_s = 1'800;

constexpr Time patience_factor = 3;

Time startup_end_us(const Scenario& scenario) {
  return scenario.playground ? scenario.playground->start_us : 0;
}

void add_violations(const RunMoment& run, std::vector<Incident>& incidents) {
  for (const viz::Mark& mark : run.views.marks) {
    if (mark.status != viz::Status::bad || mark.event < run.trace.first() ||
        mark.event >= run.trace.size())
      continue;
    const Event& event = run.trace[mark.event];
    const std::string& sentence = mark.sentence.empty() ? mark.label : mark.sentence;
    incidents.push_back(
        {LiveStatus::violated, event.at_us, event.at_us, event.node, sentence, {}, mark.label});
  }
  const std::vector<PropertyState>& properties = run.session.properties();
  for (std::size_t i = 0; i < properties.size(); ++i) {
    const PropertyState& state = properties[i];
    if (state.standing != PropertyStatus::violated || !is_claimed(run.scenario, state.name))
      continue;
    const auto marked = std::find_if(incidents.begin(), incidents.end(), [&](const Incident& one) {
      return one.from_us == state.first_us;
    });
    if (marked != incidents.end()) {
      marked->property = marked->property.value_or(i);
      continue;
    }
    const Phrase sentence =
        state.witness.why.empty() ? supplied(state.sentence) : state.witness.why_phrase();
    incidents.push_back(
        {LiveStatus::violated, state.first_us, state.first_us, nobody, sentence, i});
  }
}

Time patience_us(const RunMoment& run, const std::vector<OperationRecord>& operations) {
  std::vector<Time> latencies_us{0};
  for (const OperationRecord& operation : operations) {
    if (operation.outcome == Outcome::ok)
      latencies_us.push_back(operation.completed_us - operation.invoked_us);
  }
  const auto median = latencies_us.begin() + std::ssize(latencies_us) / 2;
  std::nth_element(latencies_us.begin(), median, latencies_us.end());
  return std::max(patience_factor * *median, patience_min_s * playback_second_us(run.scenario));
}

// A client that was paused or down has only itself to blame for a late response.
bool was_client_stopped(const RunMoment& run, const OperationRecord& operation) {
  EventIndex end = std::min<EventIndex>(run.session.events(), run.trace.size());
  // An operation that a crash has ended has no such event.
  if (operation.completed_event != no_event) end = std::min(end, operation.completed_event + 1);
  for (EventIndex i = std::max(operation.invoked_event, run.trace.first()); i < end; ++i) {
    const Event& event = run.trace[i];
    const bool stops = event.kind == EventKind::pause || event.kind == EventKind::crash;
    if (stops && event.node == operation.client) return true;
  }
  return false;
}

bool has_timed_out(const Trace& trace, const OperationRecord& operation) {
  const EventIndex completed = operation.completed_event;
  if (completed < trace.first() || completed >= trace.size()) return false;
  const EventIndex first = trace.first_after_step(trace[completed].step - 1);
  return first >= trace.first() && trace[first].kind == EventKind::timer;
}

// An outage lasts while the client makes further requests, so this is not about its last one.
Phrase outage_sentence(const Trace& trace, const OperationRecord& operation,
                       const std::string& client) {
  if (operation.outcome == Outcome::failed)
    return phrase("A request from {} did not succeed.", {client});
  if (operation.outcome == Outcome::unknown) {
    return has_timed_out(trace, operation)
               ? phrase("A request from {} timed out.", {client})
               : phrase("A request from {} has an unknown outcome.", {client});
  }
  return phrase("{} is still waiting for a response.", {client});
}

// Adds the outages of one client, whose operations are in the order of their invocation.
void add_outages(const RunMoment& run, const std::vector<const OperationRecord*>& operations,
                 Time patience, std::vector<Incident>& incidents) {
  const NodeId client = operations.front()->client;
  const std::string name = run.session.node_name(client);
  std::optional<Incident> outage;
  bool has_failed_before = false;
  for (const OperationRecord* operation : operations) {
    const bool is_pending = operation->outcome == Outcome::pending;
    const bool is_ok = operation->outcome == Outcome::ok;
    const Time end_us = is_pending ? run.now_us : operation->completed_us;
    const bool is_late = end_us - operation->invoked_us > patience;
    const bool has_failed = !is_pending && !is_ok;
    const bool is_lost = has_failed && (has_failed_before || has_timed_out(run.trace, *operation));
    has_failed_before = has_failed;
    if ((is_late || is_lost) && !was_client_stopped(run, *operation)) {
      const Time from_us = std::min(end_us, operation->invoked_us + patience);
      if (!outage) outage = {LiveStatus::unavailable, from_us, never_us, client, {}, {}};
      outage->sentence = outage_sentence(run.trace, *operation, name);
    }
    if (!is_ok || !outage || end_us < outage->from_us) continue;
    outage->to_us = end_us;
    if (outage->from_us > startup_end_us(run.scenario)) incidents.push_back(*outage);
    outage.reset();
  }
  if (outage) incidents.push_back(*outage);
}

// Returns the number of clients.
std::size_t add_outages(const RunMoment& run, std::vector<Incident>& incidents) {
  const std::vector<OperationRecord> operations = run.session.history_since(
      run.now_us - operations_recent_s * playback_second_us(run.scenario));
  std::map<NodeId, std::vector<const OperationRecord*>> by_client;
  for (const OperationRecord& operation : operations)
    by_client[operation.client].push_back(&operation);
  const Time patience = patience_us(run, operations);
  for (const auto& [client, own] : by_client) add_outages(run, own, patience, incidents);
  return by_client.size();
}

// The incident that decides the status: the gravest that lasts, or else the last one that ended.
void decide_status(const RunMoment& run, LiveReport& report) {
  const Time second_us = playback_second_us(run.scenario);
  const auto rank = [&](const Incident& incident) {
    const Time shown_us = incident.kind == LiveStatus::violated ? violation_shown_s * second_us : 0;
    const bool lasts = incident.to_us > run.now_us - shown_us;
    return std::pair(lasts ? incident.kind : LiveStatus::working,
                     lasts ? incident.from_us : incident.to_us);
  };
  // Among simultaneous incidents, the last one is still on its node's card.
  const auto gravest =
      std::max_element(report.incidents.rbegin(), report.incidents.rend(),
                       [&](const Incident& a, const Incident& b) { return rank(a) < rank(b); });
  if (gravest == report.incidents.rend()) return;
  const bool lasts = rank(*gravest).first != LiveStatus::working;
  // The harm of a violation remains, so such a run never counts as simply working again.
  const bool is_recent = gravest->to_us > run.now_us - recovery_shown_s * second_us;
  const Incident* cause = lasts || is_recent ? &*gravest : report.latest(LiveStatus::violated);
  if (cause == nullptr) return;
  report.status = lasts ? cause->kind : LiveStatus::recovered;
  report.cause = *cause;
}

// Follows a goal's `after` and `when` through the events of a run.
class GoalSequence {
 public:
  GoalSequence(const Goal& goal, const Session& session) : session_(session) {
    for (const GoalStep& step : goal.after) {
      if (const Time* wait_us = std::get_if<Time>(&step)) {
        NETSPLIT_ASSERT(!awaited_.empty());
        awaited_.back().wait_us += *wait_us;
      } else {
        awaited_.push_back({EventFilter(std::get<Occurrence>(step), session)});
      }
    }
    has_final_event_ = goal.when && goal.when->property.empty();
    if (has_final_event_) awaited_.push_back({EventFilter(*goal.when, session)});
    for (const Occurrence& excluded : goal.unless) {
      if (excluded.property.empty()) excluded_.emplace_back(excluded, session);
    }
  }

  // An excluded event starts the sequence again, unless it is the awaited one.
  void add(const Event& event) {
    if (advances(event) || (has_final_event_ && matched_ == awaited_.size())) return;
    const auto fits = [&](const EventFilter& filter) { return filter.fits(session_, event); };
    if (std::none_of(excluded_.begin(), excluded_.end(), fits)) return;
    matched_ = 0;
    ready_us_ = 0;
    advances(event);
  }

  bool is_complete(Time now_us) const { return matched_ == awaited_.size() && now_us >= ready_us_; }

 private:
  struct Awaited {
    EventFilter filter;
    Time wait_us = 0;  // after the event
  };

  bool advances(const Event& event) {
    if (matched_ == awaited_.size() || event.at_us < ready_us_ ||
        !awaited_[matched_].filter.fits(session_, event))
      return false;
    ready_us_ = event.at_us + awaited_[matched_].wait_us;
    ++matched_;
    return true;
  }

  const Session& session_;
  std::vector<Awaited> awaited_;
  std::vector<EventFilter> excluded_;
  bool has_final_event_ = false;
  std::size_t matched_ = 0;
  Time ready_us_ = 0;
};

// The sequence must be complete by `last_step`. The user has not seen the start-up, so only its
// `start` events count.
bool has_sequence(const Goal& goal, const RunMoment& run, std::uint64_t last_step) {
  GoalSequence sequence(goal, run.session);
  const Time oldest_us = run.now_us - sequence_recent_s * playback_second_us(run.scenario);
  const EventIndex end = std::min<EventIndex>(run.session.events(), run.trace.size());
  for (EventIndex i = run.trace.first_after(oldest_us); i < end; ++i) {
    const Event& event = run.trace[i];
    if (event.step > last_step) return sequence.is_complete(event.at_us);
    if (event.at_us >= startup_end_us(run.scenario) || event.kind == EventKind::start)
      sequence.add(event);
  }
  return sequence.is_complete(run.now_us);
}

bool has_goal_events(const Goal& goal, const RunMoment& run) {
  const auto first_step = [&](const Occurrence& occurrence, Time from_us) {
    return step_of(occurrence, from_us, run.session, run.trace);
  };
  if (goal.after.empty()) {
    const Time recent_us = run.now_us - occurrence_recent_s * playback_second_us(run.scenario);
    return !goal.when || first_step(*goal.when, std::max(startup_end_us(run.scenario), recent_us));
  }
  for (const Occurrence& excluded : goal.unless) {
    if (!excluded.property.empty() && first_step(excluded, 0)) return false;
  }
  if (!goal.when || goal.when->property.empty()) return has_sequence(goal, run, UINT64_MAX);
  const std::optional<std::uint64_t> decided = first_step(*goal.when, 0);
  return decided && has_sequence(goal, run, *decided);
}

bool views_show(const viz::Views& views, viz::Status status) {
  const auto is_marked = [&](const viz::Cell& cell) { return cell.status == status; };
  for (const viz::Card& card : views.cards) {
    if (std::any_of(card.items.begin(), card.items.end(), is_marked)) return true;
  }
  for (const viz::DataView& view : views.all) {
    if (view.kind == viz::Kind::plot) continue;  // its statuses only colour its lines
    if (view.note_status == status) return true;
    for (const viz::Row& row : view.rows) {
      if (row.status == status || std::any_of(row.cells.begin(), row.cells.end(), is_marked))
        return true;
    }
  }
  return false;
}

bool is_meter_within(const MeterRange& range, const RunMoment& run) {
  for (const Reading& reading : read_meters(run.session, run.trace)) {
    if (reading.name == range.name && reading.fault.empty())
      return reading.value >= range.min && reading.value <= range.max;
  }
  return false;
}

bool has_node_count(const NodeCount& wanted, const Session& session) {
  std::int64_t count = 0;
  for (NodeId node{0}; node.value < session.node_count(); ++node.value) {
    if (session.node_condition(node) == Condition::down) continue;
    if (session.node_state_name(node) == wanted.state) ++count;
  }
  return count >= wanted.min;
}

// A system may recover while faults stand, but only a request made after the last of them shows it.
bool has_served_since_last_fault(const RunMoment& run) {
  const std::vector<OperationRecord> recent =
      run.session.history_since(run.now_us - recovery_shown_s * playback_second_us(run.scenario));
  const auto served = std::find_if(recent.rbegin(), recent.rend(), [](const OperationRecord& one) {
    return one.outcome == Outcome::ok;
  });
  if (served == recent.rend()) return recent.empty();
  const EventIndex end = std::min<EventIndex>(run.session.events(), run.trace.size());
  for (EventIndex i = run.trace.first_after(served->invoked_us - 1); i < end; ++i) {
    const Event& event = run.trace[i];
    const bool cuts =
        event.kind == EventKind::network && static_cast<Action>(event.label) != Action::heal;
    if (cuts || event.kind == EventKind::pause || event.kind == EventKind::crash) return false;
  }
  return true;
}

bool has_goal_status(const Goal& goal, const RunMoment& run, const LiveReport& report,
                     const GoalEvidence& evidence) {
  const LiveStatus wanted = *goal.status;
  if (wanted == LiveStatus::prevented) return evidence.is_prevented;
  // The user has not seen the start-up. Its trouble counts only if it is a violation, or lasts well
  // beyond the start-up.
  const auto has_lasted = [&](const Incident& incident) {
    const Time seen_us = startup_end_us(run.scenario);
    const Time end_us = std::min(incident.to_us, run.now_us);
    if (incident.kind == LiveStatus::violated || incident.from_us > seen_us)
      return end_us - incident.from_us >= goal.for_us;
    return end_us - seen_us >=
           std::max(goal.for_us, patience_min_s * playback_second_us(run.scenario));
  };
  const std::vector<Incident>& incidents = report.incidents;
  const bool had_trouble = std::any_of(incidents.begin(), incidents.end(), has_lasted);
  if (wanted == LiveStatus::recovered) {
    return report.status == wanted && had_trouble &&
           (!report.faults.any() || has_served_since_last_fault(run));
  }
  if (wanted == LiveStatus::working) {
    const bool is_calm = report.status == wanted || report.status == LiveStatus::recovered;
    return is_calm && (had_trouble || evidence.is_prevented) && !report.faults.any();
  }
  return std::any_of(incidents.begin(), incidents.end(), [&](const Incident& incident) {
    return incident.kind == wanted && has_lasted(incident);
  });
}

}  // namespace

viz::Views stage_views(const Scenario& scenario, const Session& session, const Trace& trace) {
  const std::vector<std::string>& of_stage = scenario.lesson_view.views;
  return session.views(&trace, of_stage.empty() ? scenario.views : of_stage);
}

const Incident* LiveReport::latest(LiveStatus kind) const {
  const auto found = std::find_if(incidents.rbegin(), incidents.rend(),
                                  [&](const Incident& one) { return one.kind == kind; });
  return found == incidents.rend() ? nullptr : &*found;
}

LiveReport assess(const RunMoment& run) {
  LiveReport report;
  add_violations(run, report.incidents);
  for (const viz::Bar& bar : run.views.bars) {
    if (bar.status != viz::Status::bad || bar.to_us < startup_end_us(run.scenario)) continue;
    const std::string& sentence = bar.sentence.empty() ? bar.label : bar.sentence;
    report.incidents.push_back(
        {LiveStatus::blocked, bar.from_us, bar.to_us, bar.node, sentence, {}, bar.label});
  }
  const std::size_t clients = add_outages(run, report.incidents);
  std::stable_sort(report.incidents.begin(), report.incidents.end(),
                   [](const Incident& a, const Incident& b) { return a.from_us < b.from_us; });
  const auto unserved =
      std::count_if(report.incidents.begin(), report.incidents.end(), [](const Incident& one) {
        return one.kind == LiveStatus::unavailable && one.to_us == never_us;
      });
  report.is_total_outage = clients > 0 && static_cast<std::size_t>(unserved) == clients;
  report.faults = standing_faults(run.session);
  decide_status(run, report);
  return report;
}

bool is_ordered_as(std::optional<EventOrder> found, EventOrder wanted) {
  return found == wanted ||
         (found == EventOrder::falsely_ordered && wanted == EventOrder::concurrent);
}

bool meets_goal(const Goal& goal, const RunMoment& run, const LiveReport& report,
                const GoalEvidence& evidence) {
  if (!has_settings(run.session.setup(), run.session.protocol(), goal.with)) return false;
  if (goal.remedy && *goal.remedy != is_remedy_on(run.scenario, run.session)) return false;
  if (goal.pair && !is_ordered_as(evidence.pair, *goal.pair)) return false;
  if (goal.status && !has_goal_status(goal, run, report, evidence)) return false;
  if (goal.nodes && !has_node_count(*goal.nodes, run.session)) return false;
  if (goal.shows && !views_show(run.views, *goal.shows)) return false;
  return has_goal_events(goal, run) && (!goal.meter || is_meter_within(*goal.meter, run));
}

}  // namespace netsplit
