#include "ui/learn/stills.h"

#include <string>
#include <utility>

#include "ui/app.h"
#include "ui/run_picture.h"
#include "ui/screen_picture.h"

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

Status add_stills(App& app, const std::string& name, bool has_preview,
                  std::vector<SiteFile>& files) {
  const bool is_home = name == "home";
  if (Status opened = open_for_still(app, is_home ? "#/" : "#" + name); !opened) return opened;
  Workspace& workspace = app.workspace();
  for (const auto& [theme, theme_name] :
       {std::pair(Theme::dark, "dark"), {Theme::light, "light"}}) {
    apply_theme(theme);
    for (const bool is_wide : {false, true}) {
      workspace.touch = is_home && !is_wide;
      const picture::Picture drawn =
          is_home ? window_picture(workspace, is_wide ? ImVec2(1366, 768) : ImVec2(390, 844))
                  : figure_picture(workspace, is_wide ? 720 : 360);
      files.push_back({"stills/" + name + (is_wide ? "-wide-" : "-narrow-") + theme_name + ".svg",
                       picture::to_svg(drawn)});
    }
  }
  if (!has_preview) return Done{};
  const auto pixels = picture::paint(window_picture(workspace, link_preview_size), 1);
  Result<std::string> png = pixels ? picture::to_png(pixels.value()) : pixels.failure();
  if (!png) return png.failure();
  files.push_back({"stills/" + name + ".png", std::move(png).value()});
  return Done{};
}

}  // namespace

Result<std::vector<SiteFile>> still_pictures(std::span<const std::string> ids, bool has_previews) {
  const PictureContext context(Theme::light);
  std::vector<SiteFile> files;
  App app(Host{});
  if (Status added = add_stills(app, "home", has_previews, files); !added) return added.failure();
  app.command("embed", "figure");
  for (const std::string& id : ids) {
    if (Status added = add_stills(app, id, has_previews, files); !added)
      return Error{id + ": " + added.error()};
  }
  return files;
}

}  // namespace netsplit::ui
