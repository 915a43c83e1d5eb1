#include "core/script/engine/script_routines.h"

#include <optional>
#include <utility>

#include "core/script/engine/script.h"

namespace netsplit::script {
namespace {

constexpr std::size_t shard_bytes_max = 32 << 10;
constexpr std::size_t large_shard_bytes_max = 1 << 20;

// It ends with the state.
std::string occasion_of(const Node& node, NodeId self, const Happening& happening) {
  const auto* event = static_cast<const Event*>(happening.content);
  ByteWriter key;
  key.bytes.reserve(node.content.bytes.size() + 128);
  key.integer(static_cast<std::uint64_t>(self.value));
  key.integer(static_cast<std::uint64_t>(happening.kind));
  key.integer(zigzag(happening.from.value));
  if (event != nullptr) {
    key.integer(event->kind);
    key.text(event->content.bytes);
  }
  key.bytes += node.content.bytes;
  return std::move(key.bytes);
}

void repeat(const Routine::Step& step, ScriptContext& context) {
  switch (step.kind) {
    case Routine::Step::send:
      return context.send(step.to, step.event);
    case Routine::Step::set_timer:
      return context.set_timer(step.event, step.low_us, step.high_us);
    case Routine::Step::cancel_timer:
      return context.cancel_timer(step.event);
    case Routine::Step::work:
      return context.work(step.low_us);
  }
}

Observation handler_ran(const Declaration& declaration, const Happening& happening) {
  std::int64_t number = static_cast<const Event*>(happening.content)->kind;
  if (happening.kind != Happening::Kind::message) number += std::ssize(declaration.messages);
  if (happening.kind == Happening::Kind::request) number += std::ssize(declaration.timers);
  return {Observation::Kind::handler_ran, nobody, number};
}

}  // namespace

void call_handler(Node& node, ScriptContext& context, const Happening& happening,
                  Routine* routine) {
  const Script& script = *context.params().script;
  EngineSurroundings around(context, routine);
  if (happening.content != nullptr) around.observe(handler_ran(script.declaration(), happening));
  const std::optional<Fault> fault =
      script.interpreter().handle(std::move(around), node, happening);
  if (!fault) return;
  if (routine != nullptr) routine->repeats = false;
  context.withdraw();
  context.establish(script.fact_of(*fault));
}

bool Routines::handle(Node& node, ScriptContext& context, const Happening& happening,
                      std::string& output) {
  std::string occasion = occasion_of(node, context.self(), happening);
  const std::size_t state_at = occasion.size() - node.content.bytes.size();
  const auto has_changed = [&] {
    return std::string_view(occasion).substr(state_at) != node.content.bytes;
  };
  Shard& shard = shared_->shards[std::hash<std::string>()(occasion) % shared_->shards.size()];
  std::unique_lock lock(shard.guard);
  if (const auto found = shard.known.find(occasion); found != shard.known.end()) {
    const Known& known = found->second;
    node.content = known.state;
    for (const Routine::Step& step : known.routine.steps) repeat(step, context);
    for (const Observation& one : known.routine.observations) notify_probe(context.self(), one);
    return has_changed();
  }
  lock.unlock();
  Routine routine;
  routine.steps.reserve(4);
  call_handler(node, context, happening, &routine);
  output = std::exchange(routine.output, {});
  const bool changed = has_changed();
  if (!routine.repeats || happening.content == nullptr) return changed;
  lock.lock();
  shard.bytes += sizeof(Known) + occasion.capacity() + node.content.bytes.size() +
                 routine.observations.capacity() * sizeof(Observation);
  for (const Routine::Step& step : routine.steps)
    shard.bytes += sizeof step + step.event.content.bytes.size();
  shard.known.emplace(std::move(occasion), Known{node.content, std::move(routine)});
  if (shard.bytes > (shared_->is_large ? large_shard_bytes_max : shard_bytes_max)) {
    shard.known.clear();
    shard.bytes = 0;
  }
  return changed;
}

}  // namespace netsplit::script
