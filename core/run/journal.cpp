#include "core/run/journal.h"

#include <utility>

#include "core/run/generator_switch.h"

namespace netsplit {
namespace {

std::string journal_state_of(const Session& session, NodeId node) {
  const Condition condition = session.node_condition(node);
  const bool is_gone = condition == Condition::down || condition == Condition::absent;
  return is_gone ? std::string() : session.node_state_name(node);
}

}  // namespace

void RunJournal::note_step(const Session& session, const Trace& trace,
                           std::int64_t applied_before) {
  if (const Input* generated = session.last_generated()) {
    if (generated->action != Action::request && !is_switch(*generated))
      inputs_.push_back({session.steps(), InputOrigin::chaos, *generated});
  } else if (session.script_applied() > applied_before) {
    const Input& input = session.setup().script[static_cast<std::size_t>(applied_before)];
    const InputOrigin origin = input.by_hand ? InputOrigin::user : InputOrigin::schedule;
    if (input.action != Action::request || input.by_hand)
      inputs_.push_back({session.steps(), origin, input});
  }
  if (session.node_count() > nodes_max) return;
  states_.resize(static_cast<std::size_t>(session.node_count()));
  NodeId noted = nobody;
  for (EventIndex i = trace.size() - 1; i >= trace.first(); --i) {
    const Event& event = trace[i];
    if (event.step != session.steps()) break;
    if (event.node == nobody || event.node == noted) continue;
    noted = event.node;
    note_state(session, noted);
  }
}

void RunJournal::note_state(const Session& session, NodeId node) {
  std::string state = journal_state_of(session, node);
  std::string& known = states_[static_cast<std::size_t>(node.value)];
  if (state == known) return;
  known = state;
  if (state_changes_.size() == state_changes_max)
    state_changes_.erase(state_changes_.begin(), state_changes_.begin() + state_changes_max / 2);
  state_changes_.push_back({session.steps(), session.now_us(), node, std::move(state)});
}

void RunJournal::rewind_to(const Session& session) {
  while (!inputs_.empty() && inputs_.back().step > session.steps()) inputs_.pop_back();
  while (!state_changes_.empty() && state_changes_.back().step > session.steps())
    state_changes_.pop_back();
  states_.assign(states_.size(), {});
  for (const StateChange& change : state_changes_)
    states_[static_cast<std::size_t>(change.node.value)] = change.state;
}

void RunJournal::forget_chaos_before(std::uint64_t step) {
  std::erase_if(inputs_, [&](const AppliedInput& applied) {
    return applied.origin == InputOrigin::chaos && applied.step < step;
  });
}

}  // namespace netsplit
