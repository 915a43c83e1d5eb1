#include "ui/screens/lab/lab_columns.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <utility>
#include <vector>

#include "ui/panels/checks.h"
#include "ui/text/translation.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/knobs.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr float column_margin_css = 14;
constexpr std::size_t feed_lines_shown = 8;

enum class Edge : std::uint8_t { none, left, right };

// A scrolling column inside `rect`, with a line along the edge that faces the network.
template <class Fill>
void scrolling_column(const char* name, const Rect& rect, Edge edge, float top_css, Fill fill) {
  begin_region(name, rect, palette().panel, Region::scrolls);
  const float margin = px(column_margin_css);
  Column column(rect.x + margin, rect.y + px(top_css) - ImGui::GetScrollY(), rect.w - 2 * margin);
  fill(column);
  const float x = edge == Edge::left ? rect.x + px(0.5f) : rect.right() - px(0.5f);
  if (edge != Edge::none)
    draw::line(ImGui::GetWindowDrawList(), {x, rect.y}, {x, rect.bottom()}, palette().line, px(1));
  end_scrolling_region(column.y());
}

void divider_above(const Rect& rect) {
  const float y = rect.y + px(0.5f);
  draw::line(ImGui::GetWindowDrawList(), {rect.x, y}, {rect.right(), y}, palette().line, px(1));
}

// The host's editor lies over all that the window draws, so it gives way to what the window lays
// over its place.
bool leave_to_code(Workspace& workspace, const Rect& place) {
  if (!shows_code(workspace) || workspace.covers_editor()) return false;
  if (workspace.places.form == Form::narrow &&
      (workspace.stage.has_scenario_editor || ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup)))
    return false;
  workspace.places.code = place;
  return true;
}

void experiment_and_code(Workspace& workspace, Column& column) {
  challenge_return_panel(workspace, column);
  carried_code_panel(workspace, column);
  experiment_panel(workspace, column);
  twin_panel(workspace, column);
}

void linked_feed(Workspace& workspace, Column& column) {
  if (const auto step = feed_panel(workspace, workspace.controls, column, feed_lines_shown))
    workspace.seek_step(*step);
}

void views_if_not_beside(Workspace& workspace, Panels& panels, Column& column) {
  if (workspace.places.views.w <= 0 && workspace.places.form != Form::narrow)
    views_panel(workspace, workspace.controls, panels, column, px(360));
}

// Scrolls to the top when another node is selected, because the inspector is there.
void inspector_if_selected(Workspace& workspace, Panels& panels, Column& column) {
  const NodeId before = std::exchange(panels.inspected, workspace.selected_node);
  if (workspace.selected_node == nobody) return;
  if (before != workspace.selected_node) ImGui::SetScrollY(0);
  inspector_panel(workspace, column);
}

void detail_panels(Workspace& workspace, Panels& panels, Column& column) {
  if (std::exchange(panels.opened, workspace.opened) != workspace.opened &&
      !workspace.stage.has_code_editor)
    ImGui::SetScrollY(0);
  if (!workspace.compared.empty()) suggestions_panel(workspace, column);
  compare_panel(workspace, workspace.controls, column);
  inspector_if_selected(workspace, panels, column);
  if (!workspace.stage.has_scenario_editor) views_if_not_beside(workspace, panels, column);
  properties_panel(workspace, column);
  checks_link(workspace, column);
  clients_panel(workspace, panels.clients, column);
  parameters_panel(workspace, column);
  costs_panel(workspace, panels.price, column);
}

void playground_summary(const Scene& scene, Column& column) {
  if (scene.scenario.summary.empty()) return;
  column.paragraph(Type::body, mix(palette().muted, palette().text, 0.6f),
                   translated(scene.scenario, scene.scenario.summary));
  column.skip(10);
}

// Free play has no lesson to follow, so changing the network is one of the first things to try.
void edit_network_button(Workspace& workspace, Column& column) {
  if (!workspace.scenario.id.empty() || code_of(workspace) != nullptr) return;
  const ButtonLook look{.icon = Icon::pencil, .label = t("Edit the network")};
  if (button(workspace.controls, "edit_network", column.take(control_row_height(workspace)), look))
    workspace.command("edit", "nodes");
  column.skip(10);
}

void overview_panels(Workspace& workspace, Panels& panels, Column& column) {
  if (std::exchange(panels.opened, workspace.opened) != workspace.opened) ImGui::SetScrollY(0);
  if (workspace.scenario.playground && workspace.scenario.lesson.empty()) {
    const std::string_view label = workspace.has_exercise() ? t("Lesson view") : t("Playground");
    if (text_link(workspace.controls, "learn", column.x(), column.y() + px(14),
                  Type::caption_strong, label))
      workspace.command("learn", {});
    column.skip(24);
    playground_summary(workspace, column);
    edit_network_button(workspace, column);
    suggestions_panel(workspace, column);
    linked_feed(workspace, column);
    carried_code_panel(workspace, column);
  } else {
    // Once the run is no longer the lesson's, the feed explains it.
    const bool feed_leads = workspace.scenario.lesson.empty() || workspace.lesson.left;
    if (feed_leads) linked_feed(workspace, column);
    experiment_and_code(workspace, column);
    if (!feed_leads) linked_feed(workspace, column);
  }
  views_if_not_beside(workspace, panels, column);
}

void phone_overview(Workspace& workspace, Column& column) {
  if (workspace.scenario.playground && workspace.scenario.lesson.empty()) {
    status_line(workspace, column);
    column.skip(8);
    suggestion_rows(workspace, column, true);
    knob_rows(workspace, column, key_knobs(workspace.scenario, workspace.session().protocol()));
    generator_rows(workspace, column);
    column.skip(8);
    edit_network_button(workspace, column);
    linked_feed(workspace, column);
    playground_summary(workspace, column);
    carried_code_panel(workspace, column);
  } else {
    experiment_and_code(workspace, column);
    linked_feed(workspace, column);
  }
}

}  // namespace

bool shows_details(const Scene& scene, const LabState& lab) {
  return lab.details_open || !scene.compared.empty() || scene.stage.has_scenario_editor ||
         shows_code(scene);
}

bool has_left_column(const Scene& scene) {
  return shows_code(scene) || scene.stage.has_scenario_editor;
}

void left_column(Workspace& workspace, Panels& panels, const Rect& rect) {
  scrolling_column("left", rect, Edge::right, 14, [&](Column& column) {
    if (leave_to_code(workspace, {rect.x, rect.y, rect.w - px(4), rect.h})) return;
    experiment_and_code(workspace, column);
    if (!workspace.stage.has_scenario_editor) return;
    properties_panel(workspace, column);  // the editor covers the right column
    views_if_not_beside(workspace, panels, column);
  });
}

// The status line stays at the top and the controls at the bottom, while the middle scrolls.
void right_column(Workspace& workspace, const LabState& lab, Panels& panels, const Rect& rect) {
  if (lab.check_open) {
    return scrolling_column("right", rect, Edge::left, 14,
                            [&](Column& column) { checker_panel(workspace, column); });
  }
  const bool details = shows_details(workspace, lab);
  const std::vector<Knob> knobs = key_knobs(workspace.scenario, workspace.session().protocol());
  const float controls = generators_height(workspace) +
                         control_row_height(workspace) * static_cast<float>(knobs.size());
  const float status = status_height(workspace, rect.w - px(2 * column_margin_css));
  const Rect head{rect.x, rect.y, rect.w, std::ceil(status + px(24))};
  const float foot_height = controls > 0 ? std::ceil(controls + px(16)) : 0;
  const Rect foot{rect.x, rect.bottom() - foot_height, rect.w, foot_height};
  Rect body{rect.x, head.bottom(), rect.w, foot.y - head.bottom()};
  const bool has_focus = !details && workspace.selected_node != nobody;
  // The inspector takes what it needed in the last frame, up to a share of the column.
  const float focus_height =
      has_focus ? std::round(std::min(panels.focus_height, body.h * 0.62f)) : 0;
  body.h -= focus_height;

  scrolling_column("status", head, Edge::left, 12,
                   [&](Column& column) { status_line(workspace, column); });
  scrolling_column(details ? "right" : "overview", body, Edge::left, 2, [&](Column& column) {
    if (details && !has_left_column(workspace)) lesson_button(workspace, column);
    (details ? detail_panels : overview_panels)(workspace, panels, column);
  });
  if (has_focus) {
    const Rect focus{rect.x, body.bottom(), rect.w, focus_height};
    scrolling_column("focus", focus, Edge::left, 10, [&](Column& column) {
      const float top = column.y();
      divider_above(focus);
      inspector_if_selected(workspace, panels, column);
      const float needed = column.y() - top + px(12);
      if (std::exchange(panels.focus_height, needed) != needed)
        workspace.touched_s = workspace.now_s;
    });
  } else if (!details) {
    panels.inspected = nobody;
  }
  if (foot.h <= 0) return;
  scrolling_column("controls", foot, Edge::left, 8, [&](Column& column) {
    divider_above(foot);
    knob_rows(workspace, column, knobs);
    generator_rows(workspace, column);
  });
}

void phone_sheet(Workspace& workspace, const LabState& lab, Panels& panels, const Rect& rect) {
  switch (lab.sheet) {
    case Sheet::overview:
      return scrolling_column("sheet overview", rect, Edge::none, 10, [&](Column& column) {
        if (!leave_to_code(workspace, rect)) phone_overview(workspace, column);
      });
    case Sheet::data:
      return scrolling_column("sheet data", rect, Edge::none, 6, [&](Column& column) {
        views_panel(workspace, workspace.controls, panels, column, rect.h - px(26));
      });
    case Sheet::check:
      return scrolling_column("sheet check", rect, Edge::none, 14,
                              [&](Column& column) { checker_panel(workspace, column); });
    case Sheet::inspect:
    case Sheet::time:
      return scrolling_column("sheet inspect", rect, Edge::none, 14, [&](Column& column) {
        detail_panels(workspace, panels, column);
        generator_rows(workspace, column);
        column.skip(8);
        linked_feed(workspace, column);
      });
  }
}

}  // namespace netsplit::ui
