// The network's drawing: ground, islands, links, nodes.
#include <algorithm>
#include <cmath>

#include "core/scenario/lessons/highlights.h"
#include "ui/diagrams/network/drawing.h"
#include "ui/toolkit/cells.h"
#include "ui/toolkit/symbols.h"

namespace netsplit::ui {
namespace {

// On a bent link, the scissors lie on a short tangent, and dashes follow the rest of the curve.
void draw_cut(Surface surface, const Route& route, const LinkShown& link, bool hot, float part) {
  if (route.is_straight())
    return symbols::cut(surface, route.at(0), route.at(1), link.cut_ab, link.cut_ba, hot, part);
  const ImVec2 half = route.direction(part) * px(29);
  symbols::cut(surface, route.at(part) - half, route.at(part) + half, link.cut_ab, link.cut_ba,
               hot);
  const float gap = route.part_of(px(29));
  for (const auto& rest :
       {route.points(std::max(0.f, part - gap), 0), route.points(std::min(1.f, part + gap), 1)})
    draw::dashed(surface, draw::Path::open, rest, palette().vermilion, px(hot ? 2.6f : 2), px(6),
                 px(6));
}

}  // namespace

void NetworkDrawing::draw(const Scene& scene, Surface surface, NetworkPlaces& places) {
  if (!alone) draw_ground(whole_, surface);
  const Zoom zoom(magnification_);
  surface_ = surface;
  focus_ = dims_rest ? LessonFocus(scene) : LessonFocus();
  taken_ = bar_rows_;
  if (corner.w > 0) taken_.push_back(corner);
  find_spoken(scene);
  const bool has_cards = !places.cards.empty();
  place_logs(scene);
  place_captions(scene, places);
  place_scissors(scene);
  draw_zones(scene);
  draw_islands(scene);
  draw_lesson_marks(scene);
  draw_links(scene);
  if (has_cards) {
    draw_walls(scene);
  } else {
    if (!shows_clock_faces(scene)) {
      draw_rings(scene);
      draw_plates(scene);
    }
    draw_effects(scene);
  }
  draw_losses(scene);
  draw_messages(scene);
  draw_nodes(scene);
  draw_inboxes(scene);
  draw_island_captions(scene);
  draw_flag(scene);
  if (!is_calm) draw_violation_reason(scene);
  draw_loss_labels(scene);
  draw_message_labels(scene);
}

Surface NetworkDrawing::surface_of(std::size_t index) const {
  return surface_.dimmed(focus_.dims(NodeId{static_cast<std::int32_t>(index)}));
}

void NetworkDrawing::draw_ground(const Rect& rect, Surface surface) {
  if (is_recording_screen()) return;  // the dots would be a third of a still picture's size
  const float gap = px(28);
  const float dot = px(1);
  for (float y = rect.y + gap / 2; y < rect.bottom(); y += gap) {
    for (float x = rect.x + gap / 2; x < rect.right(); x += gap) {
      surface.fill({x - dot, y - dot, 2 * dot, 2 * dot}, palette().grid, 0);
    }
  }
}

// In the middle of a cut link; where that lies on a third node, on words or on other scissors,
// aside.
void NetworkDrawing::place_scissors(const Scene& scene) {
  const std::vector<LinkShown>& links = scene.moment.links;
  scissors_.assign(links.size(), 0.5f);
  if (!scene.moment.detailed()) return;
  std::vector<float> reach;
  std::vector<Rect> beside = scene.network.cards;  // what is written there
  for (std::size_t n = 0; scene.network.cards.empty() && n < scene.network.nodes.size(); ++n) {
    reach.push_back(foot_of(scene, n) + px(10));
    if (!name_fits(scene, n)) beside.push_back(name_place(scene, n).rect);
    if (n < logs_.size() && logs_[n]) beside.push_back(logs_[n]->rect);
    if (n < captions_.size() && !captions_[n].lines.empty()) beside.push_back(captions_[n].rect());
  }
  const std::size_t first = taken_.size();
  for (std::size_t i = 0; i < links.size(); ++i) {
    const LinkShown& link = links[i];
    if ((!link.cut_ab && !link.cut_ba) || scene.moment.wall_across(link) != nullptr) continue;
    const Route route = route_between(scene, link.a, link.b);
    float least = 1e9f;
    Rect best;
    for (const float part : {0.5f, 0.4f, 0.6f, 0.3f, 0.7f}) {
      const ImVec2 at = route.at(part);
      const Rect rect{at.x - px(12), at.y - px(12), px(24), px(24)};
      float cost = 0;
      for (std::size_t n = 0; n < reach.size(); ++n) {
        const auto id = static_cast<std::int32_t>(n);
        if (id != link.a.value && id != link.b.value &&
            length(scene.network.nodes[n] - at) < reach[n])
          cost += 4;
      }
      for (const Rect& words : beside) cost += words.overlaps(rect) ? 2.f : 0.f;
      for (std::size_t t = first; t < taken_.size(); ++t)
        cost += taken_[t].grown(-px(3)).overlaps(rect) ? 1.f : 0.f;
      if (cost >= least) continue;
      least = cost;
      scissors_[i] = part;
      best = rect;
    }
    taken_.push_back(best);
  }
}

// How far from `from` the scissors of that link are; the middle where there are none.
float NetworkDrawing::scissors_part(const Scene& scene, NodeId from, NodeId to) const {
  const std::vector<LinkShown>& links = scene.moment.links;
  for (std::size_t i = 0; i < std::min(links.size(), scissors_.size()); ++i) {
    if (!links[i].cut_ab && !links[i].cut_ba) continue;
    if (links[i].a == from && links[i].b == to) return scissors_[i];
    if (links[i].a == to && links[i].b == from) return 1 - scissors_[i];
  }
  return 0.5f;
}

// Rings around the nodes and messages that the lesson's step highlights, and halos along its links.
void NetworkDrawing::draw_lesson_marks(const Scene& scene) const {
  const LessonStep* step = step_told(scene);
  if (step == nullptr) return;
  const ImU32 color = palette().orange;
  const std::vector<ImVec2>& nodes = scene.network.nodes;
  for (const Highlight& highlight : step->highlight) {
    const NodeId node = scene.session().find_node(highlight.node);
    const auto at = static_cast<std::size_t>(node.value);
    if (highlight.kind == Highlight::Kind::node || highlight.kind == Highlight::Kind::field) {
      if (node == nobody || scene.stage.follows_lesson())
        continue;  // the lesson view dims the other nodes
      symbols::spoken_of(surface_, nodes[at], spoken_reach_[at] - px(1));
    } else if (highlight.kind == Highlight::Kind::link) {
      const NodeId other = scene.session().find_node(highlight.other);
      if (node == nobody || other == nobody) continue;
      const Route route(nodes[at], nodes[static_cast<std::size_t>(other.value)], 0,
                        routes_.bend(node, other), 0);
      surface_.path(route.points(), with_alpha(color, 0.3f), px(9));
    } else if (highlight.kind == Highlight::Kind::message) {
      if (scene.stage.follows_lesson() && step->wait) continue;  // a ring would invite a click
      const auto& messages = scene.moment.messages;
      const std::size_t count = std::min(messages.size(), scene.network.messages.size());
      const auto is_meant = [&](const MessageView& message) {
        return highlights_message(highlight, scene.session(), message.kind, message.from,
                                  message.to);
      };
      constexpr std::ptrdiff_t rings_max = 4;  // more would hide the messages
      if (std::count_if(messages.begin(), messages.end(), is_meant) > rings_max) continue;
      for (std::size_t i = 0; i < count; ++i) {
        if (is_meant(messages[i]))
          surface_.ring(scene.network.messages[i].at, px(15), color, px(2));
      }
    }
  }
}

bool NetworkDrawing::shows_link(const Scene& scene, const LinkShown& link) const {
  if (!scene.stage.is_simplified || spoken_.is_used(link.a, link.b)) return true;
  if (link.cut_ab || link.cut_ba) return scene.moment.wall_across(link) == nullptr;
  return scene.stage.draws_unused_link(link.a, link.b);
}

// Hundreds of intact links would be one grey surface, so the more there are, the fainter each is.
// The result is 0 if they are not drawn at all.
float NetworkDrawing::quiet_link_strength(const Scene& scene) {
  if (scene.session().node_count() > drawn_links_nodes_max) return 0;
  const float strength = std::min(1.f, 100.f / static_cast<float>(scene.moment.links.size() + 1));
  return strength > 0.12f ? strength : 0;
}

void NetworkDrawing::draw_links(const Scene& scene) const {
  const Palette& p = palette();
  const std::size_t count = scene.moment.links.size();
  const float strength = quiet_link_strength(scene);
  for (std::size_t i = 0; i < count; ++i) {
    const LinkShown& link = scene.moment.links[i];
    if (!shows_link(scene, link)) continue;
    const bool hot = gesture_.over.link == static_cast<std::int64_t>(i);
    const Route route = route_between(scene, link.a, link.b);
    const Surface surface = surface_.dimmed(!hot && focus_.dims(link.a, link.b));
    if (scene.moment.wall_across(link) != nullptr && !hot) {
      draw::dashed(surface, draw::Path::open, route.points(), with_alpha(p.link, 0.7f), px(1),
                   px(2), px(6));
      continue;
    }
    if (link.cut_ab || link.cut_ba) {
      draw_cut(surface, route, link, hot, scissors_[i]);
      continue;
    }
    if (strength == 0 && !hot) continue;
    const bool threatened = hot && scene.stage.tool == Tool::cut;
    const float share = spoken_.strength(link.a, link.b, count);
    surface.path(route.points(),
                 threatened ? p.vermilion
                 : hot      ? p.strong_line
                            : with_alpha(p.link, strength * share),
                 px(hot                       ? 2.5f
                    : scene.moment.detailed() ? 1.8f
                                              : 1.f));
  }
}

void NetworkDrawing::draw_nodes(const Scene& scene) {
  if (static_cast<std::int32_t>(scene.moment.nodes.size()) > shaped_nodes_max) {
    crowd_.draw(surface_, scene, whole_);
    const auto chosen = static_cast<std::size_t>(scene.selected_node.value);
    if (scene.selected_node != nobody && chosen < scene.network.nodes.size())
      surface_.ring(scene.network.nodes[chosen], scene.network.node_radius + px(4), palette().text,
                    px(2));
    return;
  }
  if (!scene.network.cards.empty()) return draw_cards(scene);
  const auto draw_each = [&](auto part) {
    for (std::size_t i = 0; i < scene.network.nodes.size(); ++i) {
      surface_ = surface_of(i);
      (this->*part)(scene, i);
    }
    surface_ = surface_.dimmed(false);
  };
  if (shows_clock_faces(scene)) return draw_each(&NetworkDrawing::draw_clock_face);
  draw_each(&NetworkDrawing::draw_node);
  draw_violation_marks(scene);
  draw_each(&NetworkDrawing::draw_captions);
}

bool NetworkDrawing::is_filled(const Scene& scene, std::size_t index) {
  return scene.moment.nodes[index].condition == Condition::up &&
         scene.views.is_leader({static_cast<std::int32_t>(index)});
}

void NetworkDrawing::draw_node(const Scene& scene, std::size_t index) {
  const Palette& p = palette();
  const NodeShown& node = scene.moment.nodes[index];
  const ImVec2 c = scene.network.nodes[index];
  const float r = scene.network.node_radius;
  const NodeId id{static_cast<std::int32_t>(index)};
  const double age_s = scene.now_s - node.changed_s;
  if (age_s < 0.3 && !scene.reduced_motion && !scene.stage.is_simplified) {
    const float left = 1 - static_cast<float>(age_s / 0.3);
    surface_.ring(c, r + px(5), with_alpha(p.sky, 0.55f * left), px(6));
  }
  const bool chosen = scene.selected_node == id;
  const bool hot = gesture_.over.node == id;
  const bool marked = std::find(scene.marked.begin(), scene.marked.end(), id) != scene.marked.end();
  if (chosen) {
    const std::vector<ImVec2> glow = symbols::outline(node.shape, c, r + px(9));
    surface_.polygon(glow, with_alpha(p.sky, 0.2f));
  }
  symbols::node(surface_, node.shape, node.condition, c, r, px(r > px(20) ? 2 : 1.4f));
  if (is_filled(scene, index)) symbols::leader(surface_, node.shape, c, r);
  if (scene.views.shown().own_logical_clocks && node.condition == Condition::up)
    surface_.outline(symbols::outline(node.shape, c, r), cells::node_color(index), px(2.6f));
  tint_by_state(scene, index);
  draw_votes(scene, index);
  if (marked) {
    const std::vector<ImVec2> ring = symbols::outline(node.shape, c, r + px(6));
    draw::dashed(surface_, draw::Path::closed, ring, p.vermilion, px(2), px(4), px(3));
  }
  if (hot) {
    const bool harm = scene.stage.tool == Tool::crash;
    const std::vector<ImVec2> halo = symbols::outline(node.shape, c, r + px(4));
    surface_.outline(halo, with_alpha(harm ? p.vermilion : p.text, 0.8f), px(1.4f));
  }
}

}  // namespace netsplit::ui
