#include "ui/toolkit/symbols.h"

#include <algorithm>
#include <cmath>
#include <string>

namespace netsplit::ui::symbols {
namespace {

// A drum: straight sides, bowed top and bottom.
constexpr float drum_width = 0.86f;
constexpr float drum_height = 0.72f;
constexpr float drum_bow = 0.26f;

}  // namespace

std::vector<ImVec2> outline(Shape shape, ImVec2 c, float r) {
  std::vector<ImVec2> points;
  const auto corner = [&](ImVec2 at, float round, float from) {
    for (int i = 0; i <= 4; ++i) {
      const float a = from + pi / 2 * static_cast<float>(i) / 4;
      points.push_back(at + ImVec2(std::cos(a), std::sin(a)) * round);
    }
  };
  switch (shape) {
    case Shape::client:
      for (int i = 0; i < 40; ++i) {
        const float a = -pi / 2 + 2 * pi * static_cast<float>(i) / 40;
        points.push_back(c + ImVec2(std::cos(a), std::sin(a)) * r);
      }
      break;
    case Shape::server: {
      const float half = r * 0.92f;
      const float round = r * 0.32f;
      const float in = half - round;
      corner(c + ImVec2(in, -in), round, -pi / 2);
      corner(c + ImVec2(in, in), round, 0);
      corner(c + ImVec2(-in, in), round, pi / 2);
      corner(c + ImVec2(-in, -in), round, pi);
      break;
    }
    case Shape::coordinator:
      for (int i = 0; i < 8; ++i) {
        const float a = pi / 8 + pi / 4 * static_cast<float>(i);
        points.push_back(c + ImVec2(std::cos(a), std::sin(a)) * (r * 1.04f));
      }
      break;
    case Shape::storage: {
      const float w = r * drum_width;
      const float h = r * drum_height;
      const float bow = r * drum_bow;
      for (int i = 0; i <= 16; ++i) {
        const float a = pi + pi * static_cast<float>(i) / 16;
        points.push_back(c + ImVec2(std::cos(a) * w, -h + std::sin(a) * bow));
      }
      for (int i = 0; i <= 16; ++i) {
        const float a = pi * static_cast<float>(i) / 16;
        points.push_back(c + ImVec2(std::cos(a) * w, h + std::sin(a) * bow));
      }
      break;
    }
    case Shape::attacker:
      points = {c + ImVec2(0, -r * 1.12f), c + ImVec2(r * 1.12f, 0), c + ImVec2(0, r * 1.12f),
                c + ImVec2(-r * 1.12f, 0)};
      break;
  }
  return points;
}

ImU32 stroke(Shape shape, Condition condition) {
  const Palette& p = palette();
  if (condition == Condition::paused) return p.muted;
  if (condition == Condition::down) return p.vermilion;
  if (condition == Condition::absent) return p.faint;
  switch (shape) {
    case Shape::storage:
      return p.pink;
    case Shape::attacker:
      return p.vermilion;
    case Shape::coordinator:
      return p.kinds[1];
    default:
      return p.sky;
  }
}

ImU32 ground(Condition condition) {
  const bool gone = condition == Condition::down || condition == Condition::absent;
  return gone ? palette().ground : palette().node;
}

void node(Surface surface, Shape shape, Condition condition, ImVec2 c, float radius, float width) {
  const ImU32 line = stroke(shape, condition);
  const ImU32 fill = ground(condition);
  const std::vector<ImVec2> points = outline(shape, c, radius);
  surface.polygon(points, fill);
  if (condition == Condition::paused) {
    draw::hatch_circle(surface, c, radius * 0.9f, with_alpha(palette().muted, 0.26f));
    // A quiet middle keeps the name readable on the stripes.
    surface.disc(c, radius * 0.62f, with_alpha(fill, 0.86f));
  }
  if (condition != Condition::up) {
    draw::dashed(surface, draw::Path::closed, points, line, width, px(5), px(4));
  } else {
    surface.outline(points, line, width);
  }
  if (shape == Shape::storage) {
    // The drum's lid.
    std::vector<ImVec2> lid;
    for (int i = 0; i <= 20; ++i) {
      const float a = 0.05f + (pi - 0.1f) * static_cast<float>(i) / 20;
      lid.push_back(c + ImVec2(std::cos(a) * drum_width, std::sin(a) * drum_bow - drum_height) *
                            radius);
    }
    surface.path(lid, with_alpha(line, 0.55f), width * 0.75f);
  }
}

float room_across(Shape shape, float radius) {
  const float across = shape == Shape::storage    ? 2 * drum_width
                       : shape == Shape::attacker ? 1.5f
                                                  : 1.8f;
  return across * radius - px(3);
}

void condition(Surface surface, Condition condition, ImVec2 center, float size) {
  const Palette& p = palette();
  if (condition == Condition::up) return;
  const bool paused = condition == Condition::paused;
  draw_icon(surface, paused ? Icon::pause_bars : Icon::cross, center, size,
            paused                         ? p.text
            : condition == Condition::down ? p.vermilion
                                           : p.faint);
}

void leader(Surface surface, Shape shape, ImVec2 center, float radius) {
  surface.polygon(outline(shape, center, radius - px(1)), palette().fill);
}

void violation(Surface surface, Shape shape, Condition condition, ImVec2 center, float radius) {
  const Palette& p = palette();
  if (condition == Condition::up)  // a dashed outline must stay visible
    surface.outline(outline(shape, center, radius), p.vermilion, px(radius > px(12) ? 3 : 2));
  const ImVec2 badge = center - ImVec2(0, radius);  // the corners have badges of their own
  const float size = std::clamp(radius * 0.3f, px(6), px(10));
  surface.disc(badge, size, p.vermilion);
  draw_icon(surface, Icon::cross, badge, size * 1.2f, p.ground);
}

void cut(Surface surface, ImVec2 from, ImVec2 to, bool there, bool back, bool hot, float part) {
  const Palette& p = palette();
  const ImVec2 direction = unit(to - from);
  const ImVec2 middle = lerp(from, to, part);
  const float gap = px(17);
  const float width = px(hot ? 2.6f : 2);
  const ImU32 color = hot ? mix(p.vermilion, p.text, 0.25f) : p.vermilion;
  draw::dashed(surface, from, middle - direction * gap, color, width, px(6), px(6));
  draw::dashed(surface, to, middle + direction * gap, color, width, px(6), px(6));
  for (const float side : {-1.f, 1.f})
    surface.disc(middle + direction * (gap * side), px(2.6f), color);
  draw_icon(surface, Icon::scissors, middle, px(18), color);
  if (there && back) return;
  const ImVec2 open = there ? direction * -1 : direction;
  const ImVec2 n{-open.y, open.x};
  const float reach = std::min(px(30), length(to - from) * std::min(part, 1 - part) - px(6));
  const ImVec2 tip = middle + open * reach + n * px(8);
  draw::line(surface, tip - open * px(34), tip, p.green, px(2));
  draw::arrowhead(surface, tip + open * px(6), open, px(6), px(4), p.green);
}

void region(Surface surface, const std::vector<ImVec2>& coast, bool one_way) {
  const ImU32 color = palette().vermilion;
  surface.polygon(coast, with_alpha(color, 0.075f));
  draw::dashed(surface, draw::Path::closed, coast, with_alpha(color, 0.6f), px(1.4f),
               px(one_way ? 2 : 5), px(one_way ? 6 : 4));
}

ImU32 message_color(std::uint16_t kind) { return palette().kinds[kind % 8]; }

void message(Surface surface, ImVec2 at, std::uint16_t kind, float radius, ImU32 color) {
  const ImU32 rim = palette().ground;
  switch (kind % 4) {
    case 0:
      surface.disc(at, radius + px(1.5f), rim);
      surface.disc(at, radius, color);
      break;
    case 1:
      draw::ngon(surface, at, radius * 1.25f + px(1.5f), 4, rim);
      draw::ngon(surface, at, radius * 1.25f, 4, color);
      break;
    case 2: {
      const float h = radius * 0.9f;
      const float o = h + px(1.5f);
      surface.fill(Rect::between(at - ImVec2(o, o), at + ImVec2(o, o)), rim, px(2.5f));
      surface.fill(Rect::between(at - ImVec2(h, h), at + ImVec2(h, h)), color, px(2));
      break;
    }
    default:
      draw::ngon(surface, at, radius * 1.15f + px(1.5f), 6, rim);
      draw::ngon(surface, at, radius * 1.15f, 6, color);
      break;
  }
}

void lost(Surface surface, ImVec2 at, float size, float strength) {
  surface.disc(at, px(9) * size, with_alpha(palette().ground, 0.9f * strength));
  draw_icon(surface, Icon::cross, at, px(16) * size, with_alpha(palette().vermilion, strength));
}

float token_radius(std::string_view number) {
  return std::max(px(10), draw::text_width(Type::mono_small, number) / 2 + px(7));
}

void token(Surface surface, ImVec2 at, std::string_view number, bool filled) {
  const Palette& p = palette();
  const Type type = Type::caption_strong;
  // The light theme's yellow is dark enough for text, and would look brown as a fill.
  const bool is_light = theme() == Theme::light;
  const ImU32 yellow = is_light ? IM_COL32(0xF0, 0xE4, 0x42, 0xFF) : p.yellow;
  draw::hexagon(surface, at, token_radius(number), filled ? yellow : p.panel,
                filled ? p.yellow : p.muted, px(1.5f));
  draw::text(surface, at.x, at.y + face(type).cap / 2, type,
             filled && !is_light ? p.ground : p.text, number, draw::Align::center);
}

ImU32 epoch_color(std::int64_t number) {
  // Neighbours differ in hue. There are seven, since ballots often go up in steps of a power of
  // two.
  const Palette& p = palette();
  const std::array colors{p.kinds[1], p.sky,      p.pink,    p.kinds[5],
                          p.kinds[4], p.kinds[2], p.kinds[6]};
  return colors[static_cast<std::size_t>(std::max<std::int64_t>(0, number)) % colors.size()];
}

void inbox(Surface surface, ImVec2 edge, const Rect& card) {
  const Palette& p = palette();
  draw::line(surface, edge, card.nearest(edge), p.orange, px(1.2f));
  draw::card(surface, card, with_alpha(p.orange, 0.7f), with_alpha(p.panel, 0.96f), px(7));
}

void clock(Surface surface, ImVec2 c, float r, double shown_us, double true_us, bool right) {
  const Palette& p = palette();
  const ImU32 color = right ? mix(p.muted, p.text, 0.4f) : p.orange;
  surface.disc(c, r + px(2), p.ground);
  surface.ring(c, r, color, px(1.6f));
  const auto hand = [&](double time_us, float reach, float width, ImU32 ink) {
    const auto turn = static_cast<float>(std::fmod(time_us / 60e6, 1.0)) * 2 * pi - pi / 2;
    draw::line(surface, c, c + ImVec2(std::cos(turn), std::sin(turn)) * (r * reach), ink,
               px(width));
  };
  for (int i = 0; i < 4; ++i) {
    const float a = pi / 2 * static_cast<float>(i);
    const ImVec2 d{std::cos(a), std::sin(a)};
    draw::line(surface, c + d * (r * 0.72f), c + d * (r * 0.92f), with_alpha(color, 0.7f), px(1));
  }
  hand(true_us, 0.6f, 1, with_alpha(p.muted, 0.8f));
  hand(shown_us, 0.78f, 1.8f, color);
}

void spoken_of(Surface surface, ImVec2 center, float radius) {
  const ImU32 color = palette().orange;
  constexpr float half_arc = 0.42f;
  surface.disc(center, radius + px(3), with_alpha(color, 0.08f));
  for (int i = 0; i < 4; ++i) {
    const float middle = pi / 4 + pi / 2 * static_cast<float>(i);
    surface.arc(center, radius, middle - half_arc, middle + half_arc, 12, with_alpha(color, 0.9f),
                px(2.5f));
  }
}

void bad_flag(Surface surface, ImVec2 center, float radius, Icon icon, ImU32 color) {
  surface.disc(center, radius, color);
  const ImU32 ink = theme() == Theme::dark ? palette().on_fill : palette().panel;
  draw_icon(surface, icon, center, px(10), ink);
}

void input(Surface surface, ImVec2 center, bool by_hand, bool hovered) {
  const Palette& p = palette();
  const float radius = px(hovered ? 5 : 4);
  surface.disc(center, radius, by_hand || hovered ? p.orange : p.panel);
  surface.ring(center, radius, p.orange, px(1.4f));
}

}  // namespace netsplit::ui::symbols
