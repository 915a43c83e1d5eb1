#include "core/script/engine/script_world.h"

namespace netsplit::script {

void ScriptWorld::handle(NodeId id, const Happening& happening, Recorder* recorder) {
  run<false>(id, happening, {}, recorder, [&](Node& node, Ctx& context) {
    std::string output;
    if (routines_.handle(node, context, happening, output)) ++states_changed_;
    if (context.read_a_clock()) ++clock_reads_;
    if (recorder != nullptr && !output.empty()) recorder->print(happening.event, std::move(output));
  });
}

}  // namespace netsplit::script
