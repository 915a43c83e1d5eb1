#include "core/explain/step_selection.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

namespace netsplit::explain {
namespace {

constexpr int evidence_chain_steps = 4;

// A step's score is its weight, divided by factors that grow as it repeats.
constexpr std::uint64_t evidence_weight = 10'000'000;
constexpr std::uint64_t fault_weight = 40'000;
constexpr std::uint64_t operation_weight = 15'000;
constexpr std::uint64_t change_weight = 6'000;
constexpr std::uint64_t mishap_weight = 4'000;
constexpr std::uint64_t productive_weight = 2'500;
constexpr std::uint64_t routine_weight = 1'000;
constexpr std::uint64_t last_change_score = 1'500;
constexpr std::uint64_t score_min = 350;

struct RankedStep {
  std::size_t index = 0;
  std::uint64_t score = 0;
};

// Steps with the same signature are repetitions of each other. So are the deliveries of a
// broadcast.
using StepSignature = std::tuple<EventKind, std::uint16_t, NodeId, NodeId, bool, std::string>;

StepSignature signature_of(const RunStep& step, const Event& event) {
  std::string fields(step.operations.size(), ' ');
  for (const FieldChange& change : step.changes)
    fields += change.field + (change.is_decrease ? "- " : "+ ");
  const NodeId node = step.kind == RunStep::Kind::message ? nobody : event.node;
  const NodeId peer = step.kind == RunStep::Kind::message ? nobody : event.peer;
  return {event.kind, event.label, node, peer, step.is_late, std::move(fields)};
}

bool has_effect(const RunStep& step) { return !step.changes.empty() || !step.operations.empty(); }

// A step is productive if it has an effect, or sends a message that leads to one.
std::vector<bool> productive_steps(const std::vector<RunStep>& steps) {
  std::vector<bool> productive(steps.size());
  for (std::size_t i = steps.size(); i-- > 0;) {
    productive[i] = productive[i] || has_effect(steps[i]);
    if (productive[i] && steps[i].is_message() && steps[i].cause != no_step)
      productive[steps[i].cause] = true;
  }
  return productive;
}

// The evidence, and the messages and timers that directly led to it.
std::set<std::size_t> evidence_chains(const std::vector<RunStep>& steps) {
  std::set<std::size_t> chains;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    std::size_t link = steps[i].is_evidence ? i : no_step;
    for (int length = 0; link != no_step && length < evidence_chain_steps; ++length) {
      chains.insert(link);
      link = steps[link].is_message() ? steps[link].cause : no_step;
    }
  }
  return chains;
}

std::uint64_t weight_of(const RunStep& step, const Event& event, bool is_productive) {
  using enum ExplainedStep::Kind;
  if (step.is_injected() || step.is_delayed || event.loss == LossReason::dropped)
    return fault_weight;
  if (!step.operations.empty() || step.kind == request || step.kind == operation)
    return operation_weight;
  if (!step.changes.empty()) return change_weight;
  if (step.kind == lost || step.kind == in_flight || step.is_late || step.is_duplicate)
    return mishap_weight;
  return is_productive ? productive_weight : routine_weight;
}

std::uint64_t rounded_up_root(std::uint64_t number) {
  std::uint64_t root = 1;
  while (root * root < number) ++root;
  return root;
}

// The last repetitions and the first one say the most, and later steps say more than earlier ones.
void discount_repetitions(std::vector<RankedStep>& ranked, const std::vector<RunStep>& steps,
                          const Trace& trace) {
  std::map<StepSignature, std::vector<std::size_t>> repetitions;
  for (std::size_t i = 0; i < ranked.size(); ++i) {
    const RunStep& step = steps[ranked[i].index];
    repetitions[signature_of(step, trace[step.event])].push_back(i);
  }
  for (const auto& [signature, places] : repetitions) {
    const std::uint64_t commonness = rounded_up_root(places.size());
    for (std::size_t i = 0; i < places.size(); ++i) {
      const std::uint64_t rank = std::min(places.size() - 1 - i, i + 1);
      const std::uint64_t recency_percent = 60 + 40 * places[i] / ranked.size();
      std::uint64_t& score = ranked[places[i]].score;
      score = score * recency_percent / 100 / (commonness * (1 + rank));
    }
  }
}

// However often it repeats, the last change of a field explains the final state, and a node's last
// message of each kind may have set a timer.
void promote_last_steps(std::vector<RankedStep>& ranked, const std::vector<RunStep>& steps,
                        const Trace& trace) {
  std::set<std::pair<NodeId, std::string>> changed;
  std::set<std::pair<NodeId, std::uint16_t>> received;
  for (auto candidate = ranked.rbegin(); candidate != ranked.rend(); ++candidate) {
    const RunStep& step = steps[candidate->index];
    if (step.kind == RunStep::Kind::message &&
        received.emplace(step.node, trace[step.event].label).second)
      candidate->score = std::max(candidate->score, score_min);
    for (const FieldChange& change : step.changes) {
      if (changed.emplace(step.node, change.field).second)
        candidate->score = std::max(candidate->score, last_change_score);
    }
  }
}

// A message that is listed should not come from a node that never heard of the matter.
void promote_requests(std::vector<RankedStep>& ranked, const std::vector<RunStep>& steps) {
  std::set<std::size_t> causes;
  for (const RankedStep& candidate : ranked) {
    const RunStep& step = steps[candidate.index];
    if (candidate.score >= score_min && step.is_message()) causes.insert(step.cause);
  }
  for (RankedStep& candidate : ranked) {
    if (causes.contains(candidate.index) && steps[candidate.index].is_message())
      candidate.score = std::max(candidate.score, score_min);
  }
}

std::vector<RankedStep> candidates_of(const std::vector<RunStep>& steps, const Trace& trace,
                                      std::size_t first_inspected) {
  const std::vector<bool> productive = productive_steps(steps);
  const std::set<std::size_t> chains = evidence_chains(steps);
  std::vector<RankedStep> candidates;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const RunStep& step = steps[i];
    if (step.kind == RunStep::Kind::silent) continue;
    const bool does_nothing = step.kind == RunStep::Kind::timer && step.sent.empty() &&
                              !has_effect(step) && !step.advances_handler;
    if (chains.contains(i)) {
      candidates.push_back({i, evidence_weight * (step.is_evidence ? 100 : 1)});
    } else if (step.is_cause && !does_nothing &&
               (i >= first_inspected || step.is_injected() || step.is_fault)) {
      candidates.push_back({i, weight_of(step, trace[step.event], productive[i])});
    }
  }
  return candidates;
}

}  // namespace

std::vector<std::size_t> select_steps(const std::vector<RunStep>& steps, const Trace& trace,
                                      std::size_t first_inspected) {
  std::vector<RankedStep> ranked = candidates_of(steps, trace, first_inspected);
  if (ranked.size() > short_run_steps_max) {
    discount_repetitions(ranked, steps, trace);
    promote_last_steps(ranked, steps, trace);
    promote_requests(ranked, steps);
  }
  std::sort(ranked.begin(), ranked.end(), [](const RankedStep& a, const RankedStep& b) {
    return std::pair(a.score, a.index) > std::pair(b.score, b.index);
  });
  std::vector<std::size_t> selected;
  std::set<NodeId> nodes;
  for (const RankedStep& candidate : ranked) {
    if (candidate.score < score_min || selected.size() == listed_steps_max) break;
    const RunStep& step = steps[candidate.index];
    std::set<NodeId> with_step = nodes;
    if (step.kind != RunStep::Kind::network)
      with_step.insert({trace[step.event].node, trace[step.event].peer});
    with_step.erase(nobody);
    if (with_step.size() > listed_nodes_max) continue;
    nodes = std::move(with_step);
    selected.push_back(candidate.index);
  }
  std::sort(selected.begin(), selected.end());
  return selected;
}

}  // namespace netsplit::explain
