// Which inputs a screen offers on each node, link and message, and what their buttons are called.
#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "core/scenario/playgrounds/playground.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

struct NetworkTarget {
  ToolTarget kind{};
  std::size_t index = 0;  // in the scene's `moment`

  NodeId node() const { return {static_cast<std::int32_t>(index)}; }
};

struct Offers {
  // The inputs that the user may apply to this target now. Empty means that nothing is offered.
  std::function<std::vector<Input>(const NetworkTarget&)> of;
  bool are_ringed = false;    // every target that has an offer gets a ring
  bool is_immediate = false;  // a click applies the only offer of its target, without a button
  bool draws_walls = false;   // a long drag partitions the nodes, whatever the links offer
  Phrase hint = {};           // shown after a click on a target that has no offer

  std::vector<Input> on(const NetworkTarget& target) const {
    return of ? of(target) : std::vector<Input>();
  }
};

// Pause, crash, isolate, cut, drop, delay and duplicate.
std::span<const Action> common_faults();
// The faults among `allowed` that apply to the target now, and the repairs of its present faults.
// The scene and `allowed` must outlive the result.
Offers fault_offers(const Scene& scene, std::span<const Action> allowed);
// Offers each of these inputs on the node, the links or the messages that it would strike. An input
// that selects messages by a pattern is narrowed to the target; all others stay unchanged.
Offers listed_offers(const Scene& scene, std::vector<Input> inputs);

struct OfferButton {
  std::string name;  // among the window's controls
  std::string label;
  std::string tip = {};
};

// One button for each of the target's inputs, in the same order.
std::vector<OfferButton> offer_buttons(const Scene& scene, const NetworkTarget& target,
                                       std::span<const Input> inputs);

}  // namespace netsplit::ui
