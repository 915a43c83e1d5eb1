#include "ui/diagrams/sequence/sequence_captions.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <string_view>
#include <vector>

#include "ui/text/translation.h"
#include "ui/toolkit/icons.h"

namespace netsplit::ui {
namespace {

// A paragraph that ends in an ellipsis where the area does. It has at least one line.
float bounded_paragraph(Surface surface, const Rect& area, Type type, ImU32 ink,
                        const std::string& text) {
  if (text.empty()) return 0;
  const std::vector<std::string_view> lines = draw::lines(type, text, area.w);
  const float line = face(type).line;
  const auto fitting = static_cast<std::size_t>(std::max(1.f, (area.h + 1) / line));
  const std::size_t count = std::min(lines.size(), fitting);
  for (std::size_t i = 0; i < count && surface; ++i) {
    const std::string_view rest =
        std::string_view(text).substr(static_cast<std::size_t>(lines[i].data() - text.data()));
    draw::text_in(surface, {area.x, area.y + line * static_cast<float>(i), area.w + 1, line}, type,
                  ink, i + 1 == count ? rest : lines[i]);
  }
  return line * static_cast<float>(count);
}

bool follows(const SourceLine& line, const SourceLine& previous) {
  return line.file == previous.file && line.number == previous.number + 1;
}

}  // namespace

float draw_code_line(Surface surface, const SourceLine& line, const Rect& area) {
  const Palette& p = palette();
  const std::size_t spaces = std::min(line.text.find_first_not_of(' '), line.text.size());
  const float space = draw::text_width(Type::mono_small, " ");
  const float x = area.x + px(36) + std::min(space * static_cast<float>(spaces), area.w / 5);
  const std::string_view code = std::string_view(line.text).substr(spaces);
  const float room = area.right() - px(8) - x;
  const Face type = face(Type::mono_small);
  float height = std::max(
      type.line, draw::paragraph(surface, x, area.y, room, Type::mono_small, p.text, code));
  if (surface)
    draw::text_in(surface, {area.x, area.y, px(28), type.line}, Type::mono_small, p.muted,
                  std::to_string(line.number), Align::right);
  if (!line.is_unreached) return height;
  const std::string_view remark = t("never reached");
  const float code_width = draw::text_width(Type::mono_small, code) + px(12);
  const bool fits = code_width + draw::text_width(Type::caption_strong, remark) <= room;
  if (!fits) height += type.line;
  if (!surface) return height;
  draw::text_in(surface,
                {x + (fits ? code_width : 0), area.y + height - type.line, room, type.line},
                Type::caption_strong, p.orange, remark);
  return height;
}

float draw_sequence_heading(Surface surface, const Explanation& explanation, const Rect& area) {
  const Palette& p = palette();
  const bool is_violated = !explanation.property.empty();
  const std::string headline = translated(explanation.headline);
  const std::string faults = translated(explanation.faults);
  const float indent = px(is_violated ? 24 : 0);
  const Type small = area.w < px(480) ? Type::caption : Type::body;
  const float faults_height =
      bounded_paragraph(nullptr, {0, 0, area.w, area.h / 2}, small, 0, faults);
  float y = area.y;
  {
    const Rect room{area.x + indent, area.y, area.w - indent, area.h - faults_height - px(4)};
    const float natural = draw::text_width(Type::title, headline);
    const bool is_long = draw::paragraph(nullptr, 0, 0, room.w, Type::title, 0, headline) > room.h;
    const Type type = is_long ? Type::strong : Type::title;
    const float icon = px(15);
    const Zoom zoom(is_violated && natural * 1.35f <= room.w ? 1.25f : 1);
    if (is_violated && surface)
      draw_icon(surface, Icon::cross, {area.x + icon / 2, y + face(type).line / 2}, icon,
                p.vermilion);
    y += bounded_paragraph(surface, room, type, is_violated ? p.vermilion : p.text, headline);
  }
  y += px(4);
  y += bounded_paragraph(surface, {area.x, y, area.w, area.bottom() - y}, small, p.muted, faults);
  return std::ceil(y - area.y);
}

float draw_code_excerpt(Surface surface, const Explanation& explanation, ImVec2 at, float width) {
  const std::vector<SourceLine>& code = explanation.code;
  const Palette& p = palette();
  float y = at.y;
  if (!code.empty() && !explanation.fault_lines.empty()) {
    y += px(6);
    y += draw::paragraph(surface, at.x, y, width, Type::strong, p.text,
                         t("A marked line is where a fault strikes, the violation shows or data "
                           "last changes. The bug may be on another line."));
  }
  for (std::size_t i = 0; i < code.size(); ++i) {
    const SourceLine& line = code[i];
    if (i == 0 || !follows(line, code[i - 1])) {
      draw::line(surface, {at.x, y + px(5)}, {at.x + width, y + px(5)}, p.line, px(1));
      y += px(10);
    }
    if (!line.file.empty() && (i == 0 || line.file != code[i - 1].file))
      y += draw::paragraph(surface, at.x, y, width, Type::caption_strong, p.muted, line.file);
    const Rect area{at.x, y, width, draw_code_line(nullptr, line, {at.x, y, width, 0})};
    const std::vector<int>& marked = explanation.fault_lines;
    if (line.file.empty() && std::binary_search(marked.begin(), marked.end(), line.number)) {
      draw::fill(surface, area, mix(p.ground, p.vermilion, 0.14f));
      draw::fill(surface, {area.x, area.y, px(3), area.h}, p.vermilion);
    }
    y += draw_code_line(surface, line, area);
  }
  return y - at.y;
}

}  // namespace netsplit::ui
