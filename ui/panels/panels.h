// The panels round the network. Each is drawn into a column of its region.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/library/search.h"
#include "core/scenario/meters.h"
#include "ui/diagrams/history_chart/chart.h"
#include "ui/diagrams/network/canvas.h"
#include "ui/diagrams/sequence/sequence_view.h"
#include "ui/diagrams/space_time/space_time.h"
#include "ui/diagrams/views/stage.h"
#include "ui/editor/editor.h"
#include "ui/panels/compare.h"
#include "ui/panels/share.h"
#include "ui/toolkit/inputs.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// The history at the cursor, laid out: taken anew once a step.
struct ClientsState {
  std::vector<OperationRecord> history;
  Time from_us = 0;                        // earlier operations are left out
  std::vector<std::vector<Time>> retries;  // of each operation
  HistoryChart chart;                      // its axis counts microseconds
  std::size_t clients_left_out = 0;
  std::vector<bool> verdicts;  // for each property, whether it is violated
  std::int64_t chosen = -1;
  std::uint64_t generation = UINT64_MAX;
  BranchId branch = -1;
  std::uint64_t step = UINT64_MAX;
};

struct CostsState {
  std::vector<Reading> readings;
  std::uint64_t generation = UINT64_MAX;
  BranchId branch = -1;
  std::uint64_t step = UINT64_MAX;
};

struct PaletteState {
  char query[128] = "";
  LiveSearch search;
  std::size_t chosen = 0;
  int opened_frame = 0;
  int frames = 0;              // since it was opened
  std::vector<ImWchar> early;  // typed before the field had the keyboard
};

struct Panels {
  Canvas canvas;
  SpaceTime space_time;
  SequenceView sequence;
  Compare compare;
  ClientsState clients;
  CostsState price;
  ViewStack views;
  SpaceTimeDrawing by_wall_clocks;
  Inputs seed_field;
  NodeId inspected;          // that the column was last scrolled up for
  std::uint64_t opened = 0;  // likewise, the run
  float focus_height = 0;    // of the inspector
  EditorState editor;
};

struct RequestState {
  Inputs fields;
  std::map<std::string, std::vector<std::string>> node_choices;  // by argument; see offered_nodes
  std::optional<Input> tried;  // the request that `is_ignored` is about
  bool is_ignored = false;
  float height = 0;  // that the dialog needed in the last frame
};

struct AttemptsState {
  std::map<std::string, std::vector<std::string>> summaries;  // by an attempt's link
  float height = 0;  // that the dialog needed in the last frame
};

struct OverlayState {
  PaletteState palette;
  ShareState share;
  RequestState request;
  AttemptsState attempts;
};

// The data views beside the network, in Places::views; and in a column, where there is no room
// there.
void views_region(Scene& scene, Controls& controls, Panels& panels);
void views_panel(Scene& scene, Controls& controls, Panels& panels, Column& column, float height);
// The button at the right end of a panel's row that plots the row's value, and the room it needs.
void plot_toggle(Workspace& workspace, const Rect& row, const PlottedValue& value);
float plot_toggle_width(const Controls& controls);

// What the keys of this frame do: the focus first, then the commands.
void keyboard(Workspace& workspace);
// Tab from a host that has its own; false when there is no further control.
bool tab(Workspace& workspace, bool back);
// Palette, keys and whatever else lies over the window.
void overlays(Workspace& workspace, OverlayState& state, float width, float height);
// A card in the middle of the window, with a close button. Its contents scroll.
struct Dialog {
  Rect card;
  Rect title;     // the row of the close button
  float top = 0;  // of the contents, which move as they scroll
  bool appears = false;
};
// `name` is that of the region. The card is at most as large as `size`.
Dialog begin_dialog(Workspace& workspace, const char* name, ImVec2 size, ImVec2 window);
// Returns the height that the card needs for contents that end at `bottom`.
float end_dialog(const Dialog& dialog, float bottom);
void palette_overlay(Workspace& workspace, PaletteState& state, float width, float height);
void request_overlay(Workspace& workspace, RequestState& state, float width, float height);
void attempts_overlay(Workspace& workspace, AttemptsState& state, float width, float height);
void keys_overlay(Workspace& workspace, float width, float height);
// The window's menu, opened by a button of the top bar.
void main_menu(Workspace& workspace, const Rect& button_rect);

// The row of play buttons a phone has under the network.
void play_row(Workspace& workspace, const Rect& rect);

// Embedded in another page: what the lesson tells in one line, and the run's time.
void told_line(const Scene& scene, const Rect& rect);
void short_play_row(Workspace& workspace, const Rect& rect);

// A button as wide as the column.
void command_row(Workspace& workspace, Column& column, std::string_view name,
                 const ButtonLook& look, std::string_view command);
// Leads to the lesson screen. Draws nothing if the scenario has no lesson.
void lesson_button(Workspace& workspace, Column& column);
// The scenario's summary, its lesson's button, its key moments and the experiment that follows it.
void experiment_panel(Workspace& workspace, Column& column);
void carried_code_panel(Workspace& workspace, Column& column);
void twin_panel(Workspace& workspace, Column& column);
void properties_panel(RunDocument& document, Column& column);
std::string violation_reason(const PropertyState& state);
std::string status_headline(const Scene& scene);
float status_height(const Scene& scene, float width);
void status_line(Workspace& workspace, Column& column);

struct FeedLine {
  FeedEntry::Kind kind{};
  std::uint64_t step = 0;
  std::string time, text;
};
// The latest entries up to the cursor, newest first.
std::vector<FeedLine> feed_lines(Scene& scene, std::size_t count);
// Returns the step of the line that was pressed. Draws nothing while the feed is empty.
std::optional<std::uint64_t> feed_panel(Scene& scene, Controls& controls, Column& column,
                                        std::size_t count);

float control_row_height(const Scene& scene);
// Requires: each knob names a setting of the open run.
void knob_rows(RunDocument& document, Column& column, const std::vector<Knob>& knobs);
float generators_height(const Scene& scene);
void generator_rows(RunDocument& document, Column& column);
void chaos_switch(RunDocument& document, Column& column);
bool suggestion_button(const OpenRun& run, Controls& controls, std::size_t index, const Rect& rect,
                       bool is_loud);
void suggestion_rows(RunDocument& document, Column& column, bool is_first_loud);
void suggestions_panel(RunDocument& document, Column& column);

void inspector_panel(Workspace& workspace, Column& column);
void clients_panel(Playback& playback, ClientsState& state, Column& column);
void parameters_panel(RunDocument& document, Column& column);
void costs_panel(Workspace& workspace, CostsState& state, Column& column);
float legend_width(const Legend& legend);
// The legend over the network's left edge, or in place of what is below the network.
void legend_beside(Workspace& workspace, const Rect& strip);
void legend_below(Workspace& workspace, const Rect& rect);
// True when the reader has dismissed it, or has accepted its offer.
bool toast_bubble(Workspace& workspace, const Rect& canvas);

}  // namespace netsplit::ui
