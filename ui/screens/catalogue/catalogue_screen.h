// The pages of the three ways in, and the longer lists behind them. Every page has the same search
// over everything that the user can open.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/library/search.h"
#include "ui/screens/catalogue/catalogue_page.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// The state that outlasts the screen, so that Back finds the catalogue as the user left it.
struct CatalogueMemory {
  CatalogueSection section = CatalogueSection::topics;
  char query[128] = "";
  std::set<std::string> unfolded;  // the names of the controls that the user has unfolded
  float scroll_css = 0;
};

class CatalogueScreen : public PageScreen {
 public:
  CatalogueScreen(CatalogueSection section, CatalogueMemory& memory);

  void draw(Workspace& workspace, const Rect& window) override;
  std::optional<Status> command(Workspace& workspace, std::string_view name,
                                std::string_view argument) override;
  void write_mirror(JsonBuilder& out, Workspace& workspace) override;
  std::string short_address(const Workspace& workspace) const override;

 private:
  void show_section(CatalogueSection section);
  const std::vector<ShareLink>& linked_attempts(const Workspace& workspace);
  void draw_topic_list(Workspace& workspace, const Rect& rect);
  // Returns true when the user presses Enter.
  bool draw_search_field(Workspace& workspace, const Rect& rect);
  CatalogueAction draw_page(Workspace& workspace, const Rect& rect, const Rect& lane,
                            bool opens_first_hit);
  void draw_section(CataloguePage& page);
  const std::vector<SavedDesign>& designs(const Workspace& workspace);

  CatalogueMemory& memory_;
  LiveSearch search_;
  bool is_first_frame_ = true;
  bool sets_scroll_ = true;  // the next frame scrolls to the position in `memory_`
  bool reveals_open_run_ = false;
  std::size_t topic_in_view_ = 0;
  std::optional<std::size_t> wanted_topic_;
  std::vector<ShareLink> linked_attempts_;
  std::int64_t decoded_revisions_ = 0;
  std::vector<SavedDesign> designs_;
  double designs_expire_s_ = 0;
  std::string deleting_;
  const ProtocolInfo* building_ = nullptr;
};

}  // namespace netsplit::ui
