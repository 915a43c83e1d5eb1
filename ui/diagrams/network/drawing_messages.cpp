// The network's drawing: messages, what happened to them, and the knife.
#include <algorithm>
#include <string>

#include "ui/diagrams/network/drawing.h"
#include "ui/toolkit/symbols.h"

namespace netsplit::ui {
namespace {

constexpr std::int64_t drawn_token_max = 999;  // a longer number would make a huge hexagon

}  // namespace

void NetworkDrawing::draw_messages(const Scene& scene) {
  const WorldSnapshot& moment = scene.moment;
  const std::size_t count = moment.messages.size();
  const Palette& p = palette();
  if (count > labelled_messages_max * 5) {
    const float r = px(count > 1000 ? 1.6f : 2.6f);
    for (std::size_t i = 0; i < count; ++i) {
      const ImVec2 at = scene.network.messages[i].at;
      if (!whole_.contains(at)) continue;
      surface_.fill(Rect::between(at - ImVec2(r, r), at + ImVec2(r, r)),
                    symbols::message_color(moment.messages[i].kind), 0);
    }
    return;
  }
  const bool small = count > labelled_messages_max;
  for (std::size_t i = 0; i < count; ++i) {
    const MessageView& message = moment.messages[i];
    if (!rows_.empty() && message.status == MessageStatus::waiting) continue;  // in an inbox
    const ImVec2 at = scene.network.messages[i].at;
    const ImU32 color = symbols::message_color(message.kind);
    const Surface surface = surface_.dimmed(focus_.dims(message.from, message.to, message.kind));
    const bool moving = message.status == MessageStatus::in_flight && !scene.reduced_motion;
    if (moving && message.from != message.to) {
      const Route route = route_between(scene, message.from, message.to, moment.detailed());
      const float part = message_part(scene, message, route);
      // What carries something stands out from the quiet links.
      if (!small) surface.path(route.points(0, part), with_alpha(color, 0.28f), px(2));
      const ImVec2 behind = route.at(std::max(0.f, part - route.part_of(px(small ? 14 : 34))));
      surface.tail(behind, at, with_alpha(color, 0.75f), px(small ? 3 : 5));
    }
    const bool chosen = message.id == scene.selected_message;
    const bool hot = gesture_.over.message == static_cast<std::int64_t>(i);
    const std::int64_t token = i < moment.labels.size() ? moment.labels[i].token : 0;
    float radius = px(small ? 3.5f : 6);
    if (token > 0 && token <= drawn_token_max && moment.detailed()) {
      radius = symbols::token_radius(std::to_string(token));
      symbols::token(surface, at, std::to_string(token), scene.stage.are_tokens_checked);
    } else {
      symbols::message(surface, at, message.kind, radius, color);
    }
    if (chosen || hot) surface_.ring(at, radius + px(6), chosen ? p.orange : p.text, px(1.6f));
    if (!small) taken_.push_back(Rect{at.x, at.y, 0, 0}.grown(radius + px(1)));
  }
}

ImVec2 NetworkDrawing::loss_place(const Scene& scene, const LostMessage& loss) const {
  const Route route = route_between(scene, loss.from, loss.to, scene.moment.detailed());
  float part = loss.part;
  // At a cut it stops before the scissors.
  if (loss.at_cut) part = scissors_part(scene, loss.from, loss.to) - route.part_of(px(26));
  const float edge = std::min(0.5f, route.part_of(px(13)));
  // It slides along the link to keep off the marks of other losses.
  for (const float slide : {0.f, -16.f, 16.f, -32.f, 32.f}) {
    const ImVec2 at = route.at(std::clamp(part + route.part_of(px(slide)), edge, 1 - edge));
    const auto touches = [&](const auto& other) { return length(other.second - at) < px(14); };
    if (std::none_of(losses_.begin(), losses_.end(), touches)) return at;
  }
  return route.at(std::clamp(part, edge, 1 - edge));
}

// A cross stands where a message was lost, and fades shortly before it disappears.
void NetworkDrawing::draw_losses(const Scene& scene) {
  losses_.clear();
  for (const LostMessage& loss : recent_losses(scene)) {
    const ImVec2 at = loss_place(scene, loss);
    losses_.emplace_back(loss, at);
    symbols::lost(surface_, at, scene.moment.detailed() ? 1.f : 0.6f,
                  std::min(1.f, 0.4f + 3 * (1 - loss.age)));
    taken_.push_back(Rect{at.x, at.y, 0, 0}.grown(px(8)));
  }
}

}  // namespace netsplit::ui
