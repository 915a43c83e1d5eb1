#include "core/run/event_text.h"

#include "core/base/bytes.h"
#include "core/base/names.h"
#include "core/base/row_text.h"

namespace netsplit {
namespace {

// The event's label is the action here, so the message's type is read from its first bytes.
Phrase tampered_message(const Session& session, const Event& event) {
  const std::vector<MessageInfo>& types = session.protocol().messages;
  ByteReader reader(event.payload);
  const std::uint64_t type = types.size() > 1 ? reader.integer() : 0;
  if (!reader.ok() || type >= types.size()) return phrase("a message");
  return with_fields(types[static_cast<std::size_t>(type)].name, session.describe_payload(event));
}

Phrase tampering(Action action, std::vector<Phrase> message_from_to) {
  switch (action) {
    case Action::duplicate:
      return phrase("{} from {} to {} is duplicated", std::move(message_from_to));
    case Action::delay:
      return phrase("{} from {} to {} is delayed", std::move(message_from_to));
    case Action::deliver:
      return phrase("{} from {} to {} is delivered early", std::move(message_from_to));
    default:
      return phrase("{} from {} to {} was altered in flight", std::move(message_from_to));
  }
}

Phrase network_change(const Session& session, const Event& event) {
  std::vector<Phrase> groups;
  std::int64_t named = 0;
  const Row payload = session.describe_payload(event);
  for (const Row& group : payload.children) {
    std::vector<std::string> names;
    names.reserve(group.children.size());
    for (const Row& node : group.children) names.push_back(node.text);
    groups.emplace_back(listed(names));
    named += std::ssize(names);
  }
  if (groups.empty() && event.node != nobody)
    groups = {session.node_name(event.node), session.node_name(event.peer)};
  return link_change_phrase(static_cast<Action>(event.label), groups, event.one_way,
                            named >= session.node_count());
}

Phrase disk_fault(Action action, const Phrase& node) {
  if (action == Action::wipe) return phrase("{} loses its disk", {node});
  if (action == Action::crash) return phrase("{} loses the writes that it had not synced", {node});
  if (action == Action::flush_writes) return phrase("{} stops buffering its disk writes", {node});
  return phrase("{} starts to buffer its disk writes", {node});
}

Phrase clock_change(const Session& session, const Event& event, const Phrase& node) {
  const Row payload = session.describe_payload(event);
  const std::int64_t amount = payload.children.empty() ? 0 : payload.children[0].number;
  switch (static_cast<Action>(event.label)) {
    case Action::clock_step:
      return phrase("{}'s wall clock jumps by {}", {node, format_time_for_people(amount)});
    case Action::clock_drift:
      if (amount == 0) return phrase("{}'s clocks stop drifting", {node});
      return amount < 0 ? phrase("{}'s clocks now run {} ppm slow", {node, -amount})
                        : phrase("{}'s clocks now run {} ppm fast", {node, amount});
    default:
      if (payload.children.empty()) return phrase("{} corrects its wall clock with NTP", {node});
      return amount != 0 ? phrase("{} turns NTP on", {node}) : phrase("{} turns NTP off", {node});
  }
}

// The invocation or the completion of a client's operation.
Phrase operation_event(const Session& session, const Event& event, const Phrase& node) {
  Phrase operation = phrase("an operation");
  Phrase answer;
  if (const std::optional<OperationRecord> record = session.operation_of(event)) {
    operation = supplied(session.describe_operation(*record));
    answer = supplied(session.describe_answer(*record));
  }
  if (event.kind == EventKind::invoke) return phrase("{} invokes {}", {node, operation});
  switch (static_cast<Outcome>(event.label)) {
    case Outcome::ok:
      return answer.empty() ? phrase("{}: {} succeeds", {node, operation})
                            : phrase("{}: {} returns {}", {node, operation, answer});
    case Outcome::failed:
      return phrase("{}: {} fails", {node, operation});
    default:
      return phrase("{}: {} ends with an unknown outcome", {node, operation});
  }
}

// The timers behind a script's await have sentences of their own. Empty for any other timer.
Phrase end_of_await(const Session& session, const Event& event, const Phrase& node) {
  const std::vector<TimerInfo>& timers = session.protocol().timers;
  if (event.label >= timers.size() || !timers[event.label].is_built_in) return {};
  const TimerInfo& timer = timers[event.label];
  if (timer.name == "sleep") return phrase("{} has finished waiting", {node});
  if (timer.name != "timeout") return {};
  const Row fields = session.describe_payload(event);
  const auto field = [&](std::string_view name) {
    for (const Row& child : fields.children) {
      if (child.name == name) return printed_value(child);
    }
    return Phrase();
  };
  return phrase("{}: the call {} to {} times out", {node, field("request"), field("to")});
}

}  // namespace

Phrase loss_reason(LossReason reason, const Phrase& receiver) {
  switch (reason) {
    case LossReason::cut:
      return phrase("the link is cut");
    case LossReason::receiver_down:
      return phrase("{} is down", {receiver});
    case LossReason::receiver_absent:
      return phrase("{} is not in the cluster", {receiver});
    case LossReason::dropped:
      return phrase("an injected fault drops it");
    case LossReason::sender_down:
      return phrase("the sender crashed before transmitting it");
    case LossReason::network:
    case LossReason::none:
      break;
  }
  return phrase("the network drops it");
}

Phrase link_change_phrase(Action action, const std::vector<Phrase>& groups, bool one_way,
                          bool names_all) {
  if (action == Action::cut_random) return phrase("links are cut at random");
  if (groups.empty()) {
    return action == Action::heal ? phrase("every link is healed")
                                  : phrase("the network settings change");
  }
  if (action == Action::partition && !one_way) {
    const Phrase sides = joined(groups, " | ");
    return names_all ? phrase("the network is partitioned: {}", {sides})
                     : phrase("the network is partitioned: {} | all other nodes", {sides});
  }
  const bool has_second = groups.size() > 1 && action != Action::partition;
  const std::vector<Phrase> ends{groups[0], has_second ? groups[1] : phrase("all other nodes")};
  const Phrase link =
      one_way ? phrase("from {} to {} (one direction)", ends) : phrase("between {} and {}", ends);
  if (action == Action::heal) return phrase("the connection {} is healed", {link});
  if (action == Action::link) return phrase("the network settings {} change", {link});
  return phrase("the connection {} is cut", {link});
}

Phrase event_phrase(const Session& session, const Event& event) {
  const ProtocolInfo& protocol = session.protocol();
  const Phrase node = event.node == nobody ? std::string() : session.node_name(event.node);
  const Phrase peer = event.peer == nobody ? std::string() : session.node_name(event.peer);
  const auto named = [&](const auto& infos) {
    return event.label < infos.size() ? infos[event.label].name : std::string("?");
  };
  const auto message = [&] {
    return with_fields(named(protocol.messages), session.describe_payload(event));
  };
  const auto quoted_name = [&](const auto& infos) {
    return quoted_with_fields(named(infos), session.describe_payload(event));
  };
  switch (event.kind) {
    case EventKind::start:
      return phrase("{} starts", {node});
    case EventKind::send:
      return phrase("{} sends {} to {}", {node, message(), peer});
    case EventKind::deliver:
      return phrase("{} receives {} from {}", {node, message(), peer});
    case EventKind::lost:
      return phrase("{} from {} to {} is lost: {}",
                    {message(), node, peer, loss_reason(event.loss, peer)});
    case EventKind::timer:
      if (Phrase ended = end_of_await(session, event, node); !ended.empty()) return ended;
      return phrase("{}: timer {} fires", {node, quoted_name(protocol.timers)});
    case EventKind::wait:
      if (event.peer == nobody)
        return phrase("{}: timer {} is postponed (node is paused or busy)",
                      {node, quoted_name(protocol.timers)});
      return phrase("{} from {} is queued at {}", {message(), peer, node});
    case EventKind::request:
      return phrase("{} gets the request {}", {node, quoted_name(protocol.requests)});
    case EventKind::invoke:
    case EventKind::complete:
      return operation_event(session, event, node);
    case EventKind::lease_begin:
      return phrase("{} starts a lease by setting the timer {}",
                    {node, quoted_name(protocol.timers)});
    case EventKind::lease_end:
      return phrase("{}: a lease ends", {node});
    case EventKind::pause:
      return phrase("{} is paused", {node});
    case EventKind::resume:
      return phrase("{} resumes", {node});
    case EventKind::crash:
      if (is_crash_by_failure(event))
        return phrase("{} crashes because of an unhandled failure", {node});
      return phrase("{} crashes", {node});
    case EventKind::restart:
      return phrase("{} restarts", {node});
    case EventKind::join:
      return phrase("{} joins", {node});
    case EventKind::leave:
      return phrase("{} leaves", {node});
    case EventKind::clock:
      return clock_change(session, event, node);
    case EventKind::disk:
      return disk_fault(static_cast<Action>(event.label), node);
    case EventKind::network:
      return network_change(session, event);
    case EventKind::tampered:
      return tampering(static_cast<Action>(event.label),
                       {tampered_message(session, event), node, peer});
    case EventKind::no_effect:
      return node + (node.empty() ? "" : ": ") +
             phrase("the action {} has no effect",
                    {quoted_with_fields(enumerator_name_of(static_cast<Action>(event.label)), {})});
  }
  return {};
}

std::string sentence_of(const Session& session, const Event& event) {
  return event_phrase(session, event).english();
}

std::string label_of(const Session& session, const MessageView& message) {
  const std::string& name = session.protocol().messages[message.kind].name;
  return with_fields(name, session.message_content(message.id)).english();
}

}  // namespace netsplit
