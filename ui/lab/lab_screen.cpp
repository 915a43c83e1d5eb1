#include "ui/lab/lab_screen.h"

#include <algorithm>
#include <array>

#include "ui/lab/lab_columns.h"
#include "ui/lab/lab_layout.h"
#include "ui/lesson/lesson_mirror.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/commands.h"

namespace netsplit::ui {
namespace {

// A border that can be dragged, and double-clicked shut.
void splitter(Workspace& workspace, const char* name, const Rect& grip, bool upright, float& share,
              float usual, float sign) {
  begin_region(name, grip, IM_COL32(0, 0, 0, 0), Region::floats);
  ImGui::SetCursorScreenPos(grip.min());
  ImGui::InvisibleButton("##grip", {std::max(1.f, grip.w), std::max(1.f, grip.h)});
  workspace.controls.add(name, grip);
  const bool active = ImGui::IsItemActive();
  if (ImGui::IsItemHovered() || active) {
    ImGui::SetMouseCursor(upright ? ImGuiMouseCursor_ResizeEW : ImGuiMouseCursor_ResizeNS);
    const Rect line = upright ? Rect{grip.x + grip.w / 2 - px(1), grip.y, px(2), grip.h}
                              : Rect{grip.x, grip.y + grip.h / 2 - px(1), grip.w, px(2)};
    draw::fill(ImGui::GetWindowDrawList(), line, palette().sky);
  }
  if (ImGui::IsItemHovered() && ImGui::IsMouseDoubleClicked(ImGuiMouseButton_Left)) {
    share = share > 0.1f ? 0.f : 1.f;
  } else if (active && ImGui::IsMouseDragging(ImGuiMouseButton_Left, px(2))) {
    const ImVec2 by = ImGui::GetIO().MouseDelta;
    share = std::clamp(share + sign * (upright ? by.x : by.y) / usual, 0.f, 1.7f);
    if (share < 0.25f && sign * (upright ? by.x : by.y) < 0) share = 0;
  }
  end_region();
}

bool legend_is_beside(const Places& at) { return at.legend.h > 0 && at.legend.y == at.canvas.y; }

// The network, or several side by side.
void network(Workspace& workspace, Panels& panels, const Rect& rect) {
  const Rect own = panels.compare.own_pane(workspace, rect);
  panels.canvas.head = panels.compare.heading_room(workspace);
  const bool floats = workspace.compared.empty() && workspace.places.form != Form::narrow;
  panels.canvas.corner = floats ? panels.compare.button_place() : Rect{};
  if (own.w > px(40)) panels.canvas.frame(workspace, own);
  panels.compare.frame(workspace, rect);
}

void network_overlays(Workspace& workspace, Panels& panels, const Rect& rect) {
  panels.canvas.overlay(workspace, rect);
  const float views = workspace.places.views.w;
  panels.compare.overlay(workspace, {rect.x, rect.y, rect.w - views, rect.h},
                         panels.canvas.view_bar(workspace, rect));
}

void narrow_frame(Workspace& workspace, Panels& panels) {
  const Places& at = workspace.places;
  if (workspace.sequence.is_open) {
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    return panels.sequence.frame(workspace, Rect::between({0, at.top.bottom()}, size));
  }
  network(workspace, panels, at.canvas);
  network_overlays(workspace, panels, at.canvas);
  play_row(workspace, at.play);

  const Rect& tabs = at.tabs;
  begin_region("tabs", tabs, palette().panel);
  constexpr std::array<std::string_view, 5> names{"tab.time", "tab.lesson", "tab.inspect",
                                                  "tab.check", "tab.data"};
  const std::string_view first_label = shows_code(workspace)           ? t("Code")
                                       : workspace.scenario.playground ? t("Try")
                                                                       : t("Lesson");
  const std::array<std::string_view, 5> labels{t("Time"), first_label, t("Inspect"), t("Verify"),
                                               t("Data")};
  std::vector<Sheet> sheets{Sheet::time, Sheet::lesson, Sheet::inspect};
  if (is_available(workspace, "checks")) sheets.push_back(Sheet::check);
  if (!workspace.views.empty())
    sheets.insert(sheets.begin() + 2, Sheet::data);
  else if (workspace.sheet == Sheet::data)
    workspace.sheet = Sheet::lesson;
  const float w = (tabs.w - px(24)) / static_cast<float>(sheets.size());
  Rect r{tabs.x + px(12) - w, tabs.y, w, px(44)};
  for (const Sheet one : sheets) {
    const auto i = static_cast<std::size_t>(one);
    const bool on = !workspace.legend.open && workspace.sheet == one;
    r.x += w;
    if (button(workspace.controls, names[i], r, {.label = labels[i], .plain = true, .on = on})) {
      workspace.sheet = one;
      workspace.legend.open = false;
    }
    if (on)
      draw::fill(ImGui::GetWindowDrawList(),
                 {r.x + px(12), r.bottom() - px(2), r.w - px(24), px(2)}, palette().sky);
  }
  end_region();

  const Rect& sheet = at.time;
  if (workspace.legend.open) {
    legend_below(workspace, sheet);
  } else if (workspace.sheet == Sheet::time) {
    panels.space_time.frame(workspace, sheet);
  } else {
    phone_sheet(workspace, panels, sheet);
  }
}

void embedded_frame(Workspace& workspace, Panels& panels) {
  const Places& at = workspace.places;
  panels.canvas.head = 0;
  panels.canvas.corner = {};
  panels.canvas.frame(workspace, at.canvas);
  told_line(workspace, at.time);
  short_play_row(workspace, at.play);
}

void network_and_chart(Workspace& workspace, Panels& panels, const Places& at) {
  const bool beside = legend_is_beside(at);
  Rect rest = at.canvas;
  if (beside) {
    rest.x += at.legend.w;
    rest.w -= at.legend.w;
  }
  rest.w -= at.views.w;
  network(workspace, panels, rest);
  if (at.views.w > 0) views_region(workspace, workspace.controls, panels);
  if (workspace.legend.open && !beside)
    legend_below(workspace, at.legend);
  else if (at.time.h > px(40))
    panels.space_time.frame(workspace, at.time);
  if (beside) legend_beside(workspace, at.legend);
  network_overlays(workspace, panels, at.canvas);
}

void wide_frame(Workspace& workspace, Panels& panels) {
  const Places at = workspace.places;
  if (at.left.w > px(40)) left_column(workspace, panels, at.left);
  const bool shows_sequence = workspace.sequence.is_open;
  if (shows_sequence)
    panels.sequence.frame(workspace, Rect::between(at.canvas.min(), at.time.max()));
  else
    network_and_chart(workspace, panels, at);
  if (at.right.w > px(40) && !workspace.editing) right_column(workspace, panels, at.right);
  const float grip = px(7);
  if (has_left_column(workspace)) {
    splitter(workspace, "split left",
             {at.left.right() - grip / 2, at.top.bottom(), grip, at.left.h}, true,
             workspace.left_share, usual_left(workspace, at.top.w), 1);
  }
  if (!shows_sequence) {
    splitter(workspace, "split time", {at.canvas.x, at.time.y - grip / 2, at.canvas.w, grip}, false,
             workspace.time_share, usual_time(at.time.bottom()), -1);
  }
  if (at.form == Form::wide) {
    splitter(workspace, "split right", {at.right.x - grip / 2, at.top.bottom(), grip, at.right.h},
             true, workspace.right_share, usual_right(workspace, at.top.w), -1);
  }
}

}  // namespace

void LabScreen::enter(Workspace& workspace) { workspace.refresh(); }

TopBar LabScreen::location(const Workspace& workspace) const {
  const std::string_view title = translated(workspace.scenario, workspace.scenario.title);
  const std::string_view protocol = translated(workspace.session().protocol().title);
  return {.section = t("Catalogue"),
          .title = title.empty() ? protocol : title,
          .detail = std::string(t("Lab"))};
}

void LabScreen::draw(Workspace& workspace, const Rect& window) {
  note_withheld(workspace);
  panels_.compare.follow(workspace);
  workspace.places = arrange(workspace, window.w, window.h);
  std::string command;
  if (workspace.places.form == Form::embedded) {
    embedded_frame(workspace, panels_);
  } else {
    TopBar bar = location(workspace);
    const std::string title(bar.title);  // the seed's field may replace the run
    bar.title = title;
    bar.own_controls = [&](const Rect& room) {
      return run_controls(workspace, panels_.seed_field, room);
    };
    command = top_bar(workspace, workspace.places.top, bar);
    if (workspace.places.form == Form::narrow)
      narrow_frame(workspace, panels_);
    else
      wide_frame(workspace, panels_);
  }
  editor_drawer(workspace, panels_.editor, window.w, window.h);
  workspace.refused.clear();
  for (const auto& [name, refusal] : panels_.editor.fields.refused)
    workspace.refused.emplace_back(name, refusal.sentence);
  if (!command.empty()) workspace.command(command, {});
}

void LabScreen::write_mirror(JsonBuilder& out, Workspace& workspace) {
  write_lesson(out, workspace);
}

bool LabScreen::is_moving(const Workspace& /*workspace*/) const {
  return panels_.canvas.moving() || panels_.space_time.moving() || panels_.compare.moving();
}

}  // namespace netsplit::ui
