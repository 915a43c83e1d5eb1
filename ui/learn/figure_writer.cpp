#include "ui/learn/figure_writer.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <string_view>

#include "core/base/assert.h"
#include "core/base/escape.h"
#include "ui/learn/svg_path.h"

namespace netsplit::ui {
namespace {

using picture::Item;

constexpr float crop_margin = 12;
constexpr std::size_t shared_path_bytes_min = 60;

std::string svg_length(std::string_view name, float value) {
  return " " + std::string(name) + "=\"" + svg_number(value) + "\"";
}

std::string svg_box(const picture::Box& box) {
  return svg_length("x", box.x) + svg_length("y", box.y) + svg_length("width", box.w) +
         svg_length("height", box.h);
}

std::string css_color(picture::Color color) {
  std::array<char, 10> hex{};
  const auto alpha = static_cast<unsigned>(std::lround(color.alpha * 255));
  std::snprintf(hex.data(), hex.size(), "#%06x%02x", color.rgb & 0xffffffU, alpha & 0xffU);
  return {hex.data(), alpha == 255 ? 7U : 9U};
}

// Requires: the item is not a path.
std::string svg_element(const Item& item, const std::string& style) {
  const std::string styled = " class=\"" + style + "\"";
  if (item.kind == Item::Kind::box) {
    return "<rect" + styled + svg_box(item.box) +
           (item.radius > 0 ? svg_length("rx", item.radius) : "") + "/>";
  }
  const picture::Point at = item.points[0];
  if (item.kind == Item::Kind::circle) {
    return "<circle" + styled + svg_length("cx", at.x) + svg_length("cy", at.y) +
           svg_length("r", item.radius) + "/>";
  }
  return "<text" + styled + svg_length("x", at.x) + svg_length("y", at.y) + ">" +
         xml_escaped(item.text) + "</text>";
}

bool is_stroke_only(const Item& item) {
  return item.kind == Item::Kind::path && item.style.fill.alpha <= 0;
}

// The full width, and the part of the height that has something in it.
picture::Box used_area(const picture::Picture& picture) {
  float top = picture.height;
  float bottom = 0;
  const auto include = [&](float from, float to) {
    top = std::min(top, from);
    bottom = std::max(bottom, to);
  };
  for (const Item& item : picture.items) {
    if (item.kind == Item::Kind::box) include(item.box.y, item.box.bottom());
    const float above = item.kind == Item::Kind::text ? item.size : item.radius;
    for (const picture::Point point : item.points) include(point.y - above, point.y + item.radius);
  }
  top = std::floor(std::max(top, 0.f) - crop_margin);
  bottom = std::ceil(std::min(bottom, picture.height) + crop_margin);
  return {0, top, picture.width, std::max(bottom - top, 1.f)};
}

}  // namespace

std::string FigureWriter::paint(picture::Color light, picture::Color dark) {
  const auto entry = colors_.try_emplace({css_color(light), css_color(dark)}, colors_.size()).first;
  return "var(--c" + std::to_string(entry->second) + ")";
}

std::string FigureWriter::class_of(const Item& light, const Item& dark) {
  const picture::Style& style = light.style;
  std::string rule = "fill:" + (style.fill.alpha > 0 ? paint(style.fill, dark.style.fill) : "none");
  if (style.stroke.alpha > 0 && style.width > 0) {
    rule += ";stroke:" + paint(style.stroke, dark.style.stroke) +
            ";stroke-width:" + svg_number(style.width);
  }
  if (light.kind == Item::Kind::text) {
    rule += ";font-size:" + svg_number(light.size) + "px";
    if (light.font == picture::Font::strong) rule += ";font-weight:600";
    if (light.font == picture::Font::mono) rule += ";font-family:var(--mono)";
    if (light.anchor == picture::Anchor::middle) rule += ";text-anchor:middle";
    if (light.anchor == picture::Anchor::end) rule += ";text-anchor:end";
  }
  return "s" + std::to_string(classes_.try_emplace(rule, classes_.size()).first->second);
}

// Outlines recur from step to step, so a long path is defined only where it first appears.
std::string FigureWriter::path_element(const std::string& data, const std::string& style) {
  if (data.size() < shared_path_bytes_min)
    return "<path class=\"" + style + "\" d=\"" + data + "\"/>";
  const auto [entry, is_new] = paths_.try_emplace(data, paths_.size());
  const std::string id = "p" + std::to_string(entry->second);
  const std::string use = "<use class=\"" + style + "\" href=\"#" + id + "\"/>";
  return is_new ? "<defs><path id=\"" + id + "\" d=\"" + data + "\"/></defs>" + use : use;
}

std::string FigureWriter::svg(const ThemedPicture& picture) {
  const std::vector<Item>& items = picture.light.items;
  NETSPLIT_ASSERT(items.size() == picture.dark.items.size());
  const picture::Box area = used_area(picture.light);
  std::string out = "<svg viewBox=\"0 " + svg_number(area.y) + " " + svg_number(area.w) + " " +
                    svg_number(area.h) + "\"" + svg_length("width", area.w) +
                    svg_length("height", area.h) + R"( role="img" aria-label=")" +
                    xml_escaped(picture.light.description) + "\">";
  std::int32_t clip = -1;
  const auto style_of = [&](std::size_t i) { return class_of(items[i], picture.dark.items[i]); };
  for (std::size_t i = 0, end = 1; i < items.size(); i = end++) {
    const Item& item = items[i];
    if (item.clip != clip && clip >= 0) out += "</g>";
    if (item.clip != clip && item.clip >= 0) {
      const std::string id = "clip" + std::to_string(clip_count_++);
      out += "<clipPath id=\"" + id + "\"><rect";
      out += svg_box(picture.light.clips[static_cast<std::size_t>(item.clip)]);
      out += "/></clipPath><g clip-path=\"url(#" + id + ")\">";
    }
    clip = item.clip;
    const std::string style = style_of(i);
    // Dashed lines and hatching are hundreds of strokes, which become one path.
    while (end < items.size() && is_stroke_only(item) && is_stroke_only(items[end]) &&
           items[end].clip == clip && style_of(end) == style)
      ++end;
    out += item.kind == Item::Kind::path ? path_element(svg_path_data({&item, end - i}), style)
                                         : svg_element(item, style);
  }
  return out + (clip >= 0 ? "</g></svg>\n" : "</svg>\n");
}

std::string FigureWriter::style_sheet() const {
  std::string light;
  std::string dark;
  for (const auto& [values, number] : colors_) {
    light += "--c" + std::to_string(number) + ":" + values.first + ";";
    dark += "--c" + std::to_string(number) + ":" + values.second + ";";
  }
  std::string sheet =
      "svg{" + light + "}\n@media screen and (prefers-color-scheme:dark){svg{" + dark + "}}\n";
  for (const auto& [rule, number] : classes_)
    sheet += ".s" + std::to_string(number) + "{" + rule + "}";
  return sheet;
}

}  // namespace netsplit::ui
