#include "ui/screens/catalogue/catalogue_search.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/library/catalogue_search.h"
#include "ui/screens/catalogue/library_sections.h"
#include "ui/screens/catalogue/own_sections.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

// The tile's control is the id by which the search names it. Nothing if the window does not list
// the hit.
std::optional<CatalogueTile> tile_of_hit(const Workspace& workspace, const CatalogueHit& hit) {
  CatalogueTile tile;
  switch (hit.kind) {
    case HitKind::essay: {
      const std::string command = hit.id.empty() ? "essay" : "essay:" + hit.id;
      return CatalogueTile{.control = command,
                           .title = hit.title,
                           .open = command_action(command),
                           .icon = Icon::external};
    }
    case HitKind::design_template:
      for (const CatalogueTile& offered : template_tiles(workspace.host)) {
        if (offered.control == "code." + hit.id) return offered;
      }
      return std::nullopt;
    case HitKind::variant:
      return std::nullopt;
    case HitKind::interview_problem:
      tile = interview_tile(workspace.saved, *hit.scenario);
      break;
    case HitKind::playground:
      tile = playground_tile(workspace.saved, *hit.scenario);
      break;
    case HitKind::challenge:
      tile = challenge_tile(workspace.saved, *hit.scenario);
      break;
    case HitKind::experiment:
      tile = experiment_tile(workspace.saved, *hit.scenario);
      tile.about = std::exchange(tile.hint, {});
      break;
  }
  tile.control = hit.id;
  return tile;
}

}  // namespace

std::vector<CatalogueTile> search_catalogue(const Workspace& workspace, LiveSearch& experiments,
                                            std::span<const SavedDesign> designs,
                                            std::string_view query) {
  constexpr std::size_t hits_max = 60;
  // Hits of equal grade stay in the order in which they are added.
  std::multimap<MatchGrade, CatalogueTile, std::greater<>> ranked;
  const auto add = [&](MatchGrade grade, std::string_view label, CatalogueTile tile) {
    tile.control = "start.found." + tile.control;
    tile.about = std::string(label) + (tile.about.empty() ? "" : " · " + tile.about);
    tile.is_suggested = false;
    ranked.emplace(grade, std::move(tile));
  };
  for (const SavedDesign& design : designs) {
    const MatchGrade grade = grade_of_match(query, design.name, t("My designs"));
    if (grade == MatchGrade::none) continue;
    CatalogueTile tile = design_tile(design);
    tile.control = "design." + design.id;
    add(grade, t("My designs"), std::move(tile));
  }
  const SearchLanguage window_language{.label = t, .text = translated};
  for (const CatalogueHit& hit : search_built_in(query, experiments.find(query), window_language)) {
    if (std::optional<CatalogueTile> tile = tile_of_hit(workspace, hit))
      add(hit.grade, hit.label, std::move(*tile));
  }

  std::vector<CatalogueTile> hits;
  for (auto& [grade, tile] : ranked) {
    if (hits.size() < hits_max) hits.push_back(std::move(tile));
  }
  return hits;
}

}  // namespace netsplit::ui
