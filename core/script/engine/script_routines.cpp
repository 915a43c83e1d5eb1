#include "core/script/engine/script_routines.h"

#include <optional>
#include <utility>

#include "core/script/engine/script.h"

namespace netsplit::script {
namespace {

constexpr std::size_t routine_bytes_max = 256 << 10;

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

void notify_of_handler(const Declaration& declaration, NodeId self, const Happening& happening) {
  if (happening.content == nullptr) return;
  std::int64_t number = static_cast<const Event*>(happening.content)->kind;
  if (happening.kind != Happening::Kind::message) number += std::ssize(declaration.messages);
  if (happening.kind == Happening::Kind::request) number += std::ssize(declaration.timers);
  notify_probe(self, {Observation::Kind::handler_ran, nobody, number});
}

}  // namespace

void call_handler(Node& node, ScriptContext& context, const Happening& happening,
                  Routine* routine) {
  const Script& script = *context.params().script;
  notify_of_handler(script.declaration(), context.self(), happening);
  const std::optional<Fault> fault =
      script.interpreter().handle(EngineSurroundings(context, routine), node, happening);
  if (!fault) return;
  if (routine != nullptr) routine->repeats = false;
  context.withdraw();
  context.establish(script.fact_of(*fault));
}

void Routines::forget() {
  known_.clear();
  bytes_ = 0;
}

bool Routines::handle(Node& node, ScriptContext& context, const Happening& happening,
                      std::string& output) {
  std::string occasion = occasion_of(node, context.self(), happening);
  const std::size_t state_at = occasion.size() - node.content.bytes.size();
  const auto has_changed = [&] {
    return std::string_view(occasion).substr(state_at) != node.content.bytes;
  };
  if (const auto found = known_.find(occasion); found != known_.end()) {
    node.content = found->second.state;
    for (const Routine::Step& step : found->second.routine.steps) repeat(step, context);
    return has_changed();
  }
  Routine routine;
  routine.steps.reserve(4);
  call_handler(node, context, happening, &routine);
  output = std::exchange(routine.output, {});
  const bool changed = has_changed();
  if (!routine.repeats || happening.content == nullptr) return changed;
  bytes_ += sizeof(Known) + occasion.capacity() + node.content.bytes.size();
  for (const Routine::Step& step : routine.steps)
    bytes_ += sizeof step + step.event.content.bytes.size();
  known_.emplace(std::move(occasion), Known{node.content, std::move(routine)});
  if (bytes_ > routine_bytes_max) forget();
  return changed;
}

}  // namespace netsplit::script
