#include "ui/screens/lesson/lesson_stage.h"

#include <algorithm>
#include <cmath>
#include <span>

#include "core/scenario/lessons/highlights.h"

namespace netsplit::ui {
namespace {

struct StagePlaces {
  Rect network, data, diagram;
};

bool shows_diagram(const LessonStep& step) { return find_panel(step, "space_time") != nullptr; }

// A diagram with a time range of its own belongs to its step alone.
bool keeps_diagram(const LessonStep& step) {
  return shows_diagram(step) && !diagram_start_us(step);
}

// The step names values that only the cards beside the network can show.
bool has_evidence(const LessonStep& step) {
  return std::any_of(step.highlight.begin(), step.highlight.end(), [](const Highlight& one) {
    return one.kind == Highlight::Kind::field ||
           (one.kind == Highlight::Kind::panel && (one.name == "clients" || one.name == "price"));
  });
}

bool names_view(const LessonStep& step) {
  return std::any_of(step.highlight.begin(), step.highlight.end(), is_view);
}

bool has_notes(const LessonStep& step) {
  const auto is_property = [](const Highlight& one) {
    return one.kind == Highlight::Kind::property;
  };
  return std::any_of(step.highlight.begin(), step.highlight.end(), is_property) ||
         find_panel(step, "before") != nullptr;
}

std::span<const LessonStep> staged_steps(const Scene& scene) {
  if (scene.stage.subject == StageSubject::exercise) return {step_told(scene), 1};
  return scene.scenario.lesson;
}

// An upright phone gives the nodes' cards all of its room, unless this very step names something
// else.
bool shows_data(const Scene& scene, bool is_upright) {
  std::span<const LessonStep> steps = staged_steps(scene);
  if (!scene.views.relies_on_cards())
    return !scene.views.empty() || std::any_of(steps.begin(), steps.end(), has_evidence);
  if (const LessonStep* step = step_told(scene); is_upright)
    steps = {step, step != nullptr ? 1U : 0U};
  return std::any_of(steps.begin(), steps.end(), has_evidence) ||
         std::any_of(steps.begin(), steps.end(), names_view);
}

// Two nodes need width, not height, so a few short views stand below them.
bool is_one_link(const Scene& scene) {
  const auto& views = scene.views.shown().all;
  const std::span<const LessonStep> steps = staged_steps(scene);
  return scene.session().node_count() <= 2 && views.size() <= 2 &&
         std::none_of(steps.begin(), steps.end(), has_evidence) &&
         (scene.views.relies_on_cards() ||
          std::none_of(views.begin(), views.end(),
                       [](const viz::DataView& view) { return view.kind == viz::Kind::plot; }));
}

// The network keeps its size throughout a lesson where there is room, so that nodes stay put.
StagePlaces stage_places(const Scene& scene, Rect rest, bool data) {
  const std::span<const LessonStep> steps = staged_steps(scene);
  const bool upright = rest.w < px(620);
  const bool roomy = !upright && rest.h >= px(470);
  const LessonStep* step = step_told(scene);
  const bool diagram = (step != nullptr && shows_diagram(*step)) ||
                       (roomy && std::any_of(steps.begin(), steps.end(), keeps_diagram));
  StagePlaces at;
  if (diagram && !roomy) {
    at.diagram = rest;
    if (data && (has_evidence(*step) || names_view(*step)) && upright && rest.h >= px(356)) {
      at.diagram.h = std::round(rest.h * 0.6f);
      at.data = {rest.x, at.diagram.bottom(), rest.w, rest.h - at.diagram.h};
    }
    return at;
  }
  if (diagram) {
    const float height = std::round(rest.h * 0.38f);
    rest.h -= height;
    at.diagram = {rest.x, rest.bottom(), rest.w, height};
  }
  at.network = rest;
  // The player of a challenge must be able to aim at the network.
  const bool is_cramped = rest.w < px(400) && rest.h <= px(300);
  if (!data || (scene.is_figure && is_cramped && scene.stage.subject == StageSubject::whole_run))
    return at;
  if (upright && rest.h > px(300)) {
    at.network.h = std::min(std::round(rest.w * (scene.session().node_count() <= 2 ? 0.4f : 0.7f)),
                            std::max(rest.h - px(scene.is_live() ? 200 : 160), px(200)));
    at.data = {rest.x, at.network.bottom(), rest.w, rest.h - at.network.h};
  } else if (roomy && !diagram && is_one_link(scene)) {
    at.network.h = std::round(rest.h * 0.46f);
    const float width = std::min(rest.w, px(540));
    at.data = {rest.x + std::round((rest.w - width) / 2), at.network.bottom(), width,
               rest.h - at.network.h};
  } else {
    const float share = scene.session().node_count() <= 4 ? 0.42f : 0.38f;
    at.network.w -= std::round(std::min(rest.w * (upright ? 0.5f : share), px(560)));
    at.data = {at.network.right(), rest.y, rest.w - at.network.w, rest.h};
  }
  return at;
}

// The stage's type already grows with its room. With the large text size, the stage therefore gives
// back as much of the enlargement as it needs to keep the layout of a laptop.
float stage_zoom(const Scene& scene, const Rect& rect) {
  constexpr float enlargement_min = 1.4f;  // see App::zoom
  if (scene.text_size != TextSize::large || rect.w < rect.h) return 1;
  return std::clamp(std::min(rect.w / px(800), rect.h / px(570)), 1 / enlargement_min, 1.f);
}

}  // namespace

void LessonStage::draw_diagram(Scene& scene, Controls& controls, const Rect& rect) {
  begin_region("lesson diagram", rect, palette().ground);
  const Zoom zoom(rect.w < px(620) ? 1 : 1.2f);
  diagram_.draw_lesson(scene, ImGui::GetWindowDrawList(), rect);
  diagram_.scroll_bar(controls);
  end_region();
}

// The room for one line stays free in every step, so that the nodes stay put. Returns the rest.
Rect LessonStage::draw_notes(const Rect& rect) {
  const Zoom zoom(rect.w < px(620) ? 1 : 1.3f);
  const Rect lines{rect.x + px(10), rect.y + px(8), rect.w - px(20), 0};
  const float height = std::round(px(8) + std::max(px(20), cards_.draw_notes(nullptr, lines)));
  begin_region("lesson notes", {rect.x, rect.y, rect.w, height}, palette().ground);
  cards_.draw_notes(ImGui::GetWindowDrawList(), lines);
  end_region();
  return {rect.x, rect.y + height, rect.w, rect.h - height};
}

LessonStage::Drawn LessonStage::draw(Scene& scene, Controls& controls, const Rect& rect,
                                     const Offers& offers) {
  const float time_line_height = px(44);
  const Zoom zoom(stage_zoom(scene, rect));
  Rect rest{rect.x, rect.y, rect.w, rect.h - time_line_height};
  Drawn drawn{{rest.x, rest.bottom(), rest.w, time_line_height}, {}};
  cards_.follow(scene);
  const bool has_data = shows_data(scene, rect.w < px(620));
  const std::span<const LessonStep> steps = staged_steps(scene);
  if (!has_data && std::any_of(steps.begin(), steps.end(), has_notes)) rest = draw_notes(rest);
  const StagePlaces at = stage_places(scene, rest, has_data);
  scene.places.views = at.data;
  if (at.network.h > 0) {
    begin_region("lesson network", at.network, palette().ground);
    network_.bare = network_.dims_rest = network_.large = true;
    network_.arrange(scene, at.network, scene.network, false);
    network_.draw(scene, ImGui::GetWindowDrawList());
    drawn.chosen = picker_.frame(scene, controls, network_, at.network, offers);
    end_region();
  }
  if (at.data.h > 0) cards_.draw(scene, controls, at.data);
  if (at.diagram.h > 0) draw_diagram(scene, controls, at.diagram);
  return drawn;
}

}  // namespace netsplit::ui
