#include "core/search/check/near_runs.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "core/base/names.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/trace/trace.h"

namespace netsplit::check {
namespace {

// A message of the scenario's own run: when it was sent, and when it arrived.
struct Arrival {
  MessageId message = 0;
  NodeId to;
  Time sent_us = 0;
  std::uint64_t sent_step = 0;
  Time at_us = 0;
  // When something happens to its receiver as long as it does not arrive.
  std::vector<Time> moments_us;
};

bool happens_to_node(const Event& event) {
  return event.kind == EventKind::deliver || event.kind == EventKind::timer ||
         event.kind == EventKind::request || event.kind == EventKind::restart ||
         event.kind == EventKind::crash;
}

class Neighbourhood {
 public:
  Neighbourhood(const CheckedProtocol& protocol, const Setup& setup, std::uint64_t steps_max,
                const OnNearRun& on_run, NearProgress earlier)
      : protocol_(protocol),
        setup_(setup),
        steps_max_(steps_max),
        on_run_(on_run),
        earlier_(earlier) {}

  NearRuns explore() {
    take_measure();
    lose_each();
    made_.lost = !stopped_;
    if (!stopped_) draw_anew();
    if (!stopped_) move_lines();
    made_.lines = !stopped_ && !setup_.script.empty();
    std::size_t most = 0;
    for (const Arrival& one : arrivals_) most = std::max(most, one.moments_us.size());
    // One place, two, four, … so that something is always done for all of them.
    std::size_t done = 0;
    for (std::size_t places = 1; !stopped_ && done < most; places *= 2) {
      for (const Arrival& one : arrivals_) {
        for (std::size_t i = done; i < std::min(places, one.moments_us.size()); ++i)
          run(delayed(one, one.moments_us[i] - one.at_us + 1));
      }
      done = places;
      if (!stopped_) made_.places = static_cast<std::uint32_t>(places);
    }
    made_.any = !stopped_;
    return std::move(made_);
  }

 private:
  void take_measure() {
    Trace trace;
    const auto session = recorded(setup_, trace);
    own_hash_ = session->trace_hash();
    for (const PropertyState& state : session->properties()) {
      judged_.push_back(state.kind == PropertyKind::always &&
                        state.standing != PropertyStatus::violated);
    }
    std::map<MessageId, std::pair<Time, std::uint64_t>> sent;
    for (EventIndex i = trace.first(); i < trace.size(); ++i) {
      const Event& event = trace[i];
      if (event.kind == EventKind::send) sent[event.message] = {event.at_us, event.step};
      if (event.kind != EventKind::deliver || event.peer == event.node) continue;
      const auto from = sent.find(event.message);
      if (from == sent.end()) continue;  // a copy
      arrivals_.push_back(
          {event.message, event.node, from->second.first, from->second.second, event.at_us, {}});
    }
    made_.messages = arrivals_.size();
    moments_us_ = moments(trace, nobody, 0);
    session_ = protocol_.session(setup_).value();
  }

  // Until a late message arrives its run is the one in which it never does: that tells behind what
  // it can come.
  void lose_each() {
    for (Arrival& one : arrivals_) {
      if (stopped_) return;
      Trace trace;
      const Setup without = delayed(one, setup_.until_us);
      const auto session = recorded(without, trace);
      one.moments_us = moments(trace, one.to, one.at_us + 1);
      judge(*session, without);
    }
  }

  // Other latencies, losses and choices.
  void draw_anew() {
    Setup other = setup_;
    other.seed = setup_.seed + 1;
    Trace trace;
    const bool names_messages =
        std::any_of(setup_.script.begin(), setup_.script.end(),
                    [](const Input& input) { return input.message.id != 0; });
    if (names_messages || recorded(other, trace)->trace_hash() == own_hash_) return;
    for (std::uint32_t i = 1; !stopped_ && i <= seeds_max; ++i) {
      other.seed = setup_.seed + i;
      run(other);
      if (!stopped_) made_.seeds = i;
    }
  }

  // Likewise a line of the script that comes later; one that comes earlier does so in the
  // scenario's own run.
  void move_lines() {
    for (std::size_t line = 0; line < setup_.script.size() && !stopped_; ++line) {
      const Time own_us = setup_.script[line].at_us;
      Setup without = setup_;
      without.script.erase(without.script.begin() + static_cast<std::ptrdiff_t>(line));
      Trace trace;
      steps_ += recorded(without, trace)->steps();
      std::vector<Time> others_us = moments(trace, nobody, own_us + 1);
      for (const Time at_us : moments_us_) {
        if (at_us < own_us) others_us.push_back(at_us);
      }
      for (const Time at_us : others_us) {
        Setup moved = setup_;
        moved.script[line].at_us = at_us;
        moved.script[line].after_step = -1;
        sort_by_time(moved.script);
        run(moved);
      }
    }
  }

  std::unique_ptr<Session> recorded(const Setup& setup, Trace& trace) const {
    std::unique_ptr<Session> session = protocol_.session(setup).value();
    while (session->step(&trace)) {
    }
    return session;
  }

  // When something happens to the node, or to any where it is nobody.
  static std::vector<Time> moments(const Trace& trace, NodeId node, Time from_us) {
    std::vector<Time> moments_us;
    for (EventIndex i = trace.first(); i < trace.size(); ++i) {
      const Event& event = trace[i];
      if (!happens_to_node(event) || event.at_us < from_us) continue;
      if (node != nobody && event.node != node) continue;
      if (moments_us.empty() || moments_us.back() != event.at_us) moments_us.push_back(event.at_us);
    }
    return moments_us;
  }

  Setup delayed(const Arrival& arrival, Time by_us) const {
    Input late = on_message(Action::delay, arrival.sent_us, arrival.message);
    late.after_step = static_cast<std::int64_t>(arrival.sent_step);
    late.duration_us = by_us;
    late.in_order = has_fifo_links(setup_);
    Setup made = setup_;
    const auto at = std::find_if(made.script.begin(), made.script.end(), [&](const Input& one) {
      return one.at_us > late.at_us || (one.at_us == late.at_us && one.after_step < 0);
    });
    made.script.insert(at, std::move(late));
    return made;
  }

  void run(const Setup& setup) {
    if (stopped_) return;
    if (made_.runs < earlier_.runs) {
      if (++made_.runs == earlier_.runs) made_.steps = steps_ = earlier_.steps;
      stopped_ = steps_ > steps_max_;
      return;
    }
    session_->run_unrecorded(std::make_shared<const Setup>(setup));
    judge(*session_, setup);
  }

  void judge(const Session& session, const Setup& setup) {
    steps_ += session.steps();
    ++made_.runs;
    made_.steps = steps_;
    for (std::size_t i = 0; i < judged_.size(); ++i) {
      if (!judged_[i] || session.properties()[i].standing != PropertyStatus::violated) continue;
      judged_[i] = false;
      made_.found.push_back({i, setup});
    }
    if (steps_ > steps_max_ || !on_run_()) stopped_ = true;
  }

  static constexpr std::uint32_t seeds_max = 300;

  const CheckedProtocol& protocol_;
  const Setup& setup_;
  std::uint64_t own_hash_ = 0;
  std::uint64_t steps_max_;
  const OnNearRun& on_run_;
  NearProgress earlier_;
  std::unique_ptr<Session> session_;
  std::vector<Arrival> arrivals_;
  std::vector<Time> moments_us_;  // of the scenario's own run
  std::vector<bool> judged_;      // by property: is it still to be looked for?
  NearRuns made_;
  std::uint64_t steps_ = 0;
  bool stopped_ = false;
};

}  // namespace

NearRuns explore_near_runs(const CheckedProtocol& protocol, const Setup& setup,
                           std::uint64_t steps_max, const OnNearRun& on_run, NearProgress earlier) {
  return Neighbourhood(protocol, setup, steps_max, on_run, earlier).explore();
}

Phrase in_words(const NearRuns& near) {
  if (!near.lost) return {};
  std::vector<Phrase> changes{phrase("a lost message")};
  if (near.any) {
    changes.push_back(phrase("a delayed message"));
  } else if (near.places > 0) {
    changes.push_back(plural(near.places, "a message delayed by {} event",
                             "a message delayed by up to {} events"));
  }
  if (near.seeds > 0) changes.push_back(phrase("another seed"));
  if (near.lines) changes.push_back(phrase("a moved schedule entry"));
  return plural(near.runs,
                "The checker also tested safety in {} simulated run, which is not limited by the "
                "bounds. That run follows the scenario, with one of these changes: {}.",
                "The checker also tested safety in {} simulated runs, which are not limited by the "
                "bounds. Each run follows the scenario, with one of these changes: {}.",
                {joined(changes, ", ")});
}

}  // namespace netsplit::check
