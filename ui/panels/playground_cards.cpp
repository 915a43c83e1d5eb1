#include "ui/panels/playground_cards.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "ui/network/layout.h"
#include "ui/text/translation.h"
#include "ui/toolkit/symbols.h"

namespace netsplit::ui {
namespace {

struct NetworkSketch {
  std::vector<ImVec2> places;  // in thousandths
  std::vector<Shape> shapes;
  std::vector<bool> struck;  // by the first suggestion
  std::vector<std::pair<std::size_t, std::size_t>> links;
};

NetworkSketch sketch_of(const Scenario& scenario) {
  NetworkSketch sketch;
  const Result<std::unique_ptr<Session>> made = make_session(scenario.setup);
  if (!made) return sketch;
  const Session& session = *made.value();
  sketch.places = place_nodes(scenario, session, 2);
  sketch.struck.resize(sketch.places.size());
  for (NodeId node{0}; node.value < session.node_count(); ++node.value) {
    const auto role = static_cast<std::size_t>(session.node_role(node));
    sketch.shapes.push_back(session.protocol().roles[role].shape);
    for (NodeId other{0}; other.value < node.value; ++other.value) {
      if (session.linked(node, other) || session.linked(other, node))
        sketch.links.emplace_back(node.value, other.value);
    }
  }
  const Suggestion& first = scenario.playground->suggestions.front();
  if (first.strike) sketch.struck.front() = true;
  for (const Input& input : first.then) {
    if (input.message.from != nobody)
      sketch.struck[static_cast<std::size_t>(input.message.from.value)] = true;
    if (input.groups.empty()) continue;
    for (const NodeId node : input.groups.front())
      sketch.struck[static_cast<std::size_t>(node.value)] = true;
  }
  return sketch;
}

const NetworkSketch& sketch_of_playground(std::size_t index) {
  static const std::vector<NetworkSketch> sketches = [] {
    std::vector<NetworkSketch> all;
    for (const Scenario& scenario : playgrounds()) all.push_back(sketch_of(scenario));
    return all;
  }();
  return sketches[index];
}

bool playground_card(Workspace& workspace, std::size_t index, const Rect& card) {
  const Palette& p = palette();
  const Scenario& scenario = playgrounds()[index];
  const Touch touch = touch_area(workspace.controls, "start." + scenario.id, card);
  const std::string_view summary = translated(scenario, scenario.summary);
  workspace.controls.describe("start." + scenario.id, translated(scenario, scenario.title),
                              summary);
  if (!ImGui::IsRectVisible(card.min(), card.max())) return touch.pressed;
  const Surface surface = ImGui::GetWindowDrawList();
  draw::card(surface, card, touch.hovered ? p.sky : p.line, touch.hovered ? p.raised : p.panel,
             px(10));
  draw_playground_sketch(scenario, {card.x, card.y, card.w, px(104)});
  Column text(card.x + px(14), card.y + px(110), card.w - px(24));
  text.paragraph(card.w < px(200) ? Type::strong : Type::title, p.text,
                 translated(scenario, scenario.title));
  text.paragraph(card.w < px(200) ? Type::caption : Type::body, p.muted,
                 summary.substr(0, summary.find(". ")));
  if (touch.hovered) tip(summary);
  return touch.pressed;
}

}  // namespace

void draw_playground_sketch(const Scenario& playground, const Rect& rect) {
  const NetworkSketch& sketch =
      sketch_of_playground(static_cast<std::size_t>(&playground - playgrounds().data()));
  const Surface surface = ImGui::GetWindowDrawList();
  const Zoom to_fit(rect.h / px(104));
  const float radius = px(sketch.places.size() > 7 ? 6 : 10);
  const float width = std::min(rect.w - px(48), px(150));
  const auto at = [&](std::size_t node) {
    const ImVec2 part = sketch.places[node] * 0.001f;
    return ImVec2(rect.center().x + (part.x - 0.5f) * width,
                  rect.y + px(22) + part.y * (rect.h - px(36)));
  };
  const float strength = sketch.links.size() > 20 ? 0.35f : 1;
  for (const auto& [a, b] : sketch.links)
    surface.line(at(a), at(b), with_alpha(palette().link, strength), px(1.2f));
  for (std::size_t node = 0; node < sketch.places.size(); ++node) {
    symbols::node(surface, sketch.shapes[node],
                  sketch.struck[node] ? Condition::down : Condition::up, at(node), radius,
                  px(1.5f));
  }
}

std::string playground_cards(Workspace& workspace, Column& column) {
  const std::string_view heading = t("Playgrounds");
  draw::text_in(ImGui::GetWindowDrawList(), column.take(px(36)), Type::title, palette().text,
                heading);
  workspace.controls.add_text(OutlineRole::heading, heading);
  const float gap = px(12);
  const float across = std::max(2.f, std::floor((column.width() + gap) / px(236)));
  const float width = std::floor((column.width() + gap) / across - gap);
  const auto in_row = static_cast<std::size_t>(across);
  const std::span<const Scenario> all = playgrounds();
  std::string command;
  for (std::size_t first = 0; first < all.size(); first += in_row) {
    Rect card = column.take(px(width < px(200) ? 190 : 180));
    card.w = width;
    for (std::size_t i = first; i < std::min(all.size(), first + in_row);
         ++i, card.x += width + gap) {
      if (playground_card(workspace, i, card)) command = "learn:" + all[i].id;
    }
    column.advance(gap);
  }
  return command;
}

}  // namespace netsplit::ui
