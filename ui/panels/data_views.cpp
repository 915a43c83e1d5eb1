// Where the window shows the data views: beside the network, or else in a column or a phone's
// sheet.
#include "ui/panels/panels.h"

namespace netsplit::ui {

void views_region(const Scene& scene, Controls& controls, Panels& panels) {
  const Rect& place = scene.places.views;
  const float tools = px(62);  // they float over the top
  begin_region("above views", {place.x, place.y, place.w, tools}, palette().ground);
  end_region();
  const Rect below{place.x, place.y + tools, place.w, place.h - tools};
  begin_region("views", below, palette().ground, Region::scrolls);
  const Rect room{below.x + px(2), below.y + px(1) - ImGui::GetScrollY(), below.w - px(16),
                  below.h - px(12)};
  const float height = panels.views.draw(scene, ImGui::GetWindowDrawList(), room);
  controls.add("views", {room.x, room.y, room.w, height});
  ImGui::SetCursorScreenPos({room.x, room.y + height + px(4)});
  ImGui::Dummy({1, 1});
  end_region();
}

void views_panel(const Scene& scene, Controls& controls, Panels& panels, Column& column,
                 float height) {
  if (!scene.open() || scene.views.empty()) return;
  const Rect room{column.x(), column.y(), column.width(), height};
  const float used =
      panels.views.draw(scene, ImGui::GetWindowDrawList(), room, panels.compare.overlaid(scene));
  controls.add("views", column.take(used));
  column.skip(12);
}

}  // namespace netsplit::ui
