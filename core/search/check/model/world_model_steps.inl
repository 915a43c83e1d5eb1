// WorldModel: what can happen in a state, and what comes of it.
#pragma once

#include "core/search/check/model/world_model.h"

namespace netsplit::check {

inline auto WorldModel::after_step(const State& state, NodeId node, const Network& network,
                                   std::int32_t removed, const LocalStep& step,
                                   Memory& memory) const -> Successor {
  Successor made{&step, state.network, state.history, state.faults, 0, node.value, removed};
  if (removed >= 0 || !step.sends.empty())
    made.network = network_after(state.network, network, removed, step,
                                 state.count(Counted::link_lines), memory);
  if (!step.history.empty()) made.history = history_after(state.history, node, step, memory);
  made.last = static_cast<std::uint64_t>(node.value + 1) | step.footprint;
  return made;
}

inline std::uint64_t WorldModel::print_after(const State& state, std::uint64_t sum,
                                             const Successor& made) {
  if (made.node >= 0) sum += made.step->local - state.nodes[static_cast<std::size_t>(made.node)];
  sum += (made.network - state.network) * State::network_factor;
  sum += (made.history - state.history) * State::history_factor;
  return State::print_of(sum, made.faults);
}

template <class Visit>
void WorldModel::for_each_start(Visit visit) const {
  State empty;
  empty.network = keep_network({}, 0, memory_);
  empty.history = keep_past({}, memory_);
  std::vector<std::vector<std::uint32_t>> choices;
  const auto from = [&](const auto& self, const State& state, std::int32_t node) -> void {
    if (node == topology_->node_count()) {
      State started = state;
      started.last = 0;
      return visit(started, choices);
    }
    const NodeId id{node};
    const std::uint64_t key = keep_node(handlers_->absent(id), memory_);
    if (joins_later_[index(id)]) {
      State waiting = state;
      waiting.nodes[index(id)] = key;
      choices.emplace_back();
      self(self, waiting, node + 1);
      choices.pop_back();
      return;
    }
    const auto& steps = local_steps({id, Cause::start, key, 0}, memory_);
    const Network network = memory_.networks.at(state.network);
    for (const LocalStep& step : steps.ways) {
      const Successor made = after_step(state, id, network, -1, step, memory_);
      choices.push_back(step.choices);
      self(self, plain_successor(state, made, memory_), node + 1);
      choices.pop_back();
    }
  };
  from(from, empty, 0);
}

template <class Wants, class Visit, class Known>
bool WorldModel::for_each_act(const State& state, Memory& memory, Wants wants, Visit visit,
                              Known known) const {
  constexpr bool everything = std::is_same_v<Known, Everything>;
  using Kind = Transition::Kind;
  const Network network = network_under(state.network, memory);
  const std::span<const std::uint64_t> letters = network.letters;
  static const LocalStep nothing_done;
  const auto count = static_cast<std::size_t>(topology_->node_count());
  std::array<const HashedNodeState*, static_cast<std::size_t>(checked_nodes_max)> nodes{};
  for (std::size_t i = 0; i < count; ++i) nodes[i] = &get(&Memory::nodes, state.nodes[i], memory);

  // A step could have been taken before the last one when it is at another node, and the last has
  // not sent what now arrives.
  const std::uint64_t first_known = everything ? 0 : state.last & Footprint::node_bits;
  const bool last_in_history = (state.last & Footprint::history_bit) != 0;
  const auto found_elsewhere = [&](std::size_t node, std::uint64_t letter_bit) {
    return first_known != 0 && node >= first_known && (state.last & letter_bit) == 0;
  };
  const auto take = [&](Transition& act, const Successor& made, bool elsewhere) {
    if constexpr (!everything) {
      if (elsewhere) return known(made);
    }
    act.choices = &made.step->choices;
    act.step = made.step;
    visit(act, made);
  };
  // What an event at the node comes to, with so many faults.
  const auto take_event = [&](Transition& act, Cause cause, std::uint64_t detail,
                              std::int32_t removed, std::uint64_t letter_bit,
                              std::uint64_t faults) {
    // Under a limit on nodes that are down at once, crashes and restarts do not commute.
    const bool commutes =
        down_at_once_ == faults_max ||
        (cause != Cause::crash && cause != Cause::restart && cause != Cause::line);
    const bool elsewhere = commutes && found_elsewhere(index(act.node), letter_bit);
    const Event event{act.node, cause, state.nodes[index(act.node)], detail};
    const LocalSteps& steps = local_steps(event, memory);
    if (records_coverage_) steps.add_to(memory.handled);
    for (const LocalStep& step : steps.ways) {
      Successor made = after_step(state, act.node, network, removed, step, memory);
      made.faults = faults;
      take(act, made, elsewhere && (!last_in_history || step.history.empty()));
    }
  };

  const auto with = [&](Counted what) { return state.faults + State::one(what); };
  const std::size_t stage = state.count(Counted::link_lines);
  // A message is gone, and nothing comes of it.
  const auto without = [&](std::size_t letter) {
    const auto place = static_cast<std::int32_t>(letter);
    Successor made{&nothing_done, state.network, state.history, state.faults, 0, -1, place};
    made.network = network_after(state.network, network, place, nothing_done, stage, memory);
    return made;
  };
  const bool may_fail = faults_in_total_ == faults_max || state.count(Counted::drops) +
                                                                  state.count(Counted::duplicates) +
                                                                  state.count(Counted::crashes) <
                                                              faults_in_total_;
  const bool may_drop = may_fail && state.count(Counted::drops) < faults_.drops;
  const bool may_duplicate = may_fail && state.count(Counted::duplicates) < faults_.duplicates;
  bool may_crash = may_fail && state.count(Counted::crashes) < faults_.crashes;
  const bool limits_down = down_at_once_ != faults_max;
  if (may_crash && limits_down) {
    const auto is_down = [](const HashedNodeState* node) {
      return node != nullptr && node->condition == Condition::down && node->failed == Failed::no;
    };
    may_crash = static_cast<std::uint32_t>(std::count_if(nodes.begin(), nodes.end(), is_down)) <
                down_at_once_;
  }
  const bool counts_timers = expiries_ != repeats_unbounded;
  const bool may_fire = !counts_timers || state.count(Counted::timers) < expiries_;

  // Messages. Of equal ones each action is taken once; of a link that keeps order the first goes.
  const Envelope* before = nullptr;
  bool is_idle = true;
  for (std::size_t i = 0; i < letters.size(); ++i) {
    const Envelope& letter = get(&Memory::letters, letters[i], memory);
    const bool same_link = before != nullptr && before->in_order && before->from == letter.from &&
                           before->to == letter.to;
    before = &letter;
    if (i > 0 && letters[i] == letters[i - 1]) continue;
    Transition act;
    act.node = letter.to;
    act.letter = letters[i];
    const bool is_held = links_.is_cut(stage, letter.from, letter.to);
    is_idle = is_idle && is_held;
    if (!is_held && (!letter.in_order || !same_link)) {
      const std::size_t to = index(letter.to);
      const bool up = nodes[to]->condition == Condition::up;
      act.kind = up ? Kind::deliver : Kind::arrive_nowhere;
      const bool wanted = wants(act);
      const std::uint64_t letter_bit = Footprint::of_letter(letters[i]);
      if (wanted && up) {
        take_event(act, Cause::message, letters[i], static_cast<std::int32_t>(i), letter_bit,
                   state.faults);
      } else if (wanted) {
        Successor made = without(i);
        made.last = to + 1;
        take(act, made, found_elsewhere(to, letter_bit));
      }
    }
    // What a node sends itself is on no link.
    act.kind = Kind::drop;
    if (may_drop && letter.from != letter.to && wants(act)) {
      Successor made = without(i);
      made.faults = with(Counted::drops);
      take(act, made, false);
    }
    act.kind = Kind::duplicate;
    if (may_duplicate && letter.from != letter.to && wants(act)) {
      std::vector<std::uint64_t> doubled(letters.begin(), letters.end());
      doubled.insert(doubled.begin() + static_cast<std::ptrdiff_t>(i), letters[i]);
      Successor made{&nothing_done, 0, state.history, with(Counted::duplicates), 0, -1, -1};
      made.network = keep_network(doubled, network.loose + (i < network.loose ? 1 : 0), memory);
      take(act, made, false);
    }
  }

  if (changes_links_ && stage < links_.lines()) {
    Transition act;
    act.kind = Kind::links;
    if (wants(act)) {
      Successor made{&nothing_done, 0, state.history, with(Counted::link_lines), 0, -1, -1};
      made.network = keep_network_uncut(network, stage + 1, memory);
      take(act, made, false);
    }
  }

  bool whole = true;
  // A timer that has run out as often as it may.
  const auto hold_back = [&](Transition& act) {
    if (timers_fire_when_idle_ && is_idle && wants(act))
      return take_event(act, Cause::timer, act.timer, -1, 0, state.faults);
    whole = whole && timers_repeat_;
    if (!timers_repeat_ || !wants(act)) return;
    const LocalSteps& steps = local_steps(
        {act.node, Cause::again, state.nodes[index(act.node)], std::uint64_t{act.timer}}, memory);
    whole = whole && !steps.changes_node;
    // While something is under way it can wait.
    for (std::size_t i = 0; letters.empty() && i < steps.ways.size(); ++i) {
      Successor made = after_step(state, act.node, network, -1, steps.ways[i], memory);
      made.last = 0;  // what could be done before could also keep it from running out
      take(act, made, false);
    }
  };
  for (std::size_t i = 0; i < count; ++i) {
    const HashedNodeState& node = *nodes[i];
    Transition act;
    act.node = NodeId{static_cast<std::int32_t>(i)};
    const auto happens = [&](Kind kind, Cause cause, std::uint64_t detail, std::uint64_t faults) {
      act.kind = kind;
      if (wants(act)) take_event(act, cause, detail, -1, 0, faults);
    };
    const bool up = node.condition == Condition::up;
    act.kind = Kind::fire;
    for (std::size_t t = 0; up && t < node.due.size(); ++t) {
      act.timer = node.due[t];
      if (may_fire)
        happens(Kind::fire, Cause::timer, act.timer,
                counts_timers ? with(Counted::timers) : state.faults);
      else
        hold_back(act);
    }
    for (std::size_t t = 0; up && t < node.spent.size(); ++t) {
      act.timer = node.spent[t];
      hold_back(act);
    }
    if (node.lines < lines_[i].size()) happens(Kind::line, Cause::line, 0, state.faults);
    if (up && may_crash && (never_crash_ >> i & 1) == 0)
      happens(Kind::crash, Cause::crash, 0, with(Counted::crashes));
    const bool may_restart = node.failed == Failed::no ? (never_restart_ >> i & 1) == 0
                                                       : node.failed == Failed::restarts;
    if (node.condition == Condition::down && may_restart)
      happens(Kind::restart, Cause::restart, 0, state.faults);
  }
  return whole;
}

}  // namespace netsplit::check
