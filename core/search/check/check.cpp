#include "core/search/check/check.h"

#include <algorithm>

#include "core/search/check/model/handler_runner.h"
#include "core/search/check/model/link_stages.h"

namespace netsplit::check {
namespace {

bool is_one_of(Action action, std::initializer_list<Action> actions) {
  return std::find(actions.begin(), actions.end(), action) != actions.end();
}

bool any_link(const Setup& setup, std::int64_t LinkSpec::*what) {
  return setup.network.link.*what != 0 ||
         std::any_of(setup.links.begin(), setup.links.end(),
                     [&](const LinkException& one) { return one.link.*what != 0; });
}

}  // namespace

FaultBudget faults_of(const std::vector<Input>& script) {
  const auto count = [&](FaultKind kind) {
    return std::min(count_in_schedule(script, kind), faults_max);
  };
  return {count(FaultKind::loss), count(FaultKind::duplicate), count(FaultKind::crash)};
}

std::set<NodeId> left_down(const std::vector<Input>& script) {
  std::set<NodeId> down;
  for (const Input& input : script) {
    if (input.groups.empty()) continue;
    for (const NodeId id : input.groups[0]) {
      if (takes_node_down(input.action)) down.insert(id);
      if (is_one_of(input.action, {Action::restart, Action::leave, Action::join})) down.erase(id);
    }
  }
  return down;
}

bool is_skipped(const CheckOptions& options, std::string_view property) {
  const std::vector<std::string>& names = options.skipped;
  return std::find(names.begin(), names.end(), property) != names.end();
}

Phrase budgets_are_not_checked() {
  return phrase(
      "the model checker does not measure budgets (limits on cost or latency), but simulated runs, "
      "sweeps and the fuzzer do");
}

Phrase reads_untracked_values() {
  return phrase(
      "the property reads the time, a counter, the origin of a fact or whether a node is paused, "
      "which the model checker does not track");
}

Phrase too_many_choices() {
  return phrase("A handler has too many choices; only its first {} outcomes were explored.",
                {outcomes_max});
}

std::vector<Phrase> left_out(const Setup& setup, const FaultBudget& faults) {
  const auto any = [&](std::initializer_list<Action> actions) {
    return std::any_of(setup.script.begin(), setup.script.end(),
                       [&](const Input& input) { return is_one_of(input.action, actions); });
  };
  std::vector<Phrase> sentences;
  if (any({Action::cut_random}))
    sentences.push_back(phrase("The schedule's random link cuts are not explored."));
  const auto cuts = std::count_if(setup.script.begin(), setup.script.end(),
                                  [](const Input& input) { return cuts_or_heals(input.action); });
  if (static_cast<std::size_t>(cuts) > link_lines_max) {
    sentences.push_back(
        phrase("Only the schedule's first {} cuts and heals are explored.", {link_lines_max}));
  }
  if (any({Action::link}))
    sentences.push_back(phrase("The schedule's changes to link settings are not explored."));
  if (any({Action::clock_step, Action::clock_drift, Action::clock_ntp}))
    sentences.push_back(phrase("The schedule's clock faults are not explored."));
  if (any({Action::wipe, Action::buffer_writes}))
    sentences.push_back(
        phrase("The search does not explore the schedule's disk faults. They occur only in the "
               "scenario's own run and its variations."));
  if (any({Action::alter}) || any_link(setup, &LinkSpec::tamper_ppm))
    sentences.push_back(phrase("Messages that are altered in flight are not explored."));
  if (any_link(setup, &LinkSpec::loss_ppm) && faults.drops == 0)
    sentences.push_back(phrase("The network can lose messages, but this check allows no loss."));
  if (any_link(setup, &LinkSpec::duplicate_ppm) && faults.duplicates == 0)
    sentences.push_back(
        phrase("The network can duplicate messages, but this check allows no duplicate."));
  return sentences;
}

}  // namespace netsplit::check
