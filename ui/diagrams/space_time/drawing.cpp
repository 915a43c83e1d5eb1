// The space-time diagram's drawing: lines, events, messages. Each of the three shades has a form
// of its own besides its colour: past is full, future is hollow and dashed, concurrent is small and
// dotted.
#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "core/scenario/lessons/highlights.h"
#include "ui/analysis/lesson_detail.h"
#include "ui/diagrams/space_time/drawing.h"
#include "ui/text/strings.h"
#include "ui/toolkit/cells.h"

namespace netsplit::ui {
namespace {

constexpr float names_css_max = 125;
// About this many messages are drawn of however many there are.
constexpr std::size_t flights_most = 4000;
constexpr std::size_t fine_most = 160;
constexpr std::size_t paths_most = 600;
// Events nearer to each other than this are one dot, as what happens at one instant is; more than a
// few of them are a bar.
constexpr float dot_css = 3;
constexpr std::ptrdiff_t dot_events_most = 6;

// When the run goes quiet; never_us if it is still busy after the few steps that a frame can
// afford.
Time quiet_from(const Timeline& timeline) {
  const std::unique_ptr<Session> ahead = timeline.at(0);
  const std::uint64_t steps_most = ahead->setup().code.text != nullptr ? 300 : 2'000;
  if (ahead->node_count() > detailed_nodes_max || ahead->setup().manual) return never_us;
  while (ahead->steps() < steps_most && ahead->step(nullptr)) {
  }
  return ahead->ending() == Ending::quiet ? ahead->now_us() : never_us;
}

bool is_message(EventKind kind) { return kind == EventKind::send || kind == EventKind::deliver; }

// A design's requests often take a second of a run that has room for minutes of faults.
std::optional<Time> design_activity_us(const Scene& scene) {
  const Session& head = scene.timeline->head();
  if (head.protocol().design == nullptr || head.next_due_us() <= head.setup().until_us)
    return std::nullopt;
  const Trace& trace = scene.timeline->trace();
  EventIndex end = trace.size();
  while (end > trace.first() && !is_message(trace[end - 1].kind)) --end;
  return std::max(seconds(1), end > trace.first() ? 2 * trace[end - 1].at_us : 0);
}

// A step that highlights the causal past shades it for the latest stamped event of its first node.
EventIndex lesson_cone_event(const Scene& scene) {
  const LessonStep* step = step_told(scene);
  if (step == nullptr || find_panel(*step, "causal_past") == nullptr) return scene.selected_event;
  const NodeId node = scene.session().find_node(step->highlight.front().node);
  const Trace& trace = scene.timeline->trace();
  EventIndex latest = no_event;
  for (const viz::Stamp& stamp : scene.views.shown().stamps) {
    if (stamp.event >= trace.first() && stamp.event < trace.size() &&
        trace[stamp.event].node == node)
      latest = std::max(latest, stamp.event);
  }
  return latest;
}

}  // namespace

// How much of a run is in view at first: of an experiment, the part in which something happens; of
// one's own run all, unless most of it is left open.
double first_look_us(const Scene& scene) {
  const Setup& setup = scene.session().setup();
  const bool own = scene.scenario.id.empty();
  Time known_us = own ? seconds(15) : std::min(quiet_from(*scene.timeline), setup.until_us);
  known_us = std::max({known_us, scene.timeline->head().now_us(), scene.timeline->cursor_us()});
  if (own) known_us = design_activity_us(scene).value_or(known_us);
  for (const LessonStep& step : scene.scenario.lesson) known_us = std::max(known_us, step.at_us);
  for (const Input& input : setup.script) known_us = std::max(known_us, input.at_us);
  const bool mostly_idle = known_us > 0 && setup.until_us > (own ? 4 * known_us : known_us / 2 * 3);
  return static_cast<double>(mostly_idle ? known_us + known_us / (own ? 4 : 8) : setup.until_us);
}

float SpaceTimeDrawing::x_of(double at) const {
  // Far outside, a float's pixels would lose what is near the edge.
  const double beyond = is_bare_ ? 4 + static_cast<double>(stamp_fit_.stretch) : 4;
  const double part = std::clamp((at - view_->from) / view_->width(), -beyond, 1 + beyond);
  return plot_.x + static_cast<float>(part) * plot_.w;
}

double SpaceTimeDrawing::at_of(float x) const {
  return view_->from + static_cast<double>((x - plot_.x) / plot_.w) * view_->width();
}

float SpaceTimeDrawing::y_of(NodeId id) const {
  const auto line = static_cast<float>(line_of_[static_cast<std::size_t>(id.value)]);
  return std::round(plot_.y + pitch_ * (line + 0.5f));
}

// A step's place on the axis; `time_us` may be later than the step.
double SpaceTimeDrawing::on_axis(const Scene& scene, std::uint64_t step, Time time_us) const {
  if (view_->axis == Axis::real) return static_cast<double>(time_us);
  const Trace& trace = scene.timeline->trace();
  return static_cast<double>(index_.reached(trace.first_after_step(step) - 1)) / 2;
}

double SpaceTimeDrawing::cursor_at(const Scene& scene) const {
  return on_axis(scene, scene.timeline->cursor_step(), scene.timeline->cursor_us());
}

// As far as the run was simulated, and no further than an open question lets one see.
double SpaceTimeDrawing::known_at(const Scene& scene) const {
  if (is_excerpt_) return cursor_at(scene);
  const Session& head = scene.timeline->head();
  return std::min(on_axis(scene, head.steps(), head.now_us()), shown_until(scene));
}

// Where an open question of the lesson ends what is drawn; far outside when none does.
double SpaceTimeDrawing::shown_until(const Scene& scene) const {
  const Time hidden_us = scene.stage.hidden_after_us;
  if (hidden_us == never_us) return 1e300;
  if (view_->axis == Axis::real) return static_cast<double>(hidden_us);
  const Trace& trace = scene.timeline->trace();
  return static_cast<double>(index_.reached(trace.first_after(hidden_us) - 1)) / 2;
}

void SpaceTimeDrawing::arrange(Scene& scene, const Rect& rect) {
  const Timeline& timeline = *scene.timeline;
  const Trace& trace = timeline.trace();
  view_ = is_bare_ ? &bare_view_ : &scene.time_view;
  const DiagramAxis axis = scene.scenario.lesson_view.diagram.axis;
  is_by_wall_clock_ = is_bare_ && axis == DiagramAxis::wall_clock;
  if (is_bare_) view_->axis = axis == DiagramAxis::logical ? Axis::logical : Axis::real;
  shows_clients_ = may_show_clients && scene.shows_clients_chart();
  if (shows_clients_) view_->switch_axis(Axis::real);
  whole_ = rect;
  index_.follow(timeline, scene.generation());
  hides_heartbeats_ = !scene.shows_heartbeats() && index_.has_heartbeats();
  cone_ = &scene.cone;
  scene.cone.follow(trace, scene.generation(), timeline.branch(),
                    is_bare_ ? lesson_cone_event(scene) : scene.selected_event);
  const std::int32_t count = scene.session().node_count();
  const std::string scenario = scene.scenario.id + "\n" + scene.scenario.title;
  const bool another = !shown_scenario_.empty() && shown_scenario_ != scenario;
  shown_scenario_ = scenario;
  if (another || view_->node_count != count) view_->reset(count);
  if (is_bare_)
    choose_rows(scene);
  else
    hidden_.follow(trace, index_, *view_, scene.generation(), timeline.branch());
  line_of_.assign(static_cast<std::size_t>(count), -1);
  for (std::size_t i = 0; i < view_->order.size(); ++i)
    line_of_[static_cast<std::size_t>(view_->order[i].value)] = static_cast<std::int32_t>(i);
  now_us_ = timeline.cursor_us();
  now_event_ = trace.first_after_step(timeline.cursor_step()) - 1;

  float names = 0;
  if (count <= detailed_nodes_max) {
    for (NodeId node{0}; node.value < std::ssize(scene.moment.nodes); ++node.value)
      names = std::max(names, draw::text_width(Type::caption, scene.views.title_of(node)));
  }
  if (shows_clients_) names = px(40);
  names = std::clamp(names + px(26), px(50), px(names_css_max));
  const bool narrow = scene.places.form == Form::narrow;
  // The first line's timestamps must not reach into the flags above it.
  const float stamps = scene.views.shown().own_logical_clocks ? 8 : 0;
  const bool is_bare = is_bare_ || scene.stage.follows_lesson();
  float head = px((is_bare ? 14 : narrow ? 66 : 54) + stamps);
  float foot = px(is_bare ? 16 : timeline.branches().size() > 1 ? 46 : narrow ? 36 : 28);
  if (is_excerpt_) {
    head = 0;
    foot = px(has_axis ? 6 : -12);
  }
  plot_ = {rect.x + names, rect.y + head, rect.w - names - px(22),
           std::max(px(20), rect.h - head - foot - px(14))};
  track_ = {plot_.x, plot_.bottom() + px(26), plot_.w, px(6)};
  pitch_ = plot_.h / static_cast<float>(std::max<std::size_t>(view_->order.size(), 1));

  hidden_x_ = x_of(shown_until(scene)) + px(4);
  const bool real = view_->axis == Axis::real;
  view_->end = real ? static_cast<double>(std::max<Time>(scene.session().setup().until_us, 1000))
                    : std::max(8.0, known_at(scene) + 1);
  const bool turns_live = !std::exchange(was_live_, scene.is_live()).value_or(true);
  if (real && scene.is_live()) return follow_live_run(scene, turns_live);
  if (!std::exchange(view_->has_range, true) && real) view_->show_range(0, first_look_us(scene));
  view_->show_linked_range();
  if (view_->fitted) view_->fit();
  // While playing, the view follows the cursor.
  const double cursor = cursor_at(scene);
  if (scene.is_playing() && !held_ && !view_->fitted &&
      (cursor > view_->to - view_->width() * 0.08 || cursor < view_->from)) {
    view_->show_range(cursor - view_->width() * 0.6, cursor + view_->width() * 0.4);
  }
}

// The axis ends just after the latest moment that was played, and scrolls with the cursor.
void SpaceTimeDrawing::follow_live_run(const Scene& scene, bool turns_live) {
  const double seconds_shown = shows_clients_ ? 40 : 14;
  const double default_width = static_cast<double>(scene.scenario.speed_ppm) * seconds_shown *
                               std::clamp(static_cast<double>(plot_.w / px(900)), 0.45, 1.0);
  const bool is_resized = std::exchange(view_->live_width, default_width) != default_width;
  const bool resets = !std::exchange(view_->has_range, true) || is_resized || turns_live;
  const double width = resets ? default_width : view_->width();
  const double cursor = cursor_at(scene);
  const double margin = std::min(width, default_width) * 0.06;
  view_->end = std::max(std::max(known_at(scene), cursor) + margin, default_width);
  const bool moved = std::exchange(live_cursor_, cursor).value_or(cursor) != cursor;
  if (view_->linked_range) return view_->show_linked_range();
  if (view_->fitted && !resets && width > default_width * 1.01) return view_->fit();
  const bool is_outside = cursor + margin > view_->to || cursor < view_->from;
  if (!resets && (held_ || !moved || !is_outside)) return;
  const double to = cursor + (cursor < view_->from ? width / 2 : margin);
  view_->show_range(to - width, to);
}

void SpaceTimeDrawing::draw(const Scene& scene, Surface surface) {
  surface_ = surface;
  draw_run(scene);
  draw_flags(scene);
  draw_track(scene);
  draw_scrubber(scene);
  draw_stamps();
  if (hidden_stamps_ == 0) return;
  draw::text(surface_, plot_.right(), whole_.y + px(20), Type::caption, palette().orange,
             hidden_stamps_text(), Align::right);
}

// The latest message for each highlight that names a sender or a receiver.
void SpaceTimeDrawing::find_emphasised(const Scene& scene) {
  emphasised_.clear();
  const LessonStep* step = step_told(scene);
  if (step == nullptr) return;
  for (const Highlight& highlight : step->highlight) {
    if (!is_directed(highlight)) continue;
    const auto latest =
        std::find_if(index_.flights.rbegin(), index_.flights.rend(), [&](const Flight& flight) {
          return flight.send <= now_event_ &&
                 highlights_message(highlight, scene.session(), flight.kind, flight.from,
                                    flight.to);
        });
    if (latest != index_.flights.rend()) emphasised_.push_back(latest->send);
  }
}

// Unless the step says where, the axis begins shortly before the first message, so that the events
// are spread out.
void SpaceTimeDrawing::draw_lesson(Scene& scene, Surface surface, const Rect& rect, Time end_us) {
  constexpr EventIndex events_searched = 256;
  const Trace& trace = scene.timeline->trace();
  constexpr double live_window_s = 10;  // of playback
  const std::vector<LessonStep>& lesson = scene.scenario.lesson;
  const Time first_step_us = scene.is_live() || lesson.empty() ? 0 : lesson.front().at_us;
  auto now_us = static_cast<double>(
      std::max({scene.timeline->cursor_us(), first_step_us, end_us, Time{100}}));
  double first_us = 0;
  for (EventIndex i = trace.first(); i < std::min(trace.size(), events_searched); ++i) {
    if (trace[i].kind != EventKind::send) continue;
    first_us = std::min(static_cast<double>(trace[i].at_us), now_us * 0.8);
    break;
  }
  if (scene.is_live()) first_us = std::max(0.0, now_us - live_window_s * 1e6 * scene.speed);
  const LessonStep* step = step_told(scene);
  if (const auto start_us = step != nullptr ? diagram_start_us(*step) : std::nullopt;
      start_us && !scene.is_live()) {
    first_us = static_cast<double>(*start_us);
    now_us = std::max({now_us, static_cast<double>(step->at_us), first_us + 100});
  }
  const double margin_us = (now_us - first_us) * 0.08;
  held_ = is_bare_ = true;
  is_excerpt_ = !scene.moment.detail().diagram.nodes.empty();
  arrange(scene, rect);
  const double from_us = std::max(0.0, first_us - margin_us);
  if (view_->axis == Axis::real && !is_by_wall_clock_)
    view_->show_range(from_us, now_us + margin_us);
  else
    show_period(scene, from_us, now_us + margin_us);
  scroll_within_period(scene, rect);
  hidden_x_ = x_of(shown_until(scene)) + px(34);  // room for the words of an event at the cursor
  surface_ = surface;
  constexpr int budget_ms = 20;
  if (!scene.is_live()) locks_.follow(*scene.timeline, index_, scene.generation(), budget_ms);
  find_emphasised(scene);
  draw_run(scene);
}

void SpaceTimeDrawing::draw_run(const Scene& scene) {
  taken_.clear();
  hidden_kinds_.clear();
  const std::vector<MessageInfo>& infos = scene.session().protocol().messages;
  for (std::size_t kind = 0; kind < infos.size(); ++kind) {
    const std::vector<std::string>& chosen = scene.moment.detail().diagram.messages;
    const bool is_chosen =
        chosen.empty() || std::find(chosen.begin(), chosen.end(), infos[kind].name) != chosen.end();
    if (!is_chosen || is_hidden_message(scene.moment.detail(), infos[kind].name))
      hidden_kinds_.push_back(static_cast<std::uint16_t>(kind));
  }
  if (!is_excerpt_) gather_flags(scene);
  if (has_axis) draw_axis(scene);
  claim_stamps(scene);
  if (shows_clients_) return draw_clients(scene);
  draw_rows(scene);
  const Rect all{plot_.x - px(6), whole_.y, plot_.w + px(12), whole_.h};
  words_end_x_ = std::min(hidden_x_, all.right());
  surface_.clip({all.x, all.y, std::max(0.f, words_end_x_ - all.x), all.h});
  draw_cone(scene);
  draw_fault_bands(scene, false);
  names_.clear();
  thin_bars_.clear();
  draw_bars(scene);
  draw_stretches(scene);
  draw_state_bands(scene);
  draw_locks(scene);
  draw_hidden_paths();
  if (!is_excerpt_) draw_cut();
  draw_flights(scene);
  draw_stamped_cut(scene);
  draw_dots(scene);
  draw_marks(scene);
  draw_stretch_names();
  draw_tokens(scene);
  draw_message_names(scene);
  surface_.unclip();
  words_end_x_ = all.right();
  surface_.clip(all);
  if (!is_bare_) draw_planned(scene);
  if (!is_excerpt_) draw_empty(scene);
  surface_.unclip();
  if (!is_bare_) return;  // the lab draws the timestamps later, over its scrubber
  draw_stamps();
  if (hidden_stamps_ > 0)
    draw::text_in(surface_, strip_, Type::caption, palette().orange, hidden_stamps_text());
}

ImU32 SpaceTimeDrawing::tint(ImU32 color, Tense tense, bool later) const {
  const Palette& p = palette();
  switch (tense) {
    case Tense::past:
      return p.sky;
    case Tense::future:
      return p.green;
    case Tense::concurrent:
      return with_alpha(p.muted, 0.45f);
    case Tense::self:
      return p.orange;
    default:
      return later ? with_alpha(color, 0.34f) : color;
  }
}

void SpaceTimeDrawing::draw_axis(const Scene& scene) const {
  const Palette& p = palette();
  // The engine's Lamport numbers count more events, and would contradict the protocol's own clocks.
  if (view_->axis == Axis::logical && scene.views.shown().own_logical_clocks) {
    draw::text(surface_, plot_.center().x, plot_.bottom() + px(14), Type::small, p.muted,
               std::string(t("causal order")) + " →", Align::center);
    return;
  }
  const double step = tick_step(
      view_->axis,
      view_->width() / std::max(is_bare_ ? 4.0 : 2.0, static_cast<double>(plot_.w / px(96))));
  float last_right = -1e9f;
  for (double k = std::ceil(view_->from / step - 1e-9); k * step <= view_->to + step * 0.001; ++k) {
    const double at = k * step + 0.0;  // never "-0"
    const float x = std::round(x_of(at));
    draw::line(surface_, {x, plot_.y}, {x, plot_.bottom()}, with_alpha(p.line, 0.45f), px(1));
    std::string text = tick_text(view_->axis, at, step);
    if (is_by_wall_clock_) {
      text = with_decimal_sign(format_wall_clock(static_cast<Time>(at)));
      if (step >= 1e6) text.resize(text.size() - 4);
    }
    const float w = draw::text_width(Type::small, text);
    const float left = std::clamp(x - w / 2, whole_.x + px(4), whole_.right() - w - px(8));
    if (left < last_right + px(8)) continue;
    draw::text(surface_, left, plot_.bottom() + px(14), Type::small, p.muted, text);
    last_right = left + w;
  }
}

void SpaceTimeDrawing::draw_rows(const Scene& scene) const {
  const Palette& p = palette();
  // Lines that stand too close for a name each have one every few lines.
  const bool named = view_->node_count <= detailed_nodes_max;
  const auto name_stride = static_cast<std::size_t>(std::ceil(px(10) / std::max(pitch_, px(1))));
  const std::size_t stride =
      pitch_ < px(3) ? static_cast<std::size_t>(px(3) / std::max(pitch_, 1e-3f)) + 1 : 1;
  for (std::size_t i = 0; i < view_->order.size(); i += stride) {
    const NodeId id = view_->order[i];
    const float y = y_of(id);
    if (y > plot_.bottom()) break;
    const bool chosen = scene.selected_node == id;
    draw::line(surface_, {plot_.x, y}, {plot_.right(), y},
               chosen ? mix(p.link, p.sky, 0.6f) : p.link, px(pitch_ > px(8) ? 1.6f : 0.8f));
    if (!named || (i % name_stride != 0 && !chosen)) continue;
    const bool dragged = dragged_row_ == id;
    const Rect name{whole_.x + px(14), y - px(9), plot_.x - whole_.x - px(24), px(18)};
    if (dragged) draw::fill(surface_, name.grown(px(3)), p.raised, px(6));
    ImU32 ink = chosen || dragged ? p.text : mix(p.muted, p.text, 0.6f);
    if (scene.views.shown().own_logical_clocks || is_by_wall_clock_)
      ink = cells::node_color(static_cast<std::size_t>(id.value));
    draw::text_in(surface_, name, pitch_ >= px(13) ? Type::caption : Type::small, ink,
                  scene.views.title_of(id));
  }
}

void SpaceTimeDrawing::draw_dots(const Scene& scene) {
  dots_.clear();
  const bool is_about_events = !scene.views.shown().stamps.empty() && !is_by_wall_clock_;
  if (pitch_ < px(5) || (is_excerpt_ && !is_about_events)) return;
  for (const NodeId id : view_->order) draw_line_of_dots(id, y_of(id));
  // What is pointed at or chosen shows also where it is one of many.
  const Trace& trace = scene.timeline->trace();
  for (const EventIndex index : {scene.selected_event, scene.compared_events.second, hot_}) {
    if (index < trace.first() || index >= trace.size()) continue;
    const Event& event = trace[index];
    if (event.node == nobody || !shown(event.node)) continue;
    const Place place = index_.place(trace, index);
    const ImVec2 at{x_of(place), y_of(event.node)};
    draw_dot({index, place, event.label, event.kind}, at);
    surface_.ring(at, px(8), index == scene.selected_event ? palette().orange : palette().text,
                  px(1.5f));
  }
}

// Few events are a dot, of a message if there is one; many that would lie on each other are a bar,
// the thicker the more there are.
void SpaceTimeDrawing::draw_line_of_dots(NodeId id, float y) {
  const Palette& p = palette();
  const std::vector<Mark>& marks = index_.marks[static_cast<std::size_t>(id.value)];
  const Axis axis = view_->axis;
  const auto from_where = [&](auto begin, double at) {
    return std::partition_point(begin, marks.end(),
                                [&](const Mark& mark) { return mark.at.on(axis) < at; });
  };
  const double slot = static_cast<double>(px(dot_css) / plot_.w) * view_->width();
  const double past_right = view_->to + 2 * slot;
  auto at = from_where(marks.begin(), view_->from - 2 * slot);
  Rect bar;
  ImU32 bar_color = 0;
  const auto flush = [&] {
    if (bar.w > 0) draw::fill(surface_, bar, bar_color, px(1));
    bar.w = 0;
  };
  while (at != marks.end() && at->at.on(axis) <= past_right) {
    const double here = at->at.on(axis);
    // Galloping: the end of the slot is near where events are rare.
    std::ptrdiff_t reach = 1;
    while (reach < marks.end() - at && (at + reach)->at.on(axis) < here + slot) reach *= 2;
    const auto stop = std::min(at + reach, marks.end());
    auto next = std::partition_point(
        at + 1, stop, [&](const Mark& mark) { return mark.at.on(axis) < here + slot; });
    const Tense tense = cone_->tense(at->event);
    if (tense != Tense::plain && next - at > 1 && cone_->tense((next - 1)->event) != tense) {
      next = std::find_if(at + 1, next,
                          [&](const Mark& mark) { return cone_->tense(mark.event) != tense; });
    }
    const float x = x_of(here);
    const auto is_hidden = [&](const Mark& mark) { return hides_heartbeats_ && mark.heartbeat; };
    if (next - at <= 4 * dot_events_most && std::all_of(at, next, is_hidden)) {
      flush();
    } else if (next - at <= dot_events_most) {
      flush();
      const auto told = std::find_if(at, next, [](const Mark& m) { return is_message(m.kind); });
      const Mark& mark = told != next ? *told : *at;
      draw_dot(mark, {x_of(mark.at), y});
    } else {
      const auto size = static_cast<std::uint32_t>(std::min<std::ptrdiff_t>(next - at, 1 << 20));
      const float part =
          static_cast<float>(std::min(static_cast<int>(std::bit_width(size)), 12)) / 12;
      const float h = std::min(px(3) + part * px(11), pitch_ * 0.8f);
      const ImU32 color = tint(mix(p.sky, p.muted, 0.35f), tense, at->at.us > now_us_);
      const float right = std::max(x_of((next - 1)->at.on(axis)), x + px(1.5f));
      const bool joins =
          bar.w > 0 && bar.h == h && bar_color == color && x - bar.right() < px(dot_css) + 1;
      if (!joins) {
        flush();
        bar = {x, y - h / 2, 0, h};
        bar_color = color;
      }
      bar.w = right - bar.x;
    }
    at = next;
  }
  flush();
}

void SpaceTimeDrawing::draw_dot(const Mark& mark, ImVec2 at) {
  if (mark.kind == EventKind::deliver && is_hidden_kind(mark.label)) return;
  if (is_untold(mark.event)) return;
  const Palette& p = palette();
  if (dots_.size() < fine_most * 4) dots_.push_back(at);
  const bool message = is_message(mark.kind);
  const ImU32 own = message                            ? p.kinds[mark.label % 8]
                    : mark.kind == EventKind::complete ? p.green
                                                       : p.muted;
  const Tense tense = cone_->tense(mark.event);
  const ImU32 color = tint(own, tense, mark.at.us > now_us_);
  const float r = std::min(px(message ? 3.6f : 2.8f), std::max(px(1.6f), pitch_ * 0.22f));
  surface_.disc(at, r + px(1.2f), mix(p.ground, p.panel, 0.5f));
  if (tense == Tense::future) {
    surface_.ring(at, r, color, px(1.6f));
  } else if (tense == Tense::concurrent) {
    surface_.disc(at, r * 0.6f, color);
  } else if (mark.kind == EventKind::timer) {
    draw::ngon(surface_, at, r * 1.2f, 4, color);
  } else {
    surface_.disc(at, r, color);
  }
}

void SpaceTimeDrawing::draw_flights(const Scene& scene) {
  spans_.clear();
  const auto wanted = [&](const Flight& flight) {
    return shown(flight.from) && shown(flight.to) && !(hides_heartbeats_ && flight.heartbeat);
  };
  const auto in_view = [&](const Flight& flight) {
    return flight.sent.on(view_->axis) <= view_->to &&
           (flight.end == no_event || flight.ended.on(view_->axis) >= view_->from);
  };
  // Whether each can be drawn with care is known only when they are counted.
  std::vector<std::size_t> few;
  std::size_t count = 0;
  stride_ = index_.flights_reach.each(
      view_->axis, view_->from, view_->to, index_.flights.size(), flights_most, [&](std::size_t i) {
        if (!wanted(index_.flights[i]) || !in_view(index_.flights[i])) return;
        if (++count <= fine_most) few.push_back(i);
      });
  fine_ = stride_ == 1 && count <= fine_most && pitch_ >= px(10);
  if (count <= fine_most) {
    for (const std::size_t i : few) draw_flight(scene, index_.flights[i]);
    return;
  }
  index_.flights_reach.each(view_->axis, view_->from, view_->to, index_.flights.size(),
                            flights_most, [&](std::size_t i) {
                              const Flight& flight = index_.flights[i];
                              if (wanted(flight) && in_view(flight)) draw_flight(scene, flight);
                            });
}

void SpaceTimeDrawing::draw_flight(const Scene& scene, const Flight& flight) {
  if (is_hidden_kind(flight.kind) || is_untold(flight.send)) return;
  const Palette& p = palette();
  const bool ended = flight.end != no_event && !is_untold(flight.end);
  const viz::Status outcome = fine_ && ended ? outcome_of(scene, flight) : viz::Status::plain;
  const float width = px(outcome != viz::Status::plain ? 2.6f : pitch_ > px(16) ? 1.5f : 0.8f);
  ImU32 base = cells::ink(outcome, is_excerpt_ ? p.sky : p.kinds[flight.kind % 8]);
  if (flight.lost) base = p.vermilion;
  // Very many lines are a cloud, whose density should still be seen.
  if (pitch_ < px(3))
    base = with_alpha(base, 0.3f);
  else if (!fine_)
    base = with_alpha(base, stride_ > 1 ? 0.35f : 0.6f);
  const bool emphasised = is_emphasised(flight.send);
  if (!emphasised && !emphasised_.empty()) base = mix(p.ground, base, 0.45f);
  const ImVec2 a{x_of(flight.sent), y_of(flight.from)};
  if (!ended) return draw_unfinished(scene, flight, base);
  ImVec2 b{x_of(flight.ended), y_of(flight.to)};
  if (flight.lost && !flight.at_receiver) b.y = (a.y + b.y) / 2;
  if (emphasised) draw::line(surface_, a, b, with_alpha(p.orange, 0.3f), px(7));

  Tense tense = Tense::plain;
  if (cone_->chosen() != no_event) {
    const Tense s = flight.send == no_event ? Tense::concurrent : cone_->tense(flight.send);
    const Tense e = cone_->tense(flight.end);
    const auto is = [](Tense one, Tense of) { return one == of || one == Tense::self; };
    tense = is(s, Tense::past) && is(e, Tense::past)       ? Tense::past
            : is(s, Tense::future) && is(e, Tense::future) ? Tense::future
                                                           : Tense::concurrent;
  }
  const bool later = flight.sent.us > now_us_;
  const bool between = !later && flight.ended.us > now_us_;
  if (fine_ && a.y != b.y)
    spans_.push_back({a, b, flight.kind, tense != Tense::concurrent, flight.send,
                      outcome != viz::Status::plain});
  const ImU32 color = tint(base, tense, later);
  if (fine_ && tense == Tense::future) {
    draw::dashed(surface_, a, b, color, width, px(7), px(3));
  } else if (fine_ && tense == Tense::concurrent) {
    draw::dashed(surface_, a, b, color, width, px(1.5f), px(3.5f));
  } else if (fine_ && tense == Tense::past) {
    draw::line(surface_, a, b, color, px(2.2f));
  } else if (tense == Tense::plain && between && fine_) {
    // What comes after the scrubber is pale; on the real axis it stands exactly there.
    const double whole = static_cast<double>(flight.ended.us - flight.sent.us);
    const auto part = static_cast<float>(static_cast<double>(now_us_ - flight.sent.us) / whole);
    const ImVec2 m = lerp(a, b, part);
    draw::line(surface_, a, m, base, px(2));
    draw::dashed(surface_, m, b, with_alpha(base, 0.5f), width, px(3), px(4));
  } else {
    draw::line(surface_, a, b, with_alpha(color, fine_ ? 0.85f : 1), width);
  }
  if (fine_ && !flight.lost && tense != Tense::concurrent)
    draw_arrowhead(a, b, between ? with_alpha(color, 0.5f) : color);
  if (flight.lost && pitch_ > px(10) && (fine_ || stride_ == 1))
    draw_icon(surface_, Icon::cross, b, px(is_bare_ ? 15 : 10),
              tint(p.vermilion, tense, flight.ended.us > now_us_));
}

// The tip stops short of the dot of the delivery.
void SpaceTimeDrawing::draw_arrowhead(ImVec2 from, ImVec2 to, ImU32 color) const {
  if (length(to - from) < px(14)) return;
  const ImVec2 along = unit(to - from);
  const float half_width = px(is_bare_ ? 4.2f : 3);
  draw::arrowhead(surface_, to - along * px(4), along, half_width * 7 / 3, half_width, color);
}

// On its way: as far as it has come, were it to arrive when it is due. On the logical axis it has
// no end yet: its number will be one more than the sender's, or higher.
void SpaceTimeDrawing::draw_unfinished(const Scene& scene, const Flight& flight, ImU32 color) {
  const double sent = flight.sent.on(view_->axis);
  const ImVec2 a{x_of(flight.sent), y_of(flight.from)};
  const auto& messages = scene.moment.messages;
  const auto found =
      std::lower_bound(messages.begin(), messages.end(), flight.message,
                       [](const MessageView& message, MessageId id) { return message.id < id; });
  const bool known = found != messages.end() && found->id == flight.message;
  const bool flies =
      known && found->status == MessageStatus::in_flight && found->due_us != never_us;
  double due = static_cast<double>(now_us_);
  float part = 1;
  if (flight.sent.us > now_us_) {  // it will be sent, and is on its way at the end of what is known
    due = std::max(sent, known_at(scene));
    part = 0;
    color = with_alpha(color, 0.5f);
  } else if (view_->axis == Axis::logical) {
    due = sent + 1;
    part = 0.5f;
  } else if (flies && found->due_us > now_us_) {
    due = static_cast<double>(found->due_us);
    part = static_cast<float>((static_cast<double>(now_us_) - sent) / std::max(1.0, due - sent));
  } else {
    due = std::max(due, sent);
  }
  const ImVec2 goal{x_of(due + clock_offset(scene, flight.to)), y_of(flight.to)};
  if (is_emphasised(flight.send))
    draw::line(surface_, a, goal, with_alpha(palette().orange, 0.3f), px(7));
  if (fine_ && a.y != goal.y) spans_.push_back({a, goal, flight.kind, true, flight.send});
  if (fine_) {
    draw::dashed(surface_, a, goal, with_alpha(color, 0.6f), px(1.5f), px(3), px(4));
    draw::line(surface_, a, lerp(a, goal, std::clamp(part, 0.f, 1.f)), color, px(2));
  } else {
    draw::line(surface_, a, lerp(a, goal, std::clamp(part, 0.f, 1.f)), color, px(1));
  }
}

void SpaceTimeDrawing::draw_hidden_paths() {
  if (is_bare_ || !view_->hides_some()) return;
  const Palette& p = palette();
  hidden_.reach.each(
      view_->axis, view_->from, view_->to, hidden_.paths.size(), paths_most, [&](std::size_t i) {
        const HiddenPath& path = hidden_.paths[i];
        const double from = path.sent.on(view_->axis);
        const double to = path.ended.on(view_->axis);
        if (to < view_->from || from > view_->to) return;
        const ImVec2 a{x_of(from), y_of(path.from_node)};
        const ImVec2 b{x_of(to), y_of(path.to_node)};
        const bool later = path.ended.us > now_us_;
        const ImU32 color = with_alpha(mix(p.muted, p.text, 0.3f), later ? 0.35f : 0.9f);
        draw::dashed(surface_, a, b, color, px(1.2f), px(4), px(4));
        draw_arrowhead(a, b, color);
      });
}

}  // namespace netsplit::ui
