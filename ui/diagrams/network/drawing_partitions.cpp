// Partitions on the network: the regions that are cut off, what each cannot reach, and the lasso
// that makes them.
#include <algorithm>
#include <cmath>

#include "ui/diagrams/network/drawing.h"
#include "ui/text/strings.h"
#include "ui/toolkit/symbols.h"

namespace netsplit::ui {
namespace {

// Andrew's monotone chain (1979).
std::vector<ImVec2> convex_hull(std::vector<ImVec2> points) {
  std::sort(points.begin(), points.end(),
            [](ImVec2 a, ImVec2 b) { return a.x != b.x ? a.x < b.x : a.y < b.y; });
  const auto turn = [](ImVec2 o, ImVec2 a, ImVec2 b) {
    return (a.x - o.x) * (b.y - o.y) - (a.y - o.y) * (b.x - o.x);
  };
  std::vector<ImVec2> hull;
  for (int pass = 0; pass < 2; ++pass) {
    const std::size_t base = hull.size();
    for (const ImVec2 p : points) {
      while (hull.size() >= base + 2 && turn(hull[hull.size() - 2], hull.back(), p) <= 0)
        hull.pop_back();
      hull.push_back(p);
    }
    hull.pop_back();
    std::reverse(points.begin(), points.end());
  }
  return hull;
}

}  // namespace

// Every island's region takes in its nodes and what is written below them.
void NetworkDrawing::draw_islands(const Scene& scene) {
  coasts_.clear();
  if (!scene.network.cards.empty()) return;
  for (const Island& island : scene.moment.islands) {
    std::vector<ImVec2> points;
    const bool many = !scene.moment.detailed();
    const auto round = [&](ImVec2 c, float reach) {
      const int corners = many ? 8 : 32;
      for (int i = 0; i < corners; ++i) {
        const float a = 2 * pi * static_cast<float>(i) / static_cast<float>(corners);
        points.push_back(c + ImVec2(std::cos(a), std::sin(a)) * reach);
      }
    };
    // Within the window and above the hints: the border must not be cut off.
    Rect inside = whole_.grown(-px(6));
    float lowest = open_.bottom();
    const float reach = scene.network.node_radius + px(many ? 8 : 34);
    for (const NodeId id : island.nodes) {
      const auto at = static_cast<std::size_t>(id.value);
      const ImVec2 c = scene.network.nodes[at];
      round(c, reach);
      lowest = std::max(lowest, c.y + scene.network.node_radius);
      if (at >= captions_.size() || captions_[at].lines.empty()) continue;
      // Nearly as broad below as round the node: narrow words must not make a drop of it.
      const Rect r = captions_[at].rect();
      if (r.y < c.y) {  // above or beside the node
        for (const float x : {r.x + px(4), r.right() - px(4)}) {
          for (const float y : {r.y + px(6), r.bottom() - px(6)}) round({x, y}, px(12));
        }
        continue;
      }
      const float broad = reach * 0.72f;
      for (const float x :
           {std::min(r.x + px(6), c.x - broad), std::max(r.right() - px(6), c.x + broad)})
        round({x, r.bottom() - px(4)}, px(12));
    }
    inside.h = std::min(inside.bottom(), lowest) - inside.y;
    for (ImVec2& point : points) point = inside.nearest(point);
    coasts_.push_back(convex_hull(std::move(points)));
    symbols::region(surface_, coasts_.back(), island.one_way);
  }
}

// Below the region, or where else there is room, or where it hides least.
void NetworkDrawing::draw_island_captions(const Scene& scene) {
  const Palette& p = palette();
  for (std::size_t i = 0; i < coasts_.size(); ++i) {
    const std::string& caption = scene.moment.islands[i].caption;
    const Rect bounds = bounds_of(coasts_[i]);
    const ImVec2 low = bounds.min();
    const ImVec2 high = bounds.max();
    std::vector<Rect> spots;
    const float left = whole_.x + px(12);
    const auto put = [&](float x, float y, float w, float h) {
      spots.push_back({std::clamp(x, left, std::max(left, whole_.right() - w - px(12))),
                       std::clamp(y, open_.y, std::max(open_.y, open_.bottom() - h)), w, h});
    };
    // In one line if there is room for it, else in as few as the region is wide.
    const float one_line =
        std::min(whole_.w - px(24), draw::text_width(Type::caption, caption) + 1);
    for (const float w : {one_line, std::min(one_line, std::max(high.x - low.x, px(130))),
                          std::min(one_line, px(150))}) {
      const float h = draw::paragraph(nullptr, 0, 0, w, Type::caption, 0, caption);
      const float lowest = open_.bottom() - h;
      const float middle = (low.y + high.y - h) / 2;
      for (const float y :
           {std::min(high.y + px(5), lowest), low.y - h - px(5), low.y - h - px(20)}) {
        for (const float x : {(low.x + high.x - w) / 2, low.x, high.x - w, high.x - w - px(32)})
          put(x, y, w, h);
      }
      for (const float y : {middle, low.y}) {
        for (const float x : {high.x + px(8), low.x - w - px(8)}) put(x, y, w, h);
      }
    }
    auto spot =
        std::find_if(spots.begin(), spots.end(), [&](const Rect& rect) { return room_for(rect); });
    if (spot == spots.end()) {
      spot = std::min_element(spots.begin(), spots.end(), [&](const Rect& a, const Rect& b) {
        return covered(a) < covered(b);
      });
      const auto is_under = [&](const Caption& words) {
        return !words.lines.empty() && words.rect().overlaps(*spot);
      };
      if (std::any_of(captions_.begin(), captions_.end(), is_under)) continue;
    }
    draw::fill(surface_, spot->grown(px(3)), with_alpha(p.ground, 0.9f), px(5));
    draw::paragraph(surface_, spot->x, spot->y, spot->w, Type::caption, p.vermilion, caption);
    taken_.push_back(*spot);
  }
}

}  // namespace netsplit::ui
