// SVG 1.1: shapes stay shapes, and text stays text that one can select and search.
#include <cmath>
#include <cstdio>

#include "core/base/escape.h"
#include "core/report/picture/lettering.h"
#include "core/report/picture/picture.h"

namespace netsplit::picture {
namespace {

// At most two decimals, without needless zeros.
std::string number(float value) {
  char digits[32];
  std::snprintf(digits, sizeof digits, "%.2f", static_cast<double>(value));
  std::string text = digits;
  while (text.back() == '0') text.pop_back();
  if (text.back() == '.') text.pop_back();
  return text == "-0" ? "0" : text;
}

std::string attribute(std::string_view name, std::string_view value) {
  return " " + std::string(name) + "=\"" + std::string(value) + "\"";
}

std::string paint_of(std::string_view name, Color color) {
  if (color.alpha <= 0) return attribute(name, "none");
  char hex[8];
  std::snprintf(hex, sizeof hex, "#%06x", static_cast<unsigned>(color.rgb & 0xffffff));
  std::string text = attribute(name, hex);
  if (color.alpha < 1) text += attribute(std::string(name) + "-opacity", number(color.alpha));
  return text;
}

std::string style_of(const Style& style) {
  std::string text = paint_of("fill", style.fill);
  if (style.stroke.alpha <= 0 || style.width <= 0) return text;
  return text + paint_of("stroke", style.stroke) + attribute("stroke-width", number(style.width));
}

std::string element(const Item& item) {
  if (item.kind == Item::Kind::circle) {
    return "<circle" + attribute("cx", number(item.points[0].x)) +
           attribute("cy", number(item.points[0].y)) + attribute("r", number(item.radius)) +
           style_of(item.style) + "/>\n";
  }
  if (item.kind == Item::Kind::box) {
    return "<rect" + attribute("x", number(item.box.x)) + attribute("y", number(item.box.y)) +
           attribute("width", number(item.box.w)) + attribute("height", number(item.box.h)) +
           (item.radius > 0 ? attribute("rx", number(item.radius)) : "") + style_of(item.style) +
           "/>\n";
  }
  if (item.kind == Item::Kind::path) {
    std::string points;
    for (const Point p : item.points)
      points += (points.empty() ? "" : " ") + number(p.x) + "," + number(p.y);
    return (item.closed ? "<polygon" : "<polyline") + attribute("points", points) +
           style_of(item.style) + "/>\n";
  }
  std::string text = "<text" + attribute("x", number(item.points[0].x)) +
                     attribute("y", number(item.points[0].y)) +
                     attribute("font-size", number(item.size));
  if (item.font == Font::mono) text += attribute("font-family", "JetBrains Mono, monospace");
  if (item.font == Font::strong) text += attribute("font-weight", "600");
  if (item.anchor != Anchor::start)
    text += attribute("text-anchor", item.anchor == Anchor::middle ? "middle" : "end");
  text += paint_of("fill", item.style.fill) + ">";
  for (std::string_view rest = item.text; !rest.empty();) {
    const Piece piece = take_piece(rest);
    text += xml_escaped(piece.text);
    // The left-to-right mark keeps the pieces in the window's order.
    if (runs_right_to_left(piece.letter) && !rest.empty()) text += "&#x200E;";
  }
  return text + "</text>\n";
}

}  // namespace

std::string to_svg(const Picture& picture) {
  const std::string w = number(picture.width);
  const std::string h = number(picture.height);
  std::string out = "<svg xmlns=\"http://www.w3.org/2000/svg\"" + attribute("width", w) +
                    attribute("height", h) + attribute("viewBox", "0 0 " + w + " " + h) +
                    attribute("role", "img") + attribute("xml:space", "preserve") +
                    attribute("font-family", "Inter, Segoe UI, Helvetica, Arial, sans-serif") +
                    attribute("stroke-linejoin", "round") + attribute("stroke-linecap", "round") +
                    ">\n";
  if (!picture.title.empty()) out += "<title>" + xml_escaped(picture.title) + "</title>\n";
  if (!picture.description.empty())
    out += "<desc>" + xml_escaped(picture.description) + "</desc>\n";
  for (std::size_t i = 0; i < picture.clips.size(); ++i) {
    const Box& box = picture.clips[i];
    out += "<clipPath" + attribute("id", "clip" + std::to_string(i)) + "><rect" +
           attribute("x", number(box.x)) + attribute("y", number(box.y)) +
           attribute("width", number(box.w)) + attribute("height", number(box.h)) +
           "/></clipPath>\n";
  }
  out += "<rect" + attribute("width", w) + attribute("height", h) +
         paint_of("fill", picture.ground) + "/>\n";
  std::int32_t clip = -1;
  const auto clip_to = [&](std::int32_t wanted) {
    if (wanted == clip) return;
    if (clip >= 0) out += "</g>\n";
    clip = wanted;
    if (clip >= 0)
      out += "<g" + attribute("clip-path", "url(#clip" + std::to_string(clip) + ")") + ">\n";
  };
  std::int32_t group = -1;
  const auto group_to = [&](std::int32_t wanted) {
    if (wanted == group) return;
    clip_to(-1);
    if (group >= 0) out += "</g>\n";
    group = wanted;
    if (group < 0) return;
    const Group& one = picture.groups[static_cast<std::size_t>(group)];
    out += "<g" + attribute("data-operation", std::to_string(one.operation)) + "><title>" +
           xml_escaped(one.title) + "</title>\n";
  };
  for (const Item& item : picture.items) {
    group_to(item.group);
    clip_to(item.clip);
    out += element(item);
  }
  group_to(-1);
  clip_to(-1);
  return out + "</svg>\n";
}

}  // namespace netsplit::picture
