#include "ui/diagrams/sequence/sequence_drawing.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <vector>

#include "ui/toolkit/icons.h"

namespace netsplit::ui {
namespace {

using SequenceKind = ExplainedStep::Kind;

// None of these resembles the colours of faults and violations.
ImU32 handler_color(const ExplainedHandler& handler) {
  const Palette& p = palette();
  const std::array colors{p.sky, p.pink, p.kinds[2], p.kinds[1], p.kinds[5], p.kinds[3]};
  return colors[handler.color % colors.size()];
}

void draw_sequence_text(Surface surface, ImVec2 origin, const SequenceText& block, ImU32 ink) {
  const Face type = face(block.type);
  const float x = origin.x + block.rect.x;
  float baseline = origin.y + block.rect.y + (type.line + type.cap) / 2;
  for (const SequenceText::Line& line : block.lines) {
    if (!line.tag.empty())
      draw::text(surface, x, std::round(baseline), Type::caption, palette().muted, line.tag);
    if (!line.text.empty())
      draw::text(surface, x + line.indent, std::round(baseline), block.type, ink, line.text);
    baseline += type.line;
  }
}

// Without a border, the card only fades the lines behind its text.
void draw_sequence_card(Surface surface, ImVec2 origin, const SequenceText& block, ImU32 ink,
                        ImU32 border = 0) {
  if (block.lines.empty()) return;
  const Rect text{origin.x + block.rect.x, origin.y + block.rect.y, block.rect.w, block.rect.h};
  if (border == 0) {
    draw::fill(surface, {text.x - px(3), text.y, text.w + px(6), text.h},
               with_alpha(palette().ground, 0.86f), px(4));
  } else {
    const Rect card = text.grown(px(4));
    draw::card(surface, {card.x - px(3), card.y, card.w + px(6), card.h}, border, palette().raised,
               px(6));
  }
  draw_sequence_text(surface, origin, block, ink);
}

}  // namespace

ImU32 SequenceDrawing::color_of(const ExplainedStep& step) const {
  const Palette& p = palette();
  if (step.is_evidence) return p.vermilion;
  const bool is_timeout = step.kind == SequenceKind::timer && step.is_code;
  if (step.is_fault || step.is_late || is_timeout || step.kind == SequenceKind::lost ||
      (step.kind == SequenceKind::in_flight && !explanation_.property.empty()))
    return p.orange;
  if (!step.is_message()) return p.muted;
  const std::optional<std::size_t> handler =
      step.sender_handler ? step.sender_handler : step.handler;
  return handler ? handler_color(explanation_.handlers[*handler]) : p.sky;
}

void SequenceDrawing::draw_names(Surface surface, ImVec2 origin) const {
  const Palette& p = palette();
  const bool staggers = layout_.staggers_names();
  const Type type = staggers ? Type::caption_strong : Type::strong;
  const float room = (staggers ? 2.f : 1.f) * layout_.column_width() - px(4);
  for (std::size_t node = 0; node < explanation_.nodes.size(); ++node) {
    const std::string& name = explanation_.nodes[node];
    const float x = origin.x + layout_.column_x(node);
    const float natural = draw::text_width(type, name) + px(staggers ? 12 : 24);
    const float card_width = std::min(room, std::max(px(staggers ? 0 : 84), natural));
    const float left = std::min(x - card_width / 2, origin.x + width() - px(2) - card_width);
    const float top = staggers ? 3 + 25 * static_cast<float>(node % 2) : 6;
    const Rect card{left, origin.y + px(top), card_width, px(staggers ? 22 : 32)};
    draw::line(surface, {x, card.bottom()}, {x, origin.y + names_height()}, p.strong_line,
               px(1.5f));
    draw::card(surface, card, p.strong_line, p.raised, px(7));
    draw::text_in(surface, card.grown(-px(3)), type, p.text, name, Align::center);
  }
}

// A hatched bar covers the lifeline while its node is paused, down or absent.
void SequenceDrawing::draw_lifelines(Surface surface, ImVec2 origin) const {
  const Palette& p = palette();
  const std::vector<ExplainedStep>& steps = explanation_.steps;
  const std::vector<SequenceRow>& rows = layout_.rows();
  const float end = steps.size() < rows.size() ? rows.back().top : height();
  for (std::size_t node = 0; node < explanation_.nodes.size(); ++node) {
    const float x = origin.x + layout_.column_x(node);
    draw::line(surface, {x, origin.y}, {x, origin.y + end}, p.strong_line, px(1.5f));
  }
  for (std::size_t i = 0; i < layout_.bars().size(); ++i) {
    const Rect& bar = layout_.bars()[i].rect;
    draw::fill(surface, {origin.x + bar.x, origin.y + bar.y, bar.w, bar.h},
               handler_color(explanation_.handlers[i]), px(3));
  }
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (!steps[i].stops_node) continue;
    std::size_t last = i + 1;
    const auto continues = [&](const ExplainedStep& later) {
      const bool acts = later.kind != SequenceKind::lost && later.kind != SequenceKind::in_flight &&
                        later.kind != SequenceKind::network && later.kind != SequenceKind::fault;
      return !acts || later.node != steps[i].node;
    };
    while (last < steps.size() && continues(steps[last])) ++last;
    const float bottom = last < steps.size() ? rows[last].line_y : end;
    const Rect bar{origin.x + layout_.column_x(steps[i].node) - px(6), origin.y + rows[i].line_y,
                   px(12), bottom - rows[i].line_y};
    draw::fill(surface, bar, mix(p.ground, p.orange, 0.15f));
    draw::hatch_rect(surface, bar, p.orange);
  }
}

// A late message passes the steps that overtake it on a rail beside the step numbers, where no
// label can hide it. Any other message that was in flight while its sender acted follows the
// lifeline.
void SequenceDrawing::draw_journey(Surface surface, ImVec2 origin, std::size_t index) const {
  const ExplainedStep& step = explanation_.steps[index];
  const SequenceRow& row = layout_.rows()[index];
  const std::optional<std::size_t> departure = step.first_half ? step.first_half : step.sent_after;
  if (!departure) return;
  const SequenceRow& first = layout_.rows()[*departure];
  const ImVec2 start = origin + (step.first_half ? ImVec2(first.from_x, first.line_y)
                                                 : ImVec2(row.from_x, first.top));
  const ImVec2 end = origin + ImVec2(row.from_x, row.line_y);
  if (!row.rail) {
    const float x = end.x + px(row.to_x < row.from_x ? -9 : 9);
    const std::array points{start, ImVec2(x, start.y + px(6)), ImVec2(x, end.y)};
    surface.path(points, mix(palette().ground, color_of(step), 0.55f), px(1.2f));
    return surface.disc(start, px(3), color_of(step));
  }
  const float x = origin.x + layout_.rail_x(*row.rail);
  const ImU32 color = palette().orange;
  const ImU32 faint = mix(palette().ground, color, 0.6f);
  draw::dashed(surface, start, {x, start.y}, faint, px(1.2f), px(2), px(3));
  draw::line(surface, {x, start.y}, {x, end.y}, color, px(2));
  draw::dashed(surface, {x, end.y}, end, faint, px(1.2f), px(2), px(3));
  surface.disc(start, px(3), color);
}

void SequenceDrawing::draw_arrow(Surface surface, ImVec2 origin, std::size_t index) const {
  const ExplainedStep& step = explanation_.steps[index];
  const SequenceRow& row = layout_.rows()[index];
  const ImU32 color = color_of(step);
  const float y = origin.y + row.line_y;
  const float from = origin.x + row.from_x;
  const float to = origin.x + row.to_x;
  const float side = to < from ? -1.f : 1.f;
  const bool arrives = step.kind == SequenceKind::message;
  std::vector<ImVec2> points{{from, y}};
  if (step.sender == step.node) {
    points.insert(points.end(), {{from + px(30), y}, {from + px(30), y + px(9)}, {to, y + px(9)}});
  } else {
    points.emplace_back(arrives ? to : to - side * px(8), y);
  }
  if (step.is_response) {
    draw::dashed(surface, draw::Path::open, points, color, px(1.8f), px(6), px(4));
  } else {
    surface.path(points, color, px(1.8f));
  }
  const ImVec2 along = unit(points.back() - points[points.size() - 2]);
  if (arrives) return draw::arrowhead(surface, points.back(), along, px(10), px(4.5f), color);
  draw_icon(surface, step.kind == SequenceKind::lost ? Icon::cross : Icon::clock,
            points.back() + ImVec2(side * px(8), 0), px(13), color);
}

void SequenceDrawing::draw_words(Surface surface, ImVec2 origin, std::size_t index) const {
  const Palette& p = palette();
  const ExplainedStep& step = explanation_.steps[index];
  const SequenceRow& row = layout_.rows()[index];
  const ImU32 color = color_of(step);
  const float baseline = origin.y + row.line_y + px(4);
  const std::string number = std::to_string(index + 1);
  const float number_width = draw::text_width(Type::caption_strong, number);
  draw::text(surface, origin.x + std::max(px(2), px(20) - number_width), baseline,
             Type::caption_strong, step.is_evidence ? p.vermilion : p.muted, number);
  if (layout_.has_times())
    draw::text(surface, origin.x + px(32), baseline, Type::caption, p.muted,
               exact_time(step.at_us));
  draw_sequence_card(surface, origin, row.skipped, p.muted);
  if (step.is_message()) {
    draw_sequence_card(surface, origin, row.label,
                       step.is_evidence || step.is_code ? color : p.text);
  } else {
    if (step.kind == SequenceKind::network) {
      draw::dashed(surface, origin + ImVec2(layout_.gutter(), row.line_y),
                   origin + ImVec2(width() - px(8), row.line_y), color, px(1.5f), px(8), px(5));
    }
    draw_sequence_card(surface, origin, row.label, color == p.muted ? p.text : color, color);
  }
  const bool is_mishap = color == p.orange || step.is_late || step.is_fault;
  draw_sequence_card(surface, origin, row.fate, is_mishap ? p.orange : p.muted);
  draw_sequence_card(surface, origin, row.changes, step.is_evidence ? p.vermilion : p.text,
                     step.is_evidence ? p.vermilion : p.strong_line);
  draw_sequence_card(surface, origin, row.sender_changes, p.text, p.strong_line);
  draw_sequence_card(surface, origin, row.output, p.muted);
}

void SequenceDrawing::draw_violation(Surface surface, ImVec2 origin) const {
  const Palette& p = palette();
  const SequenceRow& row = layout_.rows().back();
  const Rect band{origin.x + px(2), origin.y + row.top, width() - px(4), row.height};
  draw::card(surface, band.grown(-px(3)), p.vermilion, mix(p.ground, p.vermilion, 0.1f), px(8));
  draw_sequence_text(surface, origin, row.skipped, p.muted);
  draw_icon(surface, Icon::cross, origin + ImVec2(row.label.rect.x - px(13), row.line_y), px(12),
            p.vermilion);
  draw_sequence_text(surface, origin, row.label, p.vermilion);
}

void SequenceDrawing::draw_rows(Surface surface, ImVec2 origin, std::optional<std::size_t> selected,
                                std::optional<Rect> visible) const {
  const Palette& p = palette();
  const auto band = [&](std::size_t row) {
    const Rect rect = row_rect(row);
    return Rect{origin.x + px(2), origin.y + rect.y, rect.w - px(4), rect.h};
  };
  const std::size_t step_count = explanation_.steps.size();
  draw_lifelines(surface, origin);
  for (std::size_t i = 0; i < step_count; ++i) draw_journey(surface, origin, i);
  for (std::size_t i = 0; i < step_count; ++i) {
    if (visible && !visible->overlaps(band(i))) continue;
    draw_words(surface, origin, i);
    if (explanation_.steps[i].is_message()) draw_arrow(surface, origin, i);
  }
  for (std::size_t i = 0; i < layout_.bars().size(); ++i)
    draw_sequence_card(surface, origin, layout_.bars()[i].name,
                       handler_color(explanation_.handlers[i]));
  if (step_count < row_count()) draw_violation(surface, origin);
  if (selected && *selected < step_count) {
    draw::fill(surface, band(*selected), with_alpha(p.sky, 0.08f), px(8));
    draw::frame(surface, band(*selected), with_alpha(p.sky, 0.7f), px(8), px(1));
  }
}

}  // namespace netsplit::ui
