// The world of a script: the engine with handlers that an interpreter runs.
#pragma once

#include <memory>
#include <utility>

#include "core/script/engine/endless_calls.h"
#include "core/script/engine/script.h"
#include "core/script/engine/script_routines.h"
#include "core/script/script_types.h"
#include "core/sim/handler_world.h"

namespace netsplit::script {

class ScriptWorld final : public HandlerWorld<Node, Event, Event, Parameters> {
 public:
  ScriptWorld(std::shared_ptr<const Topology> topology, const Parameters& parameters,
              const Setup& setup)
      : HandlerWorld(parameters.script->types(), std::move(topology), parameters, setup) {}

  void restart(const Setup& setup) override;

  static bool same_event(const void* a, const void* b) { return same_timer(a, b); }

  // How many handlers have left their node other than they found it.
  std::uint64_t states_changed() const { return states_changed_; }
  std::uint64_t clock_reads() const { return clock_reads_; }
  const Routines& routines() const { return routines_; }

 private:
  void handle(NodeId id, const Happening& happening, Recorder* recorder) override;

  std::uint64_t states_changed_ = 0;
  std::uint64_t clock_reads_ = 0;
  Routines routines_;
  EndlessCalls endless_calls_;
};

}  // namespace netsplit::script
