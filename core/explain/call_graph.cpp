#include "core/explain/call_graph.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "core/run/design_info.h"
#include "core/sim/narrated_session.h"

namespace netsplit::explain {
namespace {

const DesignInfo::Part* part_of(const Session& run, NodeId node) {
  const DesignInfo* design = run.protocol().design;
  if (design == nullptr || node == nobody) return nullptr;
  return design->part_of(run.node_role(node));
}

class CallGraphBuilder {
 public:
  explicit CallGraphBuilder(const InspectedRun& run) : run_(run), script_(*narrated(run.session)) {
    graph_.handler_of_step.assign(run.steps.size(), no_index);
    graph_.exchange_of_step.assign(run.steps.size(), no_index);
  }

  CallGraph build() && {
    for (step_ = run_.first_inspected; step_ < run_.steps.size(); ++step_) add_step();
    for (NodeId node{0}; node.value < run_.session.node_count(); ++node.value) end_waits(node);
    return std::move(graph_);
  }

 private:
  using CallKey = std::tuple<NodeId, NodeId, std::int64_t>;  // caller, callee and number
  struct CallSite {
    std::size_t handler;
    std::size_t offset;
  };

  std::size_t begin_handler(std::string name, bool is_background) {
    RunningHandler& handler = graph_.handlers.emplace_back();
    handler.node = run_.steps[step_].node;
    handler.name = std::move(name);
    handler.first_round = graph_.handlers.size() - 1;
    handler.is_background = is_background;
    return handler.first_round;
  }

  // The handlers that still wait at the node have lasted until the current step.
  void end_waits(NodeId node) {
    for (const std::size_t handler : conditions_[node]) graph_.handlers[handler].last_step = step_;
    conditions_[node].clear();
    std::erase_if(awaited_, [&](const auto& entry) {
      if (std::get<0>(entry.first) != node) return false;
      graph_.handlers[graph_.exchanges[entry.second].caller].last_step = step_;
      return true;
    });
  }

  // Returns the handler that the end of the call resumes, if it still waits.
  std::size_t end_call(const CallKey& call) {
    const auto ended = awaited_.extract(call);
    return ended ? graph_.exchanges[ended.mapped()].caller : no_index;
  }

  std::size_t add_response(std::size_t index) {
    Exchange& exchange = graph_.exchanges[index];
    graph_.exchange_of_step[step_] = index;
    if (exchange.response_step != no_step) return no_index;
    exchange.response_step = step_;
    if (run_.steps[step_].kind != RunStep::Kind::message) return no_index;
    return end_call({exchange.from, exchange.to, exchange.request.call});
  }

  std::size_t add_request(std::size_t index) {
    if (const Exchange first = graph_.exchanges[index]; first.request_step != no_step) {
      index = graph_.exchanges.size();
      Exchange& copy = graph_.exchanges.emplace_back(first);
      copy.callee = no_index;
      copy.responded_step = copy.response_step = copy.timeout_step = no_step;
      graph_.handlers[copy.caller].exchanges.push_back(index);
    }
    Exchange& exchange = graph_.exchanges[index];
    graph_.exchange_of_step[step_] = index;
    exchange.request_step = step_;
    if (run_.steps[step_].kind != RunStep::Kind::message) return no_index;
    exchange.callee = begin_handler(exchange.name, false);
    graph_.handlers[exchange.callee].serves = index;
    unanswered_.emplace(CallKey{exchange.from, exchange.to, exchange.request.call}, index);
    return exchange.callee;
  }

  std::size_t add_timer() {
    const RunStep& step = run_.steps[step_];
    for (const HandlerNote& note : step.notes) {
      const CallKey call{note.node, note.callee, note.number};
      if (note.kind != HandlerNote::Kind::times_out || !awaited_.contains(call)) continue;
      graph_.exchange_of_step[step_] = awaited_[call];
      graph_.exchanges[awaited_[call]].timeout_step = step_;
      return end_call(call);
    }
    const TimerInfo& timer = run_.session.protocol().timers[run_.event_of(step_).label];
    const auto sleeper = last_handler_.find(step.cause);
    if (timer.name != "sleep" || !timer.is_built_in || sleeper == last_handler_.end())
      return begin_handler(timer.name, true);
    graph_.handlers[sleeper->second].has_slept = true;
    return sleeper->second;
  }

  // The handler that the step starts or resumes, if any.
  std::size_t first_handler() {
    const RunStep& step = run_.steps[step_];
    const Event& event = run_.event_of(step_);
    if (step.is_message()) {
      const EventIndex send = event.kind == EventKind::send ? event.index : event.cause;
      if (requests_.contains(send)) return add_request(requests_[send]);
      return responses_.contains(send) ? add_response(responses_[send]) : no_index;
    }
    if (event.kind == EventKind::crash || event.kind == EventKind::leave) end_waits(step.node);
    if (event.kind == EventKind::timer) return add_timer();
    if (event.kind == EventKind::request)
      return begin_handler(run_.session.protocol().requests[event.label].name, false);
    return is_local(event.kind) ? begin_handler("start", true) : no_index;
  }

  // A background handler begins a new round when it repeats a call right after a sleep.
  std::size_t round_for(std::size_t index, std::size_t offset) {
    const RunningHandler& handler = graph_.handlers[index];
    if (!handler.is_background || !handler.has_slept || offset == 0) return index;
    const auto head =
        std::find_if(handler.exchanges.begin(), handler.exchanges.end(),
                     [&](std::size_t one) { return graph_.exchanges[one].offset == offset; });
    if (head == handler.exchanges.end()) return index;
    for (auto one = handler.exchanges.begin(); one != head && handler.first_round == index; ++one)
      graph_.exchanges[*one].precedes_loop = true;
    const std::size_t first_round = handler.first_round;
    const std::size_t round = begin_handler(handler.name, true);
    graph_.handlers[round].first_round = first_round;
    return round;
  }

  // Returns the handlers that run in the step. After the first, others may wake from ctx.until().
  std::vector<std::size_t> follow_notes(std::size_t first) {
    std::vector<std::size_t> running{first};
    std::vector<std::size_t>& waiting = conditions_[run_.steps[step_].node];
    for (const HandlerNote& note : run_.steps[step_].notes) {
      if (note.kind == HandlerNote::Kind::calls) {
        running.back() = round_for(running.back(), note.offset);
        graph_.handlers[running.back()].has_slept = false;
        sites_[{note.node, note.callee, note.number}] = {running.back(), note.offset};
      } else if (note.kind == HandlerNote::Kind::waits) {
        waiting.push_back(running.back());
      } else if (note.kind == HandlerNote::Kind::wakes && note.number >= 0 &&
                 note.number < std::ssize(waiting)) {
        running.push_back(waiting[static_cast<std::size_t>(note.number)]);
        waiting.erase(waiting.begin() + note.number);
      }
    }
    return running;
  }

  void add_send(const Event& send, std::size_t sender) {
    NarratedMessage message = script_.narrate_message(send);
    message.text = printable(message.text);
    using Kind = NarratedMessage::Kind;
    if (message.kind == Kind::result || message.kind == Kind::failure) {
      const CallKey call{send.peer, send.node, message.call};
      const auto asked = unanswered_.lower_bound(call);
      if (asked == unanswered_.end() || asked->first != call) return;
      graph_.exchanges[asked->second].response = std::move(message);
      graph_.exchanges[asked->second].responded_step = step_;
      responses_[send.index] = asked->second;
      unanswered_.erase(asked);
      return;
    }
    const CallKey call{send.node, send.peer, message.call};
    const CallSite site = sites_.contains(call) ? sites_[call] : CallSite{sender, 0};
    const std::size_t index = graph_.exchanges.size();
    if (message.kind == NarratedMessage::Kind::request) awaited_[call] = index;
    requests_[send.index] = index;
    graph_.handlers[site.handler].exchanges.push_back(index);
    const std::string name = run_.session.protocol().messages[send.label].name;
    const std::size_t offset =
        name == "Commit" ? run_.source.commit_offset(site.offset) : site.offset;
    graph_.exchanges.push_back({.send = send.index,
                                .from = send.node,
                                .to = send.peer,
                                .name = name,
                                .request = std::move(message),
                                .response = {},
                                .offset = offset,
                                .caller = site.handler,
                                .sent_step = step_});
  }

  void add_step() {
    const RunStep& step = run_.steps[step_];
    std::size_t first = first_handler();
    if (first == no_index && step.sent.empty()) return;
    if (first == no_index) first = begin_handler("…", true);  // it began before the inspected steps
    const std::vector<std::size_t> running = follow_notes(first);
    for (const EventIndex send : step.sent) add_send(run_.trace[send], running.back());
    for (const std::size_t handler : running) graph_.handlers[handler].last_step = step_;
    last_handler_[step_] = running.back();
    // A replicated commit takes effect in the step of the replica's acknowledgement.
    const auto responder = std::find_if(running.begin(), running.end(), [&](std::size_t handler) {
      const std::size_t served = graph_.handlers[handler].serves;
      return served != no_index && graph_.exchanges[served].responded_step == step_;
    });
    const bool is_responders = responder != running.end() && is_part(run_.session, step.node);
    graph_.handler_of_step[step_] = is_responders ? *responder : running.front();
    graph_.handlers[graph_.handler_of_step[step_]].steps.push_back(step_);
  }

  const InspectedRun& run_;
  const NarratedSession& script_;
  CallGraph graph_;
  std::size_t step_ = 0;
  std::map<EventIndex, std::size_t> requests_;  // the exchange of each send
  std::map<EventIndex, std::size_t> responses_;
  std::map<CallKey, CallSite> sites_;
  std::map<CallKey, std::size_t> awaited_;
  std::multimap<CallKey, std::size_t> unanswered_;
  std::map<NodeId, std::vector<std::size_t>> conditions_;  // the handlers in ctx.until()
  std::map<std::size_t, std::size_t> last_handler_;        // by step
};

}  // namespace

// async_runtime.js puts this hidden field into every awaited call.
bool has_awaited_calls(const Session& run, const Trace& trace) {
  if (narrated(run) == nullptr) return false;
  for (EventIndex i = trace.first(); i < trace.size(); ++i) {
    if (trace[i].kind == EventKind::send && trace[i].payload.contains("_#call")) return true;
  }
  return false;
}

bool is_part(const Session& run, NodeId node) { return part_of(run, node) != nullptr; }

bool is_client_part(const Session& run, NodeId node) {
  const DesignInfo::Part* part = part_of(run, node);
  return part != nullptr && part->is_client;
}

CallGraph call_graph_of(const InspectedRun& run) { return CallGraphBuilder(run).build(); }

}  // namespace netsplit::explain
