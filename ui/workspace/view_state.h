// The user's settings, the layout of the window, and what lies over it. All of this outlives a run.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/run/timeline.h"
#include "ui/analysis/time_view.h"
#include "ui/toolkit/draw.h"
#include "ui/toolkit/icons.h"
#include "ui/workspace/legend_content.h"
#include "ui/workspace/run_state.h"

namespace netsplit::ui {

inline constexpr double toast_life_s = 4.5;
struct Toast {
  Phrase message;  // translated when it is shown, because the page may still be fetching German
  Tone tone = Tone::plain;
  double born_s = -1e9;
  bool stays = false;  // until it is dismissed, as a warning about a link does
  bool offers_verify = false;
  bool is_drawn = true;  // otherwise only screen readers and scripts get it
  std::string text() const;
  bool is_shown(double now_s) const {
    return !message.empty() && (stays || now_s - born_s <= toast_life_s);
  }
};

// Wide: four regions. Medium: the right column is a drawer. Narrow: a sheet with tabs, below the
// network or beside it. Embedded: the network and its time alone.
enum class Form : std::uint8_t { wide, medium, narrow, embedded };

struct Places {
  Form form = Form::wide;
  Rect top, left, canvas, time, right;
  Rect play, tabs;   // narrow: the play buttons, and the sheet's tabs
  Rect tools, view;  // a phone on its side: beside the canvas, where else they float over it
  float higher = 0;  // … and how much of the canvas's top that leaves free
  Rect views;   // the part of the canvas that the data views take; no width: they are elsewhere
  Rect code;    // left free for the host's editor, while nothing lies over it
  Rect legend;  // while it is open: at the canvas's left, or in place of what is below
};

// Large is for who shows the window to a room.
enum class TextSize : std::uint8_t { usual, large };

// What lies over the window and takes the keyboard.
enum class Overlay : std::uint8_t { none, palette, keys, share, request, attempts };
// The theme that was asked for; the system's may change meanwhile.
enum class ThemeChoice : std::uint8_t { system, dark, light };
inline constexpr std::array<std::string_view, 3> theme_names{"system", "dark", "light"};

struct Hints {
  bool shown = false;
  bool cut = false, space = false, back = false;  // done
  bool over() const { return !shown || (cut && space && back); }
};

// Where the network's nodes, words and messages are drawn, in pixels.
struct NetworkPlaces {
  struct Message {
    MessageId id;
    ImVec2 at;
  };
  std::vector<ImVec2> nodes;
  float node_radius = 0;
  std::vector<Rect> cards;  // of all nodes; empty if the nodes are drawn as shapes
  std::vector<Message> messages;
  std::vector<ImVec2> links;  // the middle of each link, which may be bent

  Rect bounds_of_node(std::size_t index) const {
    return cards.empty() ? Rect{nodes[index].x, nodes[index].y, 0, 0}.grown(node_radius)
                         : cards[index];
  }
  // From the node's edge; negative inside the node.
  float distance_to_node(std::size_t index, ImVec2 point) const {
    if (cards.empty()) return length(point - nodes[index]) - node_radius;
    const ImVec2 off = point - nodes[index];
    return std::max(std::abs(off.x) - cards[index].w / 2, std::abs(off.y) - cards[index].h / 2);
  }
};

// What keys and commands ask of the drawn network, until its next frame.
struct NetworkWish {
  float zoom = 1;
  ImVec2 pan{0, 0};    // in pixels
  bool press = false;  // what is selected, as a click would
};

struct ViewState {
  TimeView time_view;
  Toast toast;
  Hints hints;
  Legend legend;

  Places places;
  NetworkPlaces network;
  NetworkWish network_wish;
  bool fit_wanted = false;     // the canvas shows the whole network again
  bool embedded = false;       // in a frame of another page
  bool embeds_lesson = false;  // … which shows the lesson view
  bool is_figure = false;      // … or any screen, laid out for the column of an article
  bool is_picture = false;     // the figure is drawn to be saved, so it omits its main controls
  std::string screen_title;    // as the top bar last showed it
  TextSize text_size = TextSize::usual;
  Overlay overlay = Overlay::none;
  Input asked_request;  // whose arguments Overlay::request asks for; an empty value is the default
  // The handler at the cursor of the host's code editor, which outlives any one screen.
  std::string listed_handler;
  ThemeChoice theme_choice = ThemeChoice::system;

  std::optional<bool> heartbeats_shown;  // unless the user chooses, only a lesson shows them

  bool touch = false;           // fingers need larger targets
  bool reduced_motion = false;  // nothing flies
  double now_s = 0;             // the window's clock
  double touched_s = -1e9;      // last input

  bool shows_network_alone() const { return embedded && !is_figure; }
};

}  // namespace netsplit::ui
