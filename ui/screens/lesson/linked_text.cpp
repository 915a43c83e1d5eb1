#include "ui/screens/lesson/linked_text.h"

#include <algorithm>
#include <cmath>

#include "core/library/glossary.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

struct TermLink {
  TextRange range;
  std::string_view term;
};

// In the order of the text, without overlaps.
std::vector<TermLink> term_links(std::string_view text, const std::vector<std::string>& terms) {
  std::vector<TermLink> links;
  for (const std::string& term : terms) {
    const GlossaryEntry* entry = find_term(term);
    const auto range = entry == nullptr ? std::nullopt : find_mention(text, translated(*entry));
    if (!range) continue;
    const auto after = std::find_if(links.begin(), links.end(), [&](const TermLink& link) {
      return link.range.end > range->begin;
    });
    if (after == links.end() || after->range.begin >= range->end)
      links.insert(after, {*range, entry->term});
  }
  return links;
}

}  // namespace

std::string linked_paragraph(Controls& controls, Column& column, std::string_view text,
                             const std::vector<std::string>& terms) {
  const Palette& p = palette();
  const Face f = face(Type::body);
  const std::vector<TermLink> links = term_links(text, terms);
  ImDrawList* list = ImGui::GetWindowDrawList();
  std::string pressed;
  for (const std::string_view line : draw::lines(Type::body, text, column.width())) {
    const Rect row = column.take(f.line);
    const float baseline = std::round(row.y + (f.line - f.size) / 2) + f.ascent;
    const auto begin = static_cast<std::size_t>(line.data() - text.data());
    const std::size_t end = begin + line.size();
    const auto x_of = [&](std::size_t at) {
      return row.x + draw::text_width(Type::body, text.substr(begin, at - begin));
    };
    const auto write = [&](std::size_t from, std::size_t to, ImU32 ink) {
      if (from < to)
        draw::text(list, x_of(from), baseline, Type::body, ink, text.substr(from, to - from));
    };
    std::size_t written = begin;
    for (const TermLink& link : links) {
      const std::size_t from = std::max(link.range.begin, begin);
      const std::size_t to = std::min(link.range.end, end);
      if (from >= to) continue;
      // A term that continues on the next line is a second control.
      const std::string name =
          (from == link.range.begin ? "guide.term." : "guide.term_end.") + std::string(link.term);
      const Rect area{x_of(from), row.y, x_of(to) - x_of(from), row.h};
      const Touch touch = touch_area(controls, name, controls.touch ? area.grown(px(8)) : area);
      if (touch.hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
      if (touch.pressed) pressed = link.term;
      write(written, from, p.text);
      write(from, to, p.sky);
      draw::dashed(list, {area.x, baseline + px(3)}, {area.right(), baseline + px(3)}, p.sky, px(1),
                   px(2), px(2));
      written = to;
    }
    write(written, end, p.text);
  }
  return pressed;
}

}  // namespace netsplit::ui
