#include "ui/network/canvas.h"

#include <algorithm>
#include <utility>

#include "ui/text/strings.h"

namespace netsplit::ui {

void Canvas::frame(Workspace& workspace, const Rect& rect) {
  begin_region(region.c_str(), rect, palette().ground);
  const Surface surface = ImGui::GetWindowDrawList();
  grant(workspace);
  const bool fit = std::exchange(workspace.fit_wanted, false);
  if (arrange(workspace, rect, workspace.network, fit)) lasso_.clear();
  act(workspace, rect);
  // A gesture may have changed what waits and what is on its way.
  {
    const Zoom zoom(magnification_);
    measure(workspace, workspace.network);
  }
  gesture_ = gesture();
  draw(workspace, surface, workspace.network);
  for (const InboxRow& row : rows_) workspace.controls.add(row.control, row.rect);
  if (!bare) draw_narration(workspace, rect);
  draw_knife(workspace);
  draw_lasso(workspace);
  if (!bare) draw_hints(workspace, rect);
  explain(workspace);
  menus(workspace);
  end_region();
}

// What keys and commands have asked for since the last frame.
void Canvas::grant(Workspace& workspace) {
  const NetworkWish wish = std::exchange(workspace.network_wish, {});
  if (wish.zoom != 1) zoom_by(wish.zoom, area_.center());
  pan_ = pan_ + wish.pan;
  if (wish.press) enter(workspace);
}

Canvas::Gesture Canvas::gesture() const {
  Gesture now;
  now.over = hot_;
  now.pointer = ImGui::GetIO().MousePos;
  if (!moved_) return now;
  if (dragging_ == Drag::knife) now.cut = {pressed_at_, now.pointer};
  if (dragging_ == Drag::clock) {
    now.turned = dragged_;
    now.drift_ppm = drift_of_drag();
  }
  return now;
}

Canvas::Hit Canvas::hit(const Scene& scene, ImVec2 mouse) const {
  Hit found;
  const float finger = scene.touch ? 1.8f : 1.f;
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    if (!rows_[i].rect.contains(mouse)) continue;
    found.row = static_cast<std::int64_t>(i);
    found.message = rows_[i].message;
    return found;
  }
  float best = px(13) * finger;
  const bool rows = scene.moment.detailed();  // what waits is in an inbox
  for (std::size_t i = 0; i < scene.network.messages.size(); ++i) {
    if (rows && scene.moment.messages[i].status == MessageStatus::waiting) continue;
    const float d = length(scene.network.messages[i].at - mouse);
    if (d >= best) continue;
    best = d;
    found.message = static_cast<std::int64_t>(i);
  }
  best = std::max(scene.network.node_radius + px(5), px(12) * finger);
  for (std::size_t i = 0; i < scene.network.nodes.size(); ++i) {
    float d = length(scene.network.nodes[i] - mouse);
    // A clock belongs to its node.
    if (scene.tool == Tool::clock && scene.moment.detailed())
      d = std::min(d, length(clock_at(scene, i) - mouse) + scene.network.node_radius - px(10));
    if (d >= best) continue;
    best = d;
    found.node = NodeId{static_cast<std::int32_t>(i)};
  }
  // The other tools act on nodes and links; a message passing by must not take the click.
  if (scene.tool != Tool::select) found.message = -1;
  if (found.message >= 0) found.node = nobody;
  if (found.node != nobody || found.message >= 0) return found;
  best = px(9) * finger;
  for (std::size_t i = 0; i < scene.moment.links.size(); ++i) {
    const LinkShown& link = scene.moment.links[i];
    const float d = route_between(scene, link.a, link.b).distance_to(mouse);
    if (d >= best) continue;
    best = d;
    found.link = static_cast<std::int64_t>(i);
  }
  return found;
}

}  // namespace netsplit::ui
