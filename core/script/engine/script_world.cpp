#include "core/script/engine/script_world.h"

namespace netsplit::script {

void ScriptWorld::handle(NodeId id, const Happening& happening, Recorder* recorder) {
  run<false>(id, happening, {}, recorder, [&](Node& node, Ctx& context) {
    if (routines_.handle(node, context, happening)) ++states_changed_;
  });
}

}  // namespace netsplit::script
