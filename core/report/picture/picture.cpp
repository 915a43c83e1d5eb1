#include "core/report/picture/picture.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace netsplit::picture {

float length(Point v) { return std::sqrt(v.x * v.x + v.y * v.y); }

Point unit(Point v) {
  const float l = length(v);
  return l > 0 ? v * (1 / l) : Point{1, 0};
}

void Picture::clip(const Box& box) {
  Box inside = box;
  if (!clipping.empty()) {
    const Box& outer = clips[static_cast<std::size_t>(clipping.back())];
    inside.x = std::max(box.x, outer.x);
    inside.y = std::max(box.y, outer.y);
    inside.w = std::max(0.f, std::min(box.right(), outer.right()) - inside.x);
    inside.h = std::max(0.f, std::min(box.bottom(), outer.bottom()) - inside.y);
  }
  clipping.push_back(static_cast<std::int32_t>(clips.size()));
  clips.push_back(inside);
}

void Picture::add(Item item) {
  if (grouping) item.group = static_cast<std::int32_t>(groups.size()) - 1;
  if (!clipping.empty()) item.clip = clipping.back();
  items.push_back(std::move(item));
}

void Picture::path(std::vector<Point> points, Style style, bool closed) {
  Item item;
  item.kind = Item::Kind::path;
  item.points = std::move(points);
  item.style = style;
  item.closed = closed;
  add(std::move(item));
}

void Picture::circle(Point center, float radius, Style style) {
  Item item;
  item.kind = Item::Kind::circle;
  item.points = {center};
  item.radius = radius;
  item.style = style;
  add(std::move(item));
}

void Picture::box(const Box& box, float radius, Style style) {
  Item item;
  item.kind = Item::Kind::box;
  item.box = box;
  item.radius = radius;
  item.style = style;
  add(std::move(item));
}

void Picture::text(Point at, std::string_view text, Font font, float size, Color color,
                   Anchor anchor) {
  if (text.empty()) return;
  Item item;
  item.kind = Item::Kind::text;
  item.points = {at};
  item.style.fill = color;
  item.text = text;
  item.font = font;
  item.size = size;
  item.anchor = anchor;
  add(std::move(item));
}

}  // namespace netsplit::picture
