#include "core/search/check/counterexample/step_inputs.h"

#include "core/base/inspect.h"
#include "core/base/names.h"

namespace netsplit::check {

Input message_input(const WorldBase& world, Action action,
                    const WorldBase::MessageRecord& message) {
  bool is_oldest = true;
  world.each_message([&](const WorldBase::MessageRecord& other, const void*) {
    if (other.from == message.from && other.to == message.to && other.label == message.label)
      is_oldest = is_oldest && other.id >= message.id;
  });
  if (!is_oldest) return on_message(action, 0, message.id);
  Input input;
  input.action = action;
  input.message = {0, message.from, message.to,
                   std::string(world.types().message.schema->alternatives[message.label]->name)};
  return input;
}

Input message_input(const WorldBase& world, Action action, NodeId from, NodeId to,
                    const void* content) {
  const WorldBase::MessageRecord* oldest = nullptr;
  const ValueType& type = world.types().message;
  const std::size_t kind = type.schema->holder->size(content);
  world.each_message([&](const WorldBase::MessageRecord& record, const void* other) {
    if (record.from != from || record.to != to || record.label != kind) return;
    if ((oldest == nullptr || record.id < oldest->id) && same_value(type, other, content))
      oldest = &record;
  });
  NETSPLIT_ASSERT(oldest != nullptr);
  return message_input(world, action, *oldest);
}

Input timer_input(const WorldBase& world, NodeId node, const void* timer) {
  const Schema& schema = *world.types().timer.schema;
  const std::size_t kind = schema.holder->size(timer);
  Input input = on_nodes(Action::fire, 0, {node});
  input.name = snake_case(schema.alternatives[kind]->name);
  std::int32_t with_this_name = 0;
  world.each_timer(node, [&](const WorldBase::TimerRecord& record, const void*) {
    with_this_name += record.label == kind ? 1 : 0;
  });
  if (with_this_name < 2) return input;
  const auto held = held_by(schema, timer);
  input.arguments = assignments(*held.schema, held.value, world.topology().names());
  return input;
}

}  // namespace netsplit::check
