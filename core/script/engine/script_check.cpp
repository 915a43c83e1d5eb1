// A script's side of a check (core/search/check/checked_protocol.h).
#include "core/history/linearizability/history_property.h"
#include "core/script/engine/script.h"
#include "core/script/engine/script_session.h"
#include "core/script/engine/script_verdicts.h"
#include "core/script/engine/script_world.h"

namespace netsplit::script {
namespace {

check::Content parameters_of(const Setup& setup) {
  Parameters parameters = Script::of(setup).value()->parameters(setup).value();
  parameters.verdicts = std::make_shared<CheckedVerdicts>(*parameters.script);
  return std::make_shared<const Parameters>(std::move(parameters));
}

std::unique_ptr<WorldBase> world_of(std::shared_ptr<const Topology> topology,
                                    const void* parameters, const Setup& setup) {
  return std::make_unique<ScriptWorld>(std::move(topology),
                                       *static_cast<const Parameters*>(parameters), setup);
}

void call_in_check(const check::HandlerTarget& node, const Happening& happening, Choices& choices,
                   check::ErasedEffects& asked) {
  const ScriptContext::Surroundings around{
      &node.topology, {}, static_cast<const Parameters*>(node.params)};
  ScriptContext::EffectList effects;
  ScriptContext context(around, node.self, node.monotonic_us, node.wall_us, node.operations,
                        choices, effects);
  call_handler(*static_cast<Node*>(node.state), context, happening);
  asked.read_a_clock = asked.read_a_clock || context.read_a_clock();
  check::take_effects(effects, asked);
}

Verdict judge_moment(std::size_t property, const Moment& moment) {
  const Parameters& parameters = *static_cast<const Parameters*>(moment.params);
  return parameters.verdicts->judge(property, moment);
}

}  // namespace

check::CheckedProtocol Script::checked_protocol() const {
  check::CheckedProtocol made{&info_,
                              &types_,
                              {},
                              false,
                              declaration_.value_is_node,
                              &ScriptSession::make,
                              parameters_of,
                              world_of,
                              call_in_check,
                              judge_moment};
  for (const auto& one : declaration_.properties)
    made.properties.push_back({one.name, one.sentence, one.kind});
  made.properties.push_back(
      {"no_fault", "No handler throws an error or exceeds a limit.", PropertyKind::always});
  if (declaration_.history) {
    made.properties.push_back(
        {check::linearizable_name, check::linearizable_sentence, PropertyKind::always, true});
  }
  return made;
}

}  // namespace netsplit::script
