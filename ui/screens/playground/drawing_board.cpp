#include "ui/screens/playground/drawing_board.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include "ui/diagrams/playground_picture.h"
#include "ui/panels/figure_frame.h"
#include "ui/panels/panels.h"
#include "ui/screens/lesson/lesson_frame.h"
#include "ui/screens/playground/event_pair.h"
#include "ui/screens/playground/saved_drawings.h"
#include "ui/text/translation.h"
#include "ui/workspace/live.h"
#include "ui/workspace/setup_edit.h"

namespace netsplit::ui {
namespace {

struct BoardClock {
  const char* view;
  const char* label;
  const char* rule;
};
constexpr std::array<BoardClock, 3> board_clocks{{
    {"wall_stamps", translatable("Wall clocks"),
     translatable("Each process reads its own clock, in seconds. Set a clock ahead to see a "
                  "message arrive before it was sent.")},
    {"lamport", translatable("Lamport clocks"),
     translatable("Each event adds 1 to its process's counter. A receiver first takes the "
                  "maximum of its counter and the message's.")},
    {"vector", translatable("Vector clocks"),
     translatable("Each event adds 1 to its process's own entry. A receiver first takes the "
                  "maximum of its vector and the message's, entry by entry.")},
}};
constexpr std::array board_process_names{"anna", "ben", "carl", "dana", "emil", "fay"};

bool board_button(Workspace& workspace, Flow& rows, const std::string& name,
                  const ButtonLook& look) {
  const float width = std::max(control_row_height(workspace), button_width(look));
  return button(workspace.controls, name, rows.take(width), look);
}

// The protocol stamps the events with the last of these clocks that the scenario names.
std::size_t shown_board_clock(const Scenario& scenario) {
  const std::vector<std::string>& views = scenario.views;
  std::size_t shown = board_clocks.size() - 1;
  for (std::size_t i = 0; i < board_clocks.size(); ++i) {
    if (std::find(views.begin(), views.end(), board_clocks[i].view) != views.end()) shown = i;
  }
  return shown;
}

void change_board(Workspace& workspace, Scenario changed, const Status& is_sound = Done{}) {
  workspace.after_drawing([&workspace, changed = std::move(changed), is_sound] {
    const Status done = is_sound ? workspace.edit(changed) : is_sound;
    if (!done) workspace.say_toast(done.error_phrase(), Tone::bad);
  });
}

void draw_clock_choice(Workspace& workspace, Column& column) {
  std::vector<std::string> labels;
  labels.reserve(board_clocks.size());
  for (const BoardClock& clock : board_clocks) labels.emplace_back(t(clock.label));
  const std::size_t shown = shown_board_clock(workspace.scenario);
  const std::size_t chosen = segments(workspace.controls, "board.clock",
                                      column.take(control_row_height(workspace)), labels, shown);
  column.skip(8);
  if (chosen == shown) return;
  Scenario changed = workspace.edited();
  changed.views = {board_clocks[chosen].view, "cards"};
  change_board(workspace, std::move(changed));
}

void draw_clock_offsets(Workspace& workspace, Column& column) {
  const std::vector<std::string> labels{"+0 s", "+1 s", "+2 s", "+3 s", "+4 s"};
  const std::vector<NodeGroup>& groups = workspace.session().setup().nodes;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const Rect row = column.take(control_row_height(workspace));
    column.skip(6);
    const Rect choices = Rect::between({row.x + px(48), row.y}, row.max());
    draw::text_in(ImGui::GetWindowDrawList(), {row.x, row.y, px(46), row.h}, Type::body,
                  palette().text, groups[i].name);
    workspace.controls.add_text(OutlineRole::text, t("Clock of {}", {groups[i].name}));
    const auto shown = static_cast<std::size_t>(groups[i].clock.offset_us / seconds(1));
    const std::size_t chosen =
        segments(workspace.controls, "board.offset." + groups[i].name, choices, labels, shown);
    if (chosen == shown) continue;
    Setup setup = workspace.timeline->setup();
    setup.nodes[i].clock.offset_us = seconds(static_cast<Time>(chosen));
    redraw_with(workspace, std::move(setup));
  }
}

void add_board_process(Workspace& workspace) {
  Scenario changed = workspace.edited();
  NodeGroup group;
  group.name = free_name(changed.setup, board_process_names[changed.setup.nodes.size()]);
  group.role = changed.setup.nodes.front().role;
  const Status added = add_group(changed, std::move(group));
  change_board(workspace, std::move(changed), added);
}

// The messages to the last process go with it.
void remove_board_process(Workspace& workspace) {
  Scenario changed = workspace.edited();
  const std::string name = changed.setup.nodes.back().name;
  std::erase_if(changed.setup.script, [&](const Input& input) {
    return !input.arguments.empty() && input.arguments[0].second == name;
  });
  const Status removed = remove_group(changed, changed.setup.nodes.size() - 1);
  change_board(workspace, std::move(changed), removed);
}

void draw_board_tools(Workspace& workspace, Column& column) {
  const Setup& setup = workspace.session().setup();
  Flow rows(column, control_row_height(workspace), px(6));
  if (board_button(workspace, rows, "board.add",
                   {.icon = Icon::plus,
                    .label = t("Process"),
                    .tip = t("Add a process"),
                    .enabled = setup.nodes.size() < board_process_names.size()}))
    add_board_process(workspace);
  workspace.controls.describe("board.add", t("Add a process"));
  if (board_button(workspace, rows, "board.remove",
                   {.icon = Icon::minus,
                    .tip = t("Remove the last process"),
                    .enabled = setup.nodes.size() > 2}))
    remove_board_process(workspace);
  if (board_button(workspace, rows, "board.clear",
                   {.label = t("Clear"), .enabled = !setup.script.empty()})) {
    Setup empty = setup;
    empty.script.clear();
    redraw_with(workspace, std::move(empty));
  }
  if (board_button(
          workspace, rows, "board.undo",
          {.icon = Icon::undo, .tip = t("Undo"), .enabled = workspace.undo_stack.can_undo()}))
    workspace.command("undo", {});
  if (board_button(
          workspace, rows, "board.redo",
          {.icon = Icon::redo, .tip = t("Redo"), .enabled = workspace.undo_stack.can_redo()}))
    workspace.command("redo", {});
}

FigureCaption board_caption(const Scene& scene) {
  if (std::optional<PairVerdict> pair = judge_selected_pair(scene))
    return {viz::Status::plain, std::move(pair->headline), std::move(pair->sentence)};
  if (const auto drawn = selected_drawn_event(scene); drawn && !scene.is_picture) {
    return {viz::Status::plain, drawn_event_text(scene, *drawn),
            std::string(t("Its past is shaded blue, and its future green. Select a second event to "
                          "compare the two."))};
  }
  const BoardClock& clock = board_clocks[shown_board_clock(scene.scenario)];
  return {viz::Status::plain, std::string(t(clock.label)), std::string(t(clock.rule))};
}

void draw_board_panel(Workspace& workspace, const LessonPlaces& at) {
  begin_region("lesson text", at.text, palette().panel, Region::scrolls);
  const float margin = px(at.compact ? 16 : 24);
  Column column(at.text.x + margin, at.text.y - ImGui::GetScrollY() + px(at.compact ? 10 : 20),
                at.text.w - 2 * margin);
  const Zoom zoom(at.compact ? 1 : 1.15f);
  draw_clock_choice(workspace, column);
  draw_board_tools(workspace, column);
  column.skip(at.compact ? 2 : 14);
  const FigureCaption caption = board_caption(workspace);
  const float top = column.y();
  column.paragraph(Type::title, palette().text, caption.headline);
  column.paragraph(Type::body, palette().text, caption.sentence);
  workspace.controls.add_text(OutlineRole::text, drawing_board_text(workspace));
  column.advance(std::max(0.f, top + px(at.compact ? 60 : 84) - column.y()) + px(8));
  draw_stroke_buttons(workspace, column);
  if (shown_board_clock(workspace.scenario) == 0) draw_clock_offsets(workspace, column);
  if (workspace.selected_event == no_event) {
    const std::string_view hint =
        t("Select two events to compare them. Drag an event along its line to move it.");
    column.paragraph(Type::body, palette().muted, hint);
    workspace.controls.add_text(OutlineRole::text, hint);
  }
  column.skip(12);
  draw_saved_drawings(workspace, column);
  end_scrolling_region(column.y());
}

void draw_board_diagram(Workspace& workspace, DiagramEditor& diagram, Rect area) {
  begin_region("playground picture", area, palette().ground);
  if (!workspace.is_picture) {
    const Zoom zoom(area.w < px(620) ? 1 : large_type);
    Column column(area.x + px(16), area.y + px(10), area.w - px(32));
    if (shows_shared_drawing(workspace) && workspace.places.form == Form::narrow)
      column.paragraph(Type::strong, palette().orange, t("This drawing came from a share link"));
    const std::string_view invitation =
        workspace.touch
            ? t("Drag from one line to another to send a message. Tap a line to add an event.")
            : t("Drag from one line to another to send a message. Click a line to add an event.");
    column.paragraph(Type::strong, palette().sky, invitation);
    workspace.controls.add_text(OutlineRole::text, invitation);
    area = Rect::between({area.x, column.y()}, area.max());
  }
  diagram.has_axis = false;
  draw_playground_picture(workspace, diagram, ImGui::GetWindowDrawList(), area,
                          recent_period(workspace, area.w));
  diagram.scroll_bar(workspace.controls);
  if (!workspace.is_picture) diagram.edit(workspace, area);
  end_region();
}

}  // namespace

std::string drawing_board_text(const Scene& scene) {
  const FigureCaption caption = board_caption(scene);
  return caption.headline + ". " + caption.sentence;
}

void draw_stroke_buttons(Workspace& workspace, Column& column) {
  const std::optional<DrawnEvent> drawn = selected_drawn_event(workspace);
  if (!drawn) return;
  Flow rows(column, control_row_height(workspace), px(6));
  if (board_button(workspace, rows, "stroke.earlier",
                   {.icon = Icon::chevron_left, .label = t("Earlier")}))
    nudge_selected_event(workspace, -1);
  if (board_button(workspace, rows, "stroke.later",
                   {.icon = Icon::chevron_right, .label = t("Later")}))
    nudge_selected_event(workspace, 1);
  if (board_button(workspace, rows, "stroke.delete", {.icon = Icon::trash, .label = t("Delete")}))
    erase_stroke(workspace, drawn->stroke);
  const Event& event = workspace.timeline->trace()[drawn->event];
  for (NodeId to{0}; to.value < workspace.session().node_count(); ++to.value) {
    const std::string name = workspace.session().node_name(to);
    if (to == event.node ||
        !board_button(workspace, rows, "stroke.send." + name, {.label = t("Send to {}", {name})}))
      continue;
    const Stroke message{event.node, event.at_us, to, event.at_us + 2 * stroke_grid_us};
    put_stroke(workspace, placed(workspace, message), StrokePart::end);
  }
}

void follow_drawing_board(Workspace& workspace) {
  save_drawing(workspace);
  workspace.stop();
  const Setup& setup = workspace.session().setup();
  const Time end_us = std::min(setup.until_us, drawing_end_us(workspace.scenario, setup));
  if (!workspace.pending_seek && workspace.timeline->cursor_us() != end_us)
    workspace.seek_time(end_us);
}

void draw_drawing_board(Workspace& workspace, DiagramEditor& diagram, const Rect& window) {
  if (workspace.is_picture) {
    const FigurePlaces at = arrange_figure(workspace, window, 2, 0);
    draw_board_diagram(workspace, diagram, at.stage);
    begin_region("figure foot", at.foot, palette().panel);
    draw_figure_caption(workspace.controls, at.caption, board_caption(workspace));
    end_region();
    return top_bar(workspace, at.head, {.title = std::string(t("Space-time diagram"))});
  }
  LessonPlaces at = lesson_places(workspace, window, window.h * 0.26f, false);
  at.text.h += at.buttons.h;
  draw_board_diagram(workspace, diagram, at.stage);
  draw_board_panel(workspace, at);
  draw_lesson_top_bar(workspace, at);
}

}  // namespace netsplit::ui
