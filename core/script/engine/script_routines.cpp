#include "core/script/engine/script_routines.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/script/engine/script.h"

namespace netsplit::script {
namespace {

constexpr std::size_t shard_bytes_max = 32 << 10;
constexpr std::size_t large_shard_bytes_max = 1 << 20;
constexpr std::size_t outcomes_max = 16;  // of one occasion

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

// Performs the steps of the outcome that agrees with the context's choices. If there is none, the
// handler must run after all, and `performed` has the results of the steps so far.
const Routines::Known* Routines::replay(const std::vector<Known>& outcomes, ScriptContext& context,
                                        std::vector<std::uint32_t>& performed) {
  const auto agrees = [&](const Known& other) {
    const std::vector<Routine::Step>& steps = other.routine.steps;
    return steps.size() >= performed.size() &&
           std::equal(performed.begin(), performed.end(), steps.begin(),
                      [](std::uint32_t result, const auto& step) { return result == step.result; });
  };
  auto outcome = outcomes.begin();
  for (std::size_t i = 0; i < outcome->routine.steps.size(); ++i) {
    const std::vector<Routine::Step>& steps = outcome->routine.steps;
    const std::uint32_t result = steps[i].perform(context);
    if (result == steps[i].result) continue;
    while (performed.size() < i) performed.push_back(steps[performed.size()].result);
    performed.push_back(result);
    outcome = std::find_if(outcome + 1, outcomes.end(), agrees);
    if (outcome == outcomes.end()) return nullptr;
  }
  return &*outcome;
}

bool Routines::handle(Node& node, ScriptContext& context, const Happening& happening,
                      std::string& output) {
  const std::size_t bytes_max = shared_->is_large ? large_shard_bytes_max : shard_bytes_max;
  std::string occasion = occasion_of(node, context.self(), happening);
  const std::size_t state_at = occasion.size() - node.content.bytes.size();
  const auto has_changed = [&] {
    return std::string_view(occasion).substr(state_at) != node.content.bytes;
  };
  Routine routine;
  // A single run starts each node only once.
  routine.repeats =
      2 * occasion.size() < bytes_max && (happening.content != nullptr || shared_->is_large);
  const std::size_t hash = routine.repeats ? std::hash<std::string>()(occasion) : 0;
  Shard& shard = shared_->shards[hash % shared_->shards.size()];
  if (routine.repeats) {
    const std::lock_guard lock(shard.guard);
    const auto found = shard.known.find(occasion);
    const Known* known =
        found != shard.known.end() ? replay(found->second, context, routine.performed) : nullptr;
    if (known != nullptr) {
      node.content = known->state;
      for (const Observation& one : known->routine.observations) notify_probe(context.self(), one);
      return has_changed();
    }
    routine.steps.reserve(4);
  }
  call_handler(node, context, happening, &routine);
  output = std::exchange(routine.output, {});
  const bool changed = has_changed();
  if (!routine.repeats) return changed;
  constexpr std::size_t step_bytes = 128;  // with its closure
  const std::size_t bytes = sizeof(Known) + occasion.capacity() + node.content.bytes.size() +
                            routine.observations.capacity() * sizeof(Observation) +
                            routine.steps.size() * step_bytes + routine.event_bytes;
  const std::lock_guard lock(shard.guard);
  std::vector<Known>& outcomes = shard.known[std::move(occasion)];
  if (outcomes.size() == outcomes_max) return changed;
  outcomes.push_back({node.content, std::move(routine)});
  shard.bytes += bytes;
  if (shard.bytes > bytes_max) {
    shard.known.clear();
    shard.bytes = 0;
  }
  return changed;
}

}  // namespace netsplit::script
