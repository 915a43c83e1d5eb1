#include "core/script/engine/script_world.h"

namespace netsplit::script {

void ScriptWorld::restart(const Setup& setup) {
  Routines routines = std::move(routines_);
  *this = ScriptWorld(topology_, params(), setup);
  routines_ = std::move(routines);
  routines_.enlarge();
}

void ScriptWorld::handle(NodeId id, const Happening& happening, Recorder* recorder) {
  const std::optional<Fault> error = endless_calls_.before_handler(*this, id, happening);
  std::optional<Time> downtime_us;
  run<false>(id, happening, {}, recorder, [&](Node& node, Ctx& context) {
    if (error) return context.establish(params().script->fact_of(*error));
    std::string output;
    if (routines_.handle(node, context, happening, output)) ++states_changed_;
    downtime_us = context.downtime_us();
    if (context.read_a_clock()) ++clock_reads_;
    if (recorder != nullptr && !output.empty()) recorder->print(happening.event, std::move(output));
  });
  endless_calls_.after_handler(*this, happening.event);
  if (downtime_us) crash_by_failure(id, *downtime_us, happening.event, recorder);
}

}  // namespace netsplit::script
