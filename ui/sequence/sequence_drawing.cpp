#include "ui/sequence/sequence_drawing.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>

#include "core/report/explanation_text.h"
#include "ui/text/translation.h"
#include "ui/toolkit/icons.h"

namespace netsplit::ui {
namespace {

using SequenceKind = ExplainedStep::Kind;

constexpr float sequence_column_min_css = 78;
constexpr float sequence_column_max_css = 320;
constexpr float label_padding_css = 5;
constexpr float row_gap_css = 7;
constexpr float lost_arrow_columns = 0.25f;  // how far before its receiver it ends

ImU32 step_color(const ExplainedStep& step) {
  const Palette& p = palette();
  if (step.is_evidence || step.kind == SequenceKind::lost || step.kind == SequenceKind::fault ||
      (step.kind == SequenceKind::network && !step.heals))
    return p.vermilion;
  if (step.kind == SequenceKind::timer || step.kind == SequenceKind::in_flight || step.is_late)
    return p.orange;
  return step.is_message() ? p.sky : p.muted;
}

}  // namespace

SequenceDrawing::SequenceDrawing(const Explanation& explanation, float width)
    : explanation_(explanation), visible_width_(width), gutter_(px(width < px(560) ? 26 : 112)) {
  const auto columns = static_cast<float>(std::max<std::size_t>(explanation.nodes.size(), 1));
  column_width_ = std::clamp((width - gutter_ - px(8)) / columns, px(sequence_column_min_css),
                             px(sequence_column_max_css));
  width_ = std::max(width, gutter_ + columns * column_width_ + px(8));
  for (const ExplainedStep& step : explanation.steps) {
    rows_.push_back(lay_out(step, height_));
    height_ += rows_.back().height;
  }
  if (!explanation.property.empty()) {
    rows_.push_back(lay_out_violation(height_));
    height_ += rows_.back().height;
  }
}

float SequenceDrawing::column_x(std::size_t node) const {
  const float used = column_width_ * static_cast<float>(explanation_.nodes.size());
  const float left = gutter_ + std::max(0.f, width_ - gutter_ - px(8) - used) / 2;
  return std::round(left + column_width_ * (static_cast<float>(node) + 0.5f));
}

float SequenceDrawing::focus_x(std::size_t row) const { return rows_[row].label.rect.center().x; }

auto SequenceDrawing::text_block(Type type, const std::vector<std::string>& paragraphs, float width,
                                 std::size_t lines_max) -> TextBlock {
  TextBlock block{{}, type, {}};
  for (const std::string& paragraph : paragraphs) {
    if (paragraph.empty()) continue;
    for (const std::string_view line : draw::lines(type, paragraph, width))
      block.lines.emplace_back(line);
  }
  if (block.lines.size() > lines_max) {
    block.lines.resize(lines_max);
    block.lines.back() += "…";
  }
  for (const std::string& line : block.lines)
    block.rect.w = std::max(block.rect.w, draw::text_width(type, line));
  block.rect.h = face(type).line * static_cast<float>(block.lines.size());
  return block;
}

// Centres the block as far as the diagram's edges allow, and returns its bottom.
float SequenceDrawing::place(TextBlock& block, float center_x, float y) const {
  const float left_max = width_ - px(12) - block.rect.w;
  block.rect.x =
      std::round(std::max(gutter_ + px(8), std::min(center_x - block.rect.w / 2, left_max)));
  block.rect.y = y;
  return block.rect.bottom();
}

float SequenceDrawing::lay_out_arrow(const ExplainedStep& step, DiagramRow& row, float y) const {
  const float from = column_x(step.sender);
  const float to = column_x(step.node);
  const float room =
      std::min(visible_width_ - gutter_ - px(28),
               std::max({std::abs(to - from) - px(16), 1.7f * column_width_, px(300)}));
  const float center = (from + to) / 2;
  row.label = text_block(Type::body, {translated(step.message)}, room, 4);
  row.fate = text_block(Type::caption_strong, {translated(step.fate)}, room, 2);
  y = place(row.label, center, y);
  y = place(row.fate, center, y) + px(6);
  row.line_y = std::round(y);
  return y + px(step.sender == step.node ? 14 : 6);
}

auto SequenceDrawing::lay_out(const ExplainedStep& step, float top) const -> DiagramRow {
  const float padding = px(label_padding_css);
  const float all = visible_width_ - gutter_ - px(28);
  const float card_room = std::min(all, std::max(1.7f * column_width_, px(300)));
  DiagramRow row;
  row.top = top;
  float y = top + px(row_gap_css) / 2;
  if (!step.skipped.empty()) {
    row.skipped = text_block(Type::caption, {"… " + translated(step.skipped)}, all, 1);
    y = place(row.skipped, (gutter_ + width_) / 2, y) + px(row_gap_css);
  }
  if (step.is_message()) {
    y = lay_out_arrow(step, row, y);
  } else {
    const bool is_wide = step.kind == SequenceKind::network;
    row.label = text_block(Type::strong, {translated(step.sentence)}, is_wide ? all : card_room, 4);
    y = place(row.label, is_wide ? (gutter_ + width_) / 2 : column_x(step.node), y + padding) +
        padding;
    row.line_y = std::round(row.label.rect.center().y);
  }
  std::vector<std::string> changes;
  changes.reserve(step.changes.size());
  for (const Phrase& change : step.changes) changes.push_back(translated(change));
  row.changes = text_block(Type::caption, changes, card_room, step.is_evidence ? 12 : 8);
  if (!changes.empty()) y = place(row.changes, column_x(step.node), y + padding + px(2)) + padding;
  row.height = std::ceil(y + px(row_gap_css) / 2 - top);
  return row;
}

auto SequenceDrawing::lay_out_violation(float top) const -> DiagramRow {
  const float room = std::min(visible_width_ - gutter_ - px(32), px(720));
  const float center = (gutter_ + width_) / 2;
  DiagramRow row;
  row.top = top;
  row.skipped = text_block(Type::caption, {translated(explanation_.ending)}, room, 3);
  row.label = text_block(Type::strong, {translated(explanation_verdict(explanation_))}, room, 2);
  row.changes = text_block(Type::body, {translated(explanation_.why)}, room, 12);
  float y = place(row.skipped, center, top + px(row_gap_css));
  y = place(row.label, center, y + px(10));
  row.line_y = row.label.rect.center().y;
  row.height = std::ceil(place(row.changes, center, y) + px(14) - top);
  return row;
}

void SequenceDrawing::draw_block(Surface surface, ImVec2 origin, const TextBlock& block,
                                 ImU32 ink) {
  const Face type = face(block.type);
  float baseline = origin.y + block.rect.y + (type.line + type.cap) / 2;
  for (const std::string& line : block.lines) {
    draw::text(surface, origin.x + block.rect.x, std::round(baseline), block.type, ink, line);
    baseline += type.line;
  }
}

// Without a border, the card only hides the lines behind its text.
void SequenceDrawing::draw_card(Surface surface, ImVec2 origin, const TextBlock& block, ImU32 ink,
                                ImU32 border) {
  if (block.lines.empty()) return;
  const Rect text{origin.x + block.rect.x, origin.y + block.rect.y, block.rect.w, block.rect.h};
  if (border == 0) {
    draw::fill(surface, {text.x - px(3), text.y, text.w + px(6), text.h}, palette().ground, px(4));
  } else {
    const Rect card = text.grown(px(label_padding_css) - px(1));
    draw::card(surface, {card.x - px(3), card.y, card.w + px(6), card.h}, border, palette().raised,
               px(6));
  }
  draw_block(surface, origin, block, ink);
}

void SequenceDrawing::draw_names(Surface surface, ImVec2 origin) const {
  const Palette& p = palette();
  for (std::size_t node = 0; node < explanation_.nodes.size(); ++node) {
    const std::string& name = explanation_.nodes[node];
    const float width = std::min(column_width_ - px(4),
                                 std::max(px(84), draw::text_width(Type::strong, name) + px(24)));
    const Rect card{origin.x + column_x(node) - width / 2, origin.y + px(6), width, px(32)};
    draw::card(surface, card, p.strong_line, p.raised, px(7));
    draw::text_in(surface, card.grown(-px(3)), Type::strong, p.text, name, Align::center);
  }
}

// A hatched bar covers the lifeline while its node is paused, down or absent.
void SequenceDrawing::draw_lifelines(Surface surface, ImVec2 origin) const {
  const Palette& p = palette();
  const std::vector<ExplainedStep>& steps = explanation_.steps;
  const float end = steps.size() < rows_.size() ? rows_.back().top : height_;
  for (std::size_t node = 0; node < explanation_.nodes.size(); ++node) {
    const float x = origin.x + column_x(node);
    draw::line(surface, {x, origin.y - px(6)}, {x, origin.y + end}, p.strong_line, px(1.5f));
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
    const float bottom = last < steps.size() ? rows_[last].line_y : end;
    const Rect bar{origin.x + column_x(steps[i].node) - px(6), origin.y + rows_[i].line_y, px(12),
                   bottom - rows_[i].line_y};
    draw::fill(surface, bar, mix(p.ground, p.vermilion, 0.15f));
    draw::hatch_rect(surface, bar, p.vermilion);
  }
}

// A late message runs diagonally past whatever overtakes it. Any other message that was in flight
// while its sender acted follows the sender's lifeline down to its own row.
void SequenceDrawing::draw_arrow(Surface surface, ImVec2 origin, std::size_t index) const {
  const ExplainedStep& step = explanation_.steps[index];
  const ImU32 color = step_color(step);
  const float y = origin.y + rows_[index].line_y;
  const float from = origin.x + column_x(step.sender);
  const float to = origin.x + column_x(step.node);
  const float side = to < from ? -1.f : 1.f;
  const bool arrives = step.kind == SequenceKind::message;
  std::vector<ImVec2> points{{from, y}};
  if (step.sent_after) {
    const float sent_y = origin.y + rows_[*step.sent_after].top - px(2);
    const float turn = step.is_late ? from + (to - from) * 0.55f : from + side * px(9);
    points = {{from, sent_y}, {from + side * px(9), sent_y + px(6)}, {turn, y}};
    surface.disc(points.front(), px(3), color);
  }
  if (step.sender == step.node) {
    points.insert(points.end(), {{from + px(30), y}, {from + px(30), y + px(9)}, {to, y + px(9)}});
  } else {
    points.emplace_back(arrives ? to : to - side * (lost_arrow_columns * column_width_ + px(8)), y);
  }
  for (std::size_t i = 1; i < points.size(); ++i) {
    const bool is_rail = !step.is_late && i + 1 < points.size() && step.sent_after;
    const ImU32 ink = is_rail ? mix(palette().ground, color, 0.55f) : color;
    if (step.is_response && !is_rail) {
      draw::dashed(surface, points[i - 1], points[i], ink, px(1.8f), px(6), px(4));
    } else {
      draw::line(surface, points[i - 1], points[i], ink, px(is_rail ? 1.2f : 1.8f));
    }
  }
  const ImVec2 along = unit(points.back() - points[points.size() - 2]);
  if (arrives) return draw::arrowhead(surface, points.back(), along, px(10), px(4.5f), color);
  draw_icon(surface, step.kind == SequenceKind::lost ? Icon::cross : Icon::clock,
            points.back() + ImVec2(side * px(8), 0), px(14), color);
}

void SequenceDrawing::draw_words(Surface surface, ImVec2 origin, std::size_t index) const {
  const Palette& p = palette();
  const ExplainedStep& step = explanation_.steps[index];
  const DiagramRow& row = rows_[index];
  const ImU32 color = step_color(step);
  const float baseline = origin.y + row.line_y + px(4);
  draw::text(surface, origin.x + px(20), baseline, Type::caption_strong,
             step.is_evidence ? p.vermilion : p.muted, std::to_string(index + 1), Align::right);
  if (gutter_ > px(30)) {
    draw::text(surface, origin.x + gutter_ - px(4), baseline, Type::caption, p.muted,
               exact_time(step.at_us), Align::right);
  }
  draw_card(surface, origin, row.skipped, p.muted, 0);
  if (step.is_message()) {
    draw_card(surface, origin, row.label, step.is_evidence ? p.vermilion : p.text, 0);
    draw_card(surface, origin, row.fate, color, 0);
  } else {
    if (step.kind == SequenceKind::network) {
      draw::dashed(surface, origin + ImVec2(gutter_, row.line_y),
                   origin + ImVec2(width_ - px(8), row.line_y), color, px(1.5f), px(8), px(5));
    }
    draw_card(surface, origin, row.label, color == p.muted ? p.text : color, color);
  }
  draw_card(surface, origin, row.changes, p.text, step.is_evidence ? p.vermilion : p.strong_line);
}

void SequenceDrawing::draw_rows(Surface surface, ImVec2 origin,
                                std::optional<std::size_t> selected) const {
  const Palette& p = palette();
  const auto band = [&](std::size_t row) {
    return Rect{origin.x + px(2), origin.y + rows_[row].top, width_ - px(4), rows_[row].height};
  };
  const std::size_t step_count = explanation_.steps.size();
  draw_lifelines(surface, origin);
  for (std::size_t i = 0; i < step_count; ++i) {
    if (explanation_.steps[i].is_message()) draw_arrow(surface, origin, i);
  }
  for (std::size_t i = 0; i < step_count; ++i) draw_words(surface, origin, i);
  if (step_count < rows_.size()) {
    const DiagramRow& row = rows_.back();
    draw::card(surface, band(step_count).grown(-px(3)), p.vermilion,
               mix(p.ground, p.vermilion, 0.1f), px(8));
    draw_block(surface, origin, row.skipped, p.muted);
    draw_icon(surface, Icon::cross, origin + ImVec2(row.label.rect.x - px(13), row.line_y), px(12),
              p.vermilion);
    draw_block(surface, origin, row.label, p.vermilion);
    draw_block(surface, origin, row.changes, p.text);
  }
  if (selected && *selected < step_count) {
    draw::fill(surface, band(*selected), with_alpha(p.sky, 0.08f), px(8));
    draw::frame(surface, band(*selected), with_alpha(p.sky, 0.7f), px(8), px(1));
  }
}

}  // namespace netsplit::ui
