// States from which a *finally* property is out of reach, whatever else the scenario may do: a
// shard's lock is held for ever when its coordinator stays down. Found by exploring all that can
// still happen, which near the end of a run is little.
#pragma once

#include <cstdint>
#include <map>

#include "core/search/check/model/world_model.h"

namespace netsplit::check {

class DoomedStates {
 public:
  // Of `model`, which must outlive this, and so must the protocol and the setup.
  DoomedStates(const CheckedProtocol& protocol, const Setup& setup, const WorldModel& model,
               std::size_t property);

  // False also where it cannot be known: too much can still happen, or timers that run out again
  // and again bring something new each time.
  bool has(const WorldModel::State& state);
  // Was that so of any state?
  bool was_unsure() const { return was_unsure_; }

 private:
  static constexpr std::size_t states_max = 20'000;  // from one state on
  bool explore(const WorldModel::State& state);

  const WorldModel& model_;
  std::size_t property_;
  WorldModel future_;  // the same world without a fault; each timer changes its node only once
  WorldModel::Memory memory_;
  std::map<std::uint64_t, bool> known_;
  bool was_unsure_ = false;
};

}  // namespace netsplit::check
