#include "core/programs/maelstrom/recording_file.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/names.h"
#include "core/explain/design_source.h"
#include "core/programs/maelstrom/services.h"

namespace netsplit::maelstrom {
namespace {

// Half of the limit of a scenario file, because the window saves files with more white space.
constexpr std::size_t recording_bytes_max = 500'000;
constexpr std::size_t recorded_types_max = 900;
constexpr std::size_t recorded_clients_max = 700;

using Kind = Entry::Kind;

// What an entry's `index` counts.
enum class Subject : std::uint8_t { node, message, operation, fault, log };

Subject subject_of_entry(Kind kind) {
  switch (kind) {
    case Kind::start:
    case Kind::wake:
    case Kind::pause:
    case Kind::resume:
    case Kind::crash:
    case Kind::restart:
      return Subject::node;
    case Kind::send:
    case Kind::duplicate:
    case Kind::deliver:
    case Kind::lose:
      return Subject::message;
    case Kind::invoke:
    case Kind::complete:
      return Subject::operation;
    case Kind::begin_fault:
    case Kind::end_fault:
      return Subject::fault;
    case Kind::log:
      break;
  }
  return Subject::log;
}

Value index_value(std::size_t index) { return integer(static_cast<std::int64_t>(index)); }

// A point on a circle around the middle of the network. The angle is in degrees, clockwise from
// the top. The sine is Bhaskara's approximation, because this code uses only integers.
Value on_circle(std::int64_t degrees, std::int64_t radius) {
  const auto scaled_sine = [&](std::int64_t angle) {
    const std::int64_t half = angle % 180, product = half * (180 - half);
    return (angle % 360 < 180 ? 1 : -1) * radius * 4 * product / (40500 - product);
  };
  return list({integer(500 + scaled_sine(degrees)), integer(500 - scaled_sine(degrees + 90))});
}

class RecordingWriter {
 public:
  // Records the messages, operations and logs that begin in the entries [first, end).
  RecordingWriter(const Journal& journal, const Results& results, const TestOptions& options,
                  std::size_t first, std::size_t end);

  std::string file(const std::string& title) const;

 private:
  void write(const char* kind, std::vector<Value> items = {});
  Value lane_of(std::size_t endpoint);
  void write_entry(const Entry& entry, bool is_in_range);
  void write_send(std::size_t index);
  void write_fate(const Entry& entry);
  void write_operation(const Entry& entry);
  void write_fault(const PlannedFault& fault, bool begins);
  void write_verdict();
  bool is_witness(const Entry& entry) const;
  Value positions() const;
  Value stagings() const;

  const Journal& journal_;
  const Results& results_;
  const TestOptions& options_;
  const Anomaly* anomaly_;
  std::string summary_;
  Time now_us_ = 0;
  std::string events_;
  std::int64_t event_count_ = 0;  // without logs, which belong to the event before them
  std::vector<Endpoint> lanes_;
  std::vector<std::size_t> lane_endpoints_;
  std::map<std::string, std::size_t> lane_named_;
  std::map<std::size_t, std::size_t> message_numbers_;
  std::set<std::size_t> operations_;
  std::set<std::string> types_;
  std::size_t active_node_ = SIZE_MAX;  // of the event that was just written; a log belongs to it
  Value witness_events_ = list({});
};

RecordingWriter::RecordingWriter(const Journal& journal, const Results& results,
                                 const TestOptions& options, std::size_t first, std::size_t end)
    : journal_(journal),
      results_(results),
      options_(options),
      anomaly_(results.anomalies.empty() ? nullptr : &results.anomalies.front()) {
  for (std::size_t node = 0; node < options.nodes.size(); ++node) lane_of(node);
  const std::vector<Entry>& entries = journal.entries;
  std::size_t verdict_after = entries.size() - 1;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (entries[i].kind == Kind::complete && is_witness(entries[i])) verdict_after = i;
  }
  for (std::size_t i = 0; i < entries.size(); ++i) {
    now_us_ = entries[i].at_us;
    const bool has_room = lanes_.size() < options.nodes.size() + recorded_clients_max;
    write_entry(entries[i], (i >= first && i < end && has_room) || is_witness(entries[i]));
    if (i == verdict_after) write_verdict();
  }
  summary_ = anomaly_ != nullptr            ? abbreviated(anomaly_->sentence, 400)
             : !results.why_unknown.empty() ? "The result is unknown."
                                            : "The test found no anomaly.";
  summary_ = explain::printable(summary_);
  if (first > 0 || end < entries.size()) {
    summary_ += " The run is too long to save whole. The recording is complete from " +
                format_time_for_people(entries[first].at_us) + " to " +
                format_time_for_people(entries[end - 1].at_us) + ".";
  }
}

bool RecordingWriter::is_witness(const Entry& entry) const {
  const Subject subject = subject_of_entry(entry.kind);
  if (anomaly_ == nullptr || (subject != Subject::message && subject != Subject::operation))
    return false;
  const std::vector<std::size_t>& all =
      subject == Subject::operation ? anomaly_->operations : anomaly_->messages;
  const auto end = all.begin() + std::min<std::ptrdiff_t>(std::ssize(all), 50);
  return std::find(all.begin(), end, entry.index) != end;
}

void RecordingWriter::write(const char* kind, std::vector<Value> items) {
  items.insert(items.begin(), {integer(now_us_), text(kind)});
  events_ += ",\n" + json_text(list(std::move(items)));
  if (std::string_view(kind) != "log") ++event_count_;
}

// The setup clients share one lane.
Value RecordingWriter::lane_of(std::size_t endpoint) {
  Endpoint lane = journal_.endpoints[endpoint];
  if (lane.role == Role::setup_client) lane = {"setup", Role::client};
  const auto [known, is_new] = lane_named_.try_emplace(lane.name, lanes_.size());
  if (is_new) lanes_.push_back(lane), lane_endpoints_.push_back(endpoint);
  return index_value(known->second);
}

void RecordingWriter::write_entry(const Entry& entry, bool is_in_range) {
  const std::int64_t count_before = event_count_;
  const std::size_t active_before = std::exchange(active_node_, SIZE_MAX);
  const Subject subject = subject_of_entry(entry.kind);
  if (subject == Subject::node) {
    if (entry.kind == Kind::wake && !is_in_range) return;
    write(std::string(enumerator_name_of(entry.kind)).c_str(), {lane_of(entry.index)});
    active_node_ = entry.index;
  } else if (entry.kind == Kind::send) {
    if (is_in_range) write_send(entry.index);
  } else if (subject == Subject::message) {
    write_fate(entry);
  } else if (subject == Subject::operation) {
    if (entry.kind == Kind::invoke && is_in_range) operations_.insert(entry.index);
    if (operations_.contains(entry.index)) write_operation(entry);
  } else if (subject == Subject::fault) {
    write_fault(journal_.plan.faults[entry.index], entry.kind == Kind::begin_fault);
  } else if (const NodeLog& log = journal_.logs[entry.index];
             log.node == active_before && is_in_range) {
    write("log", {lane_of(log.node), text(abbreviated(log.text, 1000))});
  }
  if (event_count_ > count_before && entry.kind != Kind::send && is_witness(entry))
    witness_events_.items.push_back(integer(event_count_ - 1));
}

void RecordingWriter::write_send(std::size_t index) {
  constexpr std::size_t fields_max = 16;
  const Message& message = journal_.messages[index];
  const Value content = parse_value(message.body).value();
  std::string type = abbreviated(type_of(content), 40);
  if (types_.size() < recorded_types_max) types_.insert(type);
  const bool is_named = !type.empty() && types_.contains(type);
  std::vector<Value> items{lane_of(message.from), lane_of(message.to),
                           text(is_named ? type : "message")};
  // A label has room for the first few fields, so the ids come last.
  for (const bool ids : {false, true}) {
    for (std::size_t i = 0; i + 1 < content.items.size() && i < 2 * fields_max; i += 2) {
      const std::string& name = content.items[i].text;
      if (name.empty() || (name == "type" && is_named) ||
          ids != (name == "msg_id" || name == "in_reply_to"))
        continue;
      items.push_back(text(abbreviated(name, 40)));
      items.push_back(text(abbreviated(json_text(content.items[i + 1]), 200)));
    }
  }
  write("send", std::move(items));
  message_numbers_.emplace(index, message_numbers_.size() + 1);
}

void RecordingWriter::write_fate(const Entry& entry) {
  const Message& message = journal_.messages[entry.index];
  const auto known =
      message_numbers_.find(entry.kind == Kind::duplicate ? message.original : entry.index);
  if (known == message_numbers_.end()) return;
  const Value number = index_value(known->second);
  if (entry.kind == Kind::lose)
    return write("lose", {number, text(enumerator_name_of(entry.loss))});
  write(entry.kind == Kind::deliver ? "deliver" : "duplicate", {number});
  if (entry.kind == Kind::deliver) active_node_ = message.to;
  if (entry.kind == Kind::duplicate)
    message_numbers_.emplace(entry.index, message_numbers_.size() + 1);
}

void RecordingWriter::write_operation(const Entry& entry) {
  const ClientOperation& operation = journal_.operations[entry.index];
  const Value lane = lane_of(operation.client);
  if (entry.kind == Kind::invoke)
    return write("invoke", {lane, text(invocation_text(operation.invocation))});
  const bool has_result = operation.outcome == Outcome::ok &&
                          operation.result != check::written(operation.invocation.value);
  write("complete", {lane, text(enumerator_name_of(operation.outcome)),
                     text(has_result ? abbreviated(operation.result, 200) : "")});
}

void RecordingWriter::write_fault(const PlannedFault& fault, bool begins) {
  const auto group = [](const std::vector<std::int32_t>& nodes) {
    Value indexes = list({});
    for (const std::int32_t node : nodes) indexes.items.push_back(integer(node));
    return indexes;
  };
  for (const Cut& cut : fault.cuts) {
    Value one_way = integer(cut.one_way ? 1 : 0);
    one_way.kind = Value::Kind::boolean;
    write(begins ? "cut" : "heal", {group(cut.from), group(cut.to), one_way});
  }
  if (fault.kind == FaultKind::loss || fault.kind == FaultKind::duplicate) write("link");
  if (fault.kind == FaultKind::clock)
    write("clock", {integer(fault.node), integer(begins ? fault.amount : -fault.amount)});
}

void RecordingWriter::write_verdict() {
  if (anomaly_ == nullptr) {
    if (!results_.why_unknown.empty())
      write("verdict", {text("open"), text(results_.why_unknown), list({}), list({})});
    return;
  }
  std::set<std::size_t> nodes;
  for (const std::size_t operation : anomaly_->operations)
    nodes.insert(journal_.operations[operation].node);
  if (!journal_.error.kind.empty()) nodes.insert(journal_.error.node);
  Value lanes = list({});
  for (const std::size_t node : nodes) lanes.items.push_back(lane_of(node));
  const std::string& why = anomaly_->sentence;
  write("verdict", {text("violated"), text(abbreviated(why.substr(0, why.find('\n')), 400)), lanes,
                    witness_events_});
}

// The nodes form a ring. Each client is outside its node, and the rest fill the gaps.
Value RecordingWriter::positions() const {
  const std::int64_t nodes = std::ssize(options_.nodes);
  const std::int64_t first_client = 2 * nodes + std::ssize(service_names);
  const std::int64_t per_node = (options_.concurrency + nodes - 1) / nodes;
  Value all = object({});
  for (std::size_t i = 0; i < lanes_.size(); ++i) {
    const auto endpoint = static_cast<std::int64_t>(lane_endpoints_[i]);
    const std::int64_t client = endpoint - first_client, service = endpoint - nodes;
    Value point = on_circle(360 * endpoint / nodes, nodes == 1 ? 0 : 300);
    if (lanes_[i].role == Role::service) {
      constexpr std::int64_t places[][2] = {{1000, 1000}, {0, 1000}, {1000, 0}, {500, 600}};
      point = list({integer(places[service][0]), integer(places[service][1])});
    } else if (client >= 0) {
      const std::int64_t place = (client % nodes * per_node + client / nodes) * 2 - per_node + 1;
      point =
          on_circle(360 + 180 * place / (nodes * per_node) + (per_node == 1 ? 90 / nodes : 0), 500);
    } else if (lanes_[i].role == Role::client) {
      point = list({integer(0), integer(0)});
    }
    add_field(all, lanes_[i].name, std::move(point));
  }
  return all;
}

// Shortcuts to the operations that show the anomaly, and to the first faults.
Value RecordingWriter::stagings() const {
  constexpr std::size_t of_each_kind = 4;
  std::multimap<Time, std::string> titles;
  for (std::size_t i = 0; anomaly_ != nullptr && i < anomaly_->operations.size(); ++i) {
    const ClientOperation& operation = journal_.operations[anomaly_->operations[i]];
    if (i == of_each_kind) break;
    titles.emplace(operation.invoked_us, journal_.endpoints[operation.node].name + ": " +
                                             invocation_text(operation.invocation));
  }
  const std::vector<PlannedFault>& faults = journal_.plan.faults;
  for (std::size_t i = 0; i < std::min(faults.size(), of_each_kind); ++i) {
    const Time at_us = journal_.origin_us + faults[i].from_us;
    if (at_us < journal_.end_us) titles.emplace(at_us, fault_text(faults[i], options_.nodes));
  }
  Value all = list({});
  for (const auto& [at_us, title] : titles) {
    all.items.push_back(
        object({{"title", text(abbreviated(title, 60))}, {"at", text(format_duration(at_us))}}));
  }
  return all;
}

std::string RecordingWriter::file(const std::string& title) const {
  Value nodes = list({});
  for (const Endpoint& lane : lanes_) {
    nodes.items.push_back(
        object({{"name", text(lane.name)}, {"role", text(enumerator_name_of(lane.role))}}));
  }
  const Value seed = integer(static_cast<std::int64_t>(journal_.plan.seed));
  const Time until_us = journal_.end_us + journal_.end_us / 50 + milliseconds(1);
  std::string json = json_text(object({{"netsplit", integer(2)},
                                       {"title", text(title)},
                                       {"summary", text(summary_)},
                                       {"nodes", nodes},
                                       {"seed", seed},
                                       {"positions", positions()},
                                       {"stagings", stagings()},
                                       {"until", text(format_duration(until_us))}}));
  json.pop_back();
  return json + ",\n\"recording\":[\n" + json_text(list({seed, index_value(lanes_.size())})) +
         events_ + "\n]}\n";
}

// The entry around which a long run is recorded.
std::size_t focus_of(const Journal& journal, const Results& results) {
  if (results.anomalies.empty()) return 0;
  const std::vector<std::size_t>& witnesses = results.anomalies.front().operations;
  const auto first = std::find_if(journal.entries.begin(), journal.entries.end(), [&](auto& entry) {
    return entry.kind == Kind::invoke &&
           std::find(witnesses.begin(), witnesses.end(), entry.index) != witnesses.end();
  });
  return static_cast<std::size_t>(first - journal.entries.begin());
}

}  // namespace

std::string recording_file(const Journal& journal, const Results& results,
                           const TestOptions& options, const std::string& title) {
  constexpr std::size_t entry_bytes_min = 20;
  const std::size_t total = journal.entries.size();
  const std::size_t focus = focus_of(journal, results);
  for (std::size_t count = std::min(total, recording_bytes_max / entry_bytes_min);;) {
    const std::size_t first = std::min(focus - std::min(focus, count / 4), total - count);
    const std::string file =
        RecordingWriter(journal, results, options, first, first + count).file(title);
    if (file.size() <= recording_bytes_max || count <= 1) return file;
    count = std::max<std::size_t>(1, count * (recording_bytes_max * 90 / file.size()) / 100);
  }
}

}  // namespace netsplit::maelstrom
