// The space-time diagram (Lamport 1978) as a picture: one line per node, time to the right,
// messages as slanted lines. Dense parts are drawn as bars and samples: what it costs depends on
// its width, not on the length of the run.
#pragma once

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ui/diagrams/space_time/held_locks.h"
#include "ui/diagrams/space_time/hidden_paths.h"
#include "ui/diagrams/space_time/space_time_index.h"
#include "ui/diagrams/space_time/stamp_row.h"
#include "ui/toolkit/icons.h"
#include "ui/toolkit/widgets.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

// Where the lab's diagram of a run with an end stops, until the user zooms or pans.
double first_look_us(const Scene& scene);

class SpaceTimeDrawing {
 public:
  bool may_show_clients = false;  // a picture and a lesson always show the diagram

  // Lays the diagram out inside `rect`; the scene's time view follows the run.
  void arrange(Scene& scene, const Rect& rect);
  // Requires: arranged.
  void draw(const Scene& scene, Surface surface);
  // Arranges and draws the run up to the cursor, without the lab's flags and scrubber.
  // The axis reaches at least to `end_us`.
  void draw_lesson(Scene& scene, Surface surface, const Rect& rect, Time end_us = 0);
  // The same for a period of a live run, as a playground's picture.
  void draw_excerpt(Scene& scene, Surface surface, const Rect& rect, Time from_us, Time to_us);
  // These two diagrams scroll if they are too narrow for their timestamps. This then draws the
  // scroll bar below the one that has just been drawn. Requires: inside an ImGui window.
  void scroll_bar(Controls& controls, std::string_view name = "diagram.scroll");
  // By which factors the diagram that was last drawn must grow to show every timestamp at once.
  ImVec2 stamp_growth() const;
  // The event with a timestamp that was last drawn within `reach` of the point, or no_event.
  EventIndex stamped_event_near(const Scene& scene, ImVec2 point, float reach) const;
  bool has_axis = true;

 protected:
  // A stretch's name, written when the lines and dots that it must not hide are drawn.
  struct StretchName {
    Rect bar;
    float y;  // of the node's line
    bool above;
    std::string word;
    ImU32 color, plate;
    Icon icon;
  };
  struct Span {
    ImVec2 a, b;
    std::uint16_t kind;
    bool labelled;
    EventIndex send;
    bool is_marked = false;
  };
  // A thing in the strip above the lines that one can jump to.
  struct Flag {
    enum class Kind : std::uint8_t { violation, difference } kind{};
    float at;  // where it belongs
    float x;   // where there is room
    std::size_t index;
  };
  // A part of the axis.
  struct Extent {
    double from = 0, to = 1;
    double width() const { return to - from; }
  };
  struct LineStamp {
    EventIndex event = no_event;
    const viz::Cell* cell = nullptr;
    std::string text;
    double at = 0;  // on the axis
    bool prefers_below = false;
    float width = 0;
    Rect area = {};  // empty while the event is out of view
  };
  // How the timestamps within a part of the axis fit the plot.
  struct StampFit {
    Extent extent;
    float zoom = 1;
    float stretch = 1;        // the extent must be this many times as wide as the plot
    std::size_t rowless = 0;  // these are hidden because the lines are too close together
    bool is_board = false;
  };
  struct Scroll {
    double from = 0;  // the left end of the view
    float stretch = 1;
    // The view moves when one of these changes.
    Time cursor_us = -1;
    double selected_at = -1;
  };

  // drawing.cpp: what is where; lines, events, messages
  float x_of(double at) const;
  double along_axis(const Place& place) const {
    return is_by_wall_clock_ ? static_cast<double>(place.wall_us) : place.on(view_->axis);
  }
  float x_of(const Place& place) const { return x_of(along_axis(place)); }
  double at_of(float x) const;
  float y_of(NodeId id) const;
  bool shown(NodeId id) const { return line_of_[static_cast<std::size_t>(id.value)] >= 0; }
  double cursor_at(const Scene& scene) const;
  double known_at(const Scene& scene) const;
  double shown_until(const Scene& scene) const;
  double on_axis(const Scene& scene, std::uint64_t step, Time time_us) const;
  void follow_live_run(const Scene& scene, bool turns_live);
  // All that lies between the axis and the flags.
  void draw_run(const Scene& scene);
  ImU32 tint(ImU32 color, Tense tense, bool later) const;
  void draw_axis(const Scene& scene) const;
  void draw_rows(const Scene& scene) const;
  void draw_dots(const Scene& scene);
  void draw_line_of_dots(NodeId id, float y);
  void draw_dot(const Mark& mark, ImVec2 at);
  void find_emphasised(const Scene& scene);
  bool is_emphasised(EventIndex send) const {
    return std::find(emphasised_.begin(), emphasised_.end(), send) != emphasised_.end();
  }
  // A lesson shows nothing after the cursor, since that could answer its question.
  bool is_untold(EventIndex event) const { return is_bare_ && event > now_event_; }
  void draw_flights(const Scene& scene);
  void draw_flight(const Scene& scene, const Flight& flight);
  void draw_arrowhead(ImVec2 from, ImVec2 to, ImU32 color) const;
  void draw_unfinished(const Scene& scene, const Flight& flight, ImU32 color);
  void draw_hidden_paths();

  // drawing_stretches.cpp: stretches of time, and words between the lines
  void draw_stretches(const Scene& scene);
  void draw_stretch(const Scene& scene, const Stretch& stretch, float x0, float x1, bool later);
  void draw_locks(const Scene& scene);
  std::string lease_name(const Scene& scene, const Stretch& stretch) const;
  void draw_stretch_names();
  void draw_message_names(const Scene& scene);
  bool place_message_name(const Span& span, const std::string& name, ImU32 ink);
  bool is_hidden_kind(std::uint16_t kind) const {
    return std::find(hidden_kinds_.begin(), hidden_kinds_.end(), kind) != hidden_kinds_.end();
  }
  void draw_planned(const Scene& scene);
  bool claim(const Rect& area);
  bool crosses_a_line(const Rect& area) const;

  // drawing_bands.cpp: faults across all lines, and states along a node's line
  void draw_fault_bands(const Scene& scene, bool of_nodes);
  void draw_state_bands(const Scene& scene);

  // drawing_marks.cpp
  bool has_bars(const Scene& scene, NodeId node) const;
  void draw_bars(const Scene& scene);
  // Good or bad if the delivery of this message has such a mark.
  static viz::Status outcome_of(const Scene& scene, const Flight& flight);
  void draw_marks(const Scene& scene);
  void draw_tokens(const Scene& scene);
  void shade_region(const std::vector<ImVec2>& points, float edge_x, ImU32 shade);
  void draw_cone(const Scene& scene);

  // drawing_excerpt.cpp
  void choose_rows(const Scene& scene);
  // How far the node's events are shifted along the axis now.
  double clock_offset(const Scene& scene, NodeId node) const;
  void show_period(const Scene& scene, double from_us, double to_us);

  // drawing_clients.cpp: the clients' operations, in place of the lines
  void draw_clients(const Scene& scene);

  // drawing_stamps.cpp
  void gather_stamps(const Scene& scene, Extent extent);
  void measure_stamps();
  StampRow place_stamps(std::span<const LineStamp> line, float stretch) const;
  float allowed_overhang(std::span<const LineStamp> line) const;
  float stretch_max() const;
  std::optional<float> fitting_stretch(float least, float most) const;
  void fit_stamps(const Scene& scene, Extent extent, float stretch_min);
  void thin_out_stamps(const Scene& scene, std::vector<LineStamp>& line, float overhang_max) const;
  void claim_stamps(const Scene& scene);
  void draw_stamps() const;
  void draw_stamped_cut(const Scene& scene);

  // drawing_scroll.cpp
  void scroll_within_period(Scene& scene, const Rect& rect);
  // Brings this place on the axis into view in the next frame.
  void scroll_to(double at);
  std::string hidden_stamps_text() const;

  // drawing_flags.cpp: what stands out, the track, the scrubber
  void gather_flags(const Scene& scene);
  void draw_flags(const Scene& scene) const;
  void draw_track(const Scene& scene) const;
  void draw_scrubber(const Scene& scene) const;
  void draw_cut() const;
  void draw_empty(const Scene& scene);

  SpaceTimeIndex index_;
  HiddenPaths hidden_;
  HeldLocks locks_;
  Surface surface_ = nullptr;
  Rect whole_, plot_, track_;
  float pitch_ = 0;
  float hidden_x_ = 0;        // beyond it an open question keeps the run out of sight
  float words_end_x_ = 0;     // no word reaches further
  TimeView* view_ = nullptr;  // the scene's, from arrange() on
  const CausalCone* cone_ = nullptr;
  Time now_us_ = 0;  // of the cursor
  EventIndex now_event_ = no_event;
  std::vector<std::int32_t> line_of_;
  std::string shown_scenario_;
  std::optional<bool> was_live_;  // in the last frame
  std::optional<double> live_cursor_;
  bool held_ = false;            // by a person: the view does not follow the cursor
  EventIndex hot_ = no_event;    // under the pointer
  bool hot_by_stamp_ = false;    // the pointer is on its timestamp, not on its dot
  std::int64_t hot_flag_ = -1;   // of flags_
  std::int64_t hot_input_ = -1;  // of the script
  bool shows_clients_ = false;   // in place of the lines
  bool hides_heartbeats_ = false;
  std::string clients_summary_;
  NodeId dragged_row_ = nobody;
  std::size_t stride_ = 1;  // every how manieth message is drawn
  bool fine_ = false;       // few enough messages to draw each with care
  std::vector<ImVec2> dots_;
  std::vector<StretchName> names_;
  std::vector<Rect> thin_bars_;  // of leases and locks, which words keep clear of
  std::vector<Span> spans_;      // the messages' lines, where there are few
  std::vector<Rect> taken_;      // by words and signs
  std::vector<std::pair<Rect, EventIndex>> stamp_areas_;  // where timestamps were drawn
  std::vector<std::vector<LineStamp>> stamps_;            // by line
  StampFit stamp_fit_;
  std::size_t hidden_stamps_ = 0;
  Scroll scroll_;
  Rect strip_;  // below the diagram, for its scroll bar; may be empty
  std::vector<Flag> flags_;
  std::vector<EventIndex> emphasised_;  // the sends that a lesson's step is about
  bool is_bare_ = false;                // in a lesson or an excerpt
  bool is_excerpt_ = false;
  bool is_by_wall_clock_ = false;
  TimeView bare_view_;  // takes the place of the scene's, which belongs to the lab
  std::vector<std::uint16_t> hidden_kinds_;  // of messages that the lesson view leaves out
  std::vector<float> busy_until_;  // by node: how far its line is covered by a bar already
};

}  // namespace netsplit::ui
