#include "ui/screens/lab/lab_screen.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "core/base/assert.h"
#include "core/library/library.h"
#include "ui/screens/lab/lab_columns.h"
#include "ui/screens/lab/lab_layout.h"
#include "ui/screens/lab/lab_link.h"
#include "ui/screens/lesson/lesson_mirror.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/commands.h"
#include "ui/workspace/link_view.h"
#include "ui/workspace/live.h"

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
  if (own.w > px(40) && panels.canvas.frame(workspace, own)) workspace.show_panel(Panel::inspector);
  panels.compare.frame(workspace, rect);
}

void network_overlays(Workspace& workspace, Panels& panels, const Rect& rect) {
  panels.canvas.overlay(workspace, rect);
  const float views = workspace.places.views.w;
  panels.compare.overlay(workspace, {rect.x, rect.y, rect.w - views, rect.h},
                         panels.canvas.view_bar(workspace, rect));
}

void narrow_frame(Workspace& workspace, LabState& lab, Panels& panels) {
  const Places& at = workspace.places;
  if (workspace.sequence.is_open) {
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    return panels.sequence.frame(workspace, Rect::between({0, at.top.bottom()}, size),
                                 SequenceView::Buttons::lab);
  }
  network(workspace, panels, at.canvas);
  network_overlays(workspace, panels, at.canvas);
  play_row(workspace, at.play);

  const Rect& tabs = at.tabs;
  begin_region("tabs", tabs, palette().panel);
  constexpr std::array<std::string_view, 5> names{"tab.time", "tab.overview", "tab.inspect",
                                                  "tab.check", "tab.data"};
  const std::string_view first_label = shows_code(workspace)           ? t("Code")
                                       : workspace.scenario.playground ? t("Try")
                                                                       : t("Overview");
  const std::array<std::string_view, 5> labels{t("Time"), first_label, t("Inspect"), t("Verify"),
                                               t("Data")};
  std::vector<Sheet> sheets{Sheet::time, Sheet::overview, Sheet::inspect};
  if (is_available(workspace, "checks")) sheets.push_back(Sheet::check);
  if (!workspace.views.empty())
    sheets.insert(sheets.begin() + 2, Sheet::data);
  else if (lab.sheet == Sheet::data)
    lab.sheet = Sheet::overview;
  const float w = (tabs.w - px(24)) / static_cast<float>(sheets.size());
  Rect r{tabs.x + px(12) - w, tabs.y, w, px(44)};
  for (const Sheet one : sheets) {
    const auto i = static_cast<std::size_t>(one);
    const bool on = !lab.legend_open && lab.sheet == one;
    r.x += w;
    if (button(workspace.controls, names[i], r, {.label = labels[i], .plain = true, .on = on})) {
      lab.sheet = one;
      lab.legend_open = false;
    }
    if (on)
      draw::fill(ImGui::GetWindowDrawList(),
                 {r.x + px(12), r.bottom() - px(2), r.w - px(24), px(2)}, palette().sky);
  }
  end_region();

  const Rect& sheet = at.time;
  if (lab.legend_open) {
    legend_below(workspace, sheet);
  } else if (lab.sheet == Sheet::time) {
    panels.space_time.frame(workspace, sheet);
  } else {
    phone_sheet(workspace, lab, panels, sheet);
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

void network_and_chart(Workspace& workspace, LabState& lab, Panels& panels, const Places& at) {
  const bool beside = legend_is_beside(at);
  Rect rest = at.canvas;
  if (beside) {
    rest.x += at.legend.w;
    rest.w -= at.legend.w;
  }
  rest.w -= at.views.w;
  network(workspace, panels, rest);
  if (at.views.w > 0) views_region(workspace, workspace.controls, panels);
  if (lab.legend_open && !beside)
    legend_below(workspace, at.legend);
  else if (at.time.h > px(40))
    panels.space_time.frame(workspace, at.time);
  if (beside) legend_beside(workspace, at.legend);
  network_overlays(workspace, panels, at.canvas);
}

void wide_frame(Workspace& workspace, LabState& lab, Panels& panels) {
  const Places at = workspace.places;
  if (at.left.w > px(40)) left_column(workspace, panels, at.left);
  const bool shows_sequence = workspace.sequence.is_open;
  if (shows_sequence)
    panels.sequence.frame(workspace, Rect::between(at.canvas.min(), at.time.max()),
                          SequenceView::Buttons::lab);
  else
    network_and_chart(workspace, lab, panels, at);
  if (at.right.w > px(40) && !workspace.stage.has_scenario_editor)
    right_column(workspace, lab, panels, at.right);
  const float grip = px(7);
  if (has_left_column(workspace)) {
    splitter(workspace, "split left",
             {at.left.right() - grip / 2, at.top.bottom(), grip, at.left.h}, true, lab.left_share,
             usual_left(workspace, at.top.w), 1);
  }
  if (!shows_sequence) {
    splitter(workspace, "split time", {at.canvas.x, at.time.y - grip / 2, at.canvas.w, grip}, false,
             lab.time_share, usual_time(at.time.bottom()), -1);
  }
  if (at.form == Form::wide) {
    splitter(workspace, "split right", {at.right.x - grip / 2, at.top.bottom(), grip, at.right.h},
             true, lab.right_share, usual_right(workspace, at.top.w), -1);
  }
}

// A link omits the run's other branches, except the one with which the open branch is compared.
void describe_branch_comparison(const Workspace& workspace, LinkView& view) {
  const Timeline& timeline = *workspace.timeline;
  const BranchComparison& comparison = workspace.comparison;
  const BranchId own = timeline.branch();
  if (comparison.a() != own && comparison.b() != own) return;
  const BranchId other = comparison.a() == own ? comparison.b() : comparison.a();
  if (timeline.find_branch(other) == nullptr) return;
  const BranchId owner = workspace.scenario_branch(other);
  ShareLink link;
  link.scenario = owner == workspace.scenario_owner ? workspace.scenario
                                                    : workspace.side_runs.at(owner).scenario;
  link.scenario.setup = timeline.head(other).setup();
  const Result<std::string> text = encode_share_link(link);
  if (!text) return;
  view["other_branch"] = text.value();
  view["other_branch_name"] = timeline.find_branch(other)->name;
  view["branch_name"] = timeline.find_branch(own)->name;
}

void restore_branch_comparison(Workspace& workspace, LinkView& view) {
  const std::optional<std::string> text = take_text(view, "other_branch");
  if (!text) return;
  Result<ShareLink> other = decode_share_link(*text);
  if (!other || !workspace.compare_with_new_branch(std::move(other.value().scenario),
                                                   view["other_branch_name"]))
    return;
  workspace.name_branch(workspace.timeline->branch(), view["branch_name"]);
}

}  // namespace

void LabScreen::enter(Workspace& workspace) {
  if (std::exchange(state_.viewed_document, workspace.document) != workspace.document)
    workspace.time_view.reset(workspace.session().node_count());
  if (workspace.is_live()) workspace.time_view.has_range = false;  // it may have played elsewhere
  workspace.stage.has_scenario_editor = state_.edited_document == workspace.document;
  if (!is_available(workspace, "edit", section_names[static_cast<std::size_t>(state_.section)]))
    state_.section = Section::lesson;
  if (!is_available(workspace, "checks") && (state_.check_open || state_.sheet == Sheet::check)) {
    state_.check_open = false;
    state_.sheet = Sheet::time;
  }
  workspace.refresh();
}

void LabScreen::leave(Workspace& workspace) {
  state_.edited_document.reset();
  if (workspace.stage.has_scenario_editor) state_.edited_document = workspace.document;
}

// When a violation stops playback, a phone shows the tab that says why.
void LabScreen::advance(Workspace& workspace, double dt_s) {
  Screen::advance(workspace, dt_s);
  const bool is_at_violation = is_paused_at_violation(workspace);
  if (!std::exchange(was_at_violation_, is_at_violation) && is_at_violation &&
      !shows_code(workspace))
    state_.sheet = Sheet::overview;
}

// Escape closes a panel after it has cancelled a gesture or a seek, and before it deselects a node.
std::optional<Status> LabScreen::command(Workspace& workspace, std::string_view name,
                                         std::string_view /*argument*/) {
  if (name != "let_go" || !workspace.marked.empty() || workspace.selected_message != 0 ||
      workspace.pending_seek)
    return std::nullopt;
  if (state_.drawer_open || state_.check_open)
    state_.drawer_open = state_.check_open = false;
  else if (!std::exchange(state_.legend_open, false))
    return std::nullopt;
  return Done{};
}

ShareLink LabScreen::link(const Workspace& workspace) const {
  ShareLink shown = Screen::link(workspace);
  LinkView& view = shown.view;
  if (state_.details_open) view["details"] = "on";
  if (workspace.pane > 0) view["pane"] = std::to_string(workspace.pane);
  if (workspace.chart != LowerChart::automatic) view["chart"] = enumerator_name_of(workspace.chart);
  if (workspace.places.form == Form::narrow && state_.sheet != Sheet::overview &&
      state_.sheet != Sheet::check)
    view["sheet"] = enumerator_name_of(state_.sheet);
  describe_simulated_part(workspace, view);
  describe_diagram(workspace, view);
  describe_branch_comparison(workspace, view);
  for (std::size_t i = 0; const PlottedValue& value : workspace.views.plotted())
    view["plot" + std::to_string(i++)] = (value.node.empty() ? "" : value.node + ",") + value.name;
  const CheckerTask& task = workspace.checker.task(JobKind::verify);
  if (state_.check_open && workspace.checker.shown == JobKind::verify &&
      workspace.found_from() < 0 && (task.result || task.job.is_running()) &&
      is_of_this_run(workspace, JobKind::verify))
    view["verify"] = std::to_string(task.request.time_ms_max);
  return shown;
}

bool LabScreen::restore(Workspace& workspace, LinkView& view) {
  if (workspace.pending_seek) return false;
  restore_branch_comparison(workspace, view);
  if (!restore_simulated_part(workspace, view) || !Screen::restore(workspace, view)) return false;
  restore_diagram(workspace, view);
  if (const auto pane = take_number(view, "pane"); pane && *pane <= std::ssize(workspace.compared))
    workspace.pane = static_cast<std::size_t>(*pane);
  for (const char* command : {"chart", "details"}) {
    if (const auto argument = take_text(view, command)) workspace.command(command, *argument);
  }
  const std::optional<std::string> sheet = take_text(view, "sheet");
  for (const Sheet one : {Sheet::time, Sheet::inspect, Sheet::data}) {
    if (sheet == enumerator_name_of(one)) state_.sheet = one;
  }
  for (int i = 0; const auto value = take_text(view, "plot" + std::to_string(i)); ++i)
    workspace.command("plot", *value);
  if (const auto time_ms = take_verification_ms(view);
      time_ms && !workspace.shows_network_alone() && is_available(workspace, "verify")) {
    show_panel(workspace, Panel::checks, true);
    start_verification(workspace, *time_ms);
  } else if (workspace.is_figure && !workspace.sequence.is_open &&
             workspace.selected_event == no_event && workspace.scenario.lesson.empty()) {
    rewind_before_authors_faults(workspace);
  }
  return true;
}

void LabScreen::show_editor(Workspace& workspace, bool is_shown) {
  if (is_shown) state_.sheet = Sheet::overview;  // a phone shows the editor in this tab
  Screen::show_editor(workspace, is_shown);
}

bool LabScreen::shows_panel(const Workspace& workspace, Panel panel) const {
  if (panel == Panel::details) return state_.details_open;
  if (panel == Panel::legend) return state_.legend_open;
  NETSPLIT_ASSERT(panel == Panel::checks);  // the other panels cannot be toggled
  const Places& at = workspace.places;
  if (at.form == Form::narrow) return state_.sheet == Sheet::check;
  return state_.check_open && (at.form == Form::wide || at.right.w > 0 || state_.drawer_open);
}

void LabScreen::show_panel(Workspace& workspace, Panel panel, bool is_shown) {
  const Form form = workspace.places.form;
  const auto choose_tab = [&](Sheet sheet) {
    if (form == Form::narrow) state_.sheet = sheet;
  };
  switch (panel) {
    case Panel::time:
      return choose_tab(Sheet::time);
    case Panel::data:
      return choose_tab(Sheet::data);
    case Panel::legend:
      state_.legend_open = is_shown;
      return;
    case Panel::details:
      state_.details_open = is_shown;
      if (!is_shown) return;
      if (form == Form::medium) state_.drawer_open = true;
      return choose_tab(Sheet::inspect);
    case Panel::inspector:
      if (form == Form::medium && workspace.places.right.w <= 0) state_.drawer_open = true;
      return choose_tab(Sheet::inspect);
    case Panel::checks:
      workspace.stage.has_scenario_editor = false;  // the editor covers the same place
      state_.check_open = is_shown;
      if (form == Form::medium) state_.drawer_open = is_shown;
      if (is_shown && state_.right_share < 0.25f) state_.right_share = 1;
      return choose_tab(is_shown ? Sheet::check : Sheet::time);
  }
}

void LabScreen::reset_editor_for_new_run(const Workspace& workspace) {
  if (std::exchange(edited_run_, workspace.opened) != workspace.opened) panels_.editor = {};
}

void LabScreen::open_editor(Workspace& workspace, Section section, std::string_view field) {
  reset_editor_for_new_run(workspace);
  workspace.stage.has_scenario_editor = true;
  state_.section = section;
  if (!field.empty()) panels_.editor.fields.asked = field;
}

EditorStatus LabScreen::editor_status(const Workspace& workspace) const {
  EditorStatus status;
  if (workspace.stage.has_scenario_editor)
    status.section = section_names[static_cast<std::size_t>(state_.section)];
  for (const auto& [name, refusal] : panels_.editor.fields.refused)
    status.refused.emplace_back(name, refusal.sentence);
  return status;
}

TopBar LabScreen::location(const Workspace& workspace) const {
  const std::string_view title = translated(workspace.scenario, workspace.scenario.title);
  const std::string_view protocol = translated(workspace.session().protocol().title);
  CatalogueSection section = CatalogueSection::topics;
  if (find_scenario(workspace.scenario.id) == nullptr) section = CatalogueSection::designs;
  if (workspace.left_challenge) section = CatalogueSection::challenges;
  return {.section = section,
          .title = std::string(title.empty() ? protocol : title),
          .detail = std::string(t("Lab"))};
}

float LabScreen::own_controls(Workspace& workspace, const Rect& room) {
  if (workspace.is_figure) return room.right();
  return run_controls(workspace, state_, panels_.seed_field, room);
}

TopBar LabScreen::own_top_bar(Workspace& workspace) {
  TopBar bar = location(workspace);
  bar.own_controls = [this, &workspace](const Rect& room) { return own_controls(workspace, room); };
  return bar;
}

void LabScreen::draw(Workspace& workspace, const Rect& window) {
  panels_.compare.follow(workspace);
  const TopBar bar = own_top_bar(workspace);
  if (workspace.is_figure) return figure_.draw(workspace, bar, panels_.compare.scenes(), window);
  workspace.places = arrange(workspace, state_, window.w, window.h);
  if (workspace.places.form == Form::embedded) {
    embedded_frame(workspace, panels_);
  } else {
    top_bar(workspace, workspace.places.top, bar);
    if (workspace.places.form == Form::narrow)
      narrow_frame(workspace, state_, panels_);
    else
      wide_frame(workspace, state_, panels_);
  }
  reset_editor_for_new_run(workspace);
  editor_drawer(workspace, panels_.editor, state_.section, window.w, window.h);
}

void LabScreen::write_mirror(JsonBuilder& out, Workspace& workspace) {
  out.key("run_status").text(status_headline(workspace));
  write_lesson_position(out, workspace);
}

bool LabScreen::is_moving(const Workspace& /*workspace*/) const {
  return panels_.canvas.moving() || panels_.space_time.moving() || panels_.compare.moving();
}

}  // namespace netsplit::ui
