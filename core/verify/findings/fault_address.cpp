#include "core/verify/findings/fault_address.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "core/run/fault_end.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/faults/fault_rules.h"
#include "core/scenario/registry.h"
#include "core/search/check/call_numbers.h"
#include "core/sim/activity/activity.h"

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
  const LoggedMessage& in_flight(MessageId id) const { return messages_[in_flight_.at(id)]; }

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
      address.text = std::string(response_prefix) + request.text;
      address.type = std::string(response_prefix) + request.type;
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

// Such an entry orders the events of one run. In another run, it could fire a timer too early.
bool prescribes_event(const Input& entry) {
  return entry.action == Action::fire || entry.action == Action::deliver;
}

bool entry_names_node(const Input& entry, NodeId node) {
  return std::any_of(entry.groups.begin(), entry.groups.end(),
                     [&](const auto& group) { return std::ranges::contains(group, node); });
}

std::optional<Input> end_of_outage(const Input& fault) {
  if (check::cuts_links(fault.action)) return check::heal_entry(fault, 0);
  return end_of_fault(fault, 0);  // only the end of a cut depends on the number of nodes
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

// Such an entry names a type of message, and waits for the next one if none is in flight.
bool waits_for_message(const Input& entry) {
  return is_message_fault(entry) && entry.message.id == 0;
}

// A dropped message is never in flight, so this replaces the fault with a recognizable delay.
std::optional<LoggedMessage> message_awaited_by(Setup run, std::size_t index) {
  run.script[index].action = Action::delay;
  run.script[index].duration_us = check::search_end_max_us;
  run.script[index].arguments.clear();
  run.script[index].name.clear();
  for (MessageLog log(run); log.step();) {
    for (const MessageView& message : log.run().messages()) {
      if (message.due_us >= check::search_end_max_us) return log.in_flight(message.id);
    }
  }
  return std::nullopt;
}

// "Put(key=1, row={id=2})" has the fields "key=1" and "id=2".
std::set<std::string_view> fields_in(std::string_view text) {
  std::set<std::string_view> fields;
  while (!text.empty()) {
    const std::string_view field = text.substr(0, text.find_first_of(" ,(){}"));
    if (field.contains('=') && !field.ends_with('=')) fields.insert(field);
    text.remove_prefix(std::min(field.size() + 1, text.size()));
  }
  return fields;
}

struct Counterpart {
  LoggedMessage message;
  bool is_guess = false;
};

bool is_same_message(const MessageAddress& a, const MessageAddress& b) {
  return std::tie(a.from, a.to, a.text, a.text_number) ==
         std::tie(b.from, b.to, b.text, b.text_number);
}

// The message with the wanted text. Otherwise the one of its type that has kept most of the fields,
// as a call does that has gained an idempotency key or a transaction.
std::optional<Counterpart> counterpart_in(const MessageLog& log, const MessageAddress& wanted) {
  const std::set<std::string_view> fields = fields_in(wanted.text);
  std::vector<const LoggedMessage*> most_similar;
  std::size_t most_kept = fields.size() == 1 ? 0 : (fields.size() + 1) / 2;
  std::optional<Counterpart> guess;
  for (const LoggedMessage& message : log.messages()) {
    const MessageAddress& one = message.address;
    if (is_same_message(one, wanted)) return Counterpart{message};
    if (one.from != wanted.from || one.to != wanted.to || one.type != wanted.type) continue;
    if (one.type_number == wanted.type_number) guess = {message, true};
    std::size_t kept = 0;
    for (const std::string_view field : fields_in(one.text)) kept += fields.count(field);
    if (kept > most_kept) most_similar.clear();
    if (kept >= most_kept) most_similar.push_back(&message);
    most_kept = std::max(most_kept, kept);
  }
  if (wanted.text_number > std::ssize(most_similar)) return guess;
  return Counterpart{*most_similar[static_cast<std::size_t>(wanted.text_number - 1)]};
}

struct MovedFault {
  std::size_t address = 0;  // index into the addresses
  Input entry;
  bool is_guess = false;
};

std::optional<Input> moved_to(Input entry, const FaultAddress& address,
                              const LoggedMessage& message) {
  const StepTime time = address.follows_arrival ? message.arrived : message.sent;
  if (time.step == 0) return std::nullopt;
  entry.at_us = time.at_us + address.offset_us;
  bool needs_step = entry.after_step >= 0 && !waits_for_message(entry);
  if (is_message_fault(entry)) {
    entry.message = {message.id, nobody, nobody, {}};
    if (message.arrived.step != 0 && message.arrived.at_us <= entry.at_us) {
      entry.at_us = time.at_us;
      needs_step = true;
    }
  }
  entry.after_step = needs_step ? static_cast<std::int64_t>(time.step) : -1;
  return entry;
}

// A fault renumbers all later messages, so the earliest fault must be placed first. An edit that
// reorders two calls changes which one that is. Returns nothing if no fault has a counterpart.
std::optional<MovedFault> earliest_fault(const Setup& run, const std::vector<Input>& schedule,
                                         const std::vector<FaultAddress>& addresses,
                                         std::uint64_t search_steps) {
  MessageLog log(run);
  std::optional<std::size_t> first;  // the message of the first address
  std::size_t seen = 0;
  while (!(first && log.messages()[*first].arrived.step != 0) && log.run().steps() < search_steps &&
         log.step()) {
    for (; seen < log.messages().size(); ++seen) {
      if (is_same_message(log.messages()[seen].address, addresses.front().message)) first = seen;
    }
  }
  std::optional<MovedFault> earliest;
  for (std::size_t i = 0; i < addresses.size(); ++i) {
    const std::optional<Counterpart> found = counterpart_in(log, addresses[i].message);
    if (!found || (earliest && found->is_guess)) continue;
    std::optional<Input> entry =
        moved_to(schedule[addresses[i].entry], addresses[i], found->message);
    if (entry && (!earliest || entry->at_us < earliest->entry.at_us))
      earliest = {i, std::move(*entry), found->is_guess};
  }
  return earliest;
}

}  // namespace

bool is_message_fault(const Input& entry) {
  return entry.action == Action::drop || entry.action == Action::duplicate ||
         entry.action == Action::delay || entry.action == Action::alter;
}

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

std::optional<Time> fault_length_us(const std::vector<Input>& schedule, std::size_t index) {
  if (schedule[index].action == Action::delay) return schedule[index].duration_us;
  const std::size_t end = index_of_outage_end(schedule, index);
  if (end == schedule.size()) return std::nullopt;
  return schedule[end].at_us - schedule[index].at_us;
}

void set_fault_length(std::vector<Input>& schedule, std::size_t index, Time length_us) {
  if (schedule[index].action == Action::delay) {
    schedule[index].duration_us = length_us;
  } else {
    schedule[index_of_outage_end(schedule, index)].at_us = schedule[index].at_us + length_us;
  }
}

Time end_of_faults_us(const Setup& run) {
  Time end_us = 0;
  for (const Input& entry : run.script)
    end_us =
        std::max(end_us, entry.at_us + (entry.action == Action::delay ? entry.duration_us : 0));
  return end_us;
}

bool is_injected_entry(Input entry, const Setup& own) {
  return entry.action != Action::request &&
         std::none_of(own.script.begin(), own.script.end(), [&](const Input& one) {
           entry.after_step = one.after_step;
           entry.choices = one.choices;
           return entry == one;
         });
}

bool prescribes_steps(const Setup& run, const Setup& own) {
  return std::any_of(run.script.begin(), run.script.end(), [&](const Input& entry) {
    return (prescribes_event(entry) || !entry.choices.empty()) &&
           !std::ranges::contains(own.script, entry);
  });
}

Setup without_prescribed_steps(Setup run, const Setup& own) {
  std::erase_if(run.script, [&](const Input& entry) {
    return prescribes_event(entry) && is_injected_entry(entry, own);
  });
  for (Input& entry : run.script) {
    if (std::ranges::contains(own.script, entry)) continue;
    entry.after_step = -1;
    entry.choices.clear();
    if (entry.action == Action::request) entry.ppm = 0;  // it is no longer immediate
  }
  return run;
}

bool has_worse_links(Setup run, const Setup& own) {
  std::erase_if(run.script, [](const Input& entry) { return entry.action != Action::link; });
  return run.nodes == own.nodes && run.links.size() == own.links.size() &&
         check::FaultRules(check::default_fault_model(), own).injected_in(run) != 0;
}

std::vector<FaultAddress> addresses_of_faults(const Setup& run, const Setup& own) {
  std::multimap<std::uint64_t, FaultAddress> by_step;
  MessageLog log(run);
  for (std::size_t i = 0; i < run.script.size(); ++i) {
    while (log.run().script_applied() <= static_cast<std::int64_t>(i) && log.step()) {
    }
    if (log.run().script_applied() <= static_cast<std::int64_t>(i)) break;
    const Input& entry = run.script[i];
    if (!is_injected_entry(entry, own) || ends_a_fault(entry.action) || prescribes_event(entry) ||
        entry.action == Action::link)
      continue;
    if (!waits_for_message(entry)) {
      if (auto address = address_of_entry(log, i))
        by_step.emplace(log.run().steps(), std::move(*address));
    } else if (const std::optional<LoggedMessage> message = message_awaited_by(run, i)) {
      by_step.emplace(std::max(log.run().steps(), message->sent.step),
                      FaultAddress{i, message->address, false,
                                   std::max<Time>(entry.at_us - message->sent.at_us, 0)});
    }
  }
  std::vector<FaultAddress> addresses;
  for (auto& [step, address] : by_step) addresses.push_back(std::move(address));
  return addresses;
}

PlacedFaults place_faults(const Setup& saved, const Setup& own,
                          const std::vector<FaultAddress>& addresses, Time more_us,
                          std::uint64_t search_steps) {
  const std::vector<Input>& schedule = saved.script;
  PlacedFaults placed{saved, {}, {}};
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
    Input entry = schedule[i];
    entry.after_step = -1;  // the steps are no longer the same
    add(std::move(entry));
    moves[index_of_outage_end(schedule, i)] = false;  // several outages may share their end
  }
  std::vector<FaultAddress> left = addresses;
  while (!left.empty()) {
    const std::optional<MovedFault> moved = earliest_fault(run, schedule, left, search_steps);
    if (!moved) break;
    const std::size_t begin = left[moved->address].entry;
    if (moved->is_guess) placed.guessed.push_back(left[moved->address].message);
    left.erase(left.begin() + static_cast<std::ptrdiff_t>(moved->address));
    add(moved->entry);
    if (const std::size_t end = index_of_outage_end(schedule, begin); end < schedule.size()) {
      Input ending = schedule[end];
      ending.after_step = -1;
      ending.at_us += moved->entry.at_us - schedule[begin].at_us;
      add(std::move(ending));
    }
  }
  for (const FaultAddress& address : left) placed.missing.push_back(address.message);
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
