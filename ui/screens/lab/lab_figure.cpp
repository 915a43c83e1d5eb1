#include "ui/screens/lab/lab_figure.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/names.h"
#include "core/report/compare.h"
#include "ui/diagrams/playground_picture.h"
#include "ui/diagrams/views/step_views.h"
#include "ui/panels/checks.h"
#include "ui/panels/panels.h"
#include "ui/screens/lesson/lesson_frame.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr std::int32_t diagram_nodes_max = 6;

std::string violation_headline(const PropertyState& violated) {
  return t("Failure at {}", {judged_at_end(violated) ? std::string(t("the end"))
                                                     : clock_text(violated.first_us, 1)});
}

std::optional<FigureCaption> violation_caption(const Scene& scene) {
  const PropertyState* violated =
      shown_violation(scene.scenario, *scene.timeline, ViolationAge::any);
  if (violated == nullptr) return std::nullopt;
  return FigureCaption{viz::Status::bad, violation_headline(*violated),
                       violation_reason(*violated)};
}

// The verification concerns the open run, and not a counterexample that the reader has opened.
bool shows_verification(const Workspace& workspace) {
  const CheckerTask& task = workspace.checker.task(JobKind::verify);
  return (task.job.is_running() || task.result) && workspace.found_from() < 0 &&
         is_of_this_run(workspace, JobKind::verify);
}

// The first finding of the shared verification that has a counterexample.
std::optional<std::size_t> shown_finding(const Workspace& workspace) {
  const std::optional<JobResult>& result = workspace.checker.task(JobKind::verify).result;
  if (!result || !shows_verification(workspace)) return std::nullopt;
  for (std::size_t i = 0; i < result->findings.size(); ++i) {
    const JobFinding& finding = result->findings[i];
    if (finding.standing == PropertyStatus::violated && !finding.is_varied() &&
        !finding.scenario.empty())
      return i;
  }
  return std::nullopt;
}

// A figure has no panels, so its caption has the result that the sender's Verify panel showed.
std::optional<FigureCaption> verification_caption(const Workspace& workspace) {
  const CheckerTask& task = workspace.checker.task(JobKind::verify);
  if (!shows_verification(workspace)) return std::nullopt;
  if (!task.result) return FigureCaption{{}, std::string(t("Verifying")), {}};
  const PropertyStatus status = task.result->standing;
  const std::optional<std::size_t> finding = shown_finding(workspace);
  return FigureCaption{status == PropertyStatus::violated ? viz::Status::bad : viz::Status::plain,
                       headline_text(task.result->headline),
                       finding ? translated(task.result->findings[*finding].why) : ""};
}

std::optional<FigureCaption> branch_caption(const Workspace& workspace) {
  const BranchComparison& comparison = workspace.comparison;
  if (!comparison.difference_of(workspace.timeline->branch())) return std::nullopt;
  const BranchComparison::Result& result = comparison.result();
  const auto event_in = [&](BranchId branch, const std::string& event) {
    return branch_name(workspace.timeline->find_branch(branch)->name) + ": " +
           (event.empty() ? std::string(t("no more events")) : event) + ". ";
  };
  return FigureCaption{
      {},
      t("The branches first differ at {}", {clock_text(result.at_us)}),
      event_in(comparison.a(), result.in_a) + event_in(comparison.b(), result.in_b)};
}

FigureCaption run_caption(Workspace& scene, bool is_compared) {
  const Scenario& scenario = scene.scenario;
  if (const auto verdict = verification_caption(scene)) return *verdict;
  if (const auto difference = branch_caption(scene)) return *difference;
  if (const auto violation = violation_caption(scene); violation && !is_compared) return *violation;
  if (const auto index = step_at_cursor(scene); index && !is_compared) {
    const LessonStep& step = scenario.lesson[*index];
    if (step.at_us <= scene.timeline->cursor_us()) {
      return {{},
              std::string(translated(scenario, step.title)),
              std::string(translated(scenario, step.text))};
    }
  }
  if (!scenario.summary.empty() && !scene.lesson.left)
    return {{}, {}, std::string(translated(scenario, scenario.summary))};
  const std::vector<FeedLine> latest = feed_lines(scene, 1);
  return {{},
          std::string(is_compared ? t("The same faults") : t("No violation so far")),
          latest.empty() ? "" : latest.front().time + ": " + latest.front().text};
}

// The runs are told apart by the first property that only some of them violate, or else by meters.
FigureCaption outcome_caption(const Scene& run, const ComparedShown& table, std::size_t index) {
  const auto is_violated = [](const ComparedShown::Cell& cell) { return cell.icon == Icon::cross; };
  std::string meters;
  int meter_count = 0;
  for (const ComparedShown::Row& row : table.rows) {
    if (!row.differs || index >= row.cells.size()) continue;
    const ComparedShown::Cell& cell = row.cells[index];
    if (!row.verdict && ++meter_count <= 2)
      meters += capitalized(row.name) + ": " + cell.text + ". ";
    if (!row.verdict || std::none_of(row.cells.begin(), row.cells.end(), is_violated)) continue;
    if (cell.icon == Icon::check)
      return {viz::Status::good, std::string(t("Holds in this run")), row.sentence};
    if (cell.icon == Icon::question)
      return {{}, std::string(t("Not violated so far")), row.sentence};
    for (const auto& [unused, state] : run.violations()) {
      if (translated_name(state.name) == row.name)
        return {viz::Status::bad, violation_headline(state), violation_reason(state)};
    }
  }
  return violation_caption(run).value_or(
      FigureCaption{{}, std::string(t("No violation so far")), meters});
}

// The view that the lesson's step highlights, or else the first.
const viz::DataView& leading_view(const Scene& scene) {
  if (const std::optional<std::size_t> index = step_at_cursor(scene)) {
    for (const Highlight& highlight : scene.scenario.lesson[*index].highlight) {
      if (const viz::DataView* view = highlighted_view(scene, highlight)) return *view;
    }
  }
  return scene.views.shown().all.front();
}

// The diagram shows how a run came to its end, which a comparison needs more than the present data.
void draw_history_or_data(Scene& scene, SpaceTimeDrawing& diagram, Rect rect,
                          std::optional<Time> compared_end_us) {
  const Surface surface = ImGui::GetWindowDrawList();
  if (scene.scenario.playground) {
    scene.places.views = rect;
    return draw_playground_picture(scene, diagram, surface, rect, recent_period(scene, rect.w));
  }
  const bool is_wide = rect.w >= px(600);
  const bool needs_diagram = scene.selected_event != no_event ||
                             (compared_end_us && scene.session().node_count() <= diagram_nodes_max);
  if (!scene.views.empty() && (is_wide || !needs_diagram)) {
    const float width = is_wide ? std::round(rect.w * 0.44f) : rect.w;
    const Rect card = scene.places.views = {rect.right() - width, rect.y, width, rect.h};
    const viz::DataView& view = leading_view(scene);
    Controls unused;
    const Rect inside = draw_picture_card(unused, card, view.title, {});
    draw_view_picture(scene, view, surface,
                      {inside.x + px(8), inside.y, inside.w - px(16), inside.h});
    rect.w -= width;
  }
  if (rect.w > 0) diagram.draw_lesson(scene, surface, rect, compared_end_us.value_or(0));
}

void draw_figure_transport(Workspace& workspace, Rect row) {
  if (figure_play_button(workspace, row, true)) {
    if (workspace.over()) workspace.seek_time(0);
    workspace.command("toggle_play");
  }
  if (const std::optional<std::size_t> finding = shown_finding(workspace)) {
    const ButtonLook look{.label = t("Show the counterexample"), .loud = true};
    const Rect place{row.x, row.y, button_width(look), row.h};
    if (button(workspace.controls, "figure.finding", place, look)) {
      workspace.after_drawing([&workspace, finding] { open_finding(workspace, *finding); });
      workspace.play(true);
    }
    return;
  }
  const Timeline& timeline = *workspace.timeline;
  const Time known_us = std::max({timeline.head().now_us(), timeline.cursor_us(), Time{1}});
  const bool has_ended = timeline.head().next_due_us() == never_us && !workspace.manual();
  const Time length_us =
      workspace.is_live() || has_ended ? known_us : std::max(known_us, timeline.setup().until_us);
  const Rect track = Rect::between({row.x + px(10), row.y}, {row.right() + px(12), row.bottom()});
  if (const auto to_us = draw_time_track(workspace, workspace.controls, track, 0, length_us))
    workspace.stop_at(*to_us);
}

}  // namespace

// A low card has room for only one picture: the network until the run begins, and then its history.
Rect LabFigure::draw_run(Scene& scene, Pane& pane, const Rect& rect,
                         std::optional<Time> compared_end_us) {
  const Surface surface = ImGui::GetWindowDrawList();
  Rect network = rect;
  if (rect.h >= px(290))
    network.h = std::round(rect.h * 0.54f);
  else if (scene.timeline->cursor_us() > 0)
    network.h = 0;
  const Rect below =
      Rect::between({rect.x + px(6), network.bottom()}, rect.max() - ImVec2(px(6), px(4)));
  scene.places.views = {};
  if (below.h > 0) draw_history_or_data(scene, pane.diagram, below, compared_end_us);
  if (network.h <= 0) return network;
  pane.network.bare = true;
  pane.network.is_calm = compared_end_us || scene.scenario.playground;
  pane.network.arrange(scene, network, scene.network, false);
  surface.clip(network);
  pane.network.draw(scene, surface);
  surface.unclip();
  return network;
}

// Returns where the network of the first run is.
Rect LabFigure::draw_comparison(Workspace& workspace, std::span<Scene* const> variants,
                                const Rect& stage) {
  const std::size_t count = variants.size() + 1;
  const std::size_t columns = stage.w < px(560) && count == 2 ? 1 : 2;
  const std::size_t rows = (count + columns - 1) / columns;
  const Rect room = stage.grown(-px(3));
  const ImVec2 size{room.w / static_cast<float>(columns), room.h / static_cast<float>(rows)};
  std::vector<std::string> names = workspace.compared_shown.names;
  names.resize(count);
  const std::string own_settings = what_differs(variants.front()->session().setup(),
                                                workspace.session().setup(), translated_name);
  if (!own_settings.empty()) names.front() = own_settings;
  Time end_us = workspace.timeline->cursor_us();  // at the end, each run is at its own last event
  for (const Scene* variant : variants) end_us = std::max(end_us, variant->timeline->cursor_us());
  Rect own_network;
  for (std::size_t i = 0; i < count; ++i) {
    Scene& run = i == 0 ? workspace : *variants[i - 1];
    const std::size_t row = i / columns;
    const Rect card = Rect{room.x + size.x * static_cast<float>(i % columns),
                           room.y + size.y * static_cast<float>(row), size.x, size.y}
                          .grown(-px(3));
    const FigureCaption outcome = outcome_caption(run, workspace.compared_shown, i);
    Rect inside = draw_picture_card(workspace.controls, card, names[i], outcome.tone);
    const float caption_height = face(Type::body).line * (rows == 1 ? 3.f : 2.f);
    inside.h -= caption_height + px(2);
    draw_figure_caption(workspace.controls,
                        {inside.x + px(8), inside.bottom(), inside.w - px(16), caption_height},
                        outcome);
    run.places = workspace.places;
    const Rect network = draw_run(run, panes_[i], inside, end_us);
    panes_[i].diagram.scroll_bar(workspace.controls, "diagram.scroll." + std::to_string(i));
    if (i == 0) own_network = network;
  }
  return own_network;
}

void LabFigure::draw(Workspace& workspace, const TopBar& bar, std::span<Scene* const> variants,
                     const Rect& window) {
  const FigurePlaces at = arrange_figure(workspace, window, variants.empty() ? 3.f : 2.f, 1);
  if (workspace.sequence.is_open) {
    sequence_.frame(workspace, Rect::between(at.stage.min(), window.max()));
    return top_bar(workspace, at.head, bar);
  }
  begin_region("figure foot", at.foot, palette().panel);
  draw_figure_caption(workspace.controls, at.caption, run_caption(workspace, !variants.empty()));
  draw_figure_transport(workspace, at.controls);
  end_region();

  begin_region("figure stage", at.stage, palette().ground);
  const Rect network = variants.empty()
                           ? draw_run(workspace, panes_.front(), at.stage, std::nullopt)
                           : draw_comparison(workspace, variants, at.stage);
  if (variants.empty()) panes_.front().diagram.scroll_bar(workspace.controls);
  std::vector<Input> chosen = picker_.frame(workspace, workspace.controls, panes_.front().network,
                                            network, fault_offers(workspace, common_faults()));
  end_region();
  top_bar(workspace, at.head, bar);
  for (Input& input : chosen) workspace.apply(std::move(input));
}

}  // namespace netsplit::ui
