#include "core/search/check/counterexample/counterexample.h"

#include <algorithm>
#include <string>
#include <tuple>

#include "core/base/encode.h"
#include "core/search/check/counterexample/step_inputs.h"
#include "core/sim/activity/activity.h"

namespace netsplit::check {
namespace {

// A message under way: its ends and its content as bytes.
using Sent = std::tuple<NodeId, NodeId, std::string>;

// Does a world's history hold what a state of the model knows of the past?
bool is_past(const AppendLog<OperationRecord, 64>& history, const ClientHistory& past) {
  using Record = std::tuple<std::int32_t, std::uint32_t, std::int64_t, Outcome, std::int64_t>;
  std::vector<Record> asked;
  std::vector<Record> known;
  for (std::int64_t i = 0; i < history.size(); ++i) {
    const OperationRecord& r = history[i];
    asked.emplace_back(r.client.value, r.number, r.operation.argument, r.outcome, r.result);
  }
  for (const auto& r : past.entries)
    known.emplace_back(r.client, r.number, r.operation.argument, r.outcome, r.result);
  std::sort(asked.begin(), asked.end());
  std::sort(known.begin(), known.end());
  return asked == known;
}

std::vector<Fact> facts_of(const Facts& facts) {
  std::vector<Fact> all;
  facts.for_each([&](const EstablishedFact& fact) { all.push_back(fact); });
  return all;
}

bool has_timers(const WorldBase& world, NodeId id, const std::vector<PendingTimer>& timers) {
  std::size_t count = 0;
  bool same = true;
  world.each_timer(id, [&](const auto&, const void* content) {
    ++count;
    same = same && std::any_of(timers.begin(), timers.end(), [&](const PendingTimer& one) {
             return world.types().same_timer(one.timer.get(), content);
           });
  });
  return same && count == timers.size();
}

}  // namespace

Setup by_hand(const Setup& setup, const std::vector<std::vector<std::uint32_t>>& choices) {
  Setup made = setup;
  made.manual = true;
  made.script.clear();
  made.nodes.clear();
  const bool any =
      std::any_of(choices.begin(), choices.end(), [](const auto& one) { return !one.empty(); });
  std::int32_t at = 0;
  for (NodeGroup group : setup.nodes) {
    group.clock = ClockSpec{};
    for (std::int32_t i = 0; any && !group.joins_later && i < group.count; ++i) {
      const NodeId id{at + i};
      Input join = on_nodes(Action::join, 0, {id});
      join.choices = choices[static_cast<std::size_t>(id.value)];
      made.script.push_back(std::move(join));
    }
    at += group.count;
    group.joins_later = group.joins_later || any;
    made.nodes.push_back(std::move(group));
  }
  return made;
}

bool is_at(const WorldBase& world, const WorldModel& model, const WorldModel::State& state) {
  const std::int32_t count = world.topology().node_count();
  for (std::int32_t i = 0; i < count; ++i) {
    const NodeId id{i};
    const WorldBase::NodeRecord& record = world.node(id);
    const NodeState& own = *model.node(state.nodes[static_cast<std::size_t>(i)]).content;
    const Condition condition =
        record.condition == Condition::paused ? Condition::up : record.condition;
    if (condition != own.condition || record.operations != own.operations ||
        !same_value(world.types().node, world.state(id), own.state.get()) ||
        !has_timers(world, id, own.timers)) {
      return false;
    }
  }
  const Schema& message = *world.types().message.schema;
  std::vector<Sent> in_world;
  std::vector<Sent> in_model;
  world.each_message([&](const auto& one, const void* content) {
    in_world.emplace_back(one.from, one.to, bytes_of(message, content));
  });
  for (const std::uint64_t key : model.network(state).letters) {
    const Envelope& one = model.letter(key);
    in_model.emplace_back(one.from, one.to, bytes_of(message, one.content.get()));
  }
  std::sort(in_world.begin(), in_world.end());
  std::sort(in_model.begin(), in_model.end());
  const ClientHistory& past = model.past(state);
  return in_world == in_model && is_past(world.history(), past) &&
         facts_of(world.facts()) == facts_of(past.facts);
}

Replay::Replay(const WorldModel& model, const Setup& setup,
               const std::vector<std::vector<std::uint32_t>>& choices)
    : model_(model), setup_(by_hand(setup, choices)), world_(model.handlers().world(setup_)) {
  while (world_->next_due_us() == 0) world_->step(nullptr);
  for (const Input& input : setup_.script) world_->apply(input, nullptr);
}

void Replay::take(const State& state, const Transition& act) {
  steps_.push_back(describe(state, act));
  apply(input_of(state, act));
  const std::size_t stage =
      state.count(WorldModel::Counted::link_lines) + (act.kind == Transition::Kind::links ? 1 : 0);
  if (!model_.links().any_cut(stage) || model_.links().holds()) return;
  // By hand a cut link takes messages like any other: what it would lose is lost by hand too.
  std::vector<MessageId> lost;
  world_->each_message([&](const WorldBase::MessageRecord& record, const void*) {
    if (model_.links().is_cut(stage, record.from, record.to)) lost.push_back(record.id);
  });
  for (const MessageId id : lost) {
    Input drop;
    drop.action = Action::drop;
    drop.message.id = id;
    apply(std::move(drop));
  }
}

auto Replay::describe(const State& state, const Transition& act) const -> Step {
  using Kind = Transition::Kind;
  Step step{act.kind == Kind::links ? nobody : act.node, std::nullopt, 0, setup_.script.size(),
            world_->events()};
  EventIndex cause = no_event;
  if (act.kind == Kind::fire) {
    const HashedNodeState& node =
        model_.node(state.nodes[static_cast<std::size_t>(act.node.value)]);
    const PendingTimer& fired = node.content->timers[act.timer];
    step.timer_us = fired.low_us;
    world_->each_timer(act.node, [&](const WorldBase::TimerRecord& timer, const void* content) {
      if (world_->types().same_timer(content, fired.timer.get())) cause = timer.set_event;
    });
  } else if (act.letter != 0) {
    const Envelope& letter = model_.letter(act.letter);
    world_->each_message([&](const WorldBase::MessageRecord& message, const void* content) {
      if (message.from == letter.from && message.to == letter.to &&
          same_value(world_->types().message, content, letter.content.get()))
        cause = cause == no_event ? message.send_event : std::min(cause, message.send_event);
    });
  }
  for (std::size_t i = 0; cause != no_event && i < steps_.size(); ++i) {
    if (steps_[i].first_event <= cause) step.cause = i;
  }
  return step;
}

void Replay::apply(Input input) {
  world_->apply(input, nullptr);
  setup_.script.push_back(std::move(input));
}

bool Replay::is_at(const State& state) const { return check::is_at(*world_, model_, state); }

auto Replay::schedule(Time apart_us, bool may_reorder) const -> Schedule {
  Schedule made{setup_, {}};
  std::vector<Input>& script = made.setup.script;
  script.resize(steps_.empty() ? script.size() : steps_.front().first_input);
  Time start_us = 0;
  for (Input& join : script) join.at_us = start_us += apart_us;
  std::vector<Time> times_us;
  for (const Step& step : steps_) {
    Time at_us =
        (step.cause ? times_us[*step.cause] : start_us) + std::max(step.timer_us, apart_us);
    for (std::size_t i = 0; i < times_us.size(); ++i) {
      const NodeId other = steps_[i].node;
      if (!may_reorder || other == step.node || other == nobody || step.node == nobody)
        at_us = std::max(at_us, times_us[i] + apart_us);
    }
    made.order.push_back(times_us.size());
    times_us.push_back(std::min(at_us, search_end_max_us));
  }
  std::stable_sort(made.order.begin(), made.order.end(),
                   [&](std::size_t a, std::size_t b) { return times_us[a] < times_us[b]; });
  for (const std::size_t i : made.order) {
    const std::size_t end =
        i + 1 < steps_.size() ? steps_[i + 1].first_input : setup_.script.size();
    for (std::size_t input = steps_[i].first_input; input < end; ++input)
      script.emplace_back(setup_.script[input]).at_us = times_us[i];
  }
  made.setup.until_us = (script.empty() ? 0 : script.back().at_us) + seconds(1);
  return made;
}

Input Replay::input_of(const State& state, const Transition& act) const {
  using Kind = Transition::Kind;
  const auto node = [&]() -> const HashedNodeState& {
    return model_.node(state.nodes[static_cast<std::size_t>(act.node.value)]);
  };
  const auto on_letter = [&](Action action) {
    const Envelope& letter = model_.letter(act.letter);
    return message_input(*world_, action, letter.from, letter.to, letter.content.get());
  };
  Input input;
  switch (act.kind) {
    case Kind::deliver:
    case Kind::arrive_nowhere:
      input = on_letter(Action::deliver);
      break;
    case Kind::drop:
      input = on_letter(Action::drop);
      break;
    case Kind::duplicate:
      input = on_letter(Action::duplicate);
      break;
    case Kind::fire:
      input = timer_input(*world_, act.node, node().content->timers[act.timer].timer.get());
      break;
    case Kind::line:
      input = model_.line(act.node, node().lines).input;
      input.at_us = 0;
      break;
    case Kind::crash:
      input = on_nodes(Action::crash, 0, {act.node});
      break;
    case Kind::restart:
      input = on_nodes(Action::restart, 0, {act.node});
      break;
    case Kind::links:
      input = model_.links().line(state.count(WorldModel::Counted::link_lines));
      break;
  }
  if (act.choices != nullptr) input.choices = *act.choices;
  return input;
}

}  // namespace netsplit::check
