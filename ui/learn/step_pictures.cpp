#include "ui/learn/step_pictures.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "ui/diagrams/network/drawing.h"
#include "ui/diagrams/run_picture.h"
#include "ui/diagrams/space_time/drawing.h"
#include "ui/diagrams/views/stage.h"
#include "ui/diagrams/views/step_views.h"
#include "ui/screens/lesson/design_stage.h"

namespace netsplit::ui {
namespace {

constexpr float phone_width = 390;
constexpr float wide_diagram_width = 760;
constexpr float views_height = 440;  // the cards shrink to fit this, as far as they can
constexpr float views_height_max = 2000;
constexpr float views_margin = 12;

// Calls draw(surface, rect) once in each theme.
template <class Draw>
ThemedPicture in_both_themes(float width, float height, const std::string& description, Draw draw) {
  const auto drawn_in = [&](Theme theme) {
    apply_theme(theme);
    picture::Picture picture;
    picture.width = width;
    picture.height = height;
    picture.description = description;
    draw(Surface(picture), Rect{0, 0, width, height});
    return picture;
  };
  return {drawn_in(Theme::light), drawn_in(Theme::dark)};
}

std::string network_description(const Scene& scene) {
  const std::int32_t count = scene.session().node_count();
  std::string text = "A network of " + std::to_string(count) + (count == 1 ? " node" : " nodes");
  if (!scene.moment.detailed()) return text;
  std::string_view separator = ": ";
  for (const NodeShown& node : scene.moment.nodes) {
    text += std::string(std::exchange(separator, ", ")) + node.name;
    if (node.condition != Condition::up)
      text += " (" + std::string(enumerator_name_of(node.condition)) + ")";
  }
  return text;
}

ThemedPicture network_picture(Scene& scene) {
  const float height = scene.session().node_count() <= 4 ? 370 : 430;
  const auto draw = [&](Surface surface, const Rect& rect) {
    scene.places = {};
    scene.places.form = Form::narrow;
    scene.places.canvas = rect;
    if (!scene.views.empty()) scene.places.views = rect;  // the nodes need not repeat their logs
    scene.network = {};
    NetworkDrawing drawing;
    drawing.alone = drawing.bare = drawing.dims_rest = true;
    drawing.arrange(scene, rect, scene.network, true);
    drawing.draw(scene, surface);
  };
  return in_both_themes(phone_width, height, network_description(scene), draw);
}

// Empty if the cards show everything that the step is about.
std::optional<ThemedPicture> views_picture(const Scene& scene) {
  const Time elapsed_us = scene.elapsed_us();
  std::string description;
  std::vector<const viz::DataView*> views;
  for (const viz::DataView& view : scene.views.shown().all) {
    if (!belongs_to_step(scene, view)) continue;
    views.push_back(&view);
    description += view.title + ": ";
    for (const std::string& line : view_lines(view, elapsed_us)) description += line + "; ";
  }
  if (views.empty()) return std::nullopt;
  const auto draw = [&](Surface surface, const Rect& rect) {
    ViewStack().draw(scene, views, surface,
                     {views_margin, 0, rect.w - 2 * views_margin, views_height}, {});
  };
  return in_both_themes(phone_width, views_height_max, description, draw);
}

StepPictures::Diagram space_time_pictures(Scene& scene) {
  const auto draw = [&](Surface surface, const Rect& rect) {
    SpaceTimeDrawing().draw_lesson(scene, surface, rect);
  };
  const std::vector<std::string>& chosen = scene.scenario.lesson_view.diagram.nodes;
  const auto rows = chosen.empty() ? scene.session().node_count() : std::ssize(chosen);
  const float height = 50 + std::min(62 * static_cast<float>(rows), 360.f);
  const std::string description = "The space-time diagram of the run so far";
  const auto at_least = [&](float width) {
    const ImVec2 size = size_for_every_stamp(
        {width, height}, [&](SpaceTimeDrawing& drawing, Surface surface, ImVec2 tried) {
          drawing.draw_lesson(scene, surface, {0, 0, tried.x, tried.y});
        });
    return in_both_themes(size.x, size.y, description, draw);
  };
  return {at_least(phone_width), at_least(wide_diagram_width)};
}

// The code takes the place of the network, and the calls take that of the views.
StepPictures design_pictures(const Scene& scene) {
  const Explanation explanation = explain_design_step(scene);
  const std::vector<std::string> text = design_step_text(explanation);
  const auto draw_code = [&](Surface surface, const Rect& rect) {
    return draw_design_code(surface, explanation.code, 0, rect);
  };
  StepPictures pictures;
  pictures.network = in_both_themes(phone_width, draw_code(nullptr, {0, 0, phone_width, 0}),
                                    text.front(), draw_code);
  if (explanation.steps.empty()) return pictures;
  const SequenceDrawing calls(explanation, phone_width);
  const auto draw_calls = [&](Surface surface, const Rect&) {
    calls.draw_names(surface, {0, 0});
    calls.draw_rows(surface, {0, calls.names_height()}, std::nullopt);
  };
  std::string description;
  for (std::size_t i = 1; i < text.size(); ++i) description += text[i] + ". ";
  pictures.views =
      in_both_themes(calls.width(), calls.names_height() + calls.height(), description, draw_calls);
  return pictures;
}

}  // namespace

StepPictures step_pictures(Scene& scene) {
  if (has_design_stage(scene)) return design_pictures(scene);
  while (scene.views.catching_up()) scene.refresh_views();
  StepPictures pictures;
  pictures.network = network_picture(scene);
  pictures.views = views_picture(scene);
  if (scene.timeline->cursor_us() > 0 && points_at(scene, Highlight::Kind::panel, "space_time"))
    pictures.space_time = space_time_pictures(scene);
  return pictures;
}

}  // namespace netsplit::ui
