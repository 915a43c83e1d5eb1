// What stands for what in the network, each drawn in one place: on the canvas, and in the legend
// that explains it. Pure drawing: a sign knows its numbers, not the run.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/run/timeline.h"
#include "ui/toolkit/draw.h"
#include "ui/toolkit/icons.h"

namespace netsplit::ui::symbols {

// A node's role is its shape; its condition is the line round it, and what fills it.
std::vector<ImVec2> outline(Shape shape, ImVec2 center, float radius);
ImU32 stroke(Shape shape, Condition condition);
ImU32 ground(Condition condition);
// How wide words in its middle may be without touching its sides.
float room_across(Shape shape, float radius);
void node(Surface surface, Shape shape, Condition condition, ImVec2 center, float radius,
          float width);
// The bars of a pause, the cross of a node that is not there; nothing for one that is up.
void condition(Surface surface, Condition condition, ImVec2 center, float size);

// A leader is filled.
void leader(Surface surface, Shape shape, ImVec2 center, float radius);
// A red outline and a cross on a node that is involved in a violation.
void violation(Surface surface, Shape shape, Condition condition, ImVec2 center, float radius);

// Both loose ends, and scissors between them. Cut one way only, the open direction keeps its arrow.
// The scissors stand at this part of the way.
void cut(Surface surface, ImVec2 from, ImVec2 to, bool there, bool back, bool hot,
         float part = 0.5f);
// The region of those who are cut off; one that is cut off one way only has dashes far apart.
void region(Surface surface, const std::vector<ImVec2>& coast, bool one_way);

// A message's kind has a shape besides its colour.
ImU32 message_color(std::uint16_t kind);
void message(Surface surface, ImVec2 at, std::uint16_t kind, float radius, ImU32 color);
// `strength` is its opacity.
void lost(Surface surface, ImVec2 at, float size, float strength);

float token_radius(std::string_view number);
void token(Surface surface, ImVec2 at, std::string_view number, bool filled = true);
// Nodes of one term look alike, and the number says which.
ImU32 epoch_color(std::int64_t number);

// A card of what waits for a node, and the line that leads from there to the node's edge.
void inbox(Surface surface, ImVec2 edge, const Rect& card);

// A face with one hand, a turn per minute, over a thin one that is true.
void clock(Surface surface, ImVec2 center, float radius, double shown_us, double true_us,
           bool right);

// Four arcs round what the lesson speaks of: a sign that no node, lease or flash has.
void spoken_of(Surface surface, ImVec2 center, float radius);

// Above the time lines: what is wrong there.
void bad_flag(Surface surface, ImVec2 center, float radius, Icon icon, ImU32 color);
// On the track: what is done to the run; a person's is full, the scenario's hollow.
void input(Surface surface, ImVec2 center, bool by_hand, bool hovered);

}  // namespace netsplit::ui::symbols
