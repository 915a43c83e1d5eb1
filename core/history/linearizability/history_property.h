// Linearizability as a property. A protocol that says what object its clients share (`static
// constexpr ObjectKind history`) is judged in every run, and in every state of a check, by what its
// clients were told.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/sim/protocol.h"
#include "core/sim/view.h"

namespace netsplit::check {

// Is there an order of the operations that respects real time and explains every answer? When there
// is none the witness names the operations that do not fit, the first one first, their clients, and
// the events at which they began and were answered. It is not decided when a limit stopped the
// search. Requires: the object has operations of all these names.
Verdict judge_clients(ObjectKind object, const std::vector<OperationRecord>& records,
                      const std::function<std::string(NodeId)>& name);

inline constexpr std::string_view linearizable_name = "linearizable";
inline constexpr std::string_view linearizable_sentence =
    "Linearizability: each operation appears to take effect at one instant between its request "
    "and its response.";

// The same of all that clients were told so far.
Verdict judge_clients(ObjectKind object, const RunView& view);

template <Protocol P>
Verdict linearizable(const View<P>& view) {
  return judge_clients(P::history, view);
}

// What is asked of a protocol: its own properties, and `linearizable` where its clients share an
// object.
template <Protocol P>
const std::vector<Property<P>>& properties_of() {
  static const std::vector<Property<P>> all = [] {
    std::vector<Property<P>> made = P::properties();
    if constexpr (requires { P::history; }) {
      made.push_back(
          {linearizable_name, linearizable_sentence, PropertyKind::always, linearizable<P>, true});
    }
    return made;
  }();
  return all;
}

}  // namespace netsplit::check
