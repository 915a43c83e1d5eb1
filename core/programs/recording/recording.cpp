// Reads the events of a recording. The file is not trusted.
#include "core/programs/recording/recording.h"

#include <algorithm>
#include <map>

#include "core/base/bytes.h"
#include "core/base/names.h"
#include "core/history/edn.h"

namespace netsplit::recording {
namespace {

using check::Datum;

constexpr std::int32_t recorded_nodes_max = 1000;
constexpr std::size_t message_types_max = 1000;

Row row_of(Hint hint, std::string name, std::string text = {}, std::int64_t number = 0) {
  return {std::move(name), hint, std::move(text), number, {}};
}

class RecordingReader {
 public:
  explicit RecordingReader(Recording& recording) : recording_(recording) {}

  // False if the event is invalid; expected() then says why.
  bool read(const Datum& event);
  const char* expected() const { return expected_; }

 private:
  // These take the event's next item. After an error they return a harmless value.
  const Datum& take(Datum::Kind kind, const char* expected);
  const std::string& take_text() { return take(Datum::Kind::text, "a string").text; }
  std::int64_t within(const Datum& number, std::int64_t low, std::int64_t high, const char* what);
  NodeId node_of(const Datum& number);
  NodeId take_node() { return node_of(take(Datum::Kind::integer, "a node's index")); }
  void require(bool condition, const char* expected);
  template <class Enum>
  Enum take_choice(const char* expected);

  Event& add(EventKind kind, NodeId node, bool continues_step = false);
  static void describe(Event& event, const RecordedMessage& message);
  RecordedMessage& add_message(RecordedMessage message);
  void read_send();
  void read_fate(const std::string& kind);
  void read_invoke();
  void read_complete();
  void read_log();
  void read_network(Action action);
  void read_verdict();

  Recording& recording_;
  const std::vector<Datum>* items_ = nullptr;
  std::size_t next_item_ = 0;
  const char* expected_ = nullptr;
  Time now_us_ = 0;
  std::vector<std::uint32_t> free_slots_;
  std::uint32_t slot_count_ = 0;
  std::map<NodeId, std::size_t> last_call_;
};

void RecordingReader::require(bool condition, const char* expected) {
  if (!condition && expected_ == nullptr) expected_ = expected;
}

const Datum& RecordingReader::take(Datum::Kind kind, const char* expected) {
  static const Datum missing;
  const bool fits = next_item_ < items_->size() && (*items_)[next_item_].kind == kind;
  require(fits, expected);
  return fits ? (*items_)[next_item_++] : missing;
}

std::int64_t RecordingReader::within(const Datum& number, std::int64_t low, std::int64_t high,
                                     const char* what) {
  const bool fits =
      number.kind == Datum::Kind::integer && number.integer >= low && number.integer <= high;
  require(fits, what);
  return fits ? number.integer : low;
}

NodeId RecordingReader::node_of(const Datum& number) {
  const std::int32_t last = recording_.topology.node_count() - 1;
  return NodeId{static_cast<std::int32_t>(within(number, 0, last, "a node's index"))};
}

template <class Enum>
Enum RecordingReader::take_choice(const char* expected) {
  const auto& names = enumerator_names<Enum>();
  const auto found = std::find(names.begin(), names.end(), take_text());
  require(found != names.end(), expected);
  return found != names.end() ? static_cast<Enum>(found - names.begin()) : Enum{};
}

// An event continues the step of the event before it if that was at the same node and time.
Event& RecordingReader::add(EventKind kind, NodeId node, bool continues_step) {
  std::vector<RecordedEvent>& events = recording_.events;
  Event event;
  event.index = std::ssize(events);
  event.step = 1;
  if (!events.empty()) {
    const Event& last = events.back().event;
    continues_step = continues_step && last.node == node && last.at_us == now_us_;
    event.step = last.step + (continues_step ? 0 : 1);
    if (continues_step && is_local(last.kind))
      event.cause = last.kind == EventKind::send ? last.cause : last.index;
  }
  event.at_us = event.wall_us = now_us_;
  event.kind = kind;
  event.node = node;
  events.push_back({std::move(event), {}, {}});
  return events.back().event;
}

void RecordingReader::describe(Event& event, const RecordedMessage& message) {
  event.peer = event.kind == EventKind::deliver ? message.view.from : message.view.to;
  event.message = message.view.id;
  event.label = message.view.kind;
  if (event.kind != EventKind::send) event.cause = message.view.send_event;
  ByteWriter payload;
  payload.integer(message.view.kind);
  for (const Row& field : message.content.children) payload.text(field.text);
  event.payload = std::move(payload.bytes);
}

RecordedMessage& RecordingReader::add_message(RecordedMessage message) {
  if (free_slots_.empty()) free_slots_.push_back(slot_count_++);
  message.slot = free_slots_.back();
  free_slots_.pop_back();
  message.view.id = recording_.messages.size() + 1;
  return recording_.messages.emplace_back(std::move(message));
}

void RecordingReader::read_send() {
  RecordedMessage message;
  message.view.from = take_node();
  message.view.to = take_node();
  const std::string& type = take_text();
  std::vector<MessageInfo>& types = recording_.info.messages;
  std::size_t kind = 0;
  while (kind < types.size() && types[kind].name != type) ++kind;
  if (kind == types.size()) types.push_back({type});
  require(!type.empty() && kind < message_types_max, "one of at most 1000 message types");
  message.view.kind = static_cast<std::uint16_t>(kind);
  message.content.hint = Hint::group;
  while (next_item_ < items_->size() && expected_ == nullptr) {
    const std::string& name = take_text();
    require(!name.empty(), "a field's name");
    message.content.children.push_back(row_of(Hint::none, name, take_text()));
  }
  Event& event = add(EventKind::send, message.view.from, true);
  message.view.sent_us = now_us_;
  message.view.send_event = event.index;
  describe(event, add_message(std::move(message)));
}

void RecordingReader::read_fate(const std::string& kind) {
  const char* const in_flight = "the number of a message in flight";
  std::vector<RecordedMessage>& messages = recording_.messages;
  const std::int64_t id =
      within(take(Datum::Kind::integer, in_flight), 1, std::ssize(messages), in_flight);
  if (expected_ != nullptr) return;
  RecordedMessage& message = messages[static_cast<std::size_t>(id - 1)];
  require(message.end_event == no_event, in_flight);
  if (kind == "duplicate") {
    Event& event = add(EventKind::tampered, message.view.from, true);
    const std::uint32_t original_slot = message.slot;
    RecordedMessage& copy = add_message(message);
    copy.original_slot = original_slot;
    describe(event, copy);
    event.label = static_cast<std::uint16_t>(Action::duplicate);
    return;
  }
  const bool is_lost = kind == "lose";
  Event& event =
      is_lost ? add(EventKind::lost, message.view.from) : add(EventKind::deliver, message.view.to);
  describe(event, message);
  if (is_lost) event.loss = take_choice<LossReason>("the reason for the loss");
  message.view.due_us = now_us_;
  message.view.doomed = is_lost;
  message.end_event = event.index;
  free_slots_.push_back(message.slot);
}

void RecordingReader::read_invoke() {
  RecordedCall call;
  OperationRecord& record = call.record;
  record.client = take_node();
  call.request = take_text();
  const auto last = last_call_.find(record.client);
  record.number = last == last_call_.end() ? 1 : recording_.calls[last->second].record.number + 1;
  record.operation = {"operation", std::ssize(recording_.calls), 0, 0};
  Event& event = add(EventKind::invoke, record.client);
  event.message = record.number;
  record.invoked_us = now_us_;
  record.invoked_event = event.index;
  last_call_[record.client] = recording_.calls.size();
  recording_.calls.push_back(std::move(call));
}

void RecordingReader::read_complete() {
  const auto last = last_call_.find(take_node());
  const bool is_open =
      last != last_call_.end() && recording_.calls[last->second].record.completed_event == no_event;
  require(is_open, "a client with an open operation");
  if (!is_open) return;
  RecordedCall& call = recording_.calls[last->second];
  call.record.outcome = take_choice<Outcome>("ok, failed or unknown");
  call.result = take_text();
  Event& event = add(EventKind::complete, call.record.client, true);
  event.message = call.record.number;
  event.label = static_cast<std::uint16_t>(call.record.outcome);
  call.record.completed_us = now_us_;
  call.record.completed_event = event.index;
}

void RecordingReader::read_log() {
  const NodeId node = take_node();
  std::vector<RecordedEvent>& events = recording_.events;
  if (events.empty() || events.back().event.node != node || events.back().event.at_us != now_us_)
    add(EventKind::timer, node);
  std::string& output = events.back().output;
  output += take_text();
  if (!output.ends_with('\n')) output += '\n';
}

void RecordingReader::read_network(Action action) {
  Event& event = add(EventKind::network, nobody, true);
  event.label = static_cast<std::uint16_t>(action);
  if (action == Action::link) return;
  Row& groups = recording_.events.back().content = row_of(Hint::list, "", "", 2);
  for (int side = 0; side < 2; ++side) {
    Row& group = groups.children.emplace_back(row_of(Hint::list, ""));
    for (const Datum& item : take(Datum::Kind::list, "a list of nodes").items) {
      const NodeId node = node_of(item);
      group.children.push_back(row_of(Hint::node, "", recording_.topology.name(node), node.value));
    }
    group.number = std::ssize(group.children);
    require(group.number > 0 && group.number <= recording_.topology.node_count(),
            "a list of nodes");
  }
  event.one_way = take(Datum::Kind::boolean, "true or false").integer != 0;
}

void RecordingReader::read_verdict() {
  PropertyState& verdict = recording_.verdict;
  verdict.standing = take_choice<PropertyStatus>("violated or open");
  verdict.witness =
      verdict.standing == PropertyStatus::violated ? violated(take_text()) : undecided(take_text());
  for (const Datum& item : take(Datum::Kind::list, "a list of nodes").items)
    verdict.witness.nodes.push_back(node_of(item));
  const std::int64_t last = std::ssize(recording_.events) - 1;
  for (const Datum& item : take(Datum::Kind::list, "a list of events").items)
    verdict.witness.events.push_back(within(item, 0, last, "an earlier event"));
  require(last >= 0, "an event before the verdict");
  if (last < 0) return;
  verdict.first_step = recording_.events.back().event.step;
  verdict.first_event = last;
  verdict.first_us = recording_.events.back().event.at_us;
}

bool RecordingReader::read(const Datum& event) {
  items_ = &event.items;
  next_item_ = 0;
  const char* const time = "a time in microseconds, not before that of the previous event";
  now_us_ = within(take(Datum::Kind::integer, time), now_us_, seconds(1'000'000), time);
  const std::string& kind = take_text();
  constexpr std::pair<const char*, EventKind> of_nodes[] = {
      {"start", EventKind::start},   {"wake", EventKind::timer},  {"pause", EventKind::pause},
      {"resume", EventKind::resume}, {"crash", EventKind::crash}, {"restart", EventKind::restart}};
  const auto* const simple = std::find_if(std::begin(of_nodes), std::end(of_nodes),
                                          [&](const auto& one) { return kind == one.first; });
  if (simple != std::end(of_nodes)) {
    add(simple->second, take_node());
  } else if (kind == "send") {
    read_send();
  } else if (kind == "deliver" || kind == "lose" || kind == "duplicate") {
    read_fate(kind);
  } else if (kind == "invoke") {
    read_invoke();
  } else if (kind == "complete") {
    read_complete();
  } else if (kind == "log") {
    read_log();
  } else if (kind == "cut" || kind == "heal" || kind == "link") {
    read_network(kind == "cut" ? Action::cut : kind == "heal" ? Action::heal : Action::link);
  } else if (kind == "clock") {
    add(EventKind::clock, take_node()).label = static_cast<std::uint16_t>(Action::clock_step);
    const char* const jump = "a jump in microseconds";
    const Time jump_us = within(take(Datum::Kind::integer, jump), -hours(24), hours(24), jump);
    recording_.events.back().content.children.push_back(row_of(Hint::number, "", "", jump_us));
  } else {
    require(kind == "verdict", "a known kind of event");
    read_verdict();
  }
  return expected_ == nullptr;
}

}  // namespace

Result<Recording> read_recording(const Setup& setup) {
  Result<Topology> topology = Topology::make(setup.nodes, recording_info().role_names());
  if (!topology) return topology.failure();
  if (topology.value().node_count() < 1 || topology.value().node_count() > recorded_nodes_max)
    return Error{"nodes: a recording has from 1 to 1000 nodes"};
  Recording recording{std::move(topology).value(), recording_info(), {}, {}, {}, {}, {}};
  recording.verdict =
      detail::unjudged(recording_property, recording_property_sentence, PropertyKind::always);
  const Result<Datum> events = check::EdnReader(*setup.code.text, "recording").datum();
  if (!events || events.value().kind != Datum::Kind::list || events.value().items.empty() ||
      !events.value().items[0].is_list_of(2))
    return Error{"recording: expected a list of events that starts with [seed, number of nodes]"};
  const std::vector<Datum>& header = events.value().items[0].items;
  if (static_cast<std::uint64_t>(header[0].integer) != setup.seed ||
      header[1].integer != recording.topology.node_count())
    return recording_is_fixed();
  RecordingReader reader(recording);
  for (std::size_t i = 1; i < events.value().items.size(); ++i) {
    if (!reader.read(events.value().items[i]))
      return Error{"recording[" + std::to_string(i) + "]: expected " + reader.expected()};
  }
  const auto count = static_cast<std::size_t>(recording.topology.node_count());
  recording.links.resize(count * count);
  // The client that initializes the nodes invokes no operation. Its links would only be clutter.
  std::vector<bool> has_links(count);
  for (std::size_t i = 0; i < count; ++i) {
    const auto role =
        static_cast<std::size_t>(recording.topology.role({static_cast<std::int32_t>(i)}));
    has_links[i] = recording.info.roles[role].shape != Shape::client;
  }
  for (const RecordedCall& call : recording.calls)
    has_links[static_cast<std::size_t>(call.record.client.value)] = true;
  for (RecordedMessage& message : recording.messages) {
    const auto from = static_cast<std::size_t>(message.view.from.value);
    const auto to = static_cast<std::size_t>(message.view.to.value);
    recording.links[from * count + to] = has_links[from] && has_links[to];
    // A message that never arrived is still in flight when the recording ends.
    if (message.end_event == no_event) message.view.due_us = setup.until_us + seconds(1);
  }
  return recording;
}

}  // namespace netsplit::recording

namespace netsplit {

const ProtocolInfo& recording_info() {
  static const ProtocolInfo info = [] {
    ProtocolInfo made;
    made.name = recording_protocol;
    made.title = "Recorded test";
    made.sentence = "A recorded run of real programs.";
    made.roles = {{"node", Shape::server}, {"service", Shape::storage}, {"client", Shape::client}};
    made.timers = {{"wake", false, {}}};
    return made;
  }();
  return info;
}

Error recording_is_fixed() {
  return Error{phrase("a recording contains no program, so its run cannot be changed or searched")};
}

}  // namespace netsplit
