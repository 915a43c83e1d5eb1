#include "ui/learn/stills.h"

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "ui/app.h"
#include "ui/diagrams/run_picture.h"
#include "ui/screen_picture.h"
#include "ui/screens/playground/playground_figure.h"
#include "ui/screens/playground/playground_screen.h"
#include "ui/workspace/jobs_at_once.h"

namespace netsplit::ui {
namespace {

constexpr ImVec2 link_preview_size{1200, 630};

// The window's clock stands still, so a playground stays at its first moment.
Status open_for_still(App& app, const std::string& address) {
  constexpr int frames_max = 20;
  if (Status opened = app.open_address(address); !opened) return opened;
  Workspace& workspace = app.workspace();
  for (int frame = 0; frame < frames_max; ++frame) {
    workspace.advance(0);
    if (frame > 0 && !app.seeking() && !workspace.screen->is_moving(workspace)) break;
  }
  return Done{};
}

// Verifies a design, or follows a playground's main button to the end.
Status play_to_outcome(App& app) {
  constexpr int frames_max = 5000;
  Workspace& workspace = app.workspace();
  const auto* playground = workspace.screen->kind() == ScreenKind::playground
                               ? static_cast<const PlaygroundScreen*>(workspace.screen.get())
                               : nullptr;
  // A finding needs less time. The rest would go into a proposed fix, which no still shows.
  workspace.checker.verify_ms_max = 1000;
  if (playground == nullptr) workspace.command("verify", {});
  if (workspace.has_storyline()) {
    const std::vector<StorylineMoment>& moments = workspace.scenario.playground->storyline->moments;
    const std::size_t outcome = moments.size() - (moments.back().then.empty() ? 1 : 2);
    while (playground != nullptr &&
           playground->storyline().next(workspace).value_or(SIZE_MAX) <= outcome) {
      workspace.command("next_move", {});
      workspace.finish_seek();
    }
    workspace.advance(0);
    return Done{};
  }
  for (int frame = 0; frame < frames_max; ++frame) {
    workspace.advance(0.1);
    const bool continues =
        playground != nullptr
            ? continue_playground_figure(workspace, playground->state())
            : frame < 10 || app.seeking() || workspace.screen->is_moving(workspace);
    if (!continues) return Done{};
  }
  return Error{"the figure does not come to an end"};
}

// `draw` is told whether the picture is the wide one.
void add_variants(const std::string& name, const std::function<picture::Picture(bool)>& draw,
                  std::vector<SiteFile>& files) {
  for (const auto& [theme, theme_name] :
       {std::pair(Theme::dark, "dark"), {Theme::light, "light"}}) {
    apply_theme(theme);
    for (const bool is_wide : {false, true}) {
      files.push_back({"stills/" + name + (is_wide ? "-wide-" : "-narrow-") + theme_name + ".svg",
                       picture::to_svg(draw(is_wide))});
    }
  }
}

Status add_outcome(App& app, const std::string& id, std::vector<SiteFile>& files) {
  if (Status played = play_to_outcome(app); !played) return played;
  const auto draw = [&](bool is_wide) {
    Workspace& workspace = app.workspace();
    const float width = is_wide ? 720 : 360;
    if (workspace.sequence.explanation)
      return sequence_picture(workspace, *workspace.sequence.explanation, width);
    return picture_without_buttons(workspace, width);
  };
  add_variants(id + "-outcome", draw, files);
  return Done{};
}

Status add_stills(App& app, const std::string& name, bool has_preview,
                  std::vector<SiteFile>& files) {
  const bool is_home = name == "home";
  if (Status opened = open_for_still(app, is_home ? "#/" : "#" + name); !opened) return opened;
  Workspace& workspace = app.workspace();
  const auto draw = [&](bool is_wide) {
    workspace.touch = is_home && !is_wide;
    return is_home ? window_picture(workspace, is_wide ? ImVec2(1366, 768) : ImVec2(390, 844))
                   : figure_picture(workspace, is_wide ? 720 : 360);
  };
  add_variants(name, draw, files);
  if (!has_preview) return Done{};
  Result<std::string> png = picture::to_png(window_picture(workspace, link_preview_size), 1);
  if (!png) return png.failure();
  files.push_back({"stills/" + name + ".png", std::move(png).value()});
  return Done{};
}

}  // namespace

Result<std::vector<SiteFile>> still_pictures(std::span<const std::string> ids, bool has_previews) {
  const PictureContext context(Theme::light);
  std::vector<SiteFile> files;
  Host host;
  host.jobs = std::make_shared<JobsAtOnce>();
  App app(std::move(host));
  if (Status added = add_stills(app, "home", has_previews, files); !added) return added.failure();
  app.command("embed", "figure");
  for (const std::string& id : ids) {
    Status added = add_stills(app, id, has_previews, files);
    if (added && (id.starts_with("play-") || id.starts_with("fig-")))
      added = add_outcome(app, id, files);
    if (!added) return Error{id + ": " + added.error()};
  }
  return files;
}

}  // namespace netsplit::ui
