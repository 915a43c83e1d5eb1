// What a run does again and again, heartbeats for one, without the interpreter: a handler that asks
// for neither time nor chance does the same whenever the same happens to the same state.
#pragma once

#include <cstddef>
#include <string>
#include <unordered_map>

#include "core/script/surroundings.h"

namespace netsplit::script {

// Calls the node's handler. After a fault nothing has happened but the fault, which is a fact.
void call_handler(Node& node, ScriptContext& context, const Happening& happening,
                  Routine* routine = nullptr);

// Of one run, and no part of it: a copy knows none.
class Routines {
 public:
  Routines() = default;
  Routines(const Routines&) {}
  Routines& operator=(const Routines& other) {
    if (this != &other) forget();
    return *this;
  }

  // As call_handler. Returns whether the node's state has changed.
  bool handle(Node& node, ScriptContext& context, const Happening& happening, std::string& output);

 private:
  struct Known {
    Packed state;  // afterwards
    Routine routine;
  };
  void forget();

  std::unordered_map<std::string, Known> known_;  // by node, happening and state
  std::size_t bytes_ = 0;
};

}  // namespace netsplit::script
