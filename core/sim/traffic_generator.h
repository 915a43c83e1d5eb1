// Generates client requests at a steady rate while a run proceeds.
//
// The load is a closed loop, as in Jepsen: a node gets no request while it is paused or down, or
// while one of its operations is pending. The generator is a value, so a copy of a session
// continues with the same requests.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/rng.h"
#include "core/run/generator_switch.h"

namespace netsplit {

class WorldBase;

class TrafficGenerator {
 public:
  // Requires: the input's action is Action::traffic.
  void apply_switch(const Input& input, const Setup& setup, const ProtocolInfo& protocol);

  // When the next request is due; never_us while no node can take one.
  Time next_due_us(const WorldBase& world) const;
  // Requires: next_due_us(world) <= now_us.
  Input take_next(const WorldBase& world, Time now_us);

 private:
  // The requests of one kind at one node.
  struct Stream {
    std::size_t request = 0;  // index into the spec's requests
    NodeId node;
    Time interval_us = 0;
    Time due_us = 0;
  };
  // The index of the stream that is due first; streams_.size() if there is none.
  std::size_t next_stream(const WorldBase& world) const;

  SharedGeneratorSpec spec_;
  std::vector<Stream> streams_;
  std::map<std::string, std::int64_t> issued_;  // by request, across changes of the rate
  Rng rng_;
};

}  // namespace netsplit
