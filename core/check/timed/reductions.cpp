#include "core/check/timed/reductions.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "core/faults/fault_entries.h"
#include "core/run/design_info.h"
#include "core/run/script_tokens.h"

namespace netsplit::check {
namespace {

// Whether no message can arrive at the instant at which it is sent, or wait for another message.
bool has_independent_ties(const Setup& setup) {
  const auto is_plain = [](const LinkSpec& link) { return link.latency.base_us > 0 && !link.fifo; };
  return is_plain(setup.network.link) &&
         std::all_of(setup.links.begin(), setup.links.end(),
                     [&](const LinkException& one) { return is_plain(one.link); }) &&
         std::all_of(setup.script.begin(), setup.script.end(), [&](const Input& input) {
           return !targets_message(input.action) &&
                  (input.action != Action::link || is_plain(input.link));
         });
}

// Whether a fault at one node can rule out a fault at another node only for a while.
bool limits_overlaps(const CheckOptions& options) {
  return options.down_at_once < faults_max || options.timed->paused_at_once < faults_max;
}

bool mentions(const SourceTokens& tokens, SourceTokens::Texts names) {
  return std::any_of(names.begin(), names.end(),
                     [&](std::string_view name) { return tokens.find(name) != nullptr; });
}

// The id is the member `tx` of a transaction, of its statements and of its timer. A parameter or a
// variable of that name is the transaction itself.
bool may_read_transaction_id(const SourceTokens& tokens) {
  for (TokenIndex i = 0; i < tokens.size(); ++i) {
    if (tokens[i].text != "tx") continue;
    const bool is_field = tokens.is(tokens.parent(i), {"{"}) && tokens.is(i - 1, {"{", ","}) &&
                          !tokens.is(i + 1, {"."});
    if (is_field || tokens.is_text(i) || tokens.is(i - 1, {"."})) return true;
  }
  return mentions(tokens, {"Begin", "_transactions", "_open"});
}

// Whether the token opens the parameters of a method whose name is that of a message.
bool opens_message_handler(const SourceTokens& tokens, TokenIndex i) {
  const bool is_helper = tokens.is_word(i - 1) && tokens[i - 1].text.front() >= 'a';
  return tokens.is(i, {"("}) && tokens.is(tokens.partner(i) + 1, {"{"}) && !is_helper;
}

// Whether the function mentions this parameter again.
bool is_used(const SourceTokens& tokens, TokenIndex parameter) {
  const TokenIndex body = tokens.partner(tokens.parent(parameter)) + 1;
  for (TokenIndex use = parameter + 1; use < tokens.partner(body); ++use) {
    if (tokens.is(use, {tokens[parameter].text})) return true;
  }
  return false;
}

// Whether the handler can see more of its message than the fields that its parameters name.
bool takes_whole_message(const SourceTokens& tokens, TokenIndex open) {
  int commas = 0;
  for (TokenIndex i = open + 1; i < tokens.partner(open); ++i) {
    if (tokens.is(i, {"."}) && tokens.is(i + 1, {"."})) return true;
    if (tokens.parent(i) != open || !tokens.is(i, {","}) || ++commas != 2) continue;
    if (tokens.is_word(i + 1) && is_used(tokens, i + 1)) return true;
  }
  return false;
}

// The messages of a call with callbacks have its number in the field `call`.
bool may_read_call_number(const SourceTokens& tokens) {
  if (!mentions(tokens, {"onTimeout"})) return false;
  for (TokenIndex i = 0; i < tokens.size(); ++i) {
    if (tokens[i].text == "call" && !tokens.is(i + 1, {"("})) return true;
    if (opens_message_handler(tokens, i) && takes_whole_message(tokens, i)) return true;
  }
  return mentions(tokens, {"arguments", "prototype"});
}

// The scenario has a key of the same name, which is told apart by its literal value.
bool may_wait_for_condition(const SourceTokens& tokens) {
  for (TokenIndex i = 0; i < tokens.size(); ++i) {
    if (tokens[i].text == "until" && !(tokens.is(i + 1, {":"}) && tokens.is_text(i + 2)))
      return true;
  }
  return false;
}

// Whether the token is the second parameter of a method whose name is that of a message.
bool is_sender_parameter(const SourceTokens& tokens, TokenIndex i) {
  const TokenIndex open = tokens.parent(i);
  return open == i - 3 && tokens.is(open, {"("}) && tokens.is(i - 1, {","}) &&
         tokens.is(tokens.partner(open) + 1, {"{"});
}

// Whether the script can get hold of a node. Otherwise only the built-in parts do, and all but
// Topic treat the instances of a service alike.
bool may_tell_nodes_apart(const SourceTokens& tokens) {
  for (TokenIndex i = 0; i < tokens.size(); ++i) {
    if (tokens[i].text == "all" && !tokens.is(i - 2, {"Promise"})) return true;
    if (!opens_message_handler(tokens, i) || tokens.partner(i) <= i + 2) continue;
    if (!tokens.is_word(i + 1) || !tokens.is_word(i + 3) || !is_sender_parameter(tokens, i + 3) ||
        is_used(tokens, i + 3))
      return true;
  }
  return mentions(tokens, {"self", "first", "others", "node", "handlersOf", "uniqueId", "holder",
                           "arguments", "onTimeout", "Topic"});
}

// Whether the script may write a part of its own, or change a built-in one.
bool may_define_parts(const SourceTokens& tokens) {
  for (TokenIndex i = 0; i < tokens.size(); ++i) {
    if (tokens.is_keyword(i, "extends") && !tokens.is(i + 1, {"Failure", "Error"})) return true;
  }
  return mentions(tokens,
                  {"connect", "prototype", "getPrototypeOf", "setPrototypeOf", "__proto__"});
}

std::uint32_t refuted_by_source(const Setup& setup) {
  // Nothing is known about what compiled properties read, and compiled protocols make no calls.
  if (setup.code.text == nullptr) return ~(Reduction::zone_inclusion | Reduction::time_shifts);
  const SourceTokens tokens(*setup.code.text);
  std::uint32_t refuted = 0;
  if (tokens.may_read_hidden_fields() || may_read_call_number(tokens))
    refuted |= Reduction::renamed_calls;
  if (may_read_transaction_id(tokens)) refuted |= Reduction::renamed_transactions;
  if (may_tell_nodes_apart(tokens)) refuted |= Reduction::symmetry;
  if (may_define_parts(tokens))
    refuted |= Reduction::renamed_transactions | Reduction::abandoned_reads | Reduction::symmetry;
  // A condition can see a field that another handler changes and restores within one step.
  if (may_wait_for_condition(tokens)) refuted |= Reduction::separate_tasks;
  return refuted;
}

std::uint32_t refuted_by_scenario(const CheckedProtocol& protocol, const Setup& setup,
                                  const Timetable& timetable, const CheckOptions& options) {
  const TimedBounds& bounds = *options.timed;
  std::uint32_t refuted = 0;
  // Merging closes the loops of a busy run, so no such run would be followed to its end.
  const bool judges_ends =
      !bounds.is_endless && bounds.proves_liveness && has_liveness(protocol, options);
  if (judges_ends || timetable.has_clock_entries()) refuted |= Reduction::time_shifts;
  if (!has_independent_ties(setup) || limits_overlaps(options) || bounds.ignores_time)
    refuted |= Reduction::ordered_ties | Reduction::postponed_crashes;
  const auto is_request = [](const Input& input) { return input.action == Action::request; };
  if (has_fifo_links(setup) || !std::all_of(setup.script.begin(), setup.script.end(), is_request))
    refuted |= Reduction::needless_timeouts | Reduction::abandoned_reads | Reduction::symmetry;
  if (!setup.links.empty() || bounds.drift_ppm != 0 || bounds.clock_steps != 0)
    refuted |= Reduction::symmetry;
  return refuted;
}

// The search would soon find out what the parts do, and start again each time.
void add_parts(ReductionPlan& plan, const DesignInfo& design, const Topology& topology) {
  for (const DesignInfo::Part& part : design.parts) {
    for (NodeId id{0}; id.value < topology.node_count(); ++id.value) {
      if (topology.role(id) != part.role) continue;
      plan.parts |= bit_of(id);
      if (!part.is_client) plan.reductions.nodes.addressed |= bit_of(id);
    }
  }
}

void find_instances(ReductionPlan& plan, const Setup& setup, const Timetable& timetable,
                    const CheckOptions& options) {
  for (const NodeGroup& group : setup.nodes) {
    const NodeId first{static_cast<std::int32_t>(plan.first_instance.size())};
    bool are_alike = plan.has(Reduction::symmetry) && group.count > 1;
    for (NodeId id = first; id.value < first.value + group.count; ++id.value) {
      are_alike = are_alike && has_bit(plan.stateless, id) && !timetable.addresses(id, 0);
      for (const auto* nodes :
           {&options.never_crash, &options.never_restart, &options.timed->never_pause})
        are_alike = are_alike && nodes->contains(id) == nodes->contains(first);
    }
    for (NodeId id = first; id.value < first.value + group.count; ++id.value) {
      plan.first_instance.push_back(are_alike ? first : id);
      if (are_alike) plan.instances |= bit_of(id);
    }
  }
}

void select_nodes(ReductionPlan& plan, const TimedReductions::Nodes& nodes) {
  const auto all_but = [&](std::uint64_t excluded, Reduction kind) -> std::uint64_t {
    if (!plan.has(kind)) return 0;
    return (plan.reductions.forced & kind) != 0 ? UINT64_MAX : ~excluded;
  };
  plan.stateless = ~plan.parts & all_but(nodes.stateful, Reduction::separate_tasks);
  plan.uncoupled = all_but(nodes.coupled, Reduction::ordered_ties);
  plan.unread = all_but(nodes.read, Reduction::postponed_crashes);
  plan.clients =
      plan.reliable & ~nodes.addressed & all_but(nodes.read, Reduction::finished_clients);
  plan.callers = ~plan.stateless & ~nodes.addressed & all_but(nodes.read, Reduction::atomic_calls);
}

}  // namespace

bool has_liveness(const CheckedProtocol& protocol, const CheckOptions& options) {
  return std::any_of(
      protocol.properties.begin(), protocol.properties.end(), [&](const PropertyEntry& property) {
        return property.kind == PropertyKind::finally && !is_skipped(options, property.name);
      });
}

TimedReductions without(TimedReductions reductions, std::uint32_t refuted) {
  constexpr std::array<std::pair<Reduction, std::uint32_t>, 5> dependants{{
      {Reduction::zone_inclusion, Reduction::time_shifts},
      {Reduction::renamed_calls, Reduction::renamed_transactions | Reduction::late_responses |
                                     Reduction::needless_timeouts | Reduction::separate_tasks},
      {Reduction::late_responses, Reduction::finished_clients | Reduction::abandoned_reads |
                                      Reduction::symmetry | Reduction::atomic_calls},
      {Reduction::needless_timeouts, Reduction::atomic_calls},
      {Reduction::separate_tasks, Reduction::symmetry},
  }};
  reductions.kinds &= ~refuted | reductions.forced;
  for (const auto& [kind, others] : dependants) {
    if (!reductions.has(kind)) reductions.kinds &= ~others;
  }
  return reductions;
}

std::uint32_t refuted_by_reads(const Moment& moment) {
  std::uint32_t refuted = 0;
  if (moment.asked_for_messages) refuted |= Reduction::renamed_calls;
  if (moment.reads.operations) refuted |= Reduction::unread_history;
  if (moment.reads.more_than_states)
    refuted |= Reduction::ordered_ties | Reduction::postponed_crashes | Reduction::symmetry |
               Reduction::atomic_calls;
  return refuted;
}

bool is_refuted_by(const ReductionPlan& plan, const TimedReductions::Nodes& nodes) {
  ReductionPlan other = plan;
  select_nodes(other, nodes);
  const auto selected = [](const ReductionPlan& one) {
    return std::array{one.stateless, one.uncoupled, one.unread, one.clients, one.callers};
  };
  return selected(other) != selected(plan) ||
         (plan.instances != 0 && nodes.read != plan.reductions.nodes.read);
}

ReductionPlan plan_reductions(TimedReductions wanted, const CheckedProtocol& protocol,
                              const Setup& setup, const Topology& topology,
                              const Timetable& timetable, const CheckOptions& options) {
  ReductionPlan plan{without(
      wanted, refuted_by_source(setup) | refuted_by_scenario(protocol, setup, timetable, options))};
  for (NodeId id{0}; id.value < topology.node_count(); ++id.value) {
    if ((options.faults.crashes == 0 || options.never_crash.contains(id)) &&
        (options.timed->pauses == 0 || options.timed->never_pause.contains(id)))
      plan.reliable |= bit_of(id);
  }
  if (protocol.info->design != nullptr) add_parts(plan, *protocol.info->design, topology);
  // Without time, requests are still handled in the order of the schedule.
  for (NodeId id{0}; options.timed->ignores_time && id.value < topology.node_count(); ++id.value) {
    if (timetable.addresses(id, 0) && !has_bit(plan.reliable, id))
      plan.reductions = without(plan.reductions, Reduction::atomic_calls);
  }
  select_nodes(plan, plan.reductions.nodes);
  find_instances(plan, setup, timetable, options);
  return plan;
}

}  // namespace netsplit::check
