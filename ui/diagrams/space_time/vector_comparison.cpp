#include "ui/diagrams/space_time/vector_comparison.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "ui/text/strings.h"
#include "ui/toolkit/cells.h"

namespace netsplit::ui {
namespace {

constexpr float comparison_width_css = 340;
constexpr float comparison_padding_css = 12;
constexpr float comparison_title_css = 32;
constexpr float comparison_row_css = 24;
constexpr float comparison_label_css = 112;

// The entries stand in columns. Each event has a row, and a row of signs lies between the two.
struct VectorGrid {
  Rect rect;
  float column_width = 0;

  Rect label(int row) const {
    return {rect.x, rect.y + px(comparison_row_css) * static_cast<float>(row),
            px(comparison_label_css), px(comparison_row_css)};
  }
  Rect entry(int row, std::size_t column) const {
    const Rect left = label(row);
    return {left.right() + column_width * static_cast<float>(column), left.y, column_width - px(3),
            left.h};
  }
};

// Entries that are larger than the other event's are filled.
void draw_vector_row(const Scene& scene, Surface surface, const VectorGrid& grid, int row,
                     const EventPair& events) {
  const Palette& p = palette();
  const Event& event = scene.timeline->trace()[events.first];
  const Rect label = grid.label(row);
  // The same ring marks the event in the diagram.
  surface.ring({label.x + px(5), label.center().y}, px(4.5f),
               events.first == scene.selected_event ? p.orange : p.text, px(1.5f));
  draw::text_in(surface, {label.x + px(15), label.y, label.w - px(19), label.h}, Type::caption,
                p.text, scene.session().node_name(event.node) + ", " + clock_text(event.at_us, 2));
  const auto& own = scene.views.stamp_of(events.first)->counts;
  const auto& other = scene.views.stamp_of(events.second)->counts;
  for (std::size_t i = 0; i < own.size(); ++i) {
    const ImU32 color = cells::node_color(i);
    const bool larger = own[i] > other[i];
    draw::card(surface, grid.entry(row, i), color, larger ? color : p.panel, px(4));
    draw::text_in(surface, grid.entry(row, i), Type::mono, larger ? p.ground : p.text,
                  std::to_string(own[i]), Align::center);
  }
}

void draw_vector_grid(const Scene& scene, Surface surface, const Rect& rect,
                      const EventPair& events) {
  const auto& a = scene.views.stamp_of(events.first)->counts;
  const auto& b = scene.views.stamp_of(events.second)->counts;
  const float room = rect.w - px(comparison_label_css);
  const VectorGrid grid{rect, std::min(px(56), room / static_cast<float>(a.size()))};
  for (std::size_t i = 0; i < a.size(); ++i) {
    if (std::ssize(a) == scene.session().node_count()) {
      draw::text_in(surface, grid.entry(0, i), Type::small, cells::node_color(i),
                    scene.session().node_name({static_cast<std::int32_t>(i)}), Align::center);
    }
    const char* sign = a[i] == b[i] ? "=" : a[i] < b[i] ? "<" : ">";
    draw::text_in(surface, grid.entry(2, i), Type::mono,
                  a[i] == b[i] ? palette().muted : palette().text, sign, Align::center);
  }
  draw_vector_row(scene, surface, grid, 1, events);
  draw_vector_row(scene, surface, grid, 3, {events.second, events.first});
}

// At the lower right of the canvas, so that the diagram stays free for selecting events.
Rect comparison_place(const Scene& scene, float width, float height) {
  const Rect& canvas = scene.places.canvas;
  return {std::round(canvas.right() - width - px(8)),
          std::round(std::max(canvas.y, canvas.bottom() - height - px(8))), width, height};
}

void begin_comparison(const Rect& card) {
  begin_region("vector comparison", card, IM_COL32(0, 0, 0, 0), Region::floats);
  draw::card(ImGui::GetWindowDrawList(), card, palette().strong_line, palette().raised, px(9));
}

void draw_comparison_hint(const Scene& scene) {
  const std::string_view hint = t("Select a second event to compare the vectors");
  const Rect card = comparison_place(scene, draw::text_width(Type::caption, hint) + px(24), px(28));
  begin_comparison(card);
  draw::text_in(ImGui::GetWindowDrawList(), card, Type::caption, palette().text, hint,
                Align::center);
  end_region();
}

}  // namespace

void vector_comparison_card(Playback& playback, EventIndex pointed_at) {
  const RunViews& views = playback.views;
  const viz::Cell* selected = views.stamp_of(playback.selected_event);
  if (selected == nullptr || selected->counts.empty()) return;
  EventPair events{playback.selected_event, pointed_at};
  if (!views.can_compare(events)) events = playback.compared_events;
  if (events.first != playback.selected_event || !views.can_compare(events))
    return draw_comparison_hint(playback);

  const std::string verdict = vector_order_text(*selected, *views.stamp_of(events.second));
  const float padding = px(comparison_padding_css);
  const float room = playback.places.canvas.w - px(16);
  const float width =
      playback.places.form == Form::narrow ? room : std::min(px(comparison_width_css), room);
  const float inner = width - 2 * padding;
  const float grid_height = 4 * px(comparison_row_css);
  const Rect card =
      comparison_place(playback, width,
                       px(comparison_title_css) + grid_height + px(6) + padding +
                           draw::paragraph(nullptr, 0, 0, inner, Type::body, 0, verdict));
  begin_comparison(card);
  playback.controls.add("comparison", card);
  ImDrawList* list = ImGui::GetWindowDrawList();
  const float side = px(playback.touch ? 44 : comparison_title_css);
  const Rect title{card.x + padding, card.y + px(2), inner - side, px(comparison_title_css - 2)};
  draw::text_in(list, title, Type::strong, palette().text, t("Vector clocks, entry by entry"));
  const Rect grid{title.x, title.bottom(), inner, grid_height};
  draw_vector_grid(playback, list, grid, events);
  draw::paragraph(list, grid.x, grid.bottom() + px(6), inner, Type::body, palette().text, verdict);
  if (button(playback.controls, "comparison.close", {card.right() - side, card.y, side, side},
             {.icon = Icon::close, .tip = t("Close"), .plain = true}))
    playback.selected_event = no_event;
  end_region();
}

}  // namespace netsplit::ui
