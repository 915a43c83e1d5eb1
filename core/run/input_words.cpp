#include "core/run/input_words.h"

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <vector>

#include "core/base/names.h"

namespace netsplit {
namespace {

Phrase names_in_group(const Input& input, std::size_t group, const Session& session) {
  constexpr std::size_t named_max = 6;
  if (group >= input.groups.size()) return {};
  std::vector<Phrase> names;
  for (const NodeId node : input.groups[group]) {
    names.emplace_back(names.size() < named_max ? session.node_name(node) : "\u2026");
    if (names.size() > named_max) break;
  }
  return joined(names, ", ");
}

Phrase struck_message(const Input& input, const Session& session,
                      const MessageNamer& name_message) {
  if (input.message.id == 0)
    return input.message.label.empty() ? phrase("the message") : supplied(input.message.label);
  if (!name_message) return phrase("message {}", {input.message.id});
  for (const MessageView& message : session.messages()) {
    if (message.id != input.message.id) continue;
    return phrase("{} from {} to {}",
                  {name_message(session, message), session.node_name(message.from),
                   session.node_name(message.to)});
  }
  return phrase("message {}", {input.message.id});
}

Phrase describe_link_input(const Input& input, const Session& session) {
  const Phrase first = names_in_group(input, 0, session);
  const Phrase second = names_in_group(input, 1, session);
  if (input.action == Action::cut) {
    return input.one_way ? phrase("Cut the link from {} to {}", {first, second})
                         : phrase("Cut the link between {} and {}", {first, second});
  }
  if (input.groups.empty()) return phrase("Heal the network");
  if (second.empty() || is_reconnection(input)) return phrase("Reconnect {}", {first});
  return input.one_way ? phrase("Heal the link from {} to {}", {first, second})
                       : phrase("Heal the link between {} and {}", {first, second});
}

Phrase describe_message_input(const Input& input, const Phrase& message) {
  switch (input.action) {
    case Action::drop:
      return phrase("Drop {}", {message});
    case Action::duplicate:
      return phrase("Duplicate {}", {message});
    case Action::deliver:
      return phrase("Deliver {}", {message});
    case Action::delay:
      return phrase("Delay {} by {}", {message, format_duration(input.duration_us)});
    default:
      return phrase("Set {} to {} in {}",
                    {supplied(input.name), input.arguments.at(0).second, message});
  }
}

Phrase name_of_action(const Input& input) {
  const Phrase action = supplied(words(enumerator_name_of(input.action)));
  return input.name.empty() ? action : action + " " + supplied(words(input.name));
}

}  // namespace

bool is_reconnection(const Input& input) {
  return input.action == Action::heal && input.groups.size() == 2 && input.groups[0].size() == 1 &&
         input.groups[1].size() > 1;
}

Phrase describe_input(const Input& input, const Session& session,
                      const MessageNamer& name_message) {
  if (is_message_move(input.action))
    return describe_message_input(input, struck_message(input, session, name_message));
  const Phrase nodes = names_in_group(input, 0, session);
  const std::string amount = format_duration(std::abs(input.duration_us));
  switch (input.action) {
    case Action::cut:
    case Action::heal:
      return describe_link_input(input, session);
    case Action::partition:
      return phrase("Isolate {} from the rest", {nodes});
    case Action::isolate:
      return phrase("Isolate {}", {nodes});
    case Action::pause:
      return phrase("Pause {}", {nodes});
    case Action::resume:
      return phrase("Resume {}", {nodes});
    case Action::crash:
      return phrase("Crash {}", {nodes});
    case Action::restart:
      return phrase("Restart {}", {nodes});
    case Action::clock_step:
      return input.duration_us > 0 ? phrase("Set the clock of {} forward by {}", {nodes, amount})
                                   : phrase("Set the clock of {} back by {}", {nodes, amount});
    case Action::clock_drift:
      return input.ppm >= 0 ? phrase("Make the clock of {} run {} ppm fast", {nodes, input.ppm})
                            : phrase("Make the clock of {} run {} ppm slow", {nodes, -input.ppm});
    case Action::request:
      return nodes + ": " + supplied(words(input.name));
    default:
      return nodes.empty() ? name_of_action(input) : name_of_action(input) + ": " + nodes;
  }
}

Phrase describe_input_briefly(const Input& input, const Session& session) {
  const std::string amount = format_duration(std::abs(input.duration_us));
  switch (input.action) {
    case Action::cut:
      return input.one_way ? describe_link_input(input, session) : phrase("Cut");
    case Action::heal:
      if (input.groups.empty() || input.one_way) return describe_link_input(input, session);
      return is_reconnection(input) ? phrase("Reconnect") : phrase("Heal");
    case Action::partition:
    case Action::isolate:
      return phrase("Isolate");
    case Action::pause:
      return phrase("Pause");
    case Action::resume:
      return phrase("Resume");
    case Action::crash:
      return phrase("Crash");
    case Action::restart:
      return phrase("Restart");
    case Action::drop:
      return phrase("Drop");
    case Action::duplicate:
      return phrase("Duplicate");
    case Action::delay:
      return input.duration_us == 0 ? phrase("Delay") : phrase("Delay by {}", {amount});
    case Action::alter:
      return phrase("Set {} to {}", {supplied(input.name), input.arguments.at(0).second});
    case Action::clock_step:
      return phrase("Clock {}", {(input.duration_us < 0 ? "\u2212" : "+") + amount});
    case Action::clock_drift:
      return phrase("Clock {} ppm",
                    {(input.ppm < 0 ? "\u2212" : "+") + std::to_string(std::abs(input.ppm))});
    case Action::clock_ntp:
      return input.ppm != 0 ? phrase("Start NTP") : phrase("Stop NTP");
    case Action::request:
      return supplied(words(input.name));
    default:
      return name_of_action(input);
  }
}

}  // namespace netsplit
