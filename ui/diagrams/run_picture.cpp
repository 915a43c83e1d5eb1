#include "ui/diagrams/run_picture.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "core/report/explanation_text.h"
#include "ui/analysis/shown_violation.h"
#include "ui/diagrams/network/drawing.h"
#include "ui/diagrams/playground_picture.h"
#include "ui/diagrams/sequence/sequence_captions.h"
#include "ui/diagrams/sequence/sequence_drawing.h"
#include "ui/diagrams/space_time/drawing.h"
#include "ui/diagrams/views/stage.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr float picture_title_css = 44;
constexpr float tall_sequence_css = 1'200;  // such a diagram repeats its names at the bottom
constexpr float network_share = 0.62f;

std::string run_title(const Scene& scene) {
  return std::string(scene.scenario.title.empty()
                         ? translated(scene.session().protocol().title)
                         : translated(scene.scenario, scene.scenario.title));
}

void draw_title(const Scene& scene, const Rect& rect, Surface surface) {
  const Palette& p = palette();
  const float baseline = rect.y + px(28);
  const std::string about = "t = " + clock_text(scene.timeline->cursor_us()) + " \xC2\xB7 " +
                            std::string(t("seed")) + " " +
                            std::to_string(scene.session().setup().seed);
  const float right = rect.right() - px(16);
  surface.text(right, baseline, Type::mono, p.muted, about, Align::right);
  const float room = right - draw::text_width(Type::mono, about) - rect.x - px(40);
  draw::text_in(surface, {rect.x + px(16), rect.y + px(14), room, px(20)}, Type::title, p.text,
                run_title(scene));
}

// The network, with the data views beside it, or below it in a narrow picture.
void draw_stage(Scene& scene, const Rect& stage, Surface surface) {
  while (scene.views.catching_up()) scene.refresh_views();
  Rect network = stage;
  Rect views{stage.right(), stage.y, view_column_width(scene, stage.w), stage.h};
  if (views.w > 0) {
    network.w -= views.w;
    views.x -= views.w;
    scene.places.views = views;
  } else if (!scene.views.empty() && stage.h >= px(560)) {
    network.h = std::round(stage.h * 0.55f);
    views = {stage.x + px(12), network.bottom(), stage.w - px(12), stage.h - network.h};
  }
  NetworkDrawing drawing;
  drawing.alone = true;
  drawing.arrange(scene, network, scene.network, true);
  drawing.draw(scene, surface);
  if (views.w <= 0) return;
  surface.clip(views);
  ViewStack().draw(scene, surface,
                   {views.x + px(1), views.y + px(1), views.w - px(14), views.h - px(12)});
  surface.unclip();
}

// Returns the height that it took at the top of `rect`: none while nothing is violated.
float draw_violation(const Scene& scene, const Rect& rect, Surface surface) {
  const PropertyState* violated =
      shown_violation(scene.scenario, *scene.timeline, ViolationAge::any);
  if (violated == nullptr) return 0;
  const std::string when =
      judged_at_end(*violated) ? std::string(t("the end")) : clock_text(violated->first_us);
  const std::string sentence =
      t("Violated at {}: {}", {when, translated(violated->witness.why_phrase())});
  draw_icon(surface, Icon::cross, {rect.x + px(22), rect.y + px(7)}, px(12), palette().vermilion);
  return px(6) + draw::paragraph(surface, rect.x + px(34), rect.y - px(2), rect.w - px(50),
                                 Type::strong, palette().vermilion, sentence);
}

// One pane for each run, under its name and its violation.
void draw_compared_networks(Scene& scene, std::span<Scene* const> variants, const Rect& stage,
                            Surface surface) {
  std::vector<Scene*> runs{&scene};
  runs.insert(runs.end(), variants.begin(), variants.end());
  const std::vector<std::string>& names = scene.compared_shown.names;
  Rect pane{stage.x, stage.y, stage.w / static_cast<float>(runs.size()), stage.h};
  for (std::size_t i = 0; i < std::min(runs.size(), names.size()); ++i, pane.x += pane.w) {
    Scene& run = *runs[i];
    if (i > 0) surface.line({pane.x, pane.y}, {pane.x, pane.bottom()}, palette().line, px(1));
    const Rect heading{pane.x + px(16), pane.y + px(4), pane.w - px(32), px(22)};
    draw::text_in(surface, heading, Type::strong, palette().text, names[i]);
    const Rect below{pane.x, heading.bottom() + px(4), pane.w,
                     pane.bottom() - heading.bottom() - px(4)};
    if (i > 0) draw_violation(run, below, surface);  // the title has the first run's violation
    const Places places = std::exchange(run.places, scene.places);
    NetworkPlaces network = std::exchange(run.network, {});
    NetworkDrawing drawing;
    drawing.alone = true;
    drawing.arrange(run, {below.x, below.y + px(24), below.w, below.h - px(24)}, run.network, true);
    drawing.draw(run, surface);
    run.network = std::move(network);
    run.places = places;
  }
}

// A drawing board and a diagram by wall clocks look as they do in their playgrounds.
void draw_run_diagram(Scene& scene, SpaceTimeDrawing& drawing, Surface surface, const Rect& rect) {
  const bool is_board = is_drawing_board(scene.scenario);
  if (is_board ||
      (scene.scenario.playground && pictures_diagram(scene) && shows_clock_faces(scene))) {
    return draw_playground_picture(scene, drawing, surface, rect.grown(-px(8)),
                                   recent_period(scene, rect.w));
  }
  drawing.arrange(scene, rect);
  drawing.draw(scene, surface);
}

}  // namespace

ImVec2 size_for_every_stamp(ImVec2 size,
                            FunctionRef<void(SpaceTimeDrawing&, Surface, ImVec2)> draw_diagram) {
  constexpr int attempts_max = 8;
  for (int attempt = 0; attempt < attempts_max; ++attempt) {
    picture::Picture unused;
    SpaceTimeDrawing drawing;
    draw_diagram(drawing, Surface(unused), size);
    const ImVec2 growth = drawing.stamp_growth();
    if (growth.x <= 1 && growth.y <= 1) break;
    size = {size.x * growth.x, size.y * growth.y};
  }
  return size;
}

picture::Picture run_picture(Scene& scene, PicturePart part, float width, float height,
                             std::span<Scene* const> variants) {
  picture::Picture picture;
  picture.width = width;
  picture.height = height;
  picture.ground = written(palette().ground);
  picture.title = run_title(scene);
  const Surface surface(picture);
  const Rect whole{0, 0, px(width), px(height)};
  Rect rest{0, px(picture_title_css), whole.w, whole.h - px(picture_title_css)};
  const float violation = draw_violation(scene, rest, surface);
  rest = {0, rest.y + violation, rest.w, rest.h - violation};
  Places places;
  places.canvas = whole;
  places = std::exchange(scene.places, places);
  NetworkPlaces network = std::exchange(scene.network, {});
  if (part != PicturePart::space_time) {
    Rect room = rest;
    if (part == PicturePart::both) room.h = std::round(whole.h * network_share) - room.y;
    if (variants.empty())
      draw_stage(scene, room, surface);
    else
      draw_compared_networks(scene, variants, room, surface);
    rest = {0, room.bottom(), whole.w, whole.h - room.bottom()};
    surface.line({0, rest.y}, {whole.w, rest.y}, palette().line, px(1));
    picture.description = std::string(t("Network")) + ", ";
  }
  if (part != PicturePart::network) {
    const auto draw_diagram = [&](SpaceTimeDrawing& drawing, Surface on, ImVec2 size) {
      draw_run_diagram(scene, drawing, on, {rest.x, rest.y, size.x, size.y});
    };
    ImVec2 size{rest.w, rest.h};
    if (!scene.views.shown().stamps.empty()) size = size_for_every_stamp(size, draw_diagram);
    SpaceTimeDrawing drawing;
    draw_diagram(drawing, surface, size);
    picture.width += std::ceil((size.x - rest.w) / scale());
    picture.height += std::ceil((size.y - rest.h) / scale());
    picture.description += std::string(t("Space-time")) + ", ";
  }
  picture.description += "t = " + clock_text(scene.timeline->cursor_us()) + ".";
  draw_title(scene, whole, surface);
  scene.places = places;
  scene.network = std::move(network);
  return picture;
}

picture::Picture sequence_picture(const Scene& scene, const Explanation& explanation, float width) {
  const SequenceDrawing drawing(explanation, px(width));
  picture::Picture picture;
  picture.ground = written(palette().ground);
  picture.title = run_title(scene);
  picture.description =
      translated(joined(std::array{explanation_verdict(explanation), explanation.why}, ": "));
  const Surface surface(picture);
  const float room = drawing.width() - px(32);
  float y = px(20) + draw_sequence_heading(surface, explanation, {px(16), px(14), room, px(400)});
  const float names_y = y;
  y += drawing.names_height();
  drawing.draw_rows(surface, {0, y}, std::nullopt);
  drawing.draw_names(surface, {0, names_y});
  y += drawing.height() + px(6);
  if (drawing.height() > px(tall_sequence_css)) {
    drawing.draw_names(surface, {0, y});
    y += drawing.names_height();
  }
  if (!explanation.left_out.empty()) {
    y += draw::paragraph(surface, px(16), y, room, Type::caption, palette().muted,
                         translated(explanation.left_out));
  }
  y += draw_code_excerpt(surface, explanation, {px(16), y + px(2)}, room) + px(8);
  y += draw::paragraph(surface, px(16), y, room, Type::caption, palette().muted, picture.title);
  picture.width = std::ceil(drawing.width() / scale());
  picture.height = std::ceil(y / scale()) + 8;
  return picture;
}

PictureContext::PictureContext(Theme theme) {
  ImGui::CreateContext();
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.DisplaySize = {1, 1};
  io.BackendFlags |= ImGuiBackendFlags_RendererHasTextures;
  load_fonts(1);
  apply_theme(theme);
  ImGui::NewFrame();  // letters are measured within a frame
}

PictureContext::~PictureContext() {
  ImGui::EndFrame();
  for (ImTextureData* texture : ImGui::GetPlatformIO().Textures) {
    texture->SetTexID(ImTextureID_Invalid);
    texture->SetStatus(ImTextureStatus_Destroyed);
  }
  ImGui::DestroyContext();
}

}  // namespace netsplit::ui
