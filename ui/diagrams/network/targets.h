// How the pointer, a stroke and the keyboard find nodes, links and messages in a drawn network.
// Every function requires that `network` has arranged the scene.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "ui/diagrams/network/drawing.h"
#include "ui/diagrams/network/offers.h"
#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

// The square around a node, a message or the middle of a link.
Rect target_square(const Scene& scene, const NetworkTarget& target);
// "node.alice", "link.alice,lock" or "message.7".
std::string target_control(const Scene& scene, const NetworkTarget& target);
// What a screen reader calls the target.
std::string target_title(const Scene& scene, const NetworkTarget& target);

enum class PassingMessages : std::uint8_t { count, ignored };

// A ringed target is preferred to any other. A link without an offer is never found.
std::optional<NetworkTarget> target_at(const Scene& scene, const NetworkDrawing& network,
                                       const Offers& offers, ImVec2 point,
                                       PassingMessages messages = PassingMessages::count);
// The same for a press. A moving message is hard to hit, so a near miss counts too.
std::optional<NetworkTarget> pressed_target(const Scene& scene, const NetworkDrawing& network,
                                            const Offers& offers, ImVec2 point);

// Whether the pointer has moved too far from where it was pressed for a click.
bool is_dragged_from(const Scene& scene, ImVec2 pressed_at);
// The wall from `from` to the pointer, or its repair. Without a wall, the cuts of the links on that
// stroke, or their repairs if all of them are cut.
std::vector<Input> stroke_inputs(const Scene& scene, const NetworkDrawing& network,
                                 const Offers& offers, ImVec2 from);
// Draws that stroke and marks the links that it will change, unless no link has an offer.
void draw_stroke(const Scene& scene, const NetworkDrawing& network, const Offers& offers,
                 ImVec2 from);

// Adds the targets to the controls, and draws the rings of ringed offers. Returns the target that
// the keyboard or a screen reader has pressed. Requires: inside the network's region.
std::optional<NetworkTarget> target_controls(const Scene& scene, Controls& controls,
                                             const NetworkDrawing& network, const Offers& offers);

}  // namespace netsplit::ui
