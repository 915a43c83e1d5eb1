#include "core/search/verify_gaps.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/explain/design_source.h"
#include "core/faults/fault_entries.h"
#include "core/faults/latency_bound.h"
#include "core/run/design_info.h"
#include "core/run/script_bundle.h"
#include "core/run/script_tokens.h"
#include "core/search/check_search.h"
#include "core/search/evidence.h"

namespace netsplit {
namespace {

using check::FaultKind;
using fuzz::CallOutcome;

const DesignInfo& design_of(const Exercised& exercised) {
  static const DesignInfo none;
  const DesignInfo* design = exercised.initial.protocol().design;
  return design != nullptr ? *design : none;
}

std::vector<NodeId> parts_where(const Exercised& exercised, bool DesignInfo::Part::*test) {
  std::vector<NodeId> nodes;
  for (const DesignInfo::Part& part : design_of(exercised).parts) {
    if (!(part.*test)) continue;
    for (NodeId node{0}; node.value < exercised.initial.node_count(); ++node.value) {
      if (exercised.initial.node_role(node) == part.role) nodes.push_back(node);
    }
  }
  return nodes;
}

TriedCall call_at(std::string_view source, std::int64_t given_offset, std::string request) {
  const auto offset =
      static_cast<std::size_t>(std::clamp<std::int64_t>(given_offset, 0, std::ssize(source)));
  std::size_t begin = offset;
  for (int dots = 0; begin > 0; --begin) {
    if (!is_word_byte(source[begin - 1]) && (source[begin - 1] != '.' || ++dots > 1)) break;
  }
  BundlePlace place = place_in_bundle(source, static_cast<std::int64_t>(begin));
  TriedCall call{std::move(place.file), place.line, place.column,
                 std::string(source.substr(begin, offset - begin)), std::move(request)};
  if (call.code.empty()) call.code = call.request;
  return call;
}

std::map<CallOutcome, bool> outcomes_of(const fuzz::ScriptCoverage::Call& call,
                                        const check::FaultRules& rules) {
  const auto allows = [&](FaultKind kind) { return (possible_kinds(rules) & set_of(kind)) != 0; };
  std::map<CallOutcome, bool> outcomes{{CallOutcome::succeeded, false},
                                       {CallOutcome::refused, false}};
  for (const auto& [caller, callee] : call.routes) {
    if (allows(FaultKind::crash) && rules.may_strike(FaultKind::crash, caller))
      outcomes[CallOutcome::crash_after] = false;
    if (caller == callee) continue;
    if (allows(FaultKind::loss))
      outcomes[CallOutcome::request_lost] = outcomes[CallOutcome::response_lost] = false;
    if (allows(FaultKind::reorder) &&
        call.timeout_us < rules.allowance(FaultKind::reorder).longest_us)
      outcomes[CallOutcome::took_effect_late] = false;
  }
  for (const CallOutcome outcome : call.outcomes) outcomes[outcome] = true;
  return outcomes;
}

// A script's own faultModel replaces the options of design() that would change the default model.
bool has_own_fault_model(const Exercised& exercised) {
  return design_of(exercised).parts.empty() ||
         SourceTokens(*exercised.scenario.setup.code.text).find("faultModel") != nullptr;
}

std::string longer_fault_setting(const Exercised& exercised, Time length_us) {
  const std::string length = "\"" + format_duration(length_us) + "\"";
  return has_own_fault_model(exercised)
             ? "faultModel: { reorder: { maxDuration: " + length + " }, … }"
             : "design(…, { longestFault: " + length + " })";
}

void add_untried_expiries(const Exercised& exercised, std::vector<Untried>& untried) {
  const Session& run = exercised.initial;
  const Time fault_us = exercised.longest_fault_us;
  std::map<NodeId, Time> longest_us;
  for (const auto& [timer, length_us] : exercised.coverage.longest_timers_us) {
    if (length_us >= fault_us)
      longest_us[timer.first] = std::max(longest_us[timer.first], length_us);
  }
  for (const auto& [node, length_us] : longest_us) {
    const std::vector<Phrase> timer{format_duration(length_us), run.node_name(node)};
    if (length_us < exercised.affordable_fault_us) {
      untried.push_back({Untried::Kind::expiry,
                         phrase("a fault that outlasts the {} expiry in {}", timer),
                         longer_fault_setting(exercised, 2 * length_us)});
      continue;
    }
    const Time shorter_us = std::clamp(fault_us / 2, seconds(1), seconds(30));
    untried.push_back({Untried::Kind::expiry,
                       phrase("the {} timer in {}, which is too long to search; shorten it", timer),
                       "\"" + format_duration(shorter_us) + "\""});
  }
  // A deadline that is stored as data sets no timer, so its length is unknown.
  if (longest_us.empty() && !exercised.coverage.wall_clock_readers.empty() && fault_us > 0 &&
      fault_us < std::min(hours(1), exercised.affordable_fault_us)) {
    untried.push_back({Untried::Kind::expiry,
                       phrase("a fault of over {}, in case the code stores a longer deadline",
                              {format_duration(fault_us)}),
                       longer_fault_setting(exercised, hours(1))});
  }
}

// Something that a real system does and its part does not. The part reports the name with
// noteSimplification() when a run depends on the difference.
struct Simplification {
  std::string_view name;
  Phrase what;
  std::string_view option = {};  // that removes the simplification
  bool affects_safety = true;    // false if the real system only drops work
};

std::vector<Simplification> simplifications_of(const std::string& node) {
  return {
      {"row order", phrase("rows of {} in another order than by id", {node}), "rowOrder: \"any\""},
      {"durable commit",
       phrase("a crash of {} that loses commits, as with synchronous_commit = off", {node})},
      {"fenced primary", phrase("an old primary of {} that serves after a failover", {node})},
      {"cache failover", phrase("a failover of {} that loses its latest writes", {node})},
      {"whole batch", phrase("a batch of {} that arrives in several parts", {node}),
       "splits: true"},
      {"queue retention",
       phrase("a message that outlasts the retention period of {}", {node}),
       {},
       false},
      {"endless webhook", phrase("a webhook that {} stops repeating", {node}), "webhookAttempts: 2",
       false},
      {"fixed uuid",
       phrase("other values of the UUIDs from {}, in case the code sorts or parses them", {node})},
      {"idempotent email", phrase("a provider behind {} that ignores idempotency keys", {node})},
  };
}

void add_simplifications(const Exercised& exercised, std::vector<Untried>& untried) {
  const auto& properties = exercised.initial.properties();
  const bool has_liveness = std::any_of(properties.begin(), properties.end(), [](const auto& one) {
    return one.kind == PropertyKind::finally;
  });
  for (const auto& [name, node] : exercised.coverage.simplifications) {
    if (node == nobody) continue;
    for (const Simplification& one : simplifications_of(exercised.initial.node_name(node))) {
      if (one.name != name || (!one.affects_safety && !has_liveness)) continue;
      const std::string option(one.option);
      untried.push_back({Untried::Kind::simplification, one.what,
                         option.empty() ? "" : ".with({ " + option + " })"});
    }
  }
}

// A saved array, Map or Set comes back as a copy, which is not identical to the constant that it
// was in Node.js. core/script/interpreter/mistakes.cpp reports both halves of this condition.
bool may_have_compared_saved_constant(const fuzz::ScriptCoverage& coverage) {
  const auto has = [&](std::string_view name) {
    return std::any_of(coverage.simplifications.begin(), coverage.simplifications.end(),
                       [&](const auto& one) { return one.first == name; });
  };
  return has("constant saved") && has("constant compared");
}

bool clocks_always_agree(const Exercised& exercised) {
  const Setup& setup = exercised.scenario.setup;
  const auto is_skewed = [](const NodeGroup& group) {
    return group.clock.drift_ppm != 0 || group.clock.offset_us != 0;
  };
  const auto moves_clock = [](const Input& entry) {
    return entry.action == Action::clock_step || entry.action == Action::clock_drift;
  };
  const check::FaultSet clock_kinds = set_of(FaultKind::clock_step, FaultKind::clock_drift);
  return (possible_kinds(exercised.rules) & clock_kinds) == 0 &&
         std::none_of(setup.nodes.begin(), setup.nodes.end(), is_skewed) &&
         std::none_of(setup.script.begin(), setup.script.end(), moves_clock);
}

// A read cannot fail with a server error.
bool was_asked_for_effect(const Exercised& exercised, NodeId provider) {
  const std::vector<std::string>& reads =
      design_of(exercised).part_of(exercised.initial.node_role(provider))->reads;
  for (const auto& [site, call] : exercised.coverage.calls) {
    if (std::count(reads.begin(), reads.end(), site.second) > 0) continue;
    for (const auto& [caller, callee] : call.routes) {
      if (callee == provider) return true;
    }
  }
  return false;
}

// Without requests, a protocol may still do all its work by itself, as in a leader election.
bool needs_request(const Exercised& exercised, std::string_view property) {
  if (!lacks_requests(exercised.scenario.setup)) return false;
  const ProtocolInfo& protocol = exercised.initial.protocol();
  const std::vector<fuzz::Handler> not_run = fuzz::handlers_not_in(exercised.coverage, protocol);
  const auto count = [&](fuzz::Handler::Kind kind) {
    return std::count_if(not_run.begin(), not_run.end(),
                         [&](const fuzz::Handler& handler) { return handler.kind == kind; });
  };
  const std::int64_t idle_messages = count(fuzz::Handler::Kind::message);
  const auto count_own = [](const auto& infos) {
    return std::count_if(infos.begin(), infos.end(),
                         [](const auto& info) { return !info.is_built_in; });
  };
  const bool is_idle = idle_messages == count_own(protocol.messages) &&
                       count(fuzz::Handler::Kind::timer) == count_own(protocol.timers);
  return is_idle || property == "linearizable" ||
         (exercised.scenario.id.empty() && idle_messages > 0);
}

// A client that ignores the results of its calls completes its operation although they all fail.
bool made_only_failing_calls(const fuzz::ScriptCoverage& coverage, NodeId client) {
  bool has_called = false;
  for (const auto& [site, call] : coverage.calls) {
    for (const auto& [caller, callee] : call.routes) {
      if (caller != client) continue;
      if (call.outcomes.contains(CallOutcome::succeeded)) return false;
      has_called = true;
    }
  }
  return has_called;
}

bool all_clients_failed(const Exercised& exercised) {
  // A scenario that schedules a fault may be about the very call that the fault makes fail.
  for (const Input& entry : exercised.scenario.setup.script) {
    if (check::counted_kind(entry.action) || check::cuts_links(entry.action)) return false;
  }
  for (const NodeId client : exercised.coverage.successful_clients) {
    if (!made_only_failing_calls(exercised.coverage, client)) return false;
  }
  return parts_where(exercised, &DesignInfo::Part::is_client).size() >
         parts_where(exercised, &DesignInfo::Part::may_always_fail).size();
}

}  // namespace

bool has_exact_latencies(const Setup& setup, const check::FaultRules& rules) {
  const auto is_fixed = [](const auto& settings) {
    return check::latency_bound(settings.link.latency) == settings.link.latency.base_us;
  };
  const bool has_links = setup.nodes.size() > 1 || setup.nodes.front().count > 1;
  return has_links && (possible_kinds(rules) & set_of(FaultKind::reorder)) == 0 &&
         is_fixed(setup.network) && std::all_of(setup.links.begin(), setup.links.end(), is_fixed);
}

Phrase line_phrase(const Setup& setup, std::int64_t offset) {
  if (offset == 0) return phrase("the script");
  const BundlePlace place = place_in_bundle(*setup.code.text, offset);
  if (place.file.empty()) return phrase("line {}", {place.line});
  return supplied(explain::printable(place.file) + ":" + std::to_string(place.line));
}

std::vector<TriedCall> tried_calls(const Exercised& exercised) {
  auto sites = exercised.coverage.calls;
  for (const std::int64_t offset : design_of(exercised).calls) {
    const auto next = sites.lower_bound({offset, ""});
    const bool has_called = next != sites.end() && next->first.first == offset;
    if (!has_called && !exercised.coverage.other_calls.contains(offset)) sites[{offset, ""}];
  }
  std::vector<TriedCall> calls;
  for (const auto& [site, call] : sites) {
    calls.push_back(call_at(*exercised.scenario.setup.code.text, site.first, site.second));
    calls.back().outcomes = outcomes_of(call, exercised.rules);
  }
  return calls;
}

std::vector<Untried> untried_conditions(const Exercised& exercised) {
  using Part = DesignInfo::Part;
  std::vector<Untried> untried;
  if (!exercised.coverage.wall_clock_readers.empty() && clocks_always_agree(exercised)) {
    untried.push_back({Untried::Kind::clock_skew, phrase("clock skew; all clocks agreed"),
                       has_own_fault_model(exercised)
                           ? "faultModel: { clockStep: { maxDuration: \"5s\" }, … }"
                           : "design(…, { clockSkew: \"5s\" })"});
  }
  if (design_of(exercised).parts.empty()) return untried;
  add_untried_expiries(exercised, untried);
  if (has_exact_latencies(exercised.scenario.setup, exercised.rules)) {
    untried.push_back({Untried::Kind::jitter, phrase("jitter or a delayed message"),
                       "faultModel: { reorder: true, … }"});
  }
  for (const NodeId provider : parts_where(exercised, &Part::never_fails)) {
    if (!was_asked_for_effect(exercised, provider)) continue;
    untried.push_back({Untried::Kind::server_error,
                       phrase("a server error from {}", {exercised.initial.node_name(provider)}),
                       ".with({ errors: true })"});
  }
  const std::vector<NodeId> clients = parts_where(exercised, &Part::is_client);
  if (clients.size() == 1 && parts_where(exercised, &Part::submits_twice).empty()) {
    untried.push_back({Untried::Kind::second_client,
                       phrase("a second client (selectors then get an array of clients)"),
                       exercised.initial.node_name(clients.front()) + ": [Client.with(…), 2]"});
  }
  add_simplifications(exercised, untried);
  return untried;
}

Phrase why_vacuous(const Exercised& exercised, std::size_t property) {
  const std::string_view name = exercised.initial.properties()[property].name;
  if (name == "no_fault") return {};
  if (may_have_compared_saved_constant(exercised.coverage)) {
    return phrase(
        "the code compares a constant array, Map or Set by identity, which a field does not "
        "preserve; see the warning");
  }
  if (needs_request(exercised, name))
    return phrase("no request was made; add one to the scenario's schedule");
  if (all_clients_failed(exercised)) {
    return phrase(
        "no call of a client succeeded in any run; check the design's initial data and timeouts, "
        "or set {} if that is intended",
        {"Client.with({ mayAlwaysFail: true })"});
  }
  for (const auto& [selector, use] : exercised.coverage.selectors) {
    if (selector.first != static_cast<std::int64_t>(property)) continue;
    if (use == Observation::Kind::helper_created) {
      return phrase("its helper for {} was never applied; make the helper the property",
                    {selector.second});
    }
    if (use == Observation::Kind::selected_nothing) {
      const bool is_liveness =
          exercised.initial.properties()[property].kind == PropertyKind::finally;
      return phrase(
          "{}; check the selector and the code that fills it, or pass {} to the helper if that is "
          "intended",
          {is_liveness ? phrase("{} was empty at the end of every run", {selector.second})
                       : phrase("{} was empty in every run", {selector.second}),
           "{ mayBeEmpty: true }"});
    }
  }
  return {};
}

}  // namespace netsplit
