#include "core/programs/recording/recorded_run.h"

#include <algorithm>
#include <map>

#include "core/programs/recording/recording.h"
#include "core/sim/recorder.h"

namespace netsplit {
namespace {

using recording::RecordedEvent;
using recording::RecordedMessage;
using recording::Recording;

class ReplaySession final : public Session {
 public:
  ReplaySession(std::shared_ptr<const Recording> recording, std::shared_ptr<const Setup> setup)
      : recording_(std::move(recording)),
        setup_(std::move(setup)),
        recorder_(recording_->topology.node_count()),
        nodes_(static_cast<std::size_t>(recording_->topology.node_count())),
        properties_{detail::unjudged(recording_->verdict.name, recording_->verdict.sentence,
                                     PropertyKind::always)} {}

  std::unique_ptr<Session> clone() const override { return std::make_unique<ReplaySession>(*this); }
  const ProtocolInfo& protocol() const override { return recording_->info; }
  const Setup& setup() const override { return *setup_; }
  std::int64_t parameter(std::int64_t) const override { return 0; }

  bool step(Trace* trace) override;
  Time next_due_us() const override {
    const Time due_us = next_ < std::ssize(recording_->events) ? at(next_).event.at_us : never_us;
    return due_us <= setup_->until_us ? due_us : never_us;
  }
  Ending ending() const override { return ending_; }
  std::uint64_t steps() const override { return next_ == 0 ? 0 : at(next_ - 1).event.step; }
  std::int64_t events() const override { return next_; }
  Time now_us() const override { return next_ == 0 ? 0 : at(next_ - 1).event.at_us; }
  std::uint64_t trace_hash() const override { return recorder_.hash(); }
  const PrefixHashes& prefix_hashes() const override { return recorder_.marks(); }
  std::uint64_t state_hash() const override { return recorder_.hash(); }
  std::int64_t bytes_held() const override {
    return recorder_.bytes_held() + 64 * (std::ssize(nodes_) + std::ssize(cuts_));
  }
  void restart(std::shared_ptr<const Setup>) override { *this = ReplaySession(recording_, setup_); }
  bool step_unrecorded() override { return step(nullptr); }
  // Only the fuzzer asks, and Sweep::make has refused the recording before then.
  const WorldBase& current_world() const override {
    assertion_failed("a recording has no world", __FILE__, __LINE__);
  }

  void set_script(std::vector<Input>, std::int64_t) override {}
  std::int64_t script_applied() const override { return 0; }
  void set_until(Time until_us) override {
    Setup changed = *setup_;
    changed.until_us = until_us;
    setup_ = std::make_shared<const Setup>(std::move(changed));
    ending_ = Ending::running;
  }
  Status check_input(const Input&) const override { return recording_is_fixed(); }

  std::int32_t node_count() const override { return recording_->topology.node_count(); }
  std::string node_name(NodeId id) const override { return recording_->topology.name(id); }
  std::int32_t node_role(NodeId id) const override { return recording_->topology.role(id); }
  Condition node_condition(NodeId id) const override { return state_of(id).condition; }
  NodeView node(NodeId id) const override;
  NodeId find_node(std::string_view name) const override { return recording_->topology.find(name); }
  std::vector<MessageView> messages() const override;
  Row message_content(MessageId id) const override {
    return id >= 1 && id <= recording_->messages.size() ? message(id).content : Row{};
  }
  std::vector<TimerView> timers() const override { return {}; }
  std::vector<Row> timer_contents(NodeId) const override { return {}; }
  std::vector<std::int64_t> field_numbers(std::string_view) const override {
    return std::vector<std::int64_t>(nodes_.size(), no_number);
  }
  LinkState link(NodeId from, NodeId to) const override {
    const auto found = cuts_.find(link_key(from.value, to.value));
    return found != cuts_.end() && found->second > 0 ? LinkState::cut : LinkState::open;
  }
  LinkSpec link_spec(NodeId, NodeId) const override { return setup_->network.link; }
  bool linked(NodeId a, NodeId b) const override {
    const auto talks = [&](NodeId from, NodeId to) {
      return recording_->links[static_cast<std::size_t>(link_key(from.value, to.value))];
    };
    return a != b && (talks(a, b) || talks(b, a) || (node_role(a) == 0 && node_role(b) == 0));
  }
  const Counters& counters() const override { return counters_; }
  std::int64_t meter(std::int64_t) const override { return 0; }
  std::vector<std::int64_t> meter_by_node(std::int64_t) const override { return {}; }
  std::vector<OperationRecord> history() const override;
  const std::vector<PropertyState>& properties() const override { return properties_; }
  viz::Views views(const Trace*, std::span<const std::string>) const override { return {}; }
  Row describe_payload(const Event& event) const override {
    if (event.peer != nobody) return message_content(event.message);
    return event.index >= 0 && event.index < std::ssize(recording_->events)
               ? at(event.index).content
               : Row{};
  }
  std::string describe_operation(const OperationRecord& record) const override {
    return recording_->calls[static_cast<std::size_t>(record.operation.key)].request;
  }
  std::string describe_answer(const OperationRecord& record) const override {
    if (record.outcome != Outcome::ok) return {};
    return recording_->calls[static_cast<std::size_t>(record.operation.key)].result;
  }

 private:
  struct NodeState {
    Condition condition = Condition::up;
    Time since_us = 0, skew_us = 0;
    EventIndex last_output = no_event;
  };

  const RecordedEvent& at(EventIndex index) const {
    return recording_->events[static_cast<std::size_t>(index)];
  }
  const RecordedMessage& message(MessageId id) const {
    return recording_->messages[static_cast<std::size_t>(id - 1)];
  }
  const NodeState& state_of(NodeId id) const { return nodes_[static_cast<std::size_t>(id.value)]; }
  std::int64_t link_key(std::int64_t from, std::int64_t to) const {
    return from * node_count() + to;
  }
  void change_links(const RecordedEvent& recorded);
  void apply_at_node(const RecordedEvent& recorded);

  std::shared_ptr<const Recording> recording_;
  std::shared_ptr<const Setup> setup_;
  Recorder recorder_;
  EventIndex next_ = 0;
  Ending ending_ = Ending::running;
  std::vector<NodeState> nodes_;
  std::map<std::int64_t, std::int64_t> cuts_;  // how many faults cut each link
  Counters counters_;
  std::vector<PropertyState> properties_;
};

void ReplaySession::change_links(const RecordedEvent& recorded) {
  const std::vector<Row>& groups = recorded.content.children;
  if (groups.empty()) return;
  const int change = static_cast<Action>(recorded.event.label) == Action::cut ? 1 : -1;
  for (const Row& from : groups[0].children) {
    for (const Row& to : groups[1].children) {
      cuts_[link_key(from.number, to.number)] += change;
      if (!recorded.event.one_way) cuts_[link_key(to.number, from.number)] += change;
    }
  }
}

void ReplaySession::apply_at_node(const RecordedEvent& recorded) {
  const Event& event = recorded.event;
  NodeState& node = nodes_[static_cast<std::size_t>(event.node.value)];
  if (!recorded.output.empty()) node.last_output = event.index;
  const Condition before = node.condition;
  if (event.kind == EventKind::pause) node.condition = Condition::paused;
  if (event.kind == EventKind::crash) node.condition = Condition::down;
  if (event.kind == EventKind::resume || event.kind == EventKind::restart)
    node.condition = Condition::up;
  if (node.condition != before) node.since_us = event.at_us;
  if (event.kind == EventKind::clock) node.skew_us += recorded.content.children[0].number;
  if (event.kind == EventKind::deliver) ++counters_.delivered;
  if (event.kind == EventKind::lost) ++counters_.lost;
  if (event.kind == EventKind::send) ++counters_.sent, counters_.bytes += event.payload.size();
  if (event.kind != EventKind::tampered) return;
  ++counters_.duplicated;
  recorder_.copy_message(message(event.message).original_slot, message(event.message).slot);
}

bool ReplaySession::step(Trace* trace) {
  if (next_due_us() == never_us) {
    ending_ = Ending::end_of_time;
    return false;
  }
  recorder_.record_into(trace, nullptr);
  const std::uint64_t step = at(next_).event.step;
  for (; next_ < std::ssize(recording_->events) && at(next_).event.step == step; ++next_) {
    const RecordedEvent& recorded = at(next_);
    Event& event = recorder_.draft() = recorded.event;
    if (event.node == nobody) {
      change_links(recorded);
    } else {
      apply_at_node(recorded);
      event.wall_us += state_of(event.node).skew_us;
    }
    recorder_.record(event, event.peer != nobody ? message(event.message).slot : 0);
    if (!recorded.output.empty()) recorder_.print(next_, recorded.output);
  }
  if (step == recording_->verdict.first_step) properties_[0] = recording_->verdict;
  return true;
}

NodeView ReplaySession::node(NodeId id) const {
  const NodeState& state = state_of(id);
  NodeView view;
  view.id = id;
  view.name = node_name(id);
  view.role = node_role(id);
  view.condition = state.condition;
  view.since_us = state.since_us;
  view.state.hint = Hint::group;
  if (state.last_output != no_event) {
    std::string_view line = at(state.last_output).output;
    line.remove_suffix(1);
    line.remove_prefix(line.rfind('\n') + 1);
    view.state.children.push_back({"stderr", Hint::none, std::string(line), 0, {}});
  }
  view.monotonic_us = now_us();
  view.wall_us = now_us() + state.skew_us;
  view.wall_error_us = state.skew_us;
  const Recorder::Stamp stamp = recorder_.stamp(id);
  view.lamport = stamp.lamport;
  view.hybrid_us = stamp.hybrid_us;
  view.hybrid_count = stamp.hybrid_count;
  const std::span<const std::uint32_t> vector = recorder_.vector(id);
  view.vector.assign(vector.begin(), vector.end());
  return view;
}

std::vector<MessageView> ReplaySession::messages() const {
  std::vector<MessageView> in_flight;
  const auto count = static_cast<std::size_t>(counters_.sent + counters_.duplicated);
  for (std::size_t i = 0; i < count; ++i) {
    const RecordedMessage& one = recording_->messages[i];
    if (one.end_event == no_event || one.end_event >= next_) in_flight.push_back(one.view);
  }
  return in_flight;
}

std::vector<OperationRecord> ReplaySession::history() const {
  std::vector<OperationRecord> records;
  for (const recording::RecordedCall& call : recording_->calls) {
    if (call.record.invoked_event >= next_) break;
    OperationRecord& record = records.emplace_back(call.record);
    if (record.completed_event < next_) continue;
    record.completed_event = no_event;
    record.completed_us = never_us;
    record.outcome = Outcome::pending;
  }
  return records;
}

}  // namespace

Result<std::unique_ptr<Session>> replay_recording(const Setup& setup) {
  if (!setup.script.empty() || !setup.links.empty() || setup.network != NetworkSpec{} ||
      setup.manual)
    return recording_is_fixed();
  Result<Recording> recording = recording::read_recording(setup);
  if (!recording) return recording.failure();
  return std::unique_ptr<Session>(std::make_unique<ReplaySession>(
      std::make_shared<const Recording>(std::move(recording).value()),
      std::make_shared<const Setup>(setup)));
}

}  // namespace netsplit
