// Where the window shows the data views: beside the network, or else in a column or a phone's
// sheet. Also the buttons that add and remove the reader's own plots.
#include "ui/diagrams/playground_picture.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

void plot_close_buttons(Scene& scene, Controls& controls, const ViewStack& stack) {
  const float side = px(controls.touch ? 44 : 30);
  for (std::size_t i = 0; i < scene.views.reader_plot_count(); ++i) {
    const Rect& card = stack.cards()[i];
    if (button(controls, "plot.close." + std::to_string(i),
               {card.right() - side - px(1), card.y + px(1), side, side},
               {.icon = Icon::close, .tip = t("Remove the plot"), .plain = true}))
      scene.views.close_plot(i);
  }
}

// The lab's timeline is in true time, so a playground's diagram by wall clocks gets a card above
// the views. Returns the height used, as ViewStack::draw does.
float draw_lab_views(Scene& scene, Panels& panels, const Rect& room,
                     std::span<const views::Overlaid> overlaid = {}) {
  const Surface surface = ImGui::GetWindowDrawList();
  if (!shows_clock_faces(scene) || !pictures_diagram(scene))
    return panels.views.draw(scene, surface, room, overlaid);
  const Rect card{room.x, room.y, room.w, px(180)};
  const Rect title{card.x + px(10), card.y + px(4), card.w - px(20), px(24)};
  draw::card(surface, card, palette().line, palette().panel, px(9));
  draw::text_in(surface, title, Type::strong, palette().text, picture_title(scene));
  draw_playground_picture(scene, panels.by_wall_clocks, surface,
                          Rect::between({card.x, title.bottom()}, card.max()),
                          recent_period(scene, card.w));
  const float used = card.h + px(8);
  return used + panels.views.draw(scene, surface, {room.x, room.y + used, room.w, room.h - used},
                                  overlaid);
}

}  // namespace

float plot_toggle_width(const Controls& controls) { return px(controls.touch ? 44 : 22); }

void plot_toggle(Workspace& workspace, const Rect& row, const PlottedValue& value) {
  const Palette& p = palette();
  const float width = plot_toggle_width(workspace.controls);
  const Rect area{row.right() - width + px(6), row.y, width, row.h};
  const std::string argument = (value.node.empty() ? "" : value.node + ",") + value.name;
  const Touch touch = touch_area(workspace.controls, "plot." + argument, area);
  const bool on = workspace.views.is_plotted(value);
  ImDrawList* list = ImGui::GetWindowDrawList();
  const ImVec2 center{area.right() - px(11), area.center().y};
  if (on) draw::fill(list, {center.x - px(10), center.y - px(9), px(20), px(18)}, p.sky, px(4));
  draw_icon(list, Icon::plot, center, px(12), on ? p.ground : touch.hovered ? p.text : p.muted);
  if (touch.hovered) tip(on ? t("Remove the plot") : t("Plot this value over time"));
  if (touch.pressed) workspace.command("plot", argument);
}

void views_region(Scene& scene, Controls& controls, Panels& panels) {
  const Rect& place = scene.places.views;
  const float tools = px(62);  // they float over the top
  begin_region("above views", {place.x, place.y, place.w, tools}, palette().ground);
  end_region();
  const Rect below{place.x, place.y + tools, place.w, place.h - tools};
  begin_region("views", below, palette().ground, Region::scrolls);
  const Rect room{below.x + px(2), below.y + px(1) - ImGui::GetScrollY(), below.w - px(16),
                  below.h - px(12)};
  const float height = draw_lab_views(scene, panels, room);
  controls.add("views", {room.x, room.y, room.w, height});
  plot_close_buttons(scene, controls, panels.views);
  end_scrolling_region(room.y + height + px(4));
}

void views_panel(Scene& scene, Controls& controls, Panels& panels, Column& column, float height) {
  if (scene.views.empty()) return;
  const Rect room{column.x(), column.y(), column.width(), height};
  const float used = draw_lab_views(scene, panels, room, panels.compare.overlaid(scene));
  controls.add("views", column.take(used));
  plot_close_buttons(scene, controls, panels.views);
  column.skip(12);
}

}  // namespace netsplit::ui
