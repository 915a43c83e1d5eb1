#include "ui/diagrams/views/stage.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <vector>

#include "ui/text/strings.h"
#include "ui/toolkit/cells.h"

namespace netsplit::ui {
namespace {

using views::Subject;

constexpr float card_padding_css = 10;
constexpr float card_title_css = 24;
constexpr float card_gap_css = 8;
constexpr float more_rows_css = 16;
constexpr float plot_growth_max_css = 110;

struct StackLayout {
  float zoom;
  std::size_t rows_max;
};
constexpr std::array<StackLayout, 8> stack_layouts{
    {{1.4f, 12}, {1.25f, 12}, {1.12f, 12}, {1, 12}, {1, 8}, {0.92f, 7}, {0.92f, 5}, {0.92f, 4}}};
constexpr StackLayout compact_layout = stack_layouts[5];

const views::Painter& painter_of(const viz::DataView& view) {
  static const std::array painters{
      &views::table_painter, &views::queue_painter, &views::log_painter,
      &views::tree_painter,  &views::ring_painter,  &views::clocks_painter,
      &views::plot_painter,  &views::steps_painter, &views::sets_painter};
  return *painters[static_cast<std::size_t>(view.kind)];
}

std::size_t rows_left_out(const Subject& subject) {
  if (!painter_of(subject.view()).limits_rows) return 0;
  return subject.view().rows.size() - subject.row_count();
}

float note_indent(const viz::DataView& view) {
  return cells::sign(view.note_status) == Icon::none ? 0 : px(17);
}

float note_height(const viz::DataView& view, float width) {
  if (view.note.empty()) return 0;
  return px(4) +
         draw::paragraph(nullptr, 0, 0, width - note_indent(view), Type::body, 0, view.note);
}

// What lies above and below the view itself.
float card_margins(const Subject& subject, float inner_width) {
  return px(card_title_css + card_padding_css + 4) + note_height(subject.view(), inner_width) +
         (rows_left_out(subject) > 0 ? px(more_rows_css) : 0);
}

void draw_card(const Subject& subject, Surface surface, const Rect& card) {
  const Palette& p = palette();
  const viz::DataView& view = subject.view();
  draw::card(surface, card, p.line, p.panel, px(9));
  Rect title{card.x + px(card_padding_css), card.y + px(4), card.w - 2 * px(card_padding_css),
             px(card_title_css)};
  const Rect body{title.x, title.bottom(), title.w, card.h - card_margins(subject, title.w)};
  if (view.owner != nobody) {
    const std::string owner = subject.scene.session().node_name(view.owner);
    const float width = std::min(draw::text_width(Type::caption, owner) + 1, title.w * 0.4f);
    title.w -= width;
    draw::text_in(surface, {title.right(), title.y, width, title.h}, Type::caption, p.muted, owner);
  }
  draw::text_in(surface, title, Type::strong, p.text, view.title);
  painter_of(view).draw(subject, surface, body);
  float y = body.bottom();
  if (const std::size_t more = rows_left_out(subject); more > 0) {
    draw::text_in(surface, {body.x, y, body.w, px(more_rows_css)}, Type::small, p.muted,
                  t("{} more rows", {more}));
    y += px(more_rows_css);
  }
  const ImU32 color = cells::ink(view.note_status, p.text);
  if (view.note.empty()) return;
  draw_icon(surface, cells::sign(view.note_status), {body.x + px(6), y + px(13.5f)}, px(12), color);
  draw::paragraph(surface, body.x + note_indent(view), y + px(4), body.w - note_indent(view),
                  Type::body, color, view.note);
}

// A picture of this size is drawn with the usual type.
constexpr float picture_width_css = 440;
constexpr float picture_height_css = 212;
constexpr float picture_one_line_css = 680;  // a note usually fits into a line of this width
constexpr std::size_t picture_rows_min = 4;

// Draws the note, centred, at the bottom of `rect`, and returns the height that it takes. A short
// note takes as much as a usual one, so that the picture above it stays still.
float draw_picture_note(const viz::DataView& view, Surface surface, const Rect& rect) {
  if (view.note.empty()) return 0;
  const float indent = note_indent(view);
  const float width = rect.w * 0.97f - indent;
  std::vector<std::string_view> lines = draw::lines(Type::body, view.note, width);
  if (lines.size() == 2) {  // two lines of similar length read better than a line and a word
    const float half = draw::text_width(Type::body, view.note) / 2 + px(45);
    const auto even = draw::lines(Type::body, view.note, std::min(half, width));
    if (even.size() == 2) lines = even;
  }
  const float pitch = face(Type::body).size + px(1);
  const std::size_t usual = rect.w >= px(picture_one_line_css) ? 1 : 2;
  const float height = pitch * static_cast<float>(std::max(lines.size(), usual)) + px(4);
  const ImU32 color = cells::ink(view.note_status, palette().text);
  Rect line{rect.x + indent - 1, rect.bottom() - height + px(3), rect.w - indent + 2, pitch};
  if (!lines.empty()) {
    const float x = line.center().x - draw::text_width(Type::body, lines[0]) / 2 - px(12);
    draw_icon(surface, cells::sign(view.note_status), {x, line.center().y}, px(12), color);
  }
  for (const std::string_view text : lines) {
    draw::text_in(surface, line, Type::body, color, text, Align::center);
    line.y += pitch;
  }
  return height;
}

void draw_picture_body(Subject subject, Surface surface, const Rect& room) {
  const views::Painter& painter = painter_of(subject.view());
  const auto height = [&] {
    return painter.measure(subject, room.w).height +
           (rows_left_out(subject) > 0 ? px(more_rows_css) : 0);
  };
  while (subject.rows_max > picture_rows_min && height() > room.h) --subject.rows_max;
  // Steps and plots adapt to a low rectangle. The other kinds have to shrink.
  const viz::Kind kind = subject.view().kind;
  const bool adapts =
      kind == viz::Kind::plot || (kind == viz::Kind::steps && height() <= room.h * 1.4f);
  // A table may also grow. It leaves room for more rows, so that a new one does not resize it.
  const float table_width = room.w - px(24);
  float zoom_max = 1;
  if (kind == viz::Kind::table) {
    const float width = std::max(painter.measure(subject, room.w).width, px(300));
    zoom_max = std::clamp(std::min(table_width / width, room.h / px(130)), 1.f, 1.4f);
  }
  const Zoom zoom(adapts ? 1 : std::clamp(room.h / std::max(height(), 1.f), 0.4f, zoom_max));
  const std::size_t more = rows_left_out(subject);
  const views::Size size = painter.measure(subject, room.w);
  Rect body = room;
  if (more > 0) body.h -= px(more_rows_css);
  if (kind != viz::Kind::plot) body.h = std::min(body.h, size.height * painter.stretch_max);
  if (kind == viz::Kind::table) body.w = std::min(table_width, std::max(size.width, px(400)));
  body.x += std::round((room.w - body.w) / 2);
  body.y += std::round((room.h - body.h - (more > 0 ? px(more_rows_css) : 0)) / 2);
  painter.draw(subject, surface, body);
  if (more == 0) return;
  draw::text_in(surface, {body.x, body.bottom(), body.w, px(more_rows_css)}, Type::small,
                palette().muted, t("{} more rows", {more}));
}

struct MeasuredStack {
  std::vector<float> heights;  // of the cards
  float height = 0;
  bool too_wide = false;
};

}  // namespace

float ViewStack::draw(const Scene& scene, Surface surface, const Rect& room,
                      std::span<const views::Overlaid> overlaid) {
  std::vector<const viz::DataView*> all;
  for (const viz::DataView& view : scene.views.shown().all) all.push_back(&view);
  return draw(scene, all, surface, room, overlaid);
}

float ViewStack::draw(const Scene& scene, std::span<const viz::DataView* const> chosen,
                      Surface surface, const Rect& room,
                      std::span<const views::Overlaid> overlaid) {
  const std::size_t offered = scene.views.shown().all.size();
  const std::tuple size{scene.generation(), scene.views.reader_plot_count(),
                        offered - std::min(offered, chosen.size()), room.w, room.h};
  if (std::exchange(fitted_for_, size) != size) fit_ = 0;
  const auto subject = [&](std::size_t i) {
    return Subject{scene, *chosen[i], stack_layouts[fit_].rows_max, overlaid};
  };
  const auto measure = [&] {
    const Zoom zoom(stack_layouts[fit_].zoom);
    const float inner = room.w - 2 * px(card_padding_css);
    MeasuredStack stack{{}, -px(card_gap_css), inner < px(250)};
    for (std::size_t i = 0; i < chosen.size(); ++i) {
      const views::Size body = painter_of(*chosen[i]).measure(subject(i), inner);
      stack.heights.push_back(body.height + card_margins(subject(i), inner));
      stack.height += stack.heights.back() + px(card_gap_css);
      stack.too_wide = stack.too_wide || body.width > inner;
    }
    return stack;
  };
  MeasuredStack stack = measure();
  // Leaving out rows helps only with the height.
  const auto can_narrow = [&] { return stack_layouts[fit_].zoom > stack_layouts.back().zoom; };
  while (fit_ + 1 < stack_layouts.size() &&
         (stack.height > room.h || (stack.too_wide && can_narrow()))) {
    ++fit_;
    stack = measure();
  }

  const Zoom zoom(stack_layouts[fit_].zoom);
  const auto plots = std::count_if(chosen.begin(), chosen.end(), [](const viz::DataView* view) {
    return view->kind == viz::Kind::plot;
  });
  const float growth =
      std::clamp((room.h - stack.height) / std::max(1.f, static_cast<float>(plots)), 0.f,
                 px(plot_growth_max_css));
  float y = room.y;
  cards_.clear();
  for (std::size_t i = 0; i < chosen.size(); ++i) {
    const float height = stack.heights[i] + (chosen[i]->kind == viz::Kind::plot ? growth : 0);
    cards_.push_back({room.x, std::round(y), room.w, height});
    draw_card(subject(i), surface, cards_.back());
    y += height + px(card_gap_css);
  }
  return y - px(card_gap_css) - room.y;
}

void draw_view_picture(const Scene& scene, const viz::DataView& view, Surface surface,
                       const Rect& rect) {
  // Sets can trade width for height by wrapping, and a log by showing fewer entries.
  const bool wraps = view.kind == viz::Kind::sets && rect.h > rect.w * 0.75f;
  const bool shortens = view.kind == viz::Kind::log && rect.h > rect.w * 0.6f;
  const float width_css = picture_width_css * (wraps || shortens ? 0.8f : 1);
  const float fitting = std::min(rect.w / px(width_css), rect.h / px(picture_height_css));
  const Zoom zoom(std::clamp(std::round(fitting * 20) / 20, 0.9f, 1.8f));
  surface.clip(rect);
  const float margin = fitting >= 1 ? px(7) : 0;
  Rect room{rect.x + margin, rect.y, rect.w - 2 * margin, rect.h - margin};
  room.h -= draw_picture_note(view, surface, room);
  if (room.w > px(40) && room.h > px(20))
    draw_picture_body({scene, view, stack_layouts[0].rows_max, {}}, surface, room);
  surface.unclip();
}

float compact_card_height(const Scene& scene, const viz::DataView& view, float width,
                          std::span<const views::Overlaid> overlaid) {
  const Zoom zoom(compact_layout.zoom);
  const Subject subject{scene, view, compact_layout.rows_max, overlaid};
  const float inner = width - 2 * px(card_padding_css);
  return painter_of(view).measure(subject, inner).height + card_margins(subject, inner) +
         px(card_gap_css);
}

float view_column_width(const Scene& scene, float stage_width) {
  // While the editor is open the right column is covered, so the network makes do with less.
  if (scene.views.empty() || stage_width < px(scene.stage.has_scenario_editor ? 620 : 660))
    return 0;
  return std::round(
      std::clamp(stage_width * 0.38f, std::min(stage_width * 0.46f, px(350)), px(560)));
}

}  // namespace netsplit::ui
