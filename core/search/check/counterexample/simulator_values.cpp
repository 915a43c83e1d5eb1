#include "core/search/check/counterexample/simulator_values.h"

namespace netsplit::check {
namespace {

template <class Visit>
void for_each_used_event(ConcreteStep& one, Visit visit) {
  if (one.step.event.has_value() && one.step.event.node != nobody) visit(one.step.event);
  if (one.step.kind != TimedStep::Kind::crash) return;
  for (PendingEvent& event : one.before.inbox) {
    if (event.has_value()) visit(event);
  }
}

}  // namespace

SimulatorValues::SimulatorValues(const TimedModel& model) : model_(model) {
  const ValueType& type = model.protocol().types->node;
  for (NodeId id{0}; id.value < model.topology().node_count(); ++id.value) {
    states_.push_back(make_value(type));
    hold_alternative(*type.schema, states_.back().get(),
                     static_cast<std::uint64_t>(model.topology().role(id)));
  }
  operations_.resize(states_.size());
}

void SimulatorValues::trace(ConcreteStep& one) {
  const auto key_of = [](NodeId from, NodeId to, const NamedValue& value) {
    return EventKey{from, to, value.key, value.names.low, value.names.high};
  };
  for_each_used_event(one, [&](PendingEvent& event) {
    event.content = {latest_.at(key_of(event.from, event.node, event.content))};
  });
  const auto add = [&](NodeId from, NodeId to, NamedValue& value) {
    latest_[key_of(from, to, value)] = values_.size();
    // A value without names is its own template, whichever step has created it.
    Value& added = values_.emplace_back();
    if (value.names.size() == 0) {
      const StoredValue& stored = model_.handlers().value(value, model_.handlers().shared());
      added = {stored.content, stored.content_hash};
    }
    value = {values_.size() - 1};
  };
  for (TimedStep::Send& send : one.step.sends) add(one.step.node, send.to, send.content);
  for (TimedStep::TimerStart& timer : one.step.timers) add(nobody, one.step.node, timer.content);
}

ErasedEffects SimulatorValues::run_handler(const ConcreteStep& one) {
  const TimedStep& step = one.step;
  const void* content = nullptr;
  if (step.handler == Happening::Kind::request) {
    const auto entry = static_cast<std::size_t>(step.event.content.key);
    content = model_.timetable().entries()[entry].request.get();
  } else if (step.kind == TimedStep::Kind::handle) {
    content = value_of(step.event.content).content.get();
    if (content == nullptr) return {};
  }
  const TimedNode& node = one.after.node(step.node);
  const Clock clock = model_.timetable().clock(step.node, node.drift_ppm, one.after.position);
  const auto index = static_cast<std::size_t>(step.node.value);
  Choices choices{step.choices};
  ErasedEffects effects;
  model_.protocol().call({step.node, states_[index].get(), operations_[index], model_.topology(),
                          model_.handlers().params(), clock.monotonic(one.at_us),
                          clock.wall(one.at_us) + node.wall_step_us},
                         {*step.handler, no_event, step.event.from, content}, choices, effects);
  return effects;
}

// If a handler leaves the path, some contents stay unknown, and the replay then rejects the path.
void SimulatorValues::fill_in(ConcreteStep& one) {
  TimedStep& step = one.step;
  const WorldTypes& types = *model_.protocol().types;
  if (step.handler == Happening::Kind::restart)
    types.forget_memory(types, states_[static_cast<std::size_t>(step.node.value)].get());
  const ErasedEffects effects = step.handler ? run_handler(one) : ErasedEffects();
  for_each_used_event(one,
                      [&](PendingEvent& event) { event.content = {value_of(event.content).hash}; });
  const auto fill = [&](NamedValue& traced, const ValueType& type, const Content& content) {
    value_of(traced) = {content, hash_of(*type.schema, content.get())};
    traced = {value_of(traced).hash};
  };
  for (TimedStep::Send& send : step.sends) {
    if (send.effect < effects.sends.size())
      fill(send.content, types.message, effects.sends[send.effect].message);
  }
  for (TimedStep::TimerStart& timer : step.timers) {
    if (timer.effect < effects.timers.size())
      fill(timer.content, types.timer, effects.timers[timer.effect].timer);
  }
}

}  // namespace netsplit::check
