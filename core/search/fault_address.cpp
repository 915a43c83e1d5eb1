#include "core/search/fault_address.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <tuple>
#include <utility>

#include "core/activity/activity.h"
#include "core/check/call_numbers.h"
#include "core/faults/fault_entries.h"
#include "core/run/fault_end.h"
#include "core/scenario/registry.h"

namespace netsplit {
namespace {

struct StepTime {
  std::uint64_t step = 0;  // 0 if it has not happened
  Time at_us = 0;
};

struct LoggedMessage {
  MessageId id = 0;
  NodeId from;
  NodeId to;
  MessageAddress address;
  StepTime sent;
  StepTime arrived;  // or was lost
};

// Simulates a run, and lists its messages.
class MessageLog {
 public:
  explicit MessageLog(const Setup& setup) : run_(make_session(setup).value()) {}

  bool step() {
    if (!run_->step_unrecorded()) return false;
    const StepTime now{run_->steps(), run_->now_us()};
    std::map<MessageId, std::size_t> gone = std::exchange(in_flight_, {});
    for (const MessageView& message : run_->messages()) {
      if (auto known = gone.extract(message.id)) {
        in_flight_.insert(std::move(known));
        continue;
      }
      in_flight_[message.id] = messages_.size();
      messages_.push_back({message.id, message.from, message.to, address_of(message), now, {}});
    }
    for (const auto& [id, index] : gone) messages_[index].arrived = now;
    return true;
  }

  const Session& run() const { return *run_; }
  const std::vector<LoggedMessage>& messages() const { return messages_; }

 private:
  MessageAddress address_of(const MessageView& message) {
    MessageAddress address;
    address.from = run_->node_name(message.from);
    address.to = run_->node_name(message.to);
    address.text = label_of(*run_, message);
    address.type = run_->protocol().messages[message.kind].name;
    const check::CallMessage call = check::awaited_call_of(*run_, message.id);
    if (call.role == check::CallRole::request) {
      requests_[{message.from, message.to, call.number}] = address;
    } else if (call.role == check::CallRole::response) {
      const MessageAddress& request = requests_[{message.to, message.from, call.number}];
      address.text = "response to " + request.text;
      address.type = "response to " + request.type;
    }
    address.text_number = ++text_counts_[{message.from, message.to, address.text}];
    address.type_number = ++type_counts_[{message.from, message.to, address.type}];
    return address;
  }

  using Counts = std::map<std::tuple<NodeId, NodeId, std::string>, std::int64_t>;

  std::unique_ptr<Session> run_;
  std::vector<LoggedMessage> messages_;
  std::map<MessageId, std::size_t> in_flight_;  // indexes into messages_
  std::map<std::tuple<NodeId, NodeId, std::int64_t>, MessageAddress> requests_;
  Counts text_counts_;
  Counts type_counts_;
};

bool is_injected_entry(Input entry, const Setup& own) {
  return entry.action != Action::request &&
         std::none_of(own.script.begin(), own.script.end(), [&](const Input& one) {
           entry.after_step = one.after_step;
           entry.choices = one.choices;
           return entry == one;
         });
}

// Such an entry orders the events of one run. In another run, it could fire a timer too early.
bool prescribes_event(const Input& entry) {
  return entry.action == Action::fire || entry.action == Action::deliver;
}

bool is_outage_end(const Input& entry) {
  return entry.action == Action::restart || entry.action == Action::resume ||
         entry.action == Action::heal;
}

bool entry_names_node(const Input& entry, NodeId node) {
  return std::any_of(entry.groups.begin(), entry.groups.end(), [&](const auto& group) {
    return std::find(group.begin(), group.end(), node) != group.end();
  });
}

std::optional<Input> end_of_outage(const Input& fault) {
  if (check::cuts_links(fault.action)) return check::heal_entry(fault, 0);
  return end_of_fault(fault, 0);  // only the end of a cut depends on the number of nodes
}

// The index of the entry that ends the outage at index `begin`, or the size of the schedule.
std::size_t index_of_outage_end(const std::vector<Input>& schedule, std::size_t begin) {
  const std::optional<Input> end = end_of_outage(schedule[begin]);
  for (std::size_t i = begin + 1; end && i < schedule.size(); ++i) {
    const Input& entry = schedule[i];
    if (entry.action != end->action) continue;
    if (entry.groups.empty() || end->groups.empty() || entry_names_node(entry, end->groups[0][0]))
      return i;
  }
  return schedule.size();
}

// The message that the entry hits, or else the last message that its nodes sent or received.
// Requires: the last step of the log has applied the entry.
std::optional<FaultAddress> address_of_entry(const MessageLog& log, std::size_t index) {
  const Input& entry = log.run().setup().script[index];
  std::optional<FaultAddress> address;
  std::uint64_t latest_step = 1;
  const auto consider = [&](const LoggedMessage& message, bool is_arrival) {
    const StepTime time = is_arrival ? message.arrived : message.sent;
    if (time.step < latest_step || time.step == log.run().steps()) return;
    latest_step = time.step;
    address = FaultAddress{index, message.address, is_arrival, entry.at_us - time.at_us};
  };
  for (const LoggedMessage& message : log.messages()) {
    if (message.id == entry.message.id || entry_names_node(entry, message.from))
      consider(message, false);
    if (entry_names_node(entry, message.to)) consider(message, true);
  }
  return address;
}

std::optional<LoggedMessage> find_addressed(const Setup& run, const MessageAddress& wanted) {
  MessageLog log(run);
  std::optional<std::size_t> by_text;
  std::optional<std::size_t> by_type;
  std::size_t seen = 0;
  while (!(by_text && log.messages()[*by_text].arrived.step != 0) && log.step()) {
    for (; seen < log.messages().size(); ++seen) {
      const MessageAddress& one = log.messages()[seen].address;
      if (one.from != wanted.from || one.to != wanted.to) continue;
      if (one.text == wanted.text && one.text_number == wanted.text_number) by_text = seen;
      if (one.type == wanted.type && one.type_number == wanted.type_number) by_type = seen;
    }
  }
  if (by_text) return log.messages()[*by_text];
  if (by_type) return log.messages()[*by_type];
  return std::nullopt;
}

std::optional<Input> moved_to_address(Input entry, const FaultAddress& address, const Setup& run) {
  const std::optional<LoggedMessage> message = find_addressed(run, address.message);
  if (!message) return std::nullopt;
  const StepTime time = address.follows_arrival ? message->arrived : message->sent;
  if (time.step == 0) return std::nullopt;
  entry.at_us = time.at_us + address.offset_us;
  if (entry.after_step >= 0) entry.after_step = static_cast<std::int64_t>(time.step);
  if (entry.message.id != 0) entry.message.id = message->id;
  return entry;
}

}  // namespace

std::vector<FaultAddress> addresses_of_faults(const Setup& run, const Setup& own) {
  std::vector<FaultAddress> addresses;
  MessageLog log(run);
  for (std::size_t i = 0; i < run.script.size(); ++i) {
    while (log.run().script_applied() <= static_cast<std::int64_t>(i)) {
      if (!log.step()) return addresses;
    }
    const Input& entry = run.script[i];
    if (!is_injected_entry(entry, own) || is_outage_end(entry) || prescribes_event(entry) ||
        entry.action == Action::link)
      continue;
    if (auto address = address_of_entry(log, i)) addresses.push_back(std::move(*address));
  }
  return addresses;
}

PlacedFaults place_faults(const Setup& saved, const Setup& own,
                          const std::vector<FaultAddress>& addresses, Time more_us) {
  const std::vector<Input>& schedule = saved.script;
  PlacedFaults placed{saved, {}};
  Setup& run = placed.run;
  run.script.clear();
  run.workload.clear();
  const auto continue_beyond = [&](Time at_us) {
    run.until_us = std::max(run.until_us, std::min(at_us + more_us, check::search_end_max_us));
  };
  const auto add = [&](Input entry) {
    continue_beyond(entry.at_us + (entry.action == Action::delay ? entry.duration_us : 0));
    check::insert_by_time(run.script, std::move(entry));
  };
  continue_beyond(saved.until_us);
  std::vector<bool> moves(schedule.size() + 1);
  for (const FaultAddress& address : addresses)
    moves[address.entry] = moves[index_of_outage_end(schedule, address.entry)] = true;
  for (std::size_t i = 0; i < schedule.size(); ++i) {
    if (moves[i] || (prescribes_event(schedule[i]) && is_injected_entry(schedule[i], own)))
      continue;
    add(schedule[i]);
    moves[index_of_outage_end(schedule, i)] = false;  // several outages may share their end
  }
  for (const FaultAddress& address : addresses) {
    const std::optional<Input> moved = moved_to_address(schedule[address.entry], address, run);
    if (!moved) {
      placed.missing.push_back(address.message);
      continue;
    }
    add(*moved);
    if (const std::size_t end = index_of_outage_end(schedule, address.entry);
        end < schedule.size()) {
      Input ending = schedule[end];
      ending.at_us += moved->at_us - schedule[address.entry].at_us;
      add(std::move(ending));
    }
  }
  return placed;
}

Setup with_ended_outages(Setup run, const Setup& own, bool crashes_are_permanent) {
  for (std::size_t i = 0; i < run.script.size(); ++i) {
    const Input& fault = run.script[i];
    std::optional<Input> end = end_of_outage(fault);
    if (!end || !is_injected_entry(fault, own) ||
        (crashes_are_permanent && takes_node_down(fault.action)) ||
        index_of_outage_end(run.script, i) < run.script.size())
      continue;
    end->at_us = std::max(run.until_us, run.script.back().at_us);
    run.script.push_back(std::move(*end));
  }
  return run;
}

}  // namespace netsplit
