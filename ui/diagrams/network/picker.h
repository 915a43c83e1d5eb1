// The gestures that every screen shares. A click on a node, a link or a message offers its actions
// beside it, and a drag between nodes cuts or heals links. A screen only chooses what is offered.
#pragma once

#include <cstdint>
#include <vector>

#include "ui/diagrams/network/drawing.h"
#include "ui/diagrams/network/offer_row.h"
#include "ui/diagrams/network/offers.h"
#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

// Turns the hand by the pointer's angle around its face since `pressed_at`, and holds playback.
void turn_clock(Scene& scene, NetworkDrawing::TurnedClock& turned, ImVec2 pressed_at);
// The input that sets the clock to its turned hand, or none if the hand has hardly moved.
std::vector<Input> clock_step_of(const NetworkDrawing::TurnedClock& turned);

class NetworkPicker {
 public:
  // Returns the inputs that the user has chosen in this frame; a drag can choose several.
  // Requires: `network` has just drawn the scene into `rect` of the current region.
  std::vector<Input> frame(Scene& scene, Controls& controls, const NetworkDrawing& network,
                           const Rect& rect, const Offers& offers);
  // A drag that begins on a clock face turns its hand, if a clock step is offered on that node.
  const NetworkDrawing::TurnedClock& turned_clock() const { return turned_; }

 private:
  enum class Press : std::uint8_t { none, click, stroke, turn };

  std::vector<Input> follow_pointer(Scene& scene, const NetworkDrawing& network, const Rect& rect,
                                    const Offers& offers);

  OfferRow row_;
  NetworkDrawing::TurnedClock turned_;
  Press press_ = Press::none;
  ImVec2 pressed_at_{0, 0};
};

}  // namespace netsplit::ui
