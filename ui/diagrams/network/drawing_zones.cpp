// A scenario's zones on the network: a labelled outline around the nodes of each.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ui/diagrams/network/drawing.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

// Names may stand above the nodes, so a zone's label goes between two of them.
float middle_of_widest_gap(std::vector<float> columns) {
  std::sort(columns.begin(), columns.end());
  float middle = columns.front();
  float widest = 0;
  for (std::size_t i = 1; i < columns.size(); ++i) {
    if (columns[i] - columns[i - 1] <= widest - px(4)) continue;
    widest = std::max(widest, columns[i] - columns[i - 1]);
    middle = (columns[i] + columns[i - 1]) / 2;
  }
  return middle;
}

}  // namespace

void NetworkDrawing::draw_zones(const Scene& scene) {
  if (!scene.moment.detailed()) return;
  const Palette& p = palette();
  for (const Zone& zone : scene.scenario.zones) {
    std::optional<ImVec2> low;
    ImVec2 high;
    std::vector<float> columns;
    for (const std::string& name : zone.nodes) {
      const NodeId node = scene.session().find_node(name);
      if (node == nobody) continue;
      const auto index = static_cast<std::size_t>(node.value);
      const ImVec2 at = scene.network.nodes[index];
      const float foot = at.y + foot_of(scene, index, false);
      columns.push_back(at.x);
      if (!low) low = high = at;
      low = ImVec2{std::min(low->x, at.x), std::min(low->y, at.y)};
      high = {std::max(high.x, at.x), std::max(high.y, foot)};
    }
    if (!low) continue;
    const float reach = scene.network.node_radius + px(12);
    const float left = std::max(low->x - reach, whole_.x + px(2));
    const float top = std::max(low->y - reach, whole_.y + px(10));
    const Rect outline{left, top, std::min(high.x + reach, whole_.right() - px(2)) - left,
                       std::min(high.y + px(8), whole_.bottom() - px(2)) - top};
    draw::card(surface_, outline, p.strong_line, with_alpha(p.muted, 0.08f), px(12));
    const std::string label = translated_view_text(zone.name);
    const float width = std::min(draw::text_width(Type::caption, label) + px(10), outline.w);
    const float middle = middle_of_widest_gap(std::move(columns));
    const Rect plate{middle - width / 2, outline.y - px(9), width, px(18)};
    draw::fill(surface_, plate, p.ground, px(5));
    draw::text_in(surface_, plate, Type::caption, p.text, label, Align::center);
    taken_.push_back(plate);
  }
}

}  // namespace netsplit::ui
