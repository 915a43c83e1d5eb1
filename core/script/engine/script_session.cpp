#include "core/script/engine/script_session.h"

#include <algorithm>
#include <utility>

#include "core/base/call_fields.h"
#include "core/base/hash.h"
#include "core/run/script_bundle.h"
#include "core/script/engine/script_verdicts.h"
#include "core/script/engine/script_views.h"

namespace netsplit::script {
namespace {

class NoteTaker final : public Probe {
 public:
  explicit NoteTaker(std::vector<HandlerNote>& notes) : notes_(notes) {}

  void observe(NodeId node, const Observation& seen) override {
    const auto add_if = [&](Observation::Kind observed, HandlerNote::Kind noted) {
      if (seen.kind != observed) return;
      notes_.push_back({noted, node, seen.peer, seen.number, static_cast<std::size_t>(seen.value)});
    };
    add_if(Observation::Kind::call_sent, HandlerNote::Kind::calls);
    add_if(Observation::Kind::call_timed_out, HandlerNote::Kind::times_out);
    add_if(Observation::Kind::condition_awaited, HandlerNote::Kind::waits);
    add_if(Observation::Kind::condition_met, HandlerNote::Kind::wakes);
    add_if(Observation::Kind::delay_ended, HandlerNote::Kind::ends_delay);
    add_if(Observation::Kind::failure_unhandled, HandlerNote::Kind::fails);
  }

 private:
  std::vector<HandlerNote>& notes_;
};

}  // namespace

Result<std::unique_ptr<Session>> ScriptSession::make(const Setup& setup) {
  const auto script = Script::of(setup);
  if (!script) return script.failure();
  auto topology = topology_of(*script.value()->checked().info, setup, INT32_MAX);
  if (!topology) return topology.failure();
  const auto parameters = script.value()->parameters(setup);
  if (!parameters) return parameters.failure();
  std::unique_ptr<ScriptSession> session(
      new ScriptSession(topology.value(), parameters.value(), setup));
  const Status known = session->check_script();
  if (!known) return known.failure();
  return std::unique_ptr<Session>(std::move(session));
}

ScriptSession::ScriptSession(const std::shared_ptr<const Topology>& topology,
                             const Parameters& parameters, const Setup& setup)
    : NarratedSession(parameters.script->rules(), setup, topology->node_count()),
      world_(topology, parameters, setup) {
  open(unjudged());
  if (design_code(*setup.code.text).contains("recentSteps")) step_log_.emplace();
}

bool ScriptSession::step(Trace* trace) {
  const EventIndex first_event = events();
  const bool stepped = WorldSession::step(trace);
  if (stepped && step_log_) step_log_->add(world_, first_event);
  return stepped;
}

std::vector<PropertyState> ScriptSession::unjudged() const {
  std::vector<PropertyState> states;
  for (const check::PropertyEntry& one : script().checked().properties)
    states.push_back(detail::unjudged(one.name, one.sentence, one.kind, one.of_history));
  return states;
}

Verdict ScriptSession::ask(std::size_t property, Looks& looks) const {
  return judge_after_step(world_, property, view(&looks), looks);
}

std::int64_t ScriptSession::read_meter(std::size_t index) const {
  return script().interpreter().read_meter(EngineSurroundings(view()), index).value;
}

std::string ScriptSession::meter_fault(std::int64_t index) const {
  const auto meter = static_cast<std::size_t>(index);
  if (!script().declaration().meters[meter].stopwatch)
    return script().interpreter().read_meter(EngineSurroundings(view()), meter).fault;
  return meter < stopwatch_faults_.size() ? stopwatch_faults_[meter] : std::string();
}

bool ScriptSession::stopwatch_runs(std::size_t stopwatch, Looks& looks) const {
  const auto meters =
      static_cast<std::size_t>(std::ssize(protocol().meters) - script().rules().stopwatches);
  Reading read{looks.own};
  const Measure runs = script().interpreter().stopwatch_runs(
      EngineSurroundings(view(&looks), &read), meters + stopwatch, looks.own);
  looks.roles = read.roles;
  if (!runs.fault.empty()) {
    stopwatch_faults_.resize(protocol().meters.size());
    stopwatch_faults_[meters + stopwatch] = runs.fault;
  }
  return runs.value != 0;
}

std::string ScriptSession::caption(NodeId id) const {
  return script().interpreter().caption(EngineSurroundings(world_.topology().names()),
                                        world_.node(id).state);
}

Session::Suspended ScriptSession::suspended(NodeId id) const {
  const std::string& bytes = world_.node(id).state.content.bytes;
  std::optional<PackedTree> snapshot = packed_field(bytes, call_fields::suspended);
  if (!snapshot) return {};
  Suspended found;
  Hasher hasher;
  hasher.text(packed_of(*std::move(snapshot)).bytes);
  found.hash = hasher.digest();
  const PackedTree lines = packed_field(bytes, call_fields::lines).value_or(PackedTree());
  for (const PackedTree& line : lines.parts) found.lines.push_back(line.number);
  std::sort(found.lines.begin(), found.lines.end());
  found.lines.erase(std::unique(found.lines.begin(), found.lines.end()), found.lines.end());
  return found;
}

void ScriptSession::add_views(viz::Views& views) const {
  std::vector<RecentStep> recent;
  if (step_log_) recent = step_log_->steps(views.trace);
  const ViewsJson returned =
      script().interpreter().views(EngineSurroundings(view(), std::move(recent)));
  if (add_script_views(returned, *this, views) && views.trace != nullptr)
    explain::add_recent_calls(*this, *views.trace, narrations_, views);
}

std::vector<NodeId> ScriptSession::nodes_read_by(std::size_t property) const {
  Reading read;
  if (property < script().declaration().properties.size())
    script().evaluate(property, view(), &read);
  std::vector<NodeId> nodes;
  for (NodeId node{0}; node.value < node_count(); ++node.value) {
    if (read.has(world_.node(node).state)) nodes.push_back(node);
  }
  return nodes;
}

bool ScriptSession::roles_talk(std::int32_t a, std::int32_t b) const {
  const auto& links = script().declaration().links;
  return links.empty() || std::any_of(links.begin(), links.end(), [&](const auto& link) {
           return std::minmax(link.one, link.other) == std::minmax(a, b);
         });
}

std::string ScriptSession::describe_operation(const OperationRecord& record) const {
  const auto said = script().interpreter().describe(EngineSurroundings(view()), record, false);
  const Operation& asked = record.operation;
  std::string text(asked.name);
  if (asked.argument != 0 || (text != "read" && text != "dequeue"))
    text += " " + std::to_string(asked.argument);
  if (script().declaration().history == ObjectKind::key_value)
    text += " (key " + std::to_string(asked.key) + ")";
  return said.value_or(text);
}

std::string ScriptSession::describe_answer(const OperationRecord& record) const {
  if (record.outcome != Outcome::ok) return {};
  const auto said = script().interpreter().describe(EngineSurroundings(view()), record, true);
  return said.value_or(answer_of_object(record));
}

NarratedMessage ScriptSession::narrate_message(const netsplit::Event& event) const {
  ByteReader reader(event.payload, true);
  const std::shared_ptr<void> content = read_value(world_.types().message, reader);
  if (content == nullptr) return {};
  const NodeId receiver = event.kind == EventKind::deliver ? event.node : event.peer;
  const NarrationQuery query{
      {world_.node(receiver).state.kind, {}}, {}, *static_cast<const Event*>(content.get())};
  return script()
      .interpreter()
      .narrate(EngineSurroundings(world_.topology().names()), query)
      .message;
}

std::optional<std::vector<std::string>> ScriptSession::narrate_changes(
    NodeId id, const std::string& earlier_state) const {
  const NarrationQuery query{world_.node(id).state, earlier_state, std::nullopt};
  return script()
      .interpreter()
      .narrate(EngineSurroundings(world_.topology().names()), query)
      .changes;
}

bool ScriptSession::step_with_notes(std::vector<HandlerNote>& notes) {
  NoteTaker taker(notes);
  const ProbeScope scope(&taker);
  return step(nullptr);
}

}  // namespace netsplit::script
