// Sets: members as circles, and groups of them as labelled outlines that may overlap.
#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <vector>

#include "ui/diagrams/views/view_drawing.h"
#include "ui/toolkit/cells.h"

namespace netsplit::ui::views {
namespace {

constexpr float member_pitch_min_css = 36;
constexpr float member_pitch_max_css = 170;
constexpr float member_radius_max_css = 42;
constexpr float member_note_css = 17;
constexpr float group_label_css = 20;
constexpr float group_padding_css = 6;
constexpr float group_offset_css = 5;  // keeps the edges of overlapping outlines apart
constexpr float sets_line_css = 138;
constexpr std::size_t members_unwrapped_max = 6;

std::size_t divided_up(std::size_t count, std::size_t by) {
  return std::max<std::size_t>(1, (count + by - 1) / by);
}

std::size_t member_lines_min(const viz::DataView& view, float width) {
  const auto fitting = static_cast<std::size_t>(std::max(1.f, width / px(member_pitch_min_css)));
  return divided_up(view.rows.size(), fitting);
}

Size measure_sets(const Subject& subject, float width) {
  return {px(250), static_cast<float>(member_lines_min(subject.view(), width)) * px(sets_line_css)};
}

struct SetsLayout {
  Rect rect;
  std::size_t lines, per_line;
  float pitch, line, radius;
  float notes = 0;  // their height; 0 if there are none or they would not fit

  SetsLayout(const viz::DataView& view, const Rect& room, std::size_t line_count)
      : rect(room),
        lines(line_count),
        per_line(divided_up(view.rows.size(), lines)),
        pitch(std::min(room.w / static_cast<float>(per_line), px(member_pitch_max_css))),
        line(room.h / static_cast<float>(lines)) {
    const bool has_notes = std::any_of(view.rows.begin(), view.rows.end(),
                                       [](const viz::Row& row) { return !row.note.empty(); });
    if (has_notes && pitch >= px(60)) notes = px(member_note_css);
    const float margins = 2 * px(group_label_css + group_padding_css + group_offset_css) + notes;
    radius = std::min({pitch * 0.39f, (line - margins) / 2, px(member_radius_max_css)});
    radius = std::max(radius, 1.f);
    line = std::min(line, 2 * radius + margins);
  }

  ImVec2 center(std::size_t member) const {
    const auto from_middle = [](std::size_t place, std::size_t count) {
      return static_cast<float>(place) + 0.5f - static_cast<float>(count) / 2;
    };
    return rect.center() + ImVec2(from_middle(member % per_line, per_line) * pitch,
                                  from_middle(member / per_line, lines) * line - notes / 2);
  }

  // One outline for each run of neighbouring members, the widest first.
  std::vector<Rect> outlines(std::vector<std::size_t> members) const {
    std::sort(members.begin(), members.end());
    members.erase(std::unique(members.begin(), members.end()), members.end());
    const ImVec2 reach{pitch / 2 - std::max(px(1.5f), (pitch - px(70)) * 0.1f),
                       radius + px(group_padding_css)};
    std::vector<Rect> runs;
    for (std::size_t i = 0; i < members.size(); ++i) {
      const ImVec2 at = center(members[i]);
      if (i > 0 && members[i] == members[i - 1] + 1 && members[i] % per_line != 0) {
        runs.back().w += pitch;
      } else {
        runs.push_back(Rect::between(at - reach, at + reach + ImVec2(0, notes)));
      }
    }
    const auto is_narrower = [](const Rect& a, const Rect& b) { return a.w < b.w; };
    if (!runs.empty()) std::swap(runs[0], *std::max_element(runs.begin(), runs.end(), is_narrower));
    return runs;
  }
};

// A group's label goes above it, unless the group or its label would meet one that is there.
void draw_groups(const viz::DataView& view, const SetsLayout& layout, Surface surface) {
  const Palette& p = palette();
  const std::array colors{p.sky, p.pink, p.kinds[2], p.kinds[3]};
  std::vector<Rect> above;
  for (std::size_t i = 0; i < view.groups.size(); ++i) {
    const viz::Group& group = view.groups[i];
    std::vector<Rect> outlines = layout.outlines(group.rows);
    if (outlines.empty()) continue;
    const Icon icon = cells::sign(group.status);
    const float indent = icon == Icon::none ? 0 : px(17);
    Rect label{0, outlines[0].y - px(group_label_css), 0, px(group_label_css)};
    label.w = std::min(draw::text_width(Type::strong, group.label) + indent + 1, layout.rect.w);
    label.x = std::max(layout.rect.x, std::min(outlines[0].center().x - label.w / 2,
                                               layout.rect.right() - label.w));
    const Rect spaced{label.x - px(8), label.y, label.w + px(16), label.h - px(group_offset_css)};
    const bool is_below = std::any_of(above.begin(), above.end(), [&](const Rect& taken) {
      return taken.overlaps(spaced) || taken.overlaps(outlines[0]);
    });
    if (!is_below) {
      above.insert(above.end(), outlines.begin(), outlines.end());
      above.push_back(spaced);
    }
    const ImU32 color = cells::ink(group.status, colors[i % colors.size()]);
    for (Rect& outline : outlines) {
      outline.h += px(group_offset_css);
      if (!is_below) outline.y -= px(group_offset_css);
      const float rounding = std::min(outline.w, outline.h) * 0.17f;
      draw::fill(surface, outline, with_alpha(color, 0.09f), rounding);
      draw::frame(surface, outline, color, rounding, px(1.3f));
    }
    label.y = is_below ? outlines[0].bottom() : outlines[0].y - label.h;
    draw_icon(surface, icon, {label.x + px(6), label.center().y}, px(12), color);
    draw::text_in(surface, {label.x + indent, label.y, label.w - indent, label.h}, Type::strong,
                  color, group.label);
  }
}

void draw_member(const Subject& subject, const viz::Row& row, Surface surface, ImVec2 at,
                 float radius) {
  const Palette& p = palette();
  const Condition condition = subject.condition(row);
  const bool is_gone = condition != Condition::up && condition != Condition::paused;
  const bool is_marked = cells::sign(row.status) != Icon::none;
  const bool is_faint = is_gone || row.status == viz::Status::muted;
  const ImU32 color = is_faint ? p.faint : cells::ink(row.status, p.muted);
  surface.disc(at, radius, mix(p.node, color, is_marked && !is_gone ? 0.24f : 0.f));
  if (condition == Condition::paused) draw::hatch_circle(surface, at, radius, p.strong_line);
  constexpr int dashes = 14;
  for (int i = 0; is_gone && i < dashes; ++i) {
    const float from = 2 * pi * static_cast<float>(i) / dashes;
    surface.arc(at, radius, from, from + pi / dashes, 3, p.muted, px(1.5f));
  }
  if (!is_gone) surface.ring(at, radius, color, px(is_marked ? 2.4f : 1.5f));
  const ImU32 ink = is_faint ? p.muted : p.text;
  const bool is_small = radius < px(24);
  const Rect inner{at.x - radius * 0.92f, at.y - radius, radius * 1.84f, 2 * radius};
  const auto write = [&](float middle, Type type, std::string_view text) {
    draw::text_in(surface, {inner.x, inner.y + radius * middle, inner.w, inner.h}, type, ink, text,
                  Align::center);
  };
  write(row.cells.empty() ? 0 : -0.38f, is_small ? Type::small : Type::body, row.label);
  if (!row.cells.empty()) {
    const Zoom zoom(radius >= px(32) ? 1.35f : 1);
    write(is_small ? 0.34f : 0.26f, is_small ? Type::caption_strong : Type::title,
          subject.text(row.cells[0]));
  }
  const float corner = radius * (is_small ? 0.8f : 0.72f);
  if (!is_gone)
    cells::draw_badge(surface, at + ImVec2(corner, -corner), px(is_small ? 5 : 8), row.status);
}

void draw_sets(const Subject& subject, Surface surface, const Rect& rect) {
  const viz::DataView& view = subject.view();
  SetsLayout layout(view, rect, member_lines_min(view, rect.w));
  // Many members take another line if that makes them much larger.
  const SetsLayout wrapped(view, rect, layout.lines + 1);
  if (view.rows.size() > members_unwrapped_max && wrapped.radius > layout.radius * 1.3f)
    layout = wrapped;
  draw_groups(view, layout, surface);
  for (std::size_t i = 0; i < view.rows.size(); ++i) {
    const viz::Row& row = view.rows[i];
    const ImVec2 at = layout.center(i);
    draw_member(subject, row, surface, at, layout.radius);
    if (layout.notes == 0) continue;
    const Rect note{at.x - layout.pitch / 2, at.y + layout.radius + px(2), layout.pitch,
                    layout.notes};
    draw::text_in(surface, note, Type::caption, cells::ink(row.status, palette().muted), row.note,
                  Align::center);
  }
}

}  // namespace

const Painter sets_painter{measure_sets, draw_sets, 3};

}  // namespace netsplit::ui::views
