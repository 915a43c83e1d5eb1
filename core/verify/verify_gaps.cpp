#include "core/verify/verify_gaps.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <string_view>
#include <utility>

#include "core/explain/design_source.h"
#include "core/run/clock_constants.h"
#include "core/run/design_info.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/faults/latency_bound.h"
#include "core/run/script_bundle.h"
#include "core/run/script_tokens.h"
#include "core/verify/drivers/check_search.h"
#include "core/verify/evidence.h"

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

bool no_call_gets_response(const Session& initial) {
  constexpr std::uint64_t own_run_steps_max = 20'000;
  const std::unique_ptr<Session> run = initial.clone();
  Trace trace(run->node_count());
  while (run->steps() < own_run_steps_max && run->step(&trace)) {
  }
  const std::vector<OperationRecord> calls = run->history();
  // A Failure is a response, although it may leave the outcome unknown.
  for (EventIndex i = trace.first(); i < trace.size(); ++i) {
    const Event& event = trace[i];
    if (event.kind != EventKind::deliver || event_label(*run, event) != "Failure") continue;
    if (std::any_of(calls.begin(), calls.end(),
                    [&](const auto& call) { return call.client == event.node; }))
      return false;
  }
  return !calls.empty() && std::all_of(calls.begin(), calls.end(), [](const OperationRecord& call) {
    return call.outcome == Outcome::pending || call.outcome == Outcome::unknown;
  });
}

Phrase difference_phrase(const Exercised& exercised,
                         const std::pair<std::int64_t, std::string>& difference) {
  const auto& [offset, warning] = difference;
  return phrase(
      "Node.js would run {} differently: {}",
      {line_phrase(exercised.scenario.setup, offset), supplied(explain::printable(warning))});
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

Phrase timer_phrase(const Session& run, NodeId node, Time length_us) {
  const DesignInfo* design = run.protocol().design;
  const std::vector<Phrase> words{format_duration(length_us), run.node_name(node)};
  // A service's timer may just as well be a sleep, or the interval of a task.
  return design != nullptr && design->part_of(run.node_role(node)) != nullptr
             ? phrase("the {} expiry in {}", words)
             : phrase("the {} timer in {}", words);
}

std::vector<LongTimer> stored_deadlines(const Setup& setup) {
  constexpr std::size_t deadlines_max = 4;
  constexpr Time length_min_us = milliseconds(100);
  std::vector<LongTimer> deadlines;
  if (setup.protocol != script_protocol) return deadlines;
  for (const auto& [length_us, offset] :
       clock_constants(SourceTokens(design_code(*setup.code.text)))) {
    if (length_us < length_min_us || deadlines.size() == deadlines_max) continue;
    deadlines.push_back(
        {nobody, length_us,
         phrase("the {} deadline in {}", {format_duration(length_us),
                                          line_phrase(setup, static_cast<std::int64_t>(offset))})});
  }
  return deadlines;
}

std::vector<LongTimer> long_timers(const Exercised& exercised, Time length_min_us) {
  constexpr int timers_per_node_max = 4;  // an exponential backoff sets ever longer ones
  const auto& all_us = exercised.coverage.longest_timers_us;
  std::vector<LongTimer> timers = stored_deadlines(exercised.scenario.setup);
  std::erase_if(timers, [&](const LongTimer& one) { return one.length_us < length_min_us; });
  std::map<NodeId, int> counts;
  for (auto entry = all_us.begin(); entry != all_us.end(); ++entry) {
    const NodeId node = entry->first.first;
    const Time length_us = entry->second;
    const bool is_longest =
        std::next(entry) == all_us.end() || std::next(entry)->first.first != node;
    if (length_us >= length_min_us && (++counts[node] < timers_per_node_max || is_longest))
      timers.push_back({node, length_us, timer_phrase(exercised.initial, node, length_us)});
  }
  std::stable_sort(timers.begin(), timers.end(), [](const LongTimer& a, const LongTimer& b) {
    return a.length_us < b.length_us;
  });
  return timers;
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

Phrase difference_from_node(const Exercised& exercised) {
  const fuzz::ScriptCoverage& coverage = exercised.coverage;
  if (!coverage.node_differences.empty())
    return difference_phrase(exercised, *coverage.node_differences.begin());
  // A saved array, Map or Set comes back as a copy, which is not identical to the constant that it
  // was in Node.js. core/script/interpreter/mistakes.cpp reports both halves of this condition.
  if (!coverage.constant_saved || !coverage.constant_compared) return {};
  return phrase(
      "the code compares a constant array, Map or Set by identity, which a field does not "
      "preserve; see the warning");
}

Phrase why_vacuous(const Exercised& exercised, std::size_t property) {
  const std::string_view name = exercised.initial.properties()[property].name;
  if (name == "no_fault") return {};
  if (Phrase difference = difference_from_node(exercised); !difference.empty()) return difference;
  if (needs_request(exercised, name))
    return phrase("no request was made; add one to the scenario's schedule");
  if (all_clients_failed(exercised)) {
    if (no_call_gets_response(exercised.initial)) {
      return phrase(
          "no call of a client gets a response, even without faults; look for a loop or a wait "
          "that never ends, or for a timeout that is too short");
    }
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
