// What clients asked for and what they were told: a lane for each, a bar for each operation, from
// the question to the answer.
#include <algorithm>
#include <cmath>
#include <map>

#include "core/scenario/meters.h"
#include "ui/diagrams/history_chart/drawing.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr std::size_t lanes_max = 12;
constexpr std::size_t levels_max = 3;  // operations of one client at the same time

OperationLook outcome_look(Outcome outcome) {
  if (outcome == Outcome::ok) return OperationLook::acknowledged;
  if (outcome == Outcome::failed) return OperationLook::refused;
  return outcome == Outcome::unknown ? OperationLook::unknown : OperationLook::pending;
}

OperationStyle outcome_style(Outcome outcome) {
  OperationStyle style = style_of(outcome_look(outcome));
  if (outcome == Outcome::unknown) style.word = t("unknown");
  return style;
}

// While the operation lasted, the client has told the same node the same thing again; or, when a
// timer ran out and it has no later operation, the same kind of thing. (A new key is another thing;
// the next record of a page is no retry.)
void find_retries(ClientsState& state, const Session& session, const Trace& trace) {
  state.retries.assign(state.history.size(), {});
  for (std::size_t i = 0; i < state.history.size(); ++i) {
    const OperationRecord& record = state.history[i];
    if (record.invoked_event < trace.first()) continue;
    std::map<std::pair<std::uint16_t, NodeId>, std::string> sent;
    bool alone = true;
    const EventIndex last = std::min<EventIndex>(
        {session.events(), trace.size(),
         record.completed_event == no_event ? INT64_MAX : record.completed_event});
    for (EventIndex at = record.invoked_event; at < last; ++at) {
      const Event& event = trace[at];
      if (event.node != record.client) continue;
      if (event.kind == EventKind::invoke && at != record.invoked_event) alone = false;
      if (event.kind != EventKind::send) continue;
      const auto [first, is_first] =
          sent.try_emplace({event.label, event.peer}, std::string(event.payload));
      const bool by_timer =
          event.cause >= trace.first() && trace[event.cause].kind == EventKind::timer;
      if (!is_first && (first->second == event.payload || (alone && by_timer)))
        state.retries[i].push_back(event.at_us);
    }
  }
}

// A promise that the run did not keep: an answered operation that a violated property names.
bool is_broken(const OperationRecord& record, const Scene& scene) {
  if (record.outcome != Outcome::ok) return false;
  for (const auto& [index, state] : scene.violations()) {
    for (const EventIndex event : state.witness.events) {
      if (event == record.invoked_event || event == record.completed_event) return true;
    }
  }
  return false;
}

// "in truth: it happened at 1.2s".
std::string truth_about(const OperationRecord& record) {
  if (record.effects == 0) return std::string(t("in fact, it has not taken effect"));
  const std::string first = clock_text(record.first_effect_us);
  if (record.effects == 1) return t("in fact, it took effect at {}", {first});
  return t("in fact, it took effect {} times, first at {}", {record.effects, first});
}
// The client was told something else, or it happened more than once.
bool is_untrue(const OperationRecord& record) {
  return record.effects > 1 || (record.outcome == Outcome::ok && record.effects == 0) ||
         (record.outcome == Outcome::failed && record.effects > 0);
}

// Retries, and when the operation really took effect: the first time and the last.
void add_operation_marks(ClientsState& state, std::size_t operation, bool truth) {
  using Kind = HistoryChart::Mark::Kind;
  const OperationRecord& record = state.history[operation];
  const auto add = [&](Kind kind, Time at_us) {
    state.chart.marks.push_back({kind, state.chart.bars.size() - 1, static_cast<double>(at_us)});
  };
  for (const Time again_us : state.retries[operation]) add(Kind::retry, again_us);
  if (!truth || record.effects == 0) return;
  add(is_untrue(record) ? Kind::wrong_effect : Kind::effect, record.first_effect_us);
  if (record.effects > 1) add(Kind::repeated_effect, record.last_effect_us);
}

void make_clients_chart(ClientsState& state, const Scene& scene) {
  HistoryChart& chart = state.chart;
  chart = {};
  const bool truth = scene.session().protocol().tells_effects;
  std::map<NodeId, std::size_t> lane_of;
  for (std::size_t i = 0; i < state.history.size(); ++i) {
    const OperationRecord& record = state.history[i];
    const std::size_t lane = lane_of.try_emplace(record.client, lane_of.size()).first->second;
    if (lane >= lanes_max) continue;
    if (lane == chart.lanes.size()) chart.lanes.push_back(scene.session().node_name(record.client));
    HistoryChart::Bar& bar = chart.bars.emplace_back();
    bar.lane = static_cast<std::int32_t>(lane);
    bar.open = record.completed_us == never_us;
    bar.from = static_cast<double>(record.invoked_us);
    bar.to = bar.open ? bar.from : static_cast<double>(record.completed_us);
    bar.look = outcome_look(record.outcome);
    bar.underlined = is_broken(record, scene);
    bar.operation = static_cast<std::int64_t>(i);
    add_operation_marks(state, i, truth);
  }
  state.clients_left_out = lane_of.size() - chart.lanes.size();
  stack_rows(chart, levels_max);
}

void take(ClientsState& state, const Scene& scene) {
  const Timeline& timeline = *scene.timeline;
  // The final judgement changes what is marked without a step.
  std::vector<bool> verdicts;
  for (const PropertyState& property : scene.session().properties())
    verdicts.push_back(property.standing == PropertyStatus::violated);
  if (state.generation == scene.generation() && state.branch == timeline.branch() &&
      state.step == timeline.cursor_step() && state.verdicts == verdicts)
    return;
  if (state.generation != scene.generation() || state.branch != timeline.branch())
    state.chosen = -1;
  state.generation = scene.generation();
  state.branch = timeline.branch();
  state.step = timeline.cursor_step();
  state.verdicts = std::move(verdicts);
  // An open-ended run lists only its recent operations; the chart below the network has all.
  const Time from_us = timeline.cursor_us() - 30 * scene.scenario.speed_ppm;
  state.from_us = scene.is_live() ? std::max<Time>(0, from_us) : 0;
  if (state.from_us > 0) state.chosen = -1;
  state.history = scene.session().history_since(state.from_us);
  if (state.chosen >= static_cast<std::int64_t>(state.history.size())) state.chosen = -1;
  find_retries(state, scene.session(), timeline.trace());
  make_clients_chart(state, scene);
}

// "alice: read: 5"
std::string operation_words(const Session& session, const OperationRecord& record) {
  const std::string answer = translated_operation(session.describe_answer(record));
  return session.node_name(record.client) + ": " +
         translated_operation(session.describe_operation(record)) +
         (answer.empty() ? "" : ": " + answer);
}

void operation_tip(const Scene& scene, const OperationRecord& record, std::size_t retries) {
  std::string text = operation_words(scene.session(), record) + " \xC2\xB7 " +
                     std::string(outcome_style(record.outcome).word);
  if (record.outcome == Outcome::ok || record.outcome == Outcome::failed)
    text += " " + duration_text(record.completed_us - record.invoked_us);
  if (retries > 0) text += " \xC2\xB7 " + t("retries: {}", {retries});
  if (scene.session().protocol().tells_effects) text += " \xC2\xB7 " + truth_about(record);
  tip(text);
}

void choose(Playback& playback, ClientsState& state, std::size_t index) {
  const OperationRecord& record = state.history[index];
  state.chosen = static_cast<std::int64_t>(index);
  playback.selected_event =
      record.completed_event != no_event ? record.completed_event : record.invoked_event;
  const std::int64_t chosen = state.chosen;
  playback.seek_event(playback.selected_event);
  state.chosen = chosen;
}

// The lanes; the axis they share ends where the run is known to.
void lanes(Playback& playback, ClientsState& state, Column& column) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const HistoryChart& chart = state.chart;
  const Time now_us = playback.timeline->cursor_us();
  const Time known_us = playback.is_live() ? now_us : playback.timeline->head().now_us();
  const Time end_us = std::max<Time>({1, now_us, known_us});
  HistoryDrawing drawing;
  drawing.names_width = lane_names_width(chart, px(86));
  drawing.row_height = px(playback.places.form == Form::narrow ? 26 : 20);
  const Rect area = column.take(drawing.row_height * static_cast<float>(chart.row_count));
  drawing.plot = {area.x + drawing.names_width, area.y, area.w - drawing.names_width, area.h};
  drawing.from = static_cast<double>(state.from_us);
  drawing.to = static_cast<double>(end_us);
  drawing.now = static_cast<double>(now_us);
  std::optional<std::size_t> pressed;
  for (std::int64_t i = 0; i < std::ssize(chart.bars); ++i) {
    const HistoryChart::Bar& bar = chart.bars[static_cast<std::size_t>(i)];
    const auto operation = static_cast<std::size_t>(bar.operation);
    const Touch touch = touch_area(playback.controls, "operation." + std::to_string(operation),
                                   drawing.rect_of(bar).grown(px(1)));
    if (bar.operation == state.chosen) drawing.chosen = i;
    if (touch.pressed) pressed = operation;
    if (!touch.hovered) continue;
    drawing.hovered = i;
    operation_tip(playback, state.history[operation], state.retries[operation].size());
  }
  drawing.draw(chart, list);
  const Rect scale{drawing.plot.x, column.take(px(18)).y, drawing.plot.w, px(18)};
  draw::text_in(list, scale, Type::small, p.muted,
                state.from_us == 0 ? "0" : duration_text(state.from_us));
  draw::text_in(list, scale, Type::small, p.muted, duration_text(end_us), draw::Align::right);
  if (state.clients_left_out > 0) {
    column.paragraph(Type::caption, p.muted, t("and {} more clients", {state.clients_left_out}));
  }
  if (pressed) choose(playback, state, *pressed);
}

// The chosen operation, or else the latest: what was asked, what was promised, what came of it.
void details(Playback& playback, ClientsState& state, Column& column) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const std::size_t index =
      state.chosen >= 0 ? static_cast<std::size_t>(state.chosen) : state.history.size() - 1;
  const OperationRecord& record = state.history[index];
  const Session& session = playback.session();
  const OperationStyle style = outcome_style(record.outcome);
  column.skip(4);
  const Rect head = column.take(px(20));
  draw_icon(list, style.sign, {head.x + px(6), head.y + head.h / 2}, px(11), style.ink);
  const float word_w = draw::text_width(Type::strong, style.word);
  draw::text_in(list, {head.x + px(18), head.y, word_w + 1, head.h}, Type::strong, style.ink,
                style.word);
  draw::text_in(list, {head.x + px(26) + word_w, head.y, head.w - px(26) - word_w, head.h},
                Type::body, p.text, operation_words(session, record));
  const auto event_line = [&](const char* name, const std::string& text) {
    const Rect r = column.take(px(20));
    return text_link(playback.controls, name, r.x + px(18), r.y + px(14), Type::caption, text);
  };
  if (event_line("operation.asked", t("invoked at {}", {clock_text(record.invoked_us)})))
    return playback.seek_event(record.invoked_event);
  // Nobody has answered what the client gave up, or what its crash left open.
  const bool unknown = record.outcome == Outcome::unknown;
  const std::string ended =
      t(unknown ? "unknown since {}" : "completed at {}", {clock_text(record.completed_us)});
  if (record.completed_event != no_event &&
      event_line(unknown ? "operation.unknown" : "operation.answered", ended))
    return playback.seek_event(record.completed_event);
  const bool truth = playback.session().protocol().tells_effects;
  if (truth && record.effects > 0 && event_line("operation.truth", truth_about(record)))
    return playback.seek_event(record.first_effect_event);
  const auto note = [&](ImU32 ink, const std::string& text) {
    column.paragraph(Type::caption, ink, text, px(18));
  };
  if (record.outcome == Outcome::ok && record.completed_event < playback.timeline->trace().size()) {
    note(p.muted, t("took {} (message delays: {})",
                    {duration_text(record.completed_us - record.invoked_us),
                     std::to_string(message_delays(record, playback.timeline->trace()))}));
  }
  if (!state.retries[index].empty()) note(p.muted, t("retries: {}", {state.retries[index].size()}));
  if (truth && record.effects == 0)
    note(is_untrue(record) ? p.vermilion : p.muted, truth_about(record));
  if (record.outcome == Outcome::unknown)
    note(p.orange, std::string(t("The client cannot know whether the operation took effect.")));
  if (is_broken(record, playback))
    note(p.vermilion,
         std::string(
             t("This operation was acknowledged, but is involved in a property violation.")));
}

}  // namespace

void clients_panel(Playback& playback, ClientsState& state, Column& column) {
  take(state, playback);
  if (state.history.empty()) return;
  column.heading(t("Clients"));
  column.begin_card();
  lanes(playback, state, column);
  if (!state.history.empty()) details(playback, state, column);
  column.end_card();
  column.skip(6);
}

}  // namespace netsplit::ui
