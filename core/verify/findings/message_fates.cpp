#include "core/verify/findings/message_fates.h"

#include <algorithm>
#include <map>
#include <memory>
#include <tuple>
#include <utility>

#include "core/run/faults/fault_entries.h"
#include "core/scenario/registry.h"
#include "core/verify/findings/fault_address.h"

namespace netsplit {
namespace {

// Counts the messages that are sent on each link.
class LinkPlaces {
 public:
  std::size_t next(const Event& send) { return sent_[{send.node, send.peer}]++; }

 private:
  std::map<std::pair<NodeId, NodeId>, std::size_t> sent_;
};

}  // namespace

std::vector<MessageFate> fates_in(const Setup& run, const Setup& own, bool includes_cuts) {
  struct Sent {
    MessageFate message;
    Time at_us = 0;
  };
  const std::unique_ptr<Session> own_links = make_session(own).value();
  const std::unique_ptr<Session> session = make_session(run).value();
  Trace trace;
  while (session->step(&trace)) {
  }
  std::vector<MessageFate> fates;
  if (trace.truncated()) return fates;
  LinkPlaces places;
  std::map<MessageId, Sent> in_flight;
  const auto note = [&](const Sent& sent, Action action, Time at_us) {
    MessageFate fate = sent.message;
    fate.action = action;
    fate.latency_us = at_us - sent.at_us;
    if (action != Action::delay ||
        fate.latency_us > own_links->link_spec(fate.from, fate.to).latency.base_us)
      fates.push_back(fate);
  };
  std::map<EventIndex, Sent> by_event;  // a duplicate has its own number, but the same cause
  for (EventIndex i = 0; i < trace.size(); ++i) {
    const Event& event = trace[i];
    if (event.kind == EventKind::send) {
      by_event[i] =
          in_flight[event.message] = {{event.node, event.peer, places.next(event)}, event.at_us};
    } else if (event.kind == EventKind::tampered) {
      if (static_cast<Action>(event.label) == Action::duplicate && by_event.contains(event.cause))
        note(by_event.at(event.cause), Action::duplicate, event.at_us);
    } else if (const auto ended = in_flight.extract(event.message)) {
      const bool is_dropped = event.loss == LossReason::network ||
                              event.loss == LossReason::dropped ||
                              (includes_cuts && event.loss == LossReason::cut);
      note(ended.mapped(), is_dropped ? Action::drop : Action::delay, event.at_us);
    }
  }
  for (const MessageView& message : session->messages()) {
    if (const auto sent = in_flight.find(message.id); sent != in_flight.end())
      note(sent->second, message.doomed ? Action::drop : Action::delay, message.due_us);
  }
  return fates;
}

Setup with_fates(Setup run, const Setup& own, const std::vector<MessageFate>& fates,
                 const SearchControl& control) {
  run.network = own.network;
  run.links = own.links;
  std::erase_if(run.script, [&](const Input& entry) {
    return (is_message_fault(entry) || entry.action == Action::link) &&
           is_injected_entry(entry, own);
  });
  std::multimap<std::tuple<NodeId, NodeId, std::size_t>, MessageFate> pending;
  for (const MessageFate& fate : fates)
    pending.emplace(std::tuple(fate.from, fate.to, fate.place), fate);

  const std::unique_ptr<Session> session = make_session(run).value();
  const auto inject = [&](const MessageFate& fate, MessageId id) {
    const std::vector<MessageView> messages = session->messages();
    const auto message = std::find_if(messages.begin(), messages.end(),
                                      [&](const MessageView& one) { return one.id == id; });
    if (message == messages.end()) return;
    Input entry = on_message(fate.action, session->now_us(), id);
    entry.in_order = fate.action != Action::drop && check::has_fifo_links(own);
    if (fate.action == Action::delay) {
      entry.duration_us = message->sent_us + fate.latency_us - message->due_us;
      if (entry.duration_us <= 0) return;
    }
    check::insert_by_time(run.script, std::move(entry));
    session->set_script(run.script, session->script_applied());
  };
  LinkPlaces places;
  Trace trace;
  for (EventIndex seen = 0; !pending.empty() && !control.should_stop_at(session->steps()) &&
                            session->step(&trace) && !trace.truncated();) {
    for (; seen < trace.size(); ++seen) {
      const Event& event = trace[seen];
      if (event.kind != EventKind::send) continue;
      const auto [first, last] = pending.equal_range({event.node, event.peer, places.next(event)});
      for (auto one = first; one != last; ++one) inject(one->second, event.message);
      pending.erase(first, last);
    }
  }
  return run;
}

}  // namespace netsplit
