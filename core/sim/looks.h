// What judging looks at: how often, which is what it costs; and at what, which tells until when an
// answer stands.
#pragma once

#include <cstdint>
#include <memory>

#include "core/base/ids.h"

namespace netsplit {

class WorldBase;
struct Looks;

// What a stopwatch has counted over the nodes of a role (View::tally).
struct Tally {
  std::shared_ptr<void> counted;
  // The node has acted. True: the stopwatch must be asked again at all others.
  bool (*recount)(void* counted, const WorldBase& world, NodeId id, Looks& looks) = nullptr;
};

struct Looks {
  std::uint64_t count = 0;  // at a node, an operation, a fact or a message

  // A property's notes for the next time, or what a stopwatch has made for all nodes.
  std::shared_ptr<void> notes;

  // Of a property: it found nothing before the last step, and needs to look only at what is
  // different since.
  bool only_changes = false;

  // Of a stopwatch: where it is asked, and at what else it looked.
  NodeId own = nobody;
  Tally* tally = nullptr;
  std::uint64_t roles = 0;     // of other nodes: a bit for each
  bool at_time = false;        // or at counters, which are never the same again
  bool at_operations = false;  // or at facts
};

// A property's looks from step to step. A copy begins anew, and looks at everything first.
struct AskedBefore {
  AskedBefore() = default;
  AskedBefore(const AskedBefore&) {}
  AskedBefore(AskedBefore&&) = default;
  AskedBefore& operator=(const AskedBefore& other) {
    if (this != &other) *this = AskedBefore();
    return *this;
  }
  AskedBefore& operator=(AskedBefore&&) = default;
  ~AskedBefore() = default;

  std::uint64_t found_nothing = UINT64_MAX;  // after this step
  bool may_read_time = true;
  std::shared_ptr<void> notes;
};

}  // namespace netsplit
